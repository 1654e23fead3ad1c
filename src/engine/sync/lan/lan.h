/* SPDX-License-Identifier: MIT */
/* lan: while the tracker of a group is away, its members stand in for it: those
 * in one LAN all with each other, the others through a few who can be called.
 *
 *   lan.c               what the engine sees, and when beacons are sent
 *   trackerless_dial.c  whom to call beyond the LAN (addressbook.c)
 *   trackerless_dht.c   the same behind closed routers (membernames.c)
 *   trackerless_poll.c  asking all members before a decision
 *   trackerless_conn.c  one talk with each computer
 *   trackerless_hub.c   what is passed on between two talks
 *   trackerless_copy.c  who has a whole copy
 *   neighbour.c         what is said in one (lanmsg.c)
 *   talk.c              the connection
 *   discovery.c         beacons
 *   keyring.c           the secrets by which both know a member
 *
 * Everywhere `l` may be NULL: the engine stops.
 */
#ifndef P2P_ENGINE_LAN_H
#define P2P_ENGINE_LAN_H

#include <stdbool.h>
#include <stdint.h>

#include "engine/sync/lan/talk.h"

struct core;
struct endpoint;
struct group;
struct lan;
struct opening;
struct portmap_state;

/* `host` and `port`: where the server listens. */
struct lan *lan_new(struct core *c, const char *host, uint16_t port,
                    bool uses_beacons);
void lan_free(struct lan *l);

/* That the router has opened for us, or 0. */
uint16_t lan_outside_port(const struct lan *l);

/* Is this computer in a LAN where members are looked for? */
bool lan_is_on(const struct lan *l);

/* Something has changed: groups or trackers; the own addresses; an item. */
void lan_look(struct lan *l);
void lan_moved(struct lan *l);
void lan_item_changed(struct lan *l, const uint8_t hash[32]);
void lan_set_router(struct lan *l, const struct portmap_state *router);

/* Whether the DHT has the address of the tracker on this computer. */
void lan_set_tracker_published(struct lan *l, bool is_published);

/* Is the tracker of some group away? */
bool lan_stands_in(const struct lan *l);

/* Is a talk open with this member of `g`, or with a hub that names him as a
 * holder? With our own id: with any. */
bool lan_is_online(const struct lan *l, const struct group *g,
                   const char *user_id);

/* We relay from now on: those whom we have refused may try again. */
void lan_tell_relay(const struct lan *l);

/* The tracker has our history of this group. */
void lan_synced(struct lan *l, const struct group *g);

/* The pushes group.peers and group.names of the tracker with this pin. */
void lan_hear_peers(struct core *c, const char *pin, json_t *params);
void lan_hear_names(struct core *c, const char *pin, json_t *params);

/* A connection to our port that began with OPENING_TALK; `fd` is taken. */
void lan_opened(struct lan *l, int fd, const struct opening *o);

/* Up to `max` who hold an item whose tracker is away. Returns how many. */
size_t lan_locate(const struct lan *l, const uint8_t hash[32],
                  struct endpoint *out, size_t max);

/* Up to `max` members of `g` with whom a talk is open. */
size_t lan_members(const struct lan *l, const struct group *g,
                   struct endpoint *out, size_t max);

/* The next neighbour after number `after` (at first 0) who holds an item, or
 * talks with a holder; 0 when there is none. */
uint64_t lan_next_holder(const struct lan *l, const char *hash, uint64_t after);

/* Ask him for its manifest as a tracker is asked: at once, or inside his last
 * answer with code 0. */
void lan_call(struct lan *l, uint64_t holder, const char *method,
              json_t *params, talk_answer_cb cb, void *arg);

#endif /* P2P_ENGINE_LAN_H */
