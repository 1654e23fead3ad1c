/* SPDX-License-Identifier: MIT */
/* punch: TCP hole punching (RFC 5128, 3.4). Two knock at a tracker, each from a
 * fresh port, and are told where the other's knock came from. Then both call
 * from that port at the same moment, and each router takes the other's call for
 * the answer to its own.
 */
#ifndef P2P_NET_PUNCH_H
#define P2P_NET_PUNCH_H

#include <stdbool.h>

struct loop;
struct opening;
struct punch;

enum {
    PUNCH_CALL_MS = 8000,   /* time for a SYN and three repeats */
    PUNCH_AGAIN_MS = 20,    /* after a refusal: the calls have to cross */
    PUNCH_QUICK_CALLS = 40, /* after so many: */
    PUNCH_SLOW_MS = 500,
    PUNCH_DELAY_MAX_MS = 1000,
    PUNCH_PORT_MIN = 1024, /* below are services */
};

/* `fd` >= 0: connected, non-blocking, taken. P2P_EAGAIN: there was no
 * introduction; P2P_ETIMEDOUT: the calls did not get through; P2P_ENOTSUP: no
 * network leads there. Once, never inside punch_start(); the punch is gone. */
typedef void (*punch_done_cb)(void *arg, int fd);

/* `tracker` is "ip:port", `from` the own address or "" for all. */
struct punch *punch_start(struct loop *l, const char *tracker, const char *from,
                          const struct opening *knock, punch_done_cb cb,
                          void *arg);
void punch_cancel(struct punch *p); /* NULL is allowed */

/* The tracker's part: tell each of two knocks of the other. */
void punch_introduce(int first_fd, int second_fd);

#endif /* P2P_NET_PUNCH_H */
