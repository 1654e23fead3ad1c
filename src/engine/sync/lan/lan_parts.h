/* SPDX-License-Identifier: MIT */
/* lan_parts: the fields of struct lan (lan.h) and of its connections, private
 * to this folder. A "talk" is an RPC connection between two members' computers
 * (talk.h). A "hub" is a reachable member who forwards messages for the
 * others. */
#ifndef P2P_ENGINE_LAN_PARTS_H
#define P2P_ENGINE_LAN_PARTS_H

#include <jansson.h>
#include <stdbool.h>
#include <stdint.h>
#include <sys/queue.h>

#include "engine/core/session/session.h"
#include "engine/sync/lan/keyring.h"
#include "engine/sync/lan/neighbour.h"
#include "net/address.h"
#include "net/portmap.h"
#include "util/ratelimit.h"

enum {
    LAN_FIRST_MS = 1000,    /* initial delay and backoff for finding members */
    LAN_SELDOM_MS = 600000, /* upper limit of that backoff */
    LAN_HUBS = 3,           /* hubs to stay connected to, for each group */
    /* A connection that lasts this long counts as a success. An unneeded one is
     * closed earlier (TRACKERLESS_LINGER_MS). */
    LAN_LASTING_MS = 10000,
    LAN_TALKS = 128,     /* limit of connections with members */
    LAN_TALKS_EACH = 16, /* limit of connections with one member */
    LAN_GUESTS = 64,     /* limit of connections not yet authenticated */
};

/* The dialling state of one address from addressbook.h. */
struct lan_target {
    char id[ENDPOINT_ID]; /* endpoint id that last answered, or "" */
    unsigned round;       /* the last round in which it was dialled */
};

/* One connection to another computer. An outgoing one has its `key` from the
 * start, an incoming one after authentication. "lan.hello" sets `other.id`, and
 * `neighbour` is created once duplicate connections are ruled out. */
struct trackerless_conn {
    TAILQ_ENTRY(trackerless_conn) link;
    struct lan *lan;
    char key[PUBKEY_SIZE];
    char host[ADDRESS_TEXT_MAX];
    uint16_t port;             /* the port that we dialled; 0 if incoming */
    bool is_by_beacon;         /* found by LAN discovery */
    bool is_over_udp;          /* a stream from trackerless_dht.c */
    struct lan_target *target; /* the cached address dialled, or NULL */
    struct neighbour_setup other;
    struct neighbour *neighbour;
    int64_t begun_ms;
    int64_t ping_ms; /* interval of the dialling side's keepalives */
    struct timer *ping;
    bool is_wanted; /* kept open by trackerless_dial.c or trackerless_dht.c */
    bool has_said_relay;
    /* Used by trackerless_hub.c: */
    char seen[ADDRESS_TEXT_MAX]; /* our host as the peer sees it */
    json_t *address;             /* the peer's signed address, or NULL */
    int64_t signed_at;           /* when we last sent ours; Unix time */
    unsigned turn;               /* rotates the holders that we proxy to */
    struct ratelimit wishes;
    /* Used by trackerless_copy.c: */
    json_t *computer; /* id and name from the peer's hello, or NULL */
    struct ratelimit copy_notices;
};

struct lan {
    struct core *core;
    char *host;
    uint16_t port;
    struct portmap_state router;
    char id[ENDPOINT_ID];
    struct keyring ring;
    TAILQ_HEAD(, trackerless_conn) lines; /* connections, oldest first */
    uint64_t tickets;
    size_t files;
    unsigned away; /* number of groups without a writable tracker */
    /* The fingerprint of a tracker that a command is waiting for. Members of
     * its groups are dialled until `silent_until_ms`, as if it were offline. */
    char silent_pin[SESSION_PIN_SIZE];
    int64_t silent_until_ms;
    struct timer *look;
    const struct trackerless_copy_ops *copy_ops;
    struct trackerless_dht *dht;
    bool is_tracker_published;
    /* LAN discovery (beacons): */
    bool uses_beacons;
    struct discovery *discovery; /* NULL if not in a LAN, or not needed */
    int64_t pause_ms;            /* backoff between beacons */
    int64_t allowed_ms;          /* earliest time of the next beacon */
    struct timer *call;
    /* Used by trackerless_dial.c: */
    struct map *targets; /* "KEY ADDRESS" -> struct lan_target */
    unsigned round;      /* each address is dialled once per round */
    unsigned calls;      /* addresses dialled in this round */
    int64_t round_pause_ms, hurried_ms;
    bool has_called;  /* a round has begun since the tracker was lost */
    bool is_isolated; /* the value last passed to the session */
    struct timer *next_round, *review;
    /* While uploads are held, the ids of the groups whose membership log is
     * synced with the tracker. NULL at other times. */
    struct map *synced;
    struct timer *hold;
    int64_t retried_ms; /* when a member's report last made us retry trackers */
    /* Used by trackerless_poll.c: */
    STAILQ_HEAD(, trackerless_poll) polls;
    struct timer *poll_look;
    unsigned wakings; /* loop_wakings() at the last reset of connections */
};

#endif /* P2P_ENGINE_LAN_PARTS_H */
