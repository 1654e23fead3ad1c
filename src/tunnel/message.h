/* SPDX-License-Identifier: MIT */
/* message: the protocol between a tunnel (tunnel.h) and its helper process.
 *
 * Both run the same executable, so a message is a plain struct in one packet on
 * their socket. The tunnel gives each publication and call an `id`, which the
 * helper repeats in its replies. A packet that does not begin with a zero byte
 * is a line of the helper's log. The helper exits when the socket is closed.
 */
#ifndef P2P_TUNNEL_MESSAGE_H
#define P2P_TUNNEL_MESSAGE_H

#include "net/address.h"
#include "tunnel/name.h"
#include "tunnel/status.h"

/* The helper's argv[0]. Its only argument is the DHT setting (name.h). */
#define TUNNEL_PROGRAM "p2p-meet"

enum { TUNNEL_NODES_MAX = 32 /* DHT nodes cached for the next run */ };

/* The comment beside each type lists the fields that it uses. */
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
    TUNNEL_MSG_IDLE,     /* the helper has no work, and may be stopped */
    /* For tunnel_meet(), which otherwise uses the messages of a call. The
     * helper sends TUNNEL_MSG_PLACE, and the tunnel the other three. */
    TUNNEL_MSG_PLACE,  /* id, place */
    TUNNEL_MSG_OFFER,  /* id, secret */
    TUNNEL_MSG_ANSWER, /* id, secret, place */
    TUNNEL_MSG_PUNCH,  /* id, place */
    /* Like TUNNEL_MSG_PUBLISH, for a listener with `is_slow`. */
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

/* Send a message without blocking, with the descriptor `fd` unless that is -1.
 * The caller keeps `fd`. Returns 0 or a negative error code. */
int tunnel_message_send(int socket, const struct tunnel_message *m, int fd);

/* Receive a message without blocking or validating it. Returns 0, and sets `fd`
 * to the attached stream, which the caller must close, or to -1. Errors:
 *   P2P_EAGAIN   no packet, or a log line, which is traced
 *   P2P_ECLOSED  the socket is closed or has failed
 *   P2P_EPROTO   wrong size, or a descriptor of the wrong kind */
int tunnel_message_receive(int socket, struct tunnel_message *m, int *fd);

/* Validate a message from the helper: a helper may send its type, its values
 * are in range, and its addresses are public. `place` is not checked. */
bool tunnel_message_is_sound(const struct tunnel_message *m);

bool tunnel_node_is_public(const struct tunnel_node *node);

#endif /* P2P_TUNNEL_MESSAGE_H */
