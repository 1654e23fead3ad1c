/* SPDX-License-Identifier: MIT */
/* upload_control_conn: paces a connection that belongs to no swarm, such as a
 * browser's or one end of a relay. It reports the round trip to the shared
 * pacer, and calls its user when it may send.
 */
#ifndef P2P_ENGINE_UPLOAD_CONTROL_CONN_H
#define P2P_ENGINE_UPLOAD_CONTROL_CONN_H

#include "net/gate.h"

/* Its open() gives NULL for an address in the local network. */
extern const struct gate upload_control_conn_gate;

uint64_t upload_control_conn_total(void); /* bytes that all of them have sent */

#endif /* P2P_ENGINE_UPLOAD_CONTROL_CONN_H */
