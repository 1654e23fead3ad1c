/* SPDX-License-Identifier: MIT */
/* statuscause: finds the status entries that need no pass over the whole index.
 * statuscensus.h finds those that do. */
#ifndef P2P_ENGINE_STATUSCAUSE_H
#define P2P_ENGINE_STATUSCAUSE_H

/* The cause of a STATUS_FILES_LOST entry when many files were lost, but not
 * most of them. */
#define STATUSCAUSE_SOME "some"

struct core;
struct rows;

/* Add the entries about the account, the profile, a slow disk, trackers,
 * groups, fetches, links, interrupted reverts and mass changes. */
void statuscause_add(struct core *c, struct rows *list);

/* Record that the user has dismissed the entry `id`, if it is about a mass
 * change. Its kind is STATUS_MASS_CHANGE or STATUS_FILES_LOST. */
void statuscause_dismiss(struct core *c, const char *id);

#endif /* P2P_ENGINE_STATUSCAUSE_H */
