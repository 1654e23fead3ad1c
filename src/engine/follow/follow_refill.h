/* SPDX-License-Identifier: MIT */
/* follow_refill: a rule has accepted another disk. What that lacks was not
 * deleted by the user, so it is downloaded again.
 */
#ifndef P2P_ENGINE_FOLLOW_REFILL_H
#define P2P_ENGINE_FOLLOW_REFILL_H

struct core;

/* Look at each download below `directory`; `then` follows, also at the end of
 * the engine. */
void follow_refill(struct core *c, const char *directory,
                   void (*then)(void *arg), void *arg);

#endif /* P2P_ENGINE_FOLLOW_REFILL_H */
