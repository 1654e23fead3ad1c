/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/get/once_result.h"

#include <stdlib.h>
#include <string.h>

#include "engine/core/state/core.h"
#include "engine/core/state/task.h"
#include "engine/group/catalog/catalog.h"
#include "engine/group/history/route.h"
#include "engine/local/index/indexrow.h"
#include "engine/sync/get/follow_accepted.h"
#include "engine/sync/get/follow_answer.h"
#include "engine/sync/follow/follow_end.h"
#include "engine/sync/follow/follow_listing.h"
#include "engine/sync/follow/follow_rule.h"
#include "engine/sync/get/follow_copies.h"
#include "engine/sync/local_copies/local_copies.h"
#include "engine/sync/lookup/newest_version.h"
#include "engine/sync/lookup/original.h"
#include "engine/sync/obstacle/obstacle.h"
#include "engine/sync/placement/served_subtree.h"
#include "engine/sync/transfer/announce.h"
#include "engine/sync/transfer/filelist.h"
#include "engine/sync/transfer/transfer_pool.h"
#include "msgq/event.h"
#include "msgq/rows.h"
#include "trust/listing.h"
#include "util/intl.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/spelling.h"
#include "util/text.h"

/* How long --once waits while none of its downloads makes progress. */
enum { PATIENCE_MS = 10000 };

/* Downloads that have begun continue without the command, and so do all
 * accepted ones. */
static void cancel(void *rule)
{
    struct follow_rule *r = rule;
    const struct follow_item *i;
    size_t cursor = 0;
    bool drops_files = false;

    if (r->accepted != NULL) {
        task_set_sequel(r->all->core, r->request, "download");
        core_reply(r->all->core, r->request, P2P_ECANCELED, _("canceled"));
        r->request = 0;
        return;
    }
    while ((i = map_next(r->terms.requests, &cursor, NULL, NULL)) != NULL) {
        const struct index_row *row = local_copies_rule_row(&i->request);
        const bool has_begun = row != NULL && row->pending == NULL;

        if (i->request.obstacle == OBSTACLE_DOWNLOAD && has_begun &&
            !row->is_paused) {
            task_set_sequel(r->all->core, r->request, "download");
        }
        drops_files |=
            r->terms.subtree != NULL && !has_begun && !i->request.is_skipped;
    }
    follow_end_rule(r, P2P_ECANCELED,
                    drops_files ? _("canceled; repeat the command for the "
                                    "files that have not begun")
                                : _("canceled"));
}

/* Whether --once should wait for announces to finish. A `wait` command on
 * another computer learns of our new copy only from the tracker. */
static bool is_announcing(const struct follow_rule *r, int64_t now)
{
    struct core *c = r->all->core;

    return now - r->progress_ms < PATIENCE_MS &&
           route_is_open(c, r->terms.group) && announce_is_busy(c->announce);
}

static bool is_settled(const struct follow_rule *r, int64_t now)
{
    const struct follow_item *i;
    size_t cursor = 0;

    while ((i = map_next(r->terms.requests, &cursor, NULL, NULL)) != NULL) {
        if (i->request.is_dirty ||
            i->request.obstacle == OBSTACLE_IN_PROGRESS ||
            (i->request.obstacle == OBSTACLE_FAILED &&
             i->request.retry.failures < 2) ||
            (i->request.obstacle == OBSTACLE_DOWNLOAD &&
             now - r->progress_ms < PATIENCE_MS)) {
            return false;
        }
    }
    return r->is_walked && local_copies_count_looks(r->all->core) == 0 &&
           !is_announcing(r, now);
}

/* Tell the failure of a --once rule in a notice, if no command waits for it. */
static void tell_failure(const struct follow_rule *r, const char *why)
{
    if (r->request == 0 && r->accepted != NULL) {
        follow_accepted_tell(r, why);
    }
}

/* A `get` of a served directory tells of files that are not at their paths. If
 * the user has typed a path, that is a failure: the rule ends, and the result
 * is true. */
static bool fails_as_displaced(struct follow_rule *r)
{
    char *text =
        r->terms.subtree != NULL ? follow_copies_find_displaced(r) : NULL;
    const bool fails =
        text != NULL && served_subtree_has_path(r->terms.subtree);

    if (fails) {
        follow_end_rule(r, P2P_EIO, text);
    } else if (text != NULL) {
        core_notice(r->all->core, NOTICE_WARNING, r->terms.group, NULL, "%s",
                    text);
    }
    free(text);
    return fails;
}

static void fail_as_behind(struct follow_rule *r, uint32_t count)
{
    char *reason = follow_listing_explain(r, false);
    char *text = mem_printf(ngettext("%u file is not up to date: %s",
                                     "%u files are not up to date: %s", count),
                            count, reason != NULL ? reason : "");

    tell_failure(r, text);
    if (r->request != 0) {
        struct event *e = event_new(EVENT_REPLY);

        e->request = r->request;
        e->code = P2P_EIO;
        if (follow_listing_is_adoptable(r)) {
            rows_init(&e->rows, ROWS_FIELDS);
            core_add_field(&e->rows, "adoptable", "", "yes");
        }
        e->text = mem_strdup(text);
        core_post(r->all->core, e);
    }
    r->request = 0;
    follow_end_rule(r, 0, NULL);
    free(text);
    free(reason);
}

/* Files that the user has processed count as matches, since their items are not
 * skipped. */
static bool has_match(const struct follow_rule *r)
{
    const struct follow_item *i;
    size_t cursor = 0;

    while ((i = map_next(r->terms.requests, &cursor, NULL, NULL)) != NULL) {
        if (!i->request.is_skipped) {
            return true;
        }
    }
    return r->has_finished_match;
}

/* The error if --only has selected no file of any item, or else NULL; free().
 */
static char *describe_empty_selection(const struct follow_rule *r)
{
    const struct rule_terms *terms = &r->terms;
    char *name, *pattern, *text;

    if (terms->typed_only == NULL || has_match(r)) {
        return NULL;
    }
    name = terms->subtree != NULL ? served_subtree_name(terms->subtree)
                                  : mem_strdup(terms->name);
    pattern = mem_strndup(terms->typed_only, strcspn(terms->typed_only, "\n"));
    if (name != NULL) {
        text = mem_printf(_("%s has no file that matches '%s'; "
                            "'contents' shows what is in it"),
                          name, pattern);
    } else {
        text = mem_printf(_("no item of %s has a file that matches '%s'"),
                          terms->group, pattern);
    }
    free(pattern);
    free(name);
    return text;
}

/* Whether the rule's result depends on which version of `f` is the newest. It
 * leaves the user's own original alone, unless it names that. */
static bool is_concerned(const struct follow_rule *r,
                         const struct catalog_file *f)
{
    const struct rule_terms *terms = &r->terms;
    const struct listing l = catalog_listing(f);

    if (f->publisher == NULL || catalog_file_is_older(f) ||
        !rule_terms_cover(terms, l.group, l.by, l.name) ||
        !served_subtree_covers(terms->subtree, f->by, f->name)) {
        return false;
    }
    return terms->updates_original || original_of(r->all->core, &l) == NULL;
}

/* One of the rule's items that no member offers, or NULL. */
static const struct catalog_file *find_unconfirmed(const struct follow_rule *r)
{
    struct core *c = r->all->core;
    const struct catalog *k = filelist_loaded(c->files, r->terms.group);
    const struct catalog_file *f;

    for (size_t at = 0; k != NULL && (f = catalog_next(k, &at)) != NULL;) {
        if (is_concerned(r, f) &&
            !newest_version_is_offered(c, r->terms.group, f->hash)) {
            return f;
        }
    }
    return NULL;
}

static void end_with_all_files(struct follow_rule *r)
{
    struct core *c = r->all->core;
    const struct catalog_file *doubted =
        r->is_confirmed || r->accepted != NULL ? NULL : find_unconfirmed(r);

    if (r->was_canceled) {
        follow_end_rule(r, P2P_ECANCELED, _("canceled"));
        return;
    }
    if (doubted != NULL) {
        char *text =
            newest_version_describe_doubt(c, r->terms.group, doubted->name);

        follow_end_rule(r, P2P_ENOTRACKER, text);
        free(text);
        return;
    }
    if (r->request == 0 && r->accepted != NULL) {
        follow_accepted_tell(r, NULL);
    }
    task_disown(c, r->request, r);
    follow_listing_check(
        c, r,
        (struct rule_look){.request = r->request,
                           .needs_disk = map_count(r->terms.requests) > 0});
    r->request = 0;
    follow_end_rule(r, 0, NULL);
}

static void end_once(struct follow_rule *r)
{
    const uint32_t count = follow_listing_count_behind(r);
    char *reason;

    if (r->accepted != NULL) {
        follow_accepted_delete(r);
    }
    follow_answer_warn_of_words(r, r->request);
    if (r->has_lost_item) {
        follow_end_rule(r, P2P_ENOENT, _("it was withdrawn from its group"));
        return;
    }
    reason = count == 0 ? follow_copies_find_strays(r) : NULL;
    if (reason == NULL && count == 0) {
        reason = served_subtree_describe_lost(r->terms.subtree);
    }
    if (reason == NULL) {
        reason = describe_empty_selection(r);
    }
    if (reason != NULL) {
        tell_failure(r, reason);
        follow_end_rule(r, P2P_ENOENT, reason);
        free(reason);
        return;
    }
    if (count > 0) {
        fail_as_behind(r, count);
    } else if (!fails_as_displaced(r)) {
        end_with_all_files(r);
    }
}

/* An item that is still coming to a settled rule waits for something. Returns
 * one of them, or NULL. */
static const struct follow_item *find_waiting(const struct follow_rule *r)
{
    const struct follow_item *i;
    size_t cursor = 0;

    do {
        i = map_next(r->terms.requests, &cursor, NULL, NULL);
    } while (i != NULL && i->request.obstacle != OBSTACLE_DOWNLOAD &&
             i->request.obstacle != OBSTACLE_AWAY);
    return i;
}

static void tell_wait(const struct follow_item *i)
{
    const struct index_row *row = local_copies_rule_row(&i->request);
    char *why = row != NULL && !row->is_paused
                    ? local_copies_explain(&i->request)
                    : NULL;

    if (why != NULL) {
        char *name = spelling_shown(i->name);

        task_tell_wait(i->rule->all->core, i->rule->request,
                       mem_printf(_("%s: %s"), name, why));
        free(name);
    }
    free(why);
}

/* Once nothing moves any more, only accepted files are waited for. */
static void on_run(struct follow_rule *r, bool is_tick)
{
    const bool is_due = is_tick || map_count(r->terms.requests) == 0;
    const struct follow_item *i;

    if (!is_due || !is_settled(r, follow_rule_now_ms(r))) {
        return;
    }
    i = r->accepted != NULL ? find_waiting(r) : NULL;
    if (i == NULL) {
        end_once(r);
    } else {
        tell_wait(i);
        follow_end_tell_left(r);
    }
}

static void on_end(struct follow_rule *r, int code, const char *text)
{
    core_reply(r->all->core, r->request, code, text);
    free(r->accepted);
    r->accepted = NULL;
}

static const struct follow_events once_events = {
    .on_run = on_run, .on_file = follow_accepted_store_file, .on_end = on_end};

void once_result_expect(struct follow_rule *r, uint64_t request,
                        bool has_tracker_list)
{
    r->events = &once_events;
    r->request = request;
    r->is_confirmed = has_tracker_list ||
                      core_is_of_screen(r->all->core, request) ||
                      find_unconfirmed(r) == NULL;
    r->writes_before = transfer_pool_writes(r->all->core);
    task_own(r->all->core, request, cancel, r);
}

void once_result_load(struct core *c)
{
    struct follow_rule *r;

    follow_accepted_load_all(c->follows);
    TAILQ_FOREACH(r, &c->follows->rules, link)
    {
        if (r->accepted != NULL) {
            r->events = &once_events;
        }
    }
}

void once_result_end_group(struct core *c, const char *group)
{
    struct follow_rule *r, *next = NULL;

    if (c->follows != NULL) {
        next = TAILQ_FIRST(&c->follows->rules);
    }
    while ((r = next) != NULL) {
        next = TAILQ_NEXT(r, link);
        if (r->accepted != NULL && text_equal(r->terms.group, group) &&
            follow_rule_group(r) == NULL && follow_rule_is_mine(r)) {
            follow_accepted_delete(r);
            tell_failure(r, follow_listing_why_no_group(c));
            follow_end_rule(r, P2P_EACCES, follow_listing_why_no_group(c));
        }
    }
}
