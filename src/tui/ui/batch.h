/* SPDX-License-Identifier: MIT */
/* batch: one action on many files. Its commands go to the engine a few at a
 * time, and one notice sums up their answers.
 */
#ifndef P2P_TUI_BATCH_H
#define P2P_TUI_BATCH_H

#include <stdbool.h>
#include <stddef.h>

struct command;
struct event;
struct ui;

enum {
    BATCH_FROM = 10,    /* files; fewer are answered one by one */
    BATCH_WINDOW = 256, /* commands under way */
    BATCH_NAMES = 2000, /* in one COMMAND_MANY */
};

/* Takes the commands, which are of one kind, not the array. */
void batch_send(struct ui *ui, struct command *const *c, size_t count);

/* Good news about a file whose command is under way: the summary says it. */
bool batch_covers(const struct ui *ui, const struct event *notice);

/* The next command that was not sent yet, for the caller; NULL: none. */
struct command *batch_take(struct ui *ui);
void batch_free_all(struct ui *ui);

#endif /* P2P_TUI_BATCH_H */
