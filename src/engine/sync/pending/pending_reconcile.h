/* SPDX-License-Identifier: MIT */
/* pending_reconcile: advances a pending download once the file list has been
 * looked up. It checks the destination, calls pending_decide(), fetches the
 * manifest and starts a transfer. Each step only adds its result to the
 * attempt, so the steps can be run again from the top at any time. */
#ifndef P2P_ENGINE_PENDING_RECONCILE_H
#define P2P_ENGINE_PENDING_RECONCILE_H

struct group;
struct pending_item;

/* Takes the next step for `o`, or does nothing while the copy is busy or
 * locked. `ready` is the download's group if group_need() has just delivered
 * it, otherwise NULL. May free `o`. */
void pending_reconcile(struct pending_item *o, const struct group *ready);

#endif /* P2P_ENGINE_PENDING_RECONCILE_H */
