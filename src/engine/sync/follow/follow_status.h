/* SPDX-License-Identifier: MIT */
/* follow_status: the entries that follow rules add to `status`, the list of
 * things that need the user's attention. */
#ifndef P2P_ENGINE_FOLLOW_STATUS_H
#define P2P_ENGINE_FOLLOW_STATUS_H

#include <stdbool.h>

struct core;
struct index_row;
struct rows;

/* Add the rules' entries to `list`. Returns true if they may change without any
 * event, because a download may stall. */
bool follow_status_add(struct core *c, struct rows *list);

/* Whether a stored rule has yet to find out if the item is stalled. */
bool follow_status_is_undecided(struct core *c, const char *group,
                                const char *name);

/* The user's stored rules in `group`, or in all groups if it is NULL, as
 * "family, club/photos". Returns NULL if there are none. The caller frees the
 * result. */
char *follow_status_names(struct core *c, const char *group);

/* Whether one of the user's stored rules covers the item of `row`. */
bool follow_status_covers(struct core *c, const struct index_row *row);

/* Whether such a rule has no --only, and so asks for all of the item. */
bool follow_status_wants_all(struct core *c, const struct index_row *row);

/* Whether such a rule names the item, and is not for its whole group. */
bool follow_status_names_item(struct core *c, const struct index_row *row);

/* Whether a stored rule updates this original with the versions that the user's
 * other computers publish. */
bool follow_status_updates(struct core *c, const struct index_row *original);

#endif /* P2P_ENGINE_FOLLOW_STATUS_H */
