/* SPDX-License-Identifier: MIT */
/* dhtsim: a DHT for the real client, in simulated time. Nodes are computed
 * from their index, which is the first bits of their id; only items are stored.
 * Honest nodes treat puts, tokens and floods as libtorrent does. */
#ifndef P2P_TESTS_DHTSIM_H
#define P2P_TESTS_DHTSIM_H

#include "dht/dht.h"
#include "dht/nodeid.h"

enum { DHTSIM_CLIENTS = 32 };

enum dhtsim_kind {
    DHTSIM_HONEST,
    DHTSIM_SILENT,
    /* Without BEP 44, they answer a get with: */
    DHTSIM_ERROR,
    DHTSIM_NODES_ONLY,
    DHTSIM_NOTHING,
    /* Liars tell a false address of the asker, keep no item, and: */
    DHTSIM_PHANTOMS,   /* name near nodes with valid ids, which do not exist */
    DHTSIM_ACCOMPLICE, /* claim a near id, and name others who do */
    DHTSIM_FORGER,     /* show a forged item */
    DHTSIM_AIMER,      /* name private addresses, low ports and one victim */
};

struct dhtsim_shape {
    uint64_t seed;
    int bits;                  /* 2^bits nodes, at most 2^20 */
    int silent, lying, legacy; /* percent of all nodes */
    int insecure;              /* percent whose id is not valid by BEP 42 */
    int insecure_bits;         /* they come in runs of 2^this neighbours */
    int omit_ip;               /* percent that send "ip" only for find_node */
    int loss;                  /* percent of the queries */
    int round_trip;            /* the mean, in ms */
};

struct dhtsim_client {
    struct dhtsim *sim;
    struct dht *dht;
    struct dht_address outside; /* the put socket has the next port */
    bool random_ports;
    size_t sent, received, puts, outside_changes;
    size_t bytes; /* both ways, with headers */
    size_t to_victim, to_private, to_first;
    struct nodeid id; /* in its last query */
};

struct dhtsim {
    struct dhtsim_shape shape;
    int64_t now;
    int churn;  /* percent of the nodes that are replaced; set it at any time */
    int forced; /* the kind of all nodes, or -1 */
    size_t floods; /* packets past libtorrent's 50 in 10 s */
    /* Whether nodes then ignore the sender's IP address for five minutes, and
     * how often one has begun to. */
    bool has_bans;
    size_t bans;
    size_t client_count;
    struct dhtsim_client clients[DHTSIM_CLIENTS];
    struct dhtsim_state *state;
};

struct dhtsim *dhtsim_new(const struct dhtsim_shape *shape);
void dhtsim_free(struct dhtsim *s);

/* With two built-in first nodes, of which one is silent. */
struct dhtsim_client *dhtsim_client(struct dhtsim *s);

/* To the next event, or to `until`. False when there is neither. */
bool dhtsim_step(struct dhtsim *s, int64_t until);

/* Until no client has a job. */
void dhtsim_run(struct dhtsim *s);

struct dht_address dhtsim_address(const struct dhtsim *s, uint32_t index);

/* All nodes lose their items. */
void dhtsim_forget(struct dhtsim *s);

#endif /* P2P_TESTS_DHTSIM_H */
