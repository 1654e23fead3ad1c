/* SPDX-License-Identifier: MIT */
/* follow_once: what --once does differently from a stored rule. Its success
 * means that the data is there, so it refills a directory that is gone, and
 * fails for a copy whose selection lacks files that the command asks for.
 *
 * With --into the rule is "confined": it sees and changes only the copies in
 * its directory. An item that has its main copy elsewhere gets a secondary one.
 */
#ifndef P2P_ENGINE_FOLLOW_ONCE_H
#define P2P_ENGINE_FOLLOW_ONCE_H

#include "engine/sync/follow/follow_rule.h"

/* ---- For a confined rule ---- */

/* The copy of the item of `l` in the rule's directory, or NULL. One of that
 * version is preferred. */
struct index_row *follow_once_copy(const struct follow_rule *r,
                                   const struct listing *l);
/* The copy or else the pending download of the item's version there, or
 * NULL. */
struct index_row *follow_once_row(const struct follow_item *i);

/* Whether the download of `l` concerns a secondary copy. `held` is the result
 * of follow_once_copy(). */
bool follow_once_is_secondary(const struct follow_item *i,
                              const struct listing *l,
                              const struct index_row *held);

/* Whether the user has removed this single file from the rule's directory. */
bool follow_once_is_declined(const struct follow_item *i,
                             const struct listing *l);

/* ---- For any --once ---- */

/* If `held` (may be NULL) has vanished with its directory, forget it, so that
 * the item is downloaded as a new one. Returns true while that is going on. */
bool follow_once_refill(struct follow_item *i, struct index_row *held);

/* Returns the verdict of --once on the item, given that of follow_decide() and
 * the copy that `facts` has. May set the item's `why` and `needs_selection`. */
enum follow_state follow_once_judge(struct follow_item *i,
                                    enum follow_state state,
                                    const struct follow_facts *facts,
                                    struct index_row *held);

/* Whether --once may add files to the selection of this open copy: an earlier
 * --once made it, or it was only a look at single files. */
bool follow_once_may_widen(const struct follow_rule *r,
                           const struct index_row *copy);

/* Returns the changes to the selection (selection.h) for the download of a
 * folder, or NULL; selection_clear(). `held` is the copy to update, or NULL. */
struct file_selection *follow_once_selection(const struct follow_item *i,
                                             const struct index_row *held);

/* Call when `row`, a copy of the item, has changed. Notes which files the
 * command waits for (transfer_promise.h). */
void follow_once_note_selection(struct follow_item *i,
                                const struct index_row *row);

/* Delete what is stored about the selections of copies that were removed. */
void follow_once_delete_unused(struct core *c);

#endif /* P2P_ENGINE_FOLLOW_ONCE_H */
