/* SPDX-License-Identifier: MIT */
/* trunk: one TLS connection that carries a channel for each item. A channel is
 * a struct conn, and says what a connection of its own would.
 *
 * Who called opens the channels. Bytes are not copied for it: a frame is eight
 * bytes in front of what was lent, and who reads a channel reads from TLS.
 *
 * There are no windows. A peer takes all that comes at once, since it comes
 * because it was asked for. Channels take turns with what they lend (blocks);
 * what they write (messages) waits only behind their own blocks, and the two
 * runs that are leaving. The format: p2p-protocol(7).
 */
#ifndef P2P_ENGINE_TRUNK_H
#define P2P_ENGINE_TRUNK_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "util/err.h"

struct conn;
struct conn_far;
struct loop;
struct trunk;

enum {
    TRUNK_CHANNELS = 1024,   /* at once */
    TRUNK_GREETING = 68,     /* bytes that open a channel: BEP 3's handshake */
    TRUNK_ID = 20,           /* bytes of a peer id */
    TRUNK_LINGER_MS = 15000, /* after the last channel heard something */
    TRUNK_BACKLOG = 16 * 1024 * 1024, /* bytes of messages that the other side
                                         does not read; more end it */
};

/* Channels end with this when a new one can be had at once, another way. */
enum { TRUNK_SWITCHED = P2P_EAGAIN };

struct trunk_ops {
    /* At the one who was called; the channel is taken. */
    void (*on_channel)(void *arg, struct conn *channel,
                       const uint8_t greeting[TRUNK_GREETING]);
    /* At who called: trunk_id() is known, or there is room for a channel. */
    void (*on_change)(void *arg);
    /* From the loop. The only callback that may call trunk_free(). */
    void (*on_closed)(void *arg);
};

struct trunk_setup {
    struct loop *loop;
    struct conn *carrier; /* open, on this loop; taken */
    bool is_caller;
    const uint8_t *own_id; /* TRUNK_ID bytes */
    const struct trunk_ops *ops;
    void *arg;
};
struct trunk *trunk_new(const struct trunk_setup *setup);

/* Not inside a callback of one of its channels. NULL is allowed. */
void trunk_free(struct trunk *t);

/* Allowed anywhere: its channels end with this code, and on_closed follows. */
void trunk_end(struct trunk *t, int code, const char *why);
void trunk_cut(struct trunk *t); /* the same; see conn_cut() */

/* A new channel, whose first write is the greeting. NULL: there is no room, or
 * the trunk has ended. */
struct conn *trunk_open(struct trunk *t);

const uint8_t *trunk_id(const struct trunk *t); /* theirs; NULL: not yet said */
const struct conn_far *trunk_far(const struct trunk *t);
int64_t trunk_heard_ms(const struct trunk *t);
uint64_t trunk_bytes_in(const struct trunk *t);
bool trunk_is_stranded(const struct trunk *t); /* see conn_is_stranded() */

#endif /* P2P_ENGINE_TRUNK_H */
