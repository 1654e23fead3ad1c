/* SPDX-License-Identifier: MIT */
/* merged_additions: finds files that the user added (share/additions.h) and a
 * new version has under other paths. An update moves them, to avoid duplicates.
 */
#ifndef P2P_ENGINE_MERGED_ADDITIONS_H
#define P2P_ENGINE_MERGED_ADDITIONS_H

#include <stdbool.h>
#include <stddef.h>

#include "engine/local/index/indexrow.h"

struct item_record;
struct plan_top;
struct planfile;
struct profiledb;

/* `row` has the newest version of the additions to the copy at `path`. */
void merged_additions_note(struct profiledb *db, const char *path,
                           struct index_key row);

/* Are additions to it shared? */
bool merged_additions_is_possible(struct profiledb *db,
                                  const struct item_record *copy);

struct merged_additions_update {
    struct profiledb *db;
    const struct item_record *old, *new;
};

/* Those that are unchanged; planfile_close() and free(). Worker. */
size_t merged_additions_find(const struct merged_additions_update *t,
                             const struct plan_top *home,
                             struct planfile **out);

#endif /* P2P_ENGINE_MERGED_ADDITIONS_H */
