/* SPDX-License-Identifier: MIT */
/* trash_internal: what the files of the trash share. A bin changes only
 * under trash_lock(). */
#ifndef P2P_ENGINE_TRASH_INTERNAL_H
#define P2P_ENGINE_TRASH_INTERNAL_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "engine/local/index/trash_clock.h"

struct map;
struct profiledb;
struct rows;
struct trash_roots;

/* The directory of one update. */
struct bin {
    char *place, *home, *group, *name;
    int64_t time_ms;
    uint64_t bytes;
    uint64_t archived, disk_size; /* of `bytes`, what --keep protects; if any */
};

struct bins {
    struct bin *all; /* oldest first */
    size_t count, last;
};

struct bins trash_load(struct profiledb *db, const char *prefix);
void trash_free_bins(struct bins list);

/* trash_list() without the bins of copies that lie apart from `path`. */
void trash_list_near(struct profiledb *db, const char *path, struct rows *out);

/* What follows `top` in a path at or below it: "" or "/...". Else NULL. */
const char *trash_below(const char *path, const char *top);

/* ---- trash_roots.c ---- */

struct trash_roots *trash_roots_load(struct profiledb *db, const struct bin *b);
void trash_roots_free(struct trash_roots *roots);
void trash_roots_forget(struct profiledb *db, const struct bin *b);

/* Has the file at `path` in the bin the content of a version? If not, it may be
 * the user's own. */
bool trash_roots_is_published(const struct trash_roots *roots,
                              const char *path);

/* Delete the interim contents that those in `b` follow. `on_thinned` gets each
 * bin that has lost one. */
void trash_roots_thin(struct profiledb *db, const struct bin *b,
                      void (*on_thinned)(struct profiledb *db,
                                         const char *place));

/* The path of its copy, for free(). NULL if that has no row there, and so may
 * have moved. Reads only the database. */
char *trash_roots_find_copy(struct profiledb *db, const struct bin *b);

/* If its copy was renamed or is mounted elsewhere, `b` gets the present paths,
 * and the result is true. Its own row is left to the caller. */
bool trash_roots_follow_copy(struct profiledb *db, struct bin *b);

/* Of the rows from `first` on, those that were written to in the trash become
 * TRASH_OWN_WORK, with an `until` of 0. False when there is none. */
bool trash_roots_mark_work(struct profiledb *db, const struct bin *b,
                           struct rows *rows, size_t first);

/* Likewise, those of the way back from a mass change get its later `until`.
 * `cache` is a map that the calls for several bins share. */
bool trash_roots_mark_held(struct profiledb *db, const struct bin *b,
                           struct map *cache, struct rows *rows, size_t first);
void trash_roots_free_cache(struct map *cache);

/* In a copy with --keep, decide which of the bin's files are archived: all but
 * the revisions of a file that is still there. Returns their bytes. */
uint64_t trash_roots_archive(struct profiledb *db, const struct bin *b);

/* Mark the archived rows from `first` on, until `period_s` after --no-keep. If
 * `protects`, their `until` becomes that time, or 0 while --keep is in force.
 * Returns true if it has protected any. */
bool trash_roots_mark_archived(struct profiledb *db, const struct bin *b,
                               int64_t period_s, bool protects,
                               struct rows *rows, size_t first);

/* Shorten `until` of the rows from `first` on that the next update may thin. */
void trash_roots_set_until(struct profiledb *db, const struct bin *b,
                           struct rows *rows, size_t first);

#endif /* P2P_ENGINE_TRASH_INTERNAL_H */
