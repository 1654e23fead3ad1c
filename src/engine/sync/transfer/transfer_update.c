/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/transfer/transfer_update.h"

#include <assert.h>
#include <string.h>

#include "engine/core/state/core.h"
#include "engine/group/catalog/catalog.h"
#include "engine/local/index/additions_name.h"
#include "engine/local/index/index.h"
#include "engine/local/profile/profile.h"
#include "engine/local/store/item.h"
#include "engine/local/store/item_base.h"
#include "engine/local/store/itemrow.h"
#include "engine/sync/transfer/filelist.h"
#include "engine/sync/transfer/transfer_unavailable.h"
#include "engine/sync/transfer/transfer_pool.h"
#include "engine/sync/transfer/transfer_secondary.h"
#include "engine/sync/transfer/transfer_stage.h"
#include "engine/sync/transfer/transfer_view.h"
#include "engine/sync/transfer/transfer_wait.h"
#include "util/bitfield.h"
#include "util/intl.h"
#include "util/mem.h"
#include "wire/manifest.h"

/* Pause the transfer and fail its waiters, since nobody seeds its version any
 * more. */
static void halt(struct transfer *t)
{
    struct item_record *r = t->record;

    if (r->complete) {
        bitfield_free(t->more);
        t->more = NULL;
    }
    r->is_withdrawn = true;
    transfer_release(t);
    transfer_refuse_waiters(
        t, GOAL_COMPLETE, P2P_ECANCELED,
        t->row->wish == INDEX_NEWEST
            ? _("this version is no longer shared; 'get' brings the newest")
            : _("it was withdrawn from its group"));
    transfer_set_paused(t, true);
}

void transfer_update_retire(struct core *c, struct index_row *row,
                            bool is_replaced)
{
    row->is_retired |= !row->is_paused;
    row->wish = is_replaced ? INDEX_NEWEST : INDEX_NOT_WANTED;
    row->is_withdrawn = true;
    transfer_pool_set_running(c, row, false);
    if (row->transfer != NULL && !transfer_is_going(row->transfer)) {
        halt(row->transfer);
    }
    if (item_exists(profile_db(c->profile), row->key)) {
        item_save_row(profile_db(c->profile), row);
    }
    index_changed(c->index, row);
    core_stir(c);
}

void transfer_update_halt(struct transfer *t)
{
    struct waiting *w;

    while ((w = STAILQ_FIRST(&t->waiters[GOAL_COMPLETE])) != NULL &&
           w->on_end == NULL) {
        transfer_refuse_outdated(t, transfer_waiter_take(w));
    }
    transfer_update_retire(t->core, t->row, true);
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

bool transfer_update_prepare(struct transfer *older)
{
    const struct item_record *old = older->record;

    if (transfer_is_in(older, STAGE_OPENING)) {
        return false;
    }
    if (older->row->wish == INDEX_NOT_WANTED ||
        (!old->complete && (!older->row->is_paused || older->swarm != NULL))) {
        transfer_update_retire(older->core, older->row, true);
    }
    return old->complete ? !older->is_finishing
                         : older->ending == NULL && older->jobs == 0;
}

void transfer_update_suspend(struct transfer *t, const char *staging)
{
    struct profiledb *db = profile_db(t->core->profile);
    struct item_record *r = transfer_close(t), *previous;

    assert(r != NULL);
    t->row->is_paused = t->is_update = true;
    previous = item_record_copy(r);
    item_record_unfinish(r, ITEM_FOLLOW);
    /* The mode is stored only together with a staging name. */
    if (r->staging == NULL) {
        r->staging = mem_strdup(staging);
    }
    (void)item_begin(db, previous, r, NULL); /* same version: cannot fail */
    item_record_free(previous);
    t->row->state = INDEX_INCOMPLETE;
    t->row->needs_details = true;
    item_save_row(db, t->row);
    index_changed(t->core->index, t->row);
}
