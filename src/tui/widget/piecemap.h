/* SPDX-License-Identifier: MIT */
/* piecemap: the map of an item's pieces in a rectangle, with a cursor, zoom
 * and four ways to look at it. One for every place where pieces are shown.
 */
#ifndef P2P_TUI_PIECEMAP_H
#define P2P_TUI_PIECEMAP_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "tui/widget/grid.h"

struct canvas;
struct event_pieces;

enum { PIECEMAP_ZOOMS = 12 /* one into the other; a million needs six */ };

struct piecemap {
    enum grid_kind kind;
    uint32_t cursor; /* a piece; its cell is the chosen one */
    bool has_moved;  /* the cursor, since it was put at the start */
    struct {
        uint32_t first, count; /* pieces */
    } zooms[PIECEMAP_ZOOMS];
    int depth;               /* of zooms in use; 0: the whole item is shown */
    struct grid_style style; /* for the next drawing */
    bool is_played, player_waits; /* likewise, as in struct row_transfer */
    uint32_t played_piece;
    /* As drawn last. */
    bool has_reused, has_unknown, has_bad, has_unheld;
    uint32_t pieces, first, count; /* of the item; shown */
    uint32_t cells, columns;       /* cells in a row */
    int pitch;                     /* from one tile to the next, in columns */
    int row_pitch;                 /* the same downwards, in half rows */
    int gutter;
};

/* Another item: the whole of it, cursor at the start; the kind stays. */
void piecemap_reset(struct piecemap *m);

/* Draw the map of `p` with the numbers of pieces in the first `gutter` columns
 * (0: without). `list` is what clicks name. */
void piecemap_draw(struct piecemap *m, const struct event_pieces *p,
                   struct canvas *c, int gutter, bool focused, int list);

/* Arrows, h j k l, Home, End, g, G; false for other keys. */
bool piecemap_key(struct piecemap *m, int key);
void piecemap_click(struct piecemap *m, int row, int column);

/* Show the row of the cursor in the whole map, or what was shown before. False
 * when there is nothing (more) to see. */
bool piecemap_zoom_in(struct piecemap *m);
bool piecemap_zoom_out(struct piecemap *m);

/* The next kind, or the one with this word ("state", "copies", ...). */
void piecemap_turn(struct piecemap *m);
bool piecemap_choose(struct piecemap *m, const char *word);
const char *piecemap_word(int n); /* NULL after the last */

/* "State", "Copies in the swarm", ... translated. */
const char *piecemap_title(const struct piecemap *m);

/* "1 cell = 4 or 5 pieces"; "pieces 1,059-1,100" in front when zoomed. */
void piecemap_scale(const struct piecemap *m, char *out, size_t size);

/* The chosen cell in a sentence; a screen reader hears it. */
void piecemap_describe(const struct piecemap *m, const struct event_pieces *p,
                       char *out, size_t size);

/* One line on the map that was drawn last, with as many entries as fit. */
void piecemap_legend(const struct piecemap *m, struct canvas *c, int x, int y);

#endif /* P2P_TUI_PIECEMAP_H */
