/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/upgrade/oldpaths.h"

#include <stdlib.h>
#include <string.h>

#include "engine/local/index/pack.h"
#include "engine/local/index/profiledb.h"
#include "engine/local/profile/profile.h"
#include "engine/local/store/item.h"
#include "engine/local/store/item_base.h"
#include "engine/local/store/place.h"
#include "engine/upgrade/upgrade_step.h"
#include "util/buf.h"
#include "util/err.h"
#include "util/mem.h"

struct path_conversion {
    struct profiledb *db;
    enum profiledb_table table; /* whose keys are being converted */
    bool has_failed;
};

static bool has_row(struct profiledb *db, const uint8_t copy[INDEX_HASH])
{
    return profiledb_get(db, PROFILEDB_ITEMS, copy, INDEX_HASH, NULL, NULL) !=
           P2P_ENOENT;
}

/* A second row of the same place is left to step_duplicate_join(). */
static int move_row(struct profiledb *db, struct index_key old,
                    const struct index_row *row)
{
    struct item_record *r = NULL;
    int rv = 0;

    if (!index_key_equal(&old, &row->key)) {
        rv =
            has_row(db, row->copy) ? P2P_EEXIST : item_move(db, old, row->copy);
    }
    rv = rv == 0 ? item_load(db, row->key, &r, NULL) : rv;
    if (rv == 0) {
        mem_set_string(&r->directory, row->directory);
        item_update(db, r);
        item_save_row(db, row);
    }
    item_record_free(r);
    return rv;
}

/* The path of an original was resolved when it was shared. */
static void convert_row(void *conversion, const struct index_row *stored)
{
    struct path_conversion *v = conversion;
    char *directory = mem_strdup(stored->directory);
    struct index_row row = *stored;

    if (!row.is_original && place_resolve_parents(&directory)) {
        row.directory = directory;
        indexrow_copy_key(&row, row.copy);
        v->has_failed |= move_row(v->db, stored->key, &row) == P2P_EIO;
    }
    free(directory);
}

/* A base stays with a row that has not moved. */
static void convert_base(void *conversion, struct item_record *base)
{
    const struct path_conversion *v = conversion;
    struct item_record *moved = item_record_copy(base);

    if (place_resolve_parents(&moved->directory) &&
        !has_row(v->db, base->copy)) {
        item_set_key(moved);
        item_base_save(v->db, moved);
        item_base_copy_plans(v->db, base, moved);
        item_base_drop(v->db, base);
    }
    item_record_free(moved);
    item_record_free(base);
}

/* Keys like "top PATH" and "mount PATH" say who owns a place, and its disk. */
static void convert_key(void *conversion, const struct profiledb_row *row)
{
    const struct path_conversion *v = conversion;
    const char *old = (const char *)row->key, *blank = strchr(old, ' ');
    char *path = blank != NULL ? mem_strdup(blank + 1) : NULL;

    if (!row->is_damaged && place_resolve_parents(&path)) {
        char *key = mem_printf("%.*s %s", (int)(blank - old), old, path);

        profiledb_put(v->db, v->table, key, strlen(key), row->value, row->size);
        profiledb_delete(v->db, v->table, old, row->key_size);
        free(key);
    }
    free(path);
}

static void convert_keys(struct path_conversion *v, enum profiledb_table table,
                         const char *prefix)
{
    v->table = table;
    v->has_failed |= profiledb_each(v->db, table, prefix, strlen(prefix),
                                    convert_key, v) < 0;
}

int oldpaths_convert(struct profile *p, struct err *e)
{
    struct path_conversion v = {.db = profile_db(p)};
    const int rv = item_each_row(v.db, convert_row, &v, e);

    if (rv < 0) {
        return rv;
    }
    item_base_each_of_all(v.db, convert_base, &v);
    convert_keys(&v, PROFILEDB_FOLLOWS, "");
    convert_keys(&v, PROFILEDB_META, "mount ");
    return v.has_failed ? upgrade_step_unreadable(v.db, e) : 0;
}

/* A row of the trash begins with the path of its copy. */
static void convert_bin(void *db, const struct profiledb_row *row)
{
    struct unpack u = {.at = row->value, .left = row->size};
    char *home = mem_strdup(unpack_text(&u));

    if (!row->is_damaged && place_resolve_parents(&home)) {
        struct buf value;

        buf_init(&value, PACK_MAX);
        pack_text(&value, home);
        (void)buf_append(&value, u.at, u.left);
        profiledb_put(db, PROFILEDB_TRASH, row->key, row->key_size,
                      buf_head(&value), buf_length(&value));
        buf_close(&value);
    }
    free(home);
}

int oldpaths_convert_trash(struct profile *p, struct err *e)
{
    struct profiledb *db = profile_db(p);
    const int rv =
        profiledb_each(db, PROFILEDB_TRASH, NULL, 0, convert_bin, db);

    return rv < 0 ? upgrade_step_unreadable(db, e) : 0;
}
