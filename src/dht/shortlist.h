/* SPDX-License-Identifier: MIT */
/* shortlist: the nodes that one look-up has heard of, nearest first, and the
 * choice of whom to ask next.
 *
 * Liars name nodes that seem very near. If those do not exist, they are silent:
 * so of the nodes that one reply named only a few are asked until some of them
 * answer. If they are accomplices, their ids are not valid by BEP 42. Honest
 * nodes with such ids are common too, so they get a share of the queries and of
 * the result, but never all of it.
 */
#ifndef P2P_DHT_SHORTLIST_H
#define P2P_DHT_SHORTLIST_H

#include "dht/krpc.h"

enum {
    SHORTLIST_MAX = 512,
    SHORTLIST_SOURCES = 256,
    SHORTLIST_OWN = 0, /* the source of nodes that we knew before */
};

/*  FRESH --asked--> ASKED --reply--> HOLDER or ROUTER
 * A first node enters as FRESH once it has answered find_node. */
enum candidate_state {
    CANDIDATE_FRESH,
    CANDIDATE_ASKED,
    CANDIDATE_HOLDER, /* it can hold the item */
    CANDIDATE_ROUTER, /* it knows no BEP 44 */
    CANDIDATE_LIAR,   /* it showed a forged item, or is too near */
};

struct dht_candidate {
    struct krpc_node node;
    enum candidate_state state;
    bool secure;    /* by BEP 42 */
    bool answered;  /* any query */
    uint8_t source; /* the reply that named it */
    int64_t asked_at;
};

struct shortlist {
    struct nodeid target;
    size_t count, holders, secure_holders, insecure_asked;
    bool heard_secure;
    bool has_widened; /* the walk has asked for the neighbouring ranges */
    struct dht_candidate nodes[SHORTLIST_MAX];
    /* For each source: rises when its nodes are asked, falls when they answer.
     */
    int doubt[SHORTLIST_SOURCES];
};

/* Pointers into the list are valid until the next shortlist_add(). */
struct dht_candidate *shortlist_find(struct shortlist *s,
                                     const struct dht_address *address);

/* Hearsay changes only a node that was not asked; with SHORTLIST_OWN the id is
 * the node's own word. NULL when there is no place for it. */
struct dht_candidate *shortlist_add(struct shortlist *s,
                                    const struct krpc_node *node,
                                    uint8_t source);

/* The next node to ask after `previous` (NULL: the first), or NULL. Queries
 * from before `since` count as lost. `trusting` sets the doubts aside. */
struct dht_candidate *shortlist_next(struct shortlist *s,
                                     const struct dht_candidate *previous,
                                     int64_t since, bool trusting);

void shortlist_asked(struct shortlist *s, struct dht_candidate *c, int64_t now);
void shortlist_answered(struct shortlist *s, struct dht_candidate *c);
void shortlist_judged(struct shortlist *s, struct dht_candidate *c,
                      enum candidate_state state);

/* Can it be asked for more nodes, and its id be taken to show how near it is?
 */
bool shortlist_is_guide(const struct shortlist *s,
                        const struct dht_candidate *c);

/* Fill in `count` and `nearest`. */
void shortlist_result(const struct shortlist *s, struct dht_result *out);

#endif /* P2P_DHT_SHORTLIST_H */
