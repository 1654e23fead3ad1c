/* SPDX-License-Identifier: MIT */
/* reach: connections to members who cannot be called, with the help of the
 * group's tracker or, while that is away, of a hub. Who loads asks; who gives
 * is told to come, and hands what comes of it to its server. What results is a
 * bare connection: TLS has to show who is at its end, and who asked is its
 * client. Lives on p2p-dl.
 *
 *   reach.c        the object, and what the trackers and the doorway bring
 *   reach_ask.c    the side that loads
 *   reach_give.c   the side that gives, and the relay between two others
 *   reach_udp.c    both sides of a meeting over UDP
 *   reach_self.c   can this computer be called?
 *   reach_text.c   what people are told
 *   reach_parts.c  what those share
 */
#ifndef P2P_ENGINE_REACH_H
#define P2P_ENGINE_REACH_H

#include <jansson.h>
#include <stdbool.h>
#include <stdint.h>

struct core;
struct group;
struct opening;
struct reach;
struct reach_hub;
struct reach_hubs;

/* `on_change`: reach_describe() would say something else now. */
struct reach *reach_new(struct core *c, void (*on_change)(struct core *c));
void reach_free(struct reach *r); /* after all asks; NULL is allowed */

/* Bytes a second that are carried for other members; 0: none. */
void reach_set_relay(struct reach *r, uint64_t rate);
/* True if that changes what the trackers were told. */
bool reach_pause_relay(struct reach *r, bool is_paused);
bool reach_is_relay(const struct reach *r);

/* We are logged in anew, perhaps with another key or from elsewhere. */
void reach_renew(struct reach *r);

/* A push "reach.*" of the tracker with this pin. */
void reach_push(struct reach *r, const char *pin, const char *method,
                json_t *params);

/* `ops` may be NULL. */
void reach_set_hubs(struct reach *r, const struct reach_hubs *ops, void *arg);

/* The port that the router passes on, or 0. */
void reach_set_outside(struct reach *r, uint16_t port);

/* As a hub: expect the two of this notice. P2P_ENOTSUP: we do not relay. */
int reach_help(struct reach *r, const struct group *g, const char *method,
               json_t *notice);

/* That notice, at the one who gives. */
void reach_hub_push(struct reach *r, struct group *g,
                    const struct reach_hub *hub, const char *method,
                    json_t *params);

/* A connection to our port that began with this line; `fd` is taken. */
void reach_opened(struct reach *r, int fd, const struct opening *o);

#endif /* P2P_ENGINE_REACH_H */
