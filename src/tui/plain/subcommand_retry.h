/* SPDX-License-Identifier: MIT */
/* subcommand_retry: retries a refused subcommand with reinterpreted arguments.
 *
 *   ls WORD            WORD is no group, so it may be a folder
 *   copies WORD        WORD is no group, so it may be an item
 *   get A B... DIR/    A is no group, so it is the first item
 *   get ITEM           it has hidden names, and a person is there to ask
 *   get AUTHOR/ITEM    its name is taken, so on a terminal it gets another
 *
 * So a command that works as it stands keeps its meaning and its speed.
 */
#ifndef P2P_TUI_SUBCOMMAND_RETRY_H
#define P2P_TUI_SUBCOMMAND_RETRY_H

#include <stdbool.h>

struct event;
struct plainwrite;
struct subcommand;

/* Returns true if the command in `s` has changed, and is to be sent again.
 * Otherwise `reply` stands, perhaps in other words. `directory` is where
 * downloads go. Input on `signals` ends a question, and is left there. */
bool subcommand_retry_refused(struct subcommand *s, struct event *reply,
                              struct plainwrite *out, const char *directory,
                              int signals);

#endif /* P2P_TUI_SUBCOMMAND_RETRY_H */
