/* SPDX-License-Identifier: MIT */
/* rpc_group: the handlers of group.* (p2p-protocol(7)). */
#ifndef P2P_TRACKER_RPC_GROUP_H
#define P2P_TRACKER_RPC_GROUP_H

#include <jansson.h>

struct call;

/* Each returns 0 with *result, CALL_LATER, or a code with c->error set. */
int rpc_group_list(struct call *c, json_t **result);
int rpc_group_join(struct call *c, json_t **result);
int rpc_group_requests(struct call *c, json_t **result);
int rpc_group_hosts(struct call *c, json_t **result);
int rpc_group_reject(struct call *c, json_t **result);
int rpc_group_leave(struct call *c, json_t **result);
int rpc_group_members(struct call *c, json_t **result);

#endif /* P2P_TRACKER_RPC_GROUP_H */
