/* SPDX-License-Identifier: MIT */
/* intake_parts: what an intake is made of; for intake.c alone. */
#ifndef P2P_ENGINE_INTAKE_PARTS_H
#define P2P_ENGINE_INTAKE_PARTS_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "engine/peers/peer/runpool.h"
#include "util/err.h"

/* Memory that blocks land in: a full run, or several short ones. Held by each
 * run that lies in it, by each connection that is writing into it now, and by
 * the intake while there is room left. */
struct intake_buffer {
    unsigned holders;
    size_t used;
    uint8_t *data;
};

/* Blocks of a run, a bit each. here and good never overlap with free places:
 *   taken  a connection is writing the block to its place in `data` now
 *   here   received, not verified
 *   good   verified and written
 *   busy   in a job; a part of here
 */
struct run {
    struct intake_buffer *buffer;
    uint8_t *data; /* in `buffer` */
    uint32_t all, taken, here, good, busy;
    uint32_t giver[RUN_BLOCKS];
};

struct intake_piece {
    uint32_t piece, size, blocks, run_count;
    uint32_t parts, parts_known; /* answers that make up the leaves */
    uint32_t part_mask;          /* which; a piece of 16 MiB has two */
    bool knows_leaves, failed;   /* failed: a write waits for intake_retry() */
    bool whole_busy;             /* a job checks the whole piece */
    bool is_lost;    /* a sync failed after some of it was written */
    uint32_t reused; /* bytes */
    uint8_t (*leaves)[32];
    struct run runs[];
};

struct intake {
    struct loop *loop;
    struct disk_port *port;
    struct content *content;
    const struct manifest *m;
    struct runpool *pool;
    const struct intake_ops *ops;
    void *arg;
    struct logbook *logbook;
    struct map *loads;           /* piece -> struct intake_piece */
    struct intake_buffer *open;  /* has room for more short runs; or NULL */
    struct check *gathered;      /* not submitted yet; or NULL */
    struct timer *timer;         /* submits it */
    struct room_wait *room_wait; /* while the memory is full; or NULL */
    size_t backlog, jobs, buffers;
    bool flushing, finishing;
};

/* Parked in the pool until there is room. */
struct room_wait {
    struct intake *in; /* NULL: it is gone */
};

/* A run in a check; its load stays while the job is under way. */
struct check_part {
    struct intake_piece *load;
    uint32_t run;
    uint32_t mask; /* blocks to check */
    uint32_t bad;  /* result: those that do not match */
    int code;      /* result: of writing the others */
};

/* One job: runs of one or several pieces, or a whole piece without leaves.
 * Lives until its done(). */
struct check {
    struct intake *in;
    struct content *content; /* referenced */
    struct check_part parts[RUN_PARTS];
    unsigned part_count, blocks; /* only full blocks count */
    int dir;                     /* for storage_write_next() */
    struct intake_piece *whole;  /* instead of parts */
    bool matches;                /* result: the whole piece */
    struct bitfield *reused; /* blocks of `whole` from the old file; or NULL */
    bool has_old;            /* result: that file reaches so far */
    size_t bytes;
    int code;
    struct err err;
};

#endif /* P2P_ENGINE_INTAKE_PARTS_H */
