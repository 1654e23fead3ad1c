/* SPDX-License-Identifier: MIT */
/* rpc_recovery: the recovery.* methods, with which an owner or admin whose own
 * tracker is gone recovers the account and its groups through this tracker.
 * Requests are forwarded to the "helper", the client of this tracker's
 * owner. */
#ifndef P2P_TRACKER_RPC_RECOVERY_H
#define P2P_TRACKER_RPC_RECOVERY_H

#include <jansson.h>

struct call;
struct client_session;
struct rpc;

/* Requests of the user who recovers. recovery.escrow is answered without the
 * helper if this tracker has the escrow. */
int rpc_recovery_escrow(struct call *c, json_t **result);
int rpc_recovery_groups(struct call *c, json_t **result);
int rpc_recovery_entries(struct call *c, json_t **result);

/* Requests of the helper: offer to answer forwarded requests, and answer
 * one. */
int rpc_recovery_serve(struct call *c, json_t **result);
int rpc_recovery_reply(struct call *c, json_t **result);

/* Call when a session ends: fails the requests that were forwarded to it. */
void rpc_recovery_forget(struct rpc *r, const struct client_session *s);

#endif /* P2P_TRACKER_RPC_RECOVERY_H */
