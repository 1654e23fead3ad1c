/* SPDX-License-Identifier: MIT */
/* plainlocal: the commands that the command-line front end (plain.h) carries
 * out itself instead of passing them to the engine, such as help, set and
 * quit. */
#ifndef P2P_TUI_PLAINLOCAL_H
#define P2P_TUI_PLAINLOCAL_H

#include <stdbool.h>

struct lineparse;
struct plain;

/* Run a command of kind ACTION_LOCAL and print its result. Commands that need
 * the TUI fail with P2P_EUSAGE. */
void plainlocal_run(struct plain *p, const struct lineparse *line);

/* Print the answer to "help WORD"; `word` may be NULL. `is_subcommand`: it was
 * typed in a shell, as "p2ptui help". */
void plainlocal_explain(struct plain *p, const char *word, bool is_subcommand);

#endif /* P2P_TUI_PLAINLOCAL_H */
