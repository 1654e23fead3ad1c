/* SPDX-License-Identifier: MIT */
/* watches_strays: counts the files that `revert --exact` would take out of the
 * folder of a blocked watch, for the advice of `status`. */
#ifndef P2P_ENGINE_WATCHES_STRAYS_H
#define P2P_ENGINE_WATCHES_STRAYS_H

struct item_watch;

/* If it is blocked and due, set w->strays after a scan. */
void watches_strays_count(struct item_watch *w);
void watches_strays_cancel(struct item_watch *w);

#endif /* P2P_ENGINE_WATCHES_STRAYS_H */
