/* SPDX-License-Identifier: MIT */
/* unpublish: the command. Without the tracker the withdrawal is noted here and
 * told to neighbours, and upkeep.c repeats it when the tracker lists the item.
 */
#ifndef P2P_ENGINE_UNPUBLISH_H
#define P2P_ENGINE_UNPUBLISH_H

struct command;
struct core;

void unpublish_run(struct core *c, const struct command *command);

#endif /* P2P_ENGINE_UNPUBLISH_H */
