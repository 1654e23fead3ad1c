/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/local/store/unpublished.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "engine/local/index/metarow.h"
#include "engine/local/store/storage_stamp.h"
#include "util/map.h"
#include "util/mem.h"

struct unpublished {
    struct profiledb *db;
    char *prefix;
    struct map *by_path;     /* owns the files */
    struct map *by_identity; /* identity_of() -> the last file that had it */
    int code;
};

static char *identity_of(const char *path, uint64_t size, int64_t mtime_ns)
{
    return mem_printf("%" PRIu64 " %" PRId64 " %s", size, mtime_ns,
                      strrchr(path, '/') + 1);
}

static void drop(struct unpublished *u, const char *path)
{
    struct unpublished_file *f = map_remove_text(u->by_path, path);
    char *identity;

    if (f == NULL) {
        return;
    }
    identity = identity_of(f->path, f->size, f->mtime_ns);
    if (map_get_text(u->by_identity, identity) == f) {
        (void)map_remove_text(u->by_identity, identity);
    }
    free(identity);
    free(f);
}

static void add(struct unpublished *u, const char *path, uint64_t size,
                int64_t mtime_ns, uint64_t directory)
{
    struct unpublished_file *f = mem_calloc(1, sizeof *f + strlen(path) + 1);
    char *identity = identity_of(path, size, mtime_ns);

    f->size = size;
    f->mtime_ns = mtime_ns;
    f->directory = directory;
    memcpy(f->path, path, strlen(path));
    drop(u, f->path);
    (void)map_put_text(u->by_path, f->path, f);
    (void)map_put_text(u->by_identity, identity, f);
    free(identity);
}

/* A damaged value costs only the stamp. */
static void on_row(void *unpublished, const struct profiledb_row *row)
{
    struct unpublished *u = unpublished;
    const char *path = (const char *)row->key + strlen(u->prefix);
    char *rest;
    const uint64_t size =
        strtoull(row->is_damaged ? "" : (const char *)row->value, &rest, 10);
    const int64_t mtime_ns = strtoll(rest, &rest, 10);

    if (*path == '/') {
        add(u, path, size, mtime_ns, strtoull(rest, NULL, 10));
    }
}

struct unpublished *unpublished_load(struct profiledb *db, const char *group)
{
    struct unpublished *u = mem_alloc(sizeof *u);

    *u = (struct unpublished){db, mem_printf("unpublished %s/", group),
                              map_new(), map_new(), 0};
    u->code = profiledb_each(db, PROFILEDB_META, u->prefix, strlen(u->prefix),
                             on_row, u);
    return u;
}

void unpublished_free(struct unpublished *u)
{
    if (u != NULL) {
        map_free(u->by_identity, NULL);
        map_free(u->by_path, free);
        free(u->prefix);
        free(u);
    }
}

int unpublished_check(const struct unpublished *u)
{
    return u->code;
}

void unpublished_put(struct unpublished *u, const char *path,
                     const struct storage_stamp *stamp, uint64_t directory)
{
    const struct unpublished_file *f = map_get_text(u->by_path, path);
    char *value;

    if (f != NULL && f->size == stamp->size && f->mtime_ns == stamp->mtime_ns &&
        f->directory == directory) {
        return;
    }
    value = mem_printf("%" PRIu64 " %" PRId64 " %" PRIu64, stamp->size,
                       stamp->mtime_ns, directory);
    metarow_set(u->db, mem_printf("%s%s", u->prefix, path), value);
    add(u, path, stamp->size, stamp->mtime_ns, directory);
    free(value);
}

void unpublished_remove(struct unpublished *u, const char *path)
{
    if (map_get_text(u->by_path, path) != NULL) {
        metarow_set(u->db, mem_printf("%s%s", u->prefix, path), NULL);
        drop(u, path);
    }
}

void unpublished_forget(struct profiledb *db, const char *group,
                        const char *path)
{
    struct unpublished *u = unpublished_load(db, group);

    unpublished_remove(u, path);
    unpublished_free(u);
}

bool unpublished_has(const struct unpublished *u, const char *path,
                     const struct storage_stamp *stamp)
{
    char *identity;
    bool has = map_get_text(u->by_path, path) != NULL;

    if (has || stamp == NULL || map_count(u->by_identity) == 0) {
        return has;
    }
    identity = identity_of(path, stamp->size, stamp->mtime_ns);
    has = map_get_text(u->by_identity, identity) != NULL;
    free(identity);
    return has;
}

struct unpublished_file *unpublished_find(const struct unpublished *u,
                                          const char *path)
{
    return map_get_text(u->by_path, path);
}

const struct unpublished_file *
unpublished_find_twin(const struct unpublished *u,
                      const struct unpublished_file *f)
{
    char *identity = identity_of(f->path, f->size, f->mtime_ns);
    const struct unpublished_file *last =
        map_get_text(u->by_identity, identity);

    free(identity);
    return last != f ? last : NULL;
}

struct unpublished_file *unpublished_next(const struct unpublished *u,
                                          size_t *cursor)
{
    return map_next(u->by_path, cursor, NULL, NULL);
}
