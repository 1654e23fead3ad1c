/* SPDX-License-Identifier: MIT */
/* rpc_names: group.names: the names in the DHT by which members' computers call
 * each other while the tracker is away. They are stored, since two members may
 * never be here at the same time.
 */
#ifndef P2P_TRACKER_RPC_NAMES_H
#define P2P_TRACKER_RPC_NAMES_H

#include <jansson.h>

struct call;

/* 0 with *result, or a code with c->error set. */
int rpc_names_exchange(struct call *c, json_t **result);

#endif /* P2P_TRACKER_RPC_NAMES_H */
