/* SPDX-License-Identifier: MIT */
/* groupfinder: finds the group of an item, for a subcommand that names none.
 *
 * The query is COMMAND_LIST_MY_GROUPS with `name_as_path` set. With a `name` it
 * looks for that item, or for a copy at that path; without, for the group in
 * which the path is shared. The reply has the field "group". It fails with
 * P2P_EINVAL if several groups match.
 */
#ifndef P2P_ENGINE_GROUPFINDER_H
#define P2P_ENGINE_GROUPFINDER_H

struct command;
struct core;

void groupfinder_run(struct core *c, const struct command *command);

#endif /* P2P_ENGINE_GROUPFINDER_H */
