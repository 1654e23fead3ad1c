/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "net/ownaddress.h"

#include <arpa/inet.h>
#include <stdio.h>
#include <string.h>

#include "net/gateway.h"
#include "net/interfaces.h"
#include "net/netlink.h"
#include "net/portmap.h"

enum { ADDRESSES = 64, PREFIX_SIZE = 8 /* bytes of an IPv6 network */ };

/* All addresses of a listener, IPv4 first. */
struct own_candidates {
    size_t count;
    struct contact list[ADDRESSES];
};

static void list_candidates(const struct contact *listen,
                            struct own_candidates *c)
{
    char all[ADDRESSES][ADDRESS_TEXT_MAX];
    const size_t count =
        interfaces_list(listen->host, listen->port, all, ADDRESSES);

    c->count = 0;
    for (size_t i = 0; i < count; i++) {
        c->count += contact_parse_listen(all[i], &c->list[c->count], NULL) == 0;
    }
}

/* Returns NULL if the listener lacks that address. */
static const struct contact *find_host(const struct own_candidates *c,
                                       const char *host)
{
    for (size_t i = 0; i < c->count; i++) {
        if (strcmp(c->list[i].host, host) == 0) {
            return &c->list[i];
        }
    }
    return NULL;
}

static const struct contact *find_ip(const struct own_candidates *c, int family,
                                     const uint8_t *ip)
{
    char host[INET6_ADDRSTRLEN] = "";

    inet_ntop(family, ip, host, sizeof host);
    return find_host(c, host);
}

static bool is_far(const struct contact *c)
{
    return ipscope_text(c->host) == IPSCOPE_FAR;
}

static bool is_ipv6(const char *host)
{
    return strchr(host, ':') != NULL;
}

/* Returns the interface of the VPN that takes IPv4 to the internet, or 0. */
static unsigned find_ipv4_vpn(void)
{
    struct netlink_route route;

    if (netlink_far_route(AF_INET, NULL, &route) &&
        interfaces_is_vpn_index(route.interface)) {
        return route.interface;
    }
    return 0;
}

/* Whether answers from this address to the internet would enter a VPN to which
 * the address does not belong. A VPN for IPv4 alone may instead block IPv6, or
 * send it to a dummy interface. */
static bool is_cut_off(const char *host)
{
    const int family = is_ipv6(host) ? AF_INET6 : AF_INET;
    struct netlink_route route;
    uint8_t ip[16] = {0};

    if (inet_pton(family, host, ip) != 1) {
        return false;
    }
    if (!netlink_far_route(family, ip, &route)) {
        return family == AF_INET6 && find_ipv4_vpn() != 0;
    }
    if (interfaces_owns(route.interface, host)) {
        return false;
    }
    return interfaces_is_vpn_index(route.interface) ||
           (family == AF_INET6 && find_ipv4_vpn() != 0);
}

bool ownaddress_is_hidden(const char *host)
{
    if (ipscope_text(host) != IPSCOPE_FAR) {
        return false;
    }
    if (is_ipv6(host)) {
        const unsigned vpn = find_ipv4_vpn();

        /* Even an address that works would reveal what the VPN hides. */
        if (vpn != 0 && !interfaces_owns(vpn, host)) {
            return true;
        }
    }
    return is_cut_off(host);
}

size_t ownaddress_list(const char *host, uint16_t port,
                       char (*out)[ADDRESS_TEXT_MAX], size_t max)
{
    char all[ADDRESSES][ADDRESS_TEXT_MAX];
    const size_t total = interfaces_list(host, port, all, ADDRESSES);
    size_t count = 0;

    for (size_t i = 0; i < total && count < max; i++) {
        struct contact at;

        if (contact_parse_listen(all[i], &at, NULL) == 0 &&
            !ownaddress_is_hidden(at.host)) {
            memcpy(out[count++], all[i], ADDRESS_TEXT_MAX);
        }
    }
    return count;
}

/* ---- IPv4 ---- */

/* Without a router nothing tells which network the friends are in. */
static void take_all_lans(uint16_t port, struct ownaddress *own)
{
    char all[1 + OWNADDRESS_SPARES][ADDRESS_TEXT_MAX];
    const size_t count = interfaces_of_lans(port, all, 1 + OWNADDRESS_SPARES);

    for (size_t i = 0; i < count; i++) {
        (void)contact_parse_listen(
            all[i], i == 0 ? &own->lan : &own->spares[i - 1], NULL);
    }
}

/* Returns a public IPv4 address, else the first one, else NULL. */
static const struct contact *any_ipv4(const struct own_candidates *c)
{
    const struct contact *first = NULL;

    for (size_t i = 0; i < c->count && !is_ipv6(c->list[i].host); i++) {
        if (is_far(&c->list[i])) {
            return &c->list[i];
        }
        first = &c->list[0];
    }
    return first;
}

/* Bridges of containers and the like have private addresses too. Of those, only
 * the one counts that the local router sees. */
static void find_ipv4(const struct contact *listen,
                      const struct own_candidates *c, struct ownaddress *own)
{
    const struct contact *lan = NULL, *routed = NULL;
    struct netlink_route route;
    struct gateway g;
    bool has_router = gateway_find_local(&g);

    if (has_router) {
        lan = find_ip(c, AF_INET, g.inside);
    }
    if (netlink_far_route(AF_INET, NULL, &route)) {
        routed = find_ip(c, AF_INET, route.source);
        has_router |= route.router[0] != 0;
    }
    if (routed != NULL) {
        own->routed = *routed;
    }
    lan = lan != NULL ? lan : any_ipv4(c);
    if (lan != NULL) {
        own->lan = *lan;
    }
    if (!has_router && ipscope_text(listen->host) == IPSCOPE_NONE &&
        !is_far(&own->lan)) {
        take_all_lans(listen->port, own);
    }
}

/* ---- IPv6 ---- */

/* A privacy address is gone after a day or a reconnect, so any other is better.
 * Among equals, the kernel's choice of a source tells which prefix works. */
static int rank_ipv6(const struct netlink_address *a,
                     const struct netlink_route *route)
{
    enum { SAME_INTERFACE = 1, SAME_PREFIX = 2, STABLE = 4 };
    int rank = a->is_temporary ? 0 : STABLE;

    if (memcmp(a->ip, route->source, PREFIX_SIZE) == 0) {
        rank += SAME_PREFIX;
    }
    if (a->interface == route->interface) {
        rank += SAME_INTERFACE;
    }
    return rank;
}

static void find_ipv6(const struct own_candidates *c, struct ownaddress *own)
{
    struct netlink_address all[ADDRESSES];
    const size_t count = netlink_ipv6_addresses(all, ADDRESSES);
    struct netlink_route route;
    int best = -1;

    (void)netlink_far_route(AF_INET6, NULL, &route);
    for (size_t i = 0; i < count; i++) {
        const struct contact *at = find_ip(c, AF_INET6, all[i].ip);
        const int rank = rank_ipv6(&all[i], &route);

        if (at == NULL || !is_far(at) || !all[i].is_preferred) {
            continue;
        }
        if (rank > best && !ownaddress_is_hidden(at->host)) {
            own->ipv6 = *at;
            best = rank;
        }
    }
}

/* ---- The choice ---- */

static struct contact choose_best(const struct own_candidates *c,
                                  const struct ownaddress *own)
{
    if (own->is_mapped) {
        return own->outside;
    }
    if (own->is_public && is_far(&own->routed)) {
        return own->routed;
    }
    if (own->lan.host[0] != '\0') {
        return own->lan;
    }
    if (own->ipv6.host[0] != '\0') {
        return own->ipv6;
    }
    for (size_t i = 0; i < c->count; i++) {
        if (!is_far(&c->list[i])) {
            return c->list[i];
        }
    }
    return own->local;
}

void ownaddress_find(const struct contact *listen,
                     const struct portmap_state *router, struct ownaddress *out)
{
    struct own_candidates c;

    *out = (struct ownaddress){.local = *listen};
    if (ipscope_text(listen->host) == IPSCOPE_NONE) {
        snprintf(out->local.host, sizeof out->local.host, "127.0.0.1");
    }
    list_candidates(listen, &c);
    find_ipv4(listen, &c, out);
    find_ipv6(&c, out);
    out->is_under_vpn = is_cut_off(out->lan.host);
    out->is_public =
        is_far(&out->routed) || (is_far(&out->lan) && !out->is_under_vpn);
    out->outside.port = router->port != 0 ? router->port : listen->port;
    if (ipscope_v4(router->outside) == IPSCOPE_FAR) {
        inet_ntop(AF_INET, router->outside, out->outside.host,
                  sizeof out->outside.host);
        out->is_mapped = router->port != 0;
    }
    out->best = choose_best(&c, out);
}

bool ownaddress_answers_at(const struct contact *listen, const char *host)
{
    struct own_candidates c;

    if (ipscope_text(host) == IPSCOPE_SELF) {
        return ipscope_text(listen->host) <= IPSCOPE_SELF;
    }
    list_candidates(listen, &c);
    if (find_host(&c, host) == NULL) {
        return false;
    }
    return ipscope_text(host) != IPSCOPE_FAR || !is_cut_off(host);
}
