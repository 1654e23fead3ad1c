/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/upgrade/oldserved.h"

#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "engine/local/index/profiledb.h"
#include "engine/local/profile/profile.h"
#include "engine/local/store/item.h"
#include "engine/local/store/storage_stamp.h"
#include "engine/local/store/unpublished.h"
#include "engine/upgrade/upgrade_step.h"
#include "util/map.h"
#include "util/mem.h"

struct served_conversion {
    struct profiledb *db;
    bool has_failed;
    /* Of the present directory. */
    const char *group, *directory;
    size_t prefix_size;
    struct map *withdrawn; /* a set of absolute paths, which are its values */
};

static void add_withdrawn(void *conversion, const struct profiledb_row *row)
{
    struct served_conversion *v = conversion;
    char *path =
        mem_join(v->directory, (const char *)row->key + v->prefix_size);

    free(map_put_text(v->withdrawn, path, path));
}

/* The record of a withdrawal outlasts the file's return to the group. */
static void drop_published(void *conversion, const struct index_row *row)
{
    struct served_conversion *v = conversion;
    char *path = mem_join(row->directory, row->file_name);

    if (strcmp(row->group, v->group) == 0) {
        free(map_remove_text(v->withdrawn, path));
    }
    free(path);
}

/* A file on a disk that is away is stored too; a scan tells if it is gone. */
static void store_withdrawn(const struct served_conversion *v)
{
    struct unpublished *u = unpublished_load(v->db, v->group);
    const char *path;
    size_t cursor = 0;

    while ((path = map_next(v->withdrawn, &cursor, NULL, NULL)) != NULL) {
        struct storage_stamp stamp = {0};
        struct stat status;

        if (lstat(path, &status) == 0) {
            storage_make_stamp(&status, &stamp);
        }
        unpublished_store(u,
                          unpublished_add(u, path, stamp.size, stamp.mtime_ns));
    }
    unpublished_free(u);
}

/* The key is user id, group and directory, with a NUL between them. */
static bool read_key(struct served_conversion *v,
                     const struct profiledb_row *row)
{
    const char *user = (const char *)row->key, *end = user + row->key_size;

    v->group = user + strlen(user) + 1;
    if (row->is_damaged || v->group >= end) {
        return false;
    }
    v->directory = v->group + strlen(v->group) + 1;
    return v->directory < end && v->directory[0] == '/';
}

static void convert_directory(void *conversion, const struct profiledb_row *row)
{
    struct served_conversion *v = conversion;
    char *real, *prefix;

    if (!read_key(v, row)) { /* the engine reports it */
        return;
    }
    real = realpath(v->directory, NULL);
    prefix = mem_printf("original %s/", real != NULL ? real : v->directory);
    v->prefix_size = strlen(prefix);
    v->withdrawn = map_new();
    v->has_failed |= profiledb_each(v->db, PROFILEDB_META, prefix,
                                    v->prefix_size, add_withdrawn, v) < 0;
    if (map_count(v->withdrawn) > 0) {
        v->has_failed |= item_each_row(v->db, drop_published, v, NULL) < 0;
    }
    if (!v->has_failed) {
        store_withdrawn(v);
    }
    map_free(v->withdrawn, free);
    free(prefix);
    free(real);
}

int oldserved_convert(struct profile *p, struct err *e)
{
    struct served_conversion v = {.db = profile_db(p)};
    const int rv =
        profiledb_each(v.db, PROFILEDB_SERVED, NULL, 0, convert_directory, &v);

    return rv < 0 || v.has_failed ? upgrade_step_unreadable(v.db, e) : 0;
}
