/* SPDX-License-Identifier: MIT */
/* follow_examine: compares one item of a rule with the catalog and with its
 * local copy, and acts on the verdict of follow_decide(). */
#ifndef P2P_ENGINE_FOLLOW_EXAMINE_H
#define P2P_ENGINE_FOLLOW_EXAMINE_H

#include "engine/sync/follow/follow_rule.h"

/* May free the item. `has_turn` is as for follow_order_want(). */
void follow_examine(struct follow_item *i, bool has_turn);

/* Whether the catalog has a version of the item. */
bool follow_examine_is_listed(const struct follow_item *i);

/* Whether the copy's files are being hashed. */
bool follow_examine_is_checking(const struct index_row *row);

/* The number of disk checks of copies that --once still has to wait for. */
size_t follow_examine_count_looks(struct core *c);

/* Whether `r` is a stored rule for a whole group, and leaves this item to a
 * stored rule that names it. */
bool follow_examine_yields(const struct follow_rule *r,
                           const struct listing *l);

/* The item's original, or else its main download; NULL if it has neither. */
struct index_row *follow_examine_main_copy(struct index *x,
                                           const struct listing *l);

#endif /* P2P_ENGINE_FOLLOW_EXAMINE_H */
