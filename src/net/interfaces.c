/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "net/interfaces.h"

#include <arpa/inet.h>
#include <errno.h>
#include <ifaddrs.h>
#include <net/if.h>
#include <netdb.h>
#include <netinet/in.h>
#include <stdbool.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#include <uv.h>

#include "util/contact.h"
#include "util/fd.h"

/* What is gathered. */
struct interfaces_list {
    char (*out)[ADDRESS_TEXT_MAX];
    size_t count, max;
    bool takes_link_local;
};

static void add(struct interfaces_list *l, const struct sockaddr *a)
{
    enum ipscope scope = address_scope(a);
    char text[ADDRESS_TEXT_MAX];

    if (l->count == l->max ||
        scope < (l->takes_link_local ? IPSCOPE_LINK : IPSCOPE_HOME)) {
        return;
    }
    address_format(a, text);
    for (size_t i = 0; i < l->count; i++) {
        if (strcmp(l->out[i], text) == 0) {
            return;
        }
    }
    memcpy(l->out[l->count], text, sizeof(text));
    l->count++;
}

static void add_v4(struct interfaces_list *l, struct sockaddr_in a,
                   uint16_t port)
{
    a.sin_port = htons(port);
    add(l, (const struct sockaddr *)&a);
}

static void add_v6(struct interfaces_list *l, struct sockaddr_in6 a,
                   uint16_t port)
{
    a.sin6_port = htons(port);
    add(l, (const struct sockaddr *)&a);
}

static void add_family(struct interfaces_list *l, int family, uint16_t port)
{
    uv_interface_address_t *all = NULL;
    int count = 0;

    if (uv_interface_addresses(&all, &count) != 0) {
        return; /* none is told then; the one that is seen remains */
    }
    for (int i = 0; i < count; i++) {
        if (all[i].address.address4.sin_family != family) {
            continue;
        }
        if (family == AF_INET) {
            add_v4(l, all[i].address.address4, port);
        } else {
            add_v6(l, all[i].address.address6, port);
        }
    }
    uv_free_interface_addresses(all, count);
}

size_t interfaces_list(const char *host, uint16_t port,
                       char (*out)[ADDRESS_TEXT_MAX], size_t max)
{
    struct interfaces_list l = {.out = out, .max = max};
    struct sockaddr_in four = {.sin_family = AF_INET};
    struct sockaddr_in6 six = {.sin6_family = AF_INET6};
    bool is_v4 = inet_pton(AF_INET, host, &four.sin_addr) == 1;
    bool is_v6 = inet_pton(AF_INET6, host, &six.sin6_addr) == 1;

    if (is_v4 && four.sin_addr.s_addr != htonl(INADDR_ANY)) {
        add_v4(&l, four, port);
    } else if (is_v6 && !IN6_IS_ADDR_UNSPECIFIED(&six.sin6_addr)) {
        add_v6(&l, six, port);
    } else {
        add_family(&l, AF_INET, port);
        if (!is_v4) {
            add_family(&l, AF_INET6, port);
        }
    }
    return l.count;
}

/* Tunnels are point-to-point; VPNs that act as Ethernet are known by name. */
static bool is_vpn(const struct ifaddrs *a)
{
    static const char *const names[] = {"wg",        "tun", "tap", "zt",
                                        "tailscale", "ham", "vpn"};

    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++) {
        if (strncmp(a->ifa_name, names[i], strlen(names[i])) == 0) {
            return true;
        }
    }
    /* Not a mobile modem, nor the IPv4 translator of a network with IPv6. */
    return (a->ifa_flags & IFF_POINTOPOINT) != 0 &&
           strncmp(a->ifa_name, "ww", 2) != 0 &&
           strncmp(a->ifa_name, "clat", 4) != 0;
}

bool interfaces_is_vpn(const char *name)
{
    struct ifaddrs *all;
    bool is_found = false;

    if (getifaddrs(&all) != 0) {
        return false;
    }
    for (const struct ifaddrs *a = all; a != NULL; a = a->ifa_next) {
        is_found |= strcmp(a->ifa_name, name) == 0 && is_vpn(a);
    }
    freeifaddrs(all);
    return is_found;
}

bool interfaces_is_vpn_index(unsigned index)
{
    char name[IF_NAMESIZE];

    return if_indextoname(index, name) != NULL && interfaces_is_vpn(name);
}

bool interfaces_owns(unsigned index, const char *host)
{
    char own[ADDRESS_TEXT_MAX];
    struct ifaddrs *all;
    bool is_found = false;

    if (getifaddrs(&all) != 0) {
        return false;
    }
    for (const struct ifaddrs *a = all; a != NULL; a = a->ifa_next) {
        if (a->ifa_addr == NULL || (a->ifa_flags & IFF_RUNNING) == 0) {
            continue;
        }
        address_host(a->ifa_addr, own);
        if (strcmp(own, host) == 0) {
            is_found |= index == 0 || if_nametoindex(a->ifa_name) == index;
        }
    }
    freeifaddrs(all);
    return is_found;
}

size_t interfaces_of_vpns(uint16_t port, char (*out)[ADDRESS_TEXT_MAX],
                          size_t max)
{
    struct interfaces_list l = {.out = out, .max = max};
    struct ifaddrs *all;

    if (getifaddrs(&all) != 0) {
        return 0;
    }
    for (const struct ifaddrs *a = all; a != NULL; a = a->ifa_next) {
        if (a->ifa_addr != NULL && a->ifa_addr->sa_family == AF_INET &&
            (a->ifa_flags & IFF_UP) != 0 && is_vpn(a) &&
            address_scope(a->ifa_addr) == IPSCOPE_HOME) {
            struct sockaddr_in four;

            memcpy(&four, a->ifa_addr, sizeof four);
            add_v4(&l, four, port);
        }
    }
    freeifaddrs(all);
    return l.count;
}

static bool is_for_guests(const struct ifaddrs *a)
{
    static const char *const names[] = {"docker", "br-",    "virbr",  "veth",
                                        "lxc",    "lxd",    "podman", "cni",
                                        "vmnet",  "vboxnet"};

    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++) {
        if (strncmp(a->ifa_name, names[i], strlen(names[i])) == 0) {
            return true;
        }
    }
    return false;
}

static void add_lans(struct interfaces_list *l, const struct ifaddrs *all,
                     bool of_guests, uint16_t port)
{
    for (const struct ifaddrs *a = all; a != NULL; a = a->ifa_next) {
        if (a->ifa_addr != NULL && a->ifa_addr->sa_family == AF_INET &&
            (a->ifa_flags & IFF_RUNNING) != 0 &&
            is_for_guests(a) == of_guests &&
            address_scope(a->ifa_addr) != IPSCOPE_FAR) {
            struct sockaddr_in four;

            memcpy(&four, a->ifa_addr, sizeof four);
            add_v4(l, four, port);
        }
    }
}

size_t interfaces_of_lans(uint16_t port, char (*out)[ADDRESS_TEXT_MAX],
                          size_t max)
{
    struct interfaces_list l = {
        .out = out, .max = max, .takes_link_local = true};
    struct ifaddrs *all;

    if (getifaddrs(&all) != 0) {
        return 0;
    }
    add_lans(&l, all, false, port);
    add_lans(&l, all, true, port);
    freeifaddrs(all);
    return l.count;
}

static bool is_in_subnet(const uint8_t *ip, const void *own, const void *mask,
                         size_t size)
{
    for (size_t i = 0; i < size; i++) {
        if (((ip[i] ^ ((const uint8_t *)own)[i]) &
             ((const uint8_t *)mask)[i]) != 0) {
            return false;
        }
    }
    return true;
}

/* A public subnet of IPv4 is the provider's, with strangers in it. */
static bool is_neighbour(const uv_interface_address_t *a, const char *host)
{
    int family = a->address.address4.sin_family;
    uint8_t ip[16];

    if (inet_pton(family, host, ip) != 1) {
        return false;
    }
    if (family == AF_INET6) {
        return is_in_subnet(ip, &a->address.address6.sin6_addr,
                            &a->netmask.netmask6.sin6_addr, 16);
    }
    return ipscope_v4(ip) != IPSCOPE_FAR &&
           is_in_subnet(ip, &a->address.address4.sin_addr,
                        &a->netmask.netmask4.sin_addr, 4);
}

static bool is_in_own_subnet(const char *address, bool counts_vpns)
{
    uv_interface_address_t *all = NULL;
    struct contact at;
    bool is_near = false;
    int count = 0;

    if (contact_parse(address, &at, NULL) < 0 ||
        uv_interface_addresses(&all, &count) != 0) {
        return false;
    }
    for (int i = 0; i < count && !is_near; i++) {
        is_near = is_neighbour(&all[i], at.host) &&
                  (counts_vpns || !interfaces_is_vpn(all[i].name));
    }
    uv_free_interface_addresses(all, count);
    return is_near;
}

bool interfaces_are_near(const char *address)
{
    return is_in_own_subnet(address, true);
}

bool interfaces_are_in_lan(const char *address)
{
    return is_in_own_subnet(address, false);
}

bool interfaces_have(int fd)
{
    struct sockaddr_storage own = {.ss_family = AF_UNSPEC};
    socklen_t size = sizeof(own);
    bool is_lost;
    int probe;

    if (getsockname(fd, (struct sockaddr *)&own, &size) != 0) {
        return true;
    }
    if (own.ss_family == AF_INET) {
        ((struct sockaddr_in *)&own)->sin_port = 0;
    } else if (own.ss_family == AF_INET6) {
        ((struct sockaddr_in6 *)&own)->sin6_port = 0;
    }
    probe = socket(own.ss_family, SOCK_DGRAM | SOCK_CLOEXEC, 0);
    is_lost = probe >= 0 && bind(probe, (struct sockaddr *)&own, size) != 0 &&
              errno == EADDRNOTAVAIL;
    fd_close(probe);
    return !is_lost;
}

bool interfaces_lead_to(const char *address)
{
    struct addrinfo hints = {.ai_flags = AI_NUMERICHOST | AI_NUMERICSERV,
                             .ai_socktype = SOCK_DGRAM};
    struct addrinfo *to = NULL;
    struct contact c;
    bool leads = false;
    int fd;

    if (contact_parse(address, &c, NULL) < 0 ||
        getaddrinfo(c.host, "1", &hints, &to) != 0) {
        return false;
    }
    fd = socket(to->ai_family, SOCK_DGRAM | SOCK_CLOEXEC, 0);
    if (fd >= 0) { /* else a kernel without IPv6 */
        leads = connect(fd, to->ai_addr, to->ai_addrlen) == 0;
        close(fd);
    }
    freeaddrinfo(to);
    return leads;
}
