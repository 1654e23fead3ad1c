/* SPDX-License-Identifier: MIT */
/* follow_run: runs a follow rule. It turns changes of the group's catalog and
 * of the local index into downloads:
 *
 *   changed item -> its newest version -> its request (rule_request.h)
 *
 * Each rule scans the whole catalog once, and after that only the changes.
 */
#ifndef P2P_ENGINE_FOLLOW_RUN_H
#define P2P_ENGINE_FOLLOW_RUN_H

#include "engine/sync/follow/follow_rule.h"
#include "engine/sync/local_copies/local_copies.h"

struct catalog;

/* The callback for index_observe(): queues the row's item for the rules that
 * cover it. */
void follow_run_on_row(void *follows, const struct index_row *row,
                       bool is_removed);

/* The same for index_observe_copies(), and for the rules that stay in
 * their directories, which also see secondary copies. */
void follow_run_on_copy(void *follows, const struct index_row *row,
                        bool is_removed);

/* For --adopt: let the items that are listed now reuse existing files at their
 * destinations. This is not stored, so that an item shared later never renames
 * a file that the user has put there. */
void follow_run_adopt(struct follow_rule *r, const struct catalog *k);

/* Examine a batch of changed items. Starts the timer `soon` if more are
 * left. */
void follow_run_changes(struct follow_rule *r);

/* Handle the items whose delay has expired: retries, failed transfers, items
 * that exceeded --max, and downloads for --copies. Returns when to call it
 * again if no item changes: the present while a download moves, or INT64_MAX.
 */
int64_t follow_run_due(struct follow_rule *r);

#endif /* P2P_ENGINE_FOLLOW_RUN_H */
