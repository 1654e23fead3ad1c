/* SPDX-License-Identifier: MIT */
/* transfers_panes: how the lists of the transfers view are drawn. */
#ifndef P2P_TUI_TRANSFERS_PANES_H
#define P2P_TUI_TRANSFERS_PANES_H

#include <stdbool.h>

struct canvas;
struct pane_title;
struct row_transfer;
struct ui;

enum transfers_pane {
    TRANSFERS_DOWNLOADS,
    TRANSFERS_SHARING,
    TRANSFERS_TAKERS,
    TRANSFERS_PANES
};

void transfers_draw(struct ui *ui, int pane, struct canvas *c);
void transfers_describe(const struct ui *ui, int pane, struct pane_title *t);

/* What needs the user first, what needs nothing last. */
int transfers_rank(const struct row_transfer *t);

/* Is all of it here? */
bool transfers_is_done(const struct row_transfer *t);

#endif /* P2P_TUI_TRANSFERS_PANES_H */
