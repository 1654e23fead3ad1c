/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/ui/panes.h"

#include <stdio.h>
#include <string.h>

#include "tui/terminal/draw.h"
#include "tui/ui/tables.h"
#include "tui/ui/ui.h"
#include "util/intl.h"

enum { PANES_TAB = 12 /* columns of a name that stands for a pane */ };

void panes_heading(struct ui *ui, int pane, struct canvas *c, int x, int y,
                   int width)
{
    const struct pane *p = &tables_of(ui)->view->panes[pane];
    struct pane_title text = {.title = ""};
    struct draw_title t = {.title = text.title,
                           .more = text.more,
                           .right = text.right,
                           .focused = tables_has_focus(ui, pane)};
    int right;

    snprintf(text.title, sizeof(text.title), "%s", intl_in_context(p->title));
    if (p->right != NULL) {
        snprintf(text.right, sizeof(text.right), "%s", _(p->right));
    }
    if (p->describe != NULL) {
        p->describe(ui, pane, &text);
    }
    right = draw_title(c, x, y, width, &t);
    if (right > 0) {
        canvas_hit_key(c, x + right, y, width - right - 1, p->opens);
    }
}

void panes_place(struct ui *ui, int pane, struct canvas *c, int x, int y,
                 int width, int height)
{
    const struct pane *p = &tables_of(ui)->view->panes[pane];
    struct canvas inner = canvas_inside(c, x, y, width, height);

    if (p->contexts != 0) {
        canvas_hit(c, x, y - 1, width, height + 1, HIT_LIST, pane, HIT_NO_ROW);
    }
    p->draw(ui, pane, &inner);
    panes_heading(ui, pane, c, x + 1, y - 1, width - 2);
}

void panes_alone(struct ui *ui, struct canvas *c)
{
    draw_frame(c, 0, 1, c->width, c->height - 1);
    panes_place(ui, tables_of(ui)->focus, c, 1, 2, c->width - 2, c->height - 3);
}

void panes_bare(struct ui *ui, struct canvas *c)
{
    const struct tables *v = tables_of(ui);

    v->view->panes[v->focus].draw(ui, v->focus, c);
}

/* "3/3 up" at the right end; returns the columns left of it. */
static int draw_trackers(const struct ui *ui, struct canvas *c)
{
    const struct event *e = ui->model.session;
    char text[32];

    if (e == NULL) {
        return c->width;
    }
    snprintf(text, sizeof(text), _("%u/%u up"), e->session.trackers_up,
             e->session.trackers_total);
    draw_right(c, c->width, 0, 12, ROLE_TEXT, text);
    return c->width - cell_width(text) - 1;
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

        if (p->contexts == 0 || p->least > v->layout) {
            continue;
        }
        if (here) {
            canvas_put(c, x++, 0, '[', role);
        }
        if (pane == 0 && first != NULL) {
            x += draw_name(c, x, 0, end - x < PANES_TAB ? end - x : PANES_TAB,
                           role, first);
        } else {
            x += canvas_text(c, x, 0, end - x, role,
                             _(p->tab != NULL ? p->tab : p->title));
        }
        if (here) {
            canvas_put(c, x++, 0, ']', role);
        }
        canvas_hit(c, start, 0, x - start, 1, HIT_LIST, pane, HIT_NO_ROW);
        x++;
    }
}
