/* SPDX-License-Identifier: MIT */
/* upnp: a lease from a UPnP Internet Gateway Device. */
#ifndef P2P_ROUTER_UPNP_H
#define P2P_ROUTER_UPNP_H

#include <stdbool.h>

#include "router/lease.h"

extern const struct lease_way upnp_way;

/* Search for routers now, so that the next find() waits less. */
void upnp_search(const struct lease *l);

/* Does the router that was found last name another address than before? It
 * blocks for one request, and sends none where no router was found. */
bool upnp_has_new_address(const struct lease *l);

#endif /* P2P_ROUTER_UPNP_H */
