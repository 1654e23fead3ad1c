/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/local/rules/moved_store.h"

#include <limits.h>
#include <stdlib.h>
#include <string.h>

#include "engine/local/rules/directories.h"
#include "engine/local/rules/moved_pattern.h"
#include "engine/local/rules/plain.h"
#include "engine/local/rules/sample.h"
#include "util/fd.h"
#include "util/map.h"
#include "util/mem.h"

struct record_update {
    struct rules *r;
    struct private_records *all;
    bool is_whole, is_search;
};

/* Note where the patterns are now, and write the record. An entry at its origin
 * has just been matched, or checked. */
static void store(const struct record_update *u, struct private_record *record,
                  const struct private_record *old)
{
    struct private_entry *h;
    size_t cursor = 0;

    while (u->is_search &&
           (h = map_next(record->entries, &cursor, NULL, NULL)) != NULL) {
        for (struct private_tie *t = h->ties; t != NULL; t = t->next) {
            if (t->origin != NULL || record->has_departed) {
                t->has_ended |=
                    h->is_found || !moved_pattern_follow(u->r, h, t);
            }
        }
    }
    private_record_store(u->r->batch, u->all, record, old);
}

static bool is_private_name(const struct private_records *all, const char *name)
{
    return map_get_text(all->names, name) != NULL ||
           map_get_text(all->other_names, name) != NULL;
}

/* ---- One directory ------------------------------------------------------- */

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

/* Keep the samples of the entries that have gone to an unknown place. A file
 * that leaves a wildcard or a served directory by itself is forgotten. */
static void store_departed(const struct record_update *u, int dir,
                           const struct private_record *old)
{
    struct private_record *departed = private_record_new(old->path);
    const bool is_whole = !has_sampled_file(dir, old);
    const struct private_entry *h;
    bool has_sample = false;
    size_t cursor = 0;

    departed->has_departed = true;
    /* A directory that is still here need not be sought elsewhere. */
    departed->sought_levels =
        is_whole ? directories_depth(u->r, old->path) : UINT_MAX;
    if (is_whole) {
        private_record_copy_sample(departed, old);
        has_sample = buf_length(&old->neighbours) > 0;
    }
    while ((h = map_next(old->entries, &cursor, NULL, NULL)) != NULL) {
        const bool may_leave_alone = !h->is_wildcard && !u->all->is_for_group;

        if (!h->is_found && !h->has_ended &&
            (is_whole || (may_leave_alone && !private_entry_exists(h, dir)))) {
            has_sample |= buf_length(&h->sample) > 0;
            (void)private_record_add(departed, h);
        }
    }
    if (has_sample) {
        store(u, departed, NULL);
    }
    private_record_free(departed);
}

/* Whether a tie that the walk has not renewed stays recorded. Updates it. */
static bool lasts(const struct record_update *u, const struct private_entry *h,
                  struct private_tie *tie)
{
    const char *inside = directories_inside(u->r, h->record->path);
    char *path =
        *inside != '\0' ? mem_join(inside, h->name) : mem_strdup(h->name);
    const bool has_pattern =
        moved_pattern_find(u->r, h, path, tie, &(const char *){NULL});

    free(path);
    return has_pattern;
}

/* Whether an entry that the walk has not met stays recorded. The walk may have
 * skipped it. */
static bool stays(const struct record_update *u, int dir,
                  const struct private_entry *h)
{
    return !h->has_ended && (!u->is_search || private_entry_exists(h, dir));
}

static void take_entries(const struct record_update *u, int dir,
                         struct private_record *now, const struct map *old)
{
    const struct private_entry *h;
    size_t cursor = 0;

    while ((h = map_next(old, &cursor, NULL, NULL)) != NULL) {
        struct private_entry *same = map_get_text(now->entries, h->name);
        struct private_entry bare = *h;

        if (same != NULL) {
            sample_copy(&same->sample, &h->sample);
        } else if (!stays(u, dir, h)) {
            continue;
        }
        bare.ties = NULL;
        for (struct private_tie *t = h->ties; t != NULL; t = t->next) {
            const bool is_renewed =
                same != NULL && private_entry_find_tie(same, t) != NULL;

            if (!t->has_ended && !is_renewed &&
                (!u->is_search || lasts(u, h, t))) {
                (void)private_entry_add_tie(private_record_add(now, &bare), t);
            }
        }
    }
}

static void take_namesakes(const struct record_update *u, int dir,
                           struct private_record *now, const struct map *old)
{
    const struct private_entry *h;
    size_t cursor = 0;

    while ((h = map_next(old, &cursor, NULL, NULL)) != NULL) {
        struct private_entry *same = map_get_text(now->namesakes, h->name);

        if (same != NULL) {
            sample_copy(&same->sample, &h->sample);
        } else if (map_get_text(now->entries, h->name) == NULL &&
                   is_private_name(u->all, h->name) && stays(u, dir, h)) {
            (void)private_record_add(now, h);
        }
    }
}

static void store_directory(const struct record_update *u,
                            struct private_record *now,
                            const struct private_record *old)
{
    const int dir = directories_open_at(u->r, now->path);

    if (dir < 0 && directories_exists(u->r, now->path)) { /* unreadable */
        return;
    }
    if (old != NULL) {
        private_record_copy_sample(now, old);
        take_entries(u, dir, now, old->entries);
        take_namesakes(u, dir, now, old->namesakes);
        /* A file that has become private is no longer a neighbour. */
        if (map_count(now->entries) > map_count(old->entries)) {
            now->mtime_ns = 0;
        }
    }
    if (old != NULL && u->is_search) {
        store_departed(u, dir, old);
    }
    /* A later walk may still need the old samples, to find a moved entry. */
    if (old == NULL || map_count(old->entries) == 0 || u->is_search) {
        private_record_sample(now, dir);
    }
    store(u, now, old);
    fd_close(dir);
}

/* ---- The walk ------------------------------------------------------------ */

/* Which names are private is known only at the end of the walk. */
static void add_namesakes(const struct record_update *u)
{
    struct unpack paths = sample_unpack(&u->r->public_paths);
    const char *path;

    while ((path = unpack_text(&paths)) != NULL) {
        const struct private_entry h = {.name = plain_last_name(path),
                                        .type = PRIVATE_NEITHER};

        if (is_private_name(u->all, h.name)) {
            struct private_record *record = private_record_get(
                u->all->met, directories_parent(u->r, path)->absolute);

            if (map_get_text(record->entries, h.name) == NULL) {
                (void)private_record_add(record, &h);
            }
        }
    }
}

static bool has_moved_entry(const struct private_record *record)
{
    const struct private_entry *h;
    size_t cursor = 0;

    do {
        h = map_next(record->entries, &cursor, NULL, NULL);
    } while (h != NULL && !private_entry_has_moved(h));
    return h != NULL;
}

/* A walk of a part of the folder leaves the other records alone, unless their
 * directory is gone, or the owner of a moved entry may have been renamed. */
static bool needs_update(const struct record_update *u,
                         const struct private_record *old)
{
    const struct rules *r = u->r;
    const char *inside = directories_inside(r, old->path);

    if (inside == NULL) {
        return false;
    }
    return (u->is_whole && map_count(old->entries) > 0) ||
           map_get_text(r->directories, inside) != NULL ||
           has_moved_entry(old) || !directories_exists(r, old->path);
}

static void revise_records(const struct record_update *u)
{
    struct private_record *old;
    size_t cursor = 0;

    while ((old = map_next(u->all->departed, &cursor, NULL, NULL)) != NULL) {
        if (directories_inside(u->r, old->path) != NULL && !old->is_damaged) {
            const unsigned depth = directories_depth(u->r, old->path);

            if (depth > old->sought_levels) {
                old->sought_levels = depth;
            }
            store(u, old, old);
        }
    }
    for (cursor = 0;
         (old = map_next(u->all->present, &cursor, NULL, NULL)) != NULL;) {
        if (needs_update(u, old)) {
            (void)private_record_get(u->all->met, old->path);
        }
    }
}

void moved_store(struct rules *r, struct private_records *all, bool is_whole,
                 bool is_search)
{
    const struct record_update u = {r, all, is_whole, is_search};
    struct private_record *now;
    size_t cursor = 0;

    if (is_search) {
        add_namesakes(&u);
        revise_records(&u);
    }
    while ((now = map_next(all->met, &cursor, NULL, NULL)) != NULL) {
        const struct private_record *old =
            map_get_text(all->present, now->path);
        /* Only a whole walk meets all that a damaged record may have held. */
        const bool is_complete = old == NULL || !old->is_damaged || is_whole;

        if (is_complete && directories_inside(r, now->path) != NULL) {
            store_directory(&u, now, old);
        }
    }
}
