/* SPDX-License-Identifier: MIT */
/* trash_thin: records the files that arrive in a bin, and thins out the
 * short-lived revisions of a large file that keeps changing. Declared in
 * trash.h and trash_internal.h. */
#include "config.h"

#include <stdlib.h>
#include <string.h>

#include "engine/local/index/kept.h"
#include "engine/local/store/item_base.h"
#include "engine/local/store/itemrecord.h"
#include "engine/local/store/storage_stamp.h"
#include "engine/local/trash/trash.h"
#include "engine/local/trash/trash_internal.h"
#include "util/clock.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/text.h"

enum {
    THIN_BYTES = 1 << 20, /* only files larger than this are thinned */
    /* Only revisions that were current for less than this are thinned. */
    BRIEF_MS = 10 * 60 * 1000,
    /* Of a burst of such revisions, one in each such interval stays. */
    SAMPLE_MS = 3600 * 1000,
};

/* The proofs of the bins that the same copy has filled within BRIEF_MS before
 * `own`. They are read at the first use. */
struct recent_bins {
    struct profiledb *db;
    const char *group, *name;
    const struct trash_proof *own;
    struct trash_proof **all;
    size_t count;
    bool is_read;
};

static bool is_brief(int64_t from_ms, int64_t to_ms)
{
    return from_ms <= to_ms && to_ms - from_ms < BRIEF_MS;
}

static bool is_recent(void *recent, const struct trash_proof *head)
{
    const struct trash_proof *own = ((const struct recent_bins *)recent)->own;
    const bool is_same_copy =
        text_equal(head->by, own->by) && text_equal(head->home, own->home);

    return is_same_copy && is_brief(head->time_ms, own->time_ms) &&
           !text_equal(head->place, own->place);
}

static void add_recent(void *recent, struct trash_proof *p)
{
    struct recent_bins *r = recent;

    r->all = mem_resize(r->all, r->count + 1, sizeof(struct trash_proof *));
    r->all[r->count++] = p;
}

static void close_recent(const struct recent_bins *r)
{
    for (size_t i = 0; i < r->count; i++) {
        trash_proof_free(r->all[i]);
    }
    free(r->all);
}

/* Returns the proof with the revision before this one, if the file is large and
 * was current only briefly; otherwise NULL. */
static const struct trash_proof *find_before(struct recent_bins *r,
                                             const char *path, uint64_t size)
{
    const struct trash_proof *best = NULL;

    if (size <= THIN_BYTES) {
        return NULL;
    }
    if (!r->is_read) {
        r->is_read = true;
        trash_proof_each(r->db, r->group, r->name,
                         (struct proof_search){is_recent, add_recent, r});
    }
    for (size_t i = 0; i < r->count; i++) {
        if (map_get_text(r->all[i]->entries, path) != NULL &&
            (best == NULL || r->all[i]->time_ms > best->time_ms)) {
            best = r->all[i];
        }
    }
    return best;
}

/* ---- Arrivals ----------------------------------------------------------- */

struct trash_arrivals {
    struct trash_proof *proof;
    struct recent_bins recent;
    enum proof_keep keep;
};

struct trash_arrivals *trash_arrivals_new(struct profiledb *db,
                                          const struct item_record *r,
                                          const char *place, int64_t removed_ms)
{
    struct trash_arrivals *all = mem_calloc(1, sizeof *all);
    uint8_t copy[ITEM_COPY_KEY];

    all->proof =
        trash_proof_new(&(struct trash_proof){.home = r->directory,
                                              .time_ms = clock_wall_ms(),
                                              .removed_ms = removed_ms,
                                              .is_download = !r->is_original});
    all->proof->group_id = mem_strdup(r->listing.group);
    all->proof->by = mem_strdup(r->listing.by);
    all->proof->place = mem_strdup(place);
    all->recent = (struct recent_bins){
        .db = db, .group = r->group, .name = r->name, .own = all->proof};
    item_copy_key(r, copy);
    /* --keep guards against the author's changes, not the user's `remove`. */
    all->keep = removed_ms == 0 && kept_choice(db, copy) == KEEP_ON
                    ? PROOF_KEEP_UNDECIDED
                    : PROOF_KEEP_NO;
    return all;
}

/* Returns the `kept_ms` of an arrival. The last revision of a removed file is
 * never thinned. */
static int64_t choose_kept(struct recent_bins *r, const struct trash_arrival *a)
{
    const struct trash_proof *before =
        a->is_replaced ? find_before(r, a->path, a->size) : NULL;
    const struct proof_entry *entry;

    if (before == NULL) {
        return 0;
    }
    entry = map_get_text(before->entries, a->path);
    if (entry->kept_ms != 0 && r->own->time_ms - entry->kept_ms < SAMPLE_MS) {
        return entry->kept_ms;
    }
    return r->own->time_ms;
}

void trash_arrivals_add(struct trash_arrivals *all,
                        const struct trash_arrival *a)
{
    struct proof_entry entry = {.path = mem_strdup(a->path),
                                .link = mem_strdup(a->link),
                                .size = a->size,
                                .keep = all->keep,
                                .kept_ms = choose_kept(&all->recent, a)};

    memcpy(entry.root, a->root, sizeof entry.root);
    if (a->stamp != NULL && a->stamp->inode != 0) {
        entry.match = PROOF_MATCHES;
        entry.mtime_ns = a->stamp->mtime_ns;
    }
    trash_proof_add(all->proof, &entry);
    free(entry.path);
    free(entry.link);
}

void trash_arrivals_save(struct trash_arrivals *all)
{
    trash_proof_save(all->recent.db, all->recent.group, all->recent.name,
                     all->proof);
    close_recent(&all->recent);
    trash_proof_free(all->proof);
    free(all);
}

/* ---- Thinning ----------------------------------------------------------- */

static bool is_interim(const struct trash_proof *p, const char *path)
{
    const struct proof_entry *entry = map_get_text(p->entries, path);

    return entry != NULL && entry->kept_ms != 0 &&
           entry->keep == PROOF_KEEP_NO && entry->kept_ms != p->time_ms;
}

/* Whether `before` has an interim revision whose successor is `entry` in `o`.
 */
static bool supersedes(struct open_bin *o, struct recent_bins *r,
                       struct proof_entry *entry,
                       const struct trash_proof *before)
{
    return is_interim(before, entry->path) &&
           find_before(r, entry->path, entry->size) == before &&
           trash_proof_check(o->db, o->proof, o->fd, entry, PROOF_BY_MTIME);
}

/* The bins of one copy share their lock. */
static void thin_bin(struct open_bin *o, struct recent_bins *r,
                     const struct trash_proof *before, struct map *alarms)
{
    struct bins list = {0};
    struct open_bin earlier = {0};
    struct proof_entry *entry;

    for (size_t at = 0;
         (entry = map_next(o->proof->entries, &at, NULL, NULL)) != NULL;) {
        if (!supersedes(o, r, entry, before)) {
            continue;
        }
        if (earlier.bin == NULL) {
            list = trash_load(o->db, before->place);
            if (list.count != 1) {
                break;
            }
            earlier = trash_open_bin(o->db, list.all, alarms);
        }
        (void)trash_delete(&earlier, entry->path, TRASH_FOR_SPACE, NULL);
    }
    if (earlier.bin != NULL) {
        trash_measure(&earlier);
        trash_close_bin(&earlier);
    }
    trash_free_bins(list);
}

void trash_thin(struct open_bin *o, struct map *alarms)
{
    struct recent_bins recent = {.db = o->db,
                                 .group = o->bin->group,
                                 .name = o->bin->name,
                                 .own = o->proof};
    const struct proof_entry *entry;

    for (size_t at = 0;
         !recent.is_read &&
         (entry = map_next(o->proof->entries, &at, NULL, NULL)) != NULL;) {
        (void)find_before(&recent, entry->path, entry->size);
    }
    for (size_t i = 0; i < recent.count; i++) {
        thin_bin(o, &recent, recent.all[i], alarms);
    }
    close_recent(&recent);
}

int64_t trash_thin_deadline(const struct open_bin *o, const char *path)
{
    if (!trash_thins() || !is_brief(o->bin->time_ms, clock_wall_ms()) ||
        !is_interim(o->proof, path)) {
        return 0;
    }
    return (o->bin->time_ms + BRIEF_MS) / 1000;
}
