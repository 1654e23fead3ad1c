/* SPDX-License-Identifier: MIT */
/* graph: rates over time, one layer on the other, with a scale, a time axis
 * and the limit. */
#ifndef P2P_TUI_GRAPH_H
#define P2P_TUI_GRAPH_H

#include "tui/terminal/cell.h"

enum {
    GRAPH_LAYERS = THEME_PERSON_HUES + 1,
    GRAPH_MARGIN = 8, /* columns at the right, for the names */
};

struct graph_layer {
    const uint32_t *rates; /* bytes a second, newest last */
    const char *name;      /* or NULL */
    int hue;
};

struct graph {
    struct graph_layer layers[GRAPH_LAYERS]; /* lowest first */
    int layer_count;
    int count; /* samples of each; they are spread over all columns */
    int past;  /* the first of them, which only keep the scale from sinking */
    uint64_t limit;    /* 0: none */
    const char *since; /* at the left end of the time axis; NULL: no axis */
};

void graph_draw(const struct graph *g, struct canvas *c); /* in all of it */

#endif /* P2P_TUI_GRAPH_H */
