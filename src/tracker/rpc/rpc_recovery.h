/* SPDX-License-Identifier: MIT */
/* rpc_recovery: recovery.*: the questions of somebody whose tracker is gone.
 * They are forwarded to the client of this tracker's owner, the helper.
 */
#ifndef P2P_TRACKER_RPC_RECOVERY_H
#define P2P_TRACKER_RPC_RECOVERY_H

#include <jansson.h>

struct call;
struct client_session;
struct rpc;

int rpc_recovery_escrow(struct call *c, json_t **result);
int rpc_recovery_groups(struct call *c, json_t **result);
int rpc_recovery_entries(struct call *c, json_t **result);

/* Of the helper. */
int rpc_recovery_serve(struct call *c, json_t **result);
int rpc_recovery_reply(struct call *c, json_t **result);

/* The session ends: questions that wait for it fail. */
void rpc_recovery_forget(struct rpc *r, const struct client_session *s);

#endif /* P2P_TRACKER_RPC_RECOVERY_H */
