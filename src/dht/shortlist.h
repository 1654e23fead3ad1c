/* SPDX-License-Identifier: MIT */
/* shortlist: the candidate nodes of one lookup, nearest to the target first,
 * and the choice of which to query next.
 *
 * A malicious node may return nodes that seem very near. If those do not exist,
 * they never answer. So of the nodes from one reply (their "source"), only a
 * few are queried until some of them answer. If they are the attacker's own,
 * their ids are invalid by BEP 42 ("insecure"). Many honest nodes have such ids
 * too, so insecure nodes get a share of the queries and of the result, but
 * cannot crowd out the secure ones.
 */
#ifndef P2P_DHT_SHORTLIST_H
#define P2P_DHT_SHORTLIST_H

#include "dht/krpc.h"

enum {
    SHORTLIST_MAX = 512,
    SHORTLIST_SOURCES = 256,
    SHORTLIST_OWN = 0, /* the source of nodes that we know first-hand */
};

/* A candidate's states:
 *
 *   FRESH --asked--> ASKED --reply--> HOLDER, ROUTER or LIAR
 *
 * A bootstrap node enters as FRESH once it has answered find_node.
 */
enum candidate_state {
    CANDIDATE_FRESH,
    CANDIDATE_ASKED,
    CANDIDATE_HOLDER, /* it can store the item */
    CANDIDATE_ROUTER, /* it does not support BEP 44 */
    CANDIDATE_LIAR,   /* it sent a forged item, or is implausibly near */
};

struct dht_candidate {
    struct krpc_node node;
    enum candidate_state state;
    bool secure;    /* its id is valid by BEP 42 */
    bool answered;  /* it has answered some query */
    uint8_t source; /* number of the reply that listed it */
    int64_t asked_at;
};

struct shortlist {
    struct nodeid target;
    size_t count, holders, secure_holders, insecure_asked;
    bool heard_secure;
    bool has_widened; /* the lookup has also queried neighbouring id ranges */
    struct dht_candidate nodes[SHORTLIST_MAX];
    /* Distrust of each source. It rises when we query a node from that source,
     * and falls when the node answers. */
    int doubt[SHORTLIST_SOURCES];
};

/* Returns the candidate with this address, or NULL. Pointers into the list are
 * valid until the next shortlist_add(). */
struct dht_candidate *shortlist_find(struct shortlist *s,
                                     const struct dht_address *address);

/* Add or update a node. With SHORTLIST_OWN, the id comes from the node itself
 * and replaces the known one. Another node's report can change only a candidate
 * that has not been queried. Returns the candidate, or NULL if the node is
 * implausible or too far away for a full list. */
struct dht_candidate *shortlist_add(struct shortlist *s,
                                    const struct krpc_node *node,
                                    uint8_t source);

/* Returns the next node to query after `previous` (NULL to begin), or NULL if
 * there is none now. Queries sent before `since` count as lost. With
 * `trusting`, nodes from distrusted sources are eligible too. */
struct dht_candidate *shortlist_next(struct shortlist *s,
                                     const struct dht_candidate *previous,
                                     int64_t since, bool trusting);

/* Record that `c` was queried, that it answered, and what its reply showed it
 * to be. An implausibly near node becomes CANDIDATE_LIAR whatever `state`
 * is. */
void shortlist_asked(struct shortlist *s, struct dht_candidate *c, int64_t now);
void shortlist_answered(struct shortlist *s, struct dht_candidate *c);
void shortlist_judged(struct shortlist *s, struct dht_candidate *c,
                      enum candidate_state state);

/* Whether `c` is trusted enough to be asked for more nodes, and for its id to
 * show how near the lookup has come to the target. */
bool shortlist_is_guide(const struct shortlist *s,
                        const struct dht_candidate *c);

/* Fill in out->count and out->nearest from the nodes that can store the
 * item. */
void shortlist_result(const struct shortlist *s, struct dht_result *out);

#endif /* P2P_DHT_SHORTLIST_H */
