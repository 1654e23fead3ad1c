/* SPDX-License-Identifier: MIT */
/* rpc_peers: group.peers: where members can be called while the tracker is
 * away.
 */
#ifndef P2P_TRACKER_RPC_PEERS_H
#define P2P_TRACKER_RPC_PEERS_H

#include <jansson.h>

struct call;

enum {
    RPC_PEERS_MAX = 32,  /* of a group are named: the callable, by id */
    RPC_PEERS_COST = 10, /* telling a new place counts as so many meetings */
};

/* 0 with the answer as text, or a code with c->error set. */
int rpc_peers_list(struct call *c, json_t **result);

/* The caller has another place: tell those who have asked. */
void rpc_peers_tell(const struct call *c);

#endif /* P2P_TRACKER_RPC_PEERS_H */
