/* SPDX-License-Identifier: MIT */
/* swarm: one item and the peers connected for it, on one loop thread.
 *
 * A loading swarm (on p2p-dl) picks, requests, verifies, writes and serves at
 * the same time; a complete one (on p2p-serve, or still on p2p-dl for the
 * connections it had) only serves. Decides with engine/picker, asks peers
 * through engine/peer, lets workers read, hash and write.
 *
 *   LOADING --swarm_on_piece: last piece--> FINISHING --renamed--> SERVING
 *   LOADING --write failed--> PARKED --space is back, or swarm_retry--> LOADING
 *   any --swarm_stop--> STOPPED (on_stopped when nothing is under way)
 */
#ifndef P2P_ENGINE_SWARM_H
#define P2P_ENGINE_SWARM_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "engine/peers/swarm/swarm_ops.h"
#include "util/speed.h"

struct swarm;
struct loop;
struct dialer;
struct disk_port;
struct content;
struct membership;
struct conn;
struct rows;
struct event_pieces;
struct endpoint;
struct throttle;

struct swarm_setup {
    struct loop *loop;
    struct disk_port *port;
    struct throttle *throttle;     /* outlives it; NULL: no limits */
    struct content *content;       /* referenced */
    struct membership *membership; /* referenced */
    bool load;                     /* false: serve only */
    uint64_t reserve; /* bytes of the disk that stay free; 0: do not look */
    bool sequential;
    uint16_t listen_port;   /* told to others as "p" */
    struct dialer *dialer;  /* outlives it; NULL: one of its own, which calls */
    const char *from;       /* from this local address; NULL: any */
    const uint8_t *peer_id; /* 20 bytes, copied */
    const struct swarm_ops *ops;
    void *arg;
};
struct swarm *swarm_new(const struct swarm_setup *setup);
void swarm_free(struct swarm *s); /* after on_stopped; NULL is allowed */
void swarm_stop(struct swarm *s); /* flush the journal, close everything */

/* A member's computer as the tracker names it; those that are known or our own
 * are no matter. It is called with back-off while more are wanted. */
void swarm_add_peer(struct swarm *s, const struct endpoint *p);
void swarm_drop_peer(struct swarm *s, const char *key);

/* An address "ip:port" alone. */
void swarm_add_address(struct swarm *s, const char *address);

/* Nobody is connected, nor being called. */
bool swarm_is_empty(const struct swarm *s);

/* Forget waiting times and call whom is known. */
void swarm_hurry(struct swarm *s);

/* This computer has other addresses than before: connections from one that is
 * gone end, and whom they led to is called anew. */
void swarm_moved(struct swarm *s);

/* End the connections of a user and let it in again only after `until_ms` of
 * the loop's clock. Returns whether it was connected. */
bool swarm_refuse_user(struct swarm *s, const char *user, int64_t until_ms);

/* An accepted connection whose TLS and 68-byte handshake were read. Taken. It
 * comes detached from the loop that accepted it, or is a channel on this one.
 */
void swarm_add_incoming(struct swarm *s, struct conn *parcel,
                        const uint8_t handshake[68]);

/* The group has changed: connections of keys that are gone end now. */
void swarm_set_membership(struct swarm *s, struct membership *m);

/* The answer to on_history(), inside that call or later. */
void swarm_answer_history(struct swarm *s, uint64_t ticket,
                          const struct peermsg_history *h);

/* Pause: no requests, no serving, connections closed; addresses are kept. */
void swarm_set_paused(struct swarm *s, bool paused);

/* Ask for the first missing pieces from now on, or for the rarest. */
void swarm_set_sequential(struct swarm *s, bool is_sequential);

/* `who` reads bytes `from` to `end`, counted as if all pieces were full: they
 * are requested first, in order. An empty range ends that. */
void swarm_read(struct swarm *s, const void *who, uint64_t from, uint64_t end);
bool swarm_is_read(const struct swarm *s);

/* How many blocks from `block` on are verified and written, of a piece that is
 * not complete yet, and their leaves. */
enum { SWARM_LEAVES = 16 };
uint32_t swarm_leaves(const struct swarm *s, uint32_t piece, uint32_t block,
                      uint8_t leaves[SWARM_LEAVES][32]);

/* Whether a connected peer has this piece. */
bool swarm_is_available(const struct swarm *s, uint32_t piece);

/* It waits for its turn: connections stay, but nothing is asked for. */
void swarm_set_queued(struct swarm *s, bool is_queued);

/* Whether it waits for requested blocks, or for its turn at a holder. `rtt_ms`
 * gets the longest round trip to such a peer. */
bool swarm_awaits_blocks(const struct swarm *s, uint32_t *rtt_ms);

/* Loading was parked or failed: try again now. */
void swarm_retry(struct swarm *s);

/* Why is this transfer slow? One reason with its numbers, from worst to best.
 */
enum swarm_reason {
    SWARM_REASON_NONE,
    SWARM_REASON_NO_HOLDER, /* nobody has what is missing */
    SWARM_REASON_UNREACHED, /* somebody has, but is not connected */
    SWARM_REASON_APART,     /* the same: one has only IPv4, one only IPv6 */
    SWARM_REASON_DISK_FULL,
    SWARM_REASON_DISK_ERROR,
    SWARM_REASON_CHOKED, /* all holders choke us */
    SWARM_REASON_PAUSED,
    SWARM_REASON_DISK_SLOW, /* writes wait for the disk */
    SWARM_REASON_QUOTA,     /* the disk has room, but not for this user */
    SWARM_REASON_BANNED,    /* no holder is left but one who sent bad data */
    SWARM_REASON_OWN_LIMIT,
    SWARM_REASON_THEIR_LIMIT,
    SWARM_REASON_PRIORITY, /* another download has a higher one */
    SWARM_REASON_RELAYED,
    SWARM_REASON_SILENT,    /* nobody who was asked says anything */
    SWARM_REASON_OWN_YIELD, /* uploads hold back for our home's other traffic */
    SWARM_REASON_THEIR_YIELD,
    SWARM_REASON_OWN_PAUSE, /* a limit, or `pause --all` */
    SWARM_REASON_THEIR_PAUSE,
    SWARM_REASON_OWN_LOSS, /* of packets that we send */
    SWARM_REASON_THEIR_LOSS,
};

struct swarm_cause {
    unsigned percent; /* of the last second that it held things back */
    struct speed limit;
    bool is_of_group, is_of_item; /* our own limit */
    char user[65];                /* whom it is about, or "" */
    char via[65];                 /* as in struct way */
};

struct swarm_stats {
    uint64_t rate_down, rate_up; /* bytes of payload per second, smoothed */
    uint64_t twin_bytes; /* missing, but they will be copied from equal files */
    uint64_t total_down, total_up; /* bytes of payload since the start */
    uint64_t wasted;               /* bytes that came twice or were bad */
    uint32_t peers, seeders;       /* connected; with all pieces */
    uint32_t takers;               /* that get something now */
    uint32_t dialing, known;       /* addresses */
    uint32_t bad_blocks;
    uint32_t unrecorded; /* pieces that a kill -9 now would lose */
    enum swarm_reason reason;
    struct swarm_cause cause;
};
void swarm_get_stats(const struct swarm *s, struct swarm_stats *out);

static inline bool swarm_awaits_resume(const struct swarm_stats *s)
{
    return s->reason == SWARM_REASON_OWN_PAUSE ||
           s->reason == SWARM_REASON_THEIR_PAUSE;
}

/* The keys of computers that may have what is missing, and were tried in vain;
 * `cursor` begins at 0, NULL is the end. */
const char *swarm_next_unreached(const struct swarm *s, size_t *cursor);

/* The peer ids (20 bytes) of those who have all pieces and would send them now;
 * `cursor` begins at 0, NULL is the end. */
const uint8_t *swarm_next_seeder(const struct swarm *s, size_t *cursor);

/* Append ROWS_PEERS rows; fill a picture of the pieces (memory owned by the
 * event). */
void swarm_get_peers(const struct swarm *s, struct rows *out);
void swarm_get_pieces(const struct swarm *s, struct event_pieces *out);

/* Append ROWS_TAKERS rows: whom something is being sent to. */
void swarm_get_takers(const struct swarm *s, struct rows *out);

#endif /* P2P_ENGINE_SWARM_H */
