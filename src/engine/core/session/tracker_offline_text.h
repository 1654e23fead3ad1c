/* SPDX-License-Identifier: MIT */
/* tracker_offline_text: the message for an unreachable tracker: who hosts it,
 * how long it has been offline, or that the local network is at fault.
 *
 * The tracker's owner and the start of the outage are kept in profile.db, and
 * written only when they change.
 */
#ifndef P2P_ENGINE_TRACKER_OFFLINE_TEXT_H
#define P2P_ENGINE_TRACKER_OFFLINE_TEXT_H

#include <stdbool.h>
#include <stdint.h>

struct uplink;
struct uplinks;

/* Recompute the messages; call this after every change of an uplink's state.
 * uplink_absence() returns the result. */
void tracker_offline_update(const struct uplinks *l);

/* Whether the user has stopped this tracker; see session_set_stopped(). `pin`
 * may be NULL. */
bool tracker_offline_is_stopped(const struct uplinks *l, const char *pin);

/* Advice for when a tracker at somebody's home has been offline for minutes, so
 * that its address may have changed. Returns NULL in other cases, if the
 * tracker is dialled through the DHT, and for every uplink of the tracker but
 * the first. The caller frees the text. */
char *tracker_offline_advice(const struct uplink *u);

/* For how many seconds the tracker of `u` has been unreachable; 0 if it is
 * not. */
int64_t tracker_offline_seconds(const struct uplink *u);

/* As tracker_offline_seconds(), for the tracker with this pin ("": the
 * primary). Returns -1 unless that tracker is known not to answer. */
int64_t tracker_offline_seconds_at(const struct uplinks *l, const char *pin);

/* A one-line message for an outage that is no cause for alarm: the user has
 * stopped the tracker, or another person hosts it and nothing points to a local
 * fault. Otherwise NULL. The caller frees the text. */
char *tracker_offline_summary(const struct uplinks *l, const char *pin);

#endif /* P2P_ENGINE_TRACKER_OFFLINE_TEXT_H */
