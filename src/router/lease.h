/* SPDX-License-Identifier: MIT */
/* lease: a port that a router passes on for a while, and the ways to get one.
 * Their functions block.
 */
#ifndef P2P_ROUTER_LEASE_H
#define P2P_ROUTER_LEASE_H

#include <stdbool.h>
#include <stdint.h>

#include "crypto/sha256.h"
#include "net/gateway.h"
#include "wire/pmp.h"

enum {
    LEASE_SECONDS = 3600, /* so long a port stays open after a power cut */
    /* Between tries while the router gives the wished port to another address,
     * or does not renew it. Links are dead from its end until the next try. */
    LEASE_CONTESTED_S = 30,
};

struct lease {
    struct gateway gateway;
    uint16_t port; /* of this computer */
    uint16_t wish; /* for the outside one */
    /* The outside port of the last take() at this gateway, or 0. If it is not
     * the wish, it is a substitute. */
    uint16_t held_port;
    /* This computer's address when it last got a port, or zeros. A mapping to
     * that address outlasts a change of address. */
    uint8_t last_inside[4];
    bool is_patient;       /* find() waits longer for a silent router */
    struct pmp_answer got; /* as the router says it, whichever way */
};

/* Each returns 0, P2P_ETIMEDOUT for silence, P2P_EACCES for a no,
 * P2P_ECONNECT from a router that reports no connection, or P2P_EPROTO.
 */
struct lease_way {
    int (*find)(struct lease *l); /* changes nothing at the router */
    /* After find(): get or renew the wished port, else a substitute. Only one
     * of them stays mapped. */
    int (*take)(struct lease *l);
    int (*give_back)(struct lease *l); /* the held port */
};

/* Call it first: read or make DIR/pcp-secret, for lease_identity(). */
void lease_load_secret(const char *dir);

/* Bytes by which this profile knows its mappings again, even after a power cut.
 * They differ for each router's address. */
void lease_identity(const struct lease *l, uint8_t out[SHA256_SIZE]);

#endif /* P2P_ROUTER_LEASE_H */
