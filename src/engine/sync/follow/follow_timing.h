/* SPDX-License-Identifier: MIT */
/* follow_timing: runs the clocks of the followed items (follow_clock.h). It
 * gives them the time, the pieces that arrive and the user's commands, and
 * decides when they are stored. `status` only reads the result. */
#ifndef P2P_ENGINE_FOLLOW_TIMING_H
#define P2P_ENGINE_FOLLOW_TIMING_H

#include <stdint.h>

struct follows;

/* Load the clocks and start observing downloads; call before rules are loaded.
 * Stopping stores the clocks, and comes after the rules have ended. */
void follow_timing_open(struct follows *all);
void follow_timing_stop(struct follows *all);
void follow_timing_close(struct follows *all);

/* Bring all clocks up to date with the present time and the items' states.
 * Returns when that is needed again if nothing happens, or INT64_MAX. */
int64_t follow_timing_advance(struct follows *all);

/* Add the time that has passed while the rules were at rest. */
void follow_timing_catch_up(struct follows *all);

/* Stop the clocks of the items in the entry of `status` that has this id. */
void follow_timing_dismiss(struct follows *all, const char *id);

#endif /* P2P_ENGINE_FOLLOW_TIMING_H */
