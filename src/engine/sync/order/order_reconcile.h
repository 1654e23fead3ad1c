/* SPDX-License-Identifier: MIT */
/* order_reconcile: the next step of an order whose file list has answered: look
 * at the place, order_decide(), get the manifest, hand it to a transfer.
 * Answers only add to what its attempt knows, so a call is right at any time.
 */
#ifndef P2P_ENGINE_ORDER_RECONCILE_H
#define P2P_ENGINE_ORDER_RECONCILE_H

struct group;
struct order;

/* `ready` is its group, if that has just said so. While it has to wait for a
 * row, nothing happens. It may free the order. */
void order_reconcile(struct order *o, const struct group *ready);

#endif /* P2P_ENGINE_ORDER_RECONCILE_H */
