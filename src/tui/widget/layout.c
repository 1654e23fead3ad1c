/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/widget/layout.h"

enum layout layout_for(int width, int height)
{
    if (width < 20 || height < 4) {
        return LAYOUT_TINY;
    }
    if (width < 40 || height < 8) {
        return LAYOUT_MICRO;
    }
    if (width < 60 || height < LAYOUT_ROWS_FROM) {
        return LAYOUT_STACK;
    }
    if (width < 80) {
        return LAYOUT_NARROW;
    }
    return width < LAYOUT_WIDE_FROM || height < LAYOUT_TALL_FROM ? LAYOUT_FULL
                                                                 : LAYOUT_LARGE;
}
