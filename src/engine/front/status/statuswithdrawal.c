/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/front/status/statuswithdrawal.h"

#include <stdlib.h>

#include "engine/core/state/core.h"
#include "engine/group/catalog/catalog.h"
#include "engine/local/index/index.h"
#include "engine/local/update/masschange.h"
#include "engine/sync/follow/follow_status.h"
#include "engine/sync/transfer/filelist.h"
#include "msgq/status.h"
#include "util/clock.h"
#include "util/intl.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/spelling.h"
#include "util/text.h"

struct withdrawn_file {
    const struct index_row *row;
    int64_t time;
};

struct map *statuswithdrawal_scan(struct core *c, struct map *before)
{
    const int64_t now = before != NULL ? clock_wall() : 0;
    struct map *times = map_new();
    const struct index_row *row;
    size_t cursor = 0;

    while ((row = index_next(c->index, NULL, &cursor)) != NULL) {
        if (row->is_withdrawn && row->wish != INDEX_NEWEST &&
            !row->is_directory && row->state == INDEX_COMPLETE) {
            const int64_t *known =
                before != NULL ? map_get(before, row->copy, INDEX_HASH) : NULL;

            free(map_put(times, row->copy, INDEX_HASH,
                         mem_dup(known != NULL ? known : &now, sizeof now)));
        }
    }
    map_free(before, free);
    return times;
}

bool statuswithdrawal_is_back(struct core *c, const char *group,
                              const char *name)
{
    const struct catalog *k = filelist_loaded(c->files, group);

    return k != NULL && name != NULL && catalog_named(k, name) != NULL;
}

/* The old files that were withdrawn lately. `out` has room for all `times`. */
static size_t find_old(struct core *c, const struct map *times,
                       const char *group, struct withdrawn_file *out)
{
    const int64_t expired = clock_wall() - MASSCHANGE_NOTE_S;
    const struct index_row *row;
    size_t cursor = 0, count = 0;

    while (count < map_count(times) &&
           (row = index_next(c->index, group, &cursor)) != NULL) {
        const int64_t *time =
            row->is_withdrawn ? map_get(times, row->copy, INDEX_HASH) : NULL;

        if (time != NULL && *time > expired &&
            masschange_is_old(row->stamp.mtime_ns / 1000000000, *time) &&
            follow_status_covers(c, row) &&
            !statuswithdrawal_is_back(c, group, row->name)) {
            out[count++] = (struct withdrawn_file){row, *time};
        }
    }
    return count;
}

/* A renamed file comes again as a later item of the same size and date. Returns
 * how many `files` are left. */
static size_t drop_renamed(struct core *c, const char *group,
                           struct withdrawn_file *files, size_t count)
{
    struct map *listed = map_new();
    struct index_row *row;
    size_t cursor = 0, left = 0;

    while ((row = index_next(c->index, group, &cursor)) != NULL) {
        const struct mass_identity key = {row->size, row->stamp.mtime_ns};
        const struct index_row *twin = map_get(listed, &key, sizeof key);

        if (!row->is_withdrawn &&
            (twin == NULL || twin->serial < row->serial)) {
            (void)map_put(listed, &key, sizeof key, row);
        }
    }
    for (size_t i = 0; i < count; i++) {
        const struct index_row *old = files[i].row;
        const struct mass_identity key = {old->size, old->stamp.mtime_ns};
        const struct index_row *twin = map_get(listed, &key, sizeof key);

        if (twin == NULL || (int64_t)twin->serial <= old->finished) {
            files[left++] = files[i];
        }
    }
    map_free(listed, NULL);
    return left;
}

static int by_time(const void *left, const void *right)
{
    const struct withdrawn_file *a = left, *b = right;

    if (a->time != b->time) {
        return a->time < b->time ? -1 : 1;
    }
    return text_compare(a->row->name, b->row->name);
}

/* The key is the first time, so that a dismissal hides no later loss. */
static void add_note(const struct withdrawn_file *first, unsigned count,
                     struct rows *list)
{
    char *key = mem_printf(STATUS_WITHDRAWN " %lld", (long long)first->time);
    char *name = spelling_shown(first->row->name);
    char *some = status_first_of(name, count);

    status_add(list, (struct status_entry){
                         .kind = STATUS_FILES_LOST,
                         .key = key,
                         .group = first->row->group,
                         .name = first->row->name,
                         .cause = STATUS_WITHDRAWN,
                         .count = count / MASSCHANGE_MANY,
                         .message = mem_printf(
                             _("Many old files have left the list of %s: %s. "
                               "Your copies stay, and may be the last ones."),
                             first->row->group, some)});
    free(some);
    free(name);
    free(key);
}

void statuswithdrawal_add(struct core *c, const struct map *times,
                          const char *group, struct rows *list)
{
    struct withdrawn_file *files =
        mem_calloc(map_count(times) + 1, sizeof *files);
    size_t count = find_old(c, times, group, files), end;

    count = count >= MASSCHANGE_MANY ? drop_renamed(c, group, files, count) : 0;
    qsort(files, count, sizeof *files, by_time);
    /* Only the last day with many is told. */
    for (end = count; end >= MASSCHANGE_MANY; end--) {
        size_t begin = end;

        while (begin > 0 && files[end - 1].time - files[begin - 1].time <=
                                MASSCHANGE_DAY_S) {
            begin--;
        }
        if (end - begin >= MASSCHANGE_MANY) {
            add_note(&files[begin], (unsigned)(end - begin), list);
            break;
        }
    }
    free(files);
}
