/* SPDX-License-Identifier: MIT */
/* trash_clock: the clock by which the trash and the version history expire. It
 * resists a wall clock that is wrongly set ahead, which would delete them
 * early. Its state is stored in profile.db. Any thread may call. */
#ifndef P2P_ENGINE_TRASH_CLOCK_H
#define P2P_ENGINE_TRASH_CLOCK_H

#include <stdbool.h>
#include <stdint.h>

struct profiledb;

/* Load the clock at startup. `newest_ms` is the time of the newest trash
 * directory (bin), or 0. `has_history`: there is a version history, which
 * depends on the clock too. */
void trash_clock_start(struct profiledb *db, bool has_history,
                       int64_t newest_ms);

/* Returns the time to test expiry against, in seconds since 1970: the wall
 * clock, but no later than the last run's stored time plus the duration of this
 * run. */
int64_t trash_clock_agreed(void);

/* Returns the timestamp for a new bin, in ms since 1970, and stores it for the
 * next start. */
int64_t trash_clock_stamp(struct profiledb *db);

#endif /* P2P_ENGINE_TRASH_CLOCK_H */
