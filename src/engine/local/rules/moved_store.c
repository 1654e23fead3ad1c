/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/local/rules/moved_store.h"

#include <stdlib.h>
#include <string.h>

#include "engine/local/rules/directories.h"
#include "engine/local/rules/moved.h"
#include "engine/local/rules/moved_pattern.h"
#include "engine/local/rules/public_namesakes.h"
#include "engine/local/rules/sample.h"
#include "util/fd.h"
#include "util/map.h"
#include "util/mem.h"

/* Note where the patterns are now, and drop the entries whose pattern has
 * ended. An entry at its origin has just been matched, or checked. */
static void follow_owners(struct rules *r, struct private_record *record,
                          bool is_present)
{
    struct private_entry *h;
    size_t cursor = 0;

    while ((h = map_next(record->entries, &cursor, NULL, NULL)) != NULL) {
        if (h->origin != NULL || !is_present) {
            h->owner = moved_pattern_follow(r, h);
        }
        if (h->owner == NULL) {
            private_record_remove(record, h);
        }
    }
}

/* ---- Departures ---------------------------------------------------------- */

/* Whether any sampled file shows that this is still the recorded directory. */
static bool has_sampled_file(int dir, const struct private_record *old)
{
    const struct private_entry *h;
    size_t cursor = 0;

    if (sample_has_any(dir, &old->neighbours)) {
        return true;
    }
    do {
        h = map_next(old->entries, &cursor, NULL, NULL);
    } while (h != NULL && !sample_has_any(dir, &h->sample));
    return h != NULL;
}

/* Keep the samples of the entries that have gone to an unknown place. Moving a
 * file away from a wildcard publishes it, unless its directory moves too. */
static void store_departed(struct rules *r, int dir,
                           const struct private_record *old)
{
    struct private_record *departed = private_record_new(old->path);
    const bool is_whole = !has_sampled_file(dir, old);
    const struct private_entry *h;
    bool has_sample = false;
    size_t cursor = 0;

    departed->has_departed = true;
    if (is_whole) {
        sample_copy(&departed->neighbours, &old->neighbours);
        has_sample = buf_length(&old->neighbours) > 0;
    }
    while ((h = map_next(old->entries, &cursor, NULL, NULL)) != NULL) {
        if (!h->is_found &&
            (is_whole || (!h->is_wildcard && !private_entry_exists(h, dir)))) {
            has_sample |= buf_length(&h->sample) > 0;
            (void)private_record_add(departed, h);
        }
    }
    if (has_sample) {
        follow_owners(r, departed, false);
        private_record_store(r->batch, PRIVATE_RECORDS, departed, NULL);
    }
    private_record_free(departed);
}

/* Update a record whose directory the walk cannot have met. */
static void revise(struct rules *r, const struct private_record *old)
{
    struct private_record *now = private_record_new(old->path);
    const struct private_entry *h;
    size_t cursor = 0;

    now->has_departed = old->has_departed;
    now->mtime_ns = old->mtime_ns;
    now->ctime_ns = old->ctime_ns;
    sample_copy(&now->neighbours, &old->neighbours);
    while ((h = map_next(old->entries, &cursor, NULL, NULL)) != NULL) {
        if (!h->is_found || !old->has_departed) {
            (void)private_record_add(now, h);
        }
    }
    follow_owners(r, now, false);
    private_record_store(r->batch, PRIVATE_RECORDS, now, old);
    private_record_free(now);
}

/* Revise this folder's departed records. If the folder has moved, any record
 * may name its former path as the owner. */
static void revise_absent(struct rules *r, const struct map *records)
{
    const struct private_record *record;
    size_t cursor = 0;

    while ((record = map_next(records, &cursor, NULL, NULL)) != NULL) {
        const bool is_due = directories_inside(r, record->path) != NULL
                                ? record->has_departed
                                : r->former_top != NULL;

        if (is_due && !record->is_damaged) {
            revise(r, record);
        }
    }
}

/* ---- One directory ------------------------------------------------------- */

/* Whether an entry that the walk has not hidden stays recorded. The walk may
 * have skipped it. */
static bool is_still_hidden(struct rules *r, int dir,
                            const struct private_entry *h)
{
    const char *inside = directories_inside(r, h->record->path);
    char *path =
        *inside != '\0' ? mem_join(inside, h->name) : mem_strdup(h->name);
    const bool is = !h->is_released && private_entry_exists(h, dir) &&
                    moved_pattern_find(r, h, path, &(struct moved_pattern){0});

    free(path);
    return is;
}

static void take_over(struct rules *r, int dir, struct private_record *now,
                      const struct private_record *old, bool is_search)
{
    const struct private_entry *h;
    size_t cursor = 0;

    now->mtime_ns = old->mtime_ns;
    now->ctime_ns = old->ctime_ns;
    sample_copy(&now->neighbours, &old->neighbours);
    while ((h = map_next(old->entries, &cursor, NULL, NULL)) != NULL) {
        struct private_entry *met = map_get_text(now->entries, h->name);

        /* A moved entry stays tied to its first pattern, even if another one
         * matches it here. */
        if (met != NULL && met->origin == NULL && h->origin != NULL &&
            is_still_hidden(r, dir, h)) {
            private_record_remove(now, met);
            (void)private_record_add(now, h);
        } else if (met != NULL) {
            sample_copy(&met->sample, &h->sample);
        } else if (!is_search || is_still_hidden(r, dir, h)) {
            (void)private_record_add(now, h);
        }
    }
    /* A file that has become private is no longer a neighbour. */
    if (map_count(now->entries) > map_count(old->entries)) {
        now->mtime_ns = 0;
    }
}

static void store_directory(struct rules *r, struct private_record *now,
                            const struct private_record *old, bool is_search)
{
    const int dir = directories_open_at(r, now->path);

    if (dir < 0 && directories_exists(r, now->path)) { /* it is unreadable */
        return;
    }
    if (old != NULL) {
        take_over(r, dir, now, old, is_search);
    }
    if (old != NULL && is_search) {
        store_departed(r, dir, old);
    }
    /* A later walk may still need the old samples, to find a moved entry. */
    if (old == NULL || is_search) {
        private_record_sample(now, dir);
    }
    if (is_search) {
        follow_owners(r, now, true);
    }
    private_record_store(r->batch, PRIVATE_RECORDS, now, old);
    fd_close(dir);
}

/* ---- The walk ------------------------------------------------------------ */

static void add_record(struct rules *r, const struct private_record *from)
{
    struct private_record *to = private_record_get(r->records_now, from->path);
    const struct private_entry *h;
    size_t cursor = 0;

    while ((h = map_next(from->entries, &cursor, NULL, NULL)) != NULL) {
        (void)private_record_add(to, h);
    }
}

/* Take the entries of this folder that the patterns of `outer` hide. */
static void add_outer(struct rules *r, const struct rules_outer *outer)
{
    const struct private_record *record;
    size_t cursor = 0;

    while ((record = map_next(outer->rules->records_now, &cursor, NULL,
                              NULL)) != NULL) {
        if (directories_inside(r, record->path) != NULL) {
            add_record(r, record);
        }
    }
}

static bool has_moved_entry(const struct private_record *record)
{
    const struct private_entry *h;
    size_t cursor = 0;

    do {
        h = map_next(record->entries, &cursor, NULL, NULL);
    } while (h != NULL && h->origin == NULL);
    return h != NULL;
}

/* A walk of a part of the folder leaves the other records alone, unless their
 * directory is gone, or the owner of a moved entry may have been renamed. */
static bool needs_update(const struct rules *r,
                         const struct private_record *old)
{
    const char *inside = directories_inside(r, old->path);

    if (inside == NULL) {
        return false;
    }
    return map_get_text(r->directories, inside) != NULL ||
           has_moved_entry(old) || !directories_exists(r, old->path);
}

static void store_namesakes(struct rules *r)
{
    struct map *names = map_new();
    const struct private_record *record;
    size_t cursor = 0;

    while ((record = map_next(r->records_now, &cursor, NULL, NULL)) != NULL) {
        const struct private_entry *h;
        size_t inner = 0;

        while ((h = map_next(record->entries, &inner, NULL, NULL)) != NULL) {
            (void)map_put_text(names, h->name, names);
        }
    }
    public_namesakes_store(r, names);
    map_free(names, NULL);
}

void moved_store(struct rules *r, bool is_whole, bool is_search)
{
    const struct private_records *all = moved_records(r);
    struct private_record *record;
    size_t cursor = 0;

    if (r->err.code == P2P_EIO) { /* some old records may be unknown */
        return;
    }
    for (const struct rules_outer *o = r->outers; o != NULL; o = o->next) {
        add_outer(r, o);
    }
    if (is_search) {
        revise_absent(r, all->departed);
        revise_absent(r, all->present);
    }
    while (is_search &&
           (record = map_next(all->present, &cursor, NULL, NULL)) != NULL) {
        if (needs_update(r, record)) {
            (void)private_record_get(r->records_now, record->path);
        }
    }
    for (cursor = 0;
         (record = map_next(r->records_now, &cursor, NULL, NULL)) != NULL;) {
        const struct private_record *old =
            map_get_text(all->present, record->path);

        /* Only a whole walk meets all that a damaged record may have held. */
        if (old == NULL || !old->is_damaged || is_whole) {
            store_directory(r, record, old, is_search);
        }
    }
    if (is_search) {
        store_namesakes(r);
    }
}
