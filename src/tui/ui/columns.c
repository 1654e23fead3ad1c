/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/ui/columns.h"

#include "msgq/rowfield.h"
#include "tui/terminal/draw.h"
#include "tui/ui/rowtext.h"
#include "tui/ui/tables.h"
#include "tui/ui/ui.h"
#include "tui/ui/wording.h"
#include "util/intl.h"
#include "util/text.h"

/* Columns that the title of numbers has at least: behind other numbers, and
 * behind a text, whose title leaves room. */
enum { COLUMNS_TITLE = 6, COLUMNS_TITLE_LONG = 10 };

/* What the others leave to the column that takes the rest. */
static int rest_of(const struct columns *k, int room)
{
    int i;

    for (i = 0; k->all[i].key != NULL; i++) {
        if (k->width[i] > 0) {
            room -= k->all[i].look[k->look].gap;
            room -= k->width[i] == COLUMNS_REST ? 0 : k->width[i];
        }
    }
    return room;
}

/* Take out the next one; false when none may go. */
static bool drop_column(struct columns *k)
{
    int i, next = -1;

    for (i = 0; k->all[i].key != NULL; i++) {
        if (k->width[i] > 0 && k->all[i].goes > 0 &&
            (next < 0 || k->all[i].goes < k->all[next].goes)) {
            next = i;
        }
    }
    if (next >= 0) {
        k->width[next] = 0;
    }
    return next >= 0;
}

/* Widths are given for a clock of 24 hours. */
static int width_of(const struct columns *k, const struct column *a)
{
    const struct rowfield *f = rows_field(k->kind, a->key);
    int width = a->look[k->look].width;

    if (a->extra && !k->extras) {
        return 0;
    }
    if (a->draw == NULL && f->unit == UNIT_TIME && width > 0) {
        return width + wording_clock_width(false) - cell_width("14:02");
    }
    return width;
}

void columns_place(struct columns *k, int room)
{
    int i, x = 0;

    for (i = 0; k->all[i].key != NULL; i++) {
        k->width[i] = width_of(k, &k->all[i]);
    }
    while (rest_of(k, room) < k->least && drop_column(k)) {
    }
    room = rest_of(k, room);
    room = k->most > 0 && room > k->most ? k->most : room;
    for (i = 0; k->all[i].key != NULL; i++) {
        if (k->width[i] > 0) {
            k->width[i] = k->width[i] == COLUMNS_REST ? room : k->width[i];
            k->x[i] = x += k->all[i].look[k->look].gap;
            x += k->width[i];
        }
    }
}

static void draw_heading(const struct columns *k, int n, struct canvas *c,
                         enum theme_role role)
{
    const struct column *a = &k->all[n];
    const char *title =
        a->title != NULL ? a->title : rows_field(k->kind, a->key)->title;
    bool sorted = k->sorted != NULL && text_equal(title, k->sorted);
    const char *word = title != NULL ? intl_in_context(title) : "";
    int end = k->x[n] + k->width[n], arrow = end - 5;

    role = sorted ? ROLE_TITLE : role;
    if (a->arrow != 0 && rows_field(k->kind, a->key)->unit == UNIT_BYTES) {
        canvas_sign(c, end - 1, 0, a->arrow, role);
    } else if (a->arrow != 0) {
        canvas_sign(c, end - 3, 0, a->arrow, role);
        draw_right(c, end, 0, 2, role, "/s");
    } else if (a->look[k->look].right) {
        int room = n > 0 && a[-1].look[k->look].right ? COLUMNS_TITLE
                                                      : COLUMNS_TITLE_LONG;

        draw_right(c, end, 0, room > k->width[n] ? room : k->width[n], role,
                   word);
        arrow = end - cell_width(word) - 2;
    } else {
        arrow = k->x[n] + draw_cut(c, k->x[n], 0, k->width[n], role, word) + 1;
    }
    if (sorted) {
        canvas_sign(c, arrow, 0,
                    k->reverse ? GLYPH_SORTED_UP : GLYPH_SORTED_DOWN, role);
    }
    for (int i = 0; k->sorts != NULL && k->sorts[i] != NULL; i++) {
        if (text_equal(k->sorts[i], title)) {
            canvas_hit(c, k->x[n], 0, k->width[n], 1, HIT_SORT, i, HIT_NO_ROW);
        }
    }
}

void columns_draw_titles(const struct columns *k, struct canvas *c,
                         enum theme_role role)
{
    for (int i = 0; k->all[i].key != NULL; i++) {
        if (k->width[i] > 0) {
            draw_heading(k, i, c, role);
        }
    }
}

void columns_put(const struct spot *s, enum theme_role role, const char *text)
{
    if (s->right) {
        draw_right(s->c, s->x + s->width, s->y, s->width, role, text);
    } else {
        draw_cut(s->c, s->x, s->y, s->width, role, text);
    }
}

void columns_draw_row(const struct columns *k, struct ui *ui, struct canvas *c,
                      int y, const void *row)
{
    struct spot s = {.ui = ui, .c = c, .y = y, .look = k->look, .row = row};
    char text[WORDING_MAX];

    for (int i = 0; k->all[i].key != NULL; i++) {
        const struct column *a = &k->all[i];
        const struct rowfield *f = rows_field(k->kind, a->key);

        if (k->width[i] <= 0 || (a->quiet && rows_number(f, row) == 0)) {
            continue;
        }
        s.x = k->x[i];
        s.width = k->width[i];
        s.right = a->look[k->look].right;
        s.text = rowtext_brief(f, row, ui_wall(ui), text);
        if (a->draw != NULL) {
            a->draw(&s);
        } else if (f->unit == UNIT_NAME) {
            draw_name(c, s.x, y, s.width, ROLE_TEXT, s.text);
        } else {
            columns_put(&s, ROLE_TEXT, s.text);
        }
    }
}

void columns_draw(const struct columns *k, struct ui *ui, int pane,
                  struct canvas *c)
{
    const struct table *t = &tables_of(ui)->table[pane];
    int lines = tables_scroll(ui, pane, c);

    for (int y = 0; y < lines; y++) {
        columns_draw_row(k, ui, c, y, t->rows[t->list.top + y]);
        tables_draw_mark(ui, pane, c, y, t->rows[t->list.top + y]);
        if (t->list.top + y == t->list.row) {
            tables_draw_chosen(ui, pane, c, y);
        }
    }
}
