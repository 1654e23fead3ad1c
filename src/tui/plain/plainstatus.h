/* SPDX-License-Identifier: MIT */
/* plainstatus: the answer to `status` without a screen, and without an engine.
 */
#ifndef P2P_TUI_PLAINSTATUS_H
#define P2P_TUI_PLAINSTATUS_H

#include <stdbool.h>

struct buf;
struct command;
struct event;
struct options;
struct rows;
struct subcommand;

enum { PLAINSTATUS_PROBLEM = 8 /* the exit status */ };

/* Is `status` all that is asked? Then no engine is started, which could keep a
 * starting one out. `s` may be NULL. */
bool plainstatus_is_alone(const struct options *o, const struct subcommand *s);

/* The answer from the list that the last engine has stored. */
struct event *plainstatus_recall(const struct options *o,
                                 const struct command *c);

/* Leave only the entries that --alive asks about. */
void plainstatus_keep_alive(struct event *e);

/* The first line on a terminal, for a running engine. free() */
char *plainstatus_headline(const struct rows *list);

void plainstatus_print(struct buf *out, const struct event *e);
void plainstatus_print_metrics(struct buf *out, const struct event *e);

#endif /* P2P_TUI_PLAINSTATUS_H */
