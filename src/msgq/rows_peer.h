/* SPDX-License-Identifier: MIT */
/* rows_peer: the rows that describe connected peers; a part of rows.h. */
#ifndef P2P_MSGQ_ROWS_PEER_H
#define P2P_MSGQ_ROWS_PEER_H

#include <stdbool.h>
#include <stdint.h>

#include "msgq/rows_diary.h"
#include "util/way.h"

enum {
    ROWS_GIVEN = 64,      /* pieces that a peer got lately, */
    ROWS_GIVEN_MS = 5000, /* which is within so long */
};

struct row_peer {
    char letter;   /* 'a'..'z', stable while connected; ' ' past 26 */
    char *user;    /* from the certificate */
    char *address; /* "addr:port" */
    char *client;  /* foreign text of the extension handshake */
    char *reason;  /* why it is slow or unused: "choked us", ... or NULL */
    uint64_t rate_down, rate_up;   /* bytes per second */
    uint64_t total_down, total_up; /* bytes of payload */
    uint32_t rates_down[ROWS_RATES], rates_up[ROWS_RATES];
    /* What it got from here lately, newest first: number of the piece + 1 (0
     * ends the list), and how many milliseconds ago. */
    uint32_t given[ROWS_GIVEN], given_ago[ROWS_GIVEN];
    int32_t load, use, own_use; /* 0..100, or -1; the last only in old tapes */
    uint32_t queue;             /* our outstanding requests to it */
    int32_t rtt_ms;             /* -1 unknown */
    uint32_t pieces;            /* it has */
    /* A digit for the level of each part: ROWS_BUCKETS of them, and a finer map
     * if it lacks pieces and this computer needs none. Either may be NULL. */
    char *buckets, *map;
    bool is_seed, is_incoming, is_udp, chokes_us, we_choke, interested;
    bool is_origin; /* serves a whole directory: asked last */
    bool is_slow;   /* slower than what was asked of it, or stopped */
    uint32_t bad_blocks;
    bool banned, is_yielding, we_yield; /* see the setting net.yield */
    enum way_kind way;
    char *via; /* the member who relays; NULL: the tracker, or nobody */
};

/* Somebody who loads an item from this computer now. */
struct row_taker {
    char *group, *name; /* of the item */
    char *user;
    uint64_t rate_up, total_up;   /* bytes per second; bytes of payload */
    uint32_t pieces, piece_count; /* it has, of how many */
};

#endif /* P2P_MSGQ_ROWS_PEER_H */
