/* SPDX-License-Identifier: MIT */
/* plan_active: chooses which copy of a version joins the swarm (index.h). Peers
 * request a version by its infohash, so only one copy can. No I/O. */
#ifndef P2P_ENGINE_PLAN_ACTIVE_H
#define P2P_ENGINE_PLAN_ACTIVE_H

#include <stdbool.h>
#include <stddef.h>

enum copy_activity {
    ACTIVITY_NONE,
    ACTIVITY_SEEDS_PART,
    ACTIVITY_SEEDS_WHOLE,
    ACTIVITY_AWAITS_SPACE,
    ACTIVITY_DOWNLOADS,
};

struct active_facts {
    bool is_main, is_active;
    enum copy_activity activity; /* that it has, or would have if active */
    /* Of a secondary download. */
    bool is_stalled, goes_first; /* transfer_secondary_goes_first() */
};

/* Returns the index of the copy, or `count` for none. */
size_t plan_active(const struct active_facts *copies, size_t count);

#endif /* P2P_ENGINE_PLAN_ACTIVE_H */
