/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/follow/follow_listing.h"

#include <stdlib.h>
#include <string.h>

#include "engine/core/state/core.h"
#include "engine/group/catalog/catalog.h"
#include "engine/group/history/route.h"
#include "engine/local/disk/disk.h"
#include "engine/local/profile/profile.h"
#include "engine/local/selection/selection.h"
#include "engine/sync/follow/follow_rule.h"
#include "engine/sync/local_copies/local_copies.h"
#include "engine/sync/obstacle/obstacle.h"
#include "engine/sync/oldversion/continuation.h"
#include "engine/sync/path_check/path_root.h"
#include "engine/sync/placement/rule_place.h"
#include "engine/sync/placement/served_subtree.h"
#include "engine/sync/transfer/filelist.h"
#include "msgq/rows.h"
#include "msgq/rows_version.h"
#include "msgq/status.h"
#include "util/commalist.h"
#include "util/intl.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/spelling.h"
#include "util/text.h"

enum { NAMED_MAX = 10 /* items in a reason */ };

char *follow_listing_explain_hidden(const struct follow_rule *r)
{
    const struct follow_item *i;
    size_t cursor = 0;
    unsigned count = 0;
    char *names = NULL, *some, *text;

    while ((i = map_next(r->terms.requests, &cursor, NULL, NULL)) != NULL) {
        char *item =
            count < NAMED_MAX ? local_copies_list_hidden(&i->request) : NULL;

        if (item != NULL) {
            commalist_add(&names, item);
        }
        count += count < NAMED_MAX ? item != NULL
                                   : i->request.obstacle == OBSTACLE_HIDDEN;
        free(item);
    }
    if (names == NULL) {
        return NULL;
    }
    some =
        status_first_of(names, count > NAMED_MAX ? count - NAMED_MAX + 1 : 1);
    text = mem_printf(_("Auto-download leaves out hidden files, unless you "
                        "follow with --hidden: %s"),
                      some);
    free(some);
    free(names);
    return text;
}

static char *reason_if_told(const struct follow_item *i, bool with_removed)
{
    return with_removed || i->request.obstacle != OBSTACLE_REMOVED
               ? local_copies_explain(&i->request)
               : NULL;
}

/* The one reason that holds up several items, or NULL; free() it. */
static char *find_common_reason(const struct follow_rule *r, bool with_removed)
{
    const struct follow_item *i;
    size_t cursor = 0, count = 0;
    char *first = NULL;
    bool is_common = true;

    while (is_common &&
           (i = map_next(r->terms.requests, &cursor, NULL, NULL)) != NULL) {
        char *why = reason_if_told(i, with_removed);

        if (why != NULL && count++ == 0) {
            first = mem_strdup(why);
        }
        is_common = why == NULL || text_equal(why, first);
        free(why);
    }
    if (!is_common || count < 2) {
        mem_set_string(&first, NULL);
    }
    return first;
}

char *follow_listing_explain(const struct follow_rule *r, bool with_removed)
{
    const struct follow_item *i;
    size_t cursor = 0;
    unsigned count = 0;
    char *text =
        r->terms.subtree != NULL ? find_common_reason(r, with_removed) : NULL;
    char *why, *longer;

    if (text != NULL) {
        return text; /* it is about the served directory, not its files */
    }
    while ((i = map_next(r->terms.requests, &cursor, NULL, NULL)) != NULL) {
        why = reason_if_told(i, with_removed);
        if (why != NULL && count++ < NAMED_MAX) {
            char *name = spelling_shown(i->name);

            longer = mem_printf("%s%s%s: %s", text != NULL ? text : "",
                                text != NULL ? "; " : "", name, why);
            free(name);
            free(text);
            text = longer;
        }
        free(why);
    }
    if (count > NAMED_MAX) {
        longer = mem_printf(_("%s; and %u more"), text, count - NAMED_MAX);
        free(text);
        text = longer;
    }
    return text;
}

uint32_t follow_listing_count_behind(const struct follow_rule *r)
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

bool follow_listing_is_adoptable(const struct follow_rule *r)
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

    return advice != NULL || is_new ? advice : follow_listing_explain(r, true);
}

const char *follow_listing_why_no_group(const struct core *c)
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
                ? mem_strdup(follow_listing_why_no_group(r->all->core))
            : route_is_open(r->all->core, r->terms.group) ||
                    filelist_has_neighbours(r->all->core->files, r->terms.group)
                ? reason_or_advice(r, is_new)
                : mem_strdup(route_state_text(r->all->core, r->terms.group)),
        .only = selection_words(r->terms.words, SELECT_ONLY),
        .exclude = selection_words(r->terms.words, SELECT_EXCLUDE),
        .max = r->terms.budget.max,
        .used = local_copies_count_used(r->all->core, &r->terms),
        .copies = r->terms.goal,
        .pending = follow_listing_count_behind(r),
        .has_changed_disk = r->has_changed_disk,
        .takes_hidden = r->terms.takes_hidden,
        .keeps_deleted = r->terms.keeps_deleted,
        .is_adoptable = follow_listing_is_adoptable(r)};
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
        local_copies_fill_disk(l->core, row->path, submit_look, l);
        return;
    }
    if (l->needs_disk && l->err.code == P2P_ENOENT) {
        core_reply(l->core, l->request, P2P_EIO, l->err.text);
    } else if (l->request != 0) {
        l->reply(l->core, l->request, &l->rows);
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

void follow_listing_check(struct core *c, struct follow_rule *only,
                          struct rule_look l)
{
    struct follow_rule *r = NULL;

    l.core = c;
    l.reply = l.reply != NULL ? l.reply : core_reply_rows;
    l.db = profile_db(c->profile);
    rows_init(&l.rows, ROWS_FOLLOWS);
    if (only != NULL) {
        add_row(&l.rows, only, l.begins);
    }
    while (only == NULL &&
           (r = follow_rule_next_stored(c->follows, r)) != NULL) {
        if (follow_rule_is_mine(r)) {
            add_row(&l.rows, r, l.begins);
        }
    }
    submit_look(mem_dup(&l, sizeof l));
}
