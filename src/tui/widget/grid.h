/* SPDX-License-Identifier: MIT */
/* grid: the map of an item's pieces, one algorithm from 1 to millions. Pure.
 *
 * Cell i of C shows pieces [i*N/C, (i+1)*N/C): every piece is in exactly one
 * cell, and a cell says how much of its pieces is here.
 */
#ifndef P2P_TUI_GRID_H
#define P2P_TUI_GRID_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "tui/terminal/glyph.h"
#include "tui/terminal/theme.h"

struct event_pieces; /* msgq/event.h */
struct event_piece_arriving;
struct people;
struct participant;
struct rows;

enum grid_kind {
    GRID_STATE,   /* how much is here, what arrives and from whom */
    GRID_COPIES,  /* how many peers hold the rarest missing piece */
    GRID_SOURCES, /* who gave most of it */
    GRID_PERCENT, /* tens of percent: reads well in speech and braille */
    GRID_KINDS
};

struct grid_cell {
    uint32_t character; /* 0: `sign` is shown */
    enum glyph sign;
    enum theme_role role;
    int percent; /* of it is here */
};

/* What one cell stands for. */
struct grid_span {
    uint32_t first, last; /* pieces, inclusive */
    uint32_t have;
    int copies;    /* of the rarest missing piece; -1: none is missing, or
                      copies are not known */
    uint8_t giver; /* the source of most of them (event_pieces), or 0 */
};

/* How many cells are used for `count` pieces when there is room for `room`. */
uint32_t grid_cell_count(uint32_t count, uint32_t room);

/* The cell that shows a piece, or `cells` when it is outside. */
uint32_t grid_cell_of(uint32_t piece, uint32_t first, uint32_t count,
                      uint32_t cells);

/* How much a peer has of [low, high) out of `whole`, by its buckets or map. */
int grid_percent_of(const char *levels, size_t length, uint32_t low,
                    uint32_t high, uint32_t whole);

/* All blocks are here and are being checked. */
bool grid_is_checked(const struct event_piece_arriving *a);

/* Pieces of which blocks are missing and asked for. */
uint32_t grid_arriving(const struct event_pieces *p);

enum {
    GRID_SPARKS = 2, /* pieces that begin to flash with one picture */
    GRID_GLOWS = 32, /* pieces that flash at once */
    GRID_FLASH_MS = 750,
    GRID_STALE_MS = 5000, /* an older picture does not tell what just came */
};

/* The pieces that came last, in a ring. */
struct grid_glows {
    uint32_t pieces[GRID_GLOWS];
    int64_t came_ms[GRID_GLOWS];
    uint64_t count; /* of all that ever came */
};

/* Note what `now` has and `before`, of the same item, had not: of many only
 * some, evenly spread, since each costs the terminal two changes. */
void grid_note(struct grid_glows *g, const struct event_pieces *before,
               const struct event_pieces *now, int64_t now_ms);

/* What a grid shows besides the pieces, and by which means. The pointers may be
 * NULL. */
struct grid_style {
    const struct people *people;
    const struct participant *only; /* keeps the colour; the others turn grey */
    const struct grid_glows *glows;
    const struct rows *takers; /* their pieces are shown instead of ours, */
    int64_t takers_ms;         /* as of this time */
    int64_t now_ms;
    bool has_tones;    /* else shapes tell how full a cell is */
    bool has_initials; /* they tell the sender; a capital is a full cell */
};

/* A cell of which `percent` came from `sender`, who may be NULL. */
struct grid_cell grid_square(const struct grid_style *style,
                             const struct participant *sender, int percent);
struct grid_cell grid_reused_square(const struct grid_style *style);

/* Fill `cells` cells for pieces [first, first + count) of `p`; cells must not
 * be 0 nor more than count. */
void grid_build(const struct event_pieces *p, uint32_t first, uint32_t count,
                enum grid_kind kind, const struct grid_style *style,
                struct grid_cell *out, uint32_t cells);

/* Cell `index` of the same picture in numbers. */
void grid_describe(const struct event_pieces *p, uint32_t first, uint32_t count,
                   uint32_t cells, uint32_t index, struct grid_span *out);

#endif /* P2P_TUI_GRID_H */
