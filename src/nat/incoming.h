/* SPDX-License-Identifier: MIT */
/* incoming: accepts connections to the DHT names that the parent publishes. */
#ifndef P2P_NAT_INCOMING_H
#define P2P_NAT_INCOMING_H

#include "nat/helper.h"

/* Handle the parent's TUNNEL_MSG_PUBLISH, _PUBLISH_SLOW, _EXPECT and _WITHDRAW.
 * Other messages are ignored. */
void incoming_take(struct helper *h, const struct tunnel_message *message);

/* Run the publisher of each name. incoming_due() returns the time of the next
 * run, or INT64_MAX if nothing is published. */
void incoming_run(struct helper *h);
int64_t incoming_due(const struct helper *h);

/* Make failed publishers retry at once, because the network has changed. */
void incoming_retry(struct helper *h);

#endif /* P2P_NAT_INCOMING_H */
