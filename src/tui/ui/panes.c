/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/ui/panes.h"

#include <stdio.h>
#include <string.h>

#include "tui/terminal/draw.h"
#include "tui/ui/tables.h"
#include "tui/ui/ui.h"
#include "util/intl.h"
#include "util/units.h"

enum {
    PANES_TAB = 12,  /* columns of a name that stands for a pane */
    PANES_NAME = 12, /* of one in a title, before figures give way */
};

/* The name of a pane; brackets stand for the line that is not there. */
static int draw_name_of(struct canvas *c, const char *title, bool focused)
{
    bool brackets = focused && c->frameless;
    int x = 2 + draw_name(c, 2, 0, c->width - 3, ROLE_TITLE, title);

    canvas_put(c, 1, 0, brackets ? '[' : ' ', ROLE_TEXT);
    canvas_put(c, x, 0, brackets ? ']' : ' ', ROLE_TEXT);
    return x + (brackets ? 2 : 1);
}

int panes_title(struct canvas *c, const struct pane_title *t, bool focused)
{
    int right = t->figures.width + cell_width(t->right);
    int more = cell_width(t->more), end = c->width - 1, x, start;

    for (x = 0; x < c->width; x++) {
        canvas_sign(c, x, 0, focused ? GLYPH_HEAVY : GLYPH_HORIZONTAL,
                    focused ? ROLE_ACCENT : ROLE_RULE);
    }
    start = x = draw_name_of(c, t->title, focused);
    if (right > 0 && x + (more < PANES_NAME ? more : PANES_NAME) +
                             t->after.width + right + 3 <=
                         end) {
        end -= right + 2;
        draw_format(c, end, 0, right + 2, ROLE_FRAME, " %*s%s ",
                    t->figures.width, "", t->right);
        phrase_draw(&t->figures, c, end + 1, 0, right);
    }
    x += draw_name(c, x, 0, end - x - t->after.width - 1, ROLE_TEXT, t->more);
    x += phrase_draw(&t->after, c, x, 0, end - x - 1);
    if (t->has_cursor) {
        canvas_cursor(c, x, 0, true);
    }
    if (x > start) {
        canvas_put(c, x, 0, ' ', ROLE_TEXT);
    }
    return end + 1;
}

void panes_heading(struct ui *ui, int pane, struct canvas *c, int x, int y,
                   int width)
{
    const struct pane *p = &tables_of(ui)->view->panes[pane];
    struct canvas line = canvas_inside(c, x, y, width, 1);
    struct pane_title t = {.title = ""};
    int right;

    snprintf(t.title, sizeof(t.title), "%s", intl_in_context(p->title));
    if (p->right != NULL) {
        snprintf(t.right, sizeof(t.right), "%s", _(p->right));
    }
    if (p->describe != NULL) {
        p->describe(ui, pane, &t);
    }
    right = panes_title(&line, &t, tables_has_focus(ui, pane));
    canvas_hit_key(&line, right, 0, width - right - 2, p->opens);
}

/* The thumb touches an end only when the list is at that end. */
static void draw_scroll_bar(const struct table *t, struct canvas *c, int x,
                            bool focused)
{
    int rows = t->list.page, hidden = t->count - rows, size, first;

    if (t->y == 0 || hidden <= 0 || rows < 2) {
        return;
    }
    size = rows * rows / t->count > 0 ? rows * rows / t->count : 1;
    first = t->list.top == 0
                ? 0
                : 1 + (int)((int64_t)(rows - size - 1) * t->list.top / hidden);
    for (int i = first; i < first + size; i++) {
        canvas_sign(c, x, t->y - c->y + i,
                    focused ? GLYPH_HEAVY_THUMB : GLYPH_THUMB,
                    focused ? ROLE_ACCENT : ROLE_FRAME);
    }
}

/* "12 of 2,000" in the lower line of the frame. */
static void draw_position(const struct tables *v, int pane, struct canvas *c)
{
    char place[UNITS_TEXT], all[UNITS_TEXT], text[PANE_TEXT_MAX];
    int count, position = tables_position(v, pane, &count), width;

    if (v->table[pane].y == 0 || position < 1 || count < 2) {
        return;
    }
    snprintf(text, sizeof(text), _("%s of %s"),
             units_count((uint64_t)position, place),
             units_count((uint64_t)count, all));
    width = cell_width(text) + 2;
    if (width + 2 * PANES_FRAME <= c->width) {
        draw_format(c, c->width - PANES_FRAME - width, c->height - 1, width,
                    ROLE_FRAME, " %s ", text);
    }
}

/* All but the upper line, which the title is. */
static void draw_border(struct canvas *c, bool focused)
{
    const enum theme_role role = focused ? ROLE_ACCENT : ROLE_RULE;
    const enum glyph side = focused ? GLYPH_HEAVY_VERTICAL : GLYPH_VERTICAL;
    const int corner = focused ? GLYPH_HEAVY_TOP_LEFT : GLYPH_ROUND_TOP_LEFT;
    const int right = c->width - 1, bottom = c->height - 1;

    for (int y = 1; y < bottom; y++) {
        canvas_sign(c, 0, y, side, role);
        canvas_sign(c, right, y, side, role);
    }
    for (int x = 1; x < right; x++) {
        canvas_sign(c, x, bottom, focused ? GLYPH_HEAVY : GLYPH_HORIZONTAL,
                    role);
    }
    for (int i = 0; i < 4; i++) {
        canvas_sign(c, i % 2 * right, i / 2 * bottom, (enum glyph)(corner + i),
                    role);
    }
}

struct canvas panes_place_above(struct ui *ui, int pane, struct canvas *c,
                                int rest)
{
    struct tables *v = tables_of(ui);
    const int border = c->frameless ? 0 : 1, width = c->width - 1 - border;
    struct canvas inner =
        canvas_inside(c, border, 1, width, c->height - 1 - border - rest);

    if (v->view->panes[pane].contexts != 0) {
        canvas_hit(c, 0, 0, c->width, c->height, HIT_LIST, pane, HIT_NO_ROW);
    }
    draw_border(c, tables_has_focus(ui, pane));
    v->table[pane].y = 0;
    v->view->panes[pane].draw(ui, pane, &inner);
    panes_heading(ui, pane, c, border, 0, c->width - 2 * border);
    draw_scroll_bar(&v->table[pane], c, c->width - 1,
                    tables_has_focus(ui, pane));
    if (tables_has_focus(ui, pane) && !c->frameless) {
        draw_position(v, pane, c);
    }
    return canvas_inside(c, border, 1 + inner.height, width, rest);
}

void panes_place(struct ui *ui, int pane, struct canvas *c, int x, int y,
                 int width, int height)
{
    struct canvas box = canvas_inside(c, x, y, width, height);

    (void)panes_place_above(ui, pane, &box, 0);
}

void panes_alone(struct ui *ui, struct canvas *c)
{
    panes_place(ui, tables_of(ui)->focus, c, 0, 1, c->width, c->height - 1);
}

void panes_bare(struct ui *ui, struct canvas *c)
{
    const struct tables *v = tables_of(ui);

    v->view->panes[v->focus].draw(ui, v->focus, c);
}

void panes_lamp(const struct ui *ui, bool words, struct phrase *out)
{
    const struct event *e = ui->model.session;
    uint32_t away;

    if (e == NULL) {
        return;
    }
    away = e->session.trackers_total - e->session.trackers_up;
    if (model_offline_host(&ui->model) != NULL) { /* the status line says it */
        phrase_sign(out, ROLE_FRAME, GLYPH_UNLIT);
    } else if (e->session.trackers_up == 0) {
        phrase_sign(out, ROLE_ERROR, GLYPH_UNLIT);
        phrase_add(out, ROLE_ERROR, " %s", _("no tracker"));
    } else if (away == 0) {
        phrase_sign(out, ROLE_HAVE, GLYPH_LIT);
    } else {
        phrase_sign(out, ROLE_WARNING, GLYPH_HALF_LIT);
        if (words) {
            phrase_add(out, ROLE_FRAME,
                       ngettext(" %u tracker down", " %u trackers down", away),
                       away);
        }
    }
}

/* At the right end; returns the columns left of it. */
static int draw_trackers(const struct ui *ui, struct canvas *c)
{
    struct phrase lamp = {0};

    panes_lamp(ui, false, &lamp);
    phrase_draw(&lamp, c, c->width - lamp.width - 1, 0, lamp.width);
    return c->width - lamp.width - 2;
}

void panes_tabs(struct ui *ui, struct canvas *c, const char *first)
{
    const struct tables *v = tables_of(ui);
    int pane, x = 0, end = draw_trackers(ui, c);

    for (pane = 0; pane < v->view->pane_count && x < end; pane++) {
        const struct pane *p = &v->view->panes[pane];
        bool here = tables_has_focus(ui, pane);
        enum theme_role role = here ? ROLE_ACCENT : ROLE_TEXT;
        int start = x;

        if (p->contexts == 0 || p->least > v->layout ||
            (p->is_away != NULL && p->is_away(v))) {
            continue;
        }
        if (here) {
            canvas_put(c, x++, 0, '[', role);
        }
        if (pane == 0 && first != NULL) {
            x += draw_name(c, x, 0, end - x < PANES_TAB ? end - x : PANES_TAB,
                           role, first);
        } else {
            x += canvas_text(
                c, x, 0, end - x, role,
                intl_in_context(p->tab != NULL ? p->tab : p->title));
        }
        if (here) {
            canvas_put(c, x++, 0, ']', role);
        }
        canvas_hit(c, start, 0, x - start, 1, HIT_LIST, pane, HIT_NO_ROW);
        x++;
    }
}
