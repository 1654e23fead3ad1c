/* SPDX-License-Identifier: MIT */
/* reach_udp: two members meet over UDP, in a group that may use the DHT.
 *
 * Who loads sends an offer through the tracker or a hub, and who gives an
 * answer. Each holds the sender's place (tunnel/tunnel.h) under a proof, so
 * nobody between can aim probes elsewhere. An answer without a place declines.
 */
#ifndef P2P_ENGINE_REACH_UDP_H
#define P2P_ENGINE_REACH_UDP_H

#include <jansson.h>

struct group;
struct reach;
struct reach_udp;

enum {
    REACH_UDP_ANSWER_MS = 12000, /* a silent DHT shows within 8 s */
    REACH_UDP_OFFERS = 64,       /* that are followed at once */
    REACH_UDP_OFFERS_OF_USER = 8,
};

/* `fd` is a stream, which is taken, or a code. */
typedef void reach_udp_cb(void *arg, int fd);

/* Meet the computer with this key (endpoint.h). `cb` comes once, never inside
 * this call, and must cancel the meeting. NULL when there can be none now, also
 * when `g` is NULL. */
struct reach_udp *reach_udp_ask(struct reach *r, const struct group *g,
                                const char *key, reach_udp_cb *cb, void *arg);
void reach_udp_cancel(struct reach_udp *m); /* NULL is allowed */

/* The push reach.udp: an offer or an answer. */
void reach_udp_push(struct reach *r, struct group *g, json_t *params);

/* After all asks, and before the session ends. NULL is allowed. */
void reach_udp_end_all(struct reach *r);

#endif /* P2P_ENGINE_REACH_UDP_H */
