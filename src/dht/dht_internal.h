/* SPDX-License-Identifier: MIT */
/* dht_internal: the interface between the DHT client and its jobs. dht.c sends
 * the jobs' queries and matches the replies. dht_lookup.c, dht_item.c and
 * dht_ping.c implement the kinds of job. */
#ifndef P2P_DHT_DHT_INTERNAL_H
#define P2P_DHT_DHT_INTERNAL_H

#include "dht/dht.h"
#include "dht/krpc.h"

enum {
    DHT_QUORUM = 3, /* /24 networks that must agree on our address */
    DHT_VOTES = 8,
    DHT_FIRST_MAX = 96,
    DHT_GOOD_MAX = 64,
    /* The rate limit. Queries are remembered for DHT_WINDOW_MS. In that time at
     * most DHT_WINDOW_QUERIES are sent, and at most DHT_WINDOW_NODE_QUERIES to
     * one IP address: libtorrent ignores a sender after 50 packets in 10 s. */
    DHT_WINDOW_MS = 5000,
    DHT_WINDOW_QUERIES = 512,
    DHT_WINDOW_NODE_QUERIES = 20,
    DHT_TURN_MS = 100, /* delay before retrying a rate-limited query */
};

/* The latest reports of our public address: `voter` saw us at `seen`. */
struct dht_votes {
    size_t count;
    struct {
        struct dht_address voter, seen;
    } latest[DHT_VOTES]; /* newest first, one for each /24 */
    struct dht_outside agreed;
};

/* A query that has been sent. */
struct dht_transaction {
    uint8_t id[KRPC_TRANSACTION_SIZE];
    struct dht_address node;
    enum dht_socket socket;
    enum krpc_method method;
    bool answered;
    int64_t sent_at;
    struct dht_job *job; /* NULL if the job no longer wants the reply */
};

struct dht_job_type {
    size_t size; /* of the job's struct, which begins with a struct dht_job */
    /* Advance the job, and return when it is due again. A reply also makes it
     * due. */
    int64_t (*step)(struct dht_job *job, int64_t now);
    /* Handle the reply to one of the job's queries. */
    void (*take)(struct dht_job *job, const struct dht_transaction *query,
                 const struct krpc_reply *reply, int64_t now);
};

struct dht_job {
    const struct dht_job_type *type;
    struct dht *dht;
    struct dht_job *next;
    bool started, ended, is_slow;
    int64_t started_at, due, next_query;
};

struct dht {
    struct dht_hooks hooks;
    struct nodeid id;
    struct dht_votes votes;
    struct dht_address last_seen; /* our address in the last reply */
    struct dht_job *jobs;
    int64_t round_trip, deviation; /* smoothed, in ms */
    size_t first_count;
    struct {
        struct dht_address address;
        enum dht_origin origin;
    } first[DHT_FIRST_MAX];
    size_t good_count;
    struct krpc_node good[DHT_GOOD_MAX]; /* newest first, one for each /24 */
    size_t sent; /* number of queries sent; `ring` holds the latest */
    struct dht_transaction ring[DHT_WINDOW_QUERIES];
};

/* Record that `voter` sees us at the address `seen`. Returns true if v->agreed
 * has changed. */
bool dht_vote(struct dht_votes *v, const struct dht_address *voter,
              const struct dht_address *seen);

/* Allocate a zeroed job of type->size bytes. The job ends with dht_cancel(),
 * which it also calls itself when finished; dht_run() then frees it. */
struct dht_job *dht_job_new(struct dht *d, const struct dht_job_type *type);

/* Whether the node is public, or was named by the user (DHT_NAMED). */
bool dht_may_ask(const struct dht *d, const struct dht_address *node);

/* Send a query for the job. Returns false, without sending, if a rate limit
 * applies. */
bool dht_ask(struct dht_job *job, enum dht_socket socket,
             const struct dht_address *node, const struct krpc_query *query,
             int64_t now);

/* Ignore the replies to all queries that the job has sent so far. */
void dht_drop_queries(const struct dht_job *job);

/* The time in ms within which nearly all replies arrive, estimated from the
 * measured round trips. */
int64_t dht_soft_timeout(const struct dht *d);

void dht_random(const struct dht *d, void *out, size_t size);

#endif /* P2P_DHT_DHT_INTERNAL_H */
