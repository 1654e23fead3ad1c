/* SPDX-License-Identifier: MIT */
/* columns: a list in columns. A pane names in a table which fields of its rows
 * it shows (msgq/rows.c has their titles and units) and how wide; here they get
 * their places and are drawn. The least important go when there is no room.
 */
#ifndef P2P_TUI_COLUMNS_H
#define P2P_TUI_COLUMNS_H

#include <stdbool.h>

#include "msgq/rows.h"
#include "tui/terminal/glyph.h"
#include "tui/terminal/theme.h"

struct canvas;
struct ui;

enum {
    COLUMNS_MAX = 12,
    COLUMNS_REST = 9999, /* the width of a column that takes what is left */
};

/* Where a column and a row meet. */
struct spot {
    struct ui *ui;
    struct canvas *c;
    int x, y, width, look;
    bool right;
    const void *row;
    const char *text; /* its field in words */
};

/* `gap` columns of the screen stay blank before `width` others; 0 wide: it is
 * not there. Lists can have two such looks, for narrow and wide screens. */
struct column {
    const char *key; /* of the field; NULL ends the table */
    struct {
        short gap, width;
        bool right; /* as numbers stand */
    } look[2];
    void (*draw)(const struct spot *s); /* NULL: the text as it is */
    const char *title; /* N_() or NC_(); NULL: that of the field */
    enum glyph arrow;  /* as the title; a rate's gets "/s". 0: none */
    int goes;          /* 1: first when there is no room; 0: never */
    bool extra;        /* only there when the list has `extras` */
    bool quiet;        /* blank while its number is 0 */
};

/* Given are all but the places. */
struct columns {
    enum rows_kind kind;
    const struct column *all;
    int look;
    bool extras;
    int least;          /* others go before COLUMNS_REST gets less */
    int most;           /* it never gets more; 0: no limit */
    const char *sorted; /* the title, untranslated, that gets an arrow */
    bool reverse;
    const char *const *sorts; /* the view's columns: a click sorts; or NULL */
    int x[COLUMNS_MAX], width[COLUMNS_MAX]; /* 0 wide: it is not there */
};

/* Find the places in a list that is `room` wide. */
void columns_place(struct columns *k, int room);

void columns_draw_titles(const struct columns *k, struct canvas *c,
                         enum theme_role role);

/* The list of a pane, with what is marked and chosen; or one row, bare. */
void columns_draw(const struct columns *k, struct ui *ui, int pane,
                  struct canvas *c);
void columns_draw_row(const struct columns *k, struct ui *ui, struct canvas *c,
                      int y, const void *row);

/* For draw() of a column: write a text as the column stands. */
void columns_put(const struct spot *s, enum theme_role role, const char *text);

#endif /* P2P_TUI_COLUMNS_H */
