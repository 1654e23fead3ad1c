/* SPDX-License-Identifier: MIT */
/* rpc_item: the handlers of item.* (p2p-protocol(7)). */
#ifndef P2P_TRACKER_RPC_ITEM_H
#define P2P_TRACKER_RPC_ITEM_H

#include <jansson.h>

struct call;
struct call_draft;

/* Each returns 0 with *result, CALL_LATER, or a code with c->error set. */
int rpc_item_publish(struct call *c, json_t **result);

/* Read and check the manifest of item.publish; on any thread. The parameters
 * lose it. */
void rpc_item_draft(json_t *params, struct call_draft *draft);
int rpc_item_put_part(struct call *c, json_t **result);
void rpc_item_draft_part(json_t *params, struct call_draft *draft);
int rpc_item_get_part(struct call *c, json_t **result);
int rpc_item_withdrawn(struct call *c, json_t **result);
int rpc_item_batch(struct call *c, json_t **result);
int rpc_item_list(struct call *c, json_t **result);
int rpc_item_get(struct call *c, json_t **result);
int rpc_item_sign(struct call *c, json_t **result);
int rpc_item_unpublish(struct call *c, json_t **result);

#endif /* P2P_TRACKER_RPC_ITEM_H */
