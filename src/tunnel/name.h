/* SPDX-License-Identifier: MIT */
/* name: what follows from a name and from the setting. The rest is declared in
 * tunnel.h. No I/O. */
#ifndef P2P_TUNNEL_NAME_H
#define P2P_TUNNEL_NAME_H

#include "tunnel/tunnel.h"
#include "util/contact.h"

enum { TUNNEL_SECRET_SIZE = 32 };

/* What all who know the well-formed `name` and the pin have in common. */
void tunnel_secret(const char *name, const uint8_t half_pin[TUNNEL_HALF_PIN],
                   uint8_t out[TUNNEL_SECRET_SIZE]);

/* The nodes that `value` lists, and how many; 0 when it is no list. */
size_t tunnel_setting_nodes(const char *value,
                            struct contact out[TUNNEL_FIRST_NODES_MAX]);

#endif /* P2P_TUNNEL_NAME_H */
