/* SPDX-License-Identifier: MIT */
/* pixel: chooses the character and colours that show one cell of a picture,
 * which is two pixels, on each kind of terminal.
 *
 * With colours and UTF-8, a cell is a half block, or a shade character that
 * mixes two colours; the Linux console has only shades. Without UTF-8 but with
 * 256 colours, it is a coloured space. Otherwise it is an ASCII character whose
 * density stands for the brightness.
 *
 * Curses has too few colour pairs for direct (24-bit) colours. So it draws the
 * picture from the palette, and pixel_paint_row() paints over that.
 */
#ifndef P2P_TUI_PIXEL_H
#define P2P_TUI_PIXEL_H

#include <stdint.h>

#include "tui/terminal/theme.h"

struct buf;
struct cell;
struct cells;

enum {
    PIXEL_FIRST = 16, /* colours below it differ between terminals */
    /* Colour pairs needed for the other 240 colours. The foreground's number
     * never exceeds the background's, which halves the count. */
    PIXEL_PAIRS = 240 * 241 / 2,
};

struct pixel_look {
    uint32_t character;
    struct theme_look colors;
};

/* How to draw the picture cell `cell` on a terminal with this style. */
struct pixel_look pixel_look(const struct theme_style *style,
                             const struct cell *cell);

/* The 0xRRGGBB value of an xterm palette colour from PIXEL_FIRST on. */
int pixel_rgb_of(int color);

/* Append the escape sequences that paint the picture cells of row `y` in direct
 * colours, and then restore cursor and colours. */
void pixel_paint_row(struct buf *out, const struct cells *c, int y);

#endif /* P2P_TUI_PIXEL_H */
