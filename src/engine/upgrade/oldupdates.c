/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/upgrade/oldupdates.h"

#include <stdlib.h>
#include <string.h>

#include "engine/local/index/indexrow.h"
#include "engine/local/index/profiledb.h"
#include "engine/local/store/item.h"
#include "engine/local/store/item_base.h"
#include "engine/local/store/storage_stamp.h"
#include "util/bitfield.h"
#include "wire/manifest.h"

enum { KEY = ITEM_COPY_KEY + 1 };

static const char done[] = "old updates converted"; /* in the table meta */

/* They were kept under the hash of the base. */
static void move_plan(struct profiledb *db, const uint8_t hash[INDEX_HASH],
                      const struct item_record *r, uint8_t row)
{
    uint8_t from[KEY], to[KEY], *value;
    size_t size;

    memcpy(from, hash, INDEX_HASH);
    item_copy_key(r, to);
    from[ITEM_COPY_KEY] = to[ITEM_COPY_KEY] = row;
    if (profiledb_get(db, PROFILEDB_PLANS, from, KEY, &value, &size) == 0) {
        profiledb_put(db, PROFILEDB_PLANS, to, KEY, value, size);
        profiledb_delete(db, PROFILEDB_PLANS, from, KEY);
        free(value);
    }
}

/* An update had the row of its base beside it, and a repair was its own base.
 */
static void convert_update(struct profiledb *db, struct item_record *r,
                           const uint8_t hash[INDEX_HASH])
{
    struct item_record *base = NULL;

    if (!r->complete && item_load(db, hash, &base, NULL) == 0) {
        item_base_save(db, base);
        move_plan(db, hash, base, ITEM_PLAN);
        move_plan(db, hash, base, ITEM_PLAN_DONE);
        if (item_is_one_version(base, r)) {
            r->mode = r->mode == ITEM_FOLLOW ? ITEM_MEND : ITEM_REPAIR;
        }
    }
    if (memcmp(hash, r->manifest->hash, INDEX_HASH) != 0) {
        item_forget(db, hash);
    }
    item_record_free(base);
}

/* A choice gave its files their names one by one, and noted their stamps. */
static void convert_choice(struct profiledb *db, const struct item_record *r)
{
    uint8_t key[ITEM_COPY_KEY];
    struct item_record *base;

    item_copy_key(r, key);
    if (item_base_load(db, key, NULL) == 0) { /* by a run that was killed */
        return;
    }
    base = item_record_copy(r);
    for (uint32_t i = 0; base->stamps != NULL && i < bitfield_size(r->chosen);
         i++) {
        if (base->stamps[i].inode == 0) {
            bitfield_clear(base->chosen, i);
        }
    }
    item_base_save(db, base);
    item_record_free(base);
}

static void convert(void *db, const struct profiledb_row *stored)
{
    uint8_t base[INDEX_HASH];
    struct item_record *r;
    struct index_row row;
    bool is_update;

    if (stored->is_damaged || stored->key_size != INDEX_HASH ||
        !indexrow_decode(stored->key, stored->value, stored->size, &row) ||
        (row.state != INDEX_INCOMPLETE && !row.needs_details)) {
        return;
    }
    is_update = item_load_old_base(db, row.hash, base);
    if ((!is_update && row.state != INDEX_INCOMPLETE) ||
        item_load(db, row.hash, &r, NULL) < 0) {
        return;
    }
    if (is_update) {
        convert_update(db, r, base);
        item_update(db, r);
    } else if (r->chosen != NULL) {
        convert_choice(db, r);
    }
    item_record_free(r);
}

void oldupdates_convert(struct profiledb *db)
{
    if (profiledb_get(db, PROFILEDB_META, done, sizeof done - 1, NULL, NULL) <
            0 &&
        profiledb_each(db, PROFILEDB_ITEMS, NULL, 0, convert, db) == 0) {
        profiledb_put(db, PROFILEDB_META, done, sizeof done - 1, "", 0);
    }
}
