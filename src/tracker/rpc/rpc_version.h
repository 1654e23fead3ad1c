/* SPDX-License-Identifier: MIT */
/* rpc_version: handles version differences between client and tracker. It lists
 * capability flags (abilities) for answers, and writes the errors that say
 * which side must upgrade. */
#ifndef P2P_TRACKER_RPC_VERSION_H
#define P2P_TRACKER_RPC_VERSION_H

#include <jansson.h>
#include <stdint.h>

struct call;
struct err;

/* A new JSON array with the names of the ABILITY_BIT()s in `bits`. */
json_t *rpc_version_abilities(uint64_t bits);

/* Refuse an unknown method, whose name may be NULL. The error blames the client
 * if the method is a retired one, and otherwise the tracker. Returns
 * P2P_ENOTSUP. */
int rpc_version_refuse_method(struct call *c, const char *method);

/* Set `e` to say that this tracker is too old for the request. Returns
 * P2P_ENOTSUP. */
int rpc_version_too_old(struct err *e);

#endif /* P2P_TRACKER_RPC_VERSION_H */
