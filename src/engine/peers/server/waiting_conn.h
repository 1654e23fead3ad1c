/* SPDX-License-Identifier: MIT */
/* waiting_conn: an incoming peer connection that waits while its item is
 * opened. A multiplexed channel is buffered, so as not to block the others. */
#ifndef P2P_ENGINE_WAITING_CONN_H
#define P2P_ENGINE_WAITING_CONN_H

#include <stdbool.h>
#include <stdint.h>

#include "wire/peermsg.h"

struct conn;
struct waiting_conn;
struct loop;

enum { WAITING_CONN_BYTES = 16 * 1024 /* beyond that the trunk waits */ };

/* Take a channel, or a parcel, and put it before the list `next`. */
struct waiting_conn *
waiting_conn_hold(struct waiting_conn *next, struct loop *loop,
                  struct conn *conn, bool is_channel,
                  const uint8_t handshake[PEERMSG_HANDSHAKE]);

/* End a list. `take` gets each connection that is still open, as if it had just
 * come; NULL: they are closed. */
typedef void (*waiting_conn_take_cb)(
    void *arg, struct conn *conn, bool is_channel,
    const uint8_t handshake[PEERMSG_HANDSHAKE]);
void waiting_conn_release(struct waiting_conn *list, waiting_conn_take_cb take,
                          void *arg);

#endif /* P2P_ENGINE_WAITING_CONN_H */
