/* SPDX-License-Identifier: MIT */
/* transfers_panes: how the lists of the transfers view are drawn. */
#ifndef P2P_TUI_TRANSFERS_PANES_H
#define P2P_TUI_TRANSFERS_PANES_H

struct canvas;
struct pane_title;
struct row_taker;
struct row_transfer;
struct ui;

enum transfers_pane {
    TRANSFERS_MOVING,
    TRANSFERS_NEXT,
    TRANSFERS_DONE,
    TRANSFERS_PANES
};

/* Each transfer stands in one of them. */
enum transfers_pane transfers_pane_of(const struct row_transfer *t);

/* Of those who take it now the first by name, or NULL. */
const struct row_taker *transfers_taker(const struct ui *ui,
                                        const struct row_transfer *t);

void transfers_draw(struct ui *ui, int pane, struct canvas *c);
void transfers_describe(const struct ui *ui, int pane, struct pane_title *t);

#endif /* P2P_TUI_TRANSFERS_PANES_H */
