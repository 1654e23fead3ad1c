/* SPDX-License-Identifier: MIT */
/* location_row: updates a copy's path and state, whether or not it has a
 * running transfer. An idle, complete single file gets no transfer from this,
 * unless it becomes an original. */
#ifndef P2P_ENGINE_LOCATION_ROW_H
#define P2P_ENGINE_LOCATION_ROW_H

#include <stdbool.h>

#include "engine/local/store/place.h"
#include "engine/local/store/storage_stamp.h"

struct bitfield;
struct core;
struct index_row;
struct item_layout;
struct listing;

/* The stamp of a complete single file when it was hashed. For any other row the
 * inode is 0. */
struct storage_stamp location_row_stamp(const struct index_row *row);

/* Set whether the row is a file of a served directory. */
void location_row_set_served(struct index_row *row, bool is_served);

/* Resume or pause the copy. */
void location_row_set_running(struct core *c, struct index_row *row,
                              bool is_running);

/* Mark the copy as away (missing); it is not seeded until it is back. `why` may
 * be NULL. Returns false if its transfer is busy: try again later. */
bool location_row_set_away(struct core *c, struct index_row *row,
                           enum place_state state, const char *why);

/* Clear the away state. Call when the path exists again and, for a single file,
 * is unchanged. */
void location_row_set_back(struct core *c, struct index_row *row);

/* The new location of a copy, for location_row_move(). */
struct location_row_files {
    const char *directory, *name;
    const struct storage_stamp *stamps; /* NULL: an original, only renamed */
    const struct bitfield *good;        /* as in struct item_record */
    struct item_layout *layout;         /* with `stamps` */
    bool stays_download;                /* `remove` then needs --delete */
};

/* Point the row at the path from which the user has shared the whole item,
 * which may be its old path. No files are moved. The row becomes an original,
 * unless `at->stays_download`. Call transfer_read_first() before. Returns false
 * if the row or a secondary copy at that path is busy, or the record is
 * unreadable. */
bool location_row_move(struct core *c, struct index_row *row,
                       const struct location_row_files *at);

/* Forget the secondary copy of the item `l` at this path, because a main copy
 * is about to take the path. Returns false until that copy is forgotten. */
bool location_row_clear(struct core *c, const struct listing *l,
                        const char *directory, const char *name);

/* Release 0.3 took two spellings of one path for two copies. If `row` has such
 * a duplicate, keep the original or else the later version, and give it the
 * main role if either had it. May free `row`. */
void location_row_join(struct core *c, struct index_row *row);

#endif /* P2P_ENGINE_LOCATION_ROW_H */
