/* SPDX-License-Identifier: MIT */
/* pixel: how each kind of terminal shows the cells of a picture.
 *
 * With colours and UTF-8, a cell is a half block, or a shade that mixes two
 * colours; the Linux console has only shades. Without UTF-8 it is a blank on
 * one of 256 colours. Otherwise it is a character that is as dense as its
 * pixels are bright.
 *
 * Direct colours are painted over the 256, which need few enough pairs for
 * curses.
 */
#ifndef P2P_TUI_PIXEL_H
#define P2P_TUI_PIXEL_H

#include <stdint.h>

#include "tui/terminal/theme.h"

struct buf;
struct cell;
struct cells;

enum {
    PIXEL_FIRST = 16,            /* colours below it differ between terminals */
    PIXEL_PAIRS = 240 * 241 / 2, /* of the others, since color <= back */
};

struct pixel_look {
    uint32_t character;
    struct theme_look colors;
};

struct pixel_look pixel_look(const struct theme_style *style,
                             const struct cell *cell);

/* 0xRRGGBB of a colour from PIXEL_FIRST on. */
int pixel_rgb_of(int color);

/* Append what paints the picture's cells of a row in direct colours, and then
 * restores cursor and colours. */
void pixel_paint_row(struct buf *out, const struct cells *c, int y);

#endif /* P2P_TUI_PIXEL_H */
