/* SPDX-License-Identifier: MIT */
/* rpc_names: the method group.names, through which members exchange the DHT
 * names that their computers use to connect to each other while the tracker is
 * offline. The names are stored, because two members may never be connected to
 * the tracker at the same time. */
#ifndef P2P_TRACKER_RPC_NAMES_H
#define P2P_TRACKER_RPC_NAMES_H

#include <jansson.h>

struct call;

/* Store the caller's name, if it sends one, and list the names in the group.
 * Returns 0 with *result, or a negative code with c->error set. */
int rpc_names_exchange(struct call *c, json_t **result);

#endif /* P2P_TRACKER_RPC_NAMES_H */
