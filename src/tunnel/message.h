/* SPDX-License-Identifier: MIT */
/* message: what a tunnel and its helper process tell each other.
 *
 * Both are the same program, so a message is a struct in one packet of their
 * socket. The tunnel numbers its publications and calls; the helper repeats the
 * number in `id`. Packets that do not begin with a zero byte are lines of the
 * helper's log. The helper ends when its input does.
 */
#ifndef P2P_TUNNEL_MESSAGE_H
#define P2P_TUNNEL_MESSAGE_H

#include "net/address.h"
#include "tunnel/name.h"
#include "tunnel/status.h"

/* The helper's argv[0]. Its one argument is the setting. */
#define TUNNEL_PROGRAM "p2p-meet"

enum { TUNNEL_NODES_MAX = 32 /* that are kept for the next run */ };

enum tunnel_message_type {
    /* To the helper. */
    TUNNEL_MSG_PUBLISH,  /* id, secret */
    TUNNEL_MSG_EXPECT,   /* id */
    TUNNEL_MSG_WITHDRAW, /* id */
    TUNNEL_MSG_CALL,     /* id, secret; last_seen is `newer_than` */
    TUNNEL_MSG_CANCEL,   /* id */
    /* Both ways. */
    TUNNEL_MSG_NODES, /* nodes */
    /* From the helper. */
    TUNNEL_MSG_STATE,    /* id, failure, cause, router, answered, stored */
    TUNNEL_MSG_ACCEPTED, /* id, address, a descriptor */
    TUNNEL_MSG_STEP,     /* id, step */
    TUNNEL_MSG_OPENED,   /* id, address, a descriptor */
    TUNNEL_MSG_FAILED,   /* id, failure, cause, last_seen */
    TUNNEL_MSG_FACTS,    /* address, rtt_us, unacked_ms, inode, acked */
    TUNNEL_MSG_IDLE,     /* it has nothing to do, and may be ended */
    /* Of tunnel_meet(), which is a call in all else. The first comes from the
     * helper. */
    TUNNEL_MSG_PLACE,  /* id, place */
    TUNNEL_MSG_OFFER,  /* id, secret */
    TUNNEL_MSG_ANSWER, /* id, secret, place */
    TUNNEL_MSG_PUNCH,  /* id, place */
    /* As TUNNEL_MSG_PUBLISH, for a listener with `is_slow`. */
    TUNNEL_MSG_PUBLISH_SLOW,
};

struct tunnel_node {
    uint8_t ip[4];
    uint16_t port;
};

struct tunnel_nodes {
    uint32_t count;
    struct tunnel_node list[TUNNEL_NODES_MAX];
};

struct tunnel_message {
    uint8_t zero;
    uint8_t type, failure, router;
    uint32_t step, id, answered, stored, rtt_us, unacked_ms;
    struct tunnel_nodes nodes;
    int64_t last_seen;
    uint8_t secret[TUNNEL_SECRET_SIZE];
    char address[ADDRESS_TEXT_MAX];
    uint8_t place[TUNNEL_PLACE_SIZE];
    uint64_t cause;
    uint64_t inode, acked; /* see carried_report_acked(); 0: no stream */
};

/* Does not wait. `fd` (-1: none) stays the caller's. 0 or a code. */
int tunnel_message_send(int socket, const struct tunnel_message *m, int fd);

/* Does not wait. 0 with a message that is yet to be checked, and in `fd` the
 * stream that came with it, or -1. P2P_EAGAIN when none is there, P2P_ECLOSED
 * at the end, P2P_EPROTO for a packet or a descriptor of another kind. */
int tunnel_message_receive(int socket, struct tunnel_message *m, int *fd);

/* May a helper say this? Then all values are in range, and all addresses are
 * public. */
bool tunnel_message_is_sound(const struct tunnel_message *m);

bool tunnel_node_is_public(const struct tunnel_node *node);

#endif /* P2P_TUNNEL_MESSAGE_H */
