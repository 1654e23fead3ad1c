/* SPDX-License-Identifier: MIT */
/* swarmdb_internal: what swarmdb.c and swarmdb_copies.c share. */
#ifndef P2P_TRACKER_SWARMDB_INTERNAL_H
#define P2P_TRACKER_SWARMDB_INTERNAL_H

#include <sys/queue.h>

#include "tracker/online/joined.h"
#include "tracker/online/peercard.h"
#include "tracker/online/swarmdb.h"
#include "util/map.h"

/* A session. */
struct owner {
    uint64_t session;
    struct peercard card;
    struct joined joined; /* its swarms */
    size_t bitmap_bytes;  /* in all of them */
    struct holder *holder;
    struct copydb_computer *computer; /* NULL: it holds no copies */
    LIST_ENTRY(owner) of_holder;
    LIST_ENTRY(owner) twin;
};

/* The sessions that run as one id. */
LIST_HEAD(run, owner);

/* One session in one swarm. */
struct swarmdb_member {
    struct owner *owner;
    uint8_t *bitmap; /* NULL: none or all, or not told */
    uint32_t have;
};

/* Somebody came or went; which of the two, the swarm itself knows. */
struct change {
    uint64_t session;
    struct swarmdb_left who;
};

/* When a swarm is told of its changes: at once, then not for a second.
 *
 *     CALM --change--> DUE --told--> RESTING --a second, changes--> DUE
 *       ^               |               |
 *       +----to nobody--+--second, none-+
 */
enum stage { SWARM_CALM, SWARM_DUE, SWARM_RESTING };

/* Invariant: joined_get() of members[i].owner says i, and seeds counts those
 * who have all pieces. */
struct swarmdb_swarm {
    uint8_t hash[SWARMDB_HASH];
    uint32_t pieces;
    uint32_t count;
    uint32_t capacity;
    uint32_t seeds;
    struct swarmdb_member *members;
    struct change *changes; /* not told yet */
    size_t change_count;
    bool is_recounted; /* in db->recounted */
    enum stage stage;
    int64_t rested_ms; /* when RESTING ends */
    TAILQ_ENTRY(swarmdb_swarm)
    link; /* in the queue of its stage, unless CALM */
};
TAILQ_HEAD(swarms, swarmdb_swarm);

struct swarmdb {
    struct map *swarms;    /* hash -> struct swarmdb_swarm */
    struct map *owners;    /* session, 8 bytes -> struct owner */
    struct map *runs;      /* id, 8 bytes -> struct run */
    struct map *recounted; /* hashes of swarms with other counts -> db */
    struct map *downloads; /* hash -> uint64_t; it outlasts the swarm */
    struct holders *holders;
    struct copydb *copies;
    uint64_t memory; /* bytes for all entries */
    size_t peers;
    size_t bitmap_bytes; /* of all owners */
    struct swarms due;
    struct swarms resting;        /* who rests longest comes first */
    size_t waiting;               /* those RESTING with changes */
    struct swarmdb_notice notice; /* the one that is made; too big a stack */
};

static inline struct owner *owner_of(const struct swarmdb *db, uint64_t session)
{
    return map_get(db->owners, &session, sizeof(session));
}

static inline struct swarmdb_swarm *swarm_of(const struct swarmdb *db,
                                             const uint8_t hash[SWARMDB_HASH])
{
    return map_get(db->swarms, hash, SWARMDB_HASH);
}

static inline struct swarmdb_member *member_in(const struct swarmdb_swarm *s,
                                               const struct owner *o)
{
    uint32_t at;

    if (s == NULL || o == NULL || !joined_get(&o->joined, s, &at)) {
        return NULL;
    }
    return &s->members[at];
}

static inline bool is_seed(const struct swarmdb_swarm *s,
                           const struct swarmdb_member *m)
{
    return m->have == s->pieces;
}

#endif /* P2P_TRACKER_SWARMDB_INTERNAL_H */
