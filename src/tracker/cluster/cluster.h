/* SPDX-License-Identifier: MIT */
/* cluster: a replica at work: with the loop, the network, the disk and the
 * ledger of its tracker.
 *
 * A mutation goes into the log of the cluster instead of the ledger. Every
 * member gives what is committed there to its own ledger; the one that was
 * asked answers. A tracker that stands alone has no such object.
 */
#ifndef P2P_TRACKER_CLUSTER_H
#define P2P_TRACKER_CLUSTER_H

#include "tracker/cluster/replica.h"
#include "tracker/store/ledger.h"

struct charter;
struct cluster;
struct conn;
struct keys;
struct loop;
struct store;

#define CLUSTER_MARK "member" /* an empty file in the directory of one */

struct cluster_ops {
    /* The registry has other records, and nobody was told what changed. */
    void (*on_replaced)(void *arg);
    /* The database is. It is repaired when the tracker is opened again. */
    void (*on_damaged)(void *arg);
    uint64_t (*count_sessions)(void *arg);
};

/* All is borrowed. The writer has had no work yet. */
struct cluster_setup {
    struct loop *loop;
    const char *dir;
    const struct keys *keys;
    const struct charter *charter;
    struct store *store;
    struct registry *registry;
    struct writer *writer;
    struct ledger *ledger;
    unsigned keep_rows; /* of the log */
    bool was_damaged;   /* the database is a new one in place of such a one */
    const struct cluster_ops *ops;
    void *arg;
};

struct cluster_status {
    struct replica_status replica;
    const char *address; /* our own */
    int64_t age_ms;      /* as replica_age_ms() */
    struct cluster_counts {
        uint64_t images;            /* installed */
        uint64_t syncs, commits;    /* writes of the log; own mutations */
        int64_t sync_us, commit_us; /* their sums */
    } counts;
};

typedef void (*cluster_read_cb)(void *arg, enum replica_reading how);

/* Why this build cannot form clusters, with the way out; NULL if it can. */
const char *cluster_why_unsupported(void);

/* *out stays NULL for a tracker that stands alone: it was given no other
 * address, and its database knows no other member. */
int cluster_open(const struct cluster_setup *setup, struct cluster **out,
                 struct err *e);

/* Hand the leadership over and finish what is under way, then stop the loop. */
void cluster_leave(struct cluster *c);

/* End what waits; free it after the ledger. NULL is allowed for both. */
void cluster_stop(struct cluster *c);
void cluster_free(struct cluster *c);

/* As mesh_adopt(). */
bool cluster_adopt(struct cluster *c, struct conn *conn, const char *key);

/* As ledger_submit(), but `done` may run at once. P2P_ENOMAJORITY: nothing was
 * changed. P2P_ETIMEDOUT: that is not known. */
void cluster_submit(struct cluster *c, struct mutation *m, ledger_done_cb done,
                    void *arg);

/* Call back from the loop when the registry is current, or cannot be. */
void cluster_read(struct cluster *c, cluster_read_cb cb, void *arg);

/* Take a member out; with NULL all others, as replica_promote() does. `done`
 * may run at once. */
void cluster_remove(struct cluster *c, const char *address, ledger_done_cb done,
                    void *arg);

void cluster_status(struct cluster *c, struct cluster_status *out);

#endif /* P2P_TRACKER_CLUSTER_H */
