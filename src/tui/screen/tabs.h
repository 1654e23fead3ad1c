/* SPDX-License-Identifier: MIT */
/* tabs: the first row: the way to the menus, the six views, and who I am. */
#ifndef P2P_TUI_TABS_H
#define P2P_TUI_TABS_H

struct canvas;
struct ui;

void tabs_draw(const struct ui *ui, struct canvas *c);

#endif /* P2P_TUI_TABS_H */
