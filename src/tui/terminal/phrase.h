/* SPDX-License-Identifier: MIT */
/* phrase: words and signs in several colours, measured before they are drawn.
 * A zeroed one is empty; what it has no room for is left out. */
#ifndef P2P_TUI_PHRASE_H
#define P2P_TUI_PHRASE_H

#include "tui/terminal/cell.h"

enum { PHRASE_PARTS = 24, PHRASE_BYTES = 768 };

struct phrase {
    int count, width; /* parts, columns */
    size_t used;
    struct {
        enum theme_role role;
        enum glyph sign; /* GLYPH_COUNT: the text from `start` on */
        size_t start;
    } parts[PHRASE_PARTS];
    char text[PHRASE_BYTES];
};

void phrase_add(struct phrase *p, enum theme_role role, const char *format, ...)
    __attribute__((format(printf, 3, 4)));
void phrase_sign(struct phrase *p, enum theme_role role, enum glyph sign);

/* Cut at its end when it needs more than `room`; returns the columns used. */
int phrase_draw(const struct phrase *p, struct canvas *c, int x, int y,
                int room);

#endif /* P2P_TUI_PHRASE_H */
