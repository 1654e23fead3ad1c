/* SPDX-License-Identifier: MIT */
/* follow_copies: the copies that a new rule finds, and whose files differ from
 * what its command suggests: partial copies, and originals under a selection.
 */
#ifndef P2P_ENGINE_FOLLOW_COPIES_H
#define P2P_ENGINE_FOLLOW_COPIES_H

struct command;
struct follow_rule;

/* Warns `command` of each such copy. With COMMAND_OPTION_ALL, which only the
 * TUI's form sets, partial copies get all files instead, if --max allows. */
void follow_copies_check(struct follow_rule *r, const struct command *command);

#endif /* P2P_ENGINE_FOLLOW_COPIES_H */
