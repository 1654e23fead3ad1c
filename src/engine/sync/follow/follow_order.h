/* SPDX-License-Identifier: MIT */
/* follow_order: turns an item that a rule wants into a pending download, at
 * the right time, and schedules the retry of one that has failed. */
#ifndef P2P_ENGINE_FOLLOW_ORDER_H
#define P2P_ENGINE_FOLLOW_ORDER_H

#include "engine/sync/follow/follow_rule.h"

struct catalog_file;
struct core;

/* Queue the download of `f` if it is due, and otherwise set the item's state
 * and the time for it. `held` is the copy to update, or NULL. A rule with
 * --copies orders a new item only with `has_turn`. */
void follow_order_want(struct follow_item *i, const struct catalog_file *f,
                       const struct index_row *held, bool has_turn);

/* Make the item follow another version, and cancel the order of the last. */
void follow_order_begin_version(struct follow_item *i,
                                const uint8_t hash[INDEX_HASH]);

/* Put the item into `state` for the reason `why`, which is copied.
 * FOLLOW_FAILED schedules a retry, with exponential backoff. */
void follow_order_fail(struct follow_item *i, enum follow_state state,
                       const char *why);

/* The copy of the item's version that the rule is concerned with, or else its
 * pending download, or NULL. */
struct index_row *follow_order_row(const struct follow_item *i);

/* Of two downloads of one version, one waits to copy from the other. Returns
 * the one that `row` waits for, or else `row`, which may be NULL. */
const struct index_row *follow_order_active(const struct core *c,
                                            const struct index_row *row);

/* For an item in FOLLOW_COMING: whether its download is running or merely
 * queued, as opposed to stalled. */
bool follow_order_is_moving(const struct follow_item *i);

/* The copies of `f` that the group has, including running downloads. */
uint32_t follow_order_copies(const struct catalog_file *f);

#endif /* P2P_ENGINE_FOLLOW_ORDER_H */
