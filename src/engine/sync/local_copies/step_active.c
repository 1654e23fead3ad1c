/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/local_copies/step_active.h"

#include <stdlib.h>

#include "engine/core/state/core.h"
#include "engine/group/catalog/catalog.h"
#include "engine/local/index/index.h"
#include "engine/sync/local_copies/item_queue.h"
#include "engine/sync/local_copies/plan_active.h"
#include "engine/sync/local_copies/request_queue.h"
#include "engine/sync/local_copies/step_pause.h"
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

/* ---- Facts -------------------------------------------------------------- */

static bool is_downloading(const struct index_row *row)
{
    const struct transfer *t = row->transfer;

    return t != NULL && !transfer_was_complete(t) && !row->is_paused &&
           !transfer_is_lost(t) && !transfer_is_going(t);
}

static bool needs_peers(const struct index_row *row)
{
    return is_downloading(row) && !transfer_is_filling(row->transfer) &&
           transfer_state(row->transfer) != TRANSFER_FAILED;
}

static bool is_unlisted(struct core *c, const struct index_row *row)
{
    const struct catalog *k = filelist_loaded(c->files, row->group);
    struct listing l;

    indexrow_listing(row, &l);
    return k != NULL && catalog_is_gone(k, &l);
}

static bool has_stopped_copy(struct index *x, const struct listing *item)
{
    const struct index_row *row = NULL;

    do {
        row = index_named_copy(x, item->name, row);
    } while (row != NULL &&
             !(index_is_of(row, item) && step_pause_is_stopped(row)));
    return row != NULL;
}

/* A secondary copy is seeded only if its version is still listed, and the
 * user has not stopped the main copy, or without one any other. */
static bool may_seed_secondary(struct core *c, const struct index_row *row)
{
    const struct catalog *k = filelist_loaded(c->files, row->group);
    const struct index_row *main_copy;
    struct listing l;

    indexrow_listing(row, &l);
    if (k == NULL || catalog_get(k, l.hash) == NULL || catalog_is_gone(k, &l)) {
        return false;
    }
    main_copy = index_main(c->index, &l, INDEX_ANY_KIND);
    return main_copy != NULL ? !step_pause_is_stopped(main_copy)
                             : !has_stopped_copy(c->index, &l);
}

static enum copy_activity find_seeding(const struct index_row *row)
{
    if (!row->is_offered) {
        return ACTIVITY_NONE;
    }
    return transfer_row_is_whole(row) ? ACTIVITY_SEEDS_WHOLE
                                      : ACTIVITY_SEEDS_PART;
}

static enum copy_activity find_main_activity(const struct index_row *row)
{
    enum transfer_state state;

    if (!is_downloading(row)) {
        return find_seeding(row);
    }
    state = transfer_state(row->transfer);
    if (state == TRANSFER_QUEUED || state == TRANSFER_LOADING) {
        return ACTIVITY_DOWNLOADS;
    }
    return transfer_has_swarm(row->transfer) ? ACTIVITY_AWAITS_SPACE
                                             : ACTIVITY_NONE;
}

static struct active_facts describe(const struct index_row *row, bool may_seed)
{
    struct active_facts copy = {.is_main = row->role == INDEX_MAIN,
                                .is_active = !row->is_standby};

    if (copy.is_main) {
        copy.activity = find_main_activity(row);
    } else if (needs_peers(row)) {
        copy.activity = ACTIVITY_DOWNLOADS;
        copy.is_stalled = row->yields;
        copy.goes_first = transfer_secondary_goes_first(row->transfer);
    } else if (may_seed) {
        copy.activity = find_seeding(row);
    }
    return copy;
}

/* ---- Steps -------------------------------------------------------------- */

static void choose_for_version(struct core *c, const struct index_row *first)
{
    const bool may_seed = may_seed_secondary(c, first);
    struct index_row *row = NULL, **rows = NULL;
    struct active_facts *copies = NULL;
    size_t count = 0, best;

    while ((row = index_with_hash(c->index, first->hash, row)) != NULL) {
        if (row->pending == NULL) {
            rows = mem_resize(rows, count + 1, sizeof(struct index_row *));
            copies = mem_resize(copies, count + 1, sizeof *copies);
            rows[count] = row;
            copies[count++] = describe(row, may_seed);
        }
    }
    best = plan_active(copies, count);
    for (size_t n = 0; n < count; n++) {
        if (n != best && !rows[n]->is_standby) {
            transfer_pool_deactivate(c, rows[n]);
        }
    }
    if (best < count && rows[best]->is_standby) {
        transfer_pool_activate(c, rows[best]);
    }
    free(copies);
    free(rows);
}

static void examine_secondary(struct local_copies *all, struct index_row *row)
{
    struct core *c = all->core;
    struct index_row *main_copy;
    struct listing l;

    indexrow_listing(row, &l);
    main_copy = index_main(c->index, &l, INDEX_DOWNLOAD);
    if (filelist_must_wait(c->files, row->group)) {
        item_queue_schedule(&all->items, row->name, LIST_MS);
    } else {
        (void)filelist_catalog(c->files, row->group);
    }
    /* The main copy may have got that role only after the notice that its
     * version was replaced or withdrawn, and would then wait for ever. */
    if (main_copy != NULL && main_copy->wish == INDEX_THIS_VERSION &&
        needs_peers(main_copy) && is_unlisted(c, main_copy)) {
        transfer_update_retire(c, main_copy, true);
    }
    if (needs_peers(row) && is_unlisted(c, row)) {
        transfer_update_halt(row->transfer);
    } else if (needs_peers(row) && !timer_is_running(all->turn)) {
        timer_start(all->turn, TURN_MS);
    }
}

/* Nothing here removes a row, so the pointers in `versions` stay valid. */
void step_active_choose(struct local_copies *all, const char *name)
{
    struct map *versions = map_new();
    struct index_row *row = NULL;
    size_t cursor = 0;

    while ((row = index_named_copy(all->core->index, name, row)) != NULL) {
        if (row->role == INDEX_FURTHER) {
            examine_secondary(all, row);
        }
        if (row->pending == NULL &&
            (row->role == INDEX_FURTHER || row->is_standby)) {
            (void)map_put(versions, row->hash, INDEX_HASH, row);
        }
    }
    while ((row = map_next(versions, &cursor, NULL, NULL)) != NULL) {
        choose_for_version(all->core, row);
    }
    map_free(versions, NULL);
}

static void end_turn(struct local_copies *all, struct index_row *row)
{
    const struct index_row *main_copy = index_get(all->core->index, row->hash);

    row->yields = !row->is_standby && transfer_is_stalled(row->transfer);
    if (row->yields && main_copy != NULL && main_copy->is_original &&
        main_copy->state == INDEX_DAMAGED) {
        row->yields = false;
        transfer_refuse_unshared(row->transfer);
    } else if (row->yields) {
        timer_start(all->turn, YIELD_MS);
    }
    item_queue_schedule(&all->items, row->name, 0);
}

void step_active_end_turns(void *copies)
{
    struct local_copies *all = copies;
    const struct transfer *t;
    size_t cursor = 0;

    while ((t = index_next_transfer(all->core->index, &cursor)) != NULL) {
        const struct index_row *row = transfer_row(t);

        if (row->role == INDEX_FURTHER && (row->yields || needs_peers(row))) {
            end_turn(all, index_find(all->core->index, &row->key));
        }
    }
}
