/* SPDX-License-Identifier: MIT */
/* stream_priority: makes a download request first the byte ranges that are
 * being streamed. */
#ifndef P2P_ENGINE_STREAM_PRIORITY_H
#define P2P_ENGINE_STREAM_PRIORITY_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct bitfield;
struct member;
struct picker_block;
struct swarm;

/* Set the range that the reader `who` needs; see swarm_read(). Returns true if
 * the reader is new or has jumped, so that new requests should be sent. */
bool stream_priority_set(struct swarm *s, const void *who, uint64_t from,
                         uint64_t end);

/* Whether a reader's range has a missing piece. */
bool stream_priority_is_waiting(const struct swarm *s);

/* As picker_pick(), but only within the readers' ranges. Blocks nearest to a
 * reader's position come first, so the reader with the least data ahead is
 * served first. */
size_t stream_priority_pick(struct swarm *s, const struct member *m,
                            const struct bitfield *offer,
                            struct picker_block *out, size_t max);

#endif /* P2P_ENGINE_STREAM_PRIORITY_H */
