/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/follow/follow_run.h"

#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "engine/group/catalog/catalog.h"
#include "engine/local/disk/mounts.h"
#include "engine/local/index/index.h"
#include "engine/local/profile/profile.h"
#include "engine/sync/follow/follow_accepted.h"
#include "engine/sync/follow/follow_examine.h"
#include "engine/sync/placement/listed_files.h"
#include "engine/sync/placement/served_subtree.h"
#include "engine/sync/oldversion/continuation.h"
#include "engine/sync/lookup/original.h"
#include "engine/sync/transfer/copy_describe.h"
#include "engine/sync/transfer/filelist.h"
#include "engine/sync/transfer/transfer.h"
#include "engine/sync/transfer/transfer_pool.h"
#include "engine/sync/transfer/transfer_row.h"
#include "engine/sync/transfer/transfer_view.h"
#include "net/loop.h"
#include "util/map.h"
#include "util/mem.h"

enum {
    BATCH = 2000,   /* items examined per turn of the loop */
    LOOKS_MAX = 64, /* concurrent disk checks for --once */
    /* Other members see a download only once it runs, so a rule with --copies
     * starts only about this much at a time. */
    VOLUNTEER_FILES = 32,
    VOLUNTEER_BYTES = 64 << 20,
};

/* ---- Changes ------------------------------------------------------------ */

static void touch_file(struct follow_rule *r, const struct catalog_file *f)
{
    if (r->terms.name != NULL && strcmp(r->terms.name, f->name) != 0) {
        return;
    }
    if (f->is_dropped) {
        r->has_dropped = true;
        return;
    }
    if (!served_subtree_covers(r->terms.subtree, f->by, f->name)) {
        return;
    }
    if (f->is_directory) { /* notifies the user if it continues an orphan */
        (void)continuation_held(r->all->core, r->terms.group, f);
    }
    if (r->terms.by == NULL || strcmp(r->terms.by, f->by) == 0) {
        follow_rule_touch(follow_rule_item(r, f->by, f->name, true));
    }
}

/* The catalog has one queue of changes for all rules of its group, so each
 * change is passed to all of them. */
static void read_changes(struct follow_rule *first, struct catalog *k)
{
    const bool is_new = !catalog_has_reader(k, CATALOG_FOR_FOLLOW);
    const struct catalog_file *f;
    struct follow_rule *r;

    catalog_add_reader(k, CATALOG_FOR_FOLLOW);
    do {
        f = catalog_next_changed(k, CATALOG_FOR_FOLLOW);
        TAILQ_FOREACH(r, &first->all->rules, link)
        {
            if (strcmp(r->terms.key, first->terms.key) != 0) {
                continue;
            }
            r->is_walked &= !is_new;
            if (f != NULL && r->is_walked) {
                touch_file(r, f);
            }
        }
    } while (f != NULL);
}

static void walk(struct follow_rule *r, const struct catalog *k)
{
    const struct catalog_file *f;
    struct follow_item *i;
    size_t cursor = 0;

    r->is_walked = true;
    (void)local_copies_count_used(r->all->core, &r->terms);
    while ((i = map_next(r->terms.requests, &cursor, NULL, NULL)) != NULL) {
        follow_rule_touch(i);
    }
    for (cursor = 0; (f = catalog_next(k, &cursor)) != NULL;) {
        touch_file(r, f);
    }
    for (cursor = 0;
         (i = map_next(r->terms.requests, &cursor, NULL, NULL)) != NULL;) {
        i->request.needs_look = r->terms.traits->checks_path;
        i->request.needs_selection |= r->has_new_selection;
    }
}

static void note_selected(struct follow_rule *r)
{
    const struct follow_item *i;
    size_t cursor = 0;

    do {
        i = map_next(r->terms.requests, &cursor, NULL, NULL);
    } while (i != NULL &&
             (!i->request.needs_selection || i->request.is_skipped));
    r->has_new_selection = i != NULL;
    if (i == NULL && !follow_rule_is_once(r)) {
        follow_rule_store(r);
    }
}

void follow_run_adopt(struct follow_rule *r, const struct catalog *k)
{
    struct follow_item *i;
    size_t cursor = 0;

    walk(r, k);
    r->is_walked = false;
    while ((i = map_next(r->terms.requests, &cursor, NULL, NULL)) != NULL) {
        i->request.may_adopt = true;
    }
}

void follow_run_changes(struct follow_rule *r)
{
    struct catalog *k = filelist_catalog(r->all->core->files, r->terms.group);
    struct rule_request *q;

    read_changes(r, k);
    if (!r->is_walked) {
        walk(r, k);
    }
    for (int n = 0; n < BATCH && (q = TAILQ_FIRST(&r->terms.dirty)) != NULL;
         n++) {
        if (q->needs_look &&
            local_copies_count_looks(r->all->core) >= LOOKS_MAX) {
            return;
        }
        local_copies_clean(q);
        follow_examine((struct follow_item *)q, false);
    }
    if (!TAILQ_EMPTY(&r->terms.dirty)) {
        timer_start(r->all->soon, 1);
    } else if (r->has_new_selection) {
        note_selected(r);
    }
    rule_terms_expire(&r->terms, map_count(r->terms.requests) > 0
                                     ? follow_rule_now_ms(r)
                                     : INT64_MAX);
}

/* Apply the rule's --keep to a copy that has no such setting yet, even if `get`
 * made the copy. */
static void pass_keeping(const struct follow_rule *r,
                         const struct index_row *row)
{
    struct profiledb *db = profile_db(r->all->core->profile);
    struct listing l;

    indexrow_listing(row, &l);
    if (!row->is_original && row->pending == NULL &&
        !follow_examine_yields(r, &l) &&
        kept_choice(db, row->copy) == KEEP_UNSET &&
        !local_copies_is_job_copy(&r->terms, row)) {
        kept_set_choice(db, row->copy, KEEP_ON);
    }
}

static bool is_checking(const struct index_row *row)
{
    return row->transfer != NULL &&
           transfer_state(row->transfer) == TRANSFER_CHECKING;
}

void follow_run_on_row(void *follows, const struct index_row *row,
                       bool is_removed)
{
    const bool is_gone = is_removed || row->is_away;
    struct follow_rule *r;

    TAILQ_FOREACH(r, &((struct follows *)follows)->rules, link)
    {
        if (!follow_rule_is_confined(r) &&
            rule_terms_cover(&r->terms, row->group_id, row->by, row->name)) {
            struct follow_item *i = follow_rule_item(
                r, row->by, row->name,
                is_gone || row->needs_details || is_checking(row) ||
                    (row->is_paused && row->state == INDEX_INCOMPLETE));

            if (r->terms.updates_original && !follow_rule_is_once(r) &&
                !is_gone && original_is_mine(r->all->core, row) &&
                strcmp(r->terms.directory, row->directory) != 0) {
                mem_set_string(&r->terms.directory, row->directory);
                follow_rule_store(r);
            }
            if (r->terms.keeps_deleted && !is_gone) {
                pass_keeping(r, row);
            }
            r->terms.budget.is_counted &= !is_gone || row->pending != NULL;
            if (i != NULL && i->request.obstacle == OBSTACLE_REMOVED &&
                !is_gone) {
                r->terms.budget.used += row->chosen_size;
            }
            follow_rule_touch(i);
        }
    }
}

void follow_run_on_copy(void *follows, const struct index_row *row,
                        bool is_removed)
{
    struct follow_rule *r;

    TAILQ_FOREACH(r, &((struct follows *)follows)->rules, link)
    {
        struct follow_item *i;

        if (!follow_rule_is_confined(r) ||
            !rule_terms_cover(&r->terms, row->group_id, row->by, row->name)) {
            continue;
        }
        i = follow_rule_item(r, row->by, row->name, true);
        if (!is_removed) {
            follow_accepted_note_pause(r, row);
        }
        if (r->terms.keeps_deleted && !is_removed && !row->is_away &&
            mounts_is_below(row->directory, r->terms.directory)) {
            pass_keeping(r, row);
        }
        r->terms.budget.is_counted &=
            !(is_removed || row->is_away) || row->pending != NULL;
        follow_rule_touch(i);
    }
}

/* ---- Delayed work ------------------------------------------------------- */

static int compare_urgency(const void *left, const void *right)
{
    uint64_t a = (*(struct follow_item *const *)left)->urgency;
    uint64_t b = (*(struct follow_item *const *)right)->urgency;

    return (a > b) - (a < b);
}

/* The result of one pass over a rule's items. */
struct due_items {
    struct follow_item **volunteers; /* those whose delay has ended */
    size_t volunteer_count;
    size_t moving_files;
    uint64_t moving_bytes;
    uint64_t least_cost; /* of those that exceed --max */
    int64_t next_ms;     /* when the next pass is needed */
};

static void visit_download(struct follow_item *i, struct due_items *due)
{
    struct rule_request *q = &i->request;
    const int64_t now_ms = follow_rule_now_ms(i->rule);
    int64_t next_ms = now_ms;

    if (local_copies_is_moving(q)) {
        due->moving_files++;
        due->moving_bytes += q->download != NULL
                                 ? local_copies_demand(q->download)->cost
                                 : q->cost;
    } else {
        next_ms = local_copies_resume_failed(q);
    }
    if (next_ms <= now_ms) {
        i->rule->progress_ms = now_ms;
    }
    due->next_ms = MIN(due->next_ms, next_ms);
}

static void visit_wait(struct follow_item *i, struct due_items *due)
{
    const struct rule_request *q = &i->request;

    if (q->due_ms == 0) {
        return;
    }
    due->next_ms = MIN(due->next_ms, q->due_ms);
    if (q->due_ms > follow_rule_now_ms(i->rule)) {
        return;
    }
    if (q->obstacle == OBSTACLE_IN_PROGRESS && q->awaits_turn) {
        due->volunteers[due->volunteer_count++] = i;
        return;
    }
    if (q->obstacle == OBSTACLE_OVER_MAX) {
        due->least_cost = MIN(due->least_cost, q->cost);
    }
    follow_rule_touch(i);
}

static void start_volunteers(struct due_items *due)
{
    const size_t count = due->volunteer_count;
    const size_t most = VOLUNTEER_FILES + count / VOLUNTEER_FILES;

    qsort(due->volunteers, count, sizeof(struct follow_item *),
          compare_urgency);
    for (size_t n = 0; n < count && due->moving_files + n < most &&
                       due->moving_bytes < VOLUNTEER_BYTES;
         n++) {
        due->moving_bytes += due->volunteers[n]->request.cost;
        follow_examine(due->volunteers[n], true);
    }
}

int64_t follow_run_due(struct follow_rule *r)
{
    struct due_items due = {.volunteers =
                                mem_calloc(map_count(r->terms.requests) + 1,
                                           sizeof(struct follow_item *)),
                            .least_cost = UINT64_MAX,
                            .next_ms = INT64_MAX};
    struct follow_item *i;
    size_t cursor = 0;

    r->has_wanted = false;
    while ((i = map_next(r->terms.requests, &cursor, NULL, NULL)) != NULL) {
        if (r->has_dropped && !follow_examine_is_listed(i)) {
            follow_rule_touch(i);
        } else if (i->request.obstacle == OBSTACLE_DOWNLOAD) {
            visit_download(i, &due);
        } else {
            visit_wait(i, &due);
        }
        r->has_wanted |= i->request.obstacle == OBSTACLE_IN_PROGRESS;
    }
    r->has_dropped = false;
    if (r->has_wanted) {
        r->progress_ms = follow_rule_now_ms(r);
    }
    if (due.least_cost != UINT64_MAX) {
        local_copies_make_room(r->all->core, &r->terms, due.least_cost);
    }
    if (r->is_fresh) {
        r->is_fresh = false;
        start_volunteers(&due);
    }
    free(due.volunteers);
    return due.next_ms;
}
