/* SPDX-License-Identifier: MIT */
/* lan_parts: the object laid open to its own files. */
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
    LAN_FIRST_MS = 1000,    /* that a tracker has before the first call; */
    LAN_SELDOM_MS = 600000, /* then the pauses double, up to this */
    LAN_HUBS = 3,           /* talks that are kept for a group */
    LAN_LASTING_MS = 10000, /* longer than a needless talk lingers */
    LAN_TALKS = 128,        /* with members, */
    LAN_TALKS_EACH = 16,    /* with one of them, */
    LAN_GUESTS = 64,        /* and with who has not proved to be one */
};

/* An address of the book, and what calls there have shown. */
struct lan_target {
    char id[ENDPOINT_ID]; /* of the run that answered last, or "" */
    unsigned round;       /* in which it was called last */
};

/* One talk. It gets a key by the proof or the beacon, an id by "lan.hello", and
 * a neighbour when it is clear that it is the only one with that computer. */
struct trackerless_conn {
    TAILQ_ENTRY(trackerless_conn) link;
    struct lan *lan;
    char key[PUBKEY_SIZE];
    char host[ADDRESS_TEXT_MAX];
    uint16_t port;             /* that we called, or 0 */
    bool is_by_beacon;         /* else it uses the port for pieces */
    bool is_over_udp;          /* or a stream of trackerless_dht.c */
    struct lan_target *target; /* that we called, or NULL */
    struct neighbour_setup other;
    struct neighbour *neighbour;
    int64_t begun_ms;
    int64_t ping_ms; /* between the caller's signs of life; 0: no hub */
    struct timer *ping;
    bool is_wanted; /* by trackerless_dial.c or trackerless_dht.c */
    bool has_said_relay;
    /* Of trackerless_hub.c: */
    char seen[ADDRESS_TEXT_MAX]; /* our host as he sees it */
    json_t *address;             /* his own, signed; or NULL */
    int64_t signed_at;           /* ours; seconds since 1970 */
    unsigned turn;               /* of the holder who is asked for him */
    struct ratelimit wishes;
    /* Of trackerless_copy.c: */
    json_t *computer; /* what his hello says of it, or NULL */
    struct ratelimit copy_notices;
};

struct lan {
    struct core *core;
    char *host;
    uint16_t port;
    struct portmap_state router;
    char id[ENDPOINT_ID];
    struct keyring ring;
    TAILQ_HEAD(, trackerless_conn) lines; /* the oldest first */
    uint64_t tickets;
    size_t files;
    unsigned away;                     /* groups whose tracker is */
    char silent_pin[SESSION_PIN_SIZE]; /* of one that a command waits for, */
    int64_t silent_until_ms;           /* and until when that counts */
    struct timer *look;
    const struct trackerless_copy_ops *copy_ops;
    struct trackerless_dht *dht;
    bool is_tracker_published;
    /* Beacons: */
    bool uses_beacons;
    struct discovery *discovery; /* NULL: in no LAN, or no use for it */
    int64_t pause_ms;            /* after the next call */
    int64_t allowed_ms;          /* no call before */
    struct timer *call;
    /* Of trackerless_dial.c: */
    struct map *targets; /* "KEY ADDRESS" -> struct lan_target */
    unsigned round;      /* each address is called once in it */
    unsigned calls;      /* in this round */
    int64_t round_pause_ms, hurried_ms;
    bool has_called;  /* the first round since the tracker went has begun */
    bool is_isolated; /* as the session was told last */
    struct timer *next_round, *review;
    struct map *synced; /* ids of groups; NULL unless uploads wait for all */
    struct timer *hold;
    int64_t retried_ms; /* the trackers, on a member's word */
    /* Of trackerless_poll.c: */
    STAILQ_HEAD(, trackerless_poll) polls;
    struct timer *poll_look;
    unsigned wakings; /* loop_wakings() when the talks began anew */
};

#endif /* P2P_ENGINE_LAN_PARTS_H */
