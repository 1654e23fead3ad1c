/* SPDX-License-Identifier: MIT */
/* intake_parts: the data structures of intake.h, private to intake.c. */
#ifndef P2P_ENGINE_INTAKE_PARTS_H
#define P2P_ENGINE_INTAKE_PARTS_H

#include <stdatomic.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "engine/peers/peer/runpool.h"
#include "util/err.h"

/* Memory that blocks are received into: one full run, or several short ones.
 * `holders` counts a reference for each run in the buffer, for each connection
 * that is writing into it, and for the intake while the buffer has room
 * left. */
struct intake_buffer {
    unsigned holders;
    size_t used;
    uint8_t *data;
};

/* A run: up to RUN_BLOCKS consecutive blocks of a piece. Each mask has one bit
 * per block:
 *    all    the block exists
 *    taken  a connection is writing the block to its place in `data` now
 *    here   received, not verified
 *    good   verified and written
 *    busy   in a worker's job; a subset of `here` */
struct run {
    struct intake_buffer *buffer;
    uint8_t *data; /* in `buffer` */
    uint32_t all, taken, here, good, busy;
    /* The user who sent each block, or INTAKE_NOBODY for a reused one. */
    uint32_t giver[RUN_BLOCKS];
};

struct intake_piece {
    uint32_t piece, size, blocks, run_count;
    uint32_t parts, parts_known; /* hash answers needed, and received */
    uint32_t part_mask;          /* which arrived; a 16 MiB piece has two */
    bool knows_leaves, failed;   /* failed: a write waits for intake_retry() */
    bool whole_busy;             /* a job checks the whole piece */
    bool is_lost;    /* a sync failed after some of it was written */
    uint32_t reused; /* bytes taken from local files */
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
    struct check *gathered;      /* job that is collecting runs; or NULL */
    struct timer *timer;         /* submits `gathered` */
    struct room_wait *room_wait; /* set while the disk queue is full */
    size_t backlog, jobs, buffers;
    bool flushing;
};

/* Argument of an empty disk job that completes when the disk queue has room.
 * The job and the intake each hold a reference, since either may end first. */
struct room_wait {
    atomic_uint refs;
    struct intake *in; /* NULL: the intake has been freed */
};

/* One run within a check. Its piece, `load`, is not freed while the job
 * runs. */
struct check_part {
    struct intake_piece *load;
    uint32_t run;
    uint32_t mask; /* blocks to check */
    uint32_t bad;  /* result: blocks whose hash does not match */
    int code;      /* result of writing the good blocks */
};

/* A worker's job that verifies and writes blocks: runs of one or several
 * pieces, or a whole piece whose leaf hashes are unknown. With `reused` it
 * copies a piece's blocks from local files instead. Lives until its done(). */
struct check {
    struct intake *in;
    struct content *content; /* referenced */
    struct check_part parts[RUN_PARTS];
    unsigned part_count, blocks; /* `blocks` counts only full ones */
    int dir;                     /* for storage_write_next() */
    struct intake_piece *whole;  /* instead of parts */
    bool matches;                /* result: `whole` has the right hash */
    /* Result: the blocks of `whole` that were reused. NULL for other jobs. */
    struct bitfield *reused;
    const struct shiftmap *shifts; /* of its file, or NULL */
    /* Result: storage_reuse_piece() returned 1, so leaf hashes may help. */
    bool has_old;
    size_t bytes;
    int code;
    struct err err;
};

#endif /* P2P_ENGINE_INTAKE_PARTS_H */
