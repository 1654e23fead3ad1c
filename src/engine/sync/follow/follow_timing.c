/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/follow/follow_timing.h"

#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "engine/core/state/limits.h"
#include "engine/local/index/index.h"
#include "engine/local/profile/profile.h"
#include "engine/local/store/content.h"
#include "engine/local/store/storage.h"
#include "engine/sync/follow/follow_rule.h"
#include "engine/sync/follow/follow_obstacle.h"
#include "engine/sync/transfer/filelist.h"
#include "engine/sync/transfer/transfer_queue.h"
#include "engine/sync/transfer/transfer_view.h"
#include "msgq/status.h"
#include "net/loop.h"
#include "util/bitfield.h"
#include "util/map.h"
#include "util/mem.h"
#include "wire/manifest.h"

enum {
    UNSAVED_MS = 3600 * 1000,    /* most clock time that a crash may lose */
    HURRY_MS = 24 * 3600 * 1000, /* then the backlog is requested first */
    CATCH_UP_MS = 10 * 1000,     /* most that a command or a stop may lose */
    STORED_PER_S = 100,          /* most waits that are written per second */
};

/* ---- Downloads ---------------------------------------------------------- */

/* The first bytes of a hash, as a number other than 0. */
static uint64_t id_of_hash(const uint8_t *hash)
{
    uint64_t id = 0;

    for (size_t n = 0; n < sizeof id; n++) {
        id = id << 8 | hash[n];
    }
    return id | 1;
}

static struct follow_piece piece_of(const struct manifest *m, uint32_t index)
{
    return (struct follow_piece){
        .id = id_of_hash(manifest_piece_hash(m, index)), .index = index};
}

/* Tell the clock which pieces `t` lacks, once for each download. `arrived` has
 * just been verified and still counts as missing; or it is BITFIELD_NONE. */
static void note_download(struct follows *all, struct follow_wait *w,
                          const struct transfer *t, uint32_t arrived)
{
    const struct manifest *m = transfer_manifest(t);
    const uint64_t serial = transfer_queue_serial(t);
    const uint64_t version = id_of_hash(m->hash);
    const struct bitfield *have, *skipped;
    struct follow_piece *pieces;
    size_t count = 0;

    if (serial == 0 || serial == w->download) {
        return;
    }
    if (!m->has_base && w->clock.version != 0 && w->clock.version != version) {
        /* It was withdrawn and shared again while p2ptui was not running. */
        follow_waits_end(&all->waits, w);
    }
    have = content_verified(transfer_content(t));
    skipped = storage_skipped(content_storage(transfer_content(t)));
    pieces =
        mem_calloc(m->piece_count - bitfield_count(have) + 1, sizeof *pieces);
    if (arrived != BITFIELD_NONE) {
        pieces[count++] = piece_of(m, arrived);
    }
    for (uint32_t n = bitfield_next_clear(have, 0); n != BITFIELD_NONE;
         n = bitfield_next_clear(have, n + 1)) {
        if (skipped == NULL || !bitfield_test(skipped, n)) {
            pieces[count++] = piece_of(m, n);
        }
    }
    /* The files that are not selected may be most of a folder. */
    pieces = mem_resize(pieces, count + 1, sizeof *pieces);
    follow_clock_expect(&w->clock, version, pieces, count);
    w->download = serial;
}

/* A piece of the backlog that somebody online has, or BITFIELD_NONE. */
static uint32_t find_old_piece(const struct follow_clock *clock,
                               const struct transfer *t)
{
    for (size_t n = 0; n < clock->count; n++) {
        const struct follow_piece *p = &clock->pieces[n];

        if (p->state == FOLLOW_PIECE_BACKLOG &&
            transfer_queue_is_available(t, p->index)) {
            return p->index;
        }
    }
    return BITFIELD_NONE;
}

/* The picker chooses by rarity, so a huge new file could keep a small backlog
 * waiting until the item is overdue. After a day, one piece of the backlog is
 * therefore requested first, as for a reader. */
static void hurry_backlog(const struct follows *all,
                          const struct follow_wait *w, struct transfer *t)
{
    const uint64_t serial = transfer_queue_serial(t);
    uint64_t from = 0, end = 0;

    if (serial == 0 || serial != w->download) {
        return;
    }
    if (w->clock.waited_ms >= HURRY_MS && w->clock.newer > 0 &&
        transfer_queue_is_receiving(t)) {
        const uint64_t length = transfer_manifest(t)->piece_length;
        const uint32_t piece = find_old_piece(&w->clock, t);

        if (piece != BITFIELD_NONE) {
            from = piece * length;
            end = from + length;
        }
    }
    transfer_queue_read(t, all, from, end);
}

/* The wait of the item whose main copy `t` downloads, or NULL. */
static struct follow_wait *wait_of(const struct follows *all,
                                   const struct transfer *t)
{
    const struct index_row *row = transfer_row(t);

    if (row->role != INDEX_MAIN || map_count(all->waits.by_key) == 0) {
        return NULL;
    }
    return follow_waits_find(&all->waits, row->group_id, row->by, row->name);
}

static void on_piece(void *follows, const struct transfer *t, uint32_t piece)
{
    struct follows *all = follows;
    struct follow_wait *w = wait_of(all, t);

    if (w == NULL || !follow_clock_has_begun(&w->clock)) {
        return;
    }
    note_download(all, w, t, piece);
    all->has_unsaved_time = true;
    if (!timer_is_running(all->tick)) { /* the download moves again */
        timer_start(all->soon, 0);
    }
    if (follow_clock_receive(&w->clock, loop_now_ms(all->core->loop),
                             piece_of(transfer_manifest(t), piece).id)) {
        w->entry = RULE_ENTRY_NONE; /* its cause has ended */
        w->is_dismissed = false;
        w->has_restarted = true;
    }
}

/* The copy has all that it lacked, even if a newer version is listed by now. */
static void on_complete(void *follows, const struct transfer *t)
{
    struct follows *all = follows;
    struct follow_wait *w = wait_of(all, t);

    if (w != NULL) {
        follow_waits_end(&all->waits, w);
    }
}

/* ---- Time --------------------------------------------------------------- */

/* A pause with hours is no reason to stay behind: other hours are left. */
static bool is_paused_by_limit(const struct follow_item *i,
                               const struct index_row *row)
{
    const struct budget_rule *pause = budget_find_pause(
        limits_budget(i->rule->all->core->limits), SPEED_DOWN,
        i->rule->terms.group, i->name, row != NULL ? row->publisher : NULL);

    return pause != NULL && !speed_has_hours(&pause->speed);
}

static void set_entry(struct follow_wait *w, enum rule_entry entry)
{
    w->is_dismissed &= entry == w->entry;
    w->entry = entry;
}

/* An overdue item stays in its entry, so that a new cause sends no second
 * alert. */
static void choose_entry(struct follow_wait *w, enum obstacle obstacle)
{
    const bool may_change = !obstacle_has(obstacle, OBSTACLE_IS_QUIET) &&
                            !follow_clock_is_overdue(&w->clock);

    if (w->entry == RULE_ENTRY_NONE || may_change) {
        set_entry(w, follow_obstacle_entry(obstacle));
    }
}

/* Store soon when a problem begins or ends, or when a crash would lose too
 * much. */
static void note_change(struct follows *all, const struct follow_wait *w)
{
    const bool was_overdue = w->stored_ms >= STATUS_PATIENCE_MS;

    if (was_overdue != follow_clock_is_overdue(&w->clock)) {
        all->waits.is_outdated = true;
        core_touch_status(all->core);
    }
    if (llabs(w->clock.waited_ms - w->stored_ms) >= UNSAVED_MS) {
        all->waits.is_outdated = true;
    }
}

/* How long a running clock may go without an advance: until it is overdue, or a
 * crash would lose too much of it. */
static int64_t time_to_advance_ms(const struct follow_wait *w)
{
    const int64_t unsaved_ms = llabs(w->clock.waited_ms - w->stored_ms);
    const int64_t store_ms = UNSAVED_MS - unsaved_ms % UNSAVED_MS;

    if (follow_clock_is_overdue(&w->clock)) {
        return store_ms;
    }
    return MIN(store_ms, STATUS_PATIENCE_MS - w->clock.waited_ms);
}

/* Returns when the item needs its next advance, or INT64_MAX. */
static int64_t advance_item(struct follow_item *i, int64_t now_ms)
{
    struct follows *all = i->rule->all;
    struct follow_wait *w = i->wait;
    const struct index_row *row =
        index_wanted(all->core->index, i->request.hash);
    const enum obstacle obstacle = follow_obstacle_find(i, row);
    const bool is_intended = follow_obstacle_is_intended(i, row, obstacle);
    enum follow_clock_mode mode = FOLLOW_CLOCK_RUNNING;

    if (obstacle == OBSTACLE_NONE || obstacle == OBSTACLE_REMOVED) {
        follow_waits_end(&all->waits, w);
        return INT64_MAX;
    }
    if (is_intended || w->is_dismissed || is_paused_by_limit(i, row)) {
        mode = FOLLOW_CLOCK_STOPPED;
    } else if (obstacle == OBSTACLE_TURN) {
        mode = FOLLOW_CLOCK_QUEUED;
    }
    if (is_intended) {
        set_entry(w, RULE_ENTRY_NONE);
    } else {
        choose_entry(w, obstacle);
    }
    follow_clock_advance(&w->clock, now_ms, mode,
                         transfer_queue_piece_ms(all->core));
    if (row != NULL && row->transfer != NULL) {
        note_download(all, w, row->transfer, BITFIELD_NONE);
        hurry_backlog(all, w, row->transfer);
    }
    all->has_unsaved_time |=
        mode != FOLLOW_CLOCK_STOPPED && follow_waits_is_worth_storing(w);
    note_change(all, w);
    if (mode != FOLLOW_CLOCK_STOPPED) {
        return now_ms + time_to_advance_ms(w);
    }
    /* A dismissal ends with its cause, which a swarm changes without an event.
     */
    return w->is_dismissed ? now_ms + UNSAVED_MS : INT64_MAX;
}

static int64_t advance_rule(struct follow_rule *r, int64_t now_ms)
{
    int64_t next_ms = INT64_MAX;
    struct follow_item *i;
    size_t cursor = 0;

    while ((i = map_next(r->terms.requests, &cursor, NULL, NULL)) != NULL) {
        if (i->wait->has_restarted) { /* its earlier failures are over */
            i->wait->has_restarted = false;
            local_copies_note_progress(&i->request);
        }
        /* The state of a dirty item is out of date. */
        if (!i->request.is_dirty) {
            const int64_t own_ms = advance_item(i, now_ms);

            next_ms = MIN(next_ms, own_ms);
        }
    }
    return next_ms;
}

static int64_t advance_all(struct follows *all)
{
    int64_t next_ms = INT64_MAX;
    struct follow_rule *r = NULL;

    all->advanced_ms = loop_now_ms(all->core->loop);
    while ((r = follow_rule_next_stored(all, r)) != NULL) {
        if (follow_rule_group(r) != NULL) {
            const int64_t own_ms = advance_rule(r, all->advanced_ms);

            next_ms = MIN(next_ms, own_ms);
        }
    }
    return next_ms;
}

/* Whether a rule may yet find the item of `w`, because it has not seen all of
 * its group's present list. */
static bool may_be_listed(struct follows *all, const struct follow_wait *w)
{
    struct follow_rule *r = NULL;

    while ((r = follow_rule_next_stored(all, r)) != NULL) {
        if (!follow_waits_is_of_group(w, rule_terms_group_id(&r->terms))) {
            continue;
        }
        if (!r->is_walked || follow_rule_group(r) == NULL ||
            !filelist_is_current(all->core->files, r->terms.group)) {
            return true;
        }
    }
    return false;
}

/* Forget the waits of withdrawn items, so that a namesake inherits none. */
static void delete_unused(struct follows *all)
{
    struct follow_wait *w;
    size_t cursor = 0;

    while (all->waits.unused > 0 &&
           (w = map_next(all->waits.by_key, &cursor, NULL, NULL)) != NULL) {
        if (w->users == 0 && !may_be_listed(all, w)) {
            follow_waits_delete(&all->waits, w);
        }
    }
}

static void store(struct follows *all)
{
    follow_waits_store(&all->waits);
    all->has_unsaved_time = false;
    all->stored_ms = loop_now_ms(all->core->loop);
}

/* When to write the waits, or INT64_MAX. They share a row. Writing it for each
 * item that arrives would make a large first download quadratic, so a large row
 * is written less often. */
static int64_t store_due_ms(const struct follows *all)
{
    const size_t pause_s = map_count(all->waits.by_key) / STORED_PER_S;

    if (all->waits.is_outdated) {
        return all->stored_ms + (int64_t)pause_s * 1000;
    }
    return all->has_unsaved_time ? all->stored_ms + UNSAVED_MS : INT64_MAX;
}

int64_t follow_timing_advance(struct follows *all)
{
    int64_t next_ms;

    if (all->core->is_stopping) {
        return INT64_MAX; /* the rules have ended, but their waits must stay */
    }
    next_ms = advance_all(all);
    delete_unused(all);
    if (store_due_ms(all) <= all->advanced_ms) {
        store(all);
    }
    return MIN(next_ms, store_due_ms(all));
}

void follow_timing_catch_up(struct follows *all)
{
    const int64_t age_ms = loop_now_ms(all->core->loop) - all->advanced_ms;

    if (timer_is_running(all->alarm) && age_ms >= CATCH_UP_MS) {
        (void)advance_all(all);
    }
}

/* ---- Dismissing --------------------------------------------------------- */

static void dismiss_items(struct follow_rule *r, enum rule_entry entry)
{
    struct follow_item *i;
    size_t cursor = 0;

    while ((i = map_next(r->terms.requests, &cursor, NULL, NULL)) != NULL) {
        if (i->wait->entry == entry) {
            i->wait->is_dismissed = r->all->waits.is_outdated = true;
        }
    }
}

void follow_timing_dismiss(struct follows *all, const char *id)
{
    struct follow_rule *r;

    /* The cause may be newer than the last advance. */
    (void)follow_timing_advance(all);
    TAILQ_FOREACH(r, &all->rules, link)
    {
        for (enum rule_entry entry = 1; entry <= RULE_ENTRY_LAST; entry++) {
            char *own = obstacle_entry_id(entry, r->terms.group, r->terms.by,
                                          r->terms.name);

            if (strcmp(own, id) == 0) {
                dismiss_items(r, entry);
            }
            free(own);
        }
    }
    (void)follow_timing_advance(all);
    if (all->waits.is_outdated) { /* a command's result does not wait */
        store(all);
    }
}

/* ---- Life --------------------------------------------------------------- */

void follow_timing_open(struct follows *all)
{
    static const struct transfer_observer observer = {on_piece, on_complete};

    follow_waits_open(&all->waits, profile_db(all->core->profile));
    all->stored_ms = loop_now_ms(all->core->loop);
    transfer_queue_observe(all->core, &observer, all);
}

void follow_timing_stop(struct follows *all)
{
    transfer_queue_observe(all->core, NULL, NULL);
    if (all->waits.is_outdated || all->has_unsaved_time) {
        store(all);
    }
}

void follow_timing_close(struct follows *all)
{
    follow_waits_close(&all->waits);
}
