/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/ui/notice.h"

#include "tui/terminal/draw.h"
#include "tui/ui/ui.h"
#include "tui/ui/wording.h"

enum {
    NOTICE_TIGHT = 60, /* columns below which seconds are left out */
};

static const struct {
    enum theme_role role;
    enum glyph sign; /* 0: the character */
    char character;
} looks[] = {
    [NOTICE_DONE] = {ROLE_HAVE, GLYPH_DONE, '\0'},
    [NOTICE_INFO] = {ROLE_TEXT, 0, 'i'},
    [NOTICE_ASK] = {ROLE_WARNING, 0, '?'},
    [NOTICE_WARNING] = {ROLE_WARNING, 0, '!'},
    [NOTICE_ERROR] = {ROLE_ERROR, GLYPH_FAILED, '\0'},
};

enum theme_role notice_role(enum notice_level level)
{
    return looks[level].role;
}

void notice_draw_sign(struct canvas *c, int x, int y, enum notice_level level)
{
    if (looks[level].sign != 0) {
        canvas_sign(c, x, y, looks[level].sign, looks[level].role);
    } else {
        canvas_put(c, x, y, (uint32_t)looks[level].character,
                   looks[level].role);
    }
}

/* Time, sign and text in row `y`, from edge to edge. */
static void notice_draw_line(struct canvas *c, int y,
                             const struct model_notice *n)
{
    bool tight = c->width < NOTICE_TIGHT;
    int clock = wording_clock_width(!tight) + 1;
    int gap = tight ? 0 : 1;
    int x = 1 + clock + gap;
    char text[WORDING_SENTENCE];

    canvas_text(c, 1, y, clock, ROLE_FRAME,
                wording_clock(n->time, !tight, text));
    notice_draw_sign(c, x, y, n->level);
    x += 2 + gap;
    draw_cut(c, x, y, c->width - x - 1, ROLE_TEXT,
             wording_paths(n->text != NULL ? n->text : "", text, sizeof(text)));
}

bool notice_is_of_tracker(const struct model_notice *n)
{
    return n->group == NULL && n->name != NULL;
}

const void *notice_row(const struct ui *ui, size_t n)
{
    return model_notice(&ui->model, n);
}

void notice_draw_row(struct ui *ui, struct canvas *c, int y, int pane,
                     const void *row)
{
    (void)ui;
    (void)pane;
    notice_draw_line(c, y, row);
}
