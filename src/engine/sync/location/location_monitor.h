/* SPDX-License-Identifier: MIT */
/* location_monitor: detects copies whose path has gone missing. Such a copy is
 * "away": it stays listed and remembered, but is not seeded.
 *
 *   which rows      when they are checked
 *   all rows        after a start, ten minutes later and then daily
 *   changed rows    from then on each minute, as inotify names them
 *   unwatched rows  every ten minutes
 *   below a mount   when that comes or goes
 *   away rows       a few of each directory, at growing pauses
 *   one row         before a command answers about it
 */
#ifndef P2P_ENGINE_LOCATION_MONITOR_H
#define P2P_ENGINE_LOCATION_MONITOR_H

#include <stdbool.h>
#include <stddef.h>

#include "engine/local/store/place.h"

struct core;
struct index_row;
struct map;
struct location_monitor;

/* Open it after the rows are loaded, and close it after the disk port and the
 * transfers. */
struct location_monitor *
location_monitor_open(struct core *c, unsigned check_days /* scrub.h */);
void location_monitor_close(struct location_monitor *p); /* NULL is allowed */

/* Call `cb` whenever a file system is mounted or unmounted. There is only one
 * observer. */
void location_observe(struct core *c, void (*cb)(void *arg), void *arg);

/* Returns the original folders without `share --watch` that the periodic check
 * has visited since the last call, or NULL. The result is a set of their `copy`
 * keys, which the caller frees. That check does not detect new files. */
struct map *location_take_unwatched(struct core *c);

/* The group's file list has changed for an item called `name` (see
 * active_copy.h). */
void location_note_listing(struct core *c, const char *name);

/* Start a check of the rows that are away, and of one row in each directory. */
void location_refresh(struct core *c);

/* Check that the copy is at its path, including each file of a folder, and
 * update its row. location_look_if() checks a folder's files only with
 * `looks_inside`.
 *
 * `cb` runs later and must look the row up again; `why` is NULL when the copy
 * is here. While the engine stops, `cb` should only clean up.
 */
typedef void (*location_look_cb)(void *arg, enum place_state state,
                                 const char *why);
void location_look(struct core *c, struct index_row *row, location_look_cb cb,
                   void *arg);
void location_look_if(struct core *c, struct index_row *row, bool looks_inside,
                      location_look_cb cb, void *arg);
/* The number of unfinished location_look() calls with this callback. */
size_t location_count_looks(struct core *c, location_look_cb cb);

/* Whether replaced.h still has folders to examine. */
bool location_is_judging(struct core *c);

/* Call `cb` once no check of many rows is running or queued; the checks of away
 * rows alone do not count. `cb` may run inside this call. */
void location_when_seen(struct core *c, void (*cb)(void *arg), void *arg);

#endif /* P2P_ENGINE_LOCATION_MONITOR_H */
