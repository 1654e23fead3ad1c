/* SPDX-License-Identifier: MIT */
/* rpc_copy: the handlers of copy.* (p2p-protocol(7)). */
#ifndef P2P_TRACKER_RPC_COPY_H
#define P2P_TRACKER_RPC_COPY_H

#include <jansson.h>
#include <stdint.h>

struct call;

enum {
    RPC_COPY_ITEMS = 500,    /* hashes in a copy.list */
    RPC_COPY_HOLDERS = 2000, /* of one item, and after which an answer ends */
};

/* Parameter "computer"; 0 when it is absent. 0, or the call is refused. */
int rpc_copy_computer(struct call *c, uint64_t *id);

/* Each returns 0 with *result, or a code with c->error set. */
int rpc_copy_list(struct call *c, json_t **result);
int rpc_copy_settle(struct call *c, json_t **result);
int rpc_copy_ask(struct call *c, json_t **result);
int rpc_copy_confirm(struct call *c, json_t **result);

#endif /* P2P_TRACKER_RPC_COPY_H */
