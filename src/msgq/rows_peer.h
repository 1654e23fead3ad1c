/* SPDX-License-Identifier: MIT */
/* rows_peer: the rows that describe connected peers; a part of rows.h. */
#ifndef P2P_MSGQ_ROWS_PEER_H
#define P2P_MSGQ_ROWS_PEER_H

#include <stdbool.h>
#include <stdint.h>

#include "msgq/rows_diary.h"
#include "util/way.h"

enum {
    ROWS_GIVEN = 64,      /* most entries in row_peer.given */
    ROWS_GIVEN_MS = 5000, /* older uploads are left out of it */
};

struct row_peer {
    char letter;   /* 'a'..'z', stable while connected; ' ' past 26 */
    char *user;    /* from the certificate */
    char *address; /* "addr:port" */
    char *client;  /* client name from its extension handshake; untrusted */
    char *reason;  /* why it is slow or unused, translated; or NULL */
    uint64_t rate_down, rate_up;   /* bytes per second */
    uint64_t total_down, total_up; /* bytes of payload */
    uint32_t rates_down[ROWS_RATES], rates_up[ROWS_RATES];
    /* The pieces that we recently uploaded to the peer, newest first: the piece
     * index + 1 (0 ends the list), and how many milliseconds ago. */
    uint32_t given[ROWS_GIVEN], given_ago[ROWS_GIVEN];
    /* Each is 0..100, or -1 if unknown. `load` is how long the peer needs for
     * other computers' requests, with 100 for two seconds or more. `use` is the
     * percentage of its upload capacity in use. `own_use` occurs only in old
     * event recordings (tapes). */
    int32_t load, use, own_use;
    int32_t last_use; /* for a screen: `use`, also while we ask for nothing */
    uint32_t queue;   /* our outstanding requests to it */
    int32_t rtt_ms;   /* -1 unknown */
    uint32_t pieces;  /* how many pieces it has */
    /* Which pieces the peer has: one digit for each equal part of the item says
     * how complete that part is. `buckets` has ROWS_BUCKETS digits. `map` is
     * finer, and set only if the peer lacks pieces and we need none. Either may
     * be NULL. */
    char *buckets, *map;
    bool is_seed, is_incoming, is_udp, chokes_us, we_choke, interested;
    /* It serves a whole directory, and is asked only as a last resort. */
    bool is_origin;
    bool is_slow; /* it is late with our requests, or has stopped sending */
    uint32_t bad_blocks;
    /* `is_yielding` and `we_yield`: the peer, or this computer, throttles its
     * uploads in favour of other traffic (the setting net.yield). */
    bool banned, is_yielding, we_yield;
    enum way_kind way;
    /* The member who relays the connection; NULL if the tracker relays it, or
     * nobody does. */
    char *via;
};

/* A peer that is downloading an item from this computer. */
struct row_taker {
    char *group, *name; /* of the item */
    char *user;
    uint64_t rate_up, total_up;   /* bytes per second; bytes of payload */
    uint32_t pieces, piece_count; /* pieces it has; pieces of the item */
};

#endif /* P2P_MSGQ_ROWS_PEER_H */
