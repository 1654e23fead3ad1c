/* SPDX-License-Identifier: MIT */
/* joined: the swarms that a session is in, and its place in each.
 *
 * A small table for millions of entries: 16 bytes a slot, at most three
 * quarters of them in use. The keys are addresses of our own, which nobody
 * outside chooses, so they need no secret as those of util/map.h.
 */
#ifndef P2P_TRACKER_JOINED_H
#define P2P_TRACKER_JOINED_H

#include <stdbool.h>
#include <stdint.h>

struct joined_slot {
    void *swarm; /* NULL: free */
    uint32_t at;
};

struct joined {
    struct joined_slot *slots;
    uint32_t slot_count; /* 0 or a power of two */
    uint32_t count;
};

/* All zero is an empty one. */
void joined_close(struct joined *j);

/* False when the session is not in this swarm. */
bool joined_get(const struct joined *j, const void *swarm, uint32_t *at);

/* Add it, or change its place. */
void joined_put(struct joined *j, void *swarm, uint32_t at);
void joined_remove(struct joined *j, const void *swarm);

/* Walk: start with *cursor = 0; NULL at the end. The table must not change
 * meanwhile. */
void *joined_next(const struct joined *j, uint32_t *cursor, uint32_t *at);

#endif /* P2P_TRACKER_JOINED_H */
