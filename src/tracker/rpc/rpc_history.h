/* SPDX-License-Identifier: MIT */
/* rpc_history: method group.entries: the signed entries that
 * say who is in a group. */
#ifndef P2P_TRACKER_RPC_HISTORY_H
#define P2P_TRACKER_RPC_HISTORY_H

#include <jansson.h>

struct call;

/* Returns 0 with *result, CALL_LATER, or a code with c->error set. */
int rpc_history_entries(struct call *c, json_t **result);

#endif /* P2P_TRACKER_RPC_HISTORY_H */
