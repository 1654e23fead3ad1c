/* SPDX-License-Identifier: MIT */
/* order_control: the commands for downloads, applied to orders. */
#ifndef P2P_ENGINE_ORDER_CONTROL_H
#define P2P_ENGINE_ORDER_CONTROL_H

#include <stdbool.h>
#include <stdint.h>

struct command;
struct core;
struct index_row;

/* The row of the one order that a user's words mean; or NULL. */
struct index_row *order_control_named(struct core *c,
                                      const struct command *command);

/* For core->orders: no order that it fulfils or outdates hides a copy. */
void order_control_note_copy(struct core *c, const struct index_row *copy);

/* Before a cancel: the download is to rest if `request` has set it going. */
void order_control_interrupt(struct core *c, uint64_t request);

/* Forgets the orders that have failed; returns their number. */
unsigned order_control_clear(struct core *c);

/* True when the command names an order, and is answered. One for all downloads
 * is applied to the orders, and is left to its handler. */
bool order_control_run(struct core *c, const struct command *command);

#endif /* P2P_ENGINE_ORDER_CONTROL_H */
