/* SPDX-License-Identifier: MIT */
/* location_row: updates a copy's path and state, with or without a running
 * transfer. No function here creates a transfer for a single file. */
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

void location_row_set_origin(struct index_row *row, bool is_origin);

void location_row_set_running(struct core *c, struct index_row *row,
                              bool is_running);

/* Mark the copy as away; it is not offered until it is back. `why` may be NULL.
 * False when its transfer is busy: try again later. */
bool location_row_set_away(struct core *c, struct index_row *row,
                           enum place_state state, const char *why);

/* Call when the place is there again and, for a single file, is unchanged. */
void location_row_set_back(struct core *c, struct index_row *row);

struct location_row_files {
    const char *directory, *name;
    const struct storage_stamp *stamps; /* NULL: an original, only renamed */
    const struct bitfield *good;        /* as in struct item_record */
    struct item_layout *layout;         /* with `stamps` */
    bool stays_download;                /* `remove` then needs --delete */
};

/* The user has shared the whole item from this place, which may be its old one.
 * That makes the row an original, unless `stays_download`. Call
 * transfer_read_first() before. False when the row is busy or its record is
 * unreadable. */
bool location_row_move(struct core *c, struct index_row *row,
                       const struct location_row_files *at);

/* Forget the further copy of the item of `l` at this place, which is about to
 * be the place of a main copy. False while that copy is not forgotten yet. */
bool location_row_clear(struct core *c, const struct listing *l,
                        const char *directory, const char *name);

/* Release 0.3 took two spellings of a path for two copies. If `row` has such a
 * duplicate, the later version stays, with the higher role. May free `row`. */
void location_row_join(struct core *c, struct index_row *row);

#endif /* P2P_ENGINE_LOCATION_ROW_H */
