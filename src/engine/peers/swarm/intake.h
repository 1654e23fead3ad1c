/* SPDX-License-Identifier: MIT */
/* intake: the way of received blocks to the disk: buffers, leaf hashes, check,
 * write and journal. One per loading item, on its loop's thread.
 *
 * Blocks land in runs of at most 256 KiB. When the leaves of a piece are known,
 * full runs go to a worker, short ones several at a time, in one job that
 * hashes, compares and writes what is good; without leaves the whole piece is
 * one job that compares the piece's hash. So nothing unverified is written, and
 * each bad block has its giver.
 *
 * A piece: start -> blocks land -> runs checked and written -> on_piece
 *   a bad block -> on_bad_block, wanted again
 *   a bad piece without leaves -> on_bad_piece, forgotten, wanted again
 *   a failed write -> on_write_failed; kept in memory until intake_retry()
 *   a failed sync -> on_write_failed, then on_lost for each unsynced piece
 */
#ifndef P2P_ENGINE_INTAKE_H
#define P2P_ENGINE_INTAKE_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct content;
struct disk_port;
struct intake;
struct loop;
struct runpool;
struct shiftmap;

#define INTAKE_NOBODY UINT32_MAX /* no giver, or blocks of several givers */

enum intake_reuse {
    INTAKE_REUSE_DONE,   /* what is missing must be downloaded */
    INTAKE_REUSE_LEAVES, /* it differs; its leaves will tell where */
    INTAKE_REUSE_FAILED, /* on_write_failed follows */
};

struct intake_ops {
    void (*on_piece)(void *arg, uint32_t piece); /* verified and on disk */
    void (*on_bad_block)(void *arg, uint32_t piece, uint32_t block,
                         uint32_t giver);
    void (*on_bad_piece)(void *arg, uint32_t piece, uint32_t giver);
    void (*on_write_failed)(void *arg, int code, const char *why);
    /* After on_piece, or in its place: the piece must be downloaded again. */
    void (*on_lost)(void *arg, uint32_t piece);
    /* After intake_reuse(), and after on_piece if all of it fitted. */
    void (*on_reused)(void *arg, uint32_t piece, enum intake_reuse result);
    void (*on_checked)(void *arg); /* more blocks may be good; may be NULL */
    void (*on_room)(void *arg);    /* after intake_await_room() */
    /* After intake_finish() (code 0: files have their final names) or
     * intake_flush(). */
    void (*on_finished)(void *arg, int code, const char *why);
    void (*on_flushed)(void *arg);
};

struct intake_setup {
    struct loop *loop;
    struct disk_port *port;
    struct content *content; /* referenced */
    struct runpool *pool;    /* outlives the intake */
    const struct intake_ops *ops;
    void *arg;
};
struct intake *intake_new(const struct intake_setup *setup);
void intake_free(struct intake *in); /* nothing under way; NULL is allowed */

/* Begin a piece (again); true when it was not begun yet. */
bool intake_start(struct intake *in, uint32_t piece);
bool intake_has(const struct intake *in, uint32_t piece);

/* Take what fits of a piece from the old file (storage_reuse_piece()); nothing
 * of it may be requested meanwhile, and `shifts` is borrowed until on_reused.
 * Then: was a block taken, and how many bytes?
 */
void intake_reuse(struct intake *in, uint32_t piece,
                  const struct shiftmap *shifts);
bool intake_has_block(const struct intake *in, uint32_t piece, uint32_t block);
uint32_t intake_reused(const struct intake *in, uint32_t piece);

/* The leaf of a block that is verified and written, of a piece that is not
 * complete yet; else NULL. */
const uint8_t *intake_leaf(const struct intake *in, uint32_t piece,
                           uint32_t block);

/* Drop what others than `giver` gave of a piece whose leaves are not known.
 * Returns bytes. */
size_t intake_keep_only(struct intake *in, uint32_t piece, uint32_t giver);

/* Are the leaves known? `data` holds proved leaves (from request `part`). */
bool intake_knows_leaves(const struct intake *in, uint32_t piece);
bool intake_add_leaves(struct intake *in, uint32_t piece, uint32_t part,
                       const uint8_t *data, uint32_t count);

/* Where the block that a connection is receiving goes. One per connection; all
 * zero when nothing is being received. */
struct intake_buffer;
struct intake_landing {
    struct intake_buffer *buffer;
    uint32_t piece, offset, length;
    uint8_t *at;
};

/* Choose memory for a block. Two connections that send the same block never
 * share memory. */
uint8_t *intake_land(struct intake *in, struct intake_landing *l,
                     uint32_t piece, uint32_t offset, uint32_t length);

/* The block arrived and is wanted: `giver` is remembered for it. */
void intake_keep(struct intake *in, struct intake_landing *l, uint32_t giver);

/* It is not wanted, or will not arrive. */
void intake_discard(struct intake *in, struct intake_landing *l);

/* Try failed writes again. */
void intake_retry(struct intake *in);

/* A piece on disk is no longer good: take it out of the journal. */
void intake_unrecord(struct intake *in, uint32_t piece);

/* Bytes in checks and writes that were not done yet; is it, with those of
 * other items, too much to ask for more? Then on_room can be had when half of
 * the memory is free again. */
size_t intake_backlog(const struct intake *in);
bool intake_is_full(const struct intake *in);
void intake_await_room(struct intake *in);

size_t intake_buffers(const struct intake *in); /* of runs, in use */

/* Who gave most of the piece that on_piece is called for. */
uint32_t intake_main_giver(const struct intake *in, uint32_t piece);

/* Verified pieces that are not in the journal yet. */
uint32_t intake_unrecorded(const struct intake *in);

/* All pieces are there: give the files their names. */
void intake_finish(struct intake *in);

/* Write the journal, wait for all jobs, close. on_flushed follows. */
void intake_flush(struct intake *in);

#endif /* P2P_ENGINE_INTAKE_H */
