/* SPDX-License-Identifier: MIT */
/* pending_reconcile: advances a pending download once its file list is known:
 * check the destination, pending_decide(), fetch the manifest, start a
 * transfer. Results only accumulate, so a call is safe at any time. */
#ifndef P2P_ENGINE_PENDING_RECONCILE_H
#define P2P_ENGINE_PENDING_RECONCILE_H

struct group;
struct pending_item;

/* `ready` is its group, if that has just said so. While it has to wait for a
 * row, nothing happens. It may free the download. */
void pending_reconcile(struct pending_item *o, const struct group *ready);

#endif /* P2P_ENGINE_PENDING_RECONCILE_H */
