/* SPDX-License-Identifier: MIT */
/* view: a screenful that answers one question; the functions each has.
 *
 * Exactly one view is shown. Each owns a state, made when the screen begins
 * and freed with it; the state of another view may be looked at, never
 * changed. Pointers into the model are valid until the next update().
 */
#ifndef P2P_TUI_VIEW_H
#define P2P_TUI_VIEW_H

#include <stdbool.h>
#include <stddef.h>

#include "msgq/event.h"
#include "tui/widget/layout.h"

struct canvas;
struct main_item;
struct pane;
struct ui;

enum view_id {
    VIEW_MAIN,
    VIEW_TRANSFERS,
    VIEW_GROUPS,
    VIEW_CLUSTER,
    VIEW_LOG,
    VIEW_SETTINGS,
    VIEW_DETAIL, /* of one transfer */
    VIEW_COUNT
};

/* Where a key means this action: the pane that has the focus. */
enum action_context {
    ACTION_IN_GROUPS = 1 << 0,
    ACTION_IN_FILES = 1 << 1,
    ACTION_IN_PIECES = 1 << 2,
    ACTION_IN_PEERS = 1 << 3,
    ACTION_IN_REQUESTS = 1 << 4, /* people who ask to join */
    ACTION_IN_MEMBERS = 1 << 5,
    ACTION_IN_TRACKERS = 1 << 6,
    ACTION_IN_LOG = 1 << 7,
    ACTION_IN_SETTINGS = 1 << 8,
    ACTION_IN_TAKERS = 1 << 9,   /* who takes from this computer */
    ACTION_IN_OFFER = 1 << 12,   /* the preview offers to download its file */
    ACTION_IN_PREVIEW = 1 << 13, /* among files, while one is open */
    ACTION_IN_NEWS = 1 << 14,    /* the main view lists what is new */
    ACTION_ANYWHERE = 0xffff,
};

/* What an action without arguments is about. Borrowed; NULL or 0: nothing of
 * that kind is chosen. */
struct selection {
    const char *group;
    const char *name;    /* of an item of the group */
    const char *inside;  /* a path in that item, whose files are listed */
    const char *user;    /* a member, who asks to join, or who is connected */
    const char *tracker; /* its address */
    enum transfer_state state; /* of a directory, or an item that is marked */
    /* Its row in the main view's list, outside folders. For a directory's row
     * and its "..", `name` is NULL. */
    const struct main_item *row;
};

/* What a view adds to its panes (tables.h). Only `name`, `size`, `panes`, their
 * number and `draw` are a must; NULL: the view has nothing of the kind.
 */
struct view_ops {
    const char *name;  /* as in ":view NAME" */
    bool for_copying;  /* its text is selected: leave the mouse alone */
    bool offers_login; /* Enter logs in, while nobody is */
    bool fits_low;     /* see LAYOUT_LOW_FROM */
    bool no_zoom;      /* its panes make no sense alone */

    size_t size; /* of its ui->view_state, which begins with struct tables */
    const struct pane *panes;
    int pane_count, focus;      /* the pane that is in use at first */
    const char *const *columns; /* N_(), to sort by; NULL after the last */
    int sort;                   /* the one at first */
    void (*free)(void *state);  /* what else the state owns */

    /* Another row of a pane is chosen: lists of later panes may belong to it,
     * which are made anew next. */
    void (*moved)(struct ui *ui, int pane);
    /* All lists are as they should be: say what is watched. */
    void (*settled)(struct ui *ui);

    /* It is shown from now on, or no longer: say what is watched. */
    void (*enter)(struct ui *ui);
    void (*leave)(struct ui *ui);

    /* Draw all but the two lowest rows, at each size; NULL: as the next smaller
     * one. */
    void (*draw[LAYOUTS])(struct ui *ui, struct canvas *c);
    void (*draw_alone)(struct ui *ui,
                       struct canvas *c); /* NULL: panes_alone() */

    /* The model has changed: keep the choice on what is still there. Called
     * before any other function when that is so, and once after enter(). NULL:
     * the lists are all there is. */
    void (*update)(struct ui *ui);

    /* Whether the view's subject is gone, so that it must close. Called after
     * update(), and before every frame and input. May be NULL. */
    bool (*is_over)(const struct ui *ui);

    /* ACTION_IN_... that hold now, besides those of the pane in use. */
    unsigned (*contexts)(const struct ui *ui);

    void (*chosen)(const struct ui *ui, struct selection *out);

    /* The next marked thing; false after the last. `cursor` is 0 at first. */
    bool (*marked)(const struct ui *ui, size_t *cursor, struct selection *out);

    /* What "copy" means here: text of the chosen thing, or NULL. */
    const char *(*copied)(const struct ui *ui);

    /* A sentence for the line below, where nothing else is told; false when
     * there is none. */
    bool (*says)(const struct ui *ui, enum notice_level *level, char *out,
                 size_t size);

    /* For a view that does more than the function of that name in tables.h;
     * NULL: it does just that. */
    bool (*key)(struct ui *ui, int key);
    void (*next_pane)(struct ui *ui, int step);
    bool (*find)(struct ui *ui, const char *text, int step);
    void (*filter)(struct ui *ui, const char *text);
    const char *(*filtered)(const struct ui *ui);
};

#endif /* P2P_TUI_VIEW_H */
