/* SPDX-License-Identifier: MIT */
/* rpc_cluster: what clients and operators learn of a cluster, and do to it. */
#ifndef P2P_TRACKER_RPC_CLUSTER_H
#define P2P_TRACKER_RPC_CLUSTER_H

#include <jansson.h>

struct call;
struct client_session;
struct err;
struct rpc;

/* Add to the result of server.status, or of server.hello and server.ping. */
void rpc_cluster_describe(const struct rpc *r, json_t *status);
void rpc_cluster_introduce(const struct rpc *r, json_t *hello);

/* Tell a session that the next answer may be out of date, and by how much. */
void rpc_cluster_say_stale(const struct rpc *r, struct client_session *s);

int rpc_cluster_state_hash(struct call *c, json_t **result);
int rpc_cluster_add(struct call *c, json_t **result);
int rpc_cluster_flush(struct call *c, json_t **result);
int rpc_cluster_remove(struct call *c, json_t **result);
int rpc_cluster_promote(struct call *c, json_t **result);

/* Add "advice" to an operator's status, if the majority is lost. */
void rpc_cluster_advise(const struct rpc *r, json_t *status);

/* The refusal of a member that does not have the cluster's state. */
void rpc_cluster_explain_empty(const struct rpc *r, struct err *e);

#endif /* P2P_TRACKER_RPC_CLUSTER_H */
