/* SPDX-License-Identifier: MIT */
/* merged_additions: finds files that the user has added to a copy
 * (share/additions.h), and that a new version has under other paths. An update
 * moves them there, to avoid duplicates. */
#ifndef P2P_ENGINE_MERGED_ADDITIONS_H
#define P2P_ENGINE_MERGED_ADDITIONS_H

#include <stdbool.h>
#include <stddef.h>

#include "engine/local/index/indexrow.h"

struct item_record;
struct plan_top;
struct planfile;
struct profiledb;

/* Record that `row` has the newest version of the additions to the copy at
 * `path`. */
void merged_additions_note(struct profiledb *db, const char *path,
                           struct index_key row);

/* Whether the user shares additions to this copy. */
bool merged_additions_is_possible(struct profiledb *db,
                                  const struct item_record *copy);

struct merged_additions_update {
    struct profiledb *db;
    const struct item_record *old, *new;
};

/* Find the added files that are unchanged on disk, and that t->new has at
 * another, new path. Returns their number, and an array of them in `*out`. The
 * caller calls planfile_close() on each, and frees the array. Worker. */
size_t merged_additions_find(const struct merged_additions_update *t,
                             const struct plan_top *home,
                             struct planfile **out);

#endif /* P2P_ENGINE_MERGED_ADDITIONS_H */
