/* SPDX-License-Identifier: MIT */
/* detail_panes: the parts of the detail view. */
#ifndef P2P_TUI_DETAIL_PANES_H
#define P2P_TUI_DETAIL_PANES_H

#include <stdbool.h>
#include <stddef.h>

struct canvas;
struct main_item;
struct pane_title;
struct ui;

/* How far it is, in two rows, three when there is a reason to tell; `wide`: in
 * three with hash and place. Returns the rows. */
int detail_header_rows(const struct main_item *item, bool wide);
void detail_header(const struct ui *ui, const struct main_item *item,
                   struct canvas *c, bool wide);

/* "dev_team, shared by bob" and the day. */
void detail_origin(const struct ui *ui, const struct main_item *item, bool wide,
                   char *out, size_t size);

/* The peers; in the frame also the chosen one's address and why it is slow. */
void detail_peers_draw(struct ui *ui, int pane, struct canvas *c);
void detail_peers_describe(const struct ui *ui, int pane, struct pane_title *t);

/* Pieces on their way, and the rates of the last two minutes. */
void detail_arriving_draw(struct ui *ui, int pane, struct canvas *c);
void detail_rates_draw(struct ui *ui, int pane, struct canvas *c);

#endif /* P2P_TUI_DETAIL_PANES_H */
