/* SPDX-License-Identifier: MIT */
/* statuscause: the entries that are found without a pass over all rows. */
#ifndef P2P_ENGINE_STATUSCAUSE_H
#define P2P_ENGINE_STATUSCAUSE_H

/* The cause of a files_lost entry about many files that are not most. */
#define STATUSCAUSE_SOME "some"

struct core;
struct rows;

/* Add the entries about the account, the profile, trackers, groups and mass
 * changes. */
void statuscause_add(struct core *c, struct rows *list);

/* The user has dismissed the entry `id`, which is of the kind mass_change. */
void statuscause_dismiss(struct core *c, const char *id);

#endif /* P2P_ENGINE_STATUSCAUSE_H */
