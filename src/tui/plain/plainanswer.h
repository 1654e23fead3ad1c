/* SPDX-License-Identifier: MIT */
/* plainanswer: answers in sentences, for a subcommand on a terminal. A table
 * names the function that words each command's answer; the other commands
 * print their rows (plainout.h). */
#ifndef P2P_TUI_PLAINANSWER_H
#define P2P_TUI_PLAINANSWER_H

#include <stdbool.h>

#include "tui/plain/plainanswer_lists.h"

/* Before `c` is sent: find out what its answer can no longer ask for. */
void plainanswer_prepare(struct plainanswer *a, struct command *c);

/* Append the sentences (prose.h) for the reply `e` to `c`, with its text.
 * False if that command has none. */
bool plainanswer_success(struct plainanswer *a, const struct command *c,
                         struct event *e, struct buf *out);

/* What is said once, after the last path of `share`; free(). It
 * releases `a`. */
char *plainanswer_end(struct plainanswer *a);

char *plainanswer_quit(const struct plainanswer *a); /* free() */

/* Reword the failure `e` of the command `name` (or NULL), where a person needs
 * other advice than a script. `c` may be NULL. */
void plainanswer_failure(struct plainanswer *a, const char *name,
                         const struct command *c, struct event *e);

#endif /* P2P_TUI_PLAINANSWER_H */
