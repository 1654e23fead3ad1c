/* SPDX-License-Identifier: MIT */
/* panes: the panes of the view that is shown, and their frames. */
#ifndef P2P_TUI_PANES_H
#define P2P_TUI_PANES_H

#include <stdbool.h>

struct canvas;
struct pane_title;
struct phrase;
struct ui;

enum { PANES_FRAME = 2 /* rows, and columns, that a frame takes */ };

/* A pane with its frame in this rectangle. */
void panes_place(struct ui *ui, int pane, struct canvas *c, int x, int y,
                 int width, int height);

/* The same in all of `c`, but the pane leaves the last `rest` rows in its frame
 * to the caller. Returns those. */
struct canvas panes_place_above(struct ui *ui, int pane, struct canvas *c,
                                int rest);

/* A title as the first row of `c`; returns where its right part begins. */
int panes_title(struct canvas *c, const struct pane_title *t, bool focused);

/* Add whether the trackers answer: a sign, and words if they do not. */
void panes_lamp(const struct ui *ui, bool words, struct phrase *out);

/* Only the title of a pane. */
void panes_heading(struct ui *ui, int pane, struct canvas *c, int x, int y,
                   int width);

/* The one with the focus, in all the room there is. */
void panes_alone(struct ui *ui, struct canvas *c);

/* The same without frame and title. */
void panes_bare(struct ui *ui, struct canvas *c);

/* A line of all panes instead of frames, and the lamp. `first`:
 * what stands for the first pane; NULL: its title. */
void panes_tabs(struct ui *ui, struct canvas *c, const char *first);

#endif /* P2P_TUI_PANES_H */
