/* SPDX-License-Identifier: MIT */
/* rpc_write: methods group.write and group.settle: members bring entries.
 *
 * The signatures say who wants this, so the caller may be anybody who has an
 * account: a member brings what a tracker has lost, a newcomer lets himself in.
 * They are checked here, by a worker if they are many, and not again when the
 * mutation is decided.
 */
#ifndef P2P_TRACKER_RPC_WRITE_H
#define P2P_TRACKER_RPC_WRITE_H

#include <jansson.h>
#include <stdint.h>

struct call;
struct rpc;

/* Each returns 0 with *result, CALL_LATER, or a code with c->error set. */
int rpc_write_entries(struct call *c, json_t **result);
int rpc_write_settle(struct call *c, json_t **result);

/* The session ends: no more pages will come. */
void rpc_write_forget(struct rpc *r, uint64_t session);

#endif /* P2P_TRACKER_RPC_WRITE_H */
