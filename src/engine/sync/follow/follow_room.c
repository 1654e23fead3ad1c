/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/follow/follow_room.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "engine/local/disk/disk.h"
#include "engine/local/disk/diskping.h"
#include "engine/local/disk/mounts.h"
#include "engine/local/index/index.h"
#include "engine/local/index/kept.h"
#include "engine/local/profile/profile.h"
#include "engine/local/trash/trash.h"
#include "util/map.h"
#include "util/mem.h"

/* Interval for measuring kept files, which the user may have deleted. */
enum { RECOUNT_MS = 30000 };

struct kept_recount_job {
    struct profiledb *db;
    uint8_t copy[INDEX_HASH];
    char path[];
};

static void recount_work(void *arg)
{
    const struct kept_recount_job *n = arg;
    struct map *list = map_new();

    if (diskping_answers(n->path, DISKPING_BRIEF) &&
        kept_load(n->db, n->copy, list) == 0) {
        kept_recount(n->db, n->copy, list, n->path);
    }
    map_free(list, free);
}

/* Returns the stored size of a folder's kept files. With `refreshes`, a worker
 * measures them again for a later call. */
static uint64_t count_kept(struct follow_rule *r, const struct index_row *row,
                           bool refreshes)
{
    struct profiledb *db = profile_db(r->all->core->profile);
    const uint64_t bytes = kept_totals(db, row->copy).bytes;

    if (bytes > 0 && refreshes && row->state != INDEX_INCOMPLETE) {
        const size_t size = strlen(row->directory) + strlen(row->file_name) + 2;
        struct kept_recount_job *n = mem_alloc(sizeof *n + size);

        n->db = db;
        memcpy(n->copy, row->copy, INDEX_HASH);
        (void)snprintf(n->path, size, "%s/%s", row->directory, row->file_name);
        disk_submit(r->all->core->port,
                    &(struct disk_job){.work = recount_work,
                                       .done = free,
                                       .drop = free,
                                       .arg = n,
                                       .lane = r->all,
                                       .class = DISK_NORMAL});
    }
    return bytes;
}

/* The item that has ordered the download of `row`, or NULL. For a main copy it
 * may be another rule's. */
static const struct follow_item *find_orderer(struct follow_rule *r,
                                              const struct index_row *row)
{
    struct follow_rule *other;

    if (row->role != INDEX_MAIN) {
        return follow_rule_requesting(r, row->by, row->name);
    }
    TAILQ_FOREACH(other, &r->all->rules, link)
    {
        const struct follow_item *i =
            follow_rule_requesting(other, row->by, row->name);

        if (i != NULL && !i->is_secondary &&
            memcmp(i->hash, row->hash, INDEX_HASH) == 0) {
            return i;
        }
    }
    return NULL;
}

uint64_t follow_room_count(struct follow_rule *r)
{
    const bool refreshes = r->max > 0 && r->recount_ms <= follow_rule_now_ms(r);
    const struct index_row *row;
    size_t cursor = 0;
    uint64_t updates = 0;

    r->used = r->trash =
        trash_size(profile_db(r->all->core->profile), r->directory);
    r->is_counted = true;
    if (refreshes) {
        r->recount_ms = follow_rule_now_ms(r) + RECOUNT_MS;
    }
    while ((row = (r->is_confined ? index_next_copy : index_next)(
                r->all->core->index, r->group, &cursor)) != NULL) {
        if (!row->is_original && (!row->is_away || row->is_unmounted) &&
            mounts_is_below(row->directory, r->directory) &&
            follow_rule_covers(r, row->group_id, row->by, row->name)) {
            const struct follow_item *i = find_orderer(r, row);

            const uint64_t size = i != NULL && row->state < INDEX_COMPLETE
                                      ? i->cost
                                      : row->chosen_size;

            r->used += size;
            r->used += row->is_directory ? count_kept(r, row, refreshes) : 0;
            if (i != NULL && row->state == INDEX_INCOMPLETE &&
                row->pending == NULL) {
                /* The old version still takes space, but has no row. */
                r->used += i->held_size;
            }
            updates += i != NULL && i->is_update ? size : 0;
        }
    }
    return r->used - updates;
}

/* Counting visits all rows of the group, so it is repeated only when the
 * running sum leaves too little room. */
uint64_t follow_room_left(struct follow_rule *r, uint64_t cost)
{
    if (r->max == 0) {
        return UINT64_MAX;
    }
    if (!r->is_counted && cost + r->used > r->max) {
        (void)follow_room_count(r);
    }
    return r->max > r->used ? r->max - r->used : 0;
}

struct eviction {
    struct profiledb *db;
    uint64_t bytes;
    char directory[];
};

static void evict_work(void *arg)
{
    const struct eviction *e = arg;

    trash_make_room(e->db, e->directory, NULL, e->bytes);
}

void follow_room_evict(struct follow_rule *r, uint64_t cost)
{
    struct eviction *e;
    uint64_t needed;

    (void)follow_room_count(r);
    needed = r->used + cost;
    if (needed > r->max && needed - r->max <= r->trash) {
        e = mem_alloc(sizeof *e + strlen(r->directory) + 1);
        e->db = profile_db(r->all->core->profile);
        e->bytes = needed - r->max;
        memcpy(e->directory, r->directory, strlen(r->directory) + 1);
        disk_submit(r->all->core->port,
                    &(struct disk_job){.work = evict_work,
                                       .done = free,
                                       .drop = free,
                                       .arg = e,
                                       .lane = r->all,
                                       .class = DISK_NORMAL});
    }
}
