/* SPDX-License-Identifier: MIT */
/* unpublish: the command that withdraws an item from a group's file list. While
 * the tracker is unreachable, the withdrawal is recorded locally and sent to
 * the members that can be reached. upkeep.c repeats it when the tracker lists
 * the item again. */
#ifndef P2P_ENGINE_UNPUBLISH_H
#define P2P_ENGINE_UNPUBLISH_H

struct command;
struct core;

void unpublish_run(struct core *c, const struct command *command);

#endif /* P2P_ENGINE_UNPUBLISH_H */
