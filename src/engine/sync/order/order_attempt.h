/* SPDX-License-Identifier: MIT */
/* order_attempt: the waits of an order that starts, and its ends: refused,
 * held, or handed to a transfer. For the files of this folder alone.
 */
#ifndef P2P_ENGINE_ORDER_ATTEMPT_H
#define P2P_ENGINE_ORDER_ATTEMPT_H

#include "engine/sync/order/order_book.h"

/* The argument for a callback, and the order that it is for; NULL when the
 * attempt was given up meanwhile. */
struct order_attempt *order_attempt_await(struct order *o, bool asks_tracker);
struct order *order_attempt_resume(struct order_attempt *a);

/* Is the user in a group that could have it? */
bool order_attempt_has_group(struct order *o);

/* What keeps its target from taking it, as last seen. */
enum order_cause order_attempt_disk_cause(const struct order *o);
bool order_attempt_is_tracker_away(int code);

/* The row of its version, unless that is only ordered. */
struct index_row *order_attempt_held(const struct order *o);

/* Its command can be canceled from now on; the order is kept then. */
void order_attempt_own(struct order *o);

/* Answer its command, if one waits; the order goes on without. */
void order_attempt_release(struct order *o, int code, const char *text);

/* It is about to wait for a transfer, which answers its command. */
void order_attempt_hand_over(struct order *o);

/* ---- Ends with the attempt's error; each may free the order ---- */

void order_attempt_set_error(struct order *o, int code, const char *text);

/* A command gets the refusal. Without one the row stays, and shows it. */
void order_attempt_refuse(struct order *o);
void order_attempt_defer(struct order *o, enum order_cause cause);

/* One of the two, by the error; the second sets that first. */
void order_attempt_give_up(struct order *o);
void order_attempt_fail(struct order *o, int code, const char *text);

#endif /* P2P_ENGINE_ORDER_ATTEMPT_H */
