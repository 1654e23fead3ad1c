/* SPDX-License-Identifier: MIT */
/* tracker_offline_text: the message for an unreachable tracker: who hosts it,
 * how long it has been offline, or that the local network is at fault.
 *
 * Owner and time are kept in profile.db, which is written only when they
 * change.
 */
#ifndef P2P_ENGINE_TRACKER_OFFLINE_TEXT_H
#define P2P_ENGINE_TRACKER_OFFLINE_TEXT_H

#include <stdbool.h>
#include <stdint.h>

struct uplink;
struct uplinks;

/* After every change of state; uplink_absence() has the result. */
void tracker_offline_update(const struct uplinks *l);

/* See session_set_stopped(). `pin` may be NULL. */
bool tracker_offline_is_stopped(const struct uplinks *l, const char *pin);

/* What to do if a tracker at somebody's home stays away, to be freed. NULL
 * otherwise, and for all of its addresses but the first. */
char *tracker_offline_advice(const struct uplink *u);

/* For how long its tracker has been called in vain; 0 unless it still is. */
int64_t tracker_offline_seconds(const struct uplink *u);

/* The same for the tracker with this pin ("": the primary one), but -1 unless
 * it is known to be silent. */
int64_t tracker_offline_seconds_at(const struct uplinks *l, const char *pin);

/* One calm line if the user has stopped that tracker, or if a friend hosts it
 * and nothing points to a fault on this side; else NULL. free() it. */
char *tracker_offline_summary(const struct uplinks *l, const char *pin);

#endif /* P2P_ENGINE_TRACKER_OFFLINE_TEXT_H */
