/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/local_copies/step_pause.h"

#include "engine/core/state/core.h"
#include "engine/local/index/index.h"
#include "engine/local/profile/profile.h"
#include "engine/local/store/item.h"
#include "engine/sync/local_copies/local_copies.h"
#include "engine/sync/transfer/transfer.h"
#include "engine/sync/transfer/transfer_pool.h"
#include "engine/sync/transfer/transfer_row.h"
#include "engine/sync/transfer/transfer_view.h"
#include "engine/sync/transfer/transfer_wait.h"
#include "msgq/rows.h"
#include "trust/listing.h"

void local_copies_set_served(struct index_row *row, bool is_served)
{
    row->is_served = is_served;
    if (row->transfer != NULL) {
        transfer_set_served(row->transfer, is_served);
    }
}

void local_copies_set_running(struct core *c, struct index_row *row,
                              bool is_running)
{
    struct transfer *t = row->transfer;

    if (t != NULL && !is_running) {
        transfer_pause(t, 0);
    } else if (t != NULL && transfer_state(t) == TRANSFER_STOPPED) {
        transfer_resume(t, 0);
    }
    transfer_pool_set_running(c, row, is_running);
}

bool step_pause_is_stopped(const struct index_row *row)
{
    return indexrow_is_stopped(row) && !row->is_retired;
}

/* Without a main copy, the complete secondary ones hold the item's pause. */
static void set_secondaries_running(struct core *c, const struct listing *item,
                                    bool is_running)
{
    struct index_row *row = NULL;

    if (index_main(c->index, item, INDEX_ANY_KIND) != NULL) {
        return;
    }
    while ((row = index_named_copy(c->index, item->name, row)) != NULL) {
        if (row->role == INDEX_FURTHER && row->state != INDEX_INCOMPLETE &&
            index_is_of(row, item) && !transfer_is_going(row->transfer)) {
            local_copies_set_running(c, row, is_running);
        }
    }
}

void step_pause_secondaries(struct core *c, const struct listing *item)
{
    set_secondaries_running(c, item, false);
}

static void apply_to_item(const struct transfer *t, bool is_running)
{
    const struct index_row *row = transfer_row(t);

    if (row->role == INDEX_FURTHER && row->state != INDEX_INCOMPLETE) {
        set_secondaries_running(transfer_core(t), transfer_listing(t),
                                is_running);
    }
}

bool local_copies_has_stand_in(struct core *c, const struct index_row *row)
{
    return row->is_away && !transfer_is_going(row->transfer) &&
           transfer_row_backup(c, row) != NULL;
}

static void set_missing_paused(struct transfer *t, bool is_paused,
                               uint64_t request)
{
    struct core *c = transfer_core(t);
    struct index_row *row = index_find(c->index, &transfer_row(t)->key);

    row->is_retired = false;
    row->is_paused = is_paused;
    (void)item_save_wish(profile_db(c->profile), row);
    index_changed(c->index, row);
    transfer_reply_row(t, request);
}

void local_copies_pause_copy(struct transfer *t, uint64_t request)
{
    apply_to_item(t, false);
    if (local_copies_has_stand_in(transfer_core(t), transfer_row(t))) {
        set_missing_paused(t, true, request);
    } else {
        transfer_pause(t, request);
    }
}

void local_copies_resume_copy(struct transfer *t, uint64_t request)
{
    const struct index_row *row = transfer_row(t);

    apply_to_item(t, true);
    if (local_copies_has_stand_in(transfer_core(t), row) &&
        row->wish == INDEX_THIS_VERSION) {
        set_missing_paused(t, false, request);
    } else {
        transfer_resume(t, request);
    }
}

void step_pause_unawaited(struct core *c, const struct index_row *row)
{
    if (!c->is_stopping && transfer_is_unawaited(row->transfer)) {
        transfer_set_running(row->transfer, false);
    }
}

void step_pause_resume_for_repair(struct core *c, struct index_row *row)
{
    (void)c;
    transfer_set_running(row->transfer, true);
}

/* A complete secondary copy runs, since the main one holds the pause. Downloads
 * of the same version that were on standby can now copy from `row`. */
void step_pause_note_completed(struct core *c, struct index_row *row)
{
    struct index_row *other = NULL;

    if (row->role == INDEX_FURTHER) {
        row->is_paused = false;
    }
    while ((other = index_with_hash(c->index, row->hash, other)) != NULL) {
        struct transfer *t = other->transfer;

        if (t != NULL && other != row && other->is_standby &&
            !transfer_was_complete(t) && !transfer_is_going(t)) {
            transfer_reopen(t);
        }
    }
}
