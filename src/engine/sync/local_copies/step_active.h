/* SPDX-License-Identifier: MIT */
/* step_active: makes the copy active that plan_active.h chooses. */
#ifndef P2P_ENGINE_STEP_ACTIVE_H
#define P2P_ENGINE_STEP_ACTIVE_H

struct local_copies;

/* Choose among the copies of each version of the items called `name`. */
void step_active_choose(struct local_copies *all, const char *name);

/* The callback of `turn` in struct local_copies, which `copies` is. */
void step_active_end_turns(void *copies);

#endif /* P2P_ENGINE_STEP_ACTIVE_H */
