/* SPDX-License-Identifier: MIT */
/* absence: the sentence about a tracker that does not answer: on whose computer
 * it runs, since when it is silent, or that the cause is in this computer's
 * network.
 *
 * Owner and time are kept in profile.db, which is written only when they
 * change.
 */
#ifndef P2P_ENGINE_ABSENCE_H
#define P2P_ENGINE_ABSENCE_H

#include <stdint.h>

struct uplink;
struct uplinks;

/* After every change of state; uplink_absence() has the result. */
void absence_update(const struct uplinks *l);

/* What to do if a tracker at somebody's home stays away, to be freed. NULL
 * otherwise, and for all of its addresses but the first. */
char *absence_advice(const struct uplink *u);

/* For how long its tracker has been called in vain; 0 unless it still is. */
int64_t absence_seconds(const struct uplink *u);

/* The same for the tracker with this pin ("": the primary one), but -1 unless
 * it is known to be silent. */
int64_t absence_seconds_at(const struct uplinks *l, const char *pin);

/* One calm line if a friend hosts that tracker and nothing points to a fault on
 * this side; else NULL. free() it. */
char *absence_summary(const struct uplinks *l, const char *pin);

#endif /* P2P_ENGINE_ABSENCE_H */
