/* SPDX-License-Identifier: MIT */
/* follow_refill: a rule is about to accept another disk. What that lacks was
 * not deleted by the user, so it is downloaded again.
 */
#ifndef P2P_ENGINE_FOLLOW_REFILL_H
#define P2P_ENGINE_FOLLOW_REFILL_H

struct follows;

/* Without a `group`, look at the downloads of all rules with this directory.
 * With one, only check that the group's copies are still at their places: those
 * called `name`, and those outside `directory`; each may be NULL. The texts are
 * borrowed until `then`. That comes early when the engine stops. */
void follow_refill(struct follows *all, const char *group, const char *name,
                   const char *directory, void (*then)(void *arg), void *arg);

#endif /* P2P_ENGINE_FOLLOW_REFILL_H */
