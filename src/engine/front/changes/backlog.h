/* SPDX-License-Identifier: MIT */
/* backlog: what this computer has on its disk and has not published. Watches
 * and served directories report it (struct backlog_state), and rows, `changes`
 * and `wait` show it.
 *
 *   wait: flush the watches and served directories --> compare the original
 *   with its version --> warn of the rest --> count copies (copywait.h)
 */
#ifndef P2P_ENGINE_BACKLOG_H
#define P2P_ENGINE_BACKLOG_H

#include <stdint.h>

struct catalog_file;
struct command;
struct core;
struct index_row;
struct row_file;
struct rows;

/* Sets `held_back`, `cause` and `reason`. */
void backlog_fill_row(struct core *c, const struct catalog_file *f,
                      struct row_file *out);

/* Marks the ROWS_CHANGES that are held back, and warns. `row` may be NULL. */
void backlog_mark_changes(struct core *c, const struct index_row *row,
                          uint64_t request, struct rows *changes);

void backlog_wait(struct core *c, const struct command *command);

#endif /* P2P_ENGINE_BACKLOG_H */
