/* SPDX-License-Identifier: MIT */
/* punch: TCP hole punching (RFC 5128, 3.4). Two knock at a tracker, each from a
 * fresh port, and are told where the other is (knock.h). Then both call
 * from that port at the same moment, and each router takes the other's call for
 * the answer to its own.
 */
#ifndef P2P_NET_PUNCH_H
#define P2P_NET_PUNCH_H

#include <stdint.h>

#include "net/opening.h"

struct loop;
struct punch;
struct ration;

enum {
    PUNCH_CALL_MS = 8000,   /* time for a SYN and three repeats */
    PUNCH_AGAIN_MS = 20,    /* after a refusal: the calls have to cross */
    PUNCH_QUICK_CALLS = 40, /* after so many: */
    PUNCH_SLOW_MS = 500,
    PUNCH_DETOUR_MS = 1500,   /* for a knock in IPv4 to be accepted */
    PUNCH_FILTER_MS = 900,    /* of the first call; then SYNs are repeated */
    PUNCH_FILTER_RTT_MS = 20, /* on shorter paths the calls often miss */
    PUNCH_CONNECTIONS = 4,    /* then it ends */
};

/* `fd` >= 0: connected, non-blocking, taken. More may follow, and the other may
 * have got another one first. A code is the end. P2P_EAGAIN: there was no
 * introduction; P2P_ETIMEDOUT: no more calls got through; P2P_ENOTSUP: no
 * network leads there. Never inside punch_new(); the punch may be freed. */
typedef void (*punch_cb)(void *arg, int fd);

/* Texts are copied. */
struct punch_setup {
    struct loop *loop;
    struct ration *ration;
    const char *tracker;     /* "ip:port" */
    const char *ipv4;        /* its address where the other knocks, or "" */
    const char *from;        /* the own address, or "" for all */
    const char *member;      /* the other's id */
    struct opening knock;    /* kind and ticket */
    char key[OPENING_TOKEN]; /* of this meeting */
    uint16_t door;           /* our usual port, for a call back; or 0 */
    uint16_t outside;        /* what the router passes on to that, or 0 */
    punch_cb cb;
    void *arg;
};
struct punch *punch_new(const struct punch_setup *setup);
void punch_free(struct punch *p); /* NULL is allowed */

#endif /* P2P_NET_PUNCH_H */
