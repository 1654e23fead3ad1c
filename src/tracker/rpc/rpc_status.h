/* SPDX-License-Identifier: MIT */
/* rpc_status: methods server.hello, ping and status (p2p-protocol(7)). */
#ifndef P2P_TRACKER_RPC_STATUS_H
#define P2P_TRACKER_RPC_STATUS_H

#include <jansson.h>

struct call;

int rpc_server_hello(struct call *c, json_t **result);
int rpc_server_ping(struct call *c, json_t **result);
int rpc_server_status(struct call *c, json_t **result);

#endif /* P2P_TRACKER_RPC_STATUS_H */
