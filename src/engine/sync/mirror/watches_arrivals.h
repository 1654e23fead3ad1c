/* SPDX-License-Identifier: MIT */
/* watches_arrivals: limits how long a watch waits for a new directory. A new
 * directory that is still being filled (an arrival) is held back by
 * scan/watch_filter.h. It becomes urgent, and is no longer held back as a
 * whole, after ARRIVAL_MAX_MS, during a `wait`, or when a browser link uploads
 * into it. */
#ifndef P2P_ENGINE_WATCHES_ARRIVALS_H
#define P2P_ENGINE_WATCHES_ARRIVALS_H

#include <stdbool.h>

struct core;
struct item_watch;
struct leftout;
struct map;

/* `status` reports a directory that has been held back for ARRIVAL_NOTE_MS. */
enum { ARRIVAL_NOTE_MS = 60000, ARRIVAL_MAX_MS = 3600000 };

void watches_arrivals_open(struct item_watch *w);
void watches_arrivals_close(struct item_watch *w);

/* Update the waiting times from the list of paths that a scan has left out. */
void watches_arrivals_note(struct item_watch *w, const struct leftout *l);

/* The set for `urgent` in the watch's next struct sharecmd_order. Borrowed from
 * `w`. */
const struct map *watches_arrivals_get_urgent(struct item_watch *w);

/* A visitor of a browser link has uploaded `path` into the directory `inside`
 * (NULL: the top) of the item listed as `name`. Make the directories above the
 * file urgent. */
void watches_arrivals_add_upload(struct core *c, const char *group,
                                 const char *name, const char *inside,
                                 const char *path);

/* The on_directory callback of the treewatch; `watch` is a struct item_watch.
 */
void watches_arrivals_note_directory(void *watch, const char *path,
                                     bool is_renamed);

#endif /* P2P_ENGINE_WATCHES_ARRIVALS_H */
