/* SPDX-License-Identifier: MIT */
/* offer: which of a peer's pieces may be requested now. Origins, relays, busy
 * peers and seeders that are spreading new pieces are spared.
 */
#ifndef P2P_ENGINE_OFFER_H
#define P2P_ENGINE_OFFER_H

#include <stdbool.h>

struct bitfield;
struct member;
struct swarm;

/* Whether the rules of origin.h apply to it. */
bool offer_is_spared(const struct swarm *s, const struct member *m);

/* Whether it is not spared, and can be asked now or in a moment. */
bool offer_is_able(const struct swarm *s, const struct member *m);

/* NULL: nothing just now. */
const struct bitfield *offer_of(struct swarm *s, struct member *m);

#endif /* P2P_ENGINE_OFFER_H */
