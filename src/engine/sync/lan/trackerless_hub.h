/* SPDX-License-Identifier: MIT */
/* trackerless_hub: while the tracker is offline, a reachable member forwards
 * file availability, manifests, addresses and introductions. They travel one
 * hop only, so there are no loops, and expire with their connection. */
#ifndef P2P_ENGINE_TRACKERLESS_HUB_H
#define P2P_ENGINE_TRACKERLESS_HUB_H

#include "engine/sync/lan/lan_parts.h"

struct reach_hubs;

enum {
    TRACKERLESS_SIGN_S = 12 * 3600,   /* an address is signed anew, */
    TRACKERLESS_SIGNED_S = 2 * 86400, /* and believed for so long */
    TRACKERLESS_RETRY_MIN_MS =
        2000, /* between calls to trackers that a member found */
};

const struct neighbour_ops *trackerless_hub_ops(void);
const struct reach_hubs *
trackerless_hub_for_reach(void); /* its `arg` is the lan */

/* NULL when that talk has ended, or `l` is NULL. */
struct trackerless_conn *trackerless_hub_find(const struct lan *l,
                                              uint64_t ticket);

/* With a member of `g` who has told what he holds. */
bool trackerless_hub_has_talk(void *lan, const struct group *g);

/* False ends the talk. */
bool trackerless_hub_hear(struct trackerless_conn *k, const char *method,
                          json_t *params);

/* False when the request is not for a hub. */
bool trackerless_hub_answer(struct trackerless_conn *k, const char *method,
                            json_t *params);

/* Tell him where we can be called, if we know and that is due. */
void trackerless_hub_tell_address(struct trackerless_conn *k);

#endif /* P2P_ENGINE_TRACKERLESS_HUB_H */
