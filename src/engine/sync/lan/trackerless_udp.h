/* SPDX-License-Identifier: MIT */
/* trackerless_udp: signalling for UDP hole punching (reach_udp.h) while the
 * tracker is offline. A hub forwards it one hop, and cannot alter it. */
#ifndef P2P_ENGINE_TRACKERLESS_UDP_H
#define P2P_ENGINE_TRACKERLESS_UDP_H

#include "engine/sync/lan/lan_parts.h"

/* These implement `pass_udp` and `is_informed` of struct reach_hubs
 * (reach_hub.h). */
bool trackerless_udp_pass(void *lan, const struct group *g, json_t *wish);
bool trackerless_udp_is_informed(void *lan, const struct group *g,
                                 const char *asker);

/* Handle a reach.udp notification from a member of `g`: deliver it if it is for
 * this computer, or else forward it to its receiver. */
void trackerless_udp_hear(const struct trackerless_conn *k, struct group *g,
                          json_t *params);

#endif /* P2P_ENGINE_TRACKERLESS_UDP_H */
