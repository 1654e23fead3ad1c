/* SPDX-License-Identifier: MIT */
/* statusline: the two rows at the bottom. */
#ifndef P2P_TUI_STATUSLINE_H
#define P2P_TUI_STATUSLINE_H

#include <stdbool.h>
#include <stddef.h>

#include "tui/screen/menu.h"

struct canvas;
struct ui;

/* The notice at the left, the rates at the right. */
void statusline_draw(const struct ui *ui, struct canvas *c, int y);

/* The same place for what a dialog says. */
void statusline_say(struct canvas *c, int y, enum notice_level level,
                    const char *text);

/* Rows above its own that a long notice or the problem of a dialog needs. */
int statusline_extra_rows(const struct ui *ui, const struct canvas *c);

/* What went wrong in a dialog, from `above` rows higher on. True: it takes the
 * line of keys as well. */
bool statusline_problem(struct canvas *c, int y, int above, const char *text);

/* What a menu entry does and its command, or why it cannot be used; true when
 * that took the row below too. */
bool statusline_entry(struct canvas *c, int y, const struct action *a,
                      const char *why_not);

/* The line of keys: what is possible here and now. `fkeys`: name the function
 * key where there is one. Those at the right go first when there is no room, "m
 * Menu" and "? Help" never. */
void statusline_keys(const struct ui *ui, struct canvas *c, int y, bool fkeys);

/* "Key What  Key What": whole pairs, as many as fit. */
void statusline_hint(struct canvas *c, int y, const char *hint);

/* The line of its own that model_problem() has until its cause ends. */
void statusline_standing(const struct ui *ui, struct canvas *c, int y);

#endif /* P2P_TUI_STATUSLINE_H */
