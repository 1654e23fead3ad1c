/* SPDX-License-Identifier: MIT */
/* order_older: the older version that an order would update. No I/O. */
#ifndef P2P_ENGINE_ORDER_OLDER_H
#define P2P_ENGINE_ORDER_OLDER_H

#include <stdbool.h>

struct group;
struct index_row;
struct order;
struct transfer;

bool order_is_at_target(const struct order *o, const struct index_row *row);

/* The row of another version of its item where the order wants that: the newest
 * there, and a download rather than an original, except in a turn. NULL when
 * there is none, or a pinned order is for an older one. */
struct index_row *order_older(const struct order *o);

/* May the version and manifest of its attempt change `older`? 0, or a code with
 * the attempt's error. */
int order_older_check(struct order *o, const struct transfer *older,
                      const struct group *g);

/* Is `row` an original that `o` updates, rather than any download? */
bool order_is_turn(const struct order *o, const struct index_row *row);

#endif /* P2P_ENGINE_ORDER_OLDER_H */
