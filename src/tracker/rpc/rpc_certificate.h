/* SPDX-License-Identifier: MIT */
/* rpc_certificate: the methods group.certificate and group.certify. */
#ifndef P2P_TRACKER_RPC_CERTIFICATE_H
#define P2P_TRACKER_RPC_CERTIFICATE_H

#include <jansson.h>

struct call;

int rpc_certificate_get(struct call *c, json_t **result);
int rpc_certificate_put(struct call *c, json_t **result);

#endif /* P2P_TRACKER_RPC_CERTIFICATE_H */
