/* SPDX-License-Identifier: MIT */
/* netwatch: tells when this computer got or lost an address, or its route to
 * the internet changed: another wireless network, a cable pulled out, a VPN.
 * Waking from sleep counts too: the router's address may have changed
 * meanwhile.
 */
#ifndef P2P_NET_NETWATCH_H
#define P2P_NET_NETWATCH_H

struct loop;
struct netwatch;

enum {
    /* Addresses come one after the other, and the route after them. */
    NETWATCH_CALM_MS = 300,
};

/* Without netlink, only waking is told. */
struct netwatch *netwatch_new(struct loop *l, void (*cb)(void *arg), void *arg);

/* NULL is allowed; not inside `cb`. */
void netwatch_free(struct netwatch *w);

#endif /* P2P_NET_NETWATCH_H */
