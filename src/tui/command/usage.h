/* SPDX-License-Identifier: MIT */
/* usage: help texts for the commands: a short overview, the meaning of each
 * option, and an example of each command. */
#ifndef P2P_TUI_USAGE_H
#define P2P_TUI_USAGE_H

#include <stdbool.h>

struct action;

struct usage_summary {
    const char *usage;
    const char *effect; /* untranslated; marked with N_() */
};

/* The short help of the shell and of the TUI, ended by a NULL `usage`. Both
 * have room for 17 rows at 80x24. */
extern const struct usage_summary usage_common[];

/* Whether `help all` lists the command `a` before the advanced ones. */
bool usage_is_everyday(const struct action *a);

/* The translated description of this option of the command `a`, or NULL if
 * there is none. */
const char *usage_option(const struct action *a, const char *option);

/* Example arguments for the command `a`, each preceded by a space. The caller
 * frees the result. */
char *usage_example(const struct action *a);

#endif /* P2P_TUI_USAGE_H */
