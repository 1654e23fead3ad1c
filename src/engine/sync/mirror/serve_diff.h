/* SPDX-License-Identifier: MIT */
/* serve_diff: compares each scan of a served directory with the index, marks
 * missing items, and queues a step for each difference. */
#ifndef P2P_ENGINE_SERVE_DIFF_H
#define P2P_ENGINE_SERVE_DIFF_H

struct dirscan;
struct err;

/* The callbacks of treewatch.h, and that of plan.timer. */
void serve_diff_on_scan(void *mirror, struct dirscan *found);
void serve_diff_on_failure(void *mirror, const struct err *e);
void serve_diff_on_timer(void *mirror);

#endif /* P2P_ENGINE_SERVE_DIFF_H */
