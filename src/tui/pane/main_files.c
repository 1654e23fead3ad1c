/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/pane/main.h"

#include <stdio.h>
#include <string.h>

#include "tui/pane/item_draw.h"
#include "tui/terminal/draw.h"
#include "tui/ui/columns.h"
#include "tui/ui/main_state.h"
#include "tui/ui/ui.h"
#include "tui/ui/wording.h"
#include "util/intl.h"
#include "util/units.h"

enum { FILES_WIDE = 90 /* columns from which all columns are shown */ };

void main_files_describe(const struct ui *ui, int pane, struct pane_title *t)
{
    const struct tables *v = &ui->main->t;
    const struct table *files = &v->table[pane];
    uint64_t total = 0;
    char size[UNITS_TEXT], count[UNITS_TEXT];
    int i, used;

    if (main_state_group_name(ui) == NULL) {
        return;
    }
    for (i = 0; i < files->count; i++) {
        total += main_item_size(files->rows[i]);
    }
    snprintf(t->more, sizeof(t->more), "%s", main_state_group_name(ui));
    if (v->filter != NULL) {
        snprintf(t->right, sizeof(t->right), _("with \"%s\""), v->filter);
        return;
    }
    used = snprintf(
        t->right, sizeof(t->right),
        ngettext("%s file, %s", "%s files, %s", (unsigned long)files->count),
        units_count((uint64_t)files->count, count), units_size(total, size));
    if (tables_of(ui)->wide && used > 0 && (size_t)used < sizeof(t->right)) {
        snprintf(t->right + used, sizeof(t->right) - (size_t)used,
                 _("   sorted by %s"), tables_column(ui, v->sort));
    }
}

/* "v 8.4M/s", "^ sharing", "not here"; the word where the rate has a column. */
static void draw_status(const struct spot *s)
{
    const struct row_transfer *t = s->row;
    const struct wording_look *look = wording_look(t->state);
    bool rate = s->look == 0;
    char number[UNITS_TEXT];
    int x = s->x;

    if (look->sign != 0 && (rate || t->state == TRANSFER_PAUSED)) {
        canvas_sign(s->c, x, s->y, look->sign, look->role);
        x += 2;
    } else if (look->character != '\0') {
        canvas_put(s->c, x, s->y, (uint32_t)look->character, look->role);
        x += 2;
    }
    if (rate && t->state == TRANSFER_LOADING && t->rate_down > 0) {
        draw_format(s->c, x, s->y, s->width, look->role, "%s/s",
                    units_short(t->rate_down, number));
    } else {
        canvas_text(s->c, x, s->y, s->width, look->role,
                    wording_state(t->state, t->seeders));
    }
}

/* Of a file alone it is not known. */
static void draw_rate(const struct spot *s)
{
    const struct row_transfer *t = s->row;

    if (model_transfer(&s->ui->model, t->group, t->name) != NULL) {
        item_draw_loading(s);
    }
}

static const struct column columns[] = {
    {"name", .look = {{2, COLUMNS_REST}, {2, COLUMNS_REST}}},
    {"size", .look = {{0, 9, true}, {0, 9, true}}},
    {"have", .look = {{0, 6, true}, {0, 6, true}}},
    {"pieces_have", .look = {{0, 0}, {1, 18}}, item_draw_strip},
    {"seeders", .look = {{0, 6, true}, {0, 6, true}}},
    {"rate_down", .look = {{0, 0}, {0, 8, true}}, draw_rate,
     .arrow = GLYPH_DOWN},
    {"eta", .look = {{0, 0}, {0, 7, true}}, item_draw_loading},
    {"state", .look = {{2, 10}, {1, 10}}, draw_status},
    {NULL},
};

static struct columns columns_for(const struct ui *ui, int width)
{
    struct columns k = {ROWS_TRANSFERS, columns, .look = width >= FILES_WIDE,
                        .sorted = ui->view->columns[tables_of(ui)->sort],
                        .reverse = tables_of(ui)->reverse};

    columns_place(&k, width);
    return k;
}

/* A file is shown as the transfer that it has, or would have. */
static struct row_transfer as_transfer(const struct main_item *item)
{
    struct row_transfer t =
        item->transfer != NULL
            ? *item->transfer
            : (struct row_transfer){.group = item->file->group,
                                    .name = item->file->name,
                                    .state = item->file->state,
                                    .have = item->file->have,
                                    .eta = -1};

    t.size = main_item_size(item);
    t.seeders = main_item_sources(item);
    return t;
}

/* The word of a state that has no sign, for 40 columns; NULL otherwise. */
static const char *tight_word(const struct main_item *item)
{
    enum transfer_state state = main_item_state(item);
    const struct wording_look *look = wording_look(state);

    if (state == TRANSFER_NONE) {
        return main_item_sources(item) == 0 ? _("none") : NULL;
    }
    return look->sign == 0 && look->character == '\0' ? _(look->word) : NULL;
}

/* Percent and a short sign, for 40 columns; returns where they begin. */
static int draw_tight(const struct main_item *item, struct canvas *c, int y)
{
    enum transfer_state state = main_item_state(item);
    const struct wording_look *look = wording_look(state);
    char text[UNITS_TEXT];
    const char *word = tight_word(item);
    int width = word == NULL ? 0 : cell_width(word);
    int x = c->width - (width < 6 ? 6 : width);

    snprintf(text, sizeof(text), "%d%%",
             draw_percent(main_item_have(item), main_item_size(item)));
    draw_right(c, x - 1, y, 4, ROLE_TEXT, text);
    if (word != NULL) {
        canvas_text(c, x, y, width, look->role, word);
    } else if (look->character != '\0') {
        canvas_put(c, x, y, (uint32_t)look->character, look->role);
    } else {
        canvas_sign(c, x, y, look->sign != 0 ? look->sign : GLYPH_NONE,
                    look->role);
    }
    if (state == TRANSFER_LOADING && item->transfer != NULL) {
        canvas_text(c, x + 1, y, 5, look->role,
                    units_short(item->transfer->rate_down, text));
    }
    return x - 6;
}

static void draw_row(struct ui *ui, struct canvas *c, int y, int pane,
                     const void *row)
{
    const struct main_item *item = row;

    if (tables_of(ui)->layout < LAYOUT_NARROW) {
        draw_name(c, 1, y, draw_tight(item, c, y), ROLE_TEXT, item->name);
    } else {
        struct columns k = columns_for(ui, c->width);
        struct row_transfer t = as_transfer(item);

        columns_draw_row(&k, ui, c, y, &t);
    }
    tables_draw_mark(ui, pane, c, y, row);
}

static void draw_empty(struct ui *ui, struct canvas *c)
{
    const struct row_group *g = main_state_group(ui);
    const char *text = "";

    if (g == NULL) {
        text = model_is_logged_in(&ui->model)
                   ? _("Files of the group you choose appear here.")
                   : _("Log in to see the files of your groups.\n\n"
                       "Enter   log in, or create an account");
    } else if (g->role == GROUP_PENDING) {
        text = _("You asked to join. The files appear here when the owner "
                 "lets you in.");
    } else if (g->role == GROUP_REJECTED) {
        text = _("Your request was refused.");
    } else if (tables_filtered(ui) != NULL) {
        text = _("Nothing here has such a name. Esc shows all.");
    } else {
        text = _("No files here yet.\n\ns   share a file from this "
                 "computer\n\nWhat members share appears here by itself.");
    }
    draw_wrapped(c, 2, c->height > 4 ? 1 : 0, c->width - 4, 0, c->height,
                 ROLE_TEXT, text);
}

/* Where there is room below the list: what is marked, and what marks are for.
 */
static void draw_marks(const struct ui *ui, int pane, struct canvas *c)
{
    const struct tables *v = tables_of(ui);
    char size[UNITS_TEXT];
    uint64_t bytes = 0;
    unsigned count = 0;
    int i;

    for (i = 0; i < v->table[pane].count; i++) {
        if (tables_is_marked(v, pane, v->table[pane].rows[i])) {
            bytes += main_item_size(v->table[pane].rows[i]);
            count++;
        }
    }
    if (count == 0) {
        draw_cut(c, 2, c->height - 2, c->width - 3, ROLE_FRAME,
                 _("Marked: none. Space marks a file, then d downloads every "
                   "marked file."));
        return;
    }
    draw_format(c, 2, c->height - 2, c->width - 3, ROLE_TEXT,
                ngettext("Marked: %u file, %s. d downloads it, u unmarks it.",
                         "Marked: %u files, %s. d downloads them, u unmarks "
                         "them.",
                         count),
                count, units_size(bytes, size));
}

void main_files_draw(struct ui *ui, int pane, struct canvas *c)
{
    const struct tables *v = tables_of(ui);
    int count = v->table[pane].count, top = v->layout < LAYOUT_NARROW ? 0 : 1;
    struct canvas rows = canvas_inside(c, 0, top, c->width, c->height - top);

    if (tables_has_focus(ui, pane)) {
        canvas_cursor(c, 0, top, false);
    }
    if (count == 0) {
        draw_empty(ui, c);
        return;
    }
    if (top > 0) {
        struct columns k = columns_for(ui, c->width);

        columns_draw_titles(&k, c, ROLE_FRAME);
    }
    if (c->width >= FILES_WIDE && count + 3 <= rows.height) {
        draw_marks(ui, pane, c);
    }
    tables_draw(ui, pane, &rows, draw_row);
}
