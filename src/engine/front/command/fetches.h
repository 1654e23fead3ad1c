/* SPDX-License-Identifier: MIT */
/* fetches: shows and controls the commands that fetch files from other members
 * without a transfer.
 *
 * These are `revert`, `get --version`, `take_additions`, the repair of an
 * original and `look`. The code that lists, pauses and removes transfers does
 * not see them, so the engine also calls the functions here. They find the
 * running commands by the fields `item` and `glimpse` of struct task, and keep
 * no state.
 */
#ifndef P2P_ENGINE_FETCHES_H
#define P2P_ENGINE_FETCHES_H

#include "engine/core/state/task.h"

/* Pass a group's new membership to the running fetches. */
void fetches_set_membership(struct core *c, struct membership *m);

/* The version `hash` was withdrawn: end the tasks that need its item. Call this
 * before the catalog drops the version. */
void fetches_note_withdrawal(struct core *c, const char *group,
                             const char *hash);

/* A group's file list has changed: end the tasks that a newer version of their
 * item makes obsolete. */
void fetches_check_versions(struct core *c);

/* End the tasks of the item that a `remove` or `forget` names. Returns true if
 * the item had only a fetch, and neither a copy nor a pending download, so that
 * the caller need only reply. */
bool fetches_remove(struct core *c, const struct command *command);

/* Handle a pause or stop of an item that is being fetched. From a TUI this
 * cancels the fetch; other front ends are warned that it continues. Returns
 * true if the command has been answered, because the item has no copy here. */
bool fetches_pause(struct core *c, const struct command *command);

/* For each fetch, add a row to the Transfers view, or a note to the list of
 * `status`. */
void fetches_add_transfers(struct core *c, struct rows *rows);
void fetches_add_status(struct core *c, struct rows *list);

/* Answer `why` and return true if its item is being fetched. Returns false if
 * it is not, or if the item also has an unfinished download. */
bool fetches_answer_why(struct core *c, const struct command *command);

#endif /* P2P_ENGINE_FETCHES_H */
