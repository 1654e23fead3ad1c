/* SPDX-License-Identifier: MIT */
/* compression: decides which blocks are worth compressing.
 *
 * Compression speeds up a transfer only while the network or a speed limit is
 * its bottleneck, and only if the data shrinks. The first is a fact about the
 * link to a computer, the second about an item.
 *
 * A link has a credit of bytes. It is renewed ten times a second while blocks
 * wait for either, and every block sent uses it up. So compression ends by
 * itself when a CPU or a disk becomes the bottleneck.
 *
 * Pure: rates are bytes per second, times milliseconds of a steady clock. Wire
 * bytes are counted after compression, file bytes before it.
 */
#ifndef P2P_ENGINE_COMPRESSION_H
#define P2P_ENGINE_COMPRESSION_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

/* The values are zstd's levels. */
enum compression_level {
    COMPRESSION_OFF = 0,
    COMPRESSION_FAST = 1,
    COMPRESSION_STRONG = 6, /* a tenth smaller, at a third of the speed */
};

enum {
    /* The first credit, in wire bytes. It lasts until a slow link has shown
     * itself, and costs a fast one a few milliseconds. */
    COMPRESSION_CREDIT = 256 * 1024,
    /* After so long without a block, a link counts as unknown again. */
    COMPRESSION_REST_MS = 3000,
    /* The most blocks that are skipped after one that did not shrink. */
    COMPRESSION_SKIP_MAX = 32,
};

/* Uploads to one computer. All zeros: nothing was sent. */
struct compression_link {
    uint64_t credit; /* wire bytes */
    enum compression_level level;
    int64_t used_ms;
    /* The current sample. */
    int64_t sample_ms;
    uint64_t sample_bytes; /* the backlog at its start, and all sent since */
    bool was_paced;
    bool was_bottleneck; /* the verdict of the previous sample */
};

struct compression_facts {
    uint64_t backlog; /* wire bytes that are queued or unacknowledged */
    double least_rtt_ms;
    double total_rate; /* of file bytes, to all computers */
    bool is_paced;     /* a pacer holds blocks back, since the uplink is full */
    bool is_limited;   /* a speed limit does, at either end */
    bool is_relayed;
};

/* Report the state of the link, about ten times a second while it is in use. */
void compression_observe(struct compression_link *l,
                         const struct compression_facts *f, int64_t now_ms);

/* Returns the level for blocks that are sent now. Report their size with
 * compression_spend(), whatever the level was. */
enum compression_level compression_choose(struct compression_link *l,
                                          int64_t now_ms);
void compression_spend(struct compression_link *l, uint64_t wire_bytes);

/* How the recent blocks of one upload have shrunk. All zeros: none was sent. */
struct compression_history {
    unsigned misses;                 /* blocks since the last one that shrank */
    unsigned skip;                   /* blocks that are not to be tried */
    uint64_t file_bytes, wire_bytes; /* older blocks count less */
};

/* Whether to try the next block, which has `length` bytes. If so, report the
 * outcome with compression_note_result(). */
bool compression_should_try(struct compression_history *h, size_t length);
void compression_note_result(struct compression_history *h, size_t length,
                             bool has_shrunk);

/* Record blocks that were sent, compressed or not. */
void compression_note_sent(struct compression_history *h, uint64_t file_bytes,
                           uint64_t wire_bytes);

/* Estimates the file bytes in the last `wire_bytes` that were sent. */
uint64_t compression_file_bytes(const struct compression_history *h,
                                uint64_t wire_bytes);

#endif /* P2P_ENGINE_COMPRESSION_H */
