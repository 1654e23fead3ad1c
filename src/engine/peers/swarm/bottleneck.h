/* SPDX-License-Identifier: MIT */
/* bottleneck: what held a swarm back in the last second, while data flows.
 *
 * Each limiter has a stopwatch where it acts, and a giver tells what its own
 * has shown. The one that ran longest is the cause, if it ran most of the time.
 */
#ifndef P2P_ENGINE_BOTTLENECK_H
#define P2P_ENGINE_BOTTLENECK_H

struct swarm;
struct swarm_stats;

/* Sets `reason` and `cause`, when there is one. */
void bottleneck_find(const struct swarm *s, struct swarm_stats *out);

/* Whether a download waits for our pause, or all its seeders have paused. */
void bottleneck_find_pause(const struct swarm *s, struct swarm_stats *out);

/* The least of all causes: we, or the peer that sends most, hold back or lose
 * packets. */
void bottleneck_find_yield(const struct swarm *s, struct swarm_stats *out);

#endif /* P2P_ENGINE_BOTTLENECK_H */
