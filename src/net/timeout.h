/* SPDX-License-Identifier: MIT */
/* timeout: how long this process waits for other computers. */
#ifndef P2P_NET_TIMEOUT_H
#define P2P_NET_TIMEOUT_H

#include <stdint.h>

enum timeout {
    TIMEOUT_CONNECT, /* for each step: connecting, TLS, a peer's handshake */
    TIMEOUT_REQUEST, /* a block not sent by then is asked for elsewhere */
    TIMEOUT_IDLE,    /* silence of a peer that ends a connection */
    TIMEOUT_TRACKER, /* for the answer to a call */
    TIMEOUT_COUNT,
};

int64_t timeout_ms(enum timeout which);

/* Silence of a tracker that ends the connection: before its calls time out. */
int64_t timeout_dead_ms(void);

/* Only before other threads are started. 0 leaves it as it is. */
void timeout_set(enum timeout which, int64_t seconds);

#endif /* P2P_NET_TIMEOUT_H */
