/* SPDX-License-Identifier: MIT */
/* Damaged rows are left to request_store.c, which reports them. */
#include "config.h"

#include "engine/upgrade/oldorders.h"

#include <stdlib.h>
#include <string.h>

#include "engine/local/disk/xattr_tag.h"
#include "engine/local/index/index.h"
#include "engine/local/index/pack.h"
#include "engine/local/index/profiledb.h"
#include "engine/local/profile/profile.h"
#include "engine/local/store/place.h"
#include "engine/upgrade/oldrows.h"
#include "engine/upgrade/upgrade_step.h"
#include "util/buf.h"
#include "util/mem.h"

enum {
    IS_USUAL = 1, /* a flag: the user named no destination */
    /* The number of texts before the index row, and after it. */
    HEAD_TEXTS = 3,
    TAIL_TEXTS = 2,
};

struct order_conversion {
    struct profiledb *db;
    struct index_row row; /* of the order at hand */
    bool has_read_error;
};

static void yield_to_main(void *conversion, const struct profiledb_row *stored)
{
    struct order_conversion *c = conversion;
    struct index_row other;

    if (stored->is_damaged || stored->key_size != INDEX_HASH ||
        !indexrow_decode(stored->key, stored->value, stored->size, &other)) {
        return;
    }
    if (other.role == INDEX_MAIN && !other.is_original &&
        !index_is_at(&other, c->row.directory, c->row.file_name)) {
        c->row.role = INDEX_FURTHER;
    }
}

/* An order to a named destination makes a secondary copy if the item has a main
 * download elsewhere. */
static void give_key_and_role(struct order_conversion *c, uint64_t flags)
{
    uint8_t copy[INDEX_HASH];

    if (c->row.by[0] == '\0') {
        return; /* its item is not known yet, so it stays under its hash */
    }
    indexrow_copy_key(&c->row, copy);
    if (memcmp(copy, c->row.copy, INDEX_HASH) == 0) {
        return;
    }
    memcpy(c->row.copy, copy, INDEX_HASH);
    c->row.role = INDEX_MAIN;
    if ((flags & IS_USUAL) == 0 &&
        profiledb_each(c->db, PROFILEDB_ITEMS, copy, XATTR_TAG_ITEM,
                       yield_to_main, c) < 0) {
        c->has_read_error = true;
    }
}

/* Replace `old`: its first `head_size` bytes, then c->row, then `tail`. */
static void replace(const struct order_conversion *c,
                    const struct profiledb_row *old, size_t head_size,
                    struct unpack tail)
{
    struct profiledb_batch *batch = profiledb_batch_new();
    size_t size;
    uint8_t *row = indexrow_encode(&c->row, &size);
    struct buf value;

    buf_init(&value, PACK_MAX);
    (void)buf_append(&value, old->value, head_size);
    pack_bytes(&value, row, size);
    for (int i = 0; i < TAIL_TEXTS; i++) {
        pack_text(&value, unpack_text(&tail));
    }
    profiledb_batch_delete(batch, PROFILEDB_ORDERS, old->key, old->key_size);
    profiledb_batch_put(batch, PROFILEDB_ORDERS, c->row.copy, INDEX_HASH,
                        buf_head(&value), buf_length(&value));
    profiledb_submit(c->db, batch);
    buf_close(&value);
    free(row);
}

static void convert(void *conversion, const struct profiledb_row *old)
{
    struct order_conversion *c = conversion;
    struct unpack u = {.at = old->value, .left = old->size};
    const uint64_t flags = unpack_number(&u);
    const uint8_t *encoded;
    size_t head_size, size;
    struct buf row;

    for (int i = 0; i < HEAD_TEXTS; i++) {
        (void)unpack_text(&u);
    }
    head_size = old->size - u.left;
    encoded = unpack_bytes(&u, &size);
    if (old->is_damaged || old->key_size != INDEX_HASH || u.has_failed) {
        return;
    }
    buf_init(&row, PACK_MAX);
    if (oldrows_convert_row(encoded, size, old->key, &row) &&
        indexrow_decode(old->key, buf_head(&row), buf_length(&row), &c->row)) {
        char *directory = mem_strdup(c->row.directory);

        (void)place_resolve_parents(&directory);
        c->row.directory = directory;
        give_key_and_role(c, flags);
        if (!c->has_read_error) {
            replace(c, old, head_size, u);
        }
        free(directory);
    }
    buf_close(&row);
}

int oldorders_convert(struct profile *p, struct err *e)
{
    struct order_conversion c = {.db = profile_db(p)};
    const int rv = profiledb_each(c.db, PROFILEDB_ORDERS, NULL, 0, convert, &c);

    return rv < 0 || c.has_read_error ? upgrade_step_unreadable(c.db, e) : 0;
}
