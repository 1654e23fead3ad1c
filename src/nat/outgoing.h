/* SPDX-License-Identifier: MIT */
/* outgoing: connects to the DHT names that the parent dials. */
#ifndef P2P_NAT_OUTGOING_H
#define P2P_NAT_OUTGOING_H

#include "nat/helper.h"

/* Handle the parent's TUNNEL_MSG_CALL and _CANCEL. Other messages are
 * ignored. */
void outgoing_take(struct helper *h, const struct tunnel_message *message);

/* Advance all connection attempts. outgoing_due() returns the time of the next
 * run, or INT64_MAX if there is no attempt. */
void outgoing_run(struct helper *h);
int64_t outgoing_due(const struct helper *h);

#endif /* P2P_NAT_OUTGOING_H */
