/* SPDX-License-Identifier: MIT */
/* upload_control_conn: paces a connection that belongs to no swarm, such as a
 * browser's or one end of a relay. It reports the connection's round-trip time
 * to the shared pacer (upload_control_shared.h), and calls back when the
 * connection may send again. */
#ifndef P2P_ENGINE_UPLOAD_CONTROL_CONN_H
#define P2P_ENGINE_UPLOAD_CONTROL_CONN_H

#include "net/gate.h"

/* The gate's open() returns NULL for an address in the LAN, which is not
 * paced. */
extern const struct gate upload_control_conn_gate;

/* Total bytes sent by all connections that use the gate. */
uint64_t upload_control_conn_total(void);

#endif /* P2P_ENGINE_UPLOAD_CONTROL_CONN_H */
