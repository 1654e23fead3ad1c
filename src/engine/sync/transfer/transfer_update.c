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

void transfer_update_add_outdated(struct core *c, const struct index_row *row)
{
    struct index_row *added = index_put(c->index, row);

    added->is_retired = true;
    transfer_update_retire(c, added, true);
    transfer_secondary_assign(c,
                              (struct role_change){row->name, added, false, 0});
}

void transfer_update_halt(struct transfer *t)
{
    struct waiting *w;

    while ((w = STAILQ_FIRST(&t->waiters[GOAL_COMPLETE])) != NULL &&
           w->order == NULL) {
        transfer_refuse_outdated(t, transfer_waiter_take(w));
    }
    transfer_update_retire(t->core, t->row, true);
}

/* Whether the version was replaced before the download began, as with an old
 * .torrent, so that no seeder will come. An item that is merely unlisted does
 * not count, since it may return. */
static bool is_outdated(const struct transfer *t)
{
    const struct catalog *k = filelist_loaded(t->core->files, t->row->group);

    return k != NULL && t->row->wish == INDEX_THIS_VERSION &&
           !t->row->is_original && catalog_get(k, t->hex) == NULL &&
           catalog_is_older(k, &t->record->listing);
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

static bool may_be_main(const struct core *c, const struct item_record *base,
                        const uint8_t ended[INDEX_HASH])
{
    return memcmp(base->manifest->hash, ended, INDEX_HASH) != 0 &&
           index_get(c->index, base->manifest->hash) == NULL &&
           index_main(c->index, &base->listing, INDEX_DOWNLOAD) == NULL;
}

/* Called when the row of an unfinished update is gone: give the last complete
 * version at that path (item_base.h) its row back. */
static void restore(struct core *c, struct index_key ended,
                    enum index_role role)
{
    struct profiledb *db = profile_db(c->profile);
    struct item_record *base;
    struct index_row row;

    if (c->is_stopping || item_base_load(db, ended.copy, &base) < 0) {
        return;
    }
    base->role = role;
    base->is_paused = base->is_withdrawn = role == INDEX_MAIN;
    itemrow_of(base, &row);
    if (base->complete &&
        (role != INDEX_MAIN || may_be_main(c, base, ended.hash)) &&
        index_copy_at(c->index, &base->listing, base->directory,
                      base->file_name) == NULL &&
        additions_find_owner(c->index, base->directory, base->file_name) ==
            NULL &&
        item_save(db, base, NULL) == 0) {
        if (role == INDEX_MAIN) {
            transfer_update_add_outdated(c, &row);
        } else {
            transfer_when_open(c, index_put(c->index, &row), NULL, NULL);
        }
    }
    item_record_free(base);
}

void transfer_update_open(struct core *c)
{
    c->pool->is_outdated = is_outdated;
    c->pool->halt = transfer_update_halt;
    c->pool->restore = restore;
}
