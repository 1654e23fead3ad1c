/* SPDX-License-Identifier: MIT */
/* choke: whom we give something, by the rules of turns.h.
 */
#ifndef P2P_ENGINE_CHOKE_H
#define P2P_ENGINE_CHOKE_H

#include <stdint.h>

struct member;
struct swarm;

void choke_joined(struct swarm *s, struct member *m); /* may be written to */

/* Somebody wants something, left, or is done with a piece; or time passed. */
void choke_look(struct swarm *s);

/* Places that are free now. */
uint32_t choke_free(const struct swarm *s);

#endif /* P2P_ENGINE_CHOKE_H */
