/* SPDX-License-Identifier: MIT */
/* path_probe: one check that a copy's files are still at their path. It is
 * prepared on the loop, run on a worker, and applied on the loop. */
#ifndef P2P_ENGINE_PATH_PROBE_H
#define P2P_ENGINE_PATH_PROBE_H

#include <stdbool.h>

#include "engine/local/index/indexrow.h"
#include "engine/local/store/storage_stamp.h"
#include "engine/sync/path_check/path_verdict.h"

struct bitfield;
struct content;
struct core;
struct profiledb;

struct path_probe {
    struct index_key row;
    char *directory, *name;
    char *staging; /* name of the partial download; NULL if complete */
    struct storage_stamp hashed; /* a single file's stamp; else inode 0 */
    struct content *content;     /* of the copy's transfer, or NULL */
    struct bitfield *chosen;
    bool looks_inside;       /* examine each file of a folder */
    bool notes_mounts;       /* remember its mount points: place_note() */
    bool watches;            /* set inotify watches: copywatch.h */
    bool examines_directory; /* if the copy is missing */
    /* The directory of a rule, whose disk is checked too; borrowed, or NULL. */
    const char *root;
    bool is_directory;

    /* The result. */
    struct path_evidence facts;
    enum path_verdict verdict;
    char *why;       /* the reason, unless the copy was found */
    bool is_quiet;   /* unchanged, and inotify will report any change */
    bool is_deleted; /* missing from the profile's disk, so not unplugged */
};

/* Prepare a probe of `row`. The caller may then set the options from
 * `looks_inside` to `root`. */
void path_probe_init(struct path_probe *p, const struct index_row *row);
void path_probe_close(struct path_probe *p);
/* Examine the disk, and fill in the result. Blocks; for a worker. */
void path_probe_take(struct path_probe *p, struct profiledb *db);

/* The probed row, or NULL if it has gone, moved or changed its version
 * meanwhile, or the engine is stopping. */
struct index_row *path_probe_row(const struct path_probe *p, struct core *c);

/* Act on the result: mark the copy as away or as back, or start a check of its
 * files. Returns false if its transfer is too busy to be marked as away. */
bool path_probe_apply(const struct path_probe *p, struct core *c);

#endif /* P2P_ENGINE_PATH_PROBE_H */
