/* SPDX-License-Identifier: MIT */
/* replica: one member of a cluster: all that it decides. No I/O, no clock.
 *
 * Its host (cluster.c, or the simulation) brings packets, commands and reads,
 * takes what is committed, and calls replica_turn() after any of that. The disk
 * works beside it, so a long write holds up no heartbeat.
 */
#ifndef P2P_TRACKER_REPLICA_H
#define P2P_TRACKER_REPLICA_H

#include "tracker/cluster/packet.h"

struct err;
struct replica;

enum {
    REPLICA_MEMBERS = 7,
    REPLICA_PATIENCE_MS = 3000, /* without a majority; then it is read-only */
};

enum replica_reading {
    REPLICA_CURRENT, /* the state has all that anybody was told before */
    REPLICA_STALE,   /* no majority says so */
    REPLICA_EMPTY,   /* the state is not the cluster's */
};

struct replica_ops {
    void (*send)(void *arg, const char *address, const uint8_t *bytes,
                 size_t size, enum packet_lane lane);
    /* One at a time, and borrowed until replica_written(). */
    void (*write)(void *arg, const struct raftlog_write *w);
    /* Get a copy of that member's state, then call replica_fetched(). NULL:
     * give it up. */
    void (*fetch)(void *arg, const char *address);
    /* replica_next() will not bring this command. Unless it `was_sent` it never
     * has an effect; else it may, once. */
    void (*on_lost)(void *arg, void *tag, bool was_sent);
    void (*on_read)(void *arg, void *tag, enum replica_reading how);
};

struct replica_setup {
    const struct replica_ops *ops;
    void *arg;
    uint64_t random;                        /* another one at each start */
    uint64_t applied;                       /* index of the state */
    bool has_data;                          /* the state is not empty */
    const char *seeds[REPLICA_MEMBERS + 1]; /* whom a new one asks; NULL ends */
    bool may_found;                 /* when none of them is in a cluster */
    uint64_t keep_rows, keep_bytes; /* of the log, for those who were away */
    size_t cargo_bytes; /* a longer command travels beside the log */
};

struct replica_entry {
    uint64_t index;
    const uint8_t *data; /* NULL when it is no command; until the next turn */
    size_t size;
    void *tag; /* when it was submitted here */
};

struct replica_member {
    const char *address;
    const char *role; /* leader, follower, joining, ailing, down */
    bool is_self;
    uint64_t version;   /* its last report; 0 without one */
    bool is_too_old;    /* that version is not supported */
    bool needs_upgrade; /* another member is newer */
    bool is_up;         /* else the rest is not known */
    uint64_t applied, lag, sessions;
    int64_t delay_ms;
};

/* Its texts are good until the next call. */
struct replica_status {
    const char
        *role; /* leader, follower, candidate, joining, ailing, removed */
    const char *leader;  /* address, or NULL */
    const char *problem; /* why it takes no changes, or NULL */
    bool is_founding;    /* the problem: a new cluster waits for members */
    bool lacks_majority; /* the problem: it is read-only */
    bool is_leader;
    bool is_idle; /* none of its commands is under way */
    uint64_t term, applied, lag;
    uint64_t elections; /* leaders that it has seen */
    size_t count;
    struct replica_member members[REPLICA_MEMBERS];
};

/* Takes what is in `log`, which is as it is on disk. */
struct replica *replica_new(const struct replica_setup *setup,
                            struct raftlog *log, int64_t now_ms);

/* What waits is ended through the callbacks. */
void replica_free(struct replica *r);

/* Tell the time before anything else, whenever some has passed. */
void replica_set_time(struct replica *r, int64_t now_ms);

/* Returns the milliseconds until the next one is due. */
int64_t replica_turn(struct replica *r);

void replica_receive(struct replica *r, const struct packet *p);

/* For the host's own packets; says who sends it. */
void replica_send(struct replica *r, const char *address, struct packet *p,
                  enum packet_lane lane);

/* Both end in a later turn. Commands keep their order, but for long ones. */
void replica_submit(struct replica *r, const void *data, size_t size,
                    void *tag);
void replica_read(struct replica *r, void *tag);

/* Take the next committed entry, tell when reads see it, and when it is in the
 * stored state; the last says both. */
bool replica_next(struct replica *r, struct replica_entry *out);
void replica_shown(struct replica *r, uint64_t index);
void replica_applied(struct replica *r, uint64_t index);

/* After a write with an image, tell its index by replica_applied() first. */
void replica_written(struct replica *r, bool is_written);
void replica_fetched(struct replica *r, bool is_here);

/* How the host is. While it cannot apply, the member takes no part. */
void replica_set_host(struct replica *r, bool can_apply, uint64_t sessions);

/* Hand the leadership over, now and whenever it comes. */
void replica_resign(struct replica *r);

/* Begin to take a member out; replica_is_removing() until that is committed, or
 * given up by an address of NULL. */
int replica_remove(struct replica *r, const char *address, struct err *e);
bool replica_is_removing(const struct replica *r);

/* Give the others up, and go on as a cluster of one with all that is here. */
int replica_promote(struct replica *r, struct err *e);

void replica_status(struct replica *r, struct replica_status *out);

/* Since the state was last known to be current; -1: not since the start. */
int64_t replica_age_ms(const struct replica *r);

/* Is this the log of the only member? */
bool replica_is_alone(const struct raftlog *log);

#endif /* P2P_TRACKER_REPLICA_H */
