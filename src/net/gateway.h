/* SPDX-License-Identifier: MIT */
/* gateway: the router through which this computer reaches the IPv4 internet. */
#ifndef P2P_NET_GATEWAY_H
#define P2P_NET_GATEWAY_H

#include <stdbool.h>
#include <stdint.h>

struct gateway {
    uint8_t address[4];
    uint8_t inside[4]; /* this computer, as the router sees it */
};

/* The next hop of a packet to the internet. False when there is none, as in
 * most VPNs. Nothing is sent. */
bool gateway_find(struct gateway *out);

/* The router of the local network. It differs while a VPN takes the traffic to
 * the internet. */
bool gateway_find_local(struct gateway *out);

/* Let a socket send from the inside address, which also chooses the interface
 * for multicast. False if this computer no longer has that address. */
bool gateway_bind(const struct gateway *g, int fd);

/* Let a UDP socket send to this port of the router, and hear nobody else. */
bool gateway_connect(const struct gateway *g, int fd, uint16_t port);

#endif /* P2P_NET_GATEWAY_H */
