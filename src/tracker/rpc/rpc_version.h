/* SPDX-License-Identifier: MIT */
/* rpc_version: handles version differences between client and tracker. It lists
 * capability flags (abilities) for answers, and writes the errors that say
 * which side must upgrade. */
#ifndef P2P_TRACKER_RPC_VERSION_H
#define P2P_TRACKER_RPC_VERSION_H

#include <jansson.h>

struct call;
struct err;

/* A new JSON array with the tracker's abilities. */
json_t *rpc_version_abilities(void);

/* Refuse a client that is older than the oldest supported release. Returns
 * P2P_ENOTSUP. */
int rpc_version_refuse_client(struct call *c);

/* Set `e` to say that this tracker is too old for the request. Returns
 * P2P_ENOTSUP. */
int rpc_version_too_old(struct err *e);

#endif /* P2P_TRACKER_RPC_VERSION_H */
