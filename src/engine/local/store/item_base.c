/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/local/store/item_base.h"

#include <stdlib.h>
#include <string.h>

#include "crypto/sha256.h"
#include "engine/local/disk/mark.h"
#include "engine/local/index/indexrow.h"
#include "engine/local/index/pack.h"
#include "engine/local/index/profiledb.h"
#include "engine/local/store/item.h"
#include "engine/local/store/item_internal.h"
#include "engine/local/store/itemrow.h"
#include "engine/local/store/place.h"
#include "util/clock.h"
#include "util/err.h"
#include "util/mem.h"
#include "wire/manifest.h"

enum { KEY = 1 + ITEM_COPY_KEY };
#define KEEP_MS (INT64_C(30) * 86400 * 1000)

struct base_walk {
    struct profiledb *db;
    const uint8_t *own; /* the key that is passed over */
    item_base_cb found;
    void *arg;
};

void item_copy_key_of_row(const struct index_row *row,
                          uint8_t out[ITEM_COPY_KEY])
{
    char *path = mem_join(row->directory, row->file_name);
    uint8_t digest[SHA256_SIZE];

    mark_item(row->group_id, row->by, row->name, out);
    sha256_digest(path, strlen(path), digest);
    memcpy(out + MARK_ITEM, digest, ITEM_COPY_KEY - MARK_ITEM);
    free(path);
}

void item_copy_key(const struct item_record *r, uint8_t out[ITEM_COPY_KEY])
{
    struct index_row row;

    itemrow_of(r, &row);
    item_copy_key_of_row(&row, out);
}

void item_mark(const struct item_record *r, struct mark *out)
{
    memcpy(out->version, r->manifest->hash, sizeof out->version);
    mark_item(r->listing.group, r->listing.by, r->name, out->item);
}

static int load(struct profiledb *db, const uint8_t key[ITEM_COPY_KEY],
                struct unpack since, struct item_record **out)
{
    struct stored s = {.db = db, .hash = key, .shelf = SHELF_BASES};
    size_t size;

    (void)unpack_number(&since);
    s.version = unpack_bytes(&since, &size);
    return size == MANIFEST_HASH ? item_get_all(s, NULL, out, NULL)
                                 : P2P_EVERIFY;
}

/* A damaged one is none: the files are known again by their content. */
int item_base_load(struct profiledb *db, const uint8_t copy[ITEM_COPY_KEY],
                   struct item_record **out)
{
    uint8_t key[KEY] = {SINCE}, *value = NULL;
    size_t size = 0;
    int rv;

    memcpy(key + 1, copy, ITEM_COPY_KEY);
    rv = profiledb_get(db, PROFILEDB_COPIES, key, KEY, &value, &size);
    if (rv == 0 && out != NULL) {
        rv = load(db, key + 1, (struct unpack){value, size, false}, out);
    }
    free(value);
    return rv == P2P_EVERIFY ? P2P_ENOENT : rv;
}

static void visit(void *arg, const struct profiledb_row *row)
{
    const struct base_walk *w = arg;
    struct item_record *base;

    if (!row->is_damaged && row->key_size == KEY &&
        memcmp(row->key + 1, w->own, ITEM_COPY_KEY) != 0 &&
        load(w->db, row->key + 1, (struct unpack){row->value, row->size, false},
             &base) == 0) {
        w->found(w->arg, base);
    }
}

void item_base_each(struct profiledb *db, const struct item_record *r,
                    item_base_cb found, void *arg)
{
    uint8_t key[KEY] = {SINCE};
    struct base_walk w = {db, key + 1, found, arg};

    if (r->directory != NULL) {
        item_copy_key(r, key + 1);
    } else {
        mark_item(r->listing.group, r->listing.by, r->name, key + 1);
    }
    (void)profiledb_each(db, PROFILEDB_COPIES, key, 1 + MARK_ITEM, visit, &w);
}

struct base_match {
    const uint8_t *hash;
    uint8_t copy[ITEM_COPY_KEY];
    bool is_found;
};

static void match_version(void *match, const struct profiledb_row *row)
{
    struct base_match *m = match;
    struct unpack u = {row->value, row->size, false};
    const uint8_t *version;
    size_t size;

    (void)unpack_number(&u);
    version = unpack_bytes(&u, &size);
    if (!row->is_damaged && row->key_size == KEY && size == MANIFEST_HASH &&
        memcmp(version, m->hash, size) == 0) {
        memcpy(m->copy, row->key + 1, ITEM_COPY_KEY);
        m->is_found = true;
    }
}

bool item_base_find(struct profiledb *db, const struct listing *item,
                    const uint8_t hash[32], uint8_t copy[ITEM_COPY_KEY])
{
    uint8_t prefix[1 + MARK_ITEM] = {SINCE};
    struct base_match m = {.hash = hash};

    mark_item(item->group, item->by, item->name, prefix + 1);
    (void)profiledb_each(db, PROFILEDB_COPIES, prefix, sizeof prefix,
                         match_version, &m);
    memcpy(copy, m.copy, ITEM_COPY_KEY);
    return m.is_found;
}

static void put(struct profiledb *db, struct profiledb_batch *batch,
                const struct item_record *base)
{
    uint8_t key[ITEM_COPY_KEY];
    const struct stored s = {db,          key,   base->manifest->hash,
                             SHELF_BASES, batch, NULL};

    item_copy_key(base, key);
    (void)item_put_all(&s, base, NULL); /* its names were stored before */
    item_put_since(&s, clock_wall_ms());
}

void item_base_save(struct profiledb *db, const struct item_record *base)
{
    struct profiledb_batch *batch = profiledb_batch_new();

    put(db, batch, base);
    profiledb_submit(db, batch);
}

bool item_base_has_plan(struct profiledb *db, const struct index_row *row)
{
    uint8_t key[KEY] = {[ITEM_COPY_KEY] = ITEM_PLAN};

    item_copy_key_of_row(row, key);
    if (profiledb_get(db, PROFILEDB_PLANS, key, KEY, NULL, NULL) == 0) {
        return true;
    }
    key[ITEM_COPY_KEY] = ITEM_PLAN_DONE;
    return profiledb_get(db, PROFILEDB_PLANS, key, KEY, NULL, NULL) == 0;
}

static void drop(struct profiledb *db, const uint8_t copy[ITEM_COPY_KEY])
{
    const struct stored s = {
        db, copy, NULL, SHELF_BASES, profiledb_batch_new(), NULL};
    uint8_t key[KEY];

    item_drop_all(&s);
    memcpy(key, copy, ITEM_COPY_KEY);
    key[ITEM_COPY_KEY] = ITEM_PLAN;
    profiledb_batch_delete(s.batch, PROFILEDB_PLANS, key, KEY);
    key[ITEM_COPY_KEY] = ITEM_PLAN_DONE;
    profiledb_batch_delete(s.batch, PROFILEDB_PLANS, key, KEY);
    profiledb_submit(db, s.batch);
}

void item_base_drop(struct profiledb *db, const struct item_record *r)
{
    uint8_t key[ITEM_COPY_KEY];

    item_copy_key(r, key);
    drop(db, key);
}

int item_begin(struct profiledb *db, const struct item_record *previous,
               const struct item_record *r, struct err *e)
{
    struct stored s = {.db = db, .batch = profiledb_batch_new()};
    int rv = 0;

    if (previous != NULL && previous->complete) {
        put(db, s.batch, previous);
    }
    if (previous != NULL && item_is_one_version(previous, r)) {
        s.hash = r->manifest->hash;
        item_put_changes(&s, r);
    } else {
        if (previous != NULL) {
            s.hash = previous->manifest->hash;
            item_drop_all(&s);
        }
        s.hash = r->manifest->hash;
        rv = item_put_all(&s, r, e);
    }
    if (rv < 0) {
        profiledb_batch_free(s.batch);
        return rv;
    }
    profiledb_submit(db, s.batch);
    return 0;
}

/* False when the table has no row of an item under this key. */
static bool read_row(struct profiledb *db, enum profiledb_table table,
                     const uint8_t *key, size_t key_size, uint8_t **value,
                     struct index_row *out)
{
    size_t size;

    *value = NULL;
    return profiledb_get(db, table, key, key_size, value, &size) == 0 &&
           indexrow_decode(key, *value, size, out);
}

/* The parts are copied as they are, so that no manifest is parsed. */
void item_forget_row(struct profiledb *db, const uint8_t hash[32])
{
    const struct stored from = {.db = db, .hash = hash};
    uint8_t key[ITEM_COPY_KEY], *value;
    struct index_row row;

    if (read_row(db, PROFILEDB_ITEMS, hash, INDEX_HASH, &value, &row) &&
        row.state != INDEX_INCOMPLETE && !row.is_original &&
        item_has_part(&from, MANIFEST)) {
        const struct stored to = {
            db, key, hash, SHELF_BASES, profiledb_batch_new(), NULL};

        item_copy_key_of_row(&row, key);
        item_copy_all(&from, &to);
        item_put_since(&to, clock_wall_ms());
        profiledb_submit(db, to.batch);
    }
    free(value);
    item_forget(db, hash);
}

static void expire(void *db, const struct profiledb_row *since)
{
    struct unpack u = {since->value, since->size, false};
    uint8_t key[KEY] = {ROW}, *value;
    struct index_row row;

    if (since->key_size != KEY ||
        (int64_t)unpack_number(&u) > clock_wall_ms() - KEEP_MS) {
        return;
    }
    memcpy(key + 1, since->key + 1, ITEM_COPY_KEY);
    if (read_row(db, PROFILEDB_COPIES, key, KEY, &value, &row) &&
        place_look(db, row.directory, row.file_name, NULL, NULL) ==
            PLACE_MISSING) {
        drop(db, key + 1);
    }
    free(value);
}

void item_base_expire(struct profiledb *db)
{
    const uint8_t prefix = SINCE;

    (void)profiledb_each(db, PROFILEDB_COPIES, &prefix, 1, expire, db);
}
