/* SPDX-License-Identifier: MIT */
/* serve_diff: compares each scan of a served directory with the index, and
 * queues a step (mirror_work.h) for each difference. Items on a disk that is
 * absent are marked as away instead of being withdrawn. */
#ifndef P2P_ENGINE_SERVE_DIFF_H
#define P2P_ENGINE_SERVE_DIFF_H

struct dirscan;
struct err;

/* The on_scan and on_failure callbacks of the mirror's treewatch, and the
 * callback of plan.timer, which compares the next slice of a scan. */
void serve_diff_on_scan(void *mirror, struct dirscan *found);
void serve_diff_on_failure(void *mirror, const struct err *e);
void serve_diff_on_timer(void *mirror);

#endif /* P2P_ENGINE_SERVE_DIFF_H */
