/* SPDX-License-Identifier: MIT */
/* rpc_peers: group.peers: where members can be called while the tracker is
 * away.
 */
#ifndef P2P_TRACKER_RPC_PEERS_H
#define P2P_TRACKER_RPC_PEERS_H

#include <jansson.h>

struct call;
struct client_session;
struct rpc;

enum {
    RPC_PEERS_MAX = 32,  /* of a group are named: the callable, by id */
    RPC_PEERS_COST = 10, /* telling a new place counts as so many meetings */
};

struct peers_walk {
    const struct rpc *rpc;
    const char *group_id;
    size_t cursor; /* this and the rest begin as 0 */
    const struct record_member *member;
    struct client_session *session;
};

/* The next session of a member of the group, or NULL. */
struct client_session *rpc_peers_next(struct peers_walk *w);

/* 0 with the answer as text, or a code with c->error set. */
int rpc_peers_list(struct call *c, json_t **result);

/* The caller has another place: tell those who have asked. */
void rpc_peers_tell(const struct call *c);

#endif /* P2P_TRACKER_RPC_PEERS_H */
