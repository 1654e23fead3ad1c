/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "net/netwatch.h"

#include <linux/netlink.h>
#include <linux/rtnetlink.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/timerfd.h>
#include <unistd.h>
#include <uv.h>

#include "net/interfaces.h"
#include "net/loop.h"
#include "net/netlink.h"
#include "net/readable.h"
#include "util/fd.h"
#include "util/mem.h"

enum { NETWATCH_ADDRESSES = 32 };

struct netwatch {
    struct loop *loop;
    int fd;
    struct readable *readable;
    int resume_fd;
    struct readable *resumed;
    struct timer *calm;
    uv_prepare_t turn; /* runs before each wait of the loop */
    unsigned wakings;  /* of the loop, at the last one */
    bool was_away;     /* counts even if the addresses are the same */
    void (*cb)(void *arg);
    void *arg;
    char known[NETWATCH_ADDRESSES][ADDRESS_TEXT_MAX];
    struct netlink_route route; /* to the IPv4 internet */
    unsigned deprecated;        /* IPv6 addresses, without privacy ones */
};

/* A VPN may change the route long after it got its address, and a provider's
 * old prefix stays in the list for hours. */
static bool look_at_routes(struct netwatch *w)
{
    struct netlink_address all[NETWATCH_ADDRESSES];
    const size_t count = netlink_ipv6_addresses(all, NETWATCH_ADDRESSES);
    struct netlink_route route;
    unsigned deprecated = 0;
    bool is_new;

    for (size_t i = 0; i < count; i++) {
        deprecated += !all[i].is_preferred && !all[i].is_temporary &&
                      ipscope_v6(all[i].ip) == IPSCOPE_FAR;
    }
    (void)netlink_far_route(AF_INET, NULL, &route);
    is_new = deprecated != w->deprecated ||
             memcmp(&route, &w->route, sizeof route) != 0;
    w->deprecated = deprecated;
    w->route = route;
    return is_new;
}

/* Are they others than before? IPv6 routers renew theirs all the time. */
static bool look(struct netwatch *w)
{
    char now[NETWATCH_ADDRESSES][ADDRESS_TEXT_MAX];
    bool is_new;

    memset(now, 0, sizeof now);
    (void)interfaces_list("", 0, now, NETWATCH_ADDRESSES);
    for (size_t i = 0; i < NETWATCH_ADDRESSES; i++) {
        size_t length = strlen(now[i]);

        memset(now[i] + length, 0, sizeof now[i] - length);
    }
    is_new = memcmp(now, w->known, sizeof now) != 0;
    memcpy(w->known, now, sizeof now);
    return look_at_routes(w) || is_new;
}

static void on_calm(void *arg)
{
    struct netwatch *w = arg;

    if (look(w) || w->was_away) {
        w->was_away = false;
        w->cb(w->arg);
    }
}

/* The kernel sends one message in each datagram. */
struct address_message {
    struct nlmsghdr head;
    struct ifaddrmsg address;
};

/* The list is read anew, but cannot show an address that went and came back. */
static void on_readable(void *arg)
{
    struct netwatch *w = arg;
    struct address_message m;

    while (recv(w->fd, &m, sizeof m, MSG_DONTWAIT) == (ssize_t)sizeof m) {
        w->was_away |= m.head.nlmsg_type == RTM_DELADDR &&
                       m.address.ifa_family == AF_INET &&
                       m.address.ifa_scope == RT_SCOPE_UNIVERSE;
    }
    timer_start(w->calm, NETWATCH_CALM_MS);
}

/* A timer in the far future. The kernel cancels it when the wall clock jumps,
 * as at a resume; that makes an idle loop take a turn. */
static void await_resume(void *arg)
{
    const struct netwatch *w = arg;
    const struct itimerspec far = {.it_value.tv_sec = INT32_MAX};
    uint64_t count;

    if (read(w->resume_fd, &count, sizeof count) > 0) {
        return; /* it has ended after all, and can still be canceled */
    }
    (void)timerfd_settime(
        w->resume_fd, TFD_TIMER_ABSTIME | TFD_TIMER_CANCEL_ON_SET, &far, NULL);
}

static void on_turn(uv_prepare_t *turn)
{
    struct netwatch *w = turn->data;

    if (w->wakings != loop_wakings(w->loop)) {
        w->wakings = loop_wakings(w->loop);
        w->was_away = true;
        timer_start(w->calm, NETWATCH_CALM_MS);
    }
}

static void on_closed(uv_handle_t *turn)
{
    free(turn->data);
}

static int open_netlink(void)
{
    struct sockaddr_nl groups = {
        .nl_family = AF_NETLINK,
        .nl_groups = RTMGRP_IPV4_IFADDR | RTMGRP_IPV6_IFADDR |
                     RTMGRP_IPV4_ROUTE | RTMGRP_IPV4_RULE,
    };
    int fd = socket(AF_NETLINK, SOCK_RAW | SOCK_CLOEXEC, NETLINK_ROUTE);

    if (fd >= 0 &&
        bind(fd, (const struct sockaddr *)&groups, sizeof groups) != 0) {
        close(fd);
        fd = -1;
    }
    return fd;
}

struct netwatch *netwatch_new(struct loop *l, void (*cb)(void *arg), void *arg)
{
    struct netwatch *w = mem_calloc(1, sizeof *w);

    w->loop = l;
    w->wakings = loop_wakings(l);
    w->cb = cb;
    w->arg = arg;
    uv_prepare_init(loop_uv(l), &w->turn);
    w->turn.data = w;
    w->resume_fd = timerfd_create(CLOCK_REALTIME, TFD_NONBLOCK | TFD_CLOEXEC);
    w->fd = open_netlink();
    if (w->fd >= 0) {
        (void)readable_new(l, w->fd, on_readable, w, &w->readable);
    }
    if (w->resume_fd >= 0 &&
        readable_new(l, w->resume_fd, await_resume, w, &w->resumed) == 0) {
        await_resume(w);
    }
    w->calm = timer_new(l, on_calm, w);
    uv_prepare_start(&w->turn, on_turn);
    (void)look(w);
    return w;
}

void netwatch_free(struct netwatch *w)
{
    if (w == NULL) {
        return;
    }
    readable_free(w->readable);
    readable_free(w->resumed);
    timer_free(w->calm);
    fd_close(w->resume_fd);
    fd_close(w->fd);
    uv_close((uv_handle_t *)&w->turn, on_closed);
}
