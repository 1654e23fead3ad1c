/* SPDX-License-Identifier: MIT */
/* rpc_operator: what whoever runs the tracker may do with all accounts and
 * groups. Only sessions of the local socket get here. */
#ifndef P2P_TRACKER_RPC_OPERATOR_H
#define P2P_TRACKER_RPC_OPERATOR_H

#include <jansson.h>

struct call;

int rpc_operator_accounts(struct call *c, json_t **result);
int rpc_operator_groups(struct call *c, json_t **result);
int rpc_operator_account(struct call *c, json_t **result);
int rpc_operator_group(struct call *c, json_t **result);
int rpc_operator_quota(struct call *c, json_t **result);

#endif /* P2P_TRACKER_RPC_OPERATOR_H */
