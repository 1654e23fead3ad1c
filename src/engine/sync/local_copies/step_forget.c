/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/local_copies/step_forget.h"

#include <string.h>

#include "engine/core/state/core.h"
#include "engine/local/index/additions_name.h"
#include "engine/local/index/index.h"
#include "engine/local/profile/profile.h"
#include "engine/local/store/item.h"
#include "engine/local/store/item_base.h"
#include "engine/local/store/itemrecord.h"
#include "engine/local/store/itemrow.h"
#include "engine/sync/local_copies/local_copies.h"
#include "engine/sync/local_copies/step_role.h"
#include "engine/sync/local_copies/step_row.h"
#include "engine/sync/transfer/transfer.h"
#include "engine/sync/transfer/transfer_pool.h"
#include "engine/sync/transfer/transfer_update.h"
#include "wire/manifest.h"

void local_copies_add_outdated(struct core *c, const struct index_row *row)
{
    struct index_row *added = step_row_add_stored(c, row);

    added->is_retired = true;
    transfer_update_retire(c, added, true);
    step_role_assign(c, (struct role_change){row->name, added, false, 0});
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
            local_copies_add_outdated(c, &row);
        } else {
            transfer_when_open(c, step_row_add_stored(c, &row), NULL, NULL);
        }
    }
    item_record_free(base);
}

void step_forget_removed(struct core *c, struct index_row *row, bool was_update)
{
    const struct index_key key = row->key;
    const enum index_role role = row->role;

    step_row_remove(c, row);
    if (was_update) {
        restore(c, key, role);
    }
}

void local_copies_forget(struct core *c, struct index_row *row,
                         uint64_t request)
{
    const struct index_key key = row->key;
    const bool may_be_update =
        row->state == INDEX_INCOMPLETE && row->role == INDEX_MAIN;

    if (row->transfer != NULL) {
        transfer_remove(row->transfer, request);
        return;
    }
    step_row_forget_idle(c, row);
    if (may_be_update) {
        restore(c, key, INDEX_MAIN);
    }
    core_reply(c, request, 0, NULL);
}
