/* SPDX-License-Identifier: MIT */
/* lease: a port that a router passes on for a while, and the ways to get one.
 * Their functions block.
 */
#ifndef P2P_ROUTER_LEASE_H
#define P2P_ROUTER_LEASE_H

#include <stdint.h>

#include "net/gateway.h"
#include "wire/pmp.h"

enum { LEASE_SECONDS = 3600 /* so long a port stays open after a power cut */ };

struct lease {
    struct gateway gateway;
    uint16_t port;         /* of this computer */
    uint16_t wish;         /* for the outside one */
    struct pmp_answer got; /* as the router says it, whichever way */
};

/* Each returns 0, P2P_ETIMEDOUT for silence, P2P_EACCES for a no,
 * P2P_ECONNECT from a router without a public address, or P2P_EPROTO.
 */
struct lease_way {
    int (*find)(struct lease *l); /* changes nothing at the router */
    int (*take)(struct lease *l); /* after find(); it renews, too */
    int (*give_back)(struct lease *l);
};

#endif /* P2P_ROUTER_LEASE_H */
