/* SPDX-License-Identifier: MIT */
/* rpc_escrow: the method group.escrows, through which members exchange the
 * escrows (trust/escrow.h) of their group's owners and admins. The tracker
 * keeps them only in memory; after a restart, members send them again. */
#ifndef P2P_TRACKER_RPC_ESCROW_H
#define P2P_TRACKER_RPC_ESCROW_H

#include <jansson.h>

struct call;
struct record_user;
struct rpc;

/* Keep the valid escrows that the caller sends. The result has those that the
 * caller lacks, and the members who hold the caller's own. */
int rpc_escrow_exchange(struct call *c, json_t **result);

/* The text of the escrow for the account's current key, borrowed; or NULL. */
const char *rpc_escrow_find(const struct rpc *r, const struct record_user *u);

void rpc_escrow_close(struct rpc *r);

#endif /* P2P_TRACKER_RPC_ESCROW_H */
