/* SPDX-License-Identifier: MIT */
/* trackerless_dial: dials cached member addresses (addressbook.h) while a
 * tracker is offline.
 *
 * Every member dials the others in the order of their user ids and keeps the
 * first few connections, so all converge on the same hubs without an election.
 * Each address is dialled once per round, and the pause between rounds doubles.
 *
 * It also detects isolation: neither the tracker nor any member answers, as
 * behind a firewall that allows only web traffic.
 */
#ifndef P2P_ENGINE_TRACKERLESS_DIAL_H
#define P2P_ENGINE_TRACKERLESS_DIAL_H

#include "engine/sync/lan/lan_parts.h"

struct card;

enum {
    TRACKERLESS_CANDIDATES = 64, /* most members of a group that are dialled */
    /* How long an attempt runs before the next member is dialled. */
    TRACKERLESS_HEAD_START_MS = 300,
    /* An unneeded connection is closed at this age, which leaves time to
     * exchange membership logs. */
    TRACKERLESS_LINGER_MS = 5000,
    TRACKERLESS_HURRY_MS = 3000, /* least time between forced rounds */
    /* The pause between rounds grows to at most this for each address that was
     * dialled in the round. */
    TRACKERLESS_PAUSE_EACH_MS = 60000,
    TRACKERLESS_HOLD_MS = 4000, /* longest wait for membership logs */
    /* For this long after a group has moved, admins dial the members who may
     * not know its new tracker address. */
    TRACKERLESS_NEWS_S = 7 * 86400,
};

void trackerless_dial_open(struct lan *l);
void trackerless_dial_close(struct lan *l);

/* Review the connections after a change of groups or trackers. `is_anew` also
 * resets the backoff and schedules a new round. */
void trackerless_dial_look(struct lan *l, bool is_anew);

/* Dial those of a member's addresses that have not been tried in this round. */
void trackerless_dial_call(struct lan *l, const struct card *who,
                           const struct endpoint *at);

/* A command or download is waiting: retry the trackers and start a round now.
 * Does nothing if no tracker is offline, or within TRACKERLESS_HURRY_MS of the
 * last forced round. */
void trackerless_dial_hurry(struct lan *l);

/* Hold all uploads, because we may have missed a member's removal. They resume
 * once each group's membership log has been compared with its tracker or with
 * the reachable members, or after TRACKERLESS_HOLD_MS. */
void trackerless_dial_hold(struct lan *l);
/* Report that the membership log of `g` is in sync with its tracker. */
void trackerless_dial_synced(struct lan *l, const struct group *g);

#endif /* P2P_ENGINE_TRACKERLESS_DIAL_H */
