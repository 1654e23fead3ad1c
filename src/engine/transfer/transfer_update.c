/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/transfer/transfer_update.h"

#include <stdlib.h>
#include <string.h>

#include "engine/core/core.h"
#include "engine/disk/layout.h"
#include "engine/index/index.h"
#include "engine/store/item.h"
#include "engine/tracker/profile.h"
#include "engine/transfer/transfer.h"
#include "engine/transfer/transfer_choice.h"
#include "engine/transfer/transfer_internal.h"
#include "engine/transfer/transfer_pool.h"
#include "engine/transfer/transfer_stage.h"
#include "engine/transfer/transfer_view.h"
#include "engine/transfer/transfer_wait.h"
#include "util/intl.h"
#include "util/mem.h"
#include "wire/manifest.h"

/* ---- The older version -------------------------------------------------- */

static void halt(struct transfer *t, uint64_t request)
{
    struct item_record *r = t->record;

    if (transfer_is_in(t, STAGE_OPENING)) {
        transfer_postpone(t, request, halt);
        return;
    }
    r->wish = r->complete ? ITEM_STOPPED : ITEM_PAUSED;
    r->is_withdrawn = true;
    transfer_remember(t);
    transfer_withdraw(t);
    transfer_end_swarm(t);
    if (!transfer_is_lost(t) && !transfer_is_checking(t)) {
        transfer_move(t, r->complete ? STAGE_STOPPED : STAGE_PAUSED, NULL);
    }
    transfer_answer_waiters(t, P2P_ECANCELED,
                            _("it was withdrawn from its group"));
}

void transfer_update_retire(struct core *c, struct index_row *row,
                            bool is_replaced)
{
    row->is_retired |= row->run == INDEX_RUN;
    row->wish = is_replaced ? INDEX_NEWEST : INDEX_NOT_WANTED;
    row->is_withdrawn = true;
    transfer_pool_set_running(c, row, false);
    if (row->transfer != NULL && !transfer_is_going(row->transfer)) {
        halt(row->transfer, 0);
    }
    item_save_row(profile_db(c->profile), row);
    index_changed(c->index, row);
    core_stir(c);
}

bool transfer_update_hides(struct core *c, const struct index_row *row)
{
    const struct index_row *other = NULL;

    if (row->wish == INDEX_NOT_WANTED && row->run != INDEX_RUN) {
        return true;
    }
    while (row->state != INDEX_ORDERED && !row->is_original &&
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
    return t->record->has_base;
}

static bool is_repair(const struct transfer *t)
{
    return t->record->has_base &&
           memcmp(t->record->base, t->hash, sizeof t->hash) == 0;
}

bool transfer_update_prepare(struct transfer *older, struct item_record *r)
{
    const struct item_record *old = older->record;
    bool is_update;

    if (transfer_is_in(older, STAGE_OPENING)) {
        return false;
    }
    if (older->row->wish == INDEX_NOT_WANTED ||
        (!old->complete && (old->wish == ITEM_RUN || older->swarm != NULL))) {
        transfer_update_retire(older->core, older->row, true);
    }
    if (old->complete ? old->has_base && older->jobs > 0
                      : older->ending != NULL ||
                            older->jobs > (unsigned)older->waits_for_group) {
        return false;
    }
    is_update = !old->complete && old->has_base && !is_repair(older);
    r->has_base = true;
    r->has_part = !old->complete && (!old->has_base || old->has_part);
    memcpy(r->base, is_update ? old->base : older->hash, sizeof r->base);
    if (is_update) {
        r->skipped = mem_calloc(1, sizeof *r->skipped);
        r->skipped->manifest = manifest_ref(old->manifest);
        r->skipped->layout = layout_ref(old->layout);
        transfer_remove(older, 0);
    } else {
        r->base_manifest = manifest_ref(old->manifest);
    }
    return true;
}

/* ---- Repairing ---------------------------------------------------------- */

void transfer_update_repair(struct transfer *t, bool is_only_decay)
{
    struct item_record *r = t->record;

    if (r->complete) {
        transfer_choice_end_update(t);
        r->has_base = true;
        r->has_part = false;
        r->keeps_deleted = is_only_decay;
        memcpy(r->base, t->hash, sizeof r->base);
        transfer_choice_renew(t);
        if (r->blocked != NULL && !is_only_decay) {
            choice_add(t->more, r->blocked);
        }
        transfer_run(t);
    }
}
