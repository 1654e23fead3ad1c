/* SPDX-License-Identifier: MIT */
/* lan_isolation: notices that no member answers while the tracker is silent, as
 * in a network that allows only the web. */
#ifndef P2P_ENGINE_LAN_ISOLATION_H
#define P2P_ENGINE_LAN_ISOLATION_H

#include "engine/sync/lan/lan_parts.h"

enum { LAN_UNANSWERED_MS = 1200 /* of a call: its SYN was repeated once */ };

/* Tell the session of a change. True while calls are too young to judge. */
bool lan_isolation_review(struct lan *l);

#endif /* P2P_ENGINE_LAN_ISOLATION_H */
