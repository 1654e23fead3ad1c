/* SPDX-License-Identifier: MIT */
/* groups_panes: the panes of the groups view, each drawn into what it gets. */
#ifndef P2P_TUI_GROUPS_PANES_H
#define P2P_TUI_GROUPS_PANES_H

struct canvas;
struct ui;

void groups_all_draw(struct ui *ui, int pane, struct canvas *c);
void groups_requests_draw(struct ui *ui, int pane, struct canvas *c);
void groups_members_draw(struct ui *ui, int pane, struct canvas *c);
void groups_history_draw(struct ui *ui, int pane, struct canvas *c);

/* Owner, members, files, age and key of the chosen group. */
void groups_about_draw(struct ui *ui, int pane, struct canvas *c);

#endif /* P2P_TUI_GROUPS_PANES_H */
