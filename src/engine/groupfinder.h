/* SPDX-License-Identifier: MIT */
/* groupfinder: finds the group of an item, for a subcommand that names no
 * group.
 *
 * The query is COMMAND_LIST_MY_GROUPS with `name_as_path` set. If it has a
 * `name`, the group is that of the item of this name, or of the copy at that
 * path. Otherwise it is the group in which the path is shared. The reply has
 * the field "group", or the error P2P_EINVAL if several groups match.
 *
 * With `text`, the query only asks whether that is, or was, the name of one of
 * the user's groups. If not, the error is P2P_ENOENT.
 */
#ifndef P2P_ENGINE_GROUPFINDER_H
#define P2P_ENGINE_GROUPFINDER_H

struct command;
struct core;

void groupfinder_run(struct core *c, const struct command *command);

#endif /* P2P_ENGINE_GROUPFINDER_H */
