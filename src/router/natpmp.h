/* SPDX-License-Identifier: MIT */
/* natpmp: a lease by NAT-PMP, or by PCP where the router speaks only that. */
#ifndef P2P_ROUTER_NATPMP_H
#define P2P_ROUTER_NATPMP_H

#include "router/lease.h"

extern const struct lease_way natpmp_way;

#endif /* P2P_ROUTER_NATPMP_H */
