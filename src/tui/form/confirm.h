/* SPDX-License-Identifier: MIT */
/* confirm: questions before what cannot be taken back. The safe button has the
 * focus, what was typed ahead does nothing, and consequences are said in
 * numbers.
 */
#ifndef P2P_TUI_CONFIRM_H
#define P2P_TUI_CONFIRM_H

#include <stdbool.h>
#include <stddef.h>

struct command;
struct dialog;
struct ui;

enum { CONFIRM_YES = 1, CONFIRM_NO = 2 };

/* A question with one text. Takes the command and the strings but those of the
 * buttons, and sends it when the answer is yes. */
void confirm(struct ui *ui, struct command *c, char *title, char *text,
             const char *yes, const char *no);

/* One that has more: parts are added between these two. Takes the title and
 * the commands, not the array. */
struct dialog *confirm_new(char *title, struct command *const *c, size_t count);
void confirm_open(struct ui *ui, struct dialog *d, const char *yes,
                  const char *no);

/* The names of several files, or some of them. */
void confirm_add_names(const struct ui *ui, struct dialog *d,
                       struct command *const *c, size_t count, int indent);

/* The n-th command that waits for the answer; NULL after the last. */
struct command *confirm_command(const struct dialog *d, size_t n);

/* Its dialog_button_cb, for those that look at more before. */
bool confirm_answer(struct ui *ui, struct dialog *d, int button);

#endif /* P2P_TUI_CONFIRM_H */
