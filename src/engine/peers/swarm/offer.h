/* SPDX-License-Identifier: MIT */
/* offer: which of a peer's pieces may be requested now. Origins, relays, busy
 * peers and seeders that are spreading new pieces are spared.
 */
#ifndef P2P_ENGINE_OFFER_H
#define P2P_ENGINE_OFFER_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct bitfield;
struct member;
struct swarm;

/* Whether the rules of origin.h apply to it. */
bool offer_is_spared(const struct swarm *s, const struct member *m);

/* Whether it is not spared, and can be asked now or in a moment. */
bool offer_is_able(const struct swarm *s, const struct member *m);

/* NULL: nothing just now. */
const struct bitfield *offer_of(struct swarm *s, struct member *m);

/* How many of `blocks` may be requested from that offer. */
size_t offer_allows(const struct swarm *s, const struct member *m,
                    size_t blocks);

/* For the computer's meter. The first goes before pace_ask(). */
void offer_asked(struct member *m, uint64_t bytes);
void offer_came(struct member *m, uint64_t bytes);
void offer_refused(struct member *m, uint64_t bytes);

#endif /* P2P_ENGINE_OFFER_H */
