/* SPDX-License-Identifier: MIT */
/* trackerless_conn: the control connections (talk.h) between members. Exchanges
 * greetings, keeps one connection to each computer, sends keepalives, and
 * dispatches incoming messages. */
#ifndef P2P_ENGINE_TRACKERLESS_CONN_H
#define P2P_ENGINE_TRACKERLESS_CONN_H

#include "engine/sync/lan/lan_parts.h"

enum {
    /* Only the dialling side sends keepalives. The interval
     * grows by EACH_MS for each person in our groups, because a hub has to
     * acknowledge them all. It stays below five minutes, after which routers
     * forget a connection. The other side closes when a keepalive is LATE_MS
     * overdue. */
    TRACKERLESS_PING_MIN_MS = 60000,
    TRACKERLESS_PING_EACH_MS = 6000,
    TRACKERLESS_PING_MAX_MS = 290000,
    TRACKERLESS_PING_LATE_MS = 30000,
};

/* Dial the member with the public key `key`. With a `target`, `port` is the
 * member's peer protocol port; with NULL it comes from a LAN beacon. Returns
 * NULL if a connection limit is reached. */
struct trackerless_conn *trackerless_conn_dial(struct lan *l, const char *key,
                                               const char *host, uint16_t port,
                                               struct lan_target *target);

/* Accept an incoming connection. Takes ownership of `fd`. */
void trackerless_conn_accept(struct lan *l, int fd, const char *host,
                             bool is_by_beacon);

/* Run a connection over a stream that was set up through the DHT. `address` is
 * the peer's "ip:port". `called` is the member key that we dialled, or NULL for
 * an incoming stream. Takes ownership of `fd`. */
void trackerless_conn_take_stream(struct lan *l, int fd, const char *address,
                                  const char *called);

/* Send a keepalive, so that a connection that has died silently fails soon. */
void trackerless_conn_probe(struct trackerless_conn *k);
void trackerless_conn_free(struct trackerless_conn *k);

#endif /* P2P_ENGINE_TRACKERLESS_CONN_H */
