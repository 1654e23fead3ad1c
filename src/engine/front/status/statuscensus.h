/* SPDX-License-Identifier: MIT */
/* statuscensus: the entries and counts that need a pass over all rows of the
 * index. It reads only memory and the profile, and no shared file. */
#ifndef P2P_ENGINE_STATUSCENSUS_H
#define P2P_ENGINE_STATUSCENSUS_H

#include <stdint.h>

#include "msgq/rows.h"

struct core;
struct map;

enum { STATUSCENSUS_SAMPLE = 200 /* originals of a group */ };

struct statuscensus_group {
    uint32_t originals, watched;
    uint8_t sample[STATUSCENSUS_SAMPLE][32]; /* the first hashes */
    char name[];
};

/* A download without a holder is a note after this time. */
enum { STATUSCENSUS_ALONE_MS = 5000 };

struct statuscensus {
    struct map *progress; /* of downloads, by their copy */
    struct map *silences; /* of holders, by group */
    bool has_downloads;   /* that may stall or resume without an event */
    struct rows entries;
    struct map *groups; /* name -> struct statuscensus_group */
};

/* `out` must be all zero, or an earlier census, which is replaced. */
void statuscensus_take(struct core *c, struct statuscensus *out);
void statuscensus_stop(struct core *c, struct statuscensus *census);
void statuscensus_close(struct statuscensus *census);

#endif /* P2P_ENGINE_STATUSCENSUS_H */
