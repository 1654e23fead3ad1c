/* SPDX-License-Identifier: MIT */
/* webhome: the private IPv4 network that this computer is in. Many have the
 * same numbers, so the router's hardware address is part of its identity.
 */
#ifndef P2P_ENGINE_WEBHOME_H
#define P2P_ENGINE_WEBHOME_H

#include <netinet/in.h>
#include <stdbool.h>
#include <stdint.h>

struct webhome {
    char identity[64]; /* "192.168.1.5/24 MAC"; "" in no such network */
    char host[INET_ADDRSTRLEN]; /* this computer */
    uint32_t address, mask;     /* in network byte order */
    bool awaits_router;         /* there is one, which has not answered ARP */
};

/* That of the address `preferred`, or else of the router, or else the first.
 * An unknown router gets an empty datagram, so that the kernel asks for it. */
struct webhome webhome_find(const char *preferred);

bool webhome_contains(const struct webhome *h, const char *host);

#endif /* P2P_ENGINE_WEBHOME_H */
