/* SPDX-License-Identifier: MIT */
/* reach_parts: a reach laid open to its own files, and what they share. */
#ifndef P2P_ENGINE_REACH_PARTS_H
#define P2P_ENGINE_REACH_PARTS_H

#include <jansson.h>
#include <stdbool.h>
#include <stdint.h>
#include <sys/queue.h>

#include "net/dial.h"
#include "net/opening.h"
#include "trust/card.h"

struct core;
struct group;
struct map;
struct punch;
struct punch_setup;
struct reach_hub;

enum {
    REACH_REMEMBERED = 4096, /* entries of a map; then it begins anew */
    REACH_LINKS = 8,         /* that a member relays */
};

struct reach {
    struct core *core;
    void (*on_change)(struct core *c);
    struct rendezvous *rendezvous;
    struct relay *relay;           /* of the rendezvous */
    const struct reach_hubs *hubs; /* or NULL */
    void *hubs_arg;
    struct ration *ration;
    uint16_t outside; /* the port that the router passes on, or 0 */
    struct map *asks; /* ticket -> struct reach_ask */
    LIST_HEAD(, reach_visit) visits;
    LIST_HEAD(, reach_udp) udp_meetings;
    struct map *tickets;  /* that were followed */
    struct map *pairs;    /* key of a member -> struct pair */
    struct map *outcomes; /* key of a computer -> struct reach_outcome */
    struct map *tests;    /* pin -> struct reach_test */
};

/* How the last asks for a computer ended. */
struct reach_outcome {
    int met;        /* 0 or a code of punch.h */
    int relayed;    /* P2P_ENOTSUP: nobody relays */
    json_t *relays; /* user ids of those it had, the latest first */
    int64_t relayed_ms;
    char asked[CARD_ID_SIZE]; /* the member who was asked to relay, or "" */
};

/* Made when it is new; valid until the next call. */
struct reach_outcome *reach_outcome(struct reach *r, const char *key);
void reach_outcome_free(void *outcome);
void reach_pair_free(void *pair);

const char *reach_json_text(json_t *object, const char *key); /* or "" */

/* The member with this id, or this key of a computer. NULL, also when `g` is.
 */
const struct card *reach_member(const struct group *g, const char *id);

/* What only we and `other` can say of a ticket. `what` is the id of the run
 * that is to come; towards a relay "ask" or "give"; "key" is never sent. */
bool reach_prove(struct reach *r, const struct card *other, const char *ticket,
                 const char *what, char out[OPENING_TOKEN]);

/* False when a wish with this ticket was followed before. */
bool reach_use_ticket(struct reach *r, const char *ticket);

/* What a tracker would have told of a wish. A hub names no address but its own.
 */
json_t *reach_told_by(const struct reach_hub *hub);

/* Begin the meeting that a tracker has `told` of; `s` has the tracker, the
 * knock, the door and the callback. NULL when `other` is. */
struct punch *reach_punch(struct reach *r, const struct card *other,
                          json_t *told, struct punch_setup *s);

/* Call the relay that it has `told`, and complete `o`, which has the ticket and
 * OPENING_ASK or _GIVE. NULL when that is neither it nor a member. */
struct dial *reach_dial_relay(struct reach *r, const struct group *g,
                              const char *tracker, json_t *told,
                              struct opening *o, dial_done_cb cb, void *arg);

/* The addresses of a tracker that answer, the serving one first, as places in
 * the session's list; returns how many. */
size_t reach_trackers(const struct reach *r, const char *pin, size_t *out);

/* The name, if this "ip:port" of a tracker is the end of a path through the
 * DHT; else NULL. No meeting over TCP is possible there. */
const char *reach_name_at(const struct reach *r, const char *tracker);

#endif /* P2P_ENGINE_REACH_PARTS_H */
