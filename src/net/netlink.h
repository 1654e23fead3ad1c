/* SPDX-License-Identifier: MIT */
/* netlink: asks the kernel about routes and IPv6 addresses (rtnetlink(7)).
 * Nothing is sent to the network. */
#ifndef P2P_NET_NETLINK_H
#define P2P_NET_NETLINK_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

/* IPv4 addresses take the first four bytes. Unknown addresses are zeros. */
struct netlink_route {
    unsigned interface; /* its index */
    uint8_t router[16];
    uint8_t source[16];
};

struct netlink_address {
    unsigned interface;
    uint8_t ip[16];
    bool is_temporary; /* a privacy address (RFC 8981) */
    bool is_preferred; /* neither tentative nor deprecated (RFC 4862) */
};

/* Find the route that a packet to the internet takes, after all tables and
 * rules. `from` is its source address, or NULL to let the kernel choose one.
 * Returns false if there is no such route. */
bool netlink_far_route(int family, const uint8_t *from,
                       struct netlink_route *out);

/* List up to `max` IPv6 addresses of this computer, and return their number. */
size_t netlink_ipv6_addresses(struct netlink_address *out, size_t max);

#endif /* P2P_NET_NETLINK_H */
