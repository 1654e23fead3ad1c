/* SPDX-License-Identifier: MIT */
/* menu_table: the order of the entries of each menu, and its submenus. An
 * action that belongs to a menu but is not named in the table goes into that
 * menu's catch-all row, which is usually the submenu "More". */
#ifndef P2P_TUI_MENU_TABLE_H
#define P2P_TUI_MENU_TABLE_H

#include <stdbool.h>

#include "tui/command/action.h"

struct menu_row; /* Opaque; defined in menu_table.c. */
struct ui;

enum { MENU_ENTRIES = 12 /* most entries of a menu or submenu */ };

/* An action or a submenu. */
struct menu_item {
    const char *label; /* translated */
    const struct action *action;
    const struct menu_row *submenu;
    bool separator; /* a line above it */
};

struct menu_list {
    struct menu_item items[MENU_ENTRIES];
    int count;
    int entry, top; /* the selected item, and the first row shown */
};

/* Fill `out` with the entries of `menu`, or of `submenu` if that is not NULL,
 * that can be used now. If none can, all are listed, so that the user can see
 * why. If `ui` is NULL, all are listed too. Returns the number of entries;
 * `out` holds only the first MENU_ENTRIES. */
int menu_table_list(enum action_menu menu, const struct menu_row *submenu,
                    const struct ui *ui, struct menu_list *out);

#endif /* P2P_TUI_MENU_TABLE_H */
