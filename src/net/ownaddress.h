/* SPDX-License-Identifier: MIT */
/* ownaddress: decides under which addresses and port others reach a listener on
 * this computer. Links, invitations and `host` name only what it finds. Nothing
 * is sent to the network. */
#ifndef P2P_NET_OWNADDRESS_H
#define P2P_NET_OWNADDRESS_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "net/address.h"
#include "util/contact.h"

struct portmap_state;

enum { OWNADDRESS_SPARES = 3 };

/* An address that the listener lacks has the host "". */
struct ownaddress {
    /* The one to give to friends: the first that exists of a port mapping, a
     * public IPv4 address, `lan`, an IPv6 address and `local`. */
    struct contact best;
    /* The router's public address, with the mapped port. Without a mapping it
     * has the listener's port, which may be forwarded by hand. */
    struct contact outside;
    struct contact lan;    /* IPv4 in the local network, also under a VPN */
    struct contact routed; /* IPv4 towards the internet: `lan`, or a VPN's */
    struct contact ipv6;   /* public and lasting; under a VPN, the VPN's */
    struct contact local;  /* for programs on this computer */
    /* Further private addresses, if no router tells which network counts. */
    struct contact spares[OWNADDRESS_SPARES];
    bool is_mapped; /* the router forwards the port of `outside` */
    bool is_public; /* `lan` or `routed` can be reached from the internet */
    /* A VPN takes the traffic to the internet, so calls that come through the
     * local router get no answer. */
    bool is_under_vpn;
};

/* `listen` is the address that the listener is bound to; the host "" means
 * all. `router` is the state of its port mapping. */
void ownaddress_find(const struct contact *listen,
                     const struct portmap_state *router,
                     struct ownaddress *out);

/* Whether the listener still answers at an IP address that it was given
 * earlier, even if ownaddress_find() would now choose another. */
bool ownaddress_answers_at(const struct contact *listen, const char *host);

/* Whether `host`, an IP address of this computer, is a public one that a VPN
 * hides. Such an address is told to no tracker, member or DHT node. */
bool ownaddress_is_hidden(const char *host);

/* Like interfaces_list(), but without the hidden addresses. */
size_t ownaddress_list(const char *host, uint16_t port,
                       char (*out)[ADDRESS_TEXT_MAX], size_t max);

#endif /* P2P_NET_OWNADDRESS_H */
