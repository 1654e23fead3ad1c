/* SPDX-License-Identifier: MIT */
/* menu_table: the order of the entries of each menu, and its submenus. An
 * action of a menu that the table does not name is listed in the row that
 * takes the rest, which most menus call "More".
 */
#ifndef P2P_TUI_MENU_TABLE_H
#define P2P_TUI_MENU_TABLE_H

#include <stdbool.h>

#include "tui/command/action.h"

struct menu_row; /* Opaque; defined in menu_table.c. */
struct ui;

enum { MENU_ENTRIES = 12 /* of a menu or submenu at most */ };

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
    int entry, top; /* the chosen item, and the first row shown */
};

/* The entries of a menu, or of its `submenu`, that can be used now. A menu in
 * which nothing can be used lists everything, to show the reasons. Without `ui`
 * all entries are listed. Returns their number, which may exceed `out`. */
int menu_table_list(enum action_menu menu, const struct menu_row *submenu,
                    const struct ui *ui, struct menu_list *out);

#endif /* P2P_TUI_MENU_TABLE_H */
