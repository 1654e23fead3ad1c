/* SPDX-License-Identifier: MIT */
/* typed_command: commands typed without a colon, whose letters must not act
 * as keys. On the first page "share x" would open "Start a group" and name it
 * "hare x"; after an error, the box would swallow the next command.
 */
#ifndef P2P_TUI_TYPED_COMMAND_H
#define P2P_TUI_TYPED_COMMAND_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct dialog;
struct page;
struct prompt;
struct ui;

enum { TYPED_COMMAND_MAX = 128 };

struct typed_command {
    const struct dialog *first;   /* the page on which the word began */
    char word[TYPED_COMMAND_MAX]; /* typed since */
    size_t length;
    int64_t began_ms; /* when its first letter was typed */
    bool is_fluent;   /* the second followed before a form could be read */
    bool holds_l; /* the last key, l, went to a page and may begin a command */
    bool needs_no_colon; /* until Esc, a letter opens the command line */
};

/* Turn `needs_no_colon` on or off, also for later starts. If this start names a
 * tracker on the command line, that holds only for such starts. */
void typed_command_set(struct typed_command *t, const struct ui *ui,
                       bool is_on);
void typed_command_restore(struct typed_command *t, const struct ui *ui);

bool typed_command_is_letter(int key); /* that a command may begin with */

/* Sees each key before the page. A command's name goes into the field of the
 * first page, and Enter there runs it or explains. True: the key is dealt with.
 */
bool typed_command_key(struct typed_command *t, struct ui *ui,
                       struct prompt *prompt, int key);

/* Whether the top dialog or page gives way to the next command: the user types
 * without a colon, and it asks nothing. */
bool typed_command_may_close(const struct typed_command *t,
                             const struct ui *ui);

/* Close all such boxes if `key` begins or continues a command. */
void typed_command_dismiss(struct typed_command *t, struct ui *ui,
                           struct prompt *prompt, int key);

/* Text pasted on the first page `p`. True: it was a command, and is taken. */
bool typed_command_paste(struct typed_command *t, struct page *p,
                         struct prompt *prompt, const char *text);

#endif /* P2P_TUI_TYPED_COMMAND_H */
