/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/local_copies/active_copy.h"

#include <stdlib.h>

#include "engine/core/state/core.h"
#include "engine/group/catalog/catalog.h"
#include "engine/local/index/index.h"
#include "engine/sync/transfer/filelist.h"
#include "engine/sync/transfer/transfer.h"
#include "engine/sync/transfer/transfer_pool.h"
#include "engine/sync/transfer/transfer_row.h"
#include "engine/sync/transfer/transfer_secondary.h"
#include "engine/sync/transfer/transfer_update.h"
#include "engine/sync/transfer/transfer_view.h"
#include "msgq/rows.h"
#include "net/loop.h"
#include "trust/listing.h"
#include "util/map.h"
#include "util/mem.h"

enum {
    LIST_MS = 100, /* retry delay while a worker loads the catalog */
    /* A stalled secondary download stays active for TURN_MS, and then yields
     * for YIELD_MS to a copy that can be seeded. */
    TURN_MS = 10000,
    YIELD_MS = 40000,
};

/* Of the copies of one version, the one with the highest rank is active.
 * FURTHER means a secondary copy, and LOADING downloading. */
enum active_copy_rank {
    RANK_NONE,
    RANK_MAIN, /* a main copy that neither seeds nor downloads */
    RANK_FURTHER_STALLED,
    RANK_FURTHER_PART,
    RANK_MAIN_PART,
    RANK_FURTHER_WHOLE,
    RANK_MAIN_WHOLE,
    /* Waits for disk space, and only its swarm notices when there is some. */
    RANK_MAIN_PARKED,
    RANK_FURTHER_LOADING,
    RANK_MAIN_LOADING,
    RANK_FURTHER_SMALL, /* transfer_secondary_goes_first() */
};

struct active_copy {
    struct core *core;
    struct map *names; /* names of the items to examine -> the same string */
    struct timer *timer, *turn;
};

/* ---- The rule ----------------------------------------------------------- */

static bool is_loading(const struct index_row *row)
{
    const struct transfer *t = row->transfer;

    return t != NULL && !transfer_was_complete(t) && !row->is_paused &&
           !transfer_is_lost(t) && !transfer_is_going(t);
}

static enum active_copy_rank rank_main(const struct index_row *row)
{
    if (is_loading(row)) {
        const enum transfer_state state = transfer_state(row->transfer);

        return state == TRANSFER_QUEUED || state == TRANSFER_LOADING
                   ? RANK_MAIN_LOADING
               : transfer_has_swarm(row->transfer) ? RANK_MAIN_PARKED
                                                   : RANK_MAIN;
    }
    return !row->is_offered             ? RANK_MAIN
           : transfer_row_is_whole(row) ? RANK_MAIN_WHOLE
                                        : RANK_MAIN_PART;
}

static bool needs_others(const struct index_row *row)
{
    return is_loading(row) && !transfer_is_filling(row->transfer) &&
           transfer_state(row->transfer) != TRANSFER_FAILED;
}

static bool is_gone(struct core *c, const struct index_row *row)
{
    const struct catalog *k = filelist_loaded(c->files, row->group);
    struct listing l;

    indexrow_listing(row, &l);
    return k != NULL && catalog_is_gone(k, &l);
}

/* Whether a secondary copy may be seeded: only if its version is still listed,
 * and there is a main copy that the user has not stopped. */
static bool may_be_offered(struct core *c, const struct index_row *row)
{
    const struct catalog *k = filelist_loaded(c->files, row->group);
    const struct index_row *main_copy;
    struct listing l;

    indexrow_listing(row, &l);
    if (k == NULL || catalog_get(k, l.hash) == NULL || catalog_is_gone(k, &l)) {
        return false;
    }
    main_copy = index_main(c->index, &l, INDEX_ANY_KIND);
    return main_copy != NULL && !transfer_is_going(main_copy->transfer) &&
           (!indexrow_is_stopped(main_copy) || main_copy->is_retired);
}

static enum active_copy_rank rank_of(const struct index_row *row,
                                     bool may_offer)
{
    if (row->pending != NULL) {
        return RANK_NONE;
    }
    if (row->role == INDEX_MAIN) {
        return rank_main(row);
    }
    if (needs_others(row) && row->yields) {
        return RANK_FURTHER_STALLED;
    }
    if (needs_others(row)) {
        return transfer_secondary_goes_first(row->transfer)
                   ? RANK_FURTHER_SMALL
                   : RANK_FURTHER_LOADING;
    }
    return !row->is_offered || !may_offer ? RANK_NONE
           : transfer_row_is_whole(row)   ? RANK_FURTHER_WHOLE
                                          : RANK_FURTHER_PART;
}

/* Choose the active copy among the rows with the version of `first`. On a tie,
 * the copy that is active stays so. */
static void choose(struct core *c, const struct index_row *first)
{
    const bool may_offer = may_be_offered(c, first);
    struct index_row *row = NULL, *best = NULL;
    enum active_copy_rank highest = RANK_NONE;

    while ((row = index_with_hash(c->index, first->hash, row)) != NULL) {
        const enum active_copy_rank rank = rank_of(row, may_offer);

        if (rank > highest ||
            (rank == highest && best != NULL && !row->is_standby)) {
            highest = rank;
            best = row;
        }
    }
    while ((row = index_with_hash(c->index, first->hash, row)) != NULL) {
        if (row != best && row->pending == NULL && !row->is_standby) {
            transfer_pool_deactivate(c, row);
        }
    }
    if (best != NULL && best->is_standby) {
        transfer_pool_activate(c, best);
    }
}

/* ---- Scheduling --------------------------------------------------------- */

static void put_due(struct active_copy *s, const char *name, int64_t delay_ms)
{
    if (map_get_text(s->names, name) == NULL) {
        (void)map_put_text(s->names, name, mem_strdup(name));
    }
    timer_start(s->timer, delay_ms);
}

static void examine_further(struct active_copy *s, struct index_row *row)
{
    struct core *c = s->core;
    struct index_row *main_copy;
    struct listing l;

    indexrow_listing(row, &l);
    main_copy = index_main(c->index, &l, INDEX_DOWNLOAD);
    if (filelist_must_wait(c->files, row->group)) {
        put_due(s, row->name, LIST_MS);
    } else {
        (void)filelist_catalog(c->files, row->group);
    }
    /* The main copy may have got that role only after the notice that its
     * version was replaced or withdrawn, and would then wait for ever. */
    if (main_copy != NULL && main_copy->wish == INDEX_THIS_VERSION &&
        needs_others(main_copy) && is_gone(c, main_copy)) {
        transfer_update_retire(c, main_copy, true);
    }
    if (needs_others(row) && is_gone(c, row)) {
        transfer_update_halt(row->transfer);
    } else if (needs_others(row) && !timer_is_running(s->turn)) {
        timer_start(s->turn, TURN_MS);
    }
}

/* Nothing here removes a row, so the pointers in `versions` stay valid. */
static void examine(struct active_copy *s, const char *name)
{
    struct index *x = s->core->index;
    struct map *versions = map_new();
    struct index_row *row = NULL;
    size_t cursor = 0;

    while ((row = index_named_copy(x, name, row)) != NULL) {
        if (row->role == INDEX_FURTHER) {
            examine_further(s, row);
        }
        if (row->pending == NULL &&
            (row->role == INDEX_FURTHER || row->is_standby)) {
            (void)map_put(versions, row->hash, INDEX_HASH, row);
        }
    }
    while ((row = map_next(versions, &cursor, NULL, NULL)) != NULL) {
        choose(s->core, row);
    }
    map_free(versions, NULL);
}

static void on_timer(void *arg)
{
    struct active_copy *s = arg;
    struct map *names = s->names;
    const char *name;
    size_t cursor = 0;

    s->names = map_new();
    while (!s->core->is_stopping &&
           (name = map_next(names, &cursor, NULL, NULL)) != NULL) {
        examine(s, name);
    }
    map_free(names, free);
}

static void end_turn(struct active_copy *s, struct index_row *row)
{
    const struct index_row *main_copy = index_get(s->core->index, row->hash);

    row->yields = !row->is_standby && transfer_is_stalled(row->transfer);
    if (row->yields && main_copy != NULL && main_copy->is_original &&
        main_copy->state == INDEX_DAMAGED) {
        row->yields = false;
        transfer_refuse_unshared(row->transfer);
    } else if (row->yields) {
        timer_start(s->turn, YIELD_MS);
    }
    put_due(s, row->name, 0);
}

static void on_turn(void *arg)
{
    struct active_copy *s = arg;
    const struct transfer *t;
    size_t cursor = 0;

    while ((t = index_next_transfer(s->core->index, &cursor)) != NULL) {
        const struct index_row *row = transfer_row(t);

        if (row->role == INDEX_FURTHER && (row->yields || needs_others(row))) {
            end_turn(s, index_find(s->core->index, &row->key));
        }
    }
}

void active_copy_note(struct active_copy *s, const char *name)
{
    if (index_count_further(s->core->index) > 0) {
        put_due(s, name, 0);
    }
}

static void on_row(void *standby, const struct index_row *row, bool is_removed)
{
    struct active_copy *s = standby;

    (void)is_removed;
    if (row->is_standby || index_count_further(s->core->index) > 0) {
        put_due(s, row->name, 0);
    }
}

struct active_copy *active_copy_open(struct core *c)
{
    struct active_copy *s = mem_alloc(sizeof *s);
    const struct index_row *row;
    size_t cursor = 0;

    *s = (struct active_copy){c, map_new(), timer_new(c->loop, on_timer, s),
                              timer_new(c->loop, on_turn, s)};
    index_observe_copies(c->index, on_row, s);
    while (index_count_further(c->index) > 0 &&
           (row = index_next_copy(c->index, NULL, &cursor)) != NULL) {
        if (row->role == INDEX_FURTHER) {
            active_copy_note(s, row->name);
        }
    }
    return s;
}

void active_copy_close(struct active_copy *s)
{
    index_unobserve(s->core->index, s);
    timer_free(s->timer);
    timer_free(s->turn);
    map_free(s->names, free);
    free(s);
}
