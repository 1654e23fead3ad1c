/* SPDX-License-Identifier: MIT */
/* outgoing: connects to the DHT names that the parent dials. */
#ifndef P2P_NAT_OUTGOING_H
#define P2P_NAT_OUTGOING_H

#include "nat/helper.h"

/* Ignores the messages that are not about such a name. */
void outgoing_take(struct helper *h, const struct tunnel_message *message);

void outgoing_run(struct helper *h);
int64_t outgoing_due(const struct helper *h);

#endif /* P2P_NAT_OUTGOING_H */
