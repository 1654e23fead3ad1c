/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tunnel/message.h"

#include <errno.h>
#include <string.h>
#include <sys/socket.h>

#include "util/err.h"
#include "util/fd.h"
#include "util/child.h"

enum { COUNT_MAX = 9999 /* of nodes in a state */ };

/* The end of the year 9999, so that any date function takes it. */
#define LAST_SEEN_MAX INT64_C(253402300799)

union control {
    struct cmsghdr align;
    char bytes[CMSG_SPACE(sizeof(int))];
};

int tunnel_message_send(int socket, const struct tunnel_message *m, int fd)
{
    struct tunnel_message copy = *m;
    struct iovec part = {&copy, sizeof copy};
    struct msghdr packet = {.msg_iov = &part, .msg_iovlen = 1};
    union control control = {.bytes = {0}};
    ssize_t sent;

    if (fd >= 0) {
        control.align.cmsg_level = SOL_SOCKET;
        control.align.cmsg_type = SCM_RIGHTS;
        control.align.cmsg_len = CMSG_LEN(sizeof fd);
        memcpy(control.bytes + CMSG_LEN(0), &fd, sizeof fd);
        packet.msg_control = &control;
        packet.msg_controllen = sizeof control;
    }
    sent = sendmsg(socket, &packet, MSG_DONTWAIT | MSG_NOSIGNAL);
    return sent < 0 ? err_from_errno(errno) : 0;
}

static bool has_option(int fd, int option, int wanted)
{
    int value;
    socklen_t size = sizeof value;

    return getsockopt(fd, SOL_SOCKET, option, &value, &size) == 0 &&
           value == wanted;
}

/* Keeps the first descriptor in `fd` if it is a stream, and closes all others.
 * False if there were such. */
static bool take_stream(const struct msghdr *packet, int *fd)
{
    const union control *control = packet->msg_control;
    bool is_sound = true;

    if (packet->msg_controllen < CMSG_LEN(0) ||
        control->align.cmsg_type != SCM_RIGHTS) {
        return true;
    }
    for (size_t at = CMSG_LEN(0); at + sizeof(int) <= control->align.cmsg_len;
         at += sizeof(int)) {
        int passed;

        memcpy(&passed, control->bytes + at, sizeof passed);
        if (*fd < 0 && has_option(passed, SO_DOMAIN, AF_UNIX) &&
            has_option(passed, SO_TYPE, SOCK_STREAM) &&
            fd_set_nonblocking(passed) == 0) {
            *fd = passed;
        } else {
            fd_close(passed);
            is_sound = false;
        }
    }
    return is_sound;
}

int tunnel_message_receive(int socket, struct tunnel_message *m, int *fd)
{
    struct iovec part = {m, sizeof *m};
    union control control;
    struct msghdr packet = {.msg_iov = &part,
                            .msg_iovlen = 1,
                            .msg_control = &control,
                            .msg_controllen = sizeof control};
    const ssize_t got =
        recvmsg(socket, &packet, MSG_DONTWAIT | MSG_CMSG_CLOEXEC);
    int rv = 0;

    *fd = -1;
    if (got < 0) {
        return errno == EAGAIN || errno == EINTR ? P2P_EAGAIN : P2P_ECLOSED;
    }
    if (!take_stream(&packet, fd)) {
        rv = P2P_EPROTO;
    } else if (got == 0) {
        rv = P2P_ECLOSED;
    } else if (m->zero != 0) {
        child_trace("meet", (const char *)m, (size_t)got);
        rv = P2P_EAGAIN;
    } else if ((size_t)got != sizeof *m || (packet.msg_flags & MSG_TRUNC)) {
        rv = P2P_EPROTO;
    }
    if (rv < 0) {
        fd_close(*fd);
        *fd = -1;
    }
    return rv;
}

bool tunnel_node_is_public(const struct tunnel_node *node)
{
    return ipscope_v4(node->ip) == IPSCOPE_FAR && node->port != 0;
}

static bool are_public(const struct tunnel_nodes *nodes)
{
    if (nodes->count > TUNNEL_NODES_MAX) {
        return false;
    }
    for (size_t i = 0; i < nodes->count; i++) {
        if (!tunnel_node_is_public(&nodes->list[i])) {
            return false;
        }
    }
    return true;
}

/* Only the spelling of address_format(), since others compare the text. */
static bool is_public(const char text[ADDRESS_TEXT_MAX])
{
    struct sockaddr_storage address;
    char spelt[ADDRESS_TEXT_MAX];

    if (memchr(text, '\0', ADDRESS_TEXT_MAX) == NULL ||
        !address_from_text(text, &address)) {
        return false;
    }
    address_format((struct sockaddr *)&address, spelt);
    return strcmp(text, spelt) == 0 &&
           address_scope((struct sockaddr *)&address) == IPSCOPE_FAR;
}

bool tunnel_message_is_sound(const struct tunnel_message *m)
{
    switch (m->type) {
    case TUNNEL_MSG_NODES:
        return are_public(&m->nodes);
    case TUNNEL_MSG_STATE:
        return m->failure <= TUNNEL_NOT_STORED && m->cause < TUNNEL_CAUSES &&
               m->router <= TUNNEL_ROUTER_STRICT && m->answered <= COUNT_MAX &&
               m->stored <= COUNT_MAX;
    case TUNNEL_MSG_ACCEPTED:
    case TUNNEL_MSG_OPENED:
    case TUNNEL_MSG_FACTS:
        return is_public(m->address);
    case TUNNEL_MSG_STEP:
        return m->step < TUNNEL_STEPS;
    case TUNNEL_MSG_FAILED:
        return m->failure != TUNNEL_OK && m->failure < TUNNEL_FAILURES &&
               m->cause < TUNNEL_CAUSES && m->last_seen >= 0 &&
               m->last_seen <= LAST_SEEN_MAX;
    default:
        return m->type == TUNNEL_MSG_IDLE || m->type == TUNNEL_MSG_PLACE;
    }
}
