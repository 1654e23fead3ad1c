/* SPDX-License-Identifier: MIT */
/* panes: the panes of the view that is shown, and the lines between them. */
#ifndef P2P_TUI_PANES_H
#define P2P_TUI_PANES_H

#include <stdbool.h>

struct canvas;
struct pane_title;
struct phrase;
struct ui;

/* A pane with its inside at (x, y), width x height, and its title above. The
 * column at its right is its own too: for the line to the next pane, and the
 * scroll bar. */
void panes_place(struct ui *ui, int pane, struct canvas *c, int x, int y,
                 int width, int height);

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
