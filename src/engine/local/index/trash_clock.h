/* SPDX-License-Identifier: MIT */
/* trash_clock: the stored clock by which the trash and the history expire. Any
 * thread may call. */
#ifndef P2P_ENGINE_TRASH_CLOCK_H
#define P2P_ENGINE_TRASH_CLOCK_H

#include <stdbool.h>
#include <stdint.h>

struct profiledb;

/* `newest_ms` is the time of the newest bin, or 0. */
void trash_clock_start(struct profiledb *db, bool has_history,
                       int64_t newest_ms);

/* Seconds since 1970 that have surely passed. */
int64_t trash_clock_agreed(void);

/* The time for a new bin, in ms. It is stored for the next start. */
int64_t trash_clock_stamp(struct profiledb *db);

#endif /* P2P_ENGINE_TRASH_CLOCK_H */
