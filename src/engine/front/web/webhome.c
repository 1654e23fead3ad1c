/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/front/web/webhome.h"

#include <arpa/inet.h>
#include <ifaddrs.h>
#include <net/if.h>
#include <net/if_arp.h>
#include <stdio.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/socket.h>

#include "net/address.h"
#include "net/gateway.h"
#include "net/ownaddress.h"
#include "net/portmap.h"
#include "util/fd.h"
#include "util/hex.h"

enum { DISCARD_PORT = 9, MAC_BYTES = 6 };

static uint32_t ip_of(const struct sockaddr *a)
{
    struct sockaddr_in four;

    memcpy(&four, a, sizeof four);
    return four.sin_addr.s_addr;
}

/* 0: it is in no home network. */
static int rank_of(const struct ifaddrs *a, uint32_t preferred, uint32_t router)
{
    if (a->ifa_addr == NULL || a->ifa_netmask == NULL ||
        a->ifa_addr->sa_family != AF_INET ||
        (a->ifa_flags & (IFF_RUNNING | IFF_LOOPBACK | IFF_POINTOPOINT)) !=
            IFF_RUNNING ||
        address_scope(a->ifa_addr) != IPSCOPE_HOME) {
        return 0;
    }
    return ip_of(a->ifa_addr) == preferred                                ? 3
           : ((ip_of(a->ifa_addr) ^ router) & ip_of(a->ifa_netmask)) == 0 ? 2
                                                                          : 1;
}

static bool read_mac(const struct gateway *g, const char *device,
                     char out[2 * MAC_BYTES + 1])
{
    int fd = socket(AF_INET, SOCK_DGRAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);
    struct sockaddr_in router = {.sin_family = AF_INET};
    struct arpreq arp = {0};
    bool is_known;

    memcpy(&router.sin_addr, g->address, sizeof g->address);
    memcpy(&arp.arp_pa, &router, sizeof router);
    snprintf(arp.arp_dev, sizeof arp.arp_dev, "%.*s", (int)strcspn(device, ":"),
             device);
    is_known = ioctl(fd, SIOCGARP, &arp) == 0 && (arp.arp_flags & ATF_COM) != 0;
    if (is_known) {
        hex_encode(arp.arp_ha.sa_data, MAC_BYTES, out);
    } else if (gateway_connect(g, fd, DISCARD_PORT)) {
        (void)send(fd, "", 0, 0);
    }
    fd_close(fd);
    return is_known;
}

/* A home link is for the LAN even if peers are accepted only on the loopback.
 */
static uint32_t find_lan_address(const char *host)
{
    struct contact listen = {.port = DISCARD_PORT};
    struct ownaddress own;
    uint32_t ip = 0;

    if (ipscope_text(host) == IPSCOPE_HOME) {
        snprintf(listen.host, sizeof listen.host, "%s", host);
    }
    ownaddress_find(&listen, portmap_state(NULL), &own);
    (void)inet_pton(AF_INET, own.lan.host, &ip);
    return ip;
}

struct webhome webhome_find(const char *preferred)
{
    struct webhome h = {0};
    struct gateway g;
    struct ifaddrs *all;
    const struct ifaddrs *best = NULL;
    const uint32_t wanted = find_lan_address(preferred);
    uint32_t router = 0;
    char mac[2 * MAC_BYTES + 1] = "";
    int best_rank = 0;

    if (getifaddrs(&all) != 0) {
        return h;
    }
    if (gateway_find_local(&g)) {
        memcpy(&router, g.address, sizeof router);
    }
    for (const struct ifaddrs *a = all; a != NULL; a = a->ifa_next) {
        int rank = rank_of(a, wanted, router);

        if (rank > best_rank) {
            best_rank = rank;
            best = a;
        }
    }
    if (best != NULL) {
        h.address = ip_of(best->ifa_addr);
        h.mask = ip_of(best->ifa_netmask);
        h.awaits_router = ((router ^ h.address) & h.mask) == 0 &&
                          !read_mac(&g, best->ifa_name, mac);
        inet_ntop(AF_INET, &h.address, h.host, sizeof h.host);
        snprintf(h.identity, sizeof h.identity, "%s/%d %s", h.host,
                 __builtin_popcount(h.mask), mac);
    }
    freeifaddrs(all);
    return h;
}

bool webhome_contains(const struct webhome *h, const char *host)
{
    uint32_t ip;

    return h->mask != 0 && inet_pton(AF_INET, host, &ip) == 1 &&
           ((ip ^ h->address) & h->mask) == 0;
}
