/* SPDX-License-Identifier: MIT */
/* rpc_status: methods server.hello, ping and status (p2p-protocol(7)). */
#ifndef P2P_TRACKER_RPC_STATUS_H
#define P2P_TRACKER_RPC_STATUS_H

#include <jansson.h>

struct call;
struct rpc;

/* The result of server.status. */
json_t *rpc_status(const struct rpc *r);

/* Why no change is taken now, for the operator; NULL when they are. */
const char *rpc_status_problem(const struct rpc *r);

int rpc_server_hello(struct call *c, json_t **result);
int rpc_server_ping(struct call *c, json_t **result);
int rpc_server_status(struct call *c, json_t **result);

#endif /* P2P_TRACKER_RPC_STATUS_H */
