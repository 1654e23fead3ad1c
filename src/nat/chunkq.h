/* SPDX-License-Identifier: MIT */
/* chunkq: a byte queue whose contents never move in memory, as ngtcp2 requires
 * of data that it may retransmit. An empty queue holds no memory. Initialize it
 * with zeros. */
#ifndef P2P_NAT_CHUNKQ_H
#define P2P_NAT_CHUNKQ_H

#include <stddef.h>
#include <stdint.h>

struct chunkq_chunk;
struct iovec;

struct chunkq {
    struct chunkq_chunk *first, *last;
    size_t start; /* offset of the first byte in the first chunk */
    size_t size;
};

/* Append in place. chunkq_reserve() returns the free space at the end and sets
 * `room` to its size, at least 1. chunkq_commit() must follow with the number
 * of bytes written, which may be 0. */
uint8_t *chunkq_reserve(struct chunkq *q, size_t *room);
void chunkq_commit(struct chunkq *q, size_t size);

void chunkq_append(struct chunkq *q, const uint8_t *data, size_t size);

/* Point at most `max` iovecs at the bytes from `offset` on. Returns the number
 * of iovecs used. */
size_t chunkq_peek(const struct chunkq *q, size_t offset, struct iovec *parts,
                   size_t max);

/* Remove bytes from the front. */
void chunkq_drop(struct chunkq *q, size_t size);

#endif /* P2P_NAT_CHUNKQ_H */
