/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/local/store/unpublished.h"

#include <stdatomic.h>
#include <stdlib.h>
#include <string.h>

#include "engine/local/index/metarow.h"
#include "engine/local/index/pack.h"
#include "util/buf.h"
#include "util/err.h"
#include "util/map.h"
#include "util/mem.h"

#define KEY_PREFIX "unlisted file %s/"

/* Counts the changes to these rows. It rises after each one is visible. */
static atomic_uint_fast64_t changes;

static char *row_key(const struct unpublished *u,
                     const struct unpublished_file *f)
{
    return mem_printf("%s%s", u->prefix, f->path);
}

static void free_file(void *file)
{
    struct unpublished_file *f = file;

    if (f != NULL) {
        free(f->path);
        free(f);
    }
}

struct unpublished_file *unpublished_add(struct unpublished *u,
                                         const char *path, uint64_t size,
                                         int64_t mtime_ns)
{
    struct unpublished_file *f = mem_alloc(sizeof *f);

    *f = (struct unpublished_file){.path = mem_strdup(path),
                                   .is_new = true,
                                   .size = size,
                                   .mtime_ns = mtime_ns};
    free_file(map_put_text(u->files, path, f));
    return f;
}

/* A damaged row still keeps its path private. */
static void on_row(void *unpublished, const struct profiledb_row *row)
{
    struct unpublished *u = unpublished;
    const char *key = (const char *)row->key + strlen(u->prefix);
    struct unpack value = {row->value, row->is_damaged ? 0 : row->size, false};
    struct unpublished_file *f;

    if (*key != '/') {
        return;
    }
    f = unpublished_add(u, key, 0, 0);
    f->was_loaded = true;
    f->is_new = unpack_number(&value) != 0;
    f->is_missing = unpack_number(&value) != 0;
    f->is_inferred = unpack_number(&value) != 0;
    f->size = unpack_number(&value);
    f->mtime_ns = (int64_t)unpack_number(&value);
}

struct unpublished *unpublished_load(struct profiledb *db, const char *group)
{
    struct unpublished *u = mem_alloc(sizeof *u);

    *u = (struct unpublished){.db = db,
                              .prefix = mem_printf(KEY_PREFIX, group),
                              .files = map_new(),
                              .changes = atomic_load(&changes)};
    u->code = profiledb_each(db, PROFILEDB_META, u->prefix, strlen(u->prefix),
                             on_row, u);
    return u;
}

void unpublished_free(struct unpublished *u)
{
    if (u != NULL) {
        map_free(u->files, free_file);
        free(u->prefix);
        free(u);
    }
}

bool unpublished_is_current(const struct unpublished *u)
{
    return u->code == 0 && u->changes == atomic_load(&changes);
}

void unpublished_store(const struct unpublished *u,
                       const struct unpublished_file *f)
{
    char *key = row_key(u, f);
    struct buf value;

    buf_init(&value, PACK_MAX);
    pack_number(&value, f->is_new);
    pack_number(&value, f->is_missing);
    pack_number(&value, f->is_inferred);
    pack_number(&value, f->size);
    pack_number(&value, (uint64_t)f->mtime_ns);
    profiledb_put(u->db, PROFILEDB_META, key, strlen(key), buf_head(&value),
                  buf_length(&value));
    atomic_fetch_add(&changes, 1);
    buf_close(&value);
    free(key);
}

static bool is_stored(const struct unpublished *u,
                      const struct unpublished_file *f)
{
    char *key = row_key(u, f);
    const int rv =
        profiledb_get(u->db, PROFILEDB_META, key, strlen(key), NULL, NULL);

    free(key);
    return rv != P2P_ENOENT;
}

void unpublished_update(const struct unpublished *u,
                        const struct unpublished_file *f,
                        const struct unpublished_file *before)
{
    const bool has_changed =
        f->is_new != before->is_new || f->is_missing != before->is_missing ||
        f->size != before->size || f->mtime_ns != before->mtime_ns;

    if (!f->was_loaded || (has_changed && is_stored(u, f))) {
        unpublished_store(u, f);
    }
}

void unpublished_remove(struct unpublished *u, struct unpublished_file *f)
{
    metarow_set(u->db, row_key(u, f), NULL);
    atomic_fetch_add(&changes, 1);
    free_file(map_remove_text(u->files, f->path));
}

void unpublished_forget(struct profiledb *db, const char *group,
                        const char *path)
{
    metarow_set(db, mem_printf(KEY_PREFIX "%s", group, path), NULL);
    atomic_fetch_add(&changes, 1);
}
