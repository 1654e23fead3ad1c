/* SPDX-License-Identifier: MIT */
/* follow_status: the entries that follow rules add to `status`, the list of
 * things that need the user's attention. */
#ifndef P2P_ENGINE_FOLLOW_STATUS_H
#define P2P_ENGINE_FOLLOW_STATUS_H

#include <stdbool.h>

struct core;
struct index_row;
struct rows;

/* Advance the items' clocks (struct follow_clock), and add the rules' entries
 * to `list`. `previous` is the list as it was last built. Returns true if the
 * entries may change without any event, because a clock is running or a
 * download may stall. */
bool follow_status_add(struct core *c, const struct rows *previous,
                       struct rows *list);

/* The user's stored rules in `group`, or in all groups if it is NULL, as
 * "family, club/photos". Returns NULL if there are none. The caller frees the
 * result. */
char *follow_status_names(struct core *c, const char *group);

/* Whether one of the user's stored rules covers the item of `row`. */
bool follow_status_covers(struct core *c, const struct index_row *row);

/* Whether a stored rule updates this original with the versions that the user's
 * other computers publish. */
bool follow_status_updates(struct core *c, const struct index_row *original);

#endif /* P2P_ENGINE_FOLLOW_STATUS_H */
