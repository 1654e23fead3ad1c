/* SPDX-License-Identifier: MIT */
/* upnp: a lease from a UPnP Internet Gateway Device. */
#ifndef P2P_ROUTER_UPNP_H
#define P2P_ROUTER_UPNP_H

#include "router/lease.h"

extern const struct lease_way upnp_way;

#endif /* P2P_ROUTER_UPNP_H */
