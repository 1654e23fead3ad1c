/* SPDX-License-Identifier: MIT */
/* follow_run: runs a follow rule. It turns changes of the group's catalog and
 * of the local index into downloads:
 *
 *   changed item -> follow_decide() -> pending download -> its manifest ->
 *   follow_admit.h -> transfer -> result
 *
 * Each rule scans the whole catalog once, and after that only the changes.
 */
#ifndef P2P_ENGINE_FOLLOW_RUN_H
#define P2P_ENGINE_FOLLOW_RUN_H

#include "engine/sync/follow/follow_rule.h"
#include "engine/sync/pending/pending.h"

struct catalog;

/* The callback for index_observe(): queues the row's item for the rules that
 * cover it. */
void follow_run_on_row(void *follows, const struct index_row *row,
                       bool is_removed);

/* For --adopt: let the items that are listed now reuse existing files at their
 * destinations. This is not stored, so that an item shared later never renames
 * a file that the user has put there. */
void follow_run_adopt(struct follow_rule *r, const struct catalog *k);

/* Examine a batch of changed items. Starts the timer `soon` if more are
 * left. */
void follow_run_changes(struct follow_rule *r);

/* The number of disk checks of copies that --once still has to wait for. */
size_t follow_run_count_looks(struct core *c);

/* Whether `r` is a stored rule for a whole group, and leaves this item to a
 * stored rule that names it. */
bool follow_run_yields(const struct follow_rule *r, const struct listing *l);

/* Returns the changes (selection.h) that replace a copy's selection by the
 * rule's, but keep its exceptions. Free them with selection_clear(). */
struct file_selection *follow_run_selection(const struct follow_rule *r);

/* Handle the items whose delay has expired: retries, failed transfers, items
 * that exceeded --max, and downloads for --copies. */
void follow_run_due(struct follow_rule *r);

/* For an item in FOLLOW_COMING: whether its download is running or merely
 * queued, as opposed to stalled. */
bool follow_run_is_moving(const struct follow_item *i);

/* Recount `r->used`: the rule's copies below its directory, including
 * unfinished downloads, kept files and the trash. Returns that sum without the
 * cost of running updates, whose files may be counted twice. */
uint64_t follow_run_count(struct follow_rule *r);

/* ---- Also used by the other files of this folder ---- */

/* The bytes that --max still leaves, or UINT64_MAX without a limit. May recount
 * if `cost` does not seem to fit. */
uint64_t follow_run_room(struct follow_rule *r, uint64_t cost);
/* The item's original, or else its main download; NULL if it has neither. */
struct index_row *follow_run_main_copy(struct index *x,
                                       const struct listing *l);
/* Put the item into `state` for the reason `why`, which is copied.
 * FOLLOW_FAILED schedules a retry, with exponential backoff. */
void follow_run_fail(struct follow_item *i, enum follow_state state,
                     const char *why);
/* Put the item into FOLLOW_HIDDEN: it needs --hidden. */
void follow_run_ask_consent(struct follow_item *i);
/* Drop `r->known` if it is too old, or the rule has no items left. */
void follow_run_expire_known(struct follow_rule *r);

#endif /* P2P_ENGINE_FOLLOW_RUN_H */
