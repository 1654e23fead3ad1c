/* SPDX-License-Identifier: MIT */
/* lan_line: one talk with each computer, from the call to its end. */
#ifndef P2P_ENGINE_LAN_LINE_H
#define P2P_ENGINE_LAN_LINE_H

#include "engine/sync/lan/lan_parts.h"

enum {
    LAN_OLD_PING_MS = 20000, /* keeps a talk with a program that is no hub */
    /* Else only the caller sends, the less often the more members a hub has to
     * acknowledge; routers forget a connection after five minutes. */
    LAN_PING_MIN_MS = 60000,
    LAN_PING_EACH_MS = 6000,
    LAN_PING_MAX_MS = 290000,
    LAN_PING_LATE_MS = 30000,
};

/* Call the holder of `key`: at the port of his beacon, or with a `target` at
 * that for pieces. NULL when there is no room. */
struct lan_line *lan_line_dial(struct lan *l, const char *key, const char *host,
                               uint16_t port, struct lan_target *target);

/* Somebody has called; `fd` is taken. */
void lan_line_accept(struct lan *l, int fd, const char *host,
                     bool is_by_beacon);

/* A stream through the DHT, from or to this "ip:port"; `fd` is taken. `called`
 * is the member key that we have called, or NULL. */
void lan_line_take_stream(struct lan *l, int fd, const char *address,
                          const char *called);

/* Make a talk that has died without a word end soon. */
void lan_line_probe(struct lan_line *k);
void lan_line_free(struct lan_line *k);

#endif /* P2P_ENGINE_LAN_LINE_H */
