/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "nat/udp.h"

#include <errno.h>
#include <netinet/in.h>
#include <stdbool.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>
#include <sys/socket.h>
#include <netinet/ip_icmp.h>

#include <linux/errqueue.h>

#include "net/address.h"
#include "net/readable.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/mem.h"
#include "util/log.h"

enum {
    OPTION_SEGMENT = 103, /* UDP_SEGMENT and UDP_GRO; older headers lack them */
    OPTION_GRO = 104,
    KERNEL_BUFFER = 4 << 20, /* the system's limit is usually lower */
};

struct udp {
    struct udp_reader *reader;
    struct readable *readable;
    unsigned references;
    int fd;
    bool has_gso;
};

struct udp_control {
    _Alignas(struct cmsghdr) uint8_t bytes[CMSG_SPACE(sizeof(int))];
};

/* The kernel may have joined packets of one sender and one size. */
static size_t segment_of(struct msghdr *m, size_t size)
{
    const struct cmsghdr *c = CMSG_FIRSTHDR(m);
    int segment = 0;

    if (c != NULL && c->cmsg_level == IPPROTO_UDP &&
        c->cmsg_type == OPTION_GRO) {
        memcpy(&segment, CMSG_DATA(c), sizeof segment);
    }
    return segment > 0 ? (size_t)segment : size;
}

/* Drain the error queue, and return whether it held ICMP errors. Only those
 * tell a dead node from a firewall. */
static bool trace_icmp_errors(const struct udp *u)
{
    bool has_any = false;

    while (log_is_traced("meet")) {
        struct {
            struct sock_extended_err error;
            struct sockaddr_in from;
        } icmp;
        _Alignas(struct cmsghdr) uint8_t control[CMSG_SPACE(sizeof icmp)] = {0};
        struct sockaddr_in to;
        struct msghdr m = {.msg_name = &to,
                           .msg_namelen = sizeof to,
                           .msg_control = control,
                           .msg_controllen = sizeof control};
        char target[ADDRESS_TEXT_MAX], sender[ADDRESS_TEXT_MAX];

        if (recvmsg(u->fd, &m, MSG_ERRQUEUE) < 0) {
            break;
        }
        memcpy(&icmp, control + CMSG_LEN(0), sizeof icmp);
        if (icmp.error.ee_origin != SO_EE_ORIGIN_ICMP) {
            continue;
        }
        has_any = true;
        if (icmp.error.ee_type != ICMP_TIME_EXCEEDED) { /* a low-TTL probe */
            address_format((struct sockaddr *)&to, target);
            address_host((struct sockaddr *)&icmp.from, sender);
            log_trace("meet", "UDP to %s is rejected by %s (ICMP: %s)", target,
                      sender, strerror((int)icmp.error.ee_errno));
        }
    }
    return has_any;
}

static void on_readable(void *arg)
{
    struct udp *u = udp_hold(arg);
    struct udp_reader *r = u->reader;
    struct mmsghdr messages[UDP_READ_SLOTS];
    struct iovec slots[UDP_READ_SLOTS];
    struct sockaddr_storage from[UDP_READ_SLOTS];
    struct udp_control control[UDP_READ_SLOTS];
    int count;

    for (size_t i = 0; i < UDP_READ_SLOTS; i++) {
        slots[i] = (struct iovec){r->slots[i], UDP_SLOT_SIZE};
        messages[i].msg_hdr =
            (struct msghdr){.msg_name = &from[i],
                            .msg_namelen = sizeof from[i],
                            .msg_iov = &slots[i],
                            .msg_iovlen = 1,
                            .msg_control = &control[i],
                            .msg_controllen = sizeof control[i]};
    }
    (void)trace_icmp_errors(u);
    count = recvmmsg(u->fd, messages, UDP_READ_SLOTS, 0, NULL);
    readable_set(u->readable, true); /* a pending error stops the watch */
    for (int i = 0; i < count; i++) {
        size_t size = messages[i].msg_len;
        size_t segment = segment_of(&messages[i].msg_hdr, size);

        for (size_t at = 0; at < size; at += segment) {
            r->on_packet(r->arg, u, (struct sockaddr *)&from[i],
                         r->slots[i] + at, MIN(segment, size - at));
        }
    }
    r->on_batch_end(r->arg);
    udp_release(u);
}

static bool set_option(int fd, int level, int name, int value)
{
    return setsockopt(fd, level, name, &value, sizeof value) == 0;
}

static socklen_t size_of(int family)
{
    return family == AF_INET ? sizeof(struct sockaddr_in)
                             : sizeof(struct sockaddr_in6);
}

/* QUIC finds the path's packet size itself, so nothing may be fragmented. */
static void tune(int fd, int family)
{
    if (family == AF_INET) {
        (void)set_option(fd, IPPROTO_IP, IP_MTU_DISCOVER, IP_PMTUDISC_PROBE);
        (void)set_option(fd, IPPROTO_IP, IP_RECVERR, log_is_traced("meet"));
    } else {
        (void)set_option(fd, IPPROTO_IPV6, IPV6_V6ONLY, 1);
        (void)set_option(fd, IPPROTO_IPV6, IPV6_MTU_DISCOVER,
                         IPV6_PMTUDISC_PROBE);
    }
    (void)set_option(fd, SOL_SOCKET, SO_RCVBUF, KERNEL_BUFFER);
    (void)set_option(fd, SOL_SOCKET, SO_SNDBUF, KERNEL_BUFFER);
    (void)set_option(fd, IPPROTO_UDP, OPTION_GRO, 1);
}

int udp_open(struct udp_reader *r, int family, struct udp **out)
{
    struct sockaddr_storage any = {.ss_family = (sa_family_t)family};
    int fd = socket(family, SOCK_DGRAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);
    struct udp *u;
    int rv;

    if (fd < 0) {
        return err_from_errno(errno);
    }
    tune(fd, family);
    u = mem_alloc(sizeof *u);
    *u = (struct udp){.reader = r, .references = 1, .fd = fd};
    u->has_gso = set_option(fd, IPPROTO_UDP, OPTION_SEGMENT, 0);
    if (bind(fd, (struct sockaddr *)&any, size_of(family)) != 0) {
        rv = err_from_errno(errno);
    } else {
        rv = readable_new(r->loop, fd, on_readable, u, &u->readable);
    }
    if (rv < 0) {
        udp_release(u);
        return rv;
    }
    *out = u;
    return 0;
}

struct udp *udp_hold(struct udp *u)
{
    if (u != NULL) {
        u->references++;
    }
    return u;
}

void udp_release(struct udp *u)
{
    if (u != NULL && --u->references == 0) {
        readable_free(u->readable);
        fd_close(u->fd);
        free(u);
    }
}

uint16_t udp_port(const struct udp *u)
{
    return address_own_port(u->fd);
}

/* One packet with an option of its own; false with errno. */
static bool send_with(const struct udp *u, const struct sockaddr *to,
                      const uint8_t *data, size_t size, int level, int name,
                      const void *value, size_t value_size)
{
    struct udp_control control = {0};
    struct iovec part = {(void *)(uintptr_t)data, size};
    struct msghdr m = {.msg_name = (void *)(uintptr_t)to,
                       .msg_namelen = size_of(to->sa_family),
                       .msg_iov = &part,
                       .msg_iovlen = 1,
                       .msg_control = &control,
                       .msg_controllen = CMSG_SPACE(value_size)};
    struct cmsghdr *c = (struct cmsghdr *)&control;

    c->cmsg_level = level;
    c->cmsg_type = name;
    c->cmsg_len = CMSG_LEN(value_size);
    memcpy(CMSG_DATA(c), value, value_size);
    return sendmsg(u->fd, &m, 0) >= 0;
}

int udp_send(struct udp *u, const struct sockaddr *to, int ttl,
             const uint8_t *data, size_t size)
{
    int error;

    /* While tracing, an ICMP error for an earlier packet fails this send. */
    do {
        if (ttl == 0
                ? sendto(u->fd, data, size, 0, to, size_of(to->sa_family)) >= 0
                : send_with(u, to, data, size, IPPROTO_IP, IP_TTL, &ttl,
                            sizeof ttl)) {
            return 0;
        }
        error = errno;
    } while (trace_icmp_errors(u));
    return error;
}

void udp_send_batch(struct udp *u, const struct sockaddr *to,
                    const uint8_t *data, size_t size, size_t segment)
{
    uint16_t value = (uint16_t)segment;

    if (size > segment && u->has_gso) {
        if (send_with(u, to, data, size, IPPROTO_UDP, OPTION_SEGMENT, &value,
                      sizeof value) ||
            errno == EAGAIN) {
            return;
        }
        /* EIO: the device cannot. Else one packet may be too large for it. */
        u->has_gso = errno != EIO;
    }
    for (size_t at = 0; at < size; at += segment) {
        udp_send(u, to, 0, data + at, MIN(segment, size - at));
    }
}
