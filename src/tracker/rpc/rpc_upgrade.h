/* SPDX-License-Identifier: MIT */
/* rpc_upgrade: the upgrade.* methods, with which users reclaim their accounts
 * and groups from before release 0.1 (upgrade/olddb.h). */
#ifndef P2P_TRACKER_RPC_UPGRADE_H
#define P2P_TRACKER_RPC_UPGRADE_H

#include <jansson.h>

struct call;

/* upgrade.claim: check an old account's password, and let the given user id
 * succeed that account. Without a password, it only tells whether the account
 * can be claimed. */
int rpc_upgrade_claim(struct call *c, json_t **result);
/* upgrade.groups: list the groups of the old account that the caller has
 * succeeded, and erase that account's password hash. */
int rpc_upgrade_groups(struct call *c, json_t **result);

#endif /* P2P_TRACKER_RPC_UPGRADE_H */
