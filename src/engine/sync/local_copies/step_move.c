/* SPDX-License-Identifier: MIT */
/* step_move: points a copy at the path from which the user has shared it. */
#include "config.h"

#include <stdlib.h>
#include <string.h>

#include "engine/core/state/core.h"
#include "engine/local/disk/disk.h"
#include "engine/local/disk/layout.h"
#include "engine/local/index/index.h"
#include "engine/local/index/profiledb.h"
#include "engine/local/profile/profile.h"
#include "engine/local/selection/selection.h"
#include "engine/local/store/item.h"
#include "engine/local/store/item_base.h"
#include "engine/local/store/itemrecord.h"
#include "engine/local/store/itemrow.h"
#include "engine/local/store/removal.h"
#include "engine/sync/local_copies/local_copies.h"
#include "engine/sync/local_copies/step_row.h"
#include "engine/sync/transfer/transfer_pool.h"
#include "engine/sync/transfer/transfer_unavailable.h"
#include "engine/sync/transfer/transfer_view.h"
#include "trust/listing.h"
#include "util/bitfield.h"
#include "util/err.h"
#include "util/mem.h"
#include "wire/manifest.h"

/* At a new path, equal sizes and mtimes do not prove that these are the files
 * that were hashed. An impossible mtime makes the next check hash them. */
static void invalidate_stamps(struct item_record *r)
{
    for (size_t i = 0; r->stamps != NULL && i < r->manifest->file_count; i++) {
        r->stamps[i].mtime_ns = INT64_MIN;
    }
}

static void set_place(struct item_record *r, const struct copy_location *at)
{
    r->is_original = !at->stays_download;
    r->is_shared = at->stays_download;
    r->is_adopted |= at->stays_download;
    mem_set_string(&r->directory, at->directory);
    mem_set_string(&r->file_name, at->name);
    item_set_key(r);
    if (at->stamps == NULL) {
        if (!at->has_exact_times) {
            invalidate_stamps(r);
        }
        return;
    }
    layout_unref(r->layout);
    r->layout = layout_ref(at->layout);
    free(r->stamps);
    r->stamps =
        mem_dup(at->stamps, r->manifest->file_count * sizeof *r->stamps);
    bitfield_free(r->good);
    bitfield_free(r->chosen);
    r->good = choice_copy(at->good);
    r->chosen = NULL;
    selection_clear(&r->filter);
}

/* Store the record under its new key. item_save() replaces all of the copy's
 * data, so the receipt (who sent the item, and when) is saved again. */
static void save_moved(struct profiledb *db, struct index_key old,
                       const struct item_record *r)
{
    uint8_t *receipt = NULL;
    size_t size = 0;
    int rv = profiledb_get(db, PROFILEDB_RECEIPTS, old.copy, INDEX_HASH,
                           &receipt, &size);

    if (memcmp(old.copy, r->copy, INDEX_HASH) != 0 &&
        item_move(db, old, r->copy) < 0) {
        item_forget(db, old);
    }
    (void)item_save(db, r, &(struct err){0});
    if (rv == 0) {
        item_save_receipt(db, item_key(r), receipt, size);
    }
    free(receipt);
}

static void delete_staging(void *path)
{
    removal_delete_scratch(path);
}

/* The base of an unfinished update is stored for the new path first, and
 * dropped for the old path last, so that a kill never leaves the record without
 * it. */
static void move_record(struct core *c, struct item_record *r,
                        const struct copy_location *at)
{
    struct profiledb *db = profile_db(c->profile);
    struct item_record *base = NULL;
    const struct index_key old = item_key(r);
    if (!r->complete && at->stamps == NULL &&
        item_base_load(db, old.copy, &base) == 0) {
        struct item_record *moved = item_record_copy(base);

        set_place(moved, at);
        item_base_save(db, moved);
        item_base_copy_plans(db, base, moved);
        item_record_free(moved);
        if (r->staging != NULL && strcmp(r->directory, at->directory) != 0) {
            disk_submit(c->port, &(struct disk_job){
                                     .work = delete_staging,
                                     .done = free,
                                     .drop = free,
                                     .arg = mem_join(r->directory, r->staging),
                                     .class = DISK_NORMAL});
        }
    }
    set_place(r, at);
    save_moved(db, old, r);
    if (base != NULL) {
        item_base_drop(db, base);
        item_record_free(base);
    }
}

static bool move_idle(struct core *c, struct index_row *row,
                      const struct copy_location *at)
{
    struct profiledb *db = profile_db(c->profile);
    struct index_row moved = *row, fresh;
    struct item_record *r = transfer_read(c, row);
    const bool becomes_original = !row->is_original && !at->stays_download;

    if (r == NULL) {
        return false;
    }
    move_record(c, r, at);
    itemrow_of(r, &fresh);
    moved.directory = fresh.directory;
    moved.file_name = fresh.file_name;
    moved.stamp = fresh.stamp;
    moved.is_original = fresh.is_original;
    moved.is_adopted = fresh.is_adopted;
    moved.is_shared = fresh.is_shared;
    moved.key = fresh.key;
    step_row_set_key(c, row, &moved.key);
    index_update(c->index, row, &moved);
    item_save_row(db, row);
    transfer_pool_set_away(c, row, false);
    if (becomes_original) { /* opening the transfer assigns the roles */
        transfer_when_open(c, row, NULL, NULL);
    }
    item_record_free(r);
    return true;
}

bool local_copies_clear_path(struct core *c, const struct listing *l,
                             const char *directory, const char *name)
{
    struct index_row *row = index_copy_at(c->index, l, directory, name);

    if (row != NULL && row->role == INDEX_FURTHER &&
        !transfer_is_going(row->transfer)) {
        local_copies_forget(c, row, 0);
        row = index_copy_at(c->index, l, directory, name);
    }
    return row == NULL || row->role == INDEX_MAIN;
}

bool local_copies_move(struct core *c, struct index_row *row,
                       const struct copy_location *at)
{
    struct index_row moved;
    struct item_record *r;
    struct listing l;

    indexrow_listing(row, &l);
    if (!local_copies_clear_path(c, &l, at->directory, at->name)) {
        return false;
    }
    if (row->transfer == NULL) {
        return move_idle(c, row, at);
    }
    r = transfer_is_locked(row->transfer) ? NULL
                                          : transfer_close(row->transfer);
    if (r == NULL) {
        return false;
    }
    r->is_paused = row->is_paused;
    move_record(c, r, at);
    moved = *row; /* callers look it up by path before it has reopened */
    moved.directory = r->directory;
    moved.file_name = r->file_name;
    moved.key = item_key(r);
    step_row_set_key(c, row, &moved.key);
    index_update(c->index, row, &moved);
    transfer_come_back(row->transfer);
    return true;
}
