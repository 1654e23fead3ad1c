/* SPDX-License-Identifier: MIT */
/* rpc_computer: the RPC methods about an account's computers: their names,
 * their sessions and remote logout (store/computers.h). */
#ifndef P2P_TRACKER_RPC_COMPUTER_H
#define P2P_TRACKER_RPC_COMPUTER_H

#include <jansson.h>

struct call;
struct client_session;
struct rpc;

/* account.computer: the caller reports its computer's id, name and login. The
 * result includes any logout order that waits for this login. */
int rpc_computer_hello(struct call *c, json_t **result);
/* account.sessions: list the account's sessions; with "all", also its offline
 * computers. */
int rpc_computer_sessions(struct call *c, json_t **result);
/* account.revoke: store a signed logout order for a login, and send it to the
 * account's sessions. Answers once the order is on disk. */
int rpc_computer_revoke(struct call *c, json_t **result);
/* account.receipt: a computer reports that a login has ended, or that it cannot
 * end yet. */
int rpc_computer_receipt(struct call *c, json_t **result);

/* Call when a session ends: records when its computer was last seen. */
void rpc_computer_forget(struct rpc *r, const struct client_session *s);

/* The name of an account's computer, or NULL if it has not reported one. */
const char *rpc_computer_name(const struct rpc *r, const char *user_id,
                              const char *id);

#endif /* P2P_TRACKER_RPC_COMPUTER_H */
