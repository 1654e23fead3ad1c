/* SPDX-License-Identifier: MIT */
/* trackerless_dial: dials cached member addresses while a tracker is offline.
 *
 * All members try the others in the order of their ids and keep the first few
 * talks, so all meet at the same hubs without an election. An address is called
 * once in a round, and the pauses between rounds double.
 */
#ifndef P2P_ENGINE_TRACKERLESS_DIAL_H
#define P2P_ENGINE_TRACKERLESS_DIAL_H

#include "engine/sync/lan/lan_parts.h"

struct card;

enum {
    TRACKERLESS_CANDIDATES = 64, /* members of it who are tried */
    TRACKERLESS_HEAD_START_MS =
        300, /* of a call, before the next address is tried */
    TRACKERLESS_LINGER_MS = 5000, /* of another talk, for the histories */
    TRACKERLESS_HURRY_MS = 3000,  /* between rounds while somebody waits */
    TRACKERLESS_PAUSE_EACH_MS =
        60000, /* the longest pause, for each call of a round */
    TRACKERLESS_HOLD_MS = 4000, /* that uploads wait for a history at most */
    TRACKERLESS_NEWS_S =
        7 * 86400, /* an admin tells of a new place of the group */
};

void trackerless_dial_open(struct lan *l);
void trackerless_dial_close(struct lan *l);

/* Groups or trackers have changed; `is_anew`: the pauses start again. */
void trackerless_dial_look(struct lan *l, bool is_anew);

/* Call those of the addresses that have not failed in this round. */
void trackerless_dial_call(struct lan *l, const struct card *who,
                           const struct endpoint *at);

/* Somebody waits: try the trackers and the members now. */
void trackerless_dial_hurry(struct lan *l);

/* We may have missed a removal: no uploads until the tracker of each group, or
 * the members who can be called, have shown their histories. */
void trackerless_dial_hold(struct lan *l);
void trackerless_dial_synced(struct lan *l, const struct group *g);

#endif /* P2P_ENGINE_TRACKERLESS_DIAL_H */
