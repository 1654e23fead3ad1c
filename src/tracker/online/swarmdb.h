/* SPDX-License-Identifier: MIT */
/* swarmdb: who is online and holds what of which item. Memory only.
 *
 * Entries belong to sessions: when a session ends, all of it is gone at once,
 * and after a restart the announces of the peers fill it again. Millions of
 * entries are nothing special, so who a session is stands once, with the
 * session, and an entry is little more than two pointers.
 *
 * Only those who load need to know others: who has all of it waits for calls.
 * So joins and departures collect per swarm until swarmdb_flush() tells them to
 * its loaders, and a swarm of seeds costs nothing.
 * Hashes are 32 bytes, bitmaps in wire order (BEP 3). The caller passes the
 * time.
 */
#ifndef P2P_TRACKER_SWARMDB_H
#define P2P_TRACKER_SWARMDB_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "tracker/online/place.h"

struct copydb;
struct copydb_computer;
struct err;
struct peercard;
struct swarmdb;

enum {
    SWARMDB_HASH = 32,
    SWARMDB_WANT = 50, /* peers in an answer unless asked otherwise */
    SWARMDB_WANT_MAX = 200,
    SWARMDB_OF_USER = 8, /* computers of one user in an answer or a notice, so
                            that many sessions of one hide nobody; peers take no
                            more connections of a user either */
    SWARMDB_SESSION_MAX = 200000, /* swarms of one session: bounds its memory */
    SWARMDB_USER_MAX = 5 * SWARMDB_SESSION_MAX, /* of all sessions of a user */
    SWARMDB_ENTRY = 64,  /* bytes that a session in a swarm takes, about, */
    SWARMDB_SWARM = 320, /* and the first one of a swarm more than that */
    SWARMDB_MEMORY = 512 * 1024 * 1024, /* bytes of all, unless set otherwise */
    SWARMDB_BITMAPS_MAX = 16 * 1024 * 1024, /* bytes of bitmaps of one session;
                                               beyond, its partial items are
                                               not found by piece */
    SWARMDB_BITMAPS_ALL = 64 * 1024 * 1024, /* the same of all sessions */
    SWARMDB_PUSH_EVERY_MS = 1000,
    SWARMDB_PUSH_CHANGES = 64, /* joins and departures in one notice; in a
                                  larger storm peers learn the rest when they
                                  announce */
    SWARMDB_PUSH_PEERS = 1024, /* the same times its receivers: n joins into n
                                  peers would be n * n */
    SWARMDB_PUSH_TURN = 4096,  /* the same in all notices of one flush, so that
                                  it takes a millisecond; the next goes on */
};

/* One peer, valid during the call that shows it. */
struct swarmdb_peer {
    uint64_t session;
    const struct peercard *card;
    uint32_t have; /* pieces */
    bool is_seed;
};

typedef void (*swarmdb_peer_cb)(void *arg, const struct swarmdb_peer *peer);

struct swarmdb *swarmdb_new(void); /* Never NULL. */
void swarmdb_free(struct swarmdb *db);

/* How much memory all entries may take. Beyond, who has the most gives way to
 * those who have clearly less, and so never who behaves. */
void swarmdb_set_memory(struct swarmdb *db, uint64_t bytes);

/* Who a session is. Before its first announce, and again when that changes.
 * Everything is copied. */
struct swarmdb_who {
    const char *user;
    const char *user_id;
    uint64_t id; /* of this run of the client */
    struct place place;
    uint64_t computer; /* its lasting id; 0: it gave none */
    bool has_copies;   /* false: what it holds is no copy */
};
void swarmdb_put_session(struct swarmdb *db, uint64_t session,
                         const struct swarmdb_who *who);

/* NULL before that. */
const struct peercard *swarmdb_card(const struct swarmdb *db, uint64_t session);

/* Join the swarm or report progress. `pieces` is the item's number of pieces.
 * `bitmap` is NULL for "not told": nothing for have 0, all for have == pieces.
 * P2P_EINVAL for a bitmap of the wrong shape, P2P_ERANGE for have > pieces,
 * P2P_EFULL when the session or its user is in too many swarms, or all are. */
struct swarmdb_progress {
    uint32_t pieces;
    uint32_t have;
    const uint8_t *bitmap;
    size_t bitmap_size;
};
int swarmdb_announce(struct swarmdb *db, uint64_t session,
                     const uint8_t hash[SWARMDB_HASH],
                     const struct swarmdb_progress *p, struct err *e);

bool swarmdb_has(const struct swarmdb *db, uint64_t session,
                 const uint8_t hash[SWARMDB_HASH]);
void swarmdb_leave(struct swarmdb *db, uint64_t session,
                   const uint8_t hash[SWARMDB_HASH]);
/* With all sessions at once. True when the user is still in some swarm, or
 * has a copy. */
bool swarmdb_leave_user(struct swarmdb *db, const char *user_id,
                        const uint8_t hash[SWARMDB_HASH]);
void swarmdb_drop_session(struct swarmdb *db, uint64_t session);
void swarmdb_drop_swarm(struct swarmdb *db, const uint8_t hash[SWARMDB_HASH]);

void swarmdb_counts(const struct swarmdb *db, const uint8_t hash[SWARMDB_HASH],
                    uint32_t *seeders, uint32_t *leechers);

/* ---- Copies: seeds that are online, and what copydb.h remembers ---------- */

struct copydb *swarmdb_copydb(struct swarmdb *db);

/* The lasting id under which a session counts, or 0. */
uint64_t swarmdb_computer(const struct swarmdb *db, uint64_t session);

/* The session has announced all that its computer holds. */
void swarmdb_settle(struct swarmdb *db, uint64_t session, const char *user_id,
                    uint64_t computer);

struct swarmdb_copy {
    const struct copydb_computer *computer;
    uint64_t session; /* 0: it is off */
    bool is_repeated; /* the computer was shown with another session */
};
typedef void (*swarmdb_copy_cb)(void *arg, const struct swarmdb_copy *copy);
void swarmdb_copies(const struct swarmdb *db, const uint8_t hash[SWARMDB_HASH],
                    swarmdb_copy_cb cb, void *arg);

/* How often a peer has completed the item since this tracker started. */
uint64_t swarmdb_downloads(const struct swarmdb *db,
                           const uint8_t hash[SWARMDB_HASH]);

/* Show the items whose counts have changed since the last call. */
void swarmdb_recounted(struct swarmdb *db,
                       void (*cb)(void *arg, const uint8_t hash[SWARMDB_HASH]),
                       void *arg);

/* Show up to `want` peers, chosen at random, without `except`. Seeds (a tenth),
 * its neighbours, then those who can be called, are preferred for half of them.
 */
void swarmdb_peers(const struct swarmdb *db, const uint8_t hash[SWARMDB_HASH],
                   uint64_t except, uint32_t want, swarmdb_peer_cb cb,
                   void *arg);

/* The same among those who hold `piece`. */
void swarmdb_locate(const struct swarmdb *db, const uint8_t hash[SWARMDB_HASH],
                    uint32_t piece, uint64_t except, swarmdb_peer_cb cb,
                    void *arg);

/* One notice about a swarm: who is there now, and who is not any more. */
struct swarmdb_left {
    uint64_t id;
    char user_id[33];
};
struct swarmdb_notice {
    const uint8_t *hash;
    struct swarmdb_peer joined[SWARMDB_PUSH_CHANGES];
    size_t joined_count;
    struct swarmdb_left left[SWARMDB_PUSH_CHANGES];
    size_t left_count;
    uint64_t sessions[SWARMDB_PUSH_PEERS]; /* who should hear of it; not of
                                              itself */
    size_t session_count;
};
typedef void (*swarmdb_notice_cb)(void *arg, const struct swarmdb_notice *n);

/* Give out what is due. Returns milliseconds until the next call is needed,
 * or -1 when nothing waits. */
int64_t swarmdb_flush(struct swarmdb *db, int64_t now_ms, swarmdb_notice_cb cb,
                      void *arg);

size_t swarmdb_swarm_count(const struct swarmdb *db);
size_t swarmdb_peer_count(const struct swarmdb *db);

#endif /* P2P_TRACKER_SWARMDB_H */
