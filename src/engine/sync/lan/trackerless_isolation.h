/* SPDX-License-Identifier: MIT */
/* trackerless_isolation: detects that neither the tracker nor any member is
 * reachable, as behind a firewall that allows only web traffic. */
#ifndef P2P_ENGINE_TRACKERLESS_ISOLATION_H
#define P2P_ENGINE_TRACKERLESS_ISOLATION_H

#include "engine/sync/lan/lan_parts.h"

enum {
    /* After this, an attempt counts as unanswered: its SYN was resent once. */
    TRACKERLESS_UNANSWERED_MS = 1200
};

/* Check for isolation, and report a change to the session. Returns true if some
 * attempts are too recent to judge, so that the check must be repeated. */
bool trackerless_isolation_review(struct lan *l);

#endif /* P2P_ENGINE_TRACKERLESS_ISOLATION_H */
