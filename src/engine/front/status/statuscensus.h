/* SPDX-License-Identifier: MIT */
/* statuscensus: finds the status entries and counts that need a pass over the
 * whole index. It reads memory and the profile, but no shared file. It may also
 * ask the tracker when an item's other seeders were last online. */
#ifndef P2P_ENGINE_STATUSCENSUS_H
#define P2P_ENGINE_STATUSCENSUS_H

#include <stdint.h>

#include "msgq/rows.h"

struct core;
struct map;

enum { STATUSCENSUS_SAMPLE = 200 /* most hashes kept for a group */ };

/* Counts of a group's originals, and of those that are watched or served. */
struct statuscensus_group {
    uint32_t originals, watched;
    uint8_t sample[STATUSCENSUS_SAMPLE][32]; /* hashes of the first originals */
    char name[];
};

/* A download without a seeder gets a note after this time. */
enum { STATUSCENSUS_ALONE_MS = 5000 };

struct statuscensus {
    struct map *progress; /* copy key -> a download's last progress */
    struct map *silences; /* group -> when other seeders were last online */
    bool has_downloads;   /* some may stall or resume without an event */
    struct rows entries;
    struct map *groups; /* name -> struct statuscensus_group */
};

/* Take a census into `out`, which must be zeroed or hold an earlier census. */
void statuscensus_take(struct core *c, struct statuscensus *out);
/* Cancel the census's pending calls to trackers. */
void statuscensus_stop(struct core *c, struct statuscensus *census);
void statuscensus_close(struct statuscensus *census);

#endif /* P2P_ENGINE_STATUSCENSUS_H */
