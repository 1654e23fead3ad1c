/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/local/store/item_base.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

#include "engine/local/disk/xattr_tag.h"
#include "engine/local/index/indexrow.h"
#include "engine/local/index/pack.h"
#include "engine/local/index/profiledb.h"
#include "engine/local/store/item.h"
#include "engine/local/store/item_internal.h"
#include "engine/local/store/itemrow.h"
#include "engine/local/store/place.h"
#include "util/clock.h"
#include "util/err.h"
#include "wire/manifest.h"

enum { KEY = 1 + ITEM_COPY_KEY };
#define KEEP_MS (INT64_C(30) * 86400 * 1000)

struct base_walk {
    struct profiledb *db;
    const uint8_t *own; /* key of the copy to skip */
    item_base_cb found;
    void *arg;
};

void item_copy_key(const struct item_record *r, uint8_t out[ITEM_COPY_KEY])
{
    struct index_row row;

    itemrow_of(r, &row);
    indexrow_copy_key(&row, out);
}

void item_mark(const struct item_record *r, struct xattr_tag *out)
{
    memcpy(out->version, r->manifest->hash, sizeof out->version);
    xattr_tag_item(r->listing.group, r->listing.by, r->name, out->item);
}

static int load(struct profiledb *db, const uint8_t key[ITEM_COPY_KEY],
                struct unpack since, struct item_record **out)
{
    struct stored s = {.db = db, .shelf = SHELF_BASES};
    const uint8_t *hash;
    size_t size;

    (void)unpack_number(&since);
    hash = unpack_bytes(&since, &size);
    if (size != MANIFEST_HASH) {
        return P2P_EVERIFY;
    }
    memcpy(s.key.hash, hash, MANIFEST_HASH);
    memcpy(s.key.copy, key, ITEM_COPY_KEY);
    return item_get_all(s, NULL, out, NULL);
}

/* A damaged base counts as missing, because the files can be recognised again
 * by their content. */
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
        xattr_tag_item(r->listing.group, r->listing.by, r->name, key + 1);
    }
    (void)profiledb_each(db, PROFILEDB_COPIES, key, 1 + XATTR_TAG_ITEM, visit,
                         &w);
}

void item_base_each_of_all(struct profiledb *db, item_base_cb found, void *arg)
{
    const uint8_t key[KEY] = {SINCE};
    struct base_walk w = {db, key + 1, found, arg};

    (void)profiledb_each(db, PROFILEDB_COPIES, key, 1, visit, &w);
}

static void visit_further(void *arg, const struct profiledb_row *stored)
{
    const struct base_walk *w = arg;
    struct item_record *r;
    struct index_row row;

    if (!stored->is_damaged && stored->key_size == ITEM_COPY_KEY &&
        indexrow_decode(stored->key, stored->value, stored->size, &row) &&
        row.role == INDEX_FURTHER && item_load(w->db, row.key, &r, NULL) == 0) {
        w->found(w->arg, r);
    }
}

void item_each_further(struct profiledb *db, const struct item_record *r,
                       item_base_cb found, void *arg)
{
    struct base_walk w = {db, NULL, found, arg};
    uint8_t item[XATTR_TAG_ITEM];

    xattr_tag_item(r->listing.group, r->listing.by, r->name, item);
    (void)profiledb_each(db, PROFILEDB_ITEMS, item, sizeof item, visit_further,
                         &w);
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
    uint8_t prefix[1 + XATTR_TAG_ITEM] = {SINCE};
    struct base_match m = {.hash = hash};

    xattr_tag_item(item->group, item->by, item->name, prefix + 1);
    (void)profiledb_each(db, PROFILEDB_COPIES, prefix, sizeof prefix,
                         match_version, &m);
    memcpy(copy, m.copy, ITEM_COPY_KEY);
    return m.is_found;
}

static void put(struct profiledb *db, struct profiledb_batch *batch,
                const struct item_record *base)
{
    struct stored s = {db, item_key(base), SHELF_BASES, batch, NULL};

    item_copy_key(base, s.key.copy);
    /* Only too many local names can fail, and these were stored before. */
    (void)item_put_all(&s, base, NULL);
    item_put_since(&s, clock_wall_ms());
}

void item_base_save(struct profiledb *db, const struct item_record *base)
{
    struct profiledb_batch *batch = profiledb_batch_new();

    put(db, batch, base);
    profiledb_submit(db, batch);
}

void item_base_restore(struct profiledb *db, const struct item_record *base,
                       const struct index_row *row)
{
    struct stored s = {db, item_key(base), SHELF_BASES, profiledb_batch_new(),
                       NULL};

    item_drop_all(&s);
    s.shelf = SHELF_ROWS;
    /* Only too many local names can fail, and these were stored before. */
    (void)item_put_all(&s, base, NULL);
    item_commit_version(&s);
    item_save_row(db, row);
}

bool item_base_has_plan(struct profiledb *db, const struct index_row *row)
{
    uint8_t key[KEY] = {[ITEM_COPY_KEY] = ITEM_PLAN};

    indexrow_copy_key(row, key);
    if (profiledb_get(db, PROFILEDB_PLANS, key, KEY, NULL, NULL) == 0) {
        return true;
    }
    key[ITEM_COPY_KEY] = ITEM_PLAN_DONE;
    return profiledb_get(db, PROFILEDB_PLANS, key, KEY, NULL, NULL) == 0;
}

void item_base_copy_plans(struct profiledb *db, const struct item_record *from,
                          const struct item_record *to)
{
    static const uint8_t rows[] = {ITEM_PLAN, ITEM_PLAN_DONE};

    for (size_t i = 0; i < sizeof rows; i++) {
        uint8_t key[KEY] = {[ITEM_COPY_KEY] = rows[i]}, *value = NULL;
        size_t size;

        item_copy_key(from, key);
        if (profiledb_get(db, PROFILEDB_PLANS, key, KEY, &value, &size) == 0) {
            item_copy_key(to, key);
            profiledb_put(db, PROFILEDB_PLANS, key, KEY, value, size);
        }
        free(value);
    }
}

static void drop(struct profiledb *db, const uint8_t copy[ITEM_COPY_KEY])
{
    struct stored s = {
        .db = db, .shelf = SHELF_BASES, .batch = profiledb_batch_new()};
    uint8_t key[KEY];

    memcpy(s.key.copy, copy, ITEM_COPY_KEY);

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
    struct stored s = {
        .db = db, .key = item_key(r), .batch = profiledb_batch_new()};
    int rv = 0;

    if (previous != NULL && previous->complete) {
        put(db, s.batch, previous);
    }
    if (previous != NULL && item_is_one_version(previous, r)) {
        item_put_changes(&s, r);
    } else {
        rv = item_put_all(&s, r, e);
    }
    if (rv < 0) {
        profiledb_batch_free(s.batch);
        return rv;
    }
    item_commit_version(&s);
    return 0;
}

/* The stored parts are copied without loading the record, to avoid parsing the
 * manifest. */
void item_forget_row(struct profiledb *db, struct index_key key)
{
    const struct stored from = {.db = db, .key = key};
    struct index_row row;
    uint8_t *value = item_get_row(&from, &row);

    if (value != NULL && row.state != INDEX_INCOMPLETE && !row.is_original &&
        item_has_part(&from, MANIFEST)) {
        const struct stored to = {db, key, SHELF_BASES, profiledb_batch_new(),
                                  NULL};

        item_copy_all(&from, &to);
        item_put_since(&to, clock_wall_ms());
        (void)item_commit(&to);
    }
    free(value);
    item_forget(db, key);
}

static void expire(void *db, const struct profiledb_row *since)
{
    struct unpack u = {since->value, since->size, false};
    struct stored s = {.db = db, .shelf = SHELF_BASES};
    uint8_t *value;
    struct index_row row;

    if (since->key_size != KEY ||
        (int64_t)unpack_number(&u) > clock_wall_ms() - KEEP_MS) {
        return;
    }
    memcpy(s.key.copy, since->key + 1, ITEM_COPY_KEY);
    value = item_get_row(&s, &row);
    if (value != NULL && place_look(db, row.directory, row.file_name, NULL,
                                    NULL) == PLACE_MISSING) {
        drop(db, s.key.copy);
    }
    free(value);
}

void item_base_expire(struct profiledb *db)
{
    const uint8_t prefix = SINCE;

    (void)profiledb_each(db, PROFILEDB_COPIES, &prefix, 1, expire, db);
}

struct copy_row_key item_base_row_key(const char *prefix,
                                      const uint8_t copy[ITEM_COPY_KEY])
{
    const size_t size = strlen(prefix) + 1;
    struct copy_row_key key = {.size = size + ITEM_COPY_KEY};

    assert(key.size <= sizeof key.bytes);
    memcpy(key.bytes, prefix, size);
    memcpy(key.bytes + size, copy, ITEM_COPY_KEY);
    return key;
}

/* In the table meta; marks a copy as having lost the main role. */
#define DEMOTION_PREFIX "was main"

void item_base_note_demotion(struct profiledb *db,
                             const uint8_t copy[ITEM_COPY_KEY])
{
    const struct copy_row_key key = item_base_row_key(DEMOTION_PREFIX, copy);

    profiledb_put(db, PROFILEDB_META, key.bytes, key.size, "", 0);
}

bool item_base_was_main(struct profiledb *db, const uint8_t copy[ITEM_COPY_KEY])
{
    const struct copy_row_key key = item_base_row_key(DEMOTION_PREFIX, copy);

    return profiledb_get(db, PROFILEDB_META, key.bytes, key.size, NULL, NULL) ==
           0;
}
