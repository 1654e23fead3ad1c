/* SPDX-License-Identifier: MIT */
/* lan: while the tracker of a group is away, its members on one cable or Wi-Fi
 * stand in for it.
 *
 *   lan.c        when to call, and one talk with each computer
 *   neighbour.c  what is said there (lanmsg.c)
 *   talk.c       the connection
 *   discovery.c  beacons
 *   keyring.c    the secrets by which both know a member
 *
 * Everywhere `l` may be NULL: it is switched off.
 */
#ifndef P2P_ENGINE_LAN_H
#define P2P_ENGINE_LAN_H

#include <stdbool.h>
#include <stdint.h>

#include "engine/lan/talk.h"

struct core;
struct endpoint;
struct lan;

enum {
    LAN_FIRST_MS = 1000,    /* that a tracker has before the first call; */
    LAN_SELDOM_MS = 600000, /* then the pauses double, up to this */
    LAN_PING_MS = 20000,    /* keeps a talk, while a tracker is away */
    LAN_TALKS = 128,        /* with members, */
    LAN_TALKS_EACH = 16,    /* with one of them, */
    LAN_GUESTS = 32,        /* and with who has not proved to be one */
};

/* `host` and `port`: where the server listens. */
struct lan *lan_new(struct core *c, const char *host, uint16_t port);
void lan_free(struct lan *l);

/* Is this computer in a LAN where members are looked for? */
bool lan_is_on(const struct lan *l);

/* Something has changed: groups or trackers; the own addresses; an item. */
void lan_look(struct lan *l);
void lan_moved(struct lan *l);
void lan_item_changed(struct lan *l, const uint8_t hash[32]);

/* Up to `max` who hold an item whose tracker is away. Returns how many. */
size_t lan_locate(const struct lan *l, const uint8_t hash[32],
                  struct endpoint *out, size_t max);

/* The next neighbour after number `after` (at first 0) who holds an item; 0
 * when there is none. */
uint64_t lan_next_holder(const struct lan *l, const char *hash, uint64_t after);

/* Ask him for its manifest as a tracker is asked: at once, or inside his last
 * answer with code 0. */
void lan_call(struct lan *l, uint64_t holder, const char *method,
              json_t *params, talk_answer_cb cb, void *arg);

#endif /* P2P_ENGINE_LAN_H */
