/* SPDX-License-Identifier: MIT */
/* plainanswer: turns the engine's replies into sentences, for a subcommand on a
 * terminal. A table names the function for each command; commands without one
 * print their rows (plainout.h). */
#ifndef P2P_TUI_PLAINANSWER_H
#define P2P_TUI_PLAINANSWER_H

#include <stdbool.h>

#include "tui/plain/plainanswer_lists.h"

/* Call it before `c` is sent. It fetches what the sentences need and cannot be
 * asked for afterwards (who has an item that is being unpublished), and may
 * mark `c` as typed by a person. */
void plainanswer_prepare(struct plainanswer *a, struct command *c);

/* Append the sentences (prose.h) for the successful reply `e` to `c`, followed
 * by the engine's own text and notes. Returns false, having appended nothing,
 * if there are no sentences for this reply. */
bool plainanswer_success(struct plainanswer *a, const struct command *c,
                         struct event *e, struct buf *out);

/* The closing text that is printed once, after the last path of `share`; "" if
 * nothing was shared. The caller frees it. This also releases `a->shared`. */
char *plainanswer_end(struct plainanswer *a);

/* The text that confirms `quit`. The caller frees it. */
char *plainanswer_quit(const struct plainanswer *a);

/* Rewrite the text of the error reply `e` where a person needs other advice
 * than a script. `name` is the command's name. `name` and `c` may be NULL. */
void plainanswer_failure(struct plainanswer *a, const char *name,
                         const struct command *c, struct event *e);

#endif /* P2P_TUI_PLAINANSWER_H */
