/* SPDX-License-Identifier: MIT */
/* absence: the sentence about a tracker that does not answer: on whose computer
 * it runs, since when it is silent, or that the cause is in this computer's
 * network.
 *
 * Owner and time are kept in profile.db, which is written only when they
 * change. Nobody can know whether the other computer is off, so that is not
 * said.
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

#endif /* P2P_ENGINE_ABSENCE_H */
