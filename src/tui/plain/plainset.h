/* SPDX-License-Identifier: MIT */
/* plainset: the commands without a screen that show and change settings. */
#ifndef P2P_TUI_PLAINSET_H
#define P2P_TUI_PLAINSET_H

#include <stdbool.h>

struct buf;
struct event;
struct lineparse;
struct link;
struct options;
struct subcommand;

/* Whether this run only asks for help, quits or changes a setting. It needs no
 * engine of its own then, and a wrong line in p2ptui.conf does not stop it. */
bool plainset_needs_no_settings(const struct options *o,
                                const struct subcommand *s);

/* "set [KEY] [VALUE]", "unset KEY", "theme THEME". Returns the answer; without
 * --json what is shown goes to `out`. */
struct event *plainset_run(struct options *o, struct link *link,
                           const struct lineparse *line, struct buf *out);

struct event *plainset_autostart(const struct options *o, const char *word);
struct event *plainset_version(void);

#endif /* P2P_TUI_PLAINSET_H */
