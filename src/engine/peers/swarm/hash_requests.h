/* SPDX-License-Identifier: MIT */
/* hash_requests: a download's outstanding requests for Merkle leaf hashes. */
#ifndef P2P_ENGINE_HASH_REQUESTS_H
#define P2P_ENGINE_HASH_REQUESTS_H

#include <stdbool.h>
#include <stdint.h>

struct member;
struct peermsg_hash_request;
struct swarm;

/* Request the leaf hashes of `piece`, which the intake must have started, from
 * `m`. Does nothing if `m` refuses hash requests or an answer is already
 * expected. Returns false if `m` can take no more requests. */
bool hash_requests_send(struct swarm *s, struct member *m, uint32_t piece);

/* Whether more leaf hashes may be requested ahead of their blocks. */
bool hash_requests_has_room(const struct swarm *s);

/* Handle the answer to `r`; `data` is NULL for a rejection. Returns the piece
 * whose leaves are now all known, or BITFIELD_NONE. Hashes that fail their
 * proof get the user banned, which ends `m`. */
uint32_t hash_requests_take(struct swarm *s, struct member *m,
                            const struct peermsg_hash_request *r,
                            const uint8_t *data, uint32_t count);
/* Drop the requests that have timed out, and ask those peers for no more
 * hashes. */
void hash_requests_expire(struct swarm *s, int64_t now_ms);
/* Drop all requests that were sent to `m`. */
void hash_requests_forget(struct swarm *s, const struct member *m);

#endif /* P2P_ENGINE_HASH_REQUESTS_H */
