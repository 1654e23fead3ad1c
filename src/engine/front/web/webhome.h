/* SPDX-License-Identifier: MIT */
/* webhome: identifies the private IPv4 network (home network) that this
 * computer is in, so that a `--home` link works only there. Many networks use
 * the same addresses, so the router's MAC address is part of the identity. */
#ifndef P2P_ENGINE_WEBHOME_H
#define P2P_ENGINE_WEBHOME_H

#include <netinet/in.h>
#include <stdbool.h>
#include <stdint.h>

struct webhome {
    char identity[64]; /* "192.168.1.5/24 MAC"; "" if not in such a network */
    char host[INET_ADDRSTRLEN]; /* this computer's address, as text */
    uint32_t address, mask;     /* in network byte order */
    /* The network has a router, but ARP has not given its MAC address yet. */
    bool awaits_router;
};

/* Find the current home network; all zero if there is none. Of several, this
 * picks the LAN that ownaddress.h gives a listener at `preferred`. If the
 * router's MAC address is unknown, it sends the router an empty datagram to
 * make the kernel issue an ARP request. */
struct webhome webhome_find(const char *preferred);

/* Whether `host` is an IPv4 address in the subnet of `h`. */
bool webhome_contains(const struct webhome *h, const char *host);

#endif /* P2P_ENGINE_WEBHOME_H */
