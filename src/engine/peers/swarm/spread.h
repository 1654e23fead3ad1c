/* SPDX-License-Identifier: MIT */
/* spread: the first holder of an item gives each piece once before it gives any
 * twice: its line is what everybody waits for.
 */
#ifndef P2P_ENGINE_SPREAD_H
#define P2P_ENGINE_SPREAD_H

#include <stdbool.h>
#include <stdint.h>

struct member;
struct swarm;

/* Who has everything suggests to each taker other pieces, so that each leaves
 * once before any leaves twice. */
void spread_note(struct swarm *s, const struct member *m); /* pieces known */
void spread_has(struct swarm *s, struct member *m, uint32_t piece);
void spread_requested(struct swarm *s, struct member *m);
void spread_suggest(struct swarm *s);
/* Its turn is over: what it was not given yet may be suggested to others. */
void spread_take_back(struct swarm *s, struct member *m);
/* Decides whether new pieces still keep our line busy. */
void spread_poll(struct swarm *s, int64_t now_ms);
void spread_left(struct swarm *s, const struct member *m); /* for others now */

/* A member with some files of a folder stays connected, but takes no more. */
bool spread_is_taker(const struct member *m);

#endif /* P2P_ENGINE_SPREAD_H */
