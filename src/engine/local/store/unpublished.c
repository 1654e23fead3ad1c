/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/local/store/unpublished.h"

#include <stdatomic.h>
#include <stdlib.h>
#include <string.h>

#include "engine/local/disk/crc32c.h"
#include "engine/local/index/metarow.h"
#include "engine/local/index/pack.h"
#include "util/err.h"
#include "util/map.h"
#include "util/mem.h"

#define KEY_PREFIX "unlisted file %s/"

/* A file that is saved by a rename, and has no neighbours, departs with each
 * save. This limits the rows that one path can leave behind. */
enum { DEPARTURES_MAX = 256 };

/* Counts the changes to these rows. It rises after each one is visible. */
static atomic_uint_fast64_t changes;

static char *key_of(const struct unpublished_file *f)
{
    const uint32_t sum = crc32c(0, &f->mtime_ns, sizeof f->mtime_ns);

    return f->state == UNPUBLISHED_DEPARTED
               ? mem_printf("%s//%u", f->path, (unsigned)(sum % DEPARTURES_MAX))
               : mem_strdup(f->path);
}

static char *row_key(const struct unpublished *u,
                     const struct unpublished_file *f)
{
    char *own = key_of(f), *key = mem_printf("%s%s", u->prefix, own);

    free(own);
    return key;
}

static void free_file(void *file)
{
    struct unpublished_file *f = file;

    if (f != NULL) {
        buf_close(&f->own);
        buf_close(&f->neighbours);
        free(f->path);
        free(f);
    }
}

struct unpublished_file *unpublished_add(struct unpublished *u,
                                         const char *path, uint64_t size,
                                         int64_t mtime_ns)
{
    struct unpublished_file *f = mem_alloc(sizeof *f);

    *f = (struct unpublished_file){
        .path = mem_strdup(path), .size = size, .mtime_ns = mtime_ns};
    buf_init(&f->own, PACK_MAX);
    buf_init(&f->neighbours, PACK_MAX);
    free_file(map_put_text(u->files, path, f));
    return f;
}

static void unpack_sample(struct unpack *value, struct buf *out)
{
    size_t size = 0;
    const uint8_t *bytes = unpack_bytes(value, &size);

    (void)buf_append(out, bytes, size);
}

/* A damaged row still keeps its path private. */
static void on_row(void *unpublished, const struct profiledb_row *row)
{
    struct unpublished *u = unpublished;
    const char *key = (const char *)row->key + strlen(u->prefix);
    struct unpack value = {row->value, row->is_damaged ? 0 : row->size, false};
    struct unpublished_file *f;
    char *suffix;

    if (*key != '/') {
        return;
    }
    f = unpublished_add(u, key, 0, 0);
    f->state = (enum unpublished_state)unpack_number(&value);
    f->is_inferred = unpack_number(&value) != 0;
    f->size = unpack_number(&value);
    f->mtime_ns = (int64_t)unpack_number(&value);
    f->directory_mtime_ns = (int64_t)unpack_number(&value);
    unpack_sample(&value, &f->own);
    unpack_sample(&value, &f->neighbours);
    suffix = strstr(f->path, "//");
    if (suffix != NULL) {
        *suffix = '\0';
        f->state = UNPUBLISHED_DEPARTED;
    }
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
    pack_number(&value, f->state);
    pack_number(&value, f->is_inferred);
    pack_number(&value, f->size);
    pack_number(&value, (uint64_t)f->mtime_ns);
    pack_number(&value, (uint64_t)f->directory_mtime_ns);
    pack_bytes(&value, buf_head(&f->own), buf_length(&f->own));
    pack_bytes(&value, buf_head(&f->neighbours), buf_length(&f->neighbours));
    profiledb_put(u->db, PROFILEDB_META, key, strlen(key), buf_head(&value),
                  buf_length(&value));
    atomic_fetch_add(&changes, 1);
    buf_close(&value);
    free(key);
}

bool unpublished_is_stored(const struct unpublished *u,
                           const struct unpublished_file *f)
{
    char *key = row_key(u, f);
    const int rv =
        profiledb_get(u->db, PROFILEDB_META, key, strlen(key), NULL, NULL);

    free(key);
    return rv != P2P_ENOENT;
}

void unpublished_store_departed(const struct unpublished *u,
                                const struct unpublished_file *f)
{
    struct unpublished_file departed = *f;

    departed.state = UNPUBLISHED_DEPARTED;
    unpublished_store(u, &departed);
}

void unpublished_delete_row(const struct unpublished *u,
                            const struct unpublished_file *f)
{
    metarow_set(u->db, row_key(u, f), NULL);
    atomic_fetch_add(&changes, 1);
}

void unpublished_remove(struct unpublished *u, struct unpublished_file *f)
{
    char *key = key_of(f);

    unpublished_delete_row(u, f);
    free_file(map_remove_text(u->files, key));
    free(key);
}

void unpublished_forget(struct profiledb *db, const char *group,
                        const char *path)
{
    metarow_set(db, mem_printf(KEY_PREFIX "%s", group, path), NULL);
    atomic_fetch_add(&changes, 1);
}
