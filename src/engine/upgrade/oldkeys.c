/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/upgrade/oldkeys.h"

#include <stdlib.h>
#include <string.h>

#include "engine/local/index/additions_name.h"
#include "engine/local/index/profiledb.h"
#include "engine/local/profile/profile.h"
#include "engine/local/store/item.h"
#include "engine/local/store/item_base.h"
#include "engine/local/store/itemrow.h"
#include "engine/local/update/merged_additions.h"
#include "engine/upgrade/upgrade_step.h"
#include "util/bitfield.h"
#include "util/err.h"
#include "util/mem.h"
#include "wire/manifest.h"

enum { BATCH_FILES = 20000, ROW_FILES = 20 /* what a row counts as */ };

struct rekeying {
    struct profiledb *db;
    struct err *err;
    size_t files; /* since the last commit */
};

struct index_key oldkeys_key(const uint8_t hash[INDEX_HASH])
{
    struct index_key key;

    memcpy(key.hash, hash, INDEX_HASH);
    memcpy(key.copy, hash, INDEX_HASH);
    return key;
}

void oldkeys_expect(struct profiledb *db)
{
    profiledb_delete(db, PROFILEDB_META, OLDKEYS_DONE, strlen(OLDKEYS_DONE));
}

static void check_read(struct rekeying *k, int code)
{
    if (code == P2P_EIO && k->err->code == 0) {
        (void)upgrade_step_unreadable(k->db, k->err);
    }
}

/* Call before each change. Commits in batches, to bound the queue. */
static bool may_change(struct rekeying *k, size_t files)
{
    k->files += ROW_FILES + files;
    if (k->err->code == 0 && k->files > BATCH_FILES) {
        k->files = 0;
        (void)profiledb_flush(k->db, k->err);
    }
    return k->err->code == 0;
}

/* A kill could leave two versions at one place. */
static bool has_later(struct rekeying *k, const uint8_t copy[INDEX_HASH],
                      uint64_t serial)
{
    struct index_row row;
    uint8_t *value = NULL;
    size_t size;
    const int rv =
        profiledb_get(k->db, PROFILEDB_ITEMS, copy, INDEX_HASH, &value, &size);
    const bool is_later = rv == 0 && indexrow_decode(copy, value, size, &row) &&
                          row.serial > serial;

    check_read(k, rv);
    free(value);
    return is_later;
}

/* At rest it was only a base. Its stamps spare the hashing. */
static void convert_base(void *rekeying, struct item_record *base)
{
    struct rekeying *k = rekeying;
    const struct manifest *m = base->manifest;
    const int rv = profiledb_get(k->db, PROFILEDB_ITEMS, base->copy, INDEX_HASH,
                                 NULL, NULL);
    struct index_row row;

    check_read(k, rv);
    if (rv == P2P_ENOENT && base->role == INDEX_FURTHER && base->complete &&
        may_change(k, m->file_count)) {
        base->is_paused = base->is_withdrawn = false;
        itemrow_of(base, &row);
        if (!row.is_partial && base->stamps != NULL &&
            (base->good == NULL || bitfield_is_full(base->good))) {
            row.have = m->size;
            row.pieces_have = m->piece_count;
            row.files_here = row.files;
            row.needs_details = false;
        }
        item_base_restore(k->db, base, &row);
    }
    item_record_free(base);
}

static void convert_row(void *rekeying, const struct index_row *row)
{
    struct rekeying *k = rekeying;
    struct index_key key = row->key;
    bool is_outdated;

    if (memcmp(row->copy, row->hash, INDEX_HASH) != 0) {
        return;
    }
    indexrow_copy_key(row, key.copy);
    is_outdated = has_later(k, key.copy, row->serial);
    if (!may_change(k, row->files)) {
        return;
    }
    if (is_outdated) {
        item_forget(k->db, row->key);
        return;
    }
    if (additions_is_row(row)) {
        char *path = mem_join(row->directory, row->file_name);

        merged_additions_note(k->db, path, key);
        free(path);
    }
    check_read(k, k->err->code == 0 ? item_move(k->db, row->key, key.copy) : 0);
}

static int newest_first(const void *a, const void *b)
{
    const struct item_aside *one = a, *other = b;

    return (one->since_ms < other->since_ms) -
           (one->since_ms > other->since_ms);
}

/* One that cannot be read, or is not the last of its place, is deleted under
 * its old key. */
static void convert_removed(struct rekeying *k)
{
    struct item_aside *all;
    const size_t count = item_list_aside(k->db, &all);

    if (count > 1) {
        qsort(all, count, sizeof *all, newest_first);
    }
    for (size_t i = 0; i < count; i++) {
        struct item_record *r = NULL;

        if (memcmp(all[i].key.copy, all[i].key.hash, INDEX_HASH) == 0) {
            check_read(k, item_load_aside(k->db, all[i].key, &r, NULL));
        }
        if (r != NULL && may_change(k, 0)) {
            item_set_key(r);
            item_move_aside(k->db, &all[i], r->copy);
        }
        item_record_free(r);
    }
    free(all);
}

int oldkeys_convert(struct profile *p, struct err *e)
{
    struct rekeying k = {.db = profile_db(p), .err = e};

    check_read(&k, item_each_row(k.db, convert_row, &k, NULL));
    convert_removed(&k);
    item_base_each_of_all(k.db, convert_base, &k);
    return e->code;
}
