/* SPDX-License-Identifier: MIT */
/* lan_udp: the offers and answers of reach_udp.h, in talks instead of through
 * the tracker. A hub passes them on for one step, and cannot alter them.
 */
#ifndef P2P_ENGINE_LAN_UDP_H
#define P2P_ENGINE_LAN_UDP_H

#include "engine/sync/lan/lan_parts.h"

/* As `pass_udp` and `is_informed` of struct reach_hubs. */
bool lan_udp_pass(void *lan, const struct group *g, json_t *wish);
bool lan_udp_is_informed(void *lan, const struct group *g, const char *asker);

/* The notification reach.udp, from a member of `g`. */
void lan_udp_hear(const struct lan_line *k, struct group *g, json_t *params);

#endif /* P2P_ENGINE_LAN_UDP_H */
