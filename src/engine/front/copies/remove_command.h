/* SPDX-License-Identifier: MIT */
/* remove_command: the command `remove`. It first moves the copy to the trash,
 * and only then asks the other computers for that version, as `wait` does
 * (copywait.h). If one confirms it, the files expire with `undo`; otherwise
 * they stay as a last copy.
 *
 * A computer that asks can no longer confirm. So if all members remove an item
 * at the same time, the last one to ask gets no confirmation. */
#ifndef P2P_ENGINE_REMOVE_COMMAND_H
#define P2P_ENGINE_REMOVE_COMMAND_H

#include <jansson.h>
#include <stdbool.h>

struct command;
struct core;

void remove_command_run(struct core *c, const struct command *command);

/* Handle a copy.confirmed (borrowed), if it answers a removal's question. */
void remove_command_confirmed(struct core *c, json_t *answer);

/* Whether a member's copy.asked comes from this command, and not from `wait`.
 */
bool remove_command_has_asked(json_t *question);

#endif /* P2P_ENGINE_REMOVE_COMMAND_H */
