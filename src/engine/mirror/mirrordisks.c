/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/mirror/mirrordisks.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "engine/disk/mounts.h"
#include "engine/index/profiledb.h"
#include "engine/mirror/dirscan.h"
#include "util/map.h"
#include "util/mem.h"

/* In the table meta, the key "disk GROUP TOP//PATH" has the identity in hex. */
struct served_disk {
    char *path;
    uint64_t identity; /* 0: it is no mount point */
    bool is_away;
};

struct mirrordisks {
    struct profiledb *db;
    char *prefix;
    struct served_disk *all;
    size_t count;
};

static struct served_disk *find(const struct mirrordisks *d, const char *path)
{
    for (size_t i = 0; i < d->count; i++) {
        if (strcmp(d->all[i].path, path) == 0) {
            return &d->all[i];
        }
    }
    return NULL;
}

static void add(struct mirrordisks *d, const char *path, uint64_t identity)
{
    d->all = mem_resize(d->all, d->count + 1, sizeof *d->all);
    d->all[d->count++] =
        (struct served_disk){mem_strdup(path), identity, false};
}

static void on_stored(void *arg, const struct profiledb_row *row)
{
    struct mirrordisks *d = arg;

    if (!row->is_damaged) {
        add(d, (const char *)row->key + strlen(d->prefix),
            strtoull((const char *)row->value, NULL, 16));
    }
}

struct mirrordisks *mirrordisks_open(struct profiledb *db, const char *group,
                                     const char *top)
{
    struct mirrordisks *d = mem_calloc(1, sizeof *d);

    d->db = db;
    d->prefix = mem_printf("disk %s %s//", group, top);
    (void)profiledb_each(db, PROFILEDB_META, d->prefix, strlen(d->prefix),
                         on_stored, d);
    return d;
}

void mirrordisks_close(struct mirrordisks *d)
{
    if (d != NULL) {
        for (size_t i = 0; i < d->count; i++) {
            free(d->all[i].path);
        }
        free(d->all);
        free(d->prefix);
        free(d);
    }
}

void mirrordisks_forget(struct mirrordisks *d)
{
    struct profiledb_batch *b = profiledb_batch_new();

    profiledb_batch_delete_prefix(b, d->db, PROFILEDB_META, d->prefix,
                                  strlen(d->prefix));
    profiledb_submit(d->db, b);
}

static void set_identity(const struct mirrordisks *d, struct served_disk *disk,
                         uint64_t identity)
{
    char *key = mem_printf("%s%s", d->prefix, disk->path);
    char *value = mem_printf("%" PRIx64, identity);

    if (identity == 0) {
        profiledb_delete(d->db, PROFILEDB_META, key, strlen(key));
    } else {
        profiledb_put(d->db, PROFILEDB_META, key, strlen(key), value,
                      strlen(value));
    }
    disk->identity = identity;
    free(value);
    free(key);
}

static uint64_t identity_in(const struct dirscan *found, const char *path)
{
    for (size_t i = 0; i < found->mount_count; i++) {
        if (strcmp(found->mounts[i].path, path) == 0) {
            return found->mounts[i].identity;
        }
    }
    return 0;
}

/* A top that is seen for the first time is only doubted when it is empty. */
static bool is_doubtful(const struct served_disk *disk, uint64_t now,
                        const struct dirscan *found)
{
    if (disk->path[0] == '\0' && disk->identity == 0) {
        return found->file_count == 0;
    }
    return now != disk->identity ||
           (now == MOUNTS_ANONYMOUS && (found->is_remounted || disk->is_away));
}

void mirrordisks_update(struct mirrordisks *d, const struct dirscan *found,
                        const struct mirrordisks_ops *ops)
{
    for (size_t i = 0; i < found->mount_count; i++) {
        if (find(d, found->mounts[i].path) == NULL) {
            add(d, found->mounts[i].path, 0);
        }
    }
    for (size_t i = 0; i < d->count; i++) {
        struct served_disk *disk = &d->all[i];
        uint64_t now = identity_in(found, disk->path);
        bool was_away = disk->is_away;

        disk->is_away = is_doubtful(disk, now, found) &&
                        ops->has_lost_all(ops->arg, disk->path);
        if (disk->is_away && !was_away) {
            ops->on_away(ops->arg, disk->path);
        } else if (!disk->is_away && now != disk->identity) {
            set_identity(d, disk, now);
        }
    }
}

static bool is_below(const char *path, const char *top)
{
    return top[0] == '\0' || mounts_is_below(path, top);
}

/* Did the scan pass through this directory, or walk it? */
static bool was_met(const struct dirscan *found, const char *directory)
{
    const void *key;
    size_t cursor = 0, length, own = strlen(directory);

    while (map_next(found->paths, &cursor, &key, &length) != NULL) {
        if (length > own && memcmp(key, directory, own) == 0 &&
            ((const char *)key)[own] == '/') {
            return true;
        }
    }
    return own == 0 || dirscan_covers(found, directory);
}

bool mirrordisks_agree(const struct mirrordisks *d, const struct dirscan *found)
{
    for (size_t i = 0; i < found->mount_count; i++) {
        if (find(d, found->mounts[i].path) == NULL) {
            return false;
        }
    }
    for (size_t i = 0; i < d->count; i++) {
        const struct served_disk *disk = &d->all[i];

        if ((disk->is_away ||
             identity_in(found, disk->path) != disk->identity) &&
            was_met(found, disk->path)) {
            return false;
        }
    }
    return true;
}

bool mirrordisks_is_away(const struct mirrordisks *d, const char *path)
{
    for (size_t i = 0; i < d->count; i++) {
        if (d->all[i].is_away && is_below(path, d->all[i].path)) {
            return true;
        }
    }
    return false;
}
