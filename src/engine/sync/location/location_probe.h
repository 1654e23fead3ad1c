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
    char *staging; /* name of the partial download; NULL if complete */
    struct storage_stamp hashed; /* a single file's stamp; else inode 0 */
    struct content *content;     /* of the copy's transfer, or NULL */
    struct bitfield *chosen;
    bool looks_inside; /* examine each file of a folder */
    bool notes_mounts; /* remember its mount points: place_note() */
    bool watches;      /* set inotify watches: copywatch.h */
    bool is_directory;

    /* The result. */
    enum place_state state;
    char *why; /* the reason, unless the state is PLACE_HERE */
    bool has_changed, lacks_files;
    bool is_quiet;   /* unchanged, and inotify will report any change */
    bool is_deleted; /* missing from the profile's disk, so not unplugged */
};

/* Prepare a probe of `row`. The caller may then set `looks_inside`,
 * `notes_mounts` and `watches`. */
void location_probe_init(struct location_probe *p, const struct index_row *row);
void location_probe_close(struct location_probe *p);
/* Examine the disk, and fill in the result. Blocks; for a worker. */
void location_probe_take(struct location_probe *p, struct profiledb *db);

/* The probed row, or NULL if it has gone, moved or changed its version
 * meanwhile, or the engine is stopping. */
struct index_row *location_probe_row(const struct location_probe *p,
                                     struct core *c);

/* Act on the result: mark the copy as away or as back, or start a check of its
 * files. Returns false if its transfer is too busy to be marked as away. */
bool location_probe_apply(const struct location_probe *p, struct core *c);

#endif /* P2P_ENGINE_LOCATION_PROBE_H */
