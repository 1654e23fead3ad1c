/* SPDX-License-Identifier: MIT */
/* rpc_upgrade: the return of accounts and groups from before release 0.1. */
#ifndef P2P_TRACKER_RPC_UPGRADE_H
#define P2P_TRACKER_RPC_UPGRADE_H

#include <jansson.h>

struct call;

int rpc_upgrade_claim(struct call *c, json_t **result);
int rpc_upgrade_groups(struct call *c, json_t **result);

#endif /* P2P_TRACKER_RPC_UPGRADE_H */
