/* SPDX-License-Identifier: MIT */
/* watches_arrivals: how long a watch waits for the new directories that
 * scan/watch_filter.h holds back. */
#ifndef P2P_ENGINE_WATCHES_ARRIVALS_H
#define P2P_ENGINE_WATCHES_ARRIVALS_H

struct core;
struct item_watch;
struct leftout;
struct map;

enum { ARRIVAL_NOTE_MS = 60000, ARRIVAL_MAX_MS = 3600000 };

void watches_arrivals_open(struct item_watch *w);
void watches_arrivals_close(struct item_watch *w);

/* Takes in the report of a scan. */
void watches_arrivals_note(struct item_watch *w, const struct leftout *l);

/* For `urgent` of the next order. */
const struct map *watches_arrivals_get_urgent(struct item_watch *w);

/* A guest has added `path` below `inside` (or NULL) in the listed item. */
void watches_arrivals_add_upload(struct core *c, const char *group,
                                 const char *name, const char *inside,
                                 const char *path);

#endif /* P2P_ENGINE_WATCHES_ARRIVALS_H */
