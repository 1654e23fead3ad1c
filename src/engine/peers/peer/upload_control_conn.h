/* SPDX-License-Identifier: MIT */
/* upload_control_conn: a connection outside the swarms at the yield gate: a
 * guest of a link, or one end of a relay. It watches the round trip while bytes
 * are under way, and calls its user when a turn has come.
 */
#ifndef P2P_ENGINE_UPLOAD_CONTROL_CONN_H
#define P2P_ENGINE_UPLOAD_CONTROL_CONN_H

#include "net/gate.h"

/* Its open() gives NULL for an address in the local network. */
extern const struct gate upload_control_conn_gate;

uint64_t upload_control_conn_total(void); /* bytes that all of them have sent */

#endif /* P2P_ENGINE_UPLOAD_CONTROL_CONN_H */
