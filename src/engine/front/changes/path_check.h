/* SPDX-License-Identifier: MIT */
/* path_check: the first step of `share` and `serve`. It refuses a path that is
 * ignored or secret, unless the group has an item from that path already.
 *
 * The refusal has the field "private", a sentence with the cause. A front end
 * that can ask its user shows it, and repeats the command with
 * COMMAND_OPTION_FORCE. If a shell names several paths, a private one only gets
 * a warning.
 */
#ifndef P2P_ENGINE_PATH_CHECK_H
#define P2P_ENGINE_PATH_CHECK_H

struct command;
struct core;

void path_check_run(struct core *c, const struct command *command);

#endif /* P2P_ENGINE_PATH_CHECK_H */
