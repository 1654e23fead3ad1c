/* SPDX-License-Identifier: MIT */
/* typed_command: a command typed on the first page. Its first letter may be a
 * key there: "share x" would open "Start a group" and name it "hare x".
 */
#ifndef P2P_TUI_TYPED_COMMAND_H
#define P2P_TUI_TYPED_COMMAND_H

#include <stdbool.h>
#include <stddef.h>

struct dialog;
struct page;
struct prompt;
struct ui;

enum { TYPED_COMMAND_MAX = 32 };

struct typed_command {
    const struct dialog *first;   /* the page on which the word began */
    char word[TYPED_COMMAND_MAX]; /* typed since */
    size_t length;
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

/* If `line` is create_user or login and a tracker is known, close the first
 * page `p` and put the line into the prompt. A user who leaves out the colon
 * here will do so for the next commands, whose letters must not act as keys. */
bool typed_command_begin(struct typed_command *t, struct page *p,
                         struct prompt *prompt, const char *line);

/* If `p` shows the five numbers after join_group, and such a user begins the
 * next command with `text`, close it and put that into the prompt. */
bool typed_command_resume(const struct typed_command *t, struct page *p,
                          struct prompt *prompt, const char *text);

#endif /* P2P_TUI_TYPED_COMMAND_H */
