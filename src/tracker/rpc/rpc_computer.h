/* SPDX-License-Identifier: MIT */
/* rpc_computer: the methods about an account's computers: names, sessions and
 * logout orders.
 */
#ifndef P2P_TRACKER_RPC_COMPUTER_H
#define P2P_TRACKER_RPC_COMPUTER_H

#include <jansson.h>

struct call;
struct client_session;
struct rpc;

int rpc_computer_hello(struct call *c, json_t **result);
int rpc_computer_sessions(struct call *c, json_t **result);
int rpc_computer_revoke(struct call *c, json_t **result);
int rpc_computer_receipt(struct call *c, json_t **result);

/* The session ends. */
void rpc_computer_forget(struct rpc *r, const struct client_session *s);

/* NULL when that computer has told none. */
const char *rpc_computer_name(const struct rpc *r, const char *user_id,
                              const char *id);

#endif /* P2P_TRACKER_RPC_COMPUTER_H */
