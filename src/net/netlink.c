/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "net/netlink.h"

#include <linux/netlink.h>
#include <linux/rtnetlink.h>
#include <string.h>
#include <sys/socket.h>

#include "util/fd.h"

enum { IP4_SIZE = 4, IP6_SIZE = 16, REPLY_MAX = 8192, REQUEST_MAX = 96 };

/* Any public address will do, and these are only looked up. Documentation
 * ranges are avoided, because they often have routes of their own. */
static const uint8_t far_ip4[IP4_SIZE] = {32, 1, 2, 3};
static const uint8_t far_ip6[IP6_SIZE] = {0x2a, 0x00, [15] = 1};

/* The bytes of a message after its header. They need not be aligned. */
struct netlink_body {
    const uint8_t *data;
    size_t size;
};

struct netlink_request {
    uint8_t data[REQUEST_MAX];
    size_t size;
};

/* Exactly one of the two is wanted. */
struct netlink_reply {
    struct netlink_route *route;
    struct netlink_address *addresses;
    size_t count, max;
};

static void append(struct netlink_request *r, const void *data, size_t size)
{
    memcpy(r->data + r->size, data, size);
    r->size += NLMSG_ALIGN(size);
}

static void append_attribute(struct netlink_request *r, unsigned short type,
                             const uint8_t *value, size_t size)
{
    const struct rtattr head = {(unsigned short)RTA_LENGTH(size), type};

    append(r, &head, sizeof head);
    append(r, value, size);
}

/* Copy the value of an attribute, if it is there and has at most `room` bytes.
 * The attributes follow the first `skip` bytes of the body. */
static void read_attribute(struct netlink_body b, size_t skip,
                           unsigned short type, void *out, size_t room)
{
    struct rtattr head;

    for (size_t at = NLMSG_ALIGN(skip); at + sizeof head <= b.size;
         at += RTA_ALIGN(head.rta_len)) {
        memcpy(&head, b.data + at, sizeof head);
        if (head.rta_len < sizeof head || head.rta_len > b.size - at) {
            return;
        }
        if (head.rta_type == type && head.rta_len - sizeof head <= room) {
            memcpy(out, b.data + at + sizeof head, head.rta_len - sizeof head);
        }
    }
}

static void read_route(struct netlink_body b, struct netlink_route *out)
{
    const size_t skip = sizeof(struct rtmsg);

    read_attribute(b, skip, RTA_OIF, &out->interface, sizeof out->interface);
    read_attribute(b, skip, RTA_GATEWAY, out->router, sizeof out->router);
    read_attribute(b, skip, RTA_PREFSRC, out->source, sizeof out->source);
}

static void read_address(struct netlink_body b, struct netlink_address *out)
{
    const unsigned unfit = IFA_F_TENTATIVE | IFA_F_DADFAILED | IFA_F_DEPRECATED;
    struct ifaddrmsg head;

    memcpy(&head, b.data, sizeof head);
    *out = (struct netlink_address){
        .interface = head.ifa_index,
        .is_temporary = (head.ifa_flags & IFA_F_TEMPORARY) != 0,
        .is_preferred = (head.ifa_flags & unfit) == 0};
    /* IFA_LOCAL is there only if IFA_ADDRESS is the other end of a tunnel. */
    read_attribute(b, sizeof head, IFA_ADDRESS, out->ip, sizeof out->ip);
    read_attribute(b, sizeof head, IFA_LOCAL, out->ip, sizeof out->ip);
}

/* Returns whether more datagrams follow. */
static bool read_datagram(const uint8_t *data, size_t size,
                          struct netlink_reply *r)
{
    struct nlmsghdr head;

    for (size_t at = 0; at + sizeof head <= size;
         at += NLMSG_ALIGN(head.nlmsg_len)) {
        struct netlink_body b = {.data = data + at + sizeof head};

        memcpy(&head, data + at, sizeof head);
        if (head.nlmsg_len < sizeof head + sizeof(struct ifaddrmsg) ||
            head.nlmsg_len > size - at) {
            return false;
        }
        b.size = head.nlmsg_len - sizeof head;
        if (head.nlmsg_type == RTM_NEWROUTE && r->route != NULL) {
            read_route(b, r->route);
        }
        if (head.nlmsg_type != RTM_NEWADDR || r->count == r->max) {
            return false;
        }
        read_address(b, &r->addresses[r->count++]);
    }
    return true;
}

/* The kernel queues each datagram before the previous call returns, so this
 * never waits. */
static void ask(uint16_t type, uint16_t flags, struct netlink_request *q,
                struct netlink_reply *r)
{
    const struct nlmsghdr head = {.nlmsg_len = (uint32_t)q->size,
                                  .nlmsg_type = type,
                                  .nlmsg_flags = NLM_F_REQUEST | flags};
    const int fd = socket(AF_NETLINK, SOCK_RAW | SOCK_CLOEXEC, NETLINK_ROUTE);
    uint8_t data[REPLY_MAX];
    bool has_more;

    memcpy(q->data, &head, sizeof head);
    has_more = fd >= 0 && send(fd, q->data, q->size, 0) == (ssize_t)q->size;
    while (has_more) {
        const ssize_t size = recv(fd, data, sizeof data, MSG_DONTWAIT);

        has_more = size > 0 && read_datagram(data, (size_t)size, r);
    }
    fd_close(fd);
}

bool netlink_far_route(int family, const uint8_t *from,
                       struct netlink_route *out)
{
    const uint8_t size = family == AF_INET ? IP4_SIZE : IP6_SIZE;
    const struct rtmsg route = {.rtm_family = (uint8_t)family,
                                .rtm_dst_len = 8 * size,
                                .rtm_src_len = from != NULL ? 8 * size : 0};
    struct netlink_request q = {.size = sizeof(struct nlmsghdr)};

    append(&q, &route, sizeof route);
    append_attribute(&q, RTA_DST, family == AF_INET ? far_ip4 : far_ip6, size);
    if (from != NULL) {
        append_attribute(&q, RTA_SRC, from, size);
    }
    *out = (struct netlink_route){0};
    ask(RTM_GETROUTE, 0, &q, &(struct netlink_reply){.route = out});
    return out->interface != 0;
}

size_t netlink_ipv6_addresses(struct netlink_address *out, size_t max)
{
    const struct ifaddrmsg which = {.ifa_family = AF_INET6};
    struct netlink_request q = {.size = sizeof(struct nlmsghdr)};
    struct netlink_reply r = {.addresses = out, .max = max};

    append(&q, &which, sizeof which);
    ask(RTM_GETADDR, NLM_F_DUMP, &q, &r);
    return r.count;
}
