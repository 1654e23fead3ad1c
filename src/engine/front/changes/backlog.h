/* SPDX-License-Identifier: MIT */
/* backlog: local changes that are on disk but not published yet. Watches and
 * served directories report them (struct backlog_state). The file list and the
 * commands `changes` and `wait` show them. */
#ifndef P2P_ENGINE_BACKLOG_H
#define P2P_ENGINE_BACKLOG_H

#include <stdbool.h>
#include <stdint.h>

struct catalog_file;
struct command;
struct core;
struct index_row;
struct row_file;
struct rows;

/* Set `held_back`, `cause` and `reason` in the file list row of `f`, and the
 * fields of additionscmd_fill_row(). */
void backlog_fill_row(struct core *c, const struct catalog_file *f,
                      struct row_file *out);

/* In `changes` (ROWS_CHANGES), mark the files whose publication is postponed,
 * for example because they are in use, and warn `request` of them. Does nothing
 * if `row` is NULL. */
void backlog_mark_changes(struct core *c, const struct index_row *row,
                          uint64_t request, struct rows *changes);

/* The command `wait`. It flushes the watches and served directories, and fails
 * if the folder has unpublished entries that count (unshared.h). Then it waits
 * for enough copies (copywait.h), and checks the folder once more. */
void backlog_wait(struct core *c, const struct command *command);

/* Whether `row` belongs to a watch or a served directory that has neither ended
 * nor stopped. The flags of the row outlast both. */
bool backlog_is_auto_shared(const struct core *c, const struct index_row *row);

#endif /* P2P_ENGINE_BACKLOG_H */
