/* SPDX-License-Identifier: MIT */
/* order_run: the steps from an order to a transfer, and its end.
 *
 * Answers only add to what the attempt knows. From that and the index,
 * order_run_reconcile() takes the next step: look at the place, order_decide(),
 * get the manifest, and hand the order to a transfer.
 *
 * Any function may free the order.
 */
#ifndef P2P_ENGINE_ORDER_RUN_H
#define P2P_ENGINE_ORDER_RUN_H

#include "engine/sync/order/order_book.h"

void order_run_begin(struct order *o);

/* The same for a version that counts; `m` is its manifest, and is taken. */
void order_run_known(struct order *o, const struct listing *l,
                     const char *publisher, struct manifest *m);

/* For any order in ORDERS_STARTING, at any time. */
void order_run_reconcile(struct order *o);

/* Is the user in a group that could have it? */
bool order_run_has_group(struct order *o);

/* What keeps its target from taking it, as last seen. */
enum order_cause order_run_disk_cause(const struct order *o);

/* Answer its command, if one waits; the order goes on without. */
void order_run_release(struct order *o, int code, const char *text);

/* Answer every command whose order has no transfer yet; the order is kept. */
void order_run_cancel_all(struct core *c);

/* The hook of struct core_orders. */
bool order_run_take_event(struct core *c, struct event *e);

/* Its version is withdrawn. True when it waits a moment for the next. */
bool order_run_withdrawn(struct order *o);

#endif /* P2P_ENGINE_ORDER_RUN_H */
