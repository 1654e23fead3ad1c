/* SPDX-License-Identifier: MIT */
/* natpmp: a lease by NAT-PMP, or by PCP where the router speaks only that. */
#ifndef P2P_ROUTER_NATPMP_H
#define P2P_ROUTER_NATPMP_H

#include "router/lease.h"

extern const struct lease_way natpmp_way;

/* Call it first: read or make DIR/pcp-secret, from which PCP nonces derive. */
void natpmp_load_secret(const char *dir);

#endif /* P2P_ROUTER_NATPMP_H */
