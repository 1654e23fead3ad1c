/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/follow/follow_run.h"

#include <stdlib.h>
#include <string.h>

#include "engine/group/catalog/catalog.h"
#include "engine/local/disk/mounts.h"
#include "engine/local/index/index.h"
#include "engine/local/profile/profile.h"
#include "engine/sync/follow/follow_accepted.h"
#include "engine/sync/follow/follow_examine.h"
#include "engine/sync/follow/follow_job.h"
#include "engine/sync/placement/listed_files.h"
#include "engine/sync/follow/follow_once.h"
#include "engine/sync/follow/follow_order.h"
#include "engine/sync/placement/served_subtree.h"
#include "engine/sync/oldversion/continuation.h"
#include "engine/sync/lookup/original.h"
#include "engine/sync/transfer/copy_describe.h"
#include "engine/sync/transfer/filelist.h"
#include "engine/sync/transfer/transfer.h"
#include "engine/sync/transfer/transfer_pool.h"
#include "engine/sync/transfer/transfer_row.h"
#include "net/loop.h"
#include "util/map.h"
#include "util/mem.h"

enum {
    BATCH = 2000,     /* items examined per turn of the loop */
    LOOKS_MAX = 64,   /* concurrent disk checks for --once */
    RESUME_MS = 8000, /* first delay for resuming a failed transfer; doubles */
    RESUME_DOUBLINGS = 8,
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
    while ((i = map_next(r->items, &cursor, NULL, NULL)) != NULL) {
        follow_rule_touch(i);
    }
    for (cursor = 0; (f = catalog_next(k, &cursor)) != NULL;) {
        touch_file(r, f);
    }
    for (cursor = 0; (i = map_next(r->items, &cursor, NULL, NULL)) != NULL;) {
        i->needs_look = r->terms.is_once;
        i->needs_selection |= r->has_new_selection;
    }
}

static void note_selected(struct follow_rule *r)
{
    const struct follow_item *i;
    size_t cursor = 0;

    do {
        i = map_next(r->items, &cursor, NULL, NULL);
    } while (i != NULL && (!i->needs_selection || i->is_skipped));
    r->has_new_selection = i != NULL;
    if (i == NULL && !r->terms.is_once) {
        follow_rule_store(r);
    }
}

void follow_run_adopt(struct follow_rule *r, const struct catalog *k)
{
    struct follow_item *i;
    size_t cursor = 0;

    walk(r, k);
    r->is_walked = false;
    while ((i = map_next(r->items, &cursor, NULL, NULL)) != NULL) {
        i->may_adopt = true;
    }
}

void follow_run_changes(struct follow_rule *r)
{
    struct catalog *k = filelist_catalog(r->all->core->files, r->terms.group);
    struct follow_item *i;

    read_changes(r, k);
    if (!r->is_walked) {
        walk(r, k);
    }
    for (int n = 0; n < BATCH && (i = TAILQ_FIRST(&r->dirty)) != NULL; n++) {
        if (i->needs_look &&
            follow_examine_count_looks(r->all->core) >= LOOKS_MAX) {
            return;
        }
        TAILQ_REMOVE(&r->dirty, i, link);
        i->is_dirty = false;
        follow_examine(i, false);
    }
    if (!TAILQ_EMPTY(&r->dirty)) {
        timer_start(r->all->soon, 1);
    } else if (r->has_new_selection) {
        note_selected(r);
    }
    rule_terms_expire(&r->terms, map_count(r->items) > 0 ? follow_rule_now_ms(r)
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
        !follow_job_is_foreign(r, row)) {
        kept_set_choice(db, row->copy, KEEP_ON);
    }
}

void follow_run_on_row(void *follows, const struct index_row *row,
                       bool is_removed)
{
    const bool is_gone = is_removed || row->is_away;
    struct follow_rule *r;

    TAILQ_FOREACH(r, &((struct follows *)follows)->rules, link)
    {
        if (!r->terms.is_confined &&
            rule_terms_cover(&r->terms, row->group_id, row->by, row->name)) {
            struct follow_item *i = follow_rule_item(
                r, row->by, row->name,
                is_gone || row->needs_details ||
                    follow_examine_is_checking(row) ||
                    (row->is_paused && row->state == INDEX_INCOMPLETE));

            if (r->updates_original && !r->terms.is_once && !is_gone &&
                original_is_mine(r->all->core, row) &&
                strcmp(r->terms.directory, row->directory) != 0) {
                mem_set_string(&r->terms.directory, row->directory);
                follow_rule_store(r);
            }
            if (r->terms.keeps_deleted && !is_gone) {
                pass_keeping(r, row);
            }
            r->terms.budget.is_counted &= !is_gone || row->pending != NULL;
            if (i != NULL && i->state == FOLLOW_REMOVED && !is_gone) {
                r->terms.budget.used += row->chosen_size;
            }
            if (i != NULL && r->terms.is_once && !is_gone) {
                follow_once_note_selection(i, row);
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

        if (!r->terms.is_confined ||
            !rule_terms_cover(&r->terms, row->group_id, row->by, row->name)) {
            continue;
        }
        i = follow_rule_item(r, row->by, row->name, true);
        if (!is_removed) {
            follow_once_note_selection(i, row);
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

/* Rules run unattended, so a failed transfer is resumed automatically: with
 * exponential backoff, or a single time for --once. */
static void resume_failed(struct follow_item *i)
{
    struct follow_rule *r = i->rule;
    struct core *c = r->all->core;
    struct index_row *row = follow_order_row(i);
    const bool is_due = i->resume_ms != 0 || r->terms.is_once;
    unsigned doublings =
        i->failures < RESUME_DOUBLINGS ? i->failures : RESUME_DOUBLINGS;

    if (i->resume_ms > follow_rule_now_ms(r) || row == NULL ||
        row->pending != NULL || row->is_away ||
        row->state != INDEX_INCOMPLETE || row->is_paused ||
        copy_state(c, row) != TRANSFER_FAILED ||
        (is_due && transfer_must_wait(c, row))) {
        return;
    }
    i->resume_ms = r->terms.is_once
                       ? INT64_MAX
                       : follow_rule_now_ms(r) + (RESUME_MS << doublings);
    if (is_due && transfer_of(c, row) != NULL) {
        i->failures++;
        r->progress_ms = follow_rule_now_ms(r);
        transfer_resume(row->transfer, 0);
    }
}

void follow_run_due(struct follow_rule *r)
{
    struct follow_item *i, **due = mem_calloc(map_count(r->items) + 1,
                                              sizeof(struct follow_item *));
    size_t cursor = 0, count = 0, files = 0;
    uint64_t bytes = 0, least = UINT64_MAX;

    r->has_wanted = false;
    while ((i = map_next(r->items, &cursor, NULL, NULL)) != NULL) {
        const bool is_due =
            i->due_ms != 0 && i->due_ms <= follow_rule_now_ms(r);

        if (r->has_dropped && !follow_examine_is_listed(i)) {
            follow_rule_touch(i);
        } else if (i->state == FOLLOW_COMING && follow_order_is_moving(i)) {
            files++;
            bytes += i->request != NULL ? local_copies_demand(i->request)->cost
                                        : i->cost;
        } else if (i->state == FOLLOW_COMING) {
            resume_failed(i);
        } else if (is_due && i->state == FOLLOW_WANTED && i->urgency != 0) {
            due[count++] = i;
        } else if (is_due) {
            least =
                i->state == FOLLOW_NO_ROOM && i->cost < least ? i->cost : least;
            follow_rule_touch(i);
        }
        r->has_wanted |= i->state == FOLLOW_WANTED;
    }
    if (files > 0 || r->has_wanted) {
        r->progress_ms = follow_rule_now_ms(r);
    }
    count = r->is_fresh ? count : 0;
    r->is_fresh = false;
    r->has_dropped = false;
    if (least != UINT64_MAX) {
        local_copies_make_room(r->all->core, &r->terms, least);
    }
    qsort(due, count, sizeof(struct follow_item *), compare_urgency);
    for (size_t n = 0;
         n < count && files++ < VOLUNTEER_FILES + count / VOLUNTEER_FILES &&
         bytes < VOLUNTEER_BYTES;
         n++) {
        bytes += due[n]->cost;
        follow_examine(due[n], true);
    }
    free(due);
}
