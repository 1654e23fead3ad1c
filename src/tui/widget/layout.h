/* SPDX-License-Identifier: MIT */
/* layout: how much fits into a terminal of some size. All views go by it. */
#ifndef P2P_TUI_LAYOUT_H
#define P2P_TUI_LAYOUT_H

enum layout {
    LAYOUT_TINY,   /* a word and a percent */
    LAYOUT_MICRO,  /* name, bar, rates, keys */
    LAYOUT_STACK,  /* one list without frames, tabs above */
    LAYOUT_NARROW, /* groups as a line, three panes */
    LAYOUT_FULL,   /* four panes; more columns when wide */
    LAYOUT_LARGE,  /* and those that are nice to have */
    LAYOUTS
};

enum {
    LAYOUT_WIDE_FROM = 110, /* columns from which lists and titles say more */
    LAYOUT_ROWS_FROM = 20,  /* rows for several panes, */
    LAYOUT_LOW_FROM = 16,   /* and for those of a view that needs less */
    LAYOUT_TALL_FROM = 30,  /* rows of a large screen */
};

enum layout layout_for(int width, int height);

#endif /* P2P_TUI_LAYOUT_H */
