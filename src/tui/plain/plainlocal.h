/* SPDX-License-Identifier: MIT */
/* plainlocal: the commands that the front end without a screen carries out
 * itself, such as help, set and quit. */
#ifndef P2P_TUI_PLAINLOCAL_H
#define P2P_TUI_PLAINLOCAL_H

#include <stdbool.h>

struct lineparse;
struct plain;

void plainlocal_run(struct plain *p, const struct lineparse *line);

/* "help WORD", where `word` may be NULL. */
void plainlocal_explain(struct plain *p, const char *word, bool is_subcommand);

#endif /* P2P_TUI_PLAINLOCAL_H */
