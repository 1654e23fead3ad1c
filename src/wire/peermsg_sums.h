/* SPDX-License-Identifier: MIT */
/* peermsg_sums: the extension message p2p_sums, which asks for the rolling sums
 * (util/rollsum.h) of some blocks of a file, and carries them. */
#ifndef P2P_WIRE_PEERMSG_SUMS_H
#define P2P_WIRE_PEERMSG_SUMS_H

#include <stddef.h>
#include <stdint.h>

struct buf;

enum {
    PEERMSG_SUM = 6,        /* bytes */
    PEERMSG_SUMS_MAX = 512, /* in one message */
};

enum peermsg_sums_kind {
    PEERMSG_SUMS_REQUEST,
    PEERMSG_SUMS_ANSWER,
    PEERMSG_SUMS_REJECT,
};

/* `count` full blocks of one file, `stride` blocks apart. The first one is
 * block number `block` of `piece`. */
struct peermsg_sums_range {
    uint32_t piece, block, stride, count;
};

struct peermsg_sums {
    enum peermsg_sums_kind kind;
    struct peermsg_sums_range range;
    uint64_t sums[PEERMSG_SUMS_MAX]; /* only in an answer */
};

/* `id` is the one that the other side gave to p2p_sums. Returns 0, or
 * P2P_ETOOBIG if `b` is full. */
int peermsg_put_sums(struct buf *b, uint8_t id, const struct peermsg_sums *s);

/* Returns 0, or P2P_EPROTO. The caller checks that the blocks exist. */
int peermsg_read_sums(const uint8_t *data, size_t size,
                      struct peermsg_sums *out);

#endif /* P2P_WIRE_PEERMSG_SUMS_H */
