/* SPDX-License-Identifier: MIT */
/* status_set_aside: the status notes about files that updates have renamed to
 * "my changes" (set_aside.h). */
#ifndef P2P_ENGINE_STATUS_SET_ASIDE_H
#define P2P_ENGINE_STATUS_SET_ASIDE_H

#include <stdbool.h>

struct core;
struct row_status;
struct rows;

/* Add a note for each file to `list`, and return whether there is any. A file
 * whose note is dismissed in the `previous` list is forgotten instead. */
bool status_set_aside_add(struct core *c, const struct rows *previous,
                          struct rows *list);

bool status_set_aside_is_note(const struct row_status *entry);

/* Forget the files that are gone, on a worker, and then call `done`. */
void status_set_aside_check(struct core *c, void (*done)(struct core *c));

#endif /* P2P_ENGINE_STATUS_SET_ASIDE_H */
