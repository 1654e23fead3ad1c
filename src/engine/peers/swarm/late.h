/* SPDX-License-Identifier: MIT */
/* late: has a giver kept us waiting too long? Four degrees, mildest first, for
 * one that has requests of ours.
 */
#ifndef P2P_ENGINE_LATE_H
#define P2P_ENGINE_LATE_H

#include <stdbool.h>
#include <stdint.h>

struct member;
struct swarm;

/* The way to it may be at fault. */
bool late_is_overdue(const struct swarm *s, const struct member *m,
                     int64_t now_ms);

/* Others should be asked for the same blocks. */
bool late_is_slow(const struct swarm *s, const struct member *m,
                  int64_t now_ms);

/* The same in the endgame: an idle peer would bring them much sooner. */
bool late_delays_end(const struct swarm *s, const struct member *m,
                     int64_t now_ms);

/* Its blocks are not counted on any more. */
bool late_is_stalled(const struct swarm *s, const struct member *m,
                     int64_t now_ms);

/* The connection is of no use. */
bool late_is_gone(const struct member *m, int64_t now_ms);

/* Once a second: notes whether our own downlink is full. */
void late_tick(struct swarm *s, int64_t now_ms);

#endif /* P2P_ENGINE_LATE_H */
