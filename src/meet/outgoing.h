/* SPDX-License-Identifier: MIT */
/* outgoing: the names that the parent calls. */
#ifndef P2P_MEET_OUTGOING_H
#define P2P_MEET_OUTGOING_H

#include "meet/helper.h"

/* Ignores the messages that are not about such a name. */
void outgoing_take(struct helper *h, const struct tunnel_message *message);

void outgoing_run(struct helper *h);
int64_t outgoing_due(const struct helper *h);

#endif /* P2P_MEET_OUTGOING_H */
