/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/local_copies/step_open.h"

#include <string.h>

#include "engine/core/state/core.h"
#include "engine/local/index/index.h"
#include "engine/local/profile/profile.h"
#include "engine/local/store/filejob.h"
#include "engine/local/store/item.h"
#include "engine/local/store/itemrecord.h"
#include "engine/local/store/itemrow.h"
#include "engine/sync/local_copies/local_copies.h"
#include "engine/sync/local_copies/step_role.h"
#include "engine/sync/local_copies/step_row.h"
#include "engine/sync/transfer/transfer.h"
#include "engine/sync/transfer/transfer_ask.h"
#include "engine/sync/transfer/transfer_events.h"
#include "engine/sync/transfer/transfer_pool.h"
#include "engine/sync/transfer/transfer_view.h"
#include "util/text.h"

static struct index_row *add_row(struct core *c, const struct item_record *r)
{
    struct index_row row;

    itemrow_of(r, &row);
    return step_row_add(c, &row);
}

struct index_key step_open_download(struct core *c, struct item_record *r,
                                    struct transfer_ask ask, uint64_t request)
{
    struct index_row *row;

    item_set_key(r);
    row = add_row(c, r);
    transfer_download(c, row, r, ask, request);
    return row->key;
}

void local_copies_add_original(struct core *c, struct item_record *r,
                               const char *leaves_path, uint64_t request)
{
    r->is_original = true;
    item_set_key(r);
    transfer_adopt(c, add_row(c, r), r, FILEJOB_SHARE, leaves_path, request);
}

void local_copies_add_restored(struct core *c, struct item_record *r,
                               uint64_t request)
{
    const struct index_key key = item_key(r);
    struct index_row *base =
        index_copy_at(c->index, &r->listing, r->directory, r->file_name);
    struct index_row *row;

    if (base != NULL && base->serial < r->listing.serial) {
        local_copies_forget(c, base, 0);
    }
    row = index_find(c->index, &key);
    if (row != NULL) {
        transfer_wake(c, row, r);
    } else {
        struct index_row restored;

        itemrow_of(r, &restored);
        if (item_is_unwanted(profile_db(c->profile), key)) {
            restored.wish = INDEX_NOT_WANTED;
        }
        row = step_row_add(c, &restored);
        transfer_adopt(c, row, r, FILEJOB_DISK, NULL, 0);
    }
    step_role_assign(c, (struct role_change){row->name, row, false, request});
    row = index_find(c->index, &key);
    if (row != NULL && c->on_restored != NULL) {
        c->on_restored(c, row);
    }
}

void local_copies_add_stored(struct core *c, const struct index_row *stored)
{
    struct index_row *row = step_row_add_stored(c, stored);

    if (row->needs_details) {
        (void)transfer_of(c, row);
    }
}

/* ---- Once it is open ---------------------------------------------------- */

static bool is_other_copy(const struct index_row *other,
                          const struct index_row *row)
{
    return other != NULL && other != row &&
           !transfer_is_going(other->transfer) &&
           strcmp(other->name, row->name) == 0 &&
           strcmp(other->by, row->by) == 0 &&
           strcmp(other->group_id, row->group_id) == 0;
}

/* Forgets the missing copies that were moved to the new one's path. A secondary
 * copy does not replace the main one. */
static void forget_moved(struct core *c, const struct transfer_opening *o)
{
    const bool is_main = o->row->role == INDEX_MAIN || o->becomes_main;

    for (size_t i = 0; o->has_moved && i < o->missing_count; i++) {
        struct index_row *missing = index_find(c->index, &o->missing[i]);

        if (is_other_copy(missing, o->row) &&
            (is_main || missing->role == INDEX_FURTHER)) {
            local_copies_forget(c, missing, 0);
        }
    }
}

/* A copy has one row from now on. */
static void forget_earlier(struct core *c, const struct index_row *opened)
{
    struct index_row *row = NULL;

    while ((row = index_named_copy(c->index, opened->name, row)) != NULL) {
        if (row != opened && row->pending == NULL &&
            memcmp(row->copy, opened->copy, INDEX_HASH) == 0 &&
            !transfer_is_going(row->transfer)) {
            local_copies_forget(c, row, 0);
            row = NULL;
        }
    }
}

void step_open_opened(struct core *c, const struct transfer_opening *opening)
{
    struct index_row *row = opening->row;
    /* Sharing ends its own earlier versions, and passes their waiters on. */
    const bool is_own_share = opening->origin == FILEJOB_SHARE &&
                              text_equal(row->by, profile_user_id(c->profile));

    forget_moved(c, opening);
    if (opening->origin != FILEJOB_DISK && !is_own_share) {
        forget_earlier(c, row);
    }
    step_role_assign(c,
                     (struct role_change){row->name, row, opening->becomes_main,
                                          opening->request});
}
