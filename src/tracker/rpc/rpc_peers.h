/* SPDX-License-Identifier: MIT */
/* rpc_peers: the method group.peers, which lists the addresses of online
 * members, so that they can connect to each other if the tracker goes
 * offline. */
#ifndef P2P_TRACKER_RPC_PEERS_H
#define P2P_TRACKER_RPC_PEERS_H

#include <jansson.h>

struct call;
struct client_session;
struct rpc;

enum {
    /* Most peers listed for a group. Those that accept connections come first;
     * ties are ordered by user id. */
    RPC_PEERS_MAX = 32,
    /* What notifying others of a new address costs from a session's rate limit
     * for rendezvous requests (`meets`). */
    RPC_PEERS_COST = 10,
};

/* An iterator over the sessions of a group's members. */
struct peers_walk {
    const struct rpc *rpc;
    const char *group_id;
    size_t cursor; /* this and the fields below start as zero */
    const struct record_member *member;
    struct client_session *session;
};

/* The next session of a member of the group, or NULL. */
struct client_session *rpc_peers_next(struct peers_walk *w);

/* List the group's peers in c->text, and subscribe the caller to changes.
 * Returns 0. */
int rpc_peers_list(struct call *c, json_t **result);

/* The caller is new or its address has changed: notify the sessions in its
 * groups that have called group.peers. */
void rpc_peers_tell(const struct call *c);

#endif /* P2P_TRACKER_RPC_PEERS_H */
