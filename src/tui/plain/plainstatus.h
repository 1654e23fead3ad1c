/* SPDX-License-Identifier: MIT */
/* plainstatus: prints the answer to `status` on the command line, and builds
 * that answer from stored data when no engine runs. */
#ifndef P2P_TUI_PLAINSTATUS_H
#define P2P_TUI_PLAINSTATUS_H

#include <stdbool.h>

struct buf;
struct command;
struct event;
struct options;
struct rows;
struct subcommand;

enum { PLAINSTATUS_PROBLEM = 8 /* exit status if there is a problem */ };

/* Whether this run has no command other than `status`. Such a run starts no
 * engine, since that could lock out another engine that is just starting. `s`
 * may be NULL. */
bool plainstatus_is_alone(const struct options *o, const struct subcommand *s);

/* Build the reply to the `status` command `c` from the list that the last
 * engine stored, headed by an entry that p2ptui is not running. Release it with
 * event_free(). */
struct event *plainstatus_recall(const struct options *o,
                                 const struct command *c);

/* Keep only the entries that --alive asks about: p2ptui is not running, or the
 * tracker that it hosts has a fault. */
void plainstatus_keep_alive(struct event *e);

/* The first line of `status` on a terminal while an engine runs, such as "All
 * is well." The caller frees it. */
char *plainstatus_headline(const struct rows *list);

/* Append the reply's text and its entries, each with its suggested command. */
void plainstatus_print(struct buf *out, const struct event *e);
/* Append the numbers of problems and notes by kind, as Prometheus gauges. */
void plainstatus_print_metrics(struct buf *out, const struct event *e);

/* Add a problem to `list` for each unknown key in the settings files. The
 * engine cannot, since it reads no such file. */
void plainstatus_add_unknown_keys(const struct options *o, struct rows *list);

#endif /* P2P_TUI_PLAINSTATUS_H */
