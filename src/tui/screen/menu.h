/* SPDX-License-Identifier: MIT */
/* menu: the menu bar, made of the table of actions. */
#ifndef P2P_TUI_MENU_H
#define P2P_TUI_MENU_H

#include <stdbool.h>
#include <stdint.h>

#include "tui/command/action.h"

struct canvas;
struct ui;

enum { MENU_ENTRIES = 24 /* of the longest menu, and some */ };

struct menu {
    bool open;
    enum action_menu which;
    const struct action *entries[MENU_ENTRIES];
    int count, entry, top; /* of them */
};

void menu_open(struct menu *m, enum action_menu which);

/* The letter that a title or an entry is chosen by, folded: the one in "(X)",
 * for languages whose signs no keyboard has, or else the first. */
uint32_t menu_letter(const char *label);

/* Columns of the bar with a blank behind it, in the language of the user. */
int menu_bar_width(void);

/* The menu whose title has this letter, or ACTION_MENU_NONE. */
enum action_menu menu_of_letter(int key);

/* Returns the action to run; NULL for none (yet). */
const struct action *menu_key(struct menu *m, int key);

/* The entry that the menu points at. */
const struct action *menu_entry(const struct menu *m);

/* The open menu, below the titles of all, or as a page of its own on small
 * screens. `ui` says what is possible now; NULL: everything. */
void menu_draw(struct menu *m, struct canvas *c, const struct ui *ui);

#endif /* P2P_TUI_MENU_H */
