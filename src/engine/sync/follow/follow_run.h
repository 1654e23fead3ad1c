/* SPDX-License-Identifier: MIT */
/* follow_run: from changes of catalogs and rows to downloads.
 *
 *   changed item -> follow_decide() -> pending download -> its manifest ->
 *   follow_admit.h -> transfer -> result
 *
 * A catalog is walked once for each rule; after that only changes are seen.
 */
#ifndef P2P_ENGINE_FOLLOW_RUN_H
#define P2P_ENGINE_FOLLOW_RUN_H

#include "engine/sync/follow/follow_rule.h"
#include "engine/sync/pending/pending.h"

struct catalog;

void follow_run_on_row(void *follows, const struct index_row *row,
                       bool is_removed);

/* The items that are listed now may adopt what lies at their places. That is
 * not stored, so no later item renames a file that the user has put there. */
void follow_run_adopt(struct follow_rule *r, const struct catalog *k);

/* Look at some of what has changed; `soon` is started if more is left. */
void follow_run_changes(struct follow_rule *r);

/* How many copies are being looked at for --once. */
size_t follow_run_count_looks(struct core *c);

/* Whether `r` is a group's rule, and the item has a rule of its own. */
bool follow_run_yields(const struct follow_rule *r, const struct listing *l);

/* The changes that replace a copy's filter, except for its exceptions, by the
 * rule's; selection_clear(). */
struct file_selection *follow_run_selection(const struct follow_rule *r);

/* Look at what was put off. */
void follow_run_due(struct follow_rule *r);

/* Of FOLLOW_COMING: does its download run, or wait only for its turn? */
bool follow_run_is_moving(const struct follow_item *i);

/* Sets `used`: bytes below its directory, those on their way, and their trash.
 * The result leaves out running updates, whose old files may count twice. */
uint64_t follow_run_count(struct follow_rule *r);

/* For follow_admit.c. */
uint64_t follow_run_room(struct follow_rule *r, uint64_t cost);
struct index_row *follow_run_main_copy(struct index *x,
                                       const struct listing *l);
void follow_run_fail(struct follow_item *i, enum follow_state state,
                     const char *why);
void follow_run_ask_consent(struct follow_item *i);
void follow_run_expire_known(struct follow_rule *r);

#endif /* P2P_ENGINE_FOLLOW_RUN_H */
