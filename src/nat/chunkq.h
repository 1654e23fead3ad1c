/* SPDX-License-Identifier: MIT */
/* chunkq: a queue of bytes that never move, as ngtcp2 needs for data that it
 * may have to send again. An empty one holds no memory. Begin with zeros.
 */
#ifndef P2P_NAT_CHUNKQ_H
#define P2P_NAT_CHUNKQ_H

#include <stddef.h>
#include <stdint.h>

struct chunkq_chunk;
struct iovec;

struct chunkq {
    struct chunkq_chunk *first, *last;
    size_t start; /* in the first chunk */
    size_t size;
};

/* Room behind the last byte, never none; chunkq_commit() must follow. */
uint8_t *chunkq_reserve(struct chunkq *q, size_t *room);
void chunkq_commit(struct chunkq *q, size_t size);

void chunkq_append(struct chunkq *q, const uint8_t *data, size_t size);

/* Describe the bytes from `offset` on in at most `max` parts; their number. */
size_t chunkq_peek(const struct chunkq *q, size_t offset, struct iovec *parts,
                   size_t max);

/* Remove bytes from the front. */
void chunkq_drop(struct chunkq *q, size_t size);

#endif /* P2P_NAT_CHUNKQ_H */
