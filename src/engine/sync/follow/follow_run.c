/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/follow/follow_run.h"

#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "engine/group/catalog/catalog.h"
#include "engine/group/history/group.h"
#include "engine/local/disk/mounts.h"
#include "engine/local/index/index.h"
#include "engine/local/profile/profile.h"
#include "engine/sync/follow/follow_delay.h"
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
#include "trust/roster.h"
#include "util/hex.h"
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

/* ---- One item ----------------------------------------------------------- */

/* The item's newest version in the catalog, or NULL. With `or_unchecked`,
 * versions whose signature has not been checked yet count too. */
static const struct catalog_file *newest(const struct follow_item *i,
                                         bool or_unchecked)
{
    const struct catalog *k =
        filelist_loaded(i->rule->all->core->files, i->rule->terms.group);
    const struct catalog_file *f = k != NULL ? catalog_named(k, i->name) : NULL;
    const struct catalog_file *best = NULL;

    for (; f != NULL; f = catalog_next_named(f)) {
        if ((f->publisher != NULL ||
             (or_unchecked && f->check < CATALOG_SIGNED)) &&
            strcmp(f->by, i->request.by) == 0 && !catalog_file_is_older(f) &&
            (best == NULL || f->serial > best->serial)) {
            best = f;
        }
    }
    return best;
}

static uint64_t dice(const char *seed, const uint8_t hash[INDEX_HASH])
{
    static const uint64_t no_secret[2];
    const uint64_t key[2] = {
        siphash(no_secret, (const uint8_t *)seed, strlen(seed)), 0};

    return siphash(key, hash, INDEX_HASH);
}

/* Running downloads count too. */
static uint32_t count_copies(const struct catalog_file *f)
{
    const uint32_t listed =
        (uint32_t)f->copies.online + f->copies.recent + f->leechers;
    const uint32_t offered = (uint32_t)f->near_seeders + f->near_leechers;

    return listed > offered ? listed : offered;
}

/* The rarest items come first. Among equally rare ones, each computer has a
 * different order. */
static void volunteer(struct follow_item *i, struct rule_inputs *inputs)
{
    struct profile *p = i->rule->all->core->profile;
    const struct roster *roster = group_roster(follow_rule_group(i->rule));
    const struct roster_member *me = roster_find(roster, profile_user_id(p));
    uint8_t hash[INDEX_HASH];
    uint64_t own;

    (void)hex_decode(inputs->file->hash, hash, sizeof hash);
    own = dice(profile_computer(p), hash);
    inputs->delay_ms = follow_delay_ms(
        me != NULL ? (uint32_t)(me - roster->members) : 0, roster->member_count,
        i->rule->terms.goal - inputs->copies, dice("", hash), own);
    i->urgency = (uint64_t)inputs->copies << 48 |
                 (uint64_t)inputs->delay_ms << 16 | own >> 48;
}

static void finish(struct follow_item *i)
{
    if (i->rule->terms.traits->is_standing) {
        follow_waits_end(&i->rule->all->waits, i->wait);
    } else {
        const struct index_row *row = local_copies_rule_row(&i->request);

        i->rule->has_changed_disk |=
            row != NULL && row->last_write > i->rule->writes_before;
    }
    i->rule->has_finished_match |= !i->request.lacks_match;
    if (i->rule->wanted != NULL) {
        follow_rule_drop_wanted(i->rule, i->request.by, i->name);
    }
    follow_rule_drop_item(i);
}

/* The item's row names its obstacle. A download's result sets the last two
 * before the item is planned. */
static bool may_change_row(const struct rule_request *before,
                           const struct rule_request *now)
{
    return now->obstacle != before->obstacle ||
           now->awaits_turn != before->awaits_turn ||
           now->obstacle == OBSTACLE_HIDDEN || now->obstacle == OBSTACLE_FAILED;
}

static void plan(struct follow_item *i, const struct catalog_file *f,
                 bool has_turn)
{
    struct follow_rule *r = i->rule;
    const struct wanted_file *wanted = follow_rule_wanted(r, f->by, f->name);
    const struct rule_request before = i->request;
    bool is_finished;
    struct rule_inputs inputs = {
        .file = f,
        .copies = count_copies(f),
        .has_turn = has_turn,
        .has_successor = continuation_hides(r->all->core, r->terms.group, f),
        .is_removed = wanted != NULL && wanted->is_removed,
        .is_paused = wanted != NULL && wanted->is_paused,
        .was_behind = r->terms.traits->is_standing && i->wait->is_stored};

    if (inputs.copies < r->terms.goal &&
        index_get_hex(r->all->core->index, f->hash) == NULL) {
        volunteer(i, &inputs);
    }
    is_finished = local_copies_plan(&i->request, &inputs);
    if (may_change_row(&before, &i->request)) {
        core_touch_file(r->all->core, r->terms.group, f->hash);
    }
    if (is_finished) {
        finish(i);
        return;
    }
    if (memcmp(before.hash, i->request.hash, INDEX_HASH) != 0) {
        i->is_told = false;
        r->progress_ms = follow_rule_now_ms(r);
    } else if (before.download == NULL && i->request.download != NULL) {
        r->progress_ms = follow_rule_now_ms(r);
    }
    r->all->waits.is_outdated |= i->wait->absence != i->request.absence &&
                                 i->request.absence != ABSENCE_UNKNOWN;
    i->wait->absence = i->request.absence;
}

/* A command waits for every item, since its success means that all are there.
 */
static bool is_awaited(const struct follow_item *i)
{
    return !i->rule->terms.traits->is_standing ||
           follow_clock_has_begun(&i->wait->clock);
}

/* Whether the list may yet get the item that it lacks. A new version may await
 * its signature check, and only the tracker's list proves a withdrawal. */
static bool may_be_listed(const struct follow_item *i)
{
    return (is_awaited(i) && newest(i, true) != NULL) ||
           (i->rule->wanted != NULL && !i->rule->is_listed);
}

/* May free the item. A rule with --copies downloads a new item only with
 * `has_turn`. */
static void examine(struct follow_item *i, bool has_turn)
{
    struct follow_rule *r = i->rule;
    const struct catalog_file *f = newest(i, false);

    if (r->wanted != NULL &&
        follow_rule_wanted(r, i->request.by, i->name) == NULL) {
        follow_rule_drop_item(i);
        return;
    }
    if (f != NULL) {
        r->has_lost_item = false;
        served_subtree_set_lost(r->terms.subtree, i->request.by, i->name,
                                false);
    } else if (may_be_listed(i)) {
        /* Dropping the item meanwhile would clear its entry in `status`, or end
         * a `get`. */
        local_copies_postpone(&i->request);
        return;
    } else if (i->request.obstacle != OBSTACLE_NONE) {
        r->has_lost_item = r->terms.name != NULL;
        served_subtree_set_lost(r->terms.subtree, i->request.by, i->name, true);
    }
    if (f == NULL || local_copies_yields(&r->terms, f->by, f->name)) {
        follow_rule_drop_item(i);
    } else {
        plan(i, f, has_turn);
    }
}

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
        struct follow_item *i = follow_rule_item(r, f->by, f->name, true);

        /* Only a listing permits that. If a change of the copy did too, two
         * commands would undo each other's selection. */
        i->request.may_widen = true;
        follow_rule_touch(i);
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
    if (i == NULL && r->terms.traits->is_standing) {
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
        examine((struct follow_item *)q, false);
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

    if (!row->is_original && row->pending == NULL &&
        !local_copies_yields(&r->terms, row->by, row->name) &&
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
        if (!r->terms.traits->stays_in_directory &&
            rule_terms_cover(&r->terms, row->group_id, row->by, row->name)) {
            struct follow_item *i = follow_rule_item(
                r, row->by, row->name,
                is_gone || row->needs_details || is_checking(row) ||
                    (row->is_paused && row->state == INDEX_INCOMPLETE));

            if (r->terms.updates_original && r->terms.traits->is_standing &&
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

/* A download that has begun stores its own pause. */
static void note_pause(const struct follow_rule *r, const struct index_row *row)
{
    struct wanted_file *file = follow_rule_wanted_row(r, row);
    const bool is_paused = row->pending != NULL && row->is_paused;

    if (file != NULL && !file->is_removed && file->is_paused != is_paused) {
        file->is_paused = is_paused;
        r->events->on_file(r, row->by, row->name);
    }
}

void follow_run_on_copy(void *follows, const struct index_row *row,
                        bool is_removed)
{
    struct follow_rule *r;

    TAILQ_FOREACH(r, &((struct follows *)follows)->rules, link)
    {
        struct follow_item *i;

        if (!r->terms.traits->stays_in_directory ||
            !rule_terms_cover(&r->terms, row->group_id, row->by, row->name)) {
            continue;
        }
        i = follow_rule_item(r, row->by, row->name, true);
        if (!is_removed) {
            note_pause(r, row);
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
        examine(due->volunteers[n], true);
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
        if (r->has_dropped && newest(i, false) == NULL) {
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
