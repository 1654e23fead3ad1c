/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/terminal/phrase.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>

void phrase_sign(struct phrase *p, enum theme_role role, enum glyph sign)
{
    if (p->count < PHRASE_PARTS) {
        p->parts[p->count].role = role;
        p->parts[p->count++].sign = sign;
        p->width++;
    }
}

void phrase_add(struct phrase *p, enum theme_role role, const char *format, ...)
{
    char *text = p->text + p->used;
    va_list arguments;

    if (p->count == PHRASE_PARTS || p->used == PHRASE_BYTES) {
        return;
    }
    va_start(arguments, format);
    vsnprintf(text, PHRASE_BYTES - p->used, format, arguments);
    va_end(arguments);
    p->parts[p->count].role = role;
    p->parts[p->count].sign = GLYPH_COUNT;
    p->parts[p->count++].start = p->used;
    p->used += strlen(text) + 1;
    p->width += cell_width(text);
}

int phrase_draw(const struct phrase *p, struct canvas *c, int x, int y,
                int room)
{
    int used = 0, end = p->width > room ? room - 1 : room;

    for (int i = 0; i < p->count && used < end; i++) {
        if (p->parts[i].sign != GLYPH_COUNT) {
            canvas_sign(c, x + used++, y, p->parts[i].sign, p->parts[i].role);
        } else {
            used += canvas_text(c, x + used, y, end - used, p->parts[i].role,
                                p->text + p->parts[i].start);
        }
    }
    if (p->width > room && room > 0) {
        canvas_sign(c, x + used++, y, GLYPH_CUT, ROLE_FRAME);
    }
    return used;
}
