/* SPDX-License-Identifier: MIT */
/* waiting_conn: an incoming peer connection that waits while its item is
 * opened. A channel of a multiplexed connection (trunk) is read into a buffer
 * meanwhile, so that it does not block the trunk's other channels. */
#ifndef P2P_ENGINE_WAITING_CONN_H
#define P2P_ENGINE_WAITING_CONN_H

#include <stdbool.h>
#include <stdint.h>

#include "wire/peermsg.h"

struct conn;
struct waiting_conn;
struct loop;

/* When a channel has buffered more than this, reading pauses, and so does its
 * trunk. */
enum { WAITING_CONN_BYTES = 16 * 1024 };

/* Take over `conn`, which is a channel or a detached connection (a "parcel",
 * net/conn.h). Prepends it to the list `next`, and returns the new head. */
struct waiting_conn *
waiting_conn_hold(struct waiting_conn *next, struct loop *loop,
                  struct conn *conn, bool is_channel,
                  const uint8_t handshake[PEERMSG_HANDSHAKE]);

/* Dissolve a list. `take` gets each connection that is still open, as if it had
 * just arrived. If `take` is NULL, the connections are closed. */
typedef void (*waiting_conn_take_cb)(
    void *arg, struct conn *conn, bool is_channel,
    const uint8_t handshake[PEERMSG_HANDSHAKE]);
void waiting_conn_release(struct waiting_conn *list, waiting_conn_take_cb take,
                          void *arg);

#endif /* P2P_ENGINE_WAITING_CONN_H */
