/* SPDX-License-Identifier: MIT */
/* leafask: the requests for leaf hashes that a download has under way. */
#ifndef P2P_ENGINE_LEAFASK_H
#define P2P_ENGINE_LEAFASK_H

#include <stdbool.h>
#include <stdint.h>

struct member;
struct peermsg_hash_request;
struct swarm;

/* For a piece that the intake has; false when `m` can take no more requests. */
bool leafask_send(struct swarm *s, struct member *m, uint32_t piece);

/* An answer. Returns the piece whose leaves are now known, or BITFIELD_NONE;
 * a wrong answer ends `m`. */
uint32_t leafask_take(struct swarm *s, struct member *m,
                      const struct peermsg_hash_request *r, const uint8_t *data,
                      uint32_t count);
void leafask_expire(struct swarm *s, int64_t now_ms);
void leafask_forget(struct swarm *s, const struct member *m);

#endif /* P2P_ENGINE_LEAFASK_H */
