/* SPDX-License-Identifier: MIT */
/* footer: the status line and the hints, in rows `y` and `y` + 1, while a
 * dialog or a menu is open or an action waits for a name. */
#ifndef P2P_TUI_FOOTER_H
#define P2P_TUI_FOOTER_H

struct action;
struct canvas;
struct dialog;
struct menu;
struct ui;

void footer_draw_dialog(struct ui *ui, struct dialog *d, struct canvas *c,
                        int y);
void footer_draw_menu(const struct ui *ui, const struct menu *m,
                      struct canvas *c, int y);
void footer_draw_pending(const struct action *a, struct canvas *c, int y);

#endif /* P2P_TUI_FOOTER_H */
