/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/local/rules/moved_store.h"

#include <limits.h>
#include <stdlib.h>

#include "engine/local/rules/directories.h"
#include "engine/local/rules/moved_pattern.h"
#include "engine/local/rules/plain.h"
#include "util/fd.h"
#include "util/map.h"
#include "util/mem.h"

struct record_update {
    struct rules *r;
    struct private_records *all;
    bool is_whole, is_search;
};

static bool is_private_name(const struct private_records *all, const char *name)
{
    return map_get_text(all->names, name) != NULL ||
           map_get_text(all->other_names, name) != NULL;
}

/* Note where the patterns of the entry are now, and end the ties of those that
 * have been removed. Returns whether any tie is left. */
static bool check_ties(struct rules *r, struct private_entry *h)
{
    const bool has_departed = h->record->has_departed;
    char *absolute = mem_join(h->record->path, h->name);
    bool is_private = false;

    for (struct private_tie *t = h->ties; t != NULL; t = t->next) {
        if (!t->has_ended && !t->is_met && !has_departed) {
            t->has_ended =
                !moved_pattern_find(r, h, directories_inside(r, absolute), t);
        }
        if (!t->has_ended && (t->origin != NULL || has_departed)) {
            t->has_ended = !moved_pattern_follow(r, h, t);
        }
        is_private |= !t->has_ended;
    }
    free(absolute);
    return is_private;
}

static void store_departed(const struct record_update *u,
                           struct private_record *record)
{
    const unsigned depth = directories_depth(u->r, record->path);
    struct private_entry *h;
    size_t cursor = 0;

    if (depth > record->sought_levels) {
        record->sought_levels = depth;
    }
    while ((h = map_next(record->entries, &cursor, NULL, NULL)) != NULL) {
        h->is_dropped = h->is_found || !check_ties(u->r, h);
    }
    private_record_store(u->r->batch, u->all, record, record);
}

/* Whether `d` has the very files that lay beside the entries, and none of the
 * entries. The walk may not have entered it. */
static bool has_only_neighbours(const struct rules *r,
                                const struct rules_directory *d,
                                const struct private_record *record)
{
    const int dir = directories_open_at(r, d->absolute);
    const struct sample_match n =
        sample_compare_at(dir, &record->neighbours.files);
    bool has = 2 * n.same_inode > n.all;
    const struct private_entry *h;
    size_t cursor = 0;

    while (has &&
           (h = map_next(record->entries, &cursor, NULL, NULL)) != NULL) {
        has = !private_entry_exists(h, dir);
    }
    fd_close(dir);
    return has;
}

/* Entries that are missing from their renamed directory were deleted. */
static bool were_deleted(const struct rules *r,
                         const struct private_record *departed)
{
    const struct rules_directory *d;
    size_t cursor = 0;
    bool were = false;

    while (!were &&
           (d = map_next(r->directories, &cursor, NULL, NULL)) != NULL) {
        were = directories_is_new(r, d) && has_only_neighbours(r, d, departed);
    }
    return were;
}

/* Keep the samples of what is gone from `dir`, since it or a copy may turn up.
 * A file that leaves a wildcard or a served directory by itself is forgotten.
 */
static void note_departures(const struct record_update *u, int dir,
                            const struct private_record *old)
{
    struct private_record *departed = private_record_new(old->path);
    const bool has_directory_left = !private_record_is_in(old, dir);
    const struct private_entry *h;
    bool has_sample = false;
    size_t cursor = 0;

    departed->has_departed = true;
    if (has_directory_left) {
        private_record_copy_samples(departed, old);
    } else { /* no folder needs to seek it elsewhere */
        departed->sought_levels = UINT_MAX;
    }
    while ((h = map_next(old->entries, &cursor, NULL, NULL)) != NULL) {
        const bool may_leave_alone = !h->is_wildcard && !u->all->is_for_group;
        const bool has_left =
            has_directory_left ||
            (may_leave_alone && !h->is_met && !private_entry_exists(h, dir));

        if (has_left && !h->is_found &&
            private_tie_find_earlier(h->ties) != NULL) {
            has_sample |= buf_length(private_entry_sample(h)) > 0;
            (void)private_record_add(departed, h);
        }
    }
    if (has_directory_left && map_count(departed->entries) > 0 &&
        were_deleted(u->r, departed)) {
        buf_clear(&departed->neighbours.files);
    }
    if (has_sample || buf_length(&departed->neighbours.files) > 0) {
        store_departed(u, departed);
    }
    private_record_free(departed);
}

/* The walk may have skipped an entry that it has not met. */
static bool stays(const struct record_update *u, int dir,
                  struct private_entry *h)
{
    const bool was_public = h->ties == NULL;

    if (!h->is_met && !private_entry_exists(h, dir)) {
        return false;
    }
    if (check_ties(u->r, h)) {
        return true;
    }
    return is_private_name(u->all, h->name) &&
           (h->is_met || (was_public && !u->is_whole));
}

static void store_present(const struct record_update *u,
                          struct private_record *record)
{
    const int dir = directories_open_at(u->r, record->path);
    const bool is_search = u->is_search && (dir >= 0 || !record->was_in_place);
    struct private_entry *h;
    size_t cursor = 0;

    if (dir < 0 && directories_exists(u->r, record->path)) { /* unreadable */
        return;
    }
    if (is_search) {
        note_departures(u, dir, record);
        while ((h = map_next(record->entries, &cursor, NULL, NULL)) != NULL) {
            h->is_dropped = !stays(u, dir, h);
        }
    }
    /* A later walk may still need the old samples, to find a moved entry. */
    private_record_sample(record, dir, is_search);
    record->is_damaged = false;
    private_record_store(u->r->batch, u->all, record, record);
    fd_close(dir);
}

static bool has_moved_entry(const struct private_record *record)
{
    const struct private_entry *h;
    size_t cursor = 0;

    while ((h = map_next(record->entries, &cursor, NULL, NULL)) != NULL) {
        for (const struct private_tie *t = h->ties; t != NULL; t = t->next) {
            if (t->origin != NULL) {
                return true;
            }
        }
    }
    return false;
}

/* A walk of a part of the folder leaves the other records alone, unless their
 * directory is gone, or the owner of a moved entry may have been renamed. Only
 * a whole walk meets all that a damaged record may have held. */
static bool needs_update(const struct record_update *u,
                         const struct private_record *record)
{
    const struct rules *r = u->r;
    const char *inside = directories_inside(r, record->path);

    if (inside == NULL || (record->is_damaged && !u->is_whole)) {
        return false;
    }
    return u->is_whole || map_get_text(r->directories, inside) != NULL ||
           has_moved_entry(record) || !record->was_in_place;
}

/* Which names are private is known only at the end of the walk. */
static void add_public_namesakes(const struct record_update *u)
{
    struct unpack paths = sample_unpack(&u->r->public_paths);
    const char *path;

    while ((path = unpack_text(&paths)) != NULL) {
        const struct private_entry h = {.name = plain_last_name(path)};

        if (is_private_name(u->all, h.name)) {
            (void)private_records_note(
                u->all, directories_parent(u->r, path)->absolute, &h);
        }
    }
}

void moved_store_begin(const struct rules *r, struct private_records *all)
{
    struct private_record *record;
    size_t cursor = 0;

    while ((record = map_next(all->present, &cursor, NULL, NULL)) != NULL) {
        record->was_in_place = directories_inside(r, record->path) != NULL &&
                               directories_exists(r, record->path);
    }
}

void moved_store(struct rules *r, struct private_records *all, bool is_whole,
                 bool is_search)
{
    const struct record_update u = {r, all, is_whole, is_search};
    struct private_record *record;
    size_t cursor = 0;

    add_public_namesakes(&u);
    while (is_search &&
           (record = map_next(all->departed, &cursor, NULL, NULL)) != NULL) {
        if (directories_inside(r, record->path) != NULL &&
            !record->is_damaged) {
            store_departed(&u, record);
        }
    }
    for (cursor = 0;
         (record = map_next(all->present, &cursor, NULL, NULL)) != NULL;) {
        if (needs_update(&u, record)) {
            store_present(&u, record);
        }
    }
}
