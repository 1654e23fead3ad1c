/* SPDX-License-Identifier: MIT */
/* follow_examine: looks up one item of a rule in the catalog, and has its
 * request planned for the newest version. */
#ifndef P2P_ENGINE_FOLLOW_EXAMINE_H
#define P2P_ENGINE_FOLLOW_EXAMINE_H

#include "engine/sync/follow/follow_rule.h"

/* May free the item. A rule with --copies downloads a new item only with
 * `has_turn`. */
void follow_examine(struct follow_item *i, bool has_turn);

/* Whether the catalog has a version of the item. */
bool follow_examine_is_listed(const struct follow_item *i);

/* Whether `r` is a stored rule for a whole group, and leaves this item to a
 * stored rule that names it. */
bool follow_examine_yields(const struct follow_rule *r,
                           const struct listing *l);

#endif /* P2P_ENGINE_FOLLOW_EXAMINE_H */
