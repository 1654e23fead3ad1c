/* SPDX-License-Identifier: MIT */
/* earlydata: a connection that waits while its item is opened. What a channel
 * brings meanwhile is kept for it, since the others on its trunk cannot wait.
 */
#ifndef P2P_ENGINE_EARLYDATA_H
#define P2P_ENGINE_EARLYDATA_H

#include <stdbool.h>
#include <stdint.h>

#include "wire/peermsg.h"

struct conn;
struct earlydata;
struct loop;

enum { EARLYDATA_BYTES = 16 * 1024 /* beyond that the trunk waits */ };

/* Take a channel, or a parcel, and put it before the list `next`. */
struct earlydata *earlydata_hold(struct earlydata *next, struct loop *loop,
                                 struct conn *conn, bool is_channel,
                                 const uint8_t handshake[PEERMSG_HANDSHAKE]);

/* End a list. `take` gets each connection that is still open, as if it had just
 * come; NULL: they are closed. */
typedef void (*earlydata_take_cb)(void *arg, struct conn *conn, bool is_channel,
                                  const uint8_t handshake[PEERMSG_HANDSHAKE]);
void earlydata_release(struct earlydata *list, earlydata_take_cb take,
                       void *arg);

#endif /* P2P_ENGINE_EARLYDATA_H */
