/* SPDX-License-Identifier: MIT */
/* rpc_card: methods account.*, and whose a session is.
 *
 * A client shows its member key as its TLS certificate, and the account whose
 * card has that key is its own: there is nothing to send, to keep or to steal.
 * account.get gives card and sealed seed to a machine that has only a password.
 */
#ifndef P2P_TRACKER_RPC_CARD_H
#define P2P_TRACKER_RPC_CARD_H

#include <jansson.h>
#include <stdbool.h>

struct call;
struct rpc;
struct client_session;

/* Each returns 0 with *result, CALL_LATER, or a code with c->error set. */
int rpc_card_put(struct call *c, json_t **result);
int rpc_card_get(struct call *c, json_t **result);
int rpc_card_show(struct call *c, json_t **result);
int rpc_card_whoami(struct call *c, json_t **result);

/* Does the session's account have its key still? */
bool rpc_card_has_key(const struct rpc *r, const struct client_session *s);

/* Log the session in when an account has its key. Is it now? */
bool rpc_card_greet(struct rpc *r, struct client_session *s);

#endif /* P2P_TRACKER_RPC_CARD_H */
