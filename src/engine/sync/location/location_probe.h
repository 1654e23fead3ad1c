/* SPDX-License-Identifier: MIT */
/* location_probe: one check that a copy's files are still at their path. It is
 * prepared on the loop, run on a worker, and applied on the loop. */
#ifndef P2P_ENGINE_LOCATION_PROBE_H
#define P2P_ENGINE_LOCATION_PROBE_H

#include <stdbool.h>

#include "engine/local/index/indexrow.h"
#include "engine/local/store/place.h"
#include "engine/local/store/storage_stamp.h"

struct bitfield;
struct content;
struct core;

struct location_probe {
    struct index_key row;
    char *directory, *name;
    char *staging;               /* NULL if the copy is complete */
    struct storage_stamp hashed; /* of a single file; or its inode is 0 */
    struct content *content;     /* of its transfer, or NULL */
    struct bitfield *chosen;
    bool looks_inside; /* examine each file of a folder */
    bool notes_mounts; /* remember its mount points: place_note() */
    bool watches;      /* set its watches: copywatch.h */
    bool is_directory;

    enum place_state state;
    char *why; /* the reason, unless the state is PLACE_HERE */
    bool has_changed, lacks_files;
    bool is_quiet;   /* unchanged, and an event will tell of a change */
    bool is_deleted; /* missing from the profile's disk, so not unplugged */
};

void location_probe_init(struct location_probe *p, const struct index_row *row);
void location_probe_close(struct location_probe *p);
void location_probe_take(struct location_probe *p,
                         struct profiledb *db); /* worker */

/* The row, unless it has gone or moved meanwhile. */
struct index_row *location_probe_row(const struct location_probe *p,
                                     struct core *c);

/* Act on the result: mark the copy as away or as back, or start a check of its
 * files. False when its transfer is busy. */
bool location_probe_apply(const struct location_probe *p, struct core *c);

#endif /* P2P_ENGINE_LOCATION_PROBE_H */
