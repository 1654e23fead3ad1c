/* SPDX-License-Identifier: MIT */
/* usage: what the options of the commands mean, and an example of each command.
 */
#ifndef P2P_TUI_USAGE_H
#define P2P_TUI_USAGE_H

struct action;

struct usage_summary {
    const char *usage;
    const char *effect; /* N_() */
};

/* The short help of the shell and of the TUI. A NULL `usage` ends it. Both have
 * room for 17 rows at 80x24. */
extern const struct usage_summary usage_common[];

/* Translated; NULL when the table lacks it. */
const char *usage_option(const struct action *a, const char *option);

/* The words after the command's name, each after a blank; free(). */
char *usage_example(const struct action *a);

#endif /* P2P_TUI_USAGE_H */
