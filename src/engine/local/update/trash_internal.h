/* SPDX-License-Identifier: MIT */
/* trash_internal: the bins (trash.h), as trash.c, trash_roots.c and
 * trash_restore.c share them. A bin changes only under trash_lock(). */
#ifndef P2P_ENGINE_TRASH_INTERNAL_H
#define P2P_ENGINE_TRASH_INTERNAL_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "engine/local/update/trash_clock.h"

struct map;
struct profiledb;
struct rows;
struct trash_roots;

/* The trash directory of one update. `place` is its path, and `home` the
 * directory that contains the copy. */
struct bin {
    char *place, *home, *group, *name;
    int64_t time_ms;
    uint64_t bytes;
    /* The part of `bytes` that --keep protects and, if that is not 0, the size
     * of the bin's disk. */
    uint64_t archived, disk_size;
};

struct bins {
    struct bin *all; /* oldest first */
    size_t count, last;
};

/* Load the bins whose path begins with `prefix`; free them with
 * trash_free_bins(). */
struct bins trash_load(struct profiledb *db, const char *prefix);
void trash_free_bins(struct bins list);

/* trash_list(), but without the bins of copies that are unrelated to `path`. */
void trash_list_near(struct profiledb *db, const char *path, struct rows *out);

/* If `path` is at or below `top`, returns the rest of it: "" or "/...".
 * Otherwise NULL. */
const char *trash_below(const char *path, const char *top);

/* ---- trash_roots.c ---- */

struct trash_roots *trash_roots_load(struct profiledb *db, const struct bin *b);
void trash_roots_free(struct trash_roots *roots);
void trash_roots_forget(struct profiledb *db, const struct bin *b);

/* Whether the file at `path` in the bin still has the content of a published
 * version. If not, it may be the user's own. */
bool trash_roots_is_published(const struct trash_roots *roots,
                              const char *path);

/* Thin the earlier bins: delete the short-lived revisions whose successors are
 * in `b`. `on_thinned` is called for each bin that has lost one. */
void trash_roots_thin(struct profiledb *db, const struct bin *b,
                      void (*on_thinned)(struct profiledb *db,
                                         const char *place));

/* Returns the path of the bin's copy, or b->home if the copy's name is not
 * known, for free(). NULL if the copy has no row at that path, and so may have
 * moved. Reads only the database. */
char *trash_roots_find_copy(struct profiledb *db, const struct bin *b);

/* If the bin's copy was renamed or is mounted elsewhere, update the paths in
 * `b` and return true. The caller then stores the bin's own row. */
bool trash_roots_follow_copy(struct profiledb *db, struct bin *b);

/* Of the rows from `first` on, mark those as TRASH_OWN_WORK, with an `until` of
 * 0, whose file was edited in the trash or never belonged to a version. Returns
 * whether there were any. */
bool trash_roots_mark_work(struct profiledb *db, const struct bin *b,
                           struct rows *rows, size_t first);

/* Of the rows from `first` on, extend the `until` of those that belong to the
 * last good version before a mass change. Returns whether there were any.
 * `cache` is a map that the calls for several bins share; free it with
 * trash_roots_free_cache(). */
bool trash_roots_mark_held(struct profiledb *db, const struct bin *b,
                           struct map *cache, struct rows *rows, size_t first);
void trash_roots_free_cache(struct map *cache);

/* In a copy with --keep, decide which of the bin's files are archived: all but
 * the revisions of a file that is still there. Returns their bytes. */
uint64_t trash_roots_archive(struct profiledb *db, const struct bin *b);

/* Mark the archived files among the rows from `first` on. They stay archived
 * until `period_s` after --no-keep. If `protects`, their `until` is extended to
 * that time, or is 0 while --keep is in force. Returns whether it has protected
 * any. */
bool trash_roots_mark_archived(struct profiledb *db, const struct bin *b,
                               int64_t period_s, bool protects,
                               struct rows *rows, size_t first);

/* Shorten `until` of the rows from `first` on that the next update may thin. */
void trash_roots_set_until(struct profiledb *db, const struct bin *b,
                           struct rows *rows, size_t first);

#endif /* P2P_ENGINE_TRASH_INTERNAL_H */
