/* SPDX-License-Identifier: MIT */
/* follow_command: turns `follow`, or a `get` of a served directory, into a
 * rule. It finds the item in the group's list, has a worker examine the
 * directory, and starts the rule. */
#ifndef P2P_ENGINE_FOLLOW_COMMAND_H
#define P2P_ENGINE_FOLLOW_COMMAND_H

struct command;
struct core;

void follow_command_run(struct core *c, const struct command *command);

/* Run a `get` of a served directory, as served_subtree_new() describes it. The
 * files go to their served paths below the command's `path`, as with
 * `follow --once --into`, but deleted files are restored. If the command has
 * `names`, only those items are fetched. A screen's request is stored until
 * its files have arrived (follow_accepted.h). */
void follow_command_get_directory(struct core *c, const struct command *command,
                                  const char *prefix, const char *path);

#endif /* P2P_ENGINE_FOLLOW_COMMAND_H */
