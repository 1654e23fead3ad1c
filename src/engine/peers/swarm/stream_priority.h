/* SPDX-License-Identifier: MIT */
/* stream_priority: downloads first the byte ranges that are being streamed. */
#ifndef P2P_ENGINE_STREAM_PRIORITY_H
#define P2P_ENGINE_STREAM_PRIORITY_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct bitfield;
struct member;
struct picker_block;
struct swarm;

/* As swarm_read(). True: it is at a new place, and requests should follow. */
bool stream_priority_set(struct swarm *s, const void *who, uint64_t from,
                         uint64_t end);

/* As picker_pick(), of these ranges: first for who has least ahead. */
size_t stream_priority_pick(struct swarm *s, const struct member *m,
                            const struct bitfield *offer,
                            struct picker_block *out, size_t max);

#endif /* P2P_ENGINE_STREAM_PRIORITY_H */
