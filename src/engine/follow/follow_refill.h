/* SPDX-License-Identifier: MIT */
/* follow_refill: a rule is about to accept another disk. What that lacks was
 * not deleted by the user, so it is downloaded again.
 */
#ifndef P2P_ENGINE_FOLLOW_REFILL_H
#define P2P_ENGINE_FOLLOW_REFILL_H

struct core;
struct row_follow;

/* Look at each download of the rule, which is borrowed until `then`. That comes
 * early when the engine stops. */
void follow_refill(struct core *c, const struct row_follow *rule,
                   void (*then)(void *arg), void *arg);

#endif /* P2P_ENGINE_FOLLOW_REFILL_H */
