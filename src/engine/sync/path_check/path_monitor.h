/* SPDX-License-Identifier: MIT */
/* path_monitor: detects copies whose path has gone missing. Such a copy is
 * "away": it stays listed and remembered, but is not seeded.
 *
 *   which rows      when they are checked
 *   all rows        after a start, ten minutes later and then daily
 *   changed rows    from then on each minute, as inotify names them
 *   unwatched rows  every ten minutes
 *   below a mount   when that comes or goes
 *   away rows       a few of each directory, at growing pauses
 *   one row         before a command answers about it (path_look.h)
 */
#ifndef P2P_ENGINE_PATH_MONITOR_H
#define P2P_ENGINE_PATH_MONITOR_H

#include <stdbool.h>
#include <stddef.h>

struct core;
struct index_row;
struct map;
struct path_monitor;

/* What the monitor tells the owner of the copies. Both calls may free `row`. */
struct path_events {
    /* A file system was mounted or unmounted. */
    void (*on_mounts)(struct core *c);
    /* A secondary copy is seen to be deleted, long after its download. */
    void (*on_deleted)(struct core *c, struct index_row *row);
    /* A copy is seen at its path for the first time in this run. */
    void (*on_found)(struct core *c, struct index_row *row);
};

/* Open it after the rows are loaded, and close it after the disk port and the
 * transfers. */
struct path_monitor *path_monitor_open(struct core *c,
                                       unsigned check_days /* scrub.h */,
                                       const struct path_events *events);
void path_monitor_close(struct path_monitor *p); /* NULL is allowed */

/* Returns the original folders without `share --watch` that the periodic check
 * has visited since the last call, or NULL. The result is a set of their `copy`
 * keys, which the caller frees. That check does not detect new files. */
struct map *path_monitor_take_unwatched(struct core *c);

/* Start a check of the rows that are away, and of one row in each directory. */
void path_monitor_refresh(struct core *c);

/* Whether replaced.h still has folders to examine. */
bool path_monitor_is_judging(struct core *c);

/* Call `cb` once no check of many rows is running or queued; the checks of away
 * rows alone do not count. `cb` may run inside this call. */
void path_monitor_when_seen(struct core *c, void (*cb)(void *arg), void *arg);

#endif /* P2P_ENGINE_PATH_MONITOR_H */
