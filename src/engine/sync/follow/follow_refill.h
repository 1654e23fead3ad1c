/* SPDX-License-Identifier: MIT */
/* follow_refill: checks a rule's copies when the rule is about to accept a new
 * disk at its directory. The user did not delete the files that this disk
 * lacks, so they are downloaded again. */
#ifndef P2P_ENGINE_FOLLOW_REFILL_H
#define P2P_ENGINE_FOLLOW_REFILL_H

struct follows;

/* Check copies one after another, and then call `then`.
 *
 * If `group` is NULL, refill: have the missing downloads and files of all
 * stored rules with this `directory` downloaded again. Otherwise only check
 * that the group's copies are still at their paths: those called `name`, and
 * those outside `directory`; either may be NULL.
 *
 * The strings must stay valid until `then`, which is called early if the engine
 * stops.
 */
void follow_refill(struct follows *all, const char *group, const char *name,
                   const char *directory, void (*then)(void *arg), void *arg);

#endif /* P2P_ENGINE_FOLLOW_REFILL_H */
