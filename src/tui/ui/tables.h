/* SPDX-License-Identifier: MIT */
/* tables: what all views have in common. A view is a set of panes; most of them
 * hold a list of the model's rows: which are shown, in which order, which one
 * is chosen, and what is marked. What a view adds stands in its table of panes.
 */
#ifndef P2P_TUI_TABLES_H
#define P2P_TUI_TABLES_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "msgq/rows.h"
#include "tui/terminal/phrase.h"
#include "tui/ui/rowlist.h"
#include "tui/widget/layout.h"
#include "tui/widget/list.h"

struct canvas;
struct map;
struct tables;
struct ui;
struct view_ops;

enum {
    TABLES_MAX = 12,      /* panes of a view */
    PANE_TEXT_MAX = 320,  /* bytes of a title */
    PANE_PATH_MAX = 4400, /* of one with a group's name and a whole path */
};

/* The name of a row that leads out of a list; it is never marked. */
#define TABLES_UP ".."

/* What stands in the line above a pane, from left to right. */
struct pane_title {
    char title[PANE_PATH_MAX];
    char more[PANE_PATH_MAX];
    struct phrase after;
    bool has_cursor;       /* the terminal's, behind `after` */
    struct phrase figures; /* at the right end, as the next */
    char right[PANE_TEXT_MAX];
};

/* One pane, and the list that it holds. Only `title` and `draw` are a must;
 * NULL, 0 and false: nothing of the kind. */
struct pane {
    const char *title; /* N_() */
    const char *tab;   /* N_(), where `title` is too long for one */
    const char *right; /* N_(), at the end of the frame's line */
    int opens;         /* the key that a click there presses */
    enum layout least; /* smaller screens have no room for it */
    unsigned contexts; /* ACTION_IN_...; 0: it never gets the focus */
    const char *keys;  /* those that the last line names first: "Enter d" */
    const char *(*keys_now)(const struct ui *ui); /* in place of `keys` */
    bool (*is_away)(const struct tables *v);      /* now: no tab, no focus */
    void (*draw)(struct ui *ui, int pane, struct canvas *c);
    /* `title` and `right` are filled in. */
    void (*describe)(const struct ui *ui, int pane, struct pane_title *t);

    /* What is listed: the model's rows of a kind, the n-th of others (NULL
     * after the last), or those of a long list; and of them those it shows. */
    enum rows_kind kind;
    const void *(*row)(const struct ui *ui, size_t n);
    struct rowlist_source (*source)(const struct ui *ui);
    struct rowlist_sum (*weigh)(const struct ui *ui, const void *row);
    bool (*shows)(const struct ui *ui, const void *row);
    /* For a long list, in place of the filter by `name` (rowlist.h). */
    void (*sift)(const struct ui *ui, const void *row,
                 struct rowlist_slot *slot);
    size_t name; /* offset of the text that is looked for and filtered by */
    size_t more; /* and of another; 0: none */
    char *(*key)(const void *row); /* tells it from all others, to be freed;
                                      NULL: its name does */
    int (*compare)(const void *a, const void *b, int column); /* total */
    bool placed;   /* newest first, and a place is chosen, not who is there */
    bool filtered; /* the view's filter is meant for this list */
    bool sorted;   /* and its order; without, `column` is -1 */
    bool has_usual_order; /* `column` is -1 until the user sorts */
    bool marked;          /* rows can be marked */
    bool searched;        /* whichever pane has the focus */
    bool bold;            /* what is chosen is seen without the focus, too */
    int sign_from;        /* columns from which a sign stands before it */

    /* Before the keys of a list. A pane that has neither moves the first. */
    bool (*press)(struct ui *ui, int key);
    void (*click)(struct ui *ui, int row, int column);
};

struct table {
    const void **rows; /* the model's, valid until the next update */
    int count, room;
    struct list list;
    bool was_chosen; /* by somebody, not for being the first */
    int y;           /* of its first row on the screen; 0: it was not drawn */
    char *key;       /* of the chosen row; NULL: nothing yet */
    /* Counts tables_forget(): after it the pane holds another list, in which
     * the same key is another row. */
    unsigned generation;

    /* Of a pane with a source: it owns `rows`, and was made for these. */
    struct rowlist kept;
    char *kept_filter, *kept_key;
    int kept_sort;
    bool kept_reverse;
    bool needs_sifting; /* although the filter is the same */
};

/* The first member of a view's state. */
struct tables {
    const struct view_ops *view;
    int focus;          /* its pane in use */
    enum layout layout; /* of the screen that was drawn last */
    bool wide;          /* it had room for longer titles */
    bool alone;         /* only the pane with the focus is shown */
    struct table table[TABLES_MAX];
    struct map *marks;
    char *filter;   /* NULL: all */
    bool is_typing; /* keys go into the filter */
    int sort;
    bool reverse;
    bool was_sorted; /* by the user */
};

/* Make the state of a view, and free it. */
struct tables *tables_new(const struct view_ops *view);
void tables_free(struct tables *v);

struct tables *tables_of(const struct ui *ui); /* of the view that is shown */

/* It is drawn at this size: a pane that has no room there loses the focus. */
void tables_fit(struct tables *v, int width, int height);

/* Make the lists from this pane on anew; what is chosen stays so, or a
 * neighbour takes its place. */
void tables_update(struct ui *ui, struct tables *v, int first);

/* One list alone, and nobody is told. True: another row is chosen now. */
bool tables_refill(const struct ui *ui, struct tables *v, int pane);

/* By its key, with all that follows. */
void tables_choose(struct ui *ui, struct tables *v, int pane, const char *key);
void tables_forget(struct tables *v, int pane); /* the choice, and marks */

/* By its place in the list, as a key or a click does. */
void tables_choose_row(struct ui *ui, struct tables *v, int pane, int row);

/* Where it is in the list; -1: nowhere. */
int tables_row_of(const struct tables *v, int pane, const void *row);

/* The chosen row, NULL when there is none. */
const void *tables_chosen(const struct tables *v, int pane);

/* Its place from 1 on, and the rows in all; neither counts TABLES_UP. */
int tables_position(const struct tables *v, int pane, int *count);

bool tables_is_marked(const struct tables *v, int pane, const void *row);

/* The next marked row, in the order of the list; NULL after the last. `cursor`
 * is 0 at first. */
const void *tables_marked(const struct tables *v, int pane, size_t *cursor);
void tables_drop_marks(struct tables *v, int pane); /* of rows that are gone */

/* ---- Of the view that is shown ---------------------------------------- */

bool tables_has_focus(const struct ui *ui, int pane);

/* Make the chosen row one of those in `c`; returns how many are there. */
int tables_scroll(struct ui *ui, int pane, struct canvas *c);

/* Draw the rows and what is chosen; `draw` fills a line. */
typedef void tables_draw_cb(struct ui *ui, struct canvas *c, int y, int pane,
                            const void *row);
void tables_draw(struct ui *ui, int pane, struct canvas *c,
                 tables_draw_cb *draw);

/* The same for a row that takes more than a line. */
void tables_draw_chosen(const struct ui *ui, int pane, struct canvas *c, int y);

/* A sign for a marked row, in the first column or beside that of the chosen. */
void tables_draw_mark(const struct ui *ui, int pane, struct canvas *c, int y,
                      const void *row);

bool tables_key(struct ui *ui, int key); /* false: it means an action */

/* A click on a row gives the pane the focus, too; past the last one, or
 * HIT_NO_ROW, that is all. `column` counts from the left edge of what
 * canvas_hit_rows() was told. */
void tables_click(struct ui *ui, int pane, int row, int column);

/* Who stands in a row (hit_id()): a click means whom it was made on, also when
 * the list has been sorted anew since. HIT_NO_ID: there is no such row. */
uint64_t tables_row_id(const struct ui *ui, int pane, int row);

unsigned tables_contexts(const struct ui *ui); /* of the pane in use */
void tables_unmark(struct ui *ui);

void tables_next_pane(struct ui *ui, int step); /* 1 or -1 */
void tables_zoom(struct ui *ui);                /* this pane alone, or all */

/* Go to the next (step 1) or previous (-1) row with `text` in it, whatever its
 * case; false when there is none. */
bool tables_find(struct ui *ui, const char *text, int step);

/* Show only rows with `text` in them; NULL: all. */
void tables_filter(struct ui *ui, const char *text);
const char *tables_filtered(const struct ui *ui);

/* While the filter is typed: a key, or with KEY_NONE a pasted text. */
void tables_type(struct ui *ui, int key, const char *text);

/* Sorting: the n-th column's translated name, NULL after the last. */
const char *tables_column(const struct ui *ui, int n);
int tables_sorted(const struct ui *ui, bool *reverse);
void tables_sort(struct ui *ui, int column, bool reverse);

#endif /* P2P_TUI_TABLES_H */
