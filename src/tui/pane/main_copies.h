/* SPDX-License-Identifier: MIT */
/* main_copies: who has a file, and the cell Copies of the file list. */
#ifndef P2P_TUI_MAIN_COPIES_H
#define P2P_TUI_MAIN_COPIES_H

#include <stdbool.h>

struct main_item;
struct spot;
struct ui;

/* Whether a member is known to have all of `item`, which must have a file's
 * row. For the user, only this computer counts. */
bool main_copies_has(const struct ui *ui, const struct main_item *item,
                     const char *user);

/* The columns that an item's number needs; 0 if it has no copy. */
int main_copies_width(const struct ui *ui, const struct main_item *item);

void main_copies_draw(const struct spot *s, const struct main_item *item);

#endif /* P2P_TUI_MAIN_COPIES_H */
