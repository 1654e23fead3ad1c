/* SPDX-License-Identifier: MIT */
/* What the client offers its jobs. dht.c sends their queries and matches the
 * replies; dht_lookup.c, dht_item.c and dht_ping.c are the kinds of job. */
#ifndef P2P_DHT_DHT_INTERNAL_H
#define P2P_DHT_DHT_INTERNAL_H

#include "dht/dht.h"
#include "dht/krpc.h"

enum {
    DHT_QUORUM = 3, /* networks that must agree on our address */
    DHT_VOTES = 8,
    DHT_FIRST_MAX = 96,
    DHT_GOOD_MAX = 64,
    /* Queries are remembered so long, and at most so many are sent in that
     * time. libtorrent ignores an address after 50 packets in 10 s. */
    DHT_WINDOW_MS = 5000,
    DHT_WINDOW_QUERIES = 512,
    DHT_WINDOW_NODE_QUERIES = 20,
    DHT_TURN_MS = 100, /* a query past those limits is tried again after it */
};

struct dht_votes {
    size_t count;
    struct {
        struct dht_address voter, seen;
    } latest[DHT_VOTES]; /* newest first, one for each /24 */
    struct dht_outside agreed;
};

struct dht_transaction {
    uint8_t id[KRPC_TRANSACTION_SIZE];
    struct dht_address node;
    enum dht_socket socket;
    enum krpc_method method;
    bool answered;
    int64_t sent_at;
    struct dht_job *job; /* NULL: the reply is of no use to it any more */
};

struct dht_job_type {
    size_t size; /* of a struct that begins with a struct dht_job */
    /* Returns when to be called again; it is also called after each reply. */
    int64_t (*step)(struct dht_job *job, int64_t now);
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
    size_t sent; /* queries so far; `ring` has the last */
    struct dht_transaction ring[DHT_WINDOW_QUERIES];
};

/* Count how `voter` sees us. True when v->agreed has changed. */
bool dht_vote(struct dht_votes *v, const struct dht_address *voter,
              const struct dht_address *seen);

/* Zeroed. It ends by dht_cancel(), and is freed by dht_run(). */
struct dht_job *dht_job_new(struct dht *d, const struct dht_job_type *type);

bool dht_may_ask(const struct dht *d, const struct dht_address *node);

/* False when the query must wait for its turn. */
bool dht_ask(struct dht_job *job, enum dht_socket socket,
             const struct dht_address *node, const struct krpc_query *query,
             int64_t now);

/* Ignore the replies to what the job has asked so far. */
void dht_drop_queries(const struct dht_job *job);

/* The time within which nearly all replies come. */
int64_t dht_soft_timeout(const struct dht *d);

void dht_random(const struct dht *d, void *out, size_t size);

#endif /* P2P_DHT_DHT_INTERNAL_H */
