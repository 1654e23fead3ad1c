/* SPDX-License-Identifier: MIT */
/* item_draw: one file where there is little room, or little known of it. */
#ifndef P2P_TUI_ITEM_DRAW_H
#define P2P_TUI_ITEM_DRAW_H

#include <stdbool.h>

struct canvas;
struct main_item;
struct ui;

/* Its tracker is away, and no holder was found without it. */
bool item_has_unknown_holders(const struct ui *ui,
                              const struct main_item *item);

/* What can be said of a file whose pieces are not known here, from row `y`. */
void item_draw_about(const struct ui *ui, const struct main_item *item,
                     struct canvas *c, int y);

/* A bar and a line. */
void item_draw_small(const struct main_item *item, struct canvas *c);

/* The same below the list that has the focus, or its name. */
void item_draw_micro(struct ui *ui, const struct main_item *item,
                     struct canvas *c);

/* A word and a percent; NULL is allowed. */
void item_draw_tiny(const struct main_item *item, struct canvas *c);

#endif /* P2P_TUI_ITEM_DRAW_H */
