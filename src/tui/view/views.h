/* SPDX-License-Identifier: MIT */
/* views: which views there are, and going from one to another. */
#ifndef P2P_TUI_VIEWS_H
#define P2P_TUI_VIEWS_H

#include "tui/ui/view.h"

void views_make(struct ui *ui); /* all of them; the main view is shown */
void views_free(struct ui *ui);

/* Show this view; q and Esc lead back to the one before. */
void views_show(struct ui *ui, enum view_id id);

/* Back to where this view was opened; false in the main view. */
bool views_back(struct ui *ui);

/* By its name; false when there is none. */
bool views_show_name(struct ui *ui, const char *name);

/* The n-th name (from 0) for completion, NULL after the last. */
const char *views_name(int n);

/* What an action without arguments is about. Where the view has chosen no
 * group, it is the one chosen in the main view. */
void views_chosen(const struct ui *ui, struct selection *out);

/* The next marked thing; false after the last. `cursor` is 0 at first. */
bool views_marked(const struct ui *ui, size_t *cursor, struct selection *out);

/* Draw the one that is shown. */
void views_draw(struct ui *ui, struct canvas *c);

/* Refill the lists if the model has changed, and close a view whose item is
 * gone. Call it before drawing, and before any input or command is handled. */
void views_update(struct ui *ui);

bool views_key(struct ui *ui, int key); /* false: it means an action */

/* Show only rows with `text` in them. NULL: all; false when they were shown. */
bool views_filter(struct ui *ui, const char *text);

#endif /* P2P_TUI_VIEWS_H */
