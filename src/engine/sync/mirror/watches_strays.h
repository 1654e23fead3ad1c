/* SPDX-License-Identifier: MIT */
/* watches_strays: counts the files in a blocked watch's folder that its
 * published version lacks (strays). `revert --exact` would move them to the
 * trash, so `status` gives their number when it advises a revert. */
#ifndef P2P_ENGINE_WATCHES_STRAYS_H
#define P2P_ENGINE_WATCHES_STRAYS_H

struct item_watch;

/* If the watch is blocked by vanished files or an undone mass change, and has
 * changes to look at, start a scan on a worker that sets w->strays. */
void watches_strays_count(struct item_watch *w);
/* Cancel a running count. Call it only when `w` is about to be freed. */
void watches_strays_cancel(struct item_watch *w);

#endif /* P2P_ENGINE_WATCHES_STRAYS_H */
