/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/local_copies/step_row.h"

#include "engine/core/state/core.h"
#include "engine/local/index/index.h"
#include "engine/local/index/profiledb.h"
#include "engine/local/profile/profile.h"
#include "engine/local/store/item.h"
#include "engine/local/store/item_base.h"
#include "engine/sync/local_copies/lock_table.h"
#include "engine/sync/local_copies/request_queue.h"
#include "engine/sync/local_copies/request_store.h"
#include "engine/sync/local_copies/step_pause.h"
#include "engine/sync/transfer/transfer_pool.h"
#include "trust/listing.h"
#include "util/err.h"

struct index_row *step_row_add(struct core *c, const struct index_row *row)
{
    request_store_note_copy(c, row);
    return index_put(c->index, row);
}

struct index_row *step_row_add_stored(struct core *c,
                                      const struct index_row *row)
{
    return index_put(c->index, row);
}

void step_row_set_key(struct core *c, struct index_row *row,
                      const struct index_key *key)
{
    index_set_key(c->index, row, key);
}

void step_row_remove(struct core *c, struct index_row *row)
{
    const bool was_stopped =
        row->role == INDEX_MAIN && step_pause_is_stopped(row);
    struct listing item;

    indexrow_listing(row, &item);
    index_remove(c->index, row);
    if (was_stopped) {
        step_pause_secondaries(c, &item);
    }
    copylocks_wake(c->local_copies->locks);
}

void step_row_forget_idle(struct core *c, struct index_row *row)
{
    transfer_pool_release(c, row);
    item_forget_row(profile_db(c->profile), row->key);
    step_row_remove(c, row);
    core_stir(c);
}

static void on_stored(void *index, const struct index_row *stored)
{
    (void)index_put(index, stored);
}

void step_row_load(struct core *c)
{
    struct profiledb *db = profile_db(c->profile);
    struct err e = {0};

    index_begin_load(c->index);
    if (item_each_row(db, on_stored, c->index, &e) < 0) {
        profiledb_report(db, "%s", e.text);
    }
    index_end_load(c->index);
}
