/* SPDX-License-Identifier: MIT */
/* trackerless_isolation: detects that neither the tracker nor any member is
 * reachable, as behind a firewall that allows only web traffic. */
#ifndef P2P_ENGINE_TRACKERLESS_ISOLATION_H
#define P2P_ENGINE_TRACKERLESS_ISOLATION_H

#include "engine/sync/lan/lan_parts.h"

enum {
    TRACKERLESS_UNANSWERED_MS = 1200 /* of a call: its SYN was repeated once */
};

/* Tell the session of a change. True while calls are too young to judge. */
bool trackerless_isolation_review(struct lan *l);

#endif /* P2P_ENGINE_TRACKERLESS_ISOLATION_H */
