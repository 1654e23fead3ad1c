/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/follow/follows.h"

#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "engine/core/state/task.h"
#include "engine/group/catalog/catalog.h"
#include "engine/group/history/group.h"
#include "engine/group/history/route.h"
#include "engine/local/disk/disk.h"
#include "engine/local/index/index.h"
#include "engine/local/profile/profile.h"
#include "engine/local/selection/selection.h"
#include "engine/sync/follow/follow_accepted.h"
#include "engine/sync/follow/follow_answer.h"
#include "engine/sync/follow/follow_copies.h"
#include "engine/sync/follow/follow_examine.h"
#include "engine/sync/placement/rule_place.h"
#include "engine/sync/follow/follow_reason.h"
#include "engine/sync/follow/follow_refill.h"
#include "engine/sync/follow/follow_run.h"
#include "engine/sync/placement/served_subtree.h"
#include "engine/sync/follow/follow_timing.h"
#include "engine/sync/follow/follows_internal.h"
#include "engine/sync/path_check/path_root.h"
#include "engine/sync/local_copies/local_copies.h"
#include "engine/sync/lookup/original.h"
#include "engine/sync/oldversion/continuation.h"
#include "engine/sync/path_check/path_monitor.h"
#include "engine/sync/transfer/announce.h"
#include "engine/sync/transfer/filelist.h"
#include "net/loop.h"
#include "util/intl.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/spelling.h"
#include "util/text.h"

enum {
    TICK_MS = 500,
    TICK_PER_MS = 20, /* the tick is 1 ms longer per this many items */
    /* Backoff of list requests stops doubling at this value. */
    ASK_MAX_MS = 60000,
    /* How often an idle rule with --copies requests the counts of copies. */
    POLL_MS = 15000,
    /* How long --once waits while none of its downloads makes progress. */
    PATIENCE_MS = 10000,
};

/* ---- Replies and notices ------------------------------------------------ */

static uint32_t count_pending(const struct follow_rule *r)
{
    const struct follow_item *i;
    size_t cursor = 0;
    uint32_t count = 0;

    while ((i = map_next(r->terms.requests, &cursor, NULL, NULL)) != NULL) {
        count += i->request.obstacle != OBSTACLE_REMOVED &&
                 i->request.obstacle != OBSTACLE_NONE;
    }
    return count;
}

static bool is_adoptable(const struct follow_rule *r)
{
    const struct follow_item *i;
    size_t cursor = 0;

    do {
        i = map_next(r->terms.requests, &cursor, NULL, NULL);
    } while (i != NULL && !(i->request.retry.code == P2P_EOCCUPIED &&
                            i->request.obstacle == OBSTACLE_FAILED));
    return i != NULL;
}

static char *label_of(const struct follow_rule *r)
{
    const struct catalog *k =
        filelist_loaded(r->all->core->files, r->terms.group);
    const struct catalog_file *f = k != NULL && r->terms.name != NULL
                                       ? catalog_named(k, r->terms.name)
                                       : NULL;

    while (f != NULL &&
           (f->publisher == NULL || strcmp(f->by, r->terms.by) != 0)) {
        f = catalog_next_named(f);
    }
    return f != NULL ? catalog_label(k, f) : mem_strdup(r->terms.name);
}

/* For the reply to the rule's own `follow` command (`is_new`), the items'
 * reasons are left out: follow_answer.c adds them when it sends the reply. */
static char *reason_or_advice(const struct follow_rule *r, bool is_new)
{
    char *advice = r->terms.name != NULL
                       ? continuation_advice(r->all->core, r->terms.group,
                                             r->terms.by, r->terms.name)
                       : NULL;

    return advice != NULL || is_new ? advice : follow_reason_of_rule(r, true);
}

static const char *why_no_group(const struct core *c)
{
    return profile_user_id(c->profile) == NULL ? _("not logged in")
                                               : _("you are not in its group");
}

static void add_row(struct rows *rows, struct follow_rule *r, bool is_new)
{
    *(struct row_follow *)rows_add(rows) = (struct row_follow){
        .group = mem_strdup(r->terms.group),
        .name = r->terms.subtree != NULL ? served_subtree_name(r->terms.subtree)
                                         : mem_strdup(r->terms.name),
        .label = label_of(r),
        .path = mem_strdup(r->terms.directory),
        .reason =
            follow_rule_group(r) == NULL
                ? mem_strdup(why_no_group(r->all->core))
            : route_is_open(r->all->core, r->terms.group) ||
                    filelist_has_neighbours(r->all->core->files, r->terms.group)
                ? reason_or_advice(r, is_new)
                : mem_strdup(route_state_text(r->all->core, r->terms.group)),
        .only = selection_words(r->terms.words, SELECT_ONLY),
        .exclude = selection_words(r->terms.words, SELECT_EXCLUDE),
        .max = r->terms.budget.max,
        .used = local_copies_count_used(r->all->core, &r->terms),
        .copies = r->terms.goal,
        .pending = count_pending(r),
        .takes_hidden = r->terms.takes_hidden,
        .keeps_deleted = r->terms.keeps_deleted,
        .is_adoptable = is_adoptable(r)};
}

static void look_work(void *arg)
{
    struct rule_look *l = arg;

    for (size_t n = 0; n < l->rows.count; n++) {
        struct row_follow *row = rows_at(&l->rows, n);
        char *others = row->reason;

        if (l->has_new_disk) { /* second pass, after the refill */
            path_root_accept(l->db, row->path);
            l->has_new_disk = false;
        } else if (l->begins && path_root_begin(l->db, row->path) &&
                   l->request != 0) {
            l->has_new_disk = true;
            return;
        }
        if (path_root_check(l->db, row->path, row->name, &l->err) < 0) {
            row->reason = others != NULL
                              ? mem_printf("%s; %s", l->err.text, others)
                              : mem_strdup(l->err.text);
            free(others);
        }
    }
}

static void look_drop(void *arg)
{
    rows_close(&((struct rule_look *)arg)->rows);
    free(arg);
}

static void submit_look(void *arg);

static void look_done(void *arg)
{
    struct rule_look *l = arg;

    if (l->has_new_disk) {
        struct row_follow *row = rows_at(&l->rows, 0);

        mem_set_string(&row->reason, NULL); /* it said "you removed it" */
        follow_refill(l->core->follows, NULL, NULL, row->path, submit_look, l);
        return;
    }
    if (l->needs_disk && l->err.code == P2P_ENOENT) {
        core_reply(l->core, l->request, P2P_EIO, l->err.text);
    } else if (l->request != 0) {
        follow_answer_give(l->core->follows, l->request, &l->rows);
    }
    look_drop(l);
}

/* The job shares its lane with the admissions, so it runs before later
 * ones. If shutdown has interrupted a refill, the new disk is not
 * accepted. */
static void submit_look(void *arg)
{
    struct rule_look *l = arg;

    if (l->core->is_stopping) {
        core_reply(l->core, l->request, P2P_ECANCELED, _("p2ptui is stopping"));
        look_drop(l);
        return;
    }
    disk_submit(l->core->port, &(struct disk_job){.work = look_work,
                                                  .done = look_done,
                                                  .drop = look_drop,
                                                  .arg = l,
                                                  .lane = rule_place_lane,
                                                  .class = DISK_NORMAL});
}

void follows_look(struct core *c, struct follow_rule *only, struct rule_look l)
{
    struct follow_rule *r;

    l.core = c;
    l.db = profile_db(c->profile);
    rows_init(&l.rows, ROWS_FOLLOWS);
    TAILQ_FOREACH(r, &c->follows->rules, link)
    {
        if (only != NULL ? r == only
                         : !follow_rule_is_once(r) && follow_rule_is_mine(r)) {
            add_row(&l.rows, r, l.begins);
        }
    }
    submit_look(mem_dup(&l, sizeof l));
}

/* A first failure does not count, since the retry may succeed. */
static bool is_left_out(const struct rule_request *q)
{
    switch (q->obstacle) {
    case OBSTACLE_ORIGINAL:
    case OBSTACLE_OVER_MAX:
    case OBSTACLE_NO_HOLDER:
    case OBSTACLE_HIDDEN:
        return true;
    case OBSTACLE_FAILED:
        return q->retry.failures > 1;
    default:
        return false;
    }
}

/* Send one notice for all items that newly cannot be downloaded. */
static void tell_left(struct follow_rule *r)
{
    struct follow_item *i, *first = NULL;
    size_t cursor = 0;
    unsigned count = 0;
    char *name, *why;

    while ((i = map_next(r->terms.requests, &cursor, NULL, NULL)) != NULL) {
        if (!i->is_told && is_left_out(&i->request)) {
            i->is_told = true;
            first = count++ == 0 ? i : first;
        }
    }
    if (first == NULL) {
        return;
    }
    name = spelling_shown(first->name);
    why = follow_reason_of_item(first);
    if (count == 1) {
        core_notice(r->all->core, NOTICE_WARNING, r->terms.group, first->name,
                    _("%s is not downloaded: %s"), name, why);
    } else {
        core_notice(r->all->core, NOTICE_WARNING, r->terms.group, NULL,
                    ngettext("%u file is not downloaded; the first is %s: %s",
                             "%u files are not downloaded; the first is %s: %s",
                             count),
                    count, name, why);
    }
    free(name);
    free(why);
}

static struct follow_rule *rule_for(struct follows *all,
                                    const struct listing *l)
{
    struct follow_rule *r;

    TAILQ_FOREACH(r, &all->rules, link)
    {
        if (!follow_rule_is_once(r) &&
            rule_terms_cover(&r->terms, l->group, l->by, l->name) &&
            follow_rule_group(r) != NULL &&
            (r->terms.updates_original ||
             original_behind(r->all->core, l) == NULL)) {
            break;
        }
    }
    return r;
}

static bool is_followed(void *follows, const struct listing *l)
{
    return rule_for(follows, l) != NULL;
}

bool follows_has_item(const struct core *c, const struct listing *l)
{
    struct follow_rule *r = c->follows != NULL ? rule_for(c->follows, l) : NULL;
    const struct follow_item *i =
        r != NULL ? follow_rule_item(r, l->by, l->name, false) : NULL;
    char *why =
        i != NULL && !i->request.is_dirty ? follow_reason_of_item(i) : NULL;
    const bool is_coming = r != NULL && why == NULL;

    free(why);
    return is_coming;
}

/* ---- The end of a rule -------------------------------------------------- */

void follows_show(const struct follow_rule *r)
{
    if (!r->all->core->is_stopping) {
        core_touch_file(r->all->core, r->terms.group, NULL);
        r->all->on_rules(r->all->core);
    }
}

void follows_end_rule(struct follow_rule *r, int code, const char *text)
{
    struct follows *all = r->all;
    struct catalog *k = filelist_loaded(all->core->files, r->terms.group);
    struct follow_rule *other;

    follow_answer_flush(r);
    core_reply(all->core, r->request, code, text);
    follows_show(r);
    filelist_forget(all->core->files, r);
    TAILQ_FOREACH(other, &all->rules, link)
    {
        if (other != r && strcmp(other->terms.key, r->terms.key) == 0) {
            other->is_walked = false; /* it takes over the ended rule's items */
            k = NULL;
        }
    }
    if (k != NULL) {
        catalog_remove_reader(k, CATALOG_FOR_FOLLOW);
    }
    follow_accepted_free(r->accepted);
    r->accepted = NULL;
    follow_rule_free(r);
    timer_start(all->soon, 0);
}

void follows_cancel(void *rule)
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
    follows_end_rule(r, P2P_ECANCELED,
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
        follows_end_rule(r, P2P_EIO, text);
    } else if (text != NULL) {
        core_notice(r->all->core, NOTICE_WARNING, r->terms.group, NULL, "%s",
                    text);
    }
    free(text);
    return fails;
}

static void fail_as_behind(struct follow_rule *r, uint32_t count)
{
    char *reason = follow_reason_of_rule(r, false);
    char *text = mem_printf(ngettext("%u file is not up to date: %s",
                                     "%u files are not up to date: %s", count),
                            count, reason != NULL ? reason : "");

    tell_failure(r, text);
    if (r->request != 0) {
        struct event *e = event_new(EVENT_REPLY);

        e->request = r->request;
        e->code = P2P_EIO;
        if (is_adoptable(r)) {
            rows_init(&e->rows, ROWS_FIELDS);
            core_add_field(&e->rows, "adoptable", "", "yes");
        }
        e->text = mem_strdup(text);
        core_post(r->all->core, e);
    }
    r->request = 0;
    follows_end_rule(r, 0, NULL);
    free(text);
    free(reason);
}

static void end_once(struct follow_rule *r)
{
    const uint32_t count = count_pending(r);
    char *reason;

    if (r->accepted != NULL) {
        follow_accepted_delete(r);
    }
    follow_answer_warn_of_words(r, r->request);
    if (r->has_lost_item) {
        follows_end_rule(r, P2P_ENOENT, _("it was withdrawn from its group"));
        return;
    }
    reason = count == 0 ? follow_copies_find_strays(r) : NULL;
    if (reason == NULL && count == 0) {
        reason = served_subtree_describe_lost(r->terms.subtree);
    }
    if (reason == NULL) {
        reason = follow_reason_of_void_get(r);
    }
    if (reason != NULL) {
        tell_failure(r, reason);
        follows_end_rule(r, P2P_ENOENT, reason);
        free(reason);
        return;
    }
    if (count == 0 && fails_as_displaced(r)) {
        return;
    }
    if (count == 0 && follow_accepted_is_canceled(r)) {
        follows_end_rule(r, P2P_ECANCELED, _("canceled"));
        return;
    }
    if (count == 0 && r->request == 0 && r->accepted != NULL) {
        follow_accepted_tell(r, NULL);
    }
    if (count == 0) {
        task_disown(r->all->core, r->request, r);
        follows_look(
            r->all->core, r,
            (struct rule_look){.request = r->request,
                               .needs_disk = map_count(r->terms.requests) > 0});
        r->request = 0;
        follows_end_rule(r, 0, NULL);
        return;
    }
    fail_as_behind(r, count);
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
    char *why =
        row != NULL && !row->is_paused ? follow_reason_of_item(i) : NULL;

    if (why != NULL) {
        char *name = spelling_shown(i->name);

        task_tell_wait(i->rule->all->core, i->rule->request,
                       mem_printf(_("%s: %s"), name, why));
        free(name);
    }
    free(why);
}

/* Nothing moves any more. Only accepted files are waited for. */
static void settle(struct follow_rule *r)
{
    const struct follow_item *i = r->accepted != NULL ? find_waiting(r) : NULL;

    if (i == NULL) {
        end_once(r);
    } else {
        tell_wait(i);
        tell_left(r);
    }
}

/* ---- Keeping up --------------------------------------------------------- */

static void on_list(void *rule, int code, const char *text,
                    const struct catalog *k)
{
    struct follow_rule *r = rule;

    (void)text;
    (void)k;
    r->is_asking = false;
    r->is_listed = r->is_fresh = code == 0;
    r->listed_ms = loop_now_ms(r->all->core->loop);
    timer_start(r->all->soon, 0);
}

/* The tracker does not push the counts of copies, so a rule with --copies polls
 * for them. */
static int64_t poll_pause_ms(const struct follow_rule *r, const struct group *g)
{
    if (r->terms.goal == 0) {
        return INT64_MAX;
    }
    return r->has_wanted || r->entries != group_roster(g)->count ? TICK_MS
                                                                 : POLL_MS;
}

/* Request the group's file list if that is due. Returns true if it will have to
 * be requested again. */
static bool keep_list(struct follow_rule *r, const struct group *g)
{
    struct core *c = r->all->core;
    const int64_t age_ms = loop_now_ms(c->loop) - r->listed_ms;

    if (r->needs_stored_list) { /* this checks its signatures */
        r->needs_stored_list = false;
        filelist_ask_stored(c->files, r->terms.group, NULL, NULL, NULL);
    }
    if (r->is_asking || !route_is_open(c, r->terms.group)) {
        r->ask_pause_ms *= r->is_asking;
        /* Directly connected members push what they have, so their counts are
         * always fresh. */
        r->is_fresh |= r->terms.goal > 0 &&
                       filelist_has_neighbours(c->files, r->terms.group);
        return false;
    }
    r->is_listed &= filelist_is_current(c->files, r->terms.group);
    r->ask_pause_ms *= !r->is_listed;
    if (age_ms >= (r->is_listed ? poll_pause_ms(r, g) : r->ask_pause_ms)) {
        r->is_asking = true;
        r->entries = group_roster(g)->count;
        r->ask_pause_ms +=
            r->ask_pause_ms < ASK_MAX_MS ? r->ask_pause_ms + TICK_MS : 0;
        filelist_ask(c->files, r->terms.group, r->terms.name, on_list, r);
    }
    return !r->is_listed || r->terms.goal > 0;
}

/* Returns when the rule must run again if nothing happens, as follow_run_due()
 * does. The rule may have ended. */
static int64_t run_rule(struct follow_rule *r, const struct group *g,
                        bool is_tick)
{
    const int64_t now_ms = follow_rule_now_ms(r);
    const bool awaits_list = keep_list(r, g);
    int64_t next_ms = now_ms;

    follow_run_changes(r);
    if (is_tick || r->is_fresh) {
        next_ms = follow_run_due(r);
    }
    if (follow_rule_is_once(r)) {
        if ((is_tick || map_count(r->terms.requests) == 0) &&
            is_settled(r, now_ms)) {
            settle(r);
        }
        return now_ms;
    }
    if (is_tick) {
        tell_left(r);
    }
    if (awaits_list) {
        return now_ms;
    }
    if (map_count(r->terms.requests) == 0) {
        return INT64_MAX;
    }
    return is_tick ? next_ms : now_ms;
}

/* Nothing runs between two retries, however long an item is stuck. */
static void schedule_next(struct follows *all, int64_t next_ms, size_t items)
{
    const int64_t pause_ms = TICK_MS + (int64_t)(items / TICK_PER_MS);
    const int64_t now_ms = loop_now_ms(all->core->loop);

    if (next_ms == INT64_MAX) {
        timer_stop(all->alarm);
    } else if (next_ms - now_ms > pause_ms) {
        timer_start(all->alarm, next_ms - now_ms);
    } else if (!timer_is_running(all->tick)) {
        timer_start(all->tick, pause_ms);
    }
}

static void run_rules(struct follows *all, bool is_tick)
{
    const int64_t now_ms = loop_now_ms(all->core->loop);
    struct follow_rule *r, *next = TAILQ_FIRST(&all->rules);
    int64_t next_ms = INT64_MAX;
    size_t items = 0;

    while ((r = next) != NULL && all->has_seen_places) {
        const struct group *g = follow_rule_group(r);
        int64_t own_ms = now_ms;

        next = TAILQ_NEXT(r, link);
        if (g == NULL && follow_rule_is_once(r) && r->accepted == NULL) {
            follows_end_rule(r, P2P_EACCES, why_no_group(all->core));
        }
        if (g == NULL) {
            continue;
        }
        if (!filelist_must_wait(all->core->files, r->terms.group)) {
            items += map_count(r->terms.requests);
            own_ms = run_rule(r, g, is_tick);
        }
        next_ms = MIN(next_ms, own_ms);
    }
    /* With many items, the tick is soon enough. */
    if (is_tick ||
        now_ms - all->advanced_ms >= (int64_t)(items / TICK_PER_MS)) {
        const int64_t clock_ms = follow_timing_advance(all);

        next_ms = MIN(next_ms, clock_ms);
    }
    follow_answer_check(all);
    schedule_next(all, next_ms, items);
}

static void on_soon(void *follows)
{
    run_rules(follows, false);
}

static void on_tick(void *follows)
{
    run_rules(follows, true);
}

void follows_wake(struct core *c)
{
    if (c->follows != NULL && !TAILQ_EMPTY(&c->follows->rules)) {
        timer_start(c->follows->soon, 0);
    }
}

void follows_dismiss(struct core *c, const char *id)
{
    if (c->follows != NULL) {
        follow_timing_dismiss(c->follows, id);
    }
}

bool follows_has_any(const struct core *c)
{
    struct follow_rule *r;

    TAILQ_FOREACH(r, &c->follows->rules, link)
    {
        if (!follow_rule_is_once(r) && follow_rule_group(r) != NULL) {
            return true;
        }
    }
    return false;
}

void follows_group_lost(struct core *c, const char *group)
{
    struct follow_rule *r, *next = NULL;

    if (c->follows != NULL) {
        next = TAILQ_FIRST(&c->follows->rules);
    }
    while ((r = next) != NULL) {
        next = TAILQ_NEXT(r, link);
        if (!text_equal(r->terms.group, group) ||
            follow_rule_group(r) != NULL) {
            continue;
        }
        if (r->accepted != NULL && follow_rule_is_mine(r)) {
            follow_accepted_delete(r);
            tell_failure(r, why_no_group(c));
            follows_end_rule(r, P2P_EACCES, why_no_group(c));
        } else if (follow_rule_is_once(r)) {
            continue;
        } else if (r->is_leaving) {
            follow_rule_delete(r);
            follows_end_rule(r, 0, NULL);
        } else {
            follow_rule_drop_items(r);
            follows_show(r);
        }
    }
}

/* ---- Life --------------------------------------------------------------- */

static void on_places_seen(void *core)
{
    struct core *c = core;

    if (!c->is_stopping) {
        c->follows->has_seen_places = true;
        local_copies_delete_marks(c);
        /* This refreshes the stored identities of the disks. */
        follows_look(c, NULL, (struct rule_look){0});
        follows_wake(c);
    }
}

void follows_open(struct core *c, void (*on_rules)(struct core *c))
{
    struct follows *all = mem_calloc(1, sizeof *all);

    all->core = c;
    all->on_rules = on_rules;
    TAILQ_INIT(&all->rules);
    all->soon = timer_new(c->loop, on_soon, all);
    all->tick = timer_new(c->loop, on_tick, all);
    all->alarm = timer_new(c->loop, on_tick, all);
    c->follows = all;
    index_observe(c->index, follow_run_on_row, all);
    index_observe_copies(c->index, follow_run_on_copy, all);
    filelist_set_followed(c->files, is_followed, all);
    follow_timing_open(all);
    follow_rule_load_all(all);
    follow_accepted_load_all(all);
    path_monitor_when_seen(c, on_places_seen, c);
}

void follows_stop(struct core *c)
{
    follow_timing_catch_up(c->follows);
    while (!TAILQ_EMPTY(&c->follows->rules)) {
        follows_end_rule(TAILQ_FIRST(&c->follows->rules), P2P_ECANCELED,
                         _("p2ptui is stopping"));
    }
    follow_timing_stop(c->follows);
}

void follows_close(struct core *c)
{
    struct follows *all = c->follows;

    if (all != NULL) {
        index_unobserve(c->index, all); /* once for each observer */
        index_unobserve(c->index, all);
        c->follows = NULL;
        follow_timing_close(all);
        timer_free(all->soon);
        timer_free(all->tick);
        timer_free(all->alarm);
        free(all);
    }
}
