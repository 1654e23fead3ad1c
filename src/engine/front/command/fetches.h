/* SPDX-License-Identifier: MIT */
/* fetches: the tasks that get files from other members, seen from outside.
 *
 * `revert`, `get --version`, `take_additions`, the repair of an original and
 * `look` fetch without a transfer, so nothing that happens to transfers reaches
 * them. The engine calls these functions instead. They find the tasks by their
 * members `item` and `glimpse` (task.h), and keep no state.
 */
#ifndef P2P_ENGINE_FETCHES_H
#define P2P_ENGINE_FETCHES_H

#include "engine/core/state/task.h"

void fetches_set_membership(struct core *c, struct membership *m);

/* The version `hash` is withdrawn. Call this before the catalog drops it. */
void fetches_note_withdrawal(struct core *c, const char *group,
                             const char *hash);

/* A list of files has changed: stop what a newer version makes obsolete. */
void fetches_check_versions(struct core *c);

/* Stop the tasks of the item that a `remove` or `forget` names. Returns true if
 * the item has no copy here, so that nothing else is left to do. */
bool fetches_remove(struct core *c, const struct command *command);

/* On the screen, "Pause" and "Stop" of a fetch's row end that fetch; a shell
 * is warned that it goes on. Returns true if the command is answered, because
 * the item has no copy here. */
bool fetches_pause(struct core *c, const struct command *command);

/* Add a row for the Transfers view, or a note of `status`, for each fetch. */
void fetches_add_transfers(struct core *c, struct rows *rows);
void fetches_add_status(struct core *c, struct rows *list);

/* Answer `why` if a task fetches for that item; else return false. */
bool fetches_answer_why(struct core *c, const struct command *command);

#endif /* P2P_ENGINE_FETCHES_H */
