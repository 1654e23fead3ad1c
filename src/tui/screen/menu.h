/* SPDX-License-Identifier: MIT */
/* menu: the menu bar, made of the table of actions. */
#ifndef P2P_TUI_MENU_H
#define P2P_TUI_MENU_H

#include <stdbool.h>
#include <stdint.h>

#include "tui/screen/menu_table.h"

struct canvas;
struct hit;
struct ui;

struct menu {
    bool open;
    enum action_menu which;
    const struct ui *ui;       /* says what is possible now; NULL: everything */
    struct menu_list lists[2]; /* the menu, and its open submenu */
    int level;                 /* of the list in use */
};

void menu_open(struct menu *m, enum action_menu which, const struct ui *ui);

/* The letter that a title or an entry is chosen by, folded: the one in "(X)",
 * for languages whose signs no keyboard has, or else the first. */
uint32_t menu_letter(const char *label);

/* Columns of the bar with a blank behind it, in the language of the user. */
int menu_bar_width(void);

/* The menu whose title has this letter, or ACTION_MENU_NONE. */
enum action_menu menu_of_letter(int key);

/* Returns the action to run; NULL for none (yet). */
const struct action *menu_key(struct menu *m, int key);

/* Point at the entry that was clicked; false if it is no longer shown. */
bool menu_choose(struct menu *m, const struct hit *hit);

/* The entry that the menu points at. */
const struct menu_item *menu_entry(const struct menu *m);

/* The labels in the submenu that it points at; for free(). */
char *menu_contents(const struct menu *m);

/* The open menu, below the titles of all, or as a page of its own on small
 * screens. */
void menu_draw(struct menu *m, struct canvas *c);

#endif /* P2P_TUI_MENU_H */
