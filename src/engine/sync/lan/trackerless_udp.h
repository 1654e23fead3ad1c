/* SPDX-License-Identifier: MIT */
/* trackerless_udp: signalling for UDP hole punching (reach_udp.h) while the
 * tracker is offline. A hub forwards it one hop, and cannot alter it. */
#ifndef P2P_ENGINE_TRACKERLESS_UDP_H
#define P2P_ENGINE_TRACKERLESS_UDP_H

#include "engine/sync/lan/lan_parts.h"

/* As `pass_udp` and `is_informed` of struct reach_hubs. */
bool trackerless_udp_pass(void *lan, const struct group *g, json_t *wish);
bool trackerless_udp_is_informed(void *lan, const struct group *g,
                                 const char *asker);

/* The notification reach.udp, from a member of `g`. */
void trackerless_udp_hear(const struct trackerless_conn *k, struct group *g,
                          json_t *params);

#endif /* P2P_ENGINE_TRACKERLESS_UDP_H */
