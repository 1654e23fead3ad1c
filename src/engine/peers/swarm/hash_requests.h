/* SPDX-License-Identifier: MIT */
/* hash_requests: a download's outstanding requests for Merkle leaf hashes. */
#ifndef P2P_ENGINE_HASH_REQUESTS_H
#define P2P_ENGINE_HASH_REQUESTS_H

#include <stdbool.h>
#include <stdint.h>

struct member;
struct peermsg_hash_request;
struct swarm;

/* For a piece that the intake has; false when `m` can take no more requests. */
bool hash_requests_send(struct swarm *s, struct member *m, uint32_t piece);

/* An answer. Returns the piece whose leaves are now known, or BITFIELD_NONE;
 * a wrong answer ends `m`. */
uint32_t hash_requests_take(struct swarm *s, struct member *m,
                            const struct peermsg_hash_request *r,
                            const uint8_t *data, uint32_t count);
void hash_requests_expire(struct swarm *s, int64_t now_ms);
void hash_requests_forget(struct swarm *s, const struct member *m);

#endif /* P2P_ENGINE_HASH_REQUESTS_H */
