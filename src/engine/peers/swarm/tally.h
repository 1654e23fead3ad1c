/* SPDX-License-Identifier: MIT */
/* tally: tells a swarm's owner what came from whom, and what went to whom. */
#ifndef P2P_ENGINE_TALLY_H
#define P2P_ENGINE_TALLY_H

#include <stdbool.h>
#include <stdint.h>

struct member;
struct swarm;

/* After each sample of its rates, and before it is forgotten. */
void tally_member(struct swarm *s, struct member *m, bool is_last);
void tally_piece(struct swarm *s, uint32_t piece, uint32_t party,
                 uint32_t reused);

#endif /* P2P_ENGINE_TALLY_H */
