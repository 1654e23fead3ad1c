/* SPDX-License-Identifier: MIT */
/* trackerless_conn: keeps one control connection (talk.h) to each peer. */
#ifndef P2P_ENGINE_TRACKERLESS_CONN_H
#define P2P_ENGINE_TRACKERLESS_CONN_H

#include "engine/sync/lan/lan_parts.h"

enum {
    TRACKERLESS_OLD_PING_MS =
        20000, /* keeps a talk with a program that is no hub */
    /* Else only the caller sends, the less often the more members a hub has to
     * acknowledge; routers forget a connection after five minutes. */
    TRACKERLESS_PING_MIN_MS = 60000,
    TRACKERLESS_PING_EACH_MS = 6000,
    TRACKERLESS_PING_MAX_MS = 290000,
    TRACKERLESS_PING_LATE_MS = 30000,
};

/* Call the holder of `key`: at the port of his beacon, or with a `target` at
 * that for pieces. NULL when there is no room. */
struct trackerless_conn *trackerless_conn_dial(struct lan *l, const char *key,
                                               const char *host, uint16_t port,
                                               struct lan_target *target);

/* Somebody has called; `fd` is taken. */
void trackerless_conn_accept(struct lan *l, int fd, const char *host,
                             bool is_by_beacon);

/* A stream through the DHT, from or to this "ip:port"; `fd` is taken. `called`
 * is the member key that we have called, or NULL. */
void trackerless_conn_take_stream(struct lan *l, int fd, const char *address,
                                  const char *called);

/* Make a talk that has died without a word end soon. */
void trackerless_conn_probe(struct trackerless_conn *k);
void trackerless_conn_free(struct trackerless_conn *k);

#endif /* P2P_ENGINE_TRACKERLESS_CONN_H */
