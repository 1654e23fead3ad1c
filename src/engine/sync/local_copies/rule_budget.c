/* SPDX-License-Identifier: MIT */
/* rule_budget: the space that a rule's downloads take, and what --max still
 * leaves. */
#include "config.h"

#include <stdio.h>
#include <string.h>

#include "engine/core/state/core.h"
#include "engine/local/disk/disk.h"
#include "engine/local/disk/diskping.h"
#include "engine/local/disk/mounts.h"
#include "engine/local/index/index.h"
#include "engine/local/index/kept.h"
#include "engine/local/profile/profile.h"
#include "engine/local/trash/trash.h"
#include "engine/sync/local_copies/local_copies.h"
#include "engine/sync/local_copies/plan_facts.h"
#include "engine/sync/local_copies/request_queue.h"
#include "engine/sync/local_copies/rule_terms.h"
#include "engine/sync/placement/rule_place.h"
#include "net/loop.h"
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
static uint64_t count_kept(struct core *c, const struct index_row *row,
                           bool refreshes)
{
    struct profiledb *db = profile_db(c->profile);
    const uint64_t bytes = kept_totals(db, row->copy).bytes;

    if (bytes > 0 && refreshes && row->state != INDEX_INCOMPLETE) {
        const size_t size = strlen(row->directory) + strlen(row->file_name) + 2;
        struct kept_recount_job *n = mem_alloc(sizeof *n + size);

        n->db = db;
        memcpy(n->copy, row->copy, INDEX_HASH);
        (void)snprintf(n->path, size, "%s/%s", row->directory, row->file_name);
        disk_submit(c->port, &(struct disk_job){.work = recount_work,
                                                .done = free,
                                                .drop = free,
                                                .arg = n,
                                                .lane = rule_place_lane,
                                                .class = DISK_NORMAL});
    }
    return bytes;
}

/* Returns the rules' requests whose cost counts for `terms`, by their hashes:
 * its own, and the others' for main copies. */
static struct map *list_demands(struct local_copies *all,
                                const struct rule_terms *terms)
{
    struct map *demands = map_new();
    struct open_request *o;

    for (int list = 0; list < REQUEST_LISTS; list++) {
        TAILQ_FOREACH(o, &all->lists[list], link)
        {
            const bool is_for_main =
                o->rule.terms != NULL && o->target != TARGET_EXACT_SECONDARY &&
                map_get(demands, o->hash, INDEX_HASH) == NULL;

            if (o->rule.terms == terms || is_for_main) {
                (void)map_put(demands, o->hash, INDEX_HASH, &o->rule);
            }
        }
    }
    return demands;
}

static bool counts_for(const struct rule_terms *terms,
                       const struct index_row *row)
{
    if (row->is_original || (row->is_away && !row->is_unmounted)) {
        return false;
    }
    return (row->role == INDEX_MAIN || terms->traits->stays_in_directory) &&
           mounts_is_below(row->directory, terms->directory) &&
           rule_terms_cover(terms, row->group_id, row->by, row->name);
}

/* Adds one row to the budget. Returns the part of that which an update costs.
 * `demand` is that of the row's download, or NULL. */
static uint64_t count_row(struct rule_budget *budget,
                          const struct index_row *row,
                          const struct rule_demand *demand)
{
    const uint64_t size = demand != NULL && row->state < INDEX_COMPLETE
                              ? demand->cost
                              : row->chosen_size;

    budget->used += size;
    if (demand == NULL) {
        return 0;
    }
    if (row->state == INDEX_INCOMPLETE && row->pending == NULL) {
        /* The old version still takes space, but has no row. */
        budget->used += demand->replaced_size;
    }
    return demand->has_place ? size : 0;
}

uint64_t local_copies_count_used(struct core *c, struct rule_terms *terms)
{
    struct rule_budget *budget = &terms->budget;
    const int64_t now_ms = loop_now_ms(c->loop);
    const bool refreshes = budget->max > 0 && budget->recount_ms <= now_ms;
    struct map *demands = list_demands(c->local_copies, terms);
    const struct index_row *row;
    size_t cursor = 0;
    uint64_t updates = 0;

    budget->trash = trash_size(profile_db(c->profile), terms->directory);
    budget->used = budget->trash;
    budget->is_counted = true;
    if (refreshes) {
        budget->recount_ms = now_ms + RECOUNT_MS;
    }
    while ((row = index_next_copy(c->index, terms->group, &cursor)) != NULL) {
        const struct rule_demand *demand;

        if (!counts_for(terms, row)) {
            continue;
        }
        demand = map_get(demands, row->hash, INDEX_HASH);
        if (demand != NULL && demand->terms != terms &&
            row->role != INDEX_MAIN) {
            demand = NULL;
        }
        updates += count_row(budget, row, demand);
        budget->used += row->is_directory ? count_kept(c, row, refreshes) : 0;
    }
    map_free(demands, NULL);
    return budget->used - updates;
}

/* Counting visits all rows of the group, so it is repeated only when the
 * running sum leaves too little room. */
uint64_t local_copies_room_left(struct core *c, struct rule_terms *terms,
                                uint64_t cost)
{
    const struct rule_budget *budget = &terms->budget;

    if (budget->max == 0) {
        return UINT64_MAX;
    }
    if (!budget->is_counted && cost + budget->used > budget->max) {
        (void)local_copies_count_used(c, terms);
    }
    return budget->max > budget->used ? budget->max - budget->used : 0;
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

void local_copies_make_room(struct core *c, struct rule_terms *terms,
                            uint64_t cost)
{
    const struct rule_budget *budget = &terms->budget;
    struct eviction *e;
    uint64_t needed;

    (void)local_copies_count_used(c, terms);
    needed = budget->used + cost;
    if (needed > budget->max && needed - budget->max <= budget->trash) {
        e = mem_alloc(sizeof *e + strlen(terms->directory) + 1);
        e->db = profile_db(c->profile);
        e->bytes = needed - budget->max;
        memcpy(e->directory, terms->directory, strlen(terms->directory) + 1);
        disk_submit(c->port, &(struct disk_job){.work = evict_work,
                                                .done = free,
                                                .drop = free,
                                                .arg = e,
                                                .lane = rule_place_lane,
                                                .class = DISK_NORMAL});
    }
}
