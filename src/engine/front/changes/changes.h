/* SPDX-License-Identifier: MIT */
/* changes: the command `changes`, which shows how an item on disk differs from
 * the version that this computer has, and how that version differs from the
 * newest.
 *
 * This module also counts the new, changed and removed files of the user's
 * originals for the file list: before `list_files` answers a script, and
 * periodically while a TUI shows the group. A folder without a watch is also
 * counted after each of its checks (path_monitor.h).
 */
#ifndef P2P_ENGINE_CHANGES_H
#define P2P_ENGINE_CHANGES_H

#include "msgq/rows.h"

struct command;
struct core;
struct manifest;

/* The state is stored in c->mirrors, which must exist from changes_open() to
 * changes_close(). */
void changes_open(struct core *c);
void changes_stop(struct core *c); /* cancels the running counts */
void changes_close(struct core *c);

void changes_command(struct core *c, const struct command *command);
/* The command `list_files`. Unless a TUI asks, it first waits briefly for fresh
 * counts. */
void changes_list_files(struct core *c, const struct command *command);

/* Append to `rows` (ROWS_CHANGES) a row for each difference between two
 * manifests. Any thread. */
void changes_add_difference(struct rows *rows, enum change_source source,
                            const struct manifest *old,
                            const struct manifest *new);

#endif /* P2P_ENGINE_CHANGES_H */
