/* SPDX-License-Identifier: MIT */
/* undo: brings back what was removed, and deletes it for good when its ten
 * minutes are over (removal.h), also what earlier runs removed.
 */
#ifndef P2P_ENGINE_UNDO_H
#define P2P_ENGINE_UNDO_H

struct command;
struct core;
struct index_row;
struct undo;

struct undo *undo_new(struct core *c);
void undo_free(struct undo *u); /* NULL is allowed */

/* This copy is being removed: its time runs from now on. */
void undo_soon(struct undo *u, const struct index_row *row);

/* COMMAND_UNDO */
void undo_command(struct core *c, const struct command *command);

#endif /* P2P_ENGINE_UNDO_H */
