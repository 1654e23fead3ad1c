/* SPDX-License-Identifier: MIT */
/* swarmdb_internal: the data structures that swarmdb.c and swarmdb_copies.c
 * share. */
#ifndef P2P_TRACKER_SWARMDB_INTERNAL_H
#define P2P_TRACKER_SWARMDB_INTERNAL_H

#include <sys/queue.h>

#include "tracker/online/joined.h"
#include "tracker/online/peercard.h"
#include "tracker/online/swarmdb.h"
#include "util/map.h"

/* A client session, as the owner of swarm entries. */
struct owner {
    uint64_t session;
    struct peercard card;
    struct joined joined; /* the swarms that it is in */
    size_t bitmap_bytes;  /* total size of its bitmaps */
    /* The entry count of the session's user (holders.h). */
    struct holder *holder;
    /* NULL if its items do not count as copies. */
    struct copydb_computer *computer;
    LIST_ENTRY(owner) of_holder;
    LIST_ENTRY(owner) twin;
};

/* The sessions of one run of a client, which share an id; linked by `twin`. */
LIST_HEAD(run, owner);

/* One session in one swarm. */
struct swarmdb_member {
    struct owner *owner;
    uint8_t *bitmap; /* NULL: it has no pieces or all, or they are unknown */
    uint32_t have;
};

/* A peer joined or left a swarm. Which of the two is looked up in the swarm
 * when the notice is built. */
struct change {
    struct swarmdb_left who;
};

/* Rate limit on the notices about a swarm: the first change is sent at once,
 * and later ones at most once a second.
 *
 *     CALM --change--> DUE --sent--> RESTING --a second, changes--> DUE
 *       ^               |               |
 *       +--no receiver--+--second, none-+
 */
enum stage { SWARM_CALM, SWARM_DUE, SWARM_RESTING };

/* Invariants: joined_get() on the owner of members[i] gives i, and `seeds`
 * counts the members that have all pieces. */
struct swarmdb_swarm {
    uint8_t hash[SWARMDB_HASH];
    uint32_t pieces;
    uint32_t count;
    uint32_t capacity;
    uint32_t seeds;
    struct swarmdb_member *members;
    struct change *changes; /* not sent in a notice yet */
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
    struct map *runs;      /* id of a client's run, 8 bytes -> struct run */
    struct map *recounted; /* set of hashes whose peer counts have changed */
    struct map *downloads; /* hash -> uint64_t count; outlives the swarm */
    struct holders *holders;
    struct copydb *copies;
    uint64_t memory; /* limit in bytes for all entries */
    size_t peers;
    size_t bitmap_bytes; /* of all owners */
    struct swarms due;
    struct swarms resting; /* in the order in which their rest ends */
    size_t waiting;        /* RESTING swarms that have changes */
    /* Scratch space for building a notice, which is too big for the stack. */
    struct swarmdb_notice notice;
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
