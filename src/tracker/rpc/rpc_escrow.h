/* SPDX-License-Identifier: MIT */
/* rpc_escrow: group.escrows: members exchange the escrows of their admins
 * (trust/escrow.h). They are kept in memory; members bring them again.
 */
#ifndef P2P_TRACKER_RPC_ESCROW_H
#define P2P_TRACKER_RPC_ESCROW_H

#include <jansson.h>

struct call;
struct record_user;
struct rpc;

int rpc_escrow_exchange(struct call *c, json_t **result);

/* That of the account's present key, or NULL. */
const char *rpc_escrow_find(const struct rpc *r, const struct record_user *u);

void rpc_escrow_close(struct rpc *r);

#endif /* P2P_TRACKER_RPC_ESCROW_H */
