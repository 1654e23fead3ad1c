/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/pane/transfers_panes.h"

#include <stdio.h>
#include <stdlib.h>

#include "tui/pane/traffic_draw.h"
#include "tui/terminal/draw.h"
#include "tui/ui/itemname.h"
#include "tui/ui/tables.h"
#include "tui/ui/ui.h"
#include "tui/ui/wording.h"
#include "util/intl.h"
#include "util/text.h"
#include "util/units.h"

enum {
    TRANSFERS_TIMED_MS = 2000, /* of a shorter download no speed is told */
    TRANSFERS_GROUP = 16,      /* columns */
    TRANSFERS_SIZE = 9,
    TRANSFERS_READY = 16,
};

static bool is_busy(const struct row_transfer *t)
{
    return t->state == TRANSFER_LOADING || t->state == TRANSFER_HASHING ||
           t->state == TRANSFER_PUBLISHING || t->state == TRANSFER_CHECKING;
}

/* It was complete, so it is not in the queue. */
static bool is_done_but_away(const struct row_transfer *t)
{
    return (t->finished > 0 || t->is_original) && text_equal(t->cause, "away");
}

enum transfers_pane transfers_pane_of(const struct row_transfer *t)
{
    if (is_busy(t) || (t->state == TRANSFER_SHARING && t->takers > 0)) {
        return TRANSFERS_MOVING;
    }
    return t->state == TRANSFER_SHARING || is_done_but_away(t) ||
                   (t->state == TRANSFER_STOPPED && t->have >= t->size)
               ? TRANSFERS_DONE
               : TRANSFERS_NEXT;
}

const struct row_taker *transfers_taker(const struct ui *ui,
                                        const struct row_transfer *t)
{
    const struct rows *r = model_rows(&ui->model, ROWS_TAKERS);
    const struct row_taker *first = NULL;

    for (size_t i = 0; i < r->count; i++) {
        const struct row_taker *k = &r->takers[i];

        if (k->user != NULL && text_equal(k->name, t->name) &&
            text_equal(k->group, t->group) &&
            (first == NULL || text_compare(k->user, first->user) < 0)) {
            first = k;
        }
    }
    return first;
}

/* ---- Titles ------------------------------------------------------------- */

static void describe_moving(const struct table *list, const struct event *total,
                            struct pane_title *t)
{
    uint64_t down = 0, up = 0;
    unsigned in = 0, out = 0;
    char rate[UNITS_TEXT];

    for (int i = 0; i < list->count; i++) {
        const struct row_transfer *one = list->rows[i];

        in += one->state == TRANSFER_LOADING;
        out += one->takers > 0;
        down += one->rate_down;
        up += one->rate_up;
    }
    if (total != NULL) { /* small files come and go between two rows */
        down = total->rate_down > down ? total->rate_down : down;
        up = total->rate_up > up ? total->rate_up : up;
    }
    phrase_add(&t->after, ROLE_FRAME, _("%u in, %u out"), in, out);
    phrase_sign(&t->figures, ROLE_HAVE, GLYPH_DOWN);
    phrase_add(&t->figures, ROLE_TEXT, " %s  ", units_rate(down, rate));
    phrase_sign(&t->figures, ROLE_OUT, GLYPH_UP);
    phrase_add(&t->figures, ROLE_TEXT, " %s", units_rate(up, rate));
}

static unsigned count_files(const struct table *list)
{
    unsigned count = 0;

    for (int i = 0; i < list->count; i++) {
        const struct row_transfer *one = list->rows[i];

        count += one->files > 0 ? one->files_here : 1;
    }
    return count;
}

void transfers_describe(const struct ui *ui, int pane, struct pane_title *t)
{
    const struct tables *v = tables_of(ui);
    unsigned count = (unsigned)v->table[pane].count;
    char number[UNITS_TEXT];

    if (v->filter != NULL) {
        snprintf(t->right, sizeof(t->right), _("with \"%s\""), v->filter);
    } else if (count > 0 && pane == TRANSFERS_MOVING) {
        describe_moving(&v->table[pane], ui->model.rates, t);
    } else if (count > 0 && pane == TRANSFERS_NEXT) {
        phrase_add(&t->after, ROLE_FRAME,
                   ngettext("%s waits", "%s wait", count),
                   units_count(count, number));
        snprintf(t->right, sizeof(t->right), "%s",
                 count > 1 ? _("+ - earlier, later") : "");
    } else if (count > 0) {
        count = count_files(&v->table[pane]);
        phrase_add(&t->after, ROLE_FRAME,
                   ngettext("%s file", "%s files", count),
                   units_count(count, number));
        phrase_add(&t->figures, ROLE_FRAME, "%s  ", _("Last 24 hours"));
        traffic_draw_totals(ui, WINDOW_DAY, &t->figures);
    }
}

/* ---- The right part of a row -------------------------------------------- */

static void draw_ready(const struct ui *ui, const struct row_transfer *t,
                       struct canvas *c)
{
    char when[WORDING_MAX], text[PANE_TEXT_MAX];
    bool by_clock = t->eta >= 120 && t->eta < 12 * 3600;

    if (t->eta > 0) {
        snprintf(text, sizeof(text), by_clock ? _("ready %s") : _("%s left"),
                 by_clock ? wording_clock(ui_wall(ui) + t->eta, false, when)
                          : wording_time_left(t->eta, when));
        draw_right(c, c->width, 0, TRANSFERS_READY - 1, ROLE_FRAME, text);
    }
}

static void draw_busy(const struct ui *ui, const struct row_transfer *t,
                      struct canvas *c)
{
    int end = c->width - (c->width >= 34 ? TRANSFERS_READY : 0);
    int rate = c->width >= 44 ? 9 : 6;
    char text[WORDING_MAX];

    if (end - rate - 5 >= 4) {
        draw_bar(c, 0, 0, end - rate - 5, t->have, t->size);
    }
    draw_right(c, end - rate, 0, 4, ROLE_TEXT,
               wording_percent(t->have, t->size, text));
    if (t->state != TRANSFER_LOADING) {
        draw_cut(c, end - rate + 1, 0, c->width - end + rate - 1, ROLE_FRAME,
                 wording_state(t->state, 1));
        return;
    }
    draw_right(c, end, 0, rate, ROLE_HAVE, units_short(t->rate_down, text));
    if (end < c->width) {
        draw_ready(ui, t, c);
    }
}

static void add_takers(const struct ui *ui, const struct row_transfer *t,
                       struct phrase *out)
{
    const struct row_taker *k = transfers_taker(ui, t);

    if (k != NULL && t->takers > 1) {
        phrase_add(out, ROLE_FRAME, _("to %s and %u more"), k->user,
                   t->takers - 1);
    } else if (k != NULL) {
        phrase_add(out, ROLE_FRAME, _("to %s, has %d%%"), k->user,
                   draw_percent(k->pieces, k->piece_count));
    }
}

static void add_why(const struct row_transfer *t, bool is_short,
                    struct phrase *out)
{
    char why[WORDING_SENTENCE];

    if (t->have > 0 && t->have < t->size && !is_short) {
        phrase_add(out, ROLE_TEXT, "%d%%  ", draw_percent(t->have, t->size));
    }
    if (t->state == TRANSFER_QUEUED && t->reason != NULL && !is_short) {
        /* The rest is its number, which begins the row. */
        phrase_add(out, ROLE_FRAME, "%.*s", (int)strcspn(t->reason, ";"),
                   t->reason);
        return;
    }
    phrase_add(out, t->state == TRANSFER_FAILED ? ROLE_ERROR : ROLE_FRAME, "%s",
               t->reason != NULL && t->state != TRANSFER_PAUSED && !is_short
                   ? wording_paths(t->reason, why, sizeof(why))
                   : wording_state(t->state, 1));
}

static void add_origin(const struct row_transfer *t, int room,
                       struct phrase *out)
{
    char took[UNITS_TEXT], rate[UNITS_TEXT], why[WORDING_SENTENCE];

    if (t->reason != NULL || t->state == TRANSFER_STOPPED) {
        phrase_add(out, ROLE_FRAME, "%s",
                   t->reason != NULL
                       ? wording_paths(t->reason, why, sizeof(why))
                       : _("not shared now"));
    } else if (t->givers != NULL && t->took_ms >= TRANSFERS_TIMED_MS) {
        units_duration(t->took_ms / 1000, took);
        units_rate(t->have * 1000 / (uint64_t)t->took_ms, rate);
        phrase_add(out, ROLE_FRAME, _("in %s, %s, from %s"), took, rate,
                   t->givers);
        if (out->width > room) {
            *out = (struct phrase){0};
            phrase_add(out, ROLE_FRAME, _("in %s, %s"), took, t->givers);
        }
    } else if (t->givers != NULL) {
        phrase_add(out, ROLE_FRAME, _("from %s"), t->givers);
    } else if (t->is_original) {
        phrase_add(out, ROLE_FRAME, "%s", _("shared from here"));
    }
}

static void draw_story(const struct ui *ui, int pane,
                       const struct row_transfer *t, struct canvas *c)
{
    bool is_short = tables_of(ui)->layout < LAYOUT_NARROW;
    char text[WORDING_MAX];
    const char *end = pane == TRANSFERS_MOVING ? units_short(t->rate_up, text)
                      : pane == TRANSFERS_DONE && t->finished > 0
                          ? wording_when(t->finished, ui_wall(ui), text)
                          : "";
    int room = c->width - cell_width(end) - (end[0] != '\0');
    struct phrase words = {0};

    if (pane == TRANSFERS_NEXT) {
        add_why(t, is_short, &words);
    } else if (pane == TRANSFERS_MOVING && !is_short) {
        add_takers(ui, t, &words);
    } else if (!is_short) {
        add_origin(t, room, &words);
    }
    phrase_draw(&words, c, 0, 0, room);
    draw_right(c, c->width, 0, c->width,
               pane == TRANSFERS_MOVING ? ROLE_OUT : ROLE_FRAME, end);
}

/* ---- Lists -------------------------------------------------------------- */

static void draw_sign(int pane, const struct row_transfer *t, struct canvas *c,
                      int x, int y)
{
    if (t->state == TRANSFER_FAILED) {
        canvas_sign(c, x, y, GLYPH_FAILED, ROLE_ERROR);
    } else if (is_done_but_away(t)) {
        canvas_sign(c, x, y, GLYPH_NONE, ROLE_WARNING);
    } else if (pane == TRANSFERS_DONE) {
        canvas_sign(c, x, y, GLYPH_DONE,
                    t->state == TRANSFER_SHARING ? ROLE_HAVE : ROLE_FRAME);
    } else if (t->state == TRANSFER_LOADING) {
        canvas_sign(c, x, y, GLYPH_DOWN, ROLE_HAVE);
    } else if (t->state == TRANSFER_SHARING) {
        canvas_sign(c, x, y, GLYPH_UP, ROLE_OUT);
    } else if (t->state == TRANSFER_PAUSED || t->state == TRANSFER_STOPPED) {
        canvas_sign(c, x, y, GLYPH_PAUSED, ROLE_FRAME);
    } else if (t->place > 0 && t->place < 100) {
        draw_format(c, x - 1, y, 2, ROLE_TITLE, "%2u", t->place);
    }
}

/* The three lists have the same columns, and read as one. */
static void draw_row(struct ui *ui, struct canvas *c, int y, int pane,
                     const void *row)
{
    const struct tables *v = tables_of(ui);
    const struct row_transfer *t = row;
    bool tight = v->layout < LAYOUT_NARROW;
    int width = tight ? 10 : c->width * 45 / 100, x = tight ? 1 : 2;
    struct canvas story = canvas_inside(c, c->width - 1 - width, y, width, 1);
    int end = c->width - width - (tight ? 2 : 3);
    char *name = itemname_shown(ui, t->group, t->name);
    /* A long name takes the room of its row's group, and then of the size. */
    const int name_end = x + 2 + cell_width(name);
    char size[UNITS_TEXT];

    if (v->layout >= LAYOUT_FULL && name_end <= end - TRANSFERS_SIZE) {
        draw_right(c, end, y, TRANSFERS_SIZE, ROLE_TEXT,
                   units_size(t->size, size));
        end -= TRANSFERS_SIZE;
    }
    if (v->wide && name_end <= end - TRANSFERS_GROUP) {
        end -= TRANSFERS_GROUP;
        draw_name(c, end + 2, y, TRANSFERS_GROUP - 2, ROLE_FRAME,
                  model_group_title(&ui->model, t->group));
    }
    draw_sign(pane, t, c, x, y);
    draw_literal(c, x + 2, y, end - x - 2, ROLE_TEXT, name);
    free(name);
    if (is_busy(t)) {
        draw_busy(ui, t, &story);
    } else {
        draw_story(ui, pane, t, &story);
    }
    tables_draw_mark(ui, pane, c, y, row);
}

void transfers_draw(struct ui *ui, int pane, struct canvas *c)
{
    static const char *const empty[TRANSFERS_PANES] = {
        N_("No transfers. In view 1, d downloads a file."),
        N_("The queue is empty."), N_("Nothing is here yet. s shares a file.")};
    const struct tables *v = tables_of(ui);

    if (v->table[pane].count > 0) {
        tables_draw(ui, pane, c, draw_row);
        return;
    }
    if (tables_has_focus(ui, pane)) {
        canvas_cursor(c, 0, 0, false);
    }
    draw_wrapped(c, 2, 0, c->width - 3, 0, c->height, ROLE_FRAME,
                 v->filter != NULL ? _("No match. Esc shows all.")
                                   : _(empty[pane]));
}
