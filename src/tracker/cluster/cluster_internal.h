/* SPDX-License-Identifier: MIT */
/* cluster_internal: a cluster laid open to its own files. */
#ifndef P2P_TRACKER_CLUSTER_INTERNAL_H
#define P2P_TRACKER_CLUSTER_INTERNAL_H

#include "tracker/cluster/cluster.h"
#include "tracker/store/worker.h"
#include "util/err.h"

/* Who waits for a mutation, a read, or a change of the members. */
struct cluster_wait {
    struct cluster *cluster;
    ledger_done_cb done;
    cluster_read_cb on_read;
    void *arg;
    int64_t since_us;
    uint64_t index; /* of a mutation that is committed, */
    size_t size;    /* and its bytes */
};

struct cluster {
    struct cluster_setup setup;
    char address[RAFTLOG_ADDRESS];
    struct replica *replica; /* NULL after cluster_stop() */
    struct mesh *mesh;
    struct courier *courier;
    struct wake *wake; /* both lead to a turn */
    struct timer *timer;
    struct cluster_counts counts;
    struct cluster_wait order; /* of the operator, while it has `done` */
    int64_t leave_ms;          /* when to go at the latest; 0: it stays */
    int64_t look_ms;           /* when to look for a problem again */
    struct err said;           /* the last one in the log */

    /* A write of the log, on the writer's thread. */
    struct cluster_write {
        struct worker_job job; /* first */
        struct cluster *cluster;
        const struct raftlog_write *what;
        struct registry *loaded; /* from an image, */
        uint64_t applied;        /* with its index */
        int64_t us;
        struct err error;
    } write;
    struct err disk; /* how the last one ended */
    bool is_damaged; /* the database */

    /* Entries that are in the registry, and not in the store yet. */
    struct cluster_lag {
        uint64_t index; /* of the last one */
        size_t count, bytes;
    } unstored, storing;
    int64_t store_ms; /* when the former are due */
    struct err stuck; /* why no more of them can be applied */
    struct cluster_settle {
        struct worker_job job;     /* first */
        struct cluster_wait *wait; /* NULL: there is none */
        struct mutation *mutation;
        bool is_begun;
        struct err error;
    } settle;
};

/* cluster_disk.c: the log at the start, or P2P_ENOENT for a tracker that stands
 * alone; and replica_ops.write. */
int cluster_load(const struct cluster_setup *s, struct raftlog *out,
                 struct err *e);
void cluster_write(void *arg, const struct raftlog_write *w);

/* cluster_apply.c: give the ledger what is committed. Returns the milliseconds
 * until it is due again by itself. */
int64_t cluster_apply(struct cluster *c);
void cluster_end_wait(struct cluster_wait *w, int code, const char *outcome,
                      const char *text);

#endif /* P2P_TRACKER_CLUSTER_INTERNAL_H */
