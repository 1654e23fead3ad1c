/* SPDX-License-Identifier: MIT */
/* recovery_client: recovers the user's groups whose own tracker is offline.
 * After a login at a tracker that another member (the helper) hosts, it fetches
 * the membership logs from that helper. Then it asks the other members for
 * newer entries. */
#ifndef P2P_ENGINE_RECOVERY_CLIENT_H
#define P2P_ENGINE_RECOVERY_CLIENT_H

#include <stdbool.h>
#include <stdint.h>

struct core;

/* Recover groups through the primary tracker, and send `request` a warning with
 * the review of each (rescue_warn()). With `reviews_all`, groups that came from
 * the tracker itself are reviewed too, since the helper could otherwise use the
 * tracker to avoid the review. `cb` is called once, possibly before this
 * returns. */
void recovery_client_groups(struct core *c, uint64_t request, bool reviews_all,
                            void (*cb)(void *arg), void *arg);

#endif /* P2P_ENGINE_RECOVERY_CLIENT_H */
