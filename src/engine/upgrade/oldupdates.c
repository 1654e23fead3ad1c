/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/upgrade/oldupdates.h"

#include <stdlib.h>
#include <string.h>

#include "engine/local/index/indexrow.h"
#include "engine/local/index/profiledb.h"
#include "engine/local/profile/profile.h"
#include "engine/local/store/item.h"
#include "engine/local/store/item_base.h"
#include "engine/local/store/storage_stamp.h"
#include "engine/upgrade/oldkeys.h"
#include "engine/upgrade/oldrows.h"
#include "engine/upgrade/upgrade_step.h"
#include "util/bitfield.h"
#include "util/err.h"
#include "wire/manifest.h"

enum { KEY = ITEM_COPY_KEY + 1 };

/* Of all failures only P2P_EIO is transient: loss and damage stay. */
struct conversion {
    struct profiledb *db;
    bool has_read_error;
};

static bool was_read(struct conversion *c, int code)
{
    c->has_read_error |= code == P2P_EIO;
    return code == 0;
}

/* They were kept under the hash of the base. */
static void move_plan(struct conversion *c, const uint8_t hash[INDEX_HASH],
                      const struct item_record *r, uint8_t row)
{
    uint8_t from[KEY], to[KEY], *value;
    size_t size;

    memcpy(from, hash, INDEX_HASH);
    item_copy_key(r, to);
    from[ITEM_COPY_KEY] = to[ITEM_COPY_KEY] = row;
    if (was_read(c, profiledb_get(c->db, PROFILEDB_PLANS, from, KEY, &value,
                                  &size))) {
        profiledb_put(c->db, PROFILEDB_PLANS, to, KEY, value, size);
        profiledb_delete(c->db, PROFILEDB_PLANS, from, KEY);
        free(value);
    }
}

/* An update had the row of its base beside it, and a repair was its own base.
 */
static void convert_update(struct conversion *c, struct item_record *r,
                           const uint8_t hash[INDEX_HASH])
{
    struct item_record *base = NULL;

    if (!r->complete &&
        was_read(c, item_load(c->db, oldkeys_key(hash), &base, NULL))) {
        item_base_save(c->db, base);
        move_plan(c, hash, base, ITEM_PLAN);
        move_plan(c, hash, base, ITEM_PLAN_DONE);
        if (item_is_one_version(base, r)) {
            r->mode = r->mode == ITEM_FOLLOW ? ITEM_MEND : ITEM_REPAIR;
        }
        item_record_free(base);
    }
    if (c->has_read_error) {
        return;
    }
    if (memcmp(hash, r->manifest->hash, INDEX_HASH) != 0) {
        item_forget(c->db, oldkeys_key(hash));
    }
    item_update(c->db, r);
}

/* A choice gave its files their names one by one, and noted their stamps. */
static void convert_choice(struct conversion *c, const struct item_record *r)
{
    uint8_t key[ITEM_COPY_KEY];
    struct item_record *base;

    item_copy_key(r, key);
    /* A run that was killed may have stored it. */
    if (was_read(c, item_base_load(c->db, key, NULL)) || c->has_read_error) {
        return;
    }
    base = item_record_copy(r);
    for (uint32_t i = 0; base->stamps != NULL && i < bitfield_size(r->chosen);
         i++) {
        if (base->stamps[i].inode == 0) {
            bitfield_clear(base->chosen, i);
        }
    }
    item_base_save(c->db, base);
    item_record_free(base);
}

static void convert(void *arg, const struct profiledb_row *stored)
{
    struct conversion *c = arg;
    uint8_t base[INDEX_HASH];
    struct item_record *r;
    struct index_row row;
    bool is_update;

    if (stored->is_damaged || stored->key_size != INDEX_HASH ||
        !indexrow_decode(stored->key, stored->value, stored->size, &row) ||
        (row.state != INDEX_INCOMPLETE && !row.needs_details)) {
        return;
    }
    if (memcmp(row.copy, row.hash, INDEX_HASH) != 0) {
        return; /* keyed by copy, so of release 0.4 or later */
    }
    is_update = was_read(c, oldrows_read_base(c->db, row.key, base));
    if (c->has_read_error || (!is_update && row.state != INDEX_INCOMPLETE) ||
        !was_read(c, item_load(c->db, row.key, &r, NULL))) {
        return;
    }
    if (is_update) {
        convert_update(c, r, base);
    } else if (r->chosen != NULL) {
        convert_choice(c, r);
    }
    item_record_free(r);
}

int oldupdates_convert(struct profile *p, struct err *e)
{
    struct conversion c = {.db = profile_db(p)};

    (void)was_read(&c,
                   profiledb_each(c.db, PROFILEDB_ITEMS, NULL, 0, convert, &c));
    return c.has_read_error ? upgrade_step_unreadable(c.db, e) : 0;
}
