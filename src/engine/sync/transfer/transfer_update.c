/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/transfer/transfer_update.h"

#include <stdlib.h>
#include <string.h>

#include "engine/core/state/core.h"
#include "engine/local/index/additions_name.h"
#include "engine/local/index/index.h"
#include "engine/local/profile/profile.h"
#include "engine/local/store/item.h"
#include "engine/local/store/item_base.h"
#include "engine/local/store/itemrow.h"
#include "engine/sync/transfer/transfer.h"
#include "engine/sync/transfer/transfer_choice.h"
#include "engine/sync/transfer/transfer_internal.h"
#include "engine/sync/transfer/transfer_pool.h"
#include "engine/sync/transfer/transfer_stage.h"
#include "engine/sync/transfer/transfer_view.h"
#include "engine/sync/transfer/transfer_wait.h"
#include "util/bitfield.h"
#include "util/intl.h"
#include "wire/manifest.h"

/* Nobody gives more files of it. */
static void halt(struct transfer *t)
{
    struct item_record *r = t->record;

    if (r->complete) {
        bitfield_free(t->more);
        t->more = NULL;
    }
    r->is_withdrawn = true;
    transfer_release(t);
    transfer_refuse_waiters(t, GOAL_COMPLETE, P2P_ECANCELED,
                            _("it was withdrawn from its group"));
    transfer_set_wish(t, r->complete ? ITEM_STOPPED : ITEM_PAUSED);
}

void transfer_update_retire(struct core *c, struct index_row *row,
                            bool is_replaced)
{
    row->is_retired |= row->run == INDEX_RUN;
    row->wish = is_replaced ? INDEX_NEWEST : INDEX_NOT_WANTED;
    row->is_withdrawn = true;
    transfer_pool_set_running(c, row, false);
    if (row->transfer != NULL && !transfer_is_going(row->transfer)) {
        halt(row->transfer);
    }
    if (item_exists(profile_db(c->profile), row->hash)) {
        item_save_row(profile_db(c->profile), row);
    }
    index_changed(c->index, row);
    core_stir(c);
}

bool transfer_update_hides(struct core *c, const struct index_row *row)
{
    const struct index_row *other = NULL;

    if (row->wish == INDEX_NOT_WANTED && row->run != INDEX_RUN) {
        return true;
    }
    while (row->order == NULL && !row->is_original &&
           (other = index_named(c->index, row->name, other)) != NULL) {
        if (other->serial > row->serial && strcmp(other->by, row->by) == 0 &&
            strcmp(other->group_id, row->group_id) == 0 &&
            index_is_at(other, row->directory, row->file_name)) {
            return true;
        }
    }
    return false;
}

bool transfer_is_update(const struct transfer *t)
{
    return t->is_update;
}

bool transfer_is_of_rule(const struct transfer *t)
{
    return t->is_update && t->record->mode == ITEM_FOLLOW &&
           !t->record->is_original;
}

bool transfer_is_further(const struct transfer *t)
{
    return t != NULL && t->record->is_further;
}

bool transfer_update_prepare(struct transfer *older)
{
    const struct item_record *old = older->record;

    if (transfer_is_in(older, STAGE_OPENING)) {
        return false;
    }
    if (older->row->wish == INDEX_NOT_WANTED ||
        (!old->complete && (old->wish == ITEM_RUN || older->swarm != NULL))) {
        transfer_update_retire(older->core, older->row, true);
    }
    return old->complete ? !older->is_finishing
                         : older->ending == NULL && older->jobs == 0;
}

static bool has_main_copy(const struct core *c, const struct listing *l)
{
    const struct index_row *row = NULL;

    do {
        row = index_version(c->index, l->group, l->by, l->name, row);
    } while (row != NULL &&
             (row->is_original || transfer_is_further(row->transfer)));
    return row != NULL;
}

/* The unfinished row of a copy (item_base.h) is gone. */
static void restore(struct core *c, const uint8_t copy[32],
                    const uint8_t ended[32])
{
    struct profiledb *db = profile_db(c->profile);
    struct item_record *base;
    uint8_t hash[INDEX_HASH];

    if (c->is_stopping || item_base_load(db, copy, &base) < 0) {
        return;
    }
    memcpy(hash, base->manifest->hash, sizeof hash);
    base->wish = ITEM_STOPPED;
    base->is_withdrawn = true;
    base->is_further = false;
    if (base->complete && memcmp(hash, ended, sizeof hash) != 0 &&
        index_get(c->index, hash) == NULL &&
        !has_main_copy(c, &base->listing) &&
        additions_find_owner(c->index, base->directory, base->file_name) ==
            NULL &&
        item_save(db, base, NULL) == 0) {
        struct index_row row;

        itemrow_of(base, &row);
        row.is_retired = true;
        transfer_update_retire(c, index_put(c->index, &row), true);
    }
    item_record_free(base);
}

void transfer_update_open(struct core *c)
{
    c->pool->restore = restore;
}
