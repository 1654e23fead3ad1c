/* SPDX-License-Identifier: MIT */
/* follow_status: what the rules add to the list of what needs a person. */
#ifndef P2P_ENGINE_FOLLOW_STATUS_H
#define P2P_ENGINE_FOLLOW_STATUS_H

#include <stdbool.h>

struct core;
struct index_row;
struct rows;

/* Advance the items' clocks, and add the entries to `list`.
 * `previous` is the last list. True while a clock runs, or an item may stall
 * without any event. */
bool follow_status_add(struct core *c, const struct rows *previous,
                       struct rows *list);

/* "family, club/photos": the user's rules in a group, or with NULL in all. NULL
 * when there is none; free(). */
char *follow_status_names(struct core *c, const char *group);

bool follow_status_covers(struct core *c, const struct index_row *row);

/* Does a rule bring the versions of the user's other computers to it? */
bool follow_status_updates(struct core *c, const struct index_row *original);

#endif /* P2P_ENGINE_FOLLOW_STATUS_H */
