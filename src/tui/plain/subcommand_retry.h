/* SPDX-License-Identifier: MIT */
/* subcommand_retry: retries a refused subcommand with reinterpreted arguments.
 *
 *    ls WORD            WORD is no group: try it as a folder
 *    copies WORD        WORD is no group: try it as an item
 *    get A B... DIR/    A is no group: it is the first item
 *    get ITEM           ITEM has hidden files: ask a user at a terminal
 *    get AUTHOR/ITEM    the path exists: on a terminal, choose a free name
 *
 * Since this happens only after a refusal, a command that works as typed keeps
 * its meaning and its speed.
 */
#ifndef P2P_TUI_SUBCOMMAND_RETRY_H
#define P2P_TUI_SUBCOMMAND_RETRY_H

#include <stdbool.h>

struct event;
struct plainwrite;
struct subcommand;

/* Returns true if the command in `s` has changed, and is to be sent again.
 * Otherwise the error `reply` is final, though it may have been rewritten.
 * `directory` is where downloads go. A question is abandoned when the
 * descriptor `signals` becomes readable; the signal is left unread. */
bool subcommand_retry_refused(struct subcommand *s, struct event *reply,
                              struct plainwrite *out, const char *directory,
                              int signals);

#endif /* P2P_TUI_SUBCOMMAND_RETRY_H */
