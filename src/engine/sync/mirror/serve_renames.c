/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/mirror/serve_renames.h"

#include <stdlib.h>

#include "engine/core/state/core.h"
#include "engine/local/index/index.h"
#include "engine/local/index/metarow.h"
#include "engine/local/profile/profile.h"
#include "engine/local/scan/renamed_item.h"
#include "engine/sync/mirror/mirror_parts.h"
#include "trust/listing.h"
#include "util/hex.h"
#include "util/map.h"
#include "util/mem.h"

struct rename_key {
    uint64_t size;
    int64_t mtime_ns;
};

/* A scanned file that is new or changed. */
struct arrival {
    const char *path;
    struct arrival *next; /* with the same key */
};

static char *moved_key(const uint8_t hash[INDEX_HASH])
{
    char hex[2 * INDEX_HASH + 1];

    hex_encode(hash, INDEX_HASH, hex);
    return mem_printf("served file moved %s", hex);
}

bool serve_renames_has(const struct mirror *s, const uint8_t hash[32])
{
    return metarow_has(profile_db(s->core->profile), moved_key(hash));
}

void serve_renames_forget(const struct mirror *s, const uint8_t hash[32])
{
    if (serve_renames_has(s, hash)) {
        metarow_set(profile_db(s->core->profile), moved_key(hash), NULL);
    }
}

void serve_renames_note(struct mirror *s, const struct index_row *row,
                        const char *path)
{
    if (row->size > 0) {
        free(map_put(s->changed_rows, row->hash, INDEX_HASH, mem_strdup(path)));
    }
}

/* Returns a map from keys to lists of arrivals. These are stored in `slots`,
 * which has an entry for each scanned file. */
static struct map *collect_arrivals(const struct mirror *s,
                                    struct arrival *slots)
{
    const struct dirscan *found = s->plan.found;
    struct map *keys = map_new();

    for (size_t i = 0; i < found->file_count; i++) {
        const struct dirscan_file *f = &found->files[i];
        const struct rename_key key = {f->stamp.size, f->stamp.mtime_ns};

        if (map_get_text(s->steps, f->path) != NULL ||
            map_get_text(s->held, f->path) != NULL) {
            slots[i].path = f->path;
            slots[i].next = map_put(keys, &key, sizeof key, &slots[i]);
        }
    }
    return keys;
}

static bool has_moved(const struct mirror *s, const struct index_row *row,
                      const char *path, const struct map *arrivals)
{
    const struct rename_key key = {row->size, row->stamp.mtime_ns};
    const struct arrival *arrival = map_get(arrivals, &key, sizeof key);
    const struct dirscan_file *now;

    while (arrival != NULL && renamed_item_is_backup(arrival->path, path)) {
        arrival = arrival->next;
    }
    if (arrival == NULL) {
        return false;
    }
    /* An edit that kept size and mtime would match itself. */
    now = dirscan_find(s->plan.found, path);
    return now == NULL || now->stamp.size != key.size ||
           now->stamp.mtime_ns != key.mtime_ns;
}

void serve_renames_report(struct mirror *s)
{
    struct core *c = s->core;
    struct arrival *slots;
    struct map *arrivals;
    const void *hash;
    const char *path;
    size_t cursor = 0;

    if (map_count(s->changed_rows) == 0) {
        return;
    }
    slots = mem_calloc(s->plan.found->file_count + 1, sizeof *slots);
    arrivals = collect_arrivals(s, slots);
    while ((path = map_next(s->changed_rows, &cursor, &hash, NULL)) != NULL) {
        const struct index_row *row = index_get(c->index, hash);
        struct listing l;

        if (row == NULL || !has_moved(s, row, path, arrivals)) {
            continue;
        }
        metarow_set(profile_db(c->profile), moved_key(row->hash), "1");
        if (c->on_served_moved != NULL) {
            indexrow_listing(row, &l);
            c->on_served_moved(c, &l);
        }
    }
    map_free(arrivals, NULL);
    free(slots);
    map_free(s->changed_rows, free);
    s->changed_rows = map_new();
}
