/* SPDX-License-Identifier: MIT */
/* requestable: which of a peer's pieces may be requested now. Restricting them
 * offloads seeders of last resort (origin.h), relays, busy peers and peers that
 * are super-seeding. */
#ifndef P2P_ENGINE_REQUESTABLE_H
#define P2P_ENGINE_REQUESTABLE_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct bitfield;
struct member;
struct swarm;

/* Whether `m` is offloaded ("spared") by the rules of origin.h. */
bool requestable_is_spared(const struct swarm *s, const struct member *m);

/* Whether `m` is a usable alternative to such a peer: it is not offloaded
 * itself, and can serve requests now or in a moment. */
bool requestable_is_able(const struct swarm *s, const struct member *m);

/* The pieces that may be requested from `m`, borrowed; NULL if none may be
 * requested right now. */
const struct bitfield *requestable_pieces(struct swarm *s, struct member *m);

/* How many of `blocks` may be requested from those pieces. The number is
 * reduced only while the speed of an offloaded peer is being probed. */
size_t requestable_allows(const struct swarm *s, const struct member *m,
                          size_t blocks);

/* Count bytes that were requested from `m`, received or refused, to measure the
 * rate of its computer. Call requestable_asked() before pace_ask(). */
void requestable_asked(struct member *m, uint64_t bytes);
void requestable_came(struct member *m, uint64_t bytes);
void requestable_refused(struct member *m, uint64_t bytes);

#endif /* P2P_ENGINE_REQUESTABLE_H */
