/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/local/scan/unchanged.h"

#include <stdlib.h>
#include <string.h>

#include "engine/local/disk/beneath.h"
#include "engine/local/disk/copywatch.h"
#include "engine/local/disk/layout.h"
#include "engine/local/selection/selection.h"
#include "engine/local/store/itemrecord.h"
#include "engine/local/store/storage_stamp.h"
#include "util/bitfield.h"
#include "util/map.h"
#include "util/mem.h"
#include "wire/manifest.h"

enum finding {
    FOUND_OTHER,
    /* The stamp differs but shows no change, as after a remount or in an older
     * profile. */
    FOUND_ALIKE,
    FOUND_EXACT,
};

static uint64_t digest_of(const char *path, const struct storage_stamp *s)
{
    const uint64_t key[2] = {
        siphash((const uint64_t[2]){0}, (const uint8_t *)s, sizeof *s)};

    return siphash(key, (const uint8_t *)path, strlen(path));
}

/* A file with several hard links counts as FOUND_OTHER, since it can be written
 * through a directory that is not watched. */
static enum finding examine(struct copywatch_look *l,
                            struct beneath_cache *cache, const char *path,
                            const struct storage_stamp *hashed)
{
    struct storage_stamp now;
    struct stat status;

    if (!copywatch_enter(l, path) ||
        beneath_stat_next(cache, l->fd, path, &status) < 0 ||
        !S_ISREG(status.st_mode) || status.st_nlink != 1 ||
        status.st_dev != l->device) {
        return FOUND_OTHER;
    }
    storage_make_stamp(&status, &now);
    return memcmp(hashed, &now, sizeof now) == 0                  ? FOUND_EXACT
           : storage_stamp_compare(hashed, &now) != STAMP_CHANGED ? FOUND_ALIKE
                                                                  : FOUND_OTHER;
}

bool unchanged_find(const struct item_record *r, struct bitfield *exact)
{
    const struct manifest *m = r->manifest;
    struct copywatch_look *l =
        m->is_directory && r->stamps != NULL
            ? copywatch_begin(r->directory, r->file_name, m->file_count)
            : NULL;
    struct beneath_cache cache = {0};
    bool is_all = true;
    uint16_t *buckets;

    if (l == NULL) {
        return false;
    }
    buckets = mem_calloc(m->file_count + 1, sizeof *buckets);
    for (size_t i = 0; i < m->file_count; i++) {
        const char *path = layout_source(r->layout, m, i);

        if (choice_has(r->chosen, i)) {
            buckets[i] = (uint16_t)copywatch_bucket(l->buckets, path);
            l->digests[buckets[i]] += digest_of(path, &r->stamps[i]);
        }
    }
    copywatch_recall(l);
    for (uint32_t i = 0; i < m->file_count; i++) {
        enum finding found;

        if (!choice_has(r->chosen, i)) {
            continue;
        }
        found = l->is_known[buckets[i]]
                    ? FOUND_EXACT
                    : examine(l, &cache, layout_source(r->layout, m, i),
                              &r->stamps[i]);
        is_all &= found != FOUND_OTHER;
        if (found != FOUND_EXACT) {
            l->digests[buckets[i]] = 0;
        } else if (exact != NULL) {
            (void)bitfield_set(exact, i);
        }
    }
    beneath_cache_close(&cache);
    copywatch_end(l);
    free(buckets);
    return is_all;
}
