/* SPDX-License-Identifier: MIT */
/* recovery_client: after a login at a member's tracker, recovers the groups
 * whose own tracker is offline. Other members complete their histories. */
#ifndef P2P_ENGINE_RECOVERY_CLIENT_H
#define P2P_ENGINE_RECOVERY_CLIENT_H

#include <stdbool.h>
#include <stdint.h>

struct core;

/* At the primary. Warnings go to `request`. `reviews_all`: also of groups that
 * came from the tracker itself, which may be the helper's way round the review.
 * `cb` comes once, perhaps inside this call. */
void recovery_client_groups(struct core *c, uint64_t request, bool reviews_all,
                            void (*cb)(void *arg), void *arg);

#endif /* P2P_ENGINE_RECOVERY_CLIENT_H */
