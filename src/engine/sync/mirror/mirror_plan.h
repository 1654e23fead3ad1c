/* SPDX-License-Identifier: MIT */
/* mirror_plan: compares each scan of a served directory with the rows of the
 * index, marks those that are away, and queues a step for each difference.
 */
#ifndef P2P_ENGINE_MIRROR_PLAN_H
#define P2P_ENGINE_MIRROR_PLAN_H

struct dirscan;
struct err;

/* The callbacks of treewatch.h, and that of plan.timer. */
void mirror_plan_on_scan(void *mirror, struct dirscan *found);
void mirror_plan_on_failure(void *mirror, const struct err *e);
void mirror_plan_on_timer(void *mirror);

#endif /* P2P_ENGINE_MIRROR_PLAN_H */
