/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "nat/helper.h"

#include <poll.h>
#include <string.h>
#include <unistd.h>

#include "nat/bootstrap.h"
#include "net/loop.h"
#include "util/clock.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/log.h"

enum { RECENT_MS = 7000 /* just under the time that a silent lookup takes */ };

/* It waits for a slow parent. One that is gone shows at the input. */
void helper_tell(const struct tunnel_message *message, int fd)
{
    struct pollfd room = {.fd = STDIN_FILENO, .events = POLLOUT};

    while (tunnel_message_send(STDIN_FILENO, message, fd) == P2P_EAGAIN) {
        poll(&room, 1, -1);
    }
    fd_close(fd);
}

bool helper_is_parent_behind(void)
{
    struct pollfd room = {.fd = STDIN_FILENO, .events = POLLOUT};

    return poll(&room, 1, 0) != 1;
}

void helper_tell_nodes(const struct helper *h)
{
    struct tunnel_message message = {.type = TUNNEL_MSG_NODES};
    struct dht_address good[TUNNEL_NODES_MAX];

    message.nodes.count =
        (uint32_t)dht_good_nodes(h->dht, good, TUNNEL_NODES_MAX);
    for (size_t i = 0; i < message.nodes.count; i++) {
        memcpy(message.nodes.list[i].ip, good[i].ip, sizeof good[i].ip);
        message.nodes.list[i].port = good[i].port;
    }
    if (message.nodes.count > 0) {
        helper_tell(&message, -1);
    }
}

static enum tunnel_cause diagnose_silence(const struct helper *h)
{
    if (h->replied_at != 0 &&
        loop_now_ms(h->loop) - h->replied_at < RECENT_MS) {
        return TUNNEL_CAUSE_FEW_NODES;
    }
    return h->send_error != 0 ? TUNNEL_CAUSE_NOT_SENT
                              : bootstrap_diagnose(h->bootstrap);
}

struct meet_now helper_now(const struct helper *h)
{
    const struct dht_outside outside = dht_outside(h->dht);
    struct meet_now now = {loop_now_ms(h->loop), clock_wall(), outside.known,
                           h->own_ip6, diagnose_silence(h)};

    memcpy(now.own.ip4, outside.address.ip, sizeof now.own.ip4);
    now.own.port4 = outside.address.port;
    return now;
}

void helper_wake(struct helper *h)
{
    timer_start(h->timer, 0);
}

void helper_look_around(struct helper *h)
{
    dht_forget_outside(h->dht);
    endpoint_own_ip6(h->endpoint, &h->own_ip6);
    helper_wake(h);
}

void helper_renew(struct helper *h)
{
    if (h->has_sent) {
        log_trace("meet", "taking new sockets");
        h->has_sent = endpoint_renew(h->endpoint) < 0;
    }
    bootstrap_resolve(h->bootstrap); /* the last try may have had no DNS */
    helper_look_around(h);
}

void helper_hold_address(struct helper *h)
{
    if (h->address_users++ == 0 && LIST_EMPTY(&h->incoming)) {
        helper_renew(h);
    }
}

void helper_release_address(struct helper *h)
{
    h->address_users--;
}
