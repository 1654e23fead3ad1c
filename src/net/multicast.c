/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "net/multicast.h"

#include <arpa/inet.h>
#include <errno.h>
#include <ifaddrs.h>
#include <net/if.h>
#include <netinet/in.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>

#include "net/address.h"
#include "net/loop.h"
#include "net/readable.h"
#include "util/fd.h"
#include "util/log.h"
#include "util/mem.h"
#include "util/ratelimit.h"

#define GROUP_V4 "239.192.112.50"
#define GROUP_V6 "ff12::7032:7032"

enum {
    TURN = 16,    /* datagrams in one turn of the loop */
    REST_MS = 50, /* without reading, in a flood */
};

union multicast_address {
    struct sockaddr any;
    struct sockaddr_in four;
    struct sockaddr_in6 six;
};

struct multicast_link {
    struct multicast *owner;
    int index; /* of the interface */
    union multicast_address own, group;
    char host[ADDRESS_TEXT_MAX];
    int in, out; /* bound to the group, and to the own address */
    struct readable *readable;
};

struct multicast {
    struct loop *loop;
    struct multicast_link links[MULTICAST_LINKS];
    size_t count;
    struct ratelimit reads;
    struct timer *rest;
    multicast_cb cb;
    void *arg;
};

static void set_reading(struct multicast *m, bool on)
{
    for (size_t i = 0; i < m->count; i++) {
        readable_set(m->links[i].readable, on);
    }
}

static void on_rested(void *arg)
{
    set_reading(arg, true);
}

static void on_readable(void *arg)
{
    struct multicast_link *k = arg;
    struct multicast *m = k->owner;
    uint8_t data[MULTICAST_SIZE];
    char host[ADDRESS_TEXT_MAX];

    for (int i = 0; i < TURN; i++) {
        union multicast_address from;
        socklen_t length = sizeof from;
        ssize_t n = recvfrom(k->in, data, sizeof data, 0, &from.any, &length);

        if (n < 0) {
            return;
        }
        address_host(&from.any, host);
        m->cb(m->arg, (size_t)(k - m->links), host, data, (size_t)n);
        if (!ratelimit_take(&m->reads, 1, loop_now_ms(m->loop))) {
            set_reading(m, false);
            timer_start(m->rest, REST_MS);
            return;
        }
    }
}

static bool set_number(int fd, int level, int option, int value)
{
    return setsockopt(fd, level, option, &value, sizeof value) == 0;
}

/* The interface is named: without a default route the kernel finds none. */
static bool join_v4(struct multicast_link *k, const struct sockaddr *own)
{
    struct ip_mreqn request = {.imr_ifindex = k->index};

    memcpy(&k->own, own, sizeof k->own.four);
    (void)inet_pton(AF_INET, GROUP_V4, &request.imr_multiaddr);
    k->group.four = (struct sockaddr_in){.sin_family = AF_INET,
                                         .sin_port = htons(MULTICAST_PORT),
                                         .sin_addr = request.imr_multiaddr};
    return set_number(k->in, IPPROTO_IP, IP_MULTICAST_ALL, 0) &&
           setsockopt(k->in, IPPROTO_IP, IP_ADD_MEMBERSHIP, &request,
                      sizeof request) == 0 &&
           setsockopt(k->out, IPPROTO_IP, IP_MULTICAST_IF, &request,
                      sizeof request) == 0 &&
           set_number(k->out, IPPROTO_IP, IP_MULTICAST_TTL, 1);
}

static bool join_v6(struct multicast_link *k, const struct sockaddr *own)
{
    struct ipv6_mreq request = {.ipv6mr_interface = (unsigned)k->index};

    memcpy(&k->own, own, sizeof k->own.six);
    (void)inet_pton(AF_INET6, GROUP_V6, &request.ipv6mr_multiaddr);
    k->group.six = (struct sockaddr_in6){.sin6_family = AF_INET6,
                                         .sin6_port = htons(MULTICAST_PORT),
                                         .sin6_addr = request.ipv6mr_multiaddr,
                                         .sin6_scope_id = (uint32_t)k->index};
    /* A new address cannot be bound otherwise while it is tested for twins. */
    return set_number(k->out, IPPROTO_IP, IP_FREEBIND, 1) &&
           setsockopt(k->in, IPPROTO_IPV6, IPV6_JOIN_GROUP, &request,
                      sizeof request) == 0;
}

static bool open_link(struct multicast_link *k, const struct sockaddr *own)
{
    const int type = SOCK_DGRAM | SOCK_NONBLOCK | SOCK_CLOEXEC;

    k->in = socket(own->sa_family, type, 0);
    k->out = socket(own->sa_family, type, 0);
    return k->in >= 0 && k->out >= 0 &&
           set_number(k->in, SOL_SOCKET, SO_REUSEADDR, 1) &&
           (own->sa_family == AF_INET ? join_v4(k, own) : join_v6(k, own)) &&
           bind(k->in, &k->group.any, sizeof k->group) == 0 &&
           bind(k->out, &k->own.any, sizeof k->own) == 0 &&
           readable_new(k->owner->loop, k->in, on_readable, k, &k->readable) ==
               0;
}

static void close_link(struct multicast_link *k)
{
    readable_free(k->readable);
    fd_close(k->in);
    fd_close(k->out);
}

/* Link-local IPv6 is left out: nothing else here names its interface. */
static bool is_fit(const struct ifaddrs *a, const char *host)
{
    const unsigned wanted = IFF_UP | IFF_MULTICAST;
    int family = a->ifa_addr != NULL ? a->ifa_addr->sa_family : AF_UNSPEC;
    char own[ADDRESS_TEXT_MAX];

    if ((a->ifa_flags & (wanted | IFF_LOOPBACK | IFF_POINTOPOINT)) != wanted ||
        (family != AF_INET && family != AF_INET6) ||
        address_scope(a->ifa_addr) <
            (family == AF_INET ? IPSCOPE_LINK : IPSCOPE_HOME)) {
        return false;
    }
    address_host(a->ifa_addr, own);
    return host[0] == '\0' || strcmp(host, "::") == 0 ||
           strcmp(host, own) == 0 ||
           (family == AF_INET && strcmp(host, "0.0.0.0") == 0);
}

static void add_link(struct multicast *m, const struct ifaddrs *a)
{
    struct multicast_link *k = &m->links[m->count];

    *k = (struct multicast_link){.owner = m,
                                 .index = (int)if_nametoindex(a->ifa_name)};
    for (size_t i = 0; i < m->count; i++) {
        if (m->links[i].index == k->index &&
            m->links[i].own.any.sa_family == a->ifa_addr->sa_family) {
            return;
        }
    }
    address_host(a->ifa_addr, k->host);
    if (open_link(k, a->ifa_addr)) {
        m->count++;
    } else {
        log_info("lan", "no beacons at %s: %s", k->host, strerror(errno));
        close_link(k);
    }
}

struct multicast *multicast_new(struct loop *l, const char *host,
                                multicast_cb cb, void *arg)
{
    struct multicast *m = mem_calloc(1, sizeof *m);
    struct ifaddrs *all;

    m->loop = l;
    m->cb = cb;
    m->arg = arg;
    m->rest = timer_new(l, on_rested, m);
    ratelimit_init(&m->reads, MULTICAST_PER_SECOND, MULTICAST_PER_SECOND,
                   loop_now_ms(l));
    if (getifaddrs(&all) != 0) {
        return m;
    }
    for (const struct ifaddrs *a = all; a != NULL; a = a->ifa_next) {
        if (m->count < MULTICAST_LINKS && is_fit(a, host)) {
            add_link(m, a);
        }
    }
    freeifaddrs(all);
    return m;
}

void multicast_free(struct multicast *m)
{
    if (m == NULL) {
        return;
    }
    for (size_t i = 0; i < m->count; i++) {
        close_link(&m->links[i]);
    }
    timer_free(m->rest);
    free(m);
}

size_t multicast_links(const struct multicast *m)
{
    return m->count;
}

const char *multicast_host(const struct multicast *m, size_t link)
{
    return m->links[link].host;
}

void multicast_send(struct multicast *m, size_t link, const void *data,
                    size_t size)
{
    const struct multicast_link *k = &m->links[link];

    if (sendto(k->out, data, size, 0, &k->group.any, sizeof k->group) < 0) {
        log_trace("lan", "beacon from %s: %s", k->host, strerror(errno));
    }
}
