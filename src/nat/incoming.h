/* SPDX-License-Identifier: MIT */
/* incoming: accepts connections to the DHT names that the parent publishes. */
#ifndef P2P_NAT_INCOMING_H
#define P2P_NAT_INCOMING_H

#include "nat/helper.h"

/* Ignores the messages that are not about such a name. */
void incoming_take(struct helper *h, const struct tunnel_message *message);

void incoming_run(struct helper *h);
int64_t incoming_due(const struct helper *h);

void incoming_retry(struct helper *h); /* the network has changed */

#endif /* P2P_NAT_INCOMING_H */
