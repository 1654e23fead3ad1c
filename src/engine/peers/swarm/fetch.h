/* SPDX-License-Identifier: MIT */
/* fetch: the loading half of a swarm: what to ask whom, and what becomes of it.
 */
#ifndef P2P_ENGINE_FETCH_H
#define P2P_ENGINE_FETCH_H

#include <stdbool.h>
#include <stdint.h>

struct member;
struct peermsg_hash_request;
struct picker_block;
struct swarm;

enum { SWARM_PARKED_DOUBLINGS = 6 /* of the pause, while syncs fail */ };

/* All do nothing when the swarm does not load. */
void fetch_start(struct swarm *s);
void fetch_free(struct swarm *s);
void fetch_add(struct swarm *s, struct member *m); /* its pieces are known */
void fetch_remove(struct swarm *s, struct member *m);
void fetch_has(struct swarm *s, struct member *m, uint32_t piece);
void fetch_lacks(struct swarm *s, struct member *m, uint32_t piece);
void fetch_suggested(struct swarm *s, struct member *m, uint32_t piece);
void fetch_choke(struct swarm *s, struct member *m);
void fetch_origin(struct swarm *s, struct member *m); /* it says it is one */
void fetch_fill_origins(struct swarm *s);             /* others came or went */
void fetch_fill(struct swarm *s, struct member *m);
void fetch_fill_all(struct swarm *s);
void fetch_poll(struct swarm *s, int64_t now_ms);
void fetch_tick(struct swarm *s, int64_t now_ms);
void fetch_park(struct swarm *s, int code, const char *why);
uint8_t *fetch_place(struct swarm *s, struct member *m,
                     const struct picker_block *b);
void fetch_block(struct swarm *s, struct member *m,
                 const struct picker_block *b);
void fetch_reject(struct swarm *s, struct member *m,
                  const struct picker_block *b, bool was_canceled);
void fetch_hashes(struct swarm *s, struct member *m,
                  const struct peermsg_hash_request *r, const uint8_t *data,
                  uint32_t count);
void fetch_retry(struct swarm *s);

/* A piece on disk proved bad or changed: stop offering it (BEP 54), and load it
 * again. */
void fetch_lost(struct swarm *s, uint32_t piece);

#endif /* P2P_ENGINE_FETCH_H */
