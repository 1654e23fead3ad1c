/* SPDX-License-Identifier: MIT */
/* reach_udp: UDP hole punching between two members of a group that may use the
 * DHT.
 *
 * The downloader sends an offer through the tracker or a hub (reach_hub.h), and
 * the uploader sends an answer. Each message holds the sender's public address
 * (its "place", tunnel/tunnel.h) and is authenticated, so that no intermediary
 * can aim the probes elsewhere. An answer without an address declines the
 * offer.
 */
#ifndef P2P_ENGINE_REACH_UDP_H
#define P2P_ENGINE_REACH_UDP_H

#include <jansson.h>

struct group;
struct reach;
struct reach_udp;

enum {
    /* How long to wait for the answer. The other side needs up to 8 s to find
     * that the DHT does not respond. */
    REACH_UDP_ANSWER_MS = 12000,
    REACH_UDP_OFFERS = 64, /* incoming offers handled at once */
    REACH_UDP_OFFERS_OF_USER = 8,
};

/* `fd` is a stream, which the callback then owns, or a negative error code. */
typedef void reach_udp_cb(void *arg, int fd);

/* Start hole punching to the computer with this key (endpoint.h). `cb` runs
 * once, never inside this call, and must call reach_udp_cancel(). Returns NULL
 * if no attempt is possible now, or if `g` is NULL. */
struct reach_udp *reach_udp_ask(struct reach *r, const struct group *g,
                                const char *key, reach_udp_cb *cb, void *arg);
void reach_udp_cancel(struct reach_udp *m); /* NULL is allowed */

/* Handle the push reach.udp, which is an offer or an answer. */
void reach_udp_push(struct reach *r, struct group *g, json_t *params);

/* Cancel the remaining attempts. Call this after those from reach_udp_ask() are
 * canceled, and before the session ends. NULL is allowed. */
void reach_udp_end_all(struct reach *r);

#endif /* P2P_ENGINE_REACH_UDP_H */
