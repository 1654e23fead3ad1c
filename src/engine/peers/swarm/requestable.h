/* SPDX-License-Identifier: MIT */
/* requestable: which of a peer's pieces may be requested now. This offloads
 * origins, relays, busy peers and peers that are super-seeding. */
#ifndef P2P_ENGINE_REQUESTABLE_H
#define P2P_ENGINE_REQUESTABLE_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct bitfield;
struct member;
struct swarm;

/* Whether the rules of origin.h apply to it. */
bool requestable_is_spared(const struct swarm *s, const struct member *m);

/* Whether it is not spared, and can be asked now or in a moment. */
bool requestable_is_able(const struct swarm *s, const struct member *m);

/* NULL: nothing just now. */
const struct bitfield *requestable_pieces(struct swarm *s, struct member *m);

/* How many of `blocks` may be requested from that offer. */
size_t requestable_allows(const struct swarm *s, const struct member *m,
                          size_t blocks);

/* For the computer's meter. The first goes before pace_ask(). */
void requestable_asked(struct member *m, uint64_t bytes);
void requestable_came(struct member *m, uint64_t bytes);
void requestable_refused(struct member *m, uint64_t bytes);

#endif /* P2P_ENGINE_REQUESTABLE_H */
