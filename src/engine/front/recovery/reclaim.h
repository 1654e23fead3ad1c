/* SPDX-License-Identifier: MIT */
/* reclaim: after a login at a member's tracker, get from that member the groups
 * whose own tracker is away, and have other members complete their histories.
 */
#ifndef P2P_ENGINE_RECLAIM_H
#define P2P_ENGINE_RECLAIM_H

#include <stdbool.h>
#include <stdint.h>

struct core;

/* At the primary. Warnings go to `request`. `reviews_all`: also of groups that
 * came from the tracker itself, which may be the helper's way round the review.
 * `cb` comes once, perhaps inside this call. */
void reclaim_groups(struct core *c, uint64_t request, bool reviews_all,
                    void (*cb)(void *arg), void *arg);

#endif /* P2P_ENGINE_RECLAIM_H */
