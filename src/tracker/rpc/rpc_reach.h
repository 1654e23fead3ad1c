/* SPDX-License-Identifier: MIT */
/* rpc_reach: the handlers of reach.* (p2p-protocol(7)). */
#ifndef P2P_TRACKER_RPC_REACH_H
#define P2P_TRACKER_RPC_REACH_H

#include <jansson.h>

struct call;
struct rpc;

enum {
    RPC_REACH_AVOID = 8, /* relays that a caller has had; more are ignored */
    RPC_REACH_ASK_MS = 600000, /* to answer, until the next member is asked */
    RPC_REACH_TEST_COST = 100, /* a test counts as so many meetings */
};

/* Each returns 0 with *result, or a code with c->error set. */
int rpc_reach_test(struct call *c, json_t **result);
int rpc_reach_meet(struct call *c, json_t **result);
int rpc_reach_relay(struct call *c, json_t **result);

/* "relay" and "may_ask" of an announce. */
void rpc_reach_take_offer(struct call *c);

/* Relay no more for those who have left their group. */
void rpc_reach_sweep(struct rpc *r);

#endif /* P2P_TRACKER_RPC_REACH_H */
