/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/local_copies/schedule.h"

#include <stdlib.h>

#include "engine/core/state/core.h"
#include "engine/core/state/limits.h"
#include "engine/group/catalog/catalog.h"
#include "engine/group/history/route.h"
#include "engine/local/index/index.h"
#include "engine/peers/policy/itemwindow.h"
#include "engine/sync/lan/lan.h"
#include "engine/sync/local_copies/destination.h"
#include "engine/sync/local_copies/item_facts.h"
#include "engine/sync/local_copies/request_attempt.h"
#include "engine/sync/local_copies/request_queue.h"
#include "engine/sync/local_copies/request_run.h"
#include "engine/sync/local_copies/request_store.h"
#include "engine/sync/lookup/inquiry.h"
#include "engine/sync/obstacle/obstacle.h"
#include "engine/sync/transfer/filelist.h"
#include "engine/sync/transfer/transfer_queue.h"
#include "engine/sync/transfer/transfer_view.h"
#include "msgq/event.h"
#include "msgq/rows.h"
#include "net/loop.h"
#include "util/hex.h"
#include "util/intl.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/spelling.h"

enum {
    TICK_MS = 500,
    /* Wait this long before a download counts as stalled, or the tracker as
     * slow. */
    PATIENCE_MS = 2000,
    /* After this long without a new result, report those so far. */
    QUIET_MS = 10000,
    RETRY_MS = 3000,
    /* RETRY_MS grows by 1 ms for this many stored downloads. */
    RETRY_PER_MS = 10,
};

/* ---- What holds a download back ---------------------------------------- */

static void count_stalled(struct local_copies *all, const char *by)
{
    size_t *count = map_get_text(all->stalled, by);

    if (count == NULL) {
        count = mem_calloc(1, sizeof *count);
        map_put_text(all->stalled, by, count);
    }
    ++*count;
}

/* The transfer of `o` is in TRANSFER_WAITING, which is taken for a lack of disk
 * space. Only transfers check the free space (swarm/room.c), so record the
 * size: pending downloads into the same directory that are at least as large
 * are held back. */
static void note_no_room(const struct open_request *o)
{
    if (o->destination->too_large == 0 || o->size < o->destination->too_large) {
        o->destination->too_large = o->size;
    }
}

static void note_requests(struct request_attempt *a, const struct transfer *t,
                          int64_t now)
{
    uint32_t rtt_ms;

    if (t == NULL || !transfer_queue_awaits_blocks(t, &rtt_ms)) {
        a->requested_ms = 0;
    } else if (a->requested_ms == 0) {
        a->requested_ms = now;
    } else {
        a->is_late = itemwindow_is_late(now - a->requested_ms, rtt_ms);
    }
}

static void look_at_running(struct local_copies *all, int64_t now)
{
    struct destination *target;
    struct open_request *o;
    size_t cursor = 0;

    while ((target = map_next(all->targets.by_directory, &cursor, NULL,
                              NULL)) != NULL) {
        target->too_large = 0;
    }
    map_free(all->stalled, free);
    all->stalled = map_new();
    TAILQ_FOREACH(o, &all->lists[REQUESTS_RUNNING], link)
    {
        const struct index_row *own =
            index_find(all->core->index, &o->attempt->row);
        const struct index_row *row =
            own != NULL
                ? own
                : request_attempt_held(o); /* the copy's path may differ */
        struct transfer *t = row != NULL ? row->transfer : NULL;

        if (t != NULL && o->turn > 0 && transfer_queue_has(t)) {
            transfer_queue_move(t, o->turn - 1, 0);
            o->turn = 0;
        }
        note_requests(o->attempt, t, now);
        o->attempt->is_stalled = now - o->attempt->begun_ms >= PATIENCE_MS &&
                                 (t == NULL || transfer_queue_is_stalled(t));
        if (t != NULL && transfer_state(t) == TRANSFER_WAITING) {
            note_no_room(o);
        } else if (o->attempt->is_stalled && t != NULL && !row->is_paused) {
            count_stalled(all, row->by);
        }
    }
}

static bool has_source(const struct open_request *o, const char *hex)
{
    struct core *c = o->all->core;

    if (c->session == NULL) {
        return false;
    }
    if (route_is_open(c, o->group)) {
        return true;
    }
    return o->by != NULL
               ? c->lan != NULL && lan_next_holder(c->lan, hex, 0) != 0
               : o->group != NULL &&
                     filelist_has_neighbours(c->files, o->group);
}

static enum obstacle holder_cause(const struct open_request *o, const char *hex)
{
    const size_t *stalled =
        o->by != NULL ? map_get_text(o->all->stalled, o->by) : NULL;
    const struct catalog *k;
    const struct catalog_file *f;

    if (stalled == NULL || *stalled < SCHEDULE_STALLED_FEW) {
        return OBSTACLE_NONE;
    }
    k = filelist_loaded(o->all->core->files, o->group);
    f = k != NULL ? catalog_get(k, hex) : NULL;
    if (f != NULL && f->seeders + f->leechers == 0) {
        return OBSTACLE_NO_HOLDER;
    }
    return *stalled < SCHEDULE_STALLED_MAX ? OBSTACLE_NONE
                                           : OBSTACLE_BEHIND_STALLED;
}

/* Why `o` cannot start, judging only by cached state; or OBSTACLE_NONE. */
static enum obstacle cause_of(struct open_request *o)
{
    char hex[2 * INDEX_HASH + 1];
    enum obstacle cause;

    if (o->request != 0 || request_queue_row(o) == NULL) {
        return OBSTACLE_NONE;
    }
    if (!request_attempt_has_group(o)) {
        return OBSTACLE_LOGGED_OUT;
    }
    hex_encode(o->hash, INDEX_HASH, hex);
    if (!has_source(o, hex)) {
        return OBSTACLE_NO_TRACKER;
    }
    cause = item_facts_disk_obstacle(o);
    return cause != OBSTACLE_NONE ? cause : holder_cause(o, hex);
}

/* Refreshes the state that holds `o` back: checks its disk again, or requests
 * its group's file list. `asked` limits the requests to one per group. */
static void refresh(const struct open_request *o, struct map *asked)
{
    struct core *c = o->all->core;

    if (o->wait.cause == OBSTACLE_AWAY) {
        (void)destination_is_fresh(o->destination,
                                   loop_now_ms(c->loop) - RETRY_MS / 2);
    } else if (o->group == NULL || map_get_text(asked, o->group) != NULL) {
        return;
    } else if (o->wait.cause == OBSTACLE_NO_HOLDER) {
        map_put_text(asked, o->group, c);
        filelist_ask(c->files, o->group, o->name, NULL, NULL);
    } else if (o->wait.cause == OBSTACLE_NO_TRACKER) {
        map_put_text(asked, o->group, c);
        (void)filelist_seek(c->files, o->group, P2P_ENOTRACKER);
    }
}

static void review_held(struct local_copies *all)
{
    struct open_request *o, *next = TAILQ_FIRST(&all->lists[REQUESTS_HELD]);
    struct map *asked = map_new();

    all->review_ms = INT64_MAX;
    look_at_running(all, loop_now_ms(all->core->loop));
    while ((o = next) != NULL) {
        enum obstacle cause = cause_of(o);

        next = TAILQ_NEXT(o, link);
        if (cause == OBSTACLE_NONE) {
            request_queue_make_ready(o);
            continue;
        }
        if (cause != o->wait.cause) {
            o->wait.cause = cause;
            index_changed(all->core->index, request_queue_row(o));
        }
        refresh(o, asked);
    }
    map_free(asked, NULL);
}

/* ---- The window --------------------------------------------------------- */

static enum request_list window_of(const struct open_request *o)
{
    return o->size > TRANSFER_QUEUE_SMALL ? REQUESTS_LARGE : REQUESTS_SMALL;
}

static void count_for_author(const struct open_request *o)
{
    struct itemwindow_use *use = &o->author->use;

    o->author->active[window_of(o)]++;
    if (window_of(o) != REQUESTS_SMALL) {
        return;
    }
    use->active += o->size;
    if (o->attempt != NULL && o->attempt->requested_ms != 0) {
        use->requested += o->size;
        use->late += o->attempt->is_late ? o->size : 0;
    }
}

static void count_active(struct local_copies *all, size_t out[REQUEST_WINDOWS])
{
    struct author_window *a;
    const struct open_request *o;
    size_t cursor = 0;

    while ((a = map_next(all->authors, &cursor, NULL, NULL)) != NULL) {
        a->active[REQUESTS_SMALL] = a->active[REQUESTS_LARGE] = 0;
        a->use = (struct itemwindow_use){0};
    }
    out[REQUESTS_SMALL] = out[REQUESTS_LARGE] = 0;
    for (int list = REQUESTS_STARTING; list <= REQUESTS_RUNNING; list++) {
        TAILQ_FOREACH(o, &all->lists[list], link)
        {
            bool is_active = o->request == 0 && !o->attempt->is_stalled;

            out[window_of(o)] += is_active;
            if (is_active && o->author != NULL) {
                count_for_author(o);
            }
        }
    }
}

/* Starts a ready download. Returns false if it is held instead. */
static bool admit(struct open_request *o)
{
    enum obstacle cause = cause_of(o);

    if (cause != OBSTACLE_NONE) {
        (void)request_store_hold(o, cause, NULL);
        return false;
    }
    count_for_author(o);
    request_run_begin(o);
    return true;
}

/* A window is refilled only when a quarter of it is free, so that the manifests
 * of the new downloads are requested together. */
static bool has_quarter_free(uint64_t active, uint64_t size)
{
    return active <= size - size / 4;
}

/* Returns the author's next small download, or NULL. Each computer takes tiny
 * followed items in a different order, so that members have something to give
 * each other. Positions that the user set are kept. */
static struct open_request *next_small(const struct author_window *a)
{
    struct open_request *choices[SCHEDULE_WINDOW_SMALL];
    struct open_request *o = TAILQ_FIRST(&a->ready[REQUESTS_SMALL]);
    uint64_t key[2];
    size_t count = 0;

    while (o != NULL && o->size <= SCHEDULE_SHUFFLED &&
           o->traits->needs_admission && !o->is_reordered &&
           count < SCHEDULE_WINDOW_SMALL) {
        choices[count++] = o;
        o = TAILQ_NEXT(o, author_link);
    }
    if (count == 0) {
        return o;
    }
    o = choices[count - 1];
    key[0] = count;
    key[1] = o->rank;
    return choices[siphash(key, o->all->core->peer_id, CORE_PEER_ID) % count];
}

/* Starts small downloads of one author, and returns their number. It starts at
 * most `room`, except to bring the author up to SCHEDULE_AUTHOR_SMALL. */
static size_t fill_author(struct author_window *a, size_t room)
{
    struct open_request *o;
    size_t begun = 0;

    if (a->active[REQUESTS_SMALL] == 0 &&
        TAILQ_EMPTY(&a->ready[REQUESTS_SMALL])) {
        a->window = ITEMWINDOW_MIN; /* the link may be busier next time */
    }
    if (!has_quarter_free(a->use.active, a->window)) {
        room = 0;
    }
    while ((a->active[REQUESTS_SMALL] < SCHEDULE_AUTHOR_SMALL ||
            (begun < room && a->use.active < a->window)) &&
           (o = next_small(a)) != NULL) {
        begun += admit(o);
    }
    return begun;
}

static void fill_small(struct local_copies *all, size_t active)
{
    size_t room = has_quarter_free(active, SCHEDULE_WINDOW_SMALL)
                      ? SCHEDULE_WINDOW_SMALL - active
                      : 0;
    struct author_window *a;
    size_t cursor = 0;

    while ((a = map_next(all->authors, &cursor, NULL, NULL)) != NULL) {
        size_t begun = fill_author(a, room);

        room -= begun < room ? begun : room;
    }
}

static void fill_large(struct local_copies *all, size_t active, size_t size)
{
    const bool is_due = has_quarter_free(active, size);
    struct author_window *a;
    struct open_request *o;
    size_t cursor = 0;

    while (is_due && active < size &&
           (o = TAILQ_FIRST(&all->lists[REQUESTS_LARGE])) != NULL) {
        active += admit(o);
    }
    if (limits_is_at_once_set(all->core->limits)) {
        return;
    }
    /* Start a few downloads of each author beyond the window. A download with
     * an idle seeder may skip the queue, but only a transfer can find that
     * out. */
    while ((a = map_next(all->authors, &cursor, NULL, NULL)) != NULL) {
        while (a->active[REQUESTS_LARGE] < SCHEDULE_AUTHOR_MIN &&
               (o = TAILQ_FIRST(&a->ready[REQUESTS_LARGE])) != NULL) {
            (void)admit(o);
        }
    }
}

static bool has_any(const struct local_copies *all, enum request_list list)
{
    return !TAILQ_EMPTY(&all->lists[list]);
}

static void start_timer(struct local_copies *all, size_t active, int64_t now)
{
    const bool is_busy = active > 0 || has_any(all, REQUESTS_STARTING) ||
                         all->done.count + all->failed.count > 0;
    int64_t next_ms;

    if (all->review_ms == INT64_MAX && has_any(all, REQUESTS_HELD)) {
        all->review_ms = now + RETRY_MS + (int64_t)all->stored / RETRY_PER_MS;
    }
    next_ms = is_busy ? now + TICK_MS : all->review_ms;
    if (next_ms != INT64_MAX &&
        (!timer_is_running(all->tick) || next_ms < all->tick_ms)) {
        all->tick_ms = next_ms;
        timer_start(all->tick, next_ms - now);
    }
}

void schedule_fill(struct local_copies *all)
{
    const int64_t now = loop_now_ms(all->core->loop);
    unsigned at_once = limits_at_once(all->core->limits);
    size_t active[REQUEST_WINDOWS];

    if (all->core->is_stopping) {
        return;
    }
    if (all->review_ms <= now) {
        review_held(all);
    }
    count_active(all, active);
    fill_small(all, active[REQUESTS_SMALL]);
    fill_large(all, active[REQUESTS_LARGE],
               at_once > 0 ? at_once + SCHEDULE_WINDOW_LARGE
                           : SCHEDULE_WINDOW_SMALL);
    inquiry_flush(all->core);
    start_timer(all, active[REQUESTS_SMALL] + active[REQUESTS_LARGE], now);
}

/* ---- The tick ----------------------------------------------------------- */

/* Stores a starting download whose tracker is slow to answer, so that it is
 * listed and survives a kill. Returns false if there is none. It handles only
 * one per call, because storing may free another one in the same list. */
static bool keep_slow(struct local_copies *all, int64_t now)
{
    struct open_request *o;

    TAILQ_FOREACH(o, &all->lists[REQUESTS_STARTING], link)
    {
        if (o->wait.cause == OBSTACLE_NONE && o->attempt->asks_tracker &&
            now - o->attempt->begun_ms >= PATIENCE_MS &&
            request_attempt_has_group(o)) {
            o->wait.cause = OBSTACLE_SLOW_TRACKER;
            (void)request_store_keep(o, NULL);
            return true;
        }
    }
    return false;
}

static void adjust_windows(struct local_copies *all)
{
    struct author_window *a;
    size_t cursor = 0;

    while ((a = map_next(all->authors, &cursor, NULL, NULL)) != NULL) {
        a->window = itemwindow_adjust(a->window, &a->use);
    }
}

static void tell_done(struct core *c, const struct request_tally *y,
                      bool is_all)
{
    char *name = spelling_shown(y->name);

    if (y->count == 1) {
        core_notice(c, NOTICE_DONE, y->group, y->name, _("%s is downloaded"),
                    name);
    } else if (!is_all) {
        core_notice(c, NOTICE_INFO, y->group, NULL,
                    ngettext("%u file is downloaded; others are waiting",
                             "%u files are downloaded; others are waiting",
                             y->count),
                    y->count);
    } else {
        core_notice(c, NOTICE_DONE, y->group, NULL,
                    ngettext("%u file is downloaded", "%u files are downloaded",
                             y->count),
                    y->count);
    }
    free(name);
}

static void tell_failed(struct core *c, const struct request_tally *y)
{
    char *name = spelling_shown(y->name);

    if (y->count == 1) {
        core_notice(c, NOTICE_ERROR, y->group, y->name,
                    _("%s is not downloaded: %s"), name, y->why);
    } else {
        core_notice(c, NOTICE_ERROR, y->group, NULL,
                    ngettext("%u file is not downloaded; the first is %s: %s",
                             "%u files are not downloaded; the first is %s: %s",
                             y->count),
                    y->count, name, y->why);
    }
    free(name);
}

void schedule_tell(struct local_copies *all)
{
    if (all->done.count > 0) {
        tell_done(all->core, &all->done,
                  TAILQ_EMPTY(&all->lists[REQUESTS_HELD]));
    }
    if (all->failed.count > 0) {
        tell_failed(all->core, &all->failed);
    }
    all->done.count = all->failed.count = 0;
}

void schedule_on_tick(void *copies)
{
    struct local_copies *all = copies;
    int64_t now = loop_now_ms(all->core->loop);
    size_t active[REQUEST_WINDOWS];

    item_queue_wake(&all->items, NULL, ENDS_WITH_TICK);
    look_at_running(all, now);
    while (keep_slow(all, now)) {
    }
    count_active(all, active);
    adjust_windows(all);
    if (now - all->tallied_ms >= QUIET_MS ||
        (active[REQUESTS_SMALL] + active[REQUESTS_LARGE] == 0 &&
         !has_any(all, REQUESTS_SMALL) && !has_any(all, REQUESTS_LARGE))) {
        schedule_tell(all);
    }
    schedule_fill(all);
}
