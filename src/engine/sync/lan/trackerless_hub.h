/* SPDX-License-Identifier: MIT */
/* trackerless_hub: the work of a hub, a reachable member who stands in for an
 * offline tracker. It forwards file availability, manifests, addresses, and
 * requests for hole punching or relaying. These travel one hop only, so there
 * are no loops, and expire with their connection. */
#ifndef P2P_ENGINE_TRACKERLESS_HUB_H
#define P2P_ENGINE_TRACKERLESS_HUB_H

#include "engine/sync/lan/lan_parts.h"

struct reach_hubs;

enum {
    TRACKERLESS_SIGN_S = 12 * 3600,   /* our address is resent this often */
    TRACKERLESS_SIGNED_S = 2 * 86400, /* validity of a signed address */
    /* Least time between tracker retries that are triggered by a member who can
     * reach the tracker. */
    TRACKERLESS_RETRY_MIN_MS = 2000,
};

/* The callbacks for neighbour.h, and those for reach.h, whose `arg` is the
 * struct lan. */
const struct neighbour_ops *trackerless_hub_ops(void);
const struct reach_hubs *trackerless_hub_for_reach(void);

/* Find a connection by its `other.way.ticket`. Returns NULL if it has closed,
 * or if `l` is NULL. */
struct trackerless_conn *trackerless_hub_find(const struct lan *l,
                                              uint64_t ticket);

/* Whether a member of `g` is connected and has announced its items. */
bool trackerless_hub_has_talk(void *lan, const struct group *g);

/* Handle a notification, if it is one for this module. Returns false if it is
 * invalid and the connection must be closed. */
bool trackerless_hub_hear(struct trackerless_conn *k, const char *method,
                          json_t *params);

/* Handle a request. Returns false, without replying, if it is not for a hub. */
bool trackerless_hub_answer(struct trackerless_conn *k, const char *method,
                            json_t *params);

/* Send the peer the address at which we accept connections, if we know one and
 * have not sent it within TRACKERLESS_SIGN_S. */
void trackerless_hub_tell_address(struct trackerless_conn *k);

#endif /* P2P_ENGINE_TRACKERLESS_HUB_H */
