/* SPDX-License-Identifier: MIT */
/* follow_copies: when a rule is created, warns of existing copies that will not
 * have the files that the user expects. A partial copy keeps its own selection,
 * and an original ignores the rule's. */
#ifndef P2P_ENGINE_FOLLOW_COPIES_H
#define P2P_ENGINE_FOLLOW_COPIES_H

struct command;
struct follow_rule;

/* Warns `command` of each such copy. A copy that selects only single files was
 * a look, and gets all files instead, if --max allows. In the TUI's form the
 * user chooses that, with COMMAND_OPTION_ALL. */
void follow_copies_check(struct follow_rule *r, const struct command *command);

/* Returns the error of --once if one of its copies has stray files
 * (selection.h), or else NULL; free(). */
char *follow_copies_find_strays(const struct follow_rule *r);

/* For `get` of a served directory: returns a message if one of its files lies
 * in "NAME (bob)", because another member has the top directory NAME; free().
 */
char *follow_copies_find_displaced(const struct follow_rule *r);

#endif /* P2P_ENGINE_FOLLOW_COPIES_H */
