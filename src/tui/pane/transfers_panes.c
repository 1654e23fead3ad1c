/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/pane/transfers_panes.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "tui/pane/item_draw.h"
#include "tui/terminal/draw.h"
#include "tui/ui/columns.h"
#include "tui/ui/tables.h"
#include "tui/ui/ui.h"
#include "tui/ui/wording.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/text.h"
#include "util/units.h"

enum {
    DOWNLOADS_WIDE = 108, /* columns from which all columns are shown */
    DOWNLOADS_STRIP = 76, /* and from which the small map is */
    SHARING_HOLDERS = 70, /* and how many hold it */
    TAKERS_TAIL = 10,     /* free columns behind the rate of one */
};

bool transfers_is_done(const struct row_transfer *t)
{
    return t->have >= t->size && t->state != TRANSFER_HASHING &&
           t->state != TRANSFER_PUBLISHING && t->state != TRANSFER_CHECKING;
}

enum { FAILED, CHECKED, LOADING, PAUSED, WAITING, DONE, RANKS };

int transfers_rank(const struct row_transfer *t)
{
    static const int ranks[] = {
        [TRANSFER_FAILED] = FAILED,      [TRANSFER_HASHING] = CHECKED,
        [TRANSFER_PUBLISHING] = CHECKED, [TRANSFER_CHECKING] = CHECKED,
        [TRANSFER_LOADING] = LOADING,    [TRANSFER_PAUSED] = PAUSED,
        [TRANSFER_QUEUED] = WAITING,     [TRANSFER_WAITING] = WAITING,
        [TRANSFER_NONE] = DONE,          [TRANSFER_OLDER] = DONE,
        [TRANSFER_SHARING] = DONE,       [TRANSFER_STOPPED] = DONE,
    };

    return t->state == TRANSFER_STOPPED && t->have < t->size ? PAUSED
                                                             : ranks[t->state];
}

/* ---- Titles ------------------------------------------------------------- */

static void downloads_title(const struct tables *v, struct pane_title *t)
{
    const struct table *list = &v->table[TRANSFERS_DOWNLOADS];
    unsigned counts[RANKS] = {0};
    size_t used = 0;
    int i;

    for (i = 0; i < list->count; i++) {
        counts[transfers_rank(list->rows[i])]++;
    }
    for (i = 0; i < RANKS; i++) {
        const char *const formats[RANKS] = {
            _("%u failed"),
            _("%u checked"),
            _("%u loading"),
            _("%u paused"),
            ngettext("%u waits", "%u wait", counts[WAITING]),
            _("%u done")};
        char part[WORDING_MAX];

        if (counts[i] > 0) {
#pragma GCC diagnostic push
#pragma GCC diagnostic ignored "-Wformat-nonliteral"
            snprintf(part, sizeof(part), formats[i], counts[i]);
#pragma GCC diagnostic pop
            snprintf(t->right + used, sizeof(t->right) - used, "%s%s",
                     used > 0 ? ", " : "", part);
            used = strlen(t->right);
        }
    }
}

static void sharing_title(const struct tables *v, enum glyph_tier tier,
                          struct pane_title *t)
{
    unsigned count = (unsigned)v->table[TRANSFERS_SHARING].count;
    char text[UNITS_TEXT], up[5] = "", *shown;
    uint64_t rate = 0;
    unsigned i;

    for (i = 0; i < count; i++) {
        const struct row_transfer *t2 = v->table[TRANSFERS_SHARING].rows[i];

        rate += t2->rate_up;
    }
    text_encode(glyph_character(tier, GLYPH_UP), up);
    shown = mem_printf("%s %s", up, units_rate(rate, text));
    snprintf(t->right, sizeof(t->right),
             ngettext("%u file, %s", "%u files, %s", count), count, shown);
    free(shown);
}

static void takers_title(const struct tables *v, struct pane_title *t)
{
    unsigned count = (unsigned)v->table[TRANSFERS_TAKERS].count;

    snprintf(t->right, sizeof(t->right),
             ngettext("%u takes now", "%u take now", count), count);
}

void transfers_describe(const struct ui *ui, int pane, struct pane_title *t)
{
    const struct tables *v = tables_of(ui);

    if (v->filter != NULL) {
        snprintf(t->right, sizeof(t->right), _("with \"%s\""), v->filter);
    } else if (v->table[pane].count == 0) {
        return;
    } else if (pane == TRANSFERS_DOWNLOADS) {
        downloads_title(v, t);
    } else if (pane == TRANSFERS_SHARING) {
        sharing_title(v, ui->tier, t);
    } else {
        takers_title(v, t);
    }
}

/* ---- Downloads ---------------------------------------------------------- */

/* The word that stands in the place of a rate. */
static const char *short_state(const struct row_transfer *t)
{
    if (transfers_is_done(t)) {
        return _("done");
    }
    return t->state == TRANSFER_WAITING ? _("waits")
                                        : wording_state(t->state, 1);
}

static enum theme_role state_role(const struct row_transfer *t)
{
    switch (t->state) {
    case TRANSFER_FAILED:
        return ROLE_ERROR;
    case TRANSFER_WAITING:
        return ROLE_WARNING;
    case TRANSFER_SHARING:
        return ROLE_HAVE;
    default:
        return t->state == TRANSFER_LOADING ? ROLE_PART : ROLE_TEXT;
    }
}

static void draw_state(const struct spot *s)
{
    const struct row_transfer *t = s->row;

    columns_put(s, state_role(t),
                t->state == TRANSFER_LOADING ? _("loading") : short_state(t));
}

/* A state that has no column stands in the place of the rate. */
static void draw_rate(const struct spot *s)
{
    const struct row_transfer *t = s->row;

    if (t->state == TRANSFER_LOADING) {
        columns_put(s, ROLE_TEXT, s->text);
    } else if (s->look == 0) {
        draw_right(s->c, s->x + s->width, s->y, 9, state_role(t),
                   short_state(t));
    }
}

static const struct column download_columns[] = {
    {"name", .look = {{2, COLUMNS_REST}, {2, COLUMNS_REST}}},
    {"group", .look = {{2, 11}, {2, 16}}},
    {"size", .look = {{0, 0}, {0, 10, true}}},
    {"have", .look = {{0, 5, true}, {0, 6, true}}},
    {"pieces_have", .look = {{2, 12}, {2, 18}}, item_draw_strip, .extra = true},
    {"rate_down", .look = {{0, 7, true}, {0, 8, true}}, draw_rate,
     .arrow = GLYPH_DOWN},
    {"eta", .look = {{0, 7, true}, {0, 7, true}}, item_draw_loading},
    {"peers", .look = {{0, 6, true}, {0, 6, true}}, .quiet = true},
    {"state", .look = {{0, 0}, {1, 10}}, draw_state},
    {NULL},
};

/* ---- Sharing ------------------------------------------------------------ */

/* Who holds a file is known of the group in the main view; of others only who
 * is connected. */
static void draw_holders(const struct spot *s)
{
    const struct row_transfer *t = s->row;
    const struct row_file *f = model_file(&s->ui->model, t->group, t->name);

    if (f != NULL) {
        /* The tracker may not know of us yet. */
        uint32_t n = f->seeders == 0 && transfers_is_done(t) ? 1 : f->seeders;

        draw_format(s->c, s->x, s->y, s->width, ROLE_TEXT,
                    ngettext("%u holds it", "%u hold it", n), n);
    } else if (t->peers > 0) {
        draw_format(s->c, s->x, s->y, s->width, ROLE_TEXT, _("%u connected"),
                    t->peers);
    }
}

static void draw_rate_up(const struct spot *s)
{
    canvas_sign(s->c, s->x, s->y, GLYPH_UP, ROLE_HAVE);
    canvas_text(s->c, s->x + 2, s->y, 6, ROLE_TEXT, s->text);
}

static void draw_given(const struct spot *s)
{
    char text[WORDING_MAX];

    snprintf(text, sizeof(text), _("given %s"), s->text);
    columns_put(s, ROLE_TEXT, text);
}

static const struct column sharing_columns[] = {
    {"name", .look = {{2, COLUMNS_REST}, {2, COLUMNS_REST}}},
    {"group", .look = {{2, 11}, {2, 16}}},
    {"seeders", .look = {{1, 12}, {1, 19}}, draw_holders, .extra = true},
    {"rate_up", .look = {{1, 9}, {1, 9}}, draw_rate_up, .quiet = true},
    {"total_up", .look = {{0, 16, true}, {0, 16, true}}, draw_given,
     .quiet = true},
    {NULL},
};

/* ---- Who takes ---------------------------------------------------------- */

/* The file, and a bar of how much of it is there. */
static void draw_taken(const struct spot *s)
{
    const struct row_taker *k = s->row;
    int bar = (s->width - 2) * 20 / 47;

    draw_name(s->c, s->x, s->y, s->width - 2 - bar, ROLE_TEXT, s->text);
    draw_bar(s->c, s->x + s->width - bar, s->y, bar, k->pieces, k->piece_count);
}

static void draw_has(const struct spot *s)
{
    const struct row_taker *k = s->row;

    draw_format(s->c, s->x, s->y, s->width, ROLE_TEXT, _("has %d%%"),
                draw_percent(k->pieces, k->piece_count));
}

static void draw_took(const struct spot *s)
{
    draw_format(s->c, s->x, s->y, 16, ROLE_TEXT, _("took %s"), s->text);
}

static const struct column taker_columns[] = {
    {"user", .look = {{2, 8}, {2, 14}}},
    {"name", .look = {{1, COLUMNS_REST}, {1, COLUMNS_REST}}, draw_taken},
    {"rate_up", .look = {{2, 6}, {2, 6}}, draw_rate_up},
    {"pieces", .look = {{0, 0}, {3, 9}}, draw_has},
    {"total_up", .look = {{0, 0}, {2, 20}}, draw_took},
    {NULL},
};

/* ---- Lists -------------------------------------------------------------- */

static const char *empty_text(const struct ui *ui, int pane)
{
    if (tables_of(ui)->filter != NULL) {
        return _("Nothing here has such a name. Esc shows all.");
    }
    return pane == TRANSFERS_DOWNLOADS
               ? _("Nothing is loaded.\n\n1   go to the files, d downloads one")
           : pane == TRANSFERS_SHARING
               ? _("You share nothing now.   s   share a file")
               : _("Nobody takes anything from you now.");
}

/* One short line: a name, and what matters most. */
static void draw_tight(struct ui *ui, struct canvas *c, int y, int pane,
                       const void *row)
{
    const struct row_transfer *t = row;
    const struct row_taker *k = row;
    bool up = pane == TRANSFERS_SHARING;
    char text[UNITS_TEXT], percent[16] = "";
    uint64_t rate;

    if (pane == TRANSFERS_TAKERS) {
        draw_name(c, c->width - 12, y, 6, ROLE_TEXT, k->user);
        canvas_sign(c, c->width - 6, y, GLYPH_UP, ROLE_HAVE);
        canvas_text(c, c->width - 5, y, 5, ROLE_TEXT,
                    units_short(k->rate_up, text));
        draw_name(c, 1, y, c->width - 13, ROLE_TEXT, k->name);
        return;
    }
    rate = up ? t->rate_up : t->rate_down;
    snprintf(percent, sizeof(percent), "%d%%", draw_percent(t->have, t->size));
    draw_right(c, c->width - 8, y, 4, ROLE_TEXT, percent);
    if (rate > 0 && (up || t->state == TRANSFER_LOADING)) {
        canvas_sign(c, c->width - 7, y, up ? GLYPH_UP : GLYPH_DOWN, ROLE_PART);
        canvas_text(c, c->width - 6, y, 6, ROLE_TEXT, units_short(rate, text));
    } else {
        canvas_text(c, c->width - 7, y, 7, state_role(t), short_state(t));
    }
    draw_name(c, 1, y, c->width - 13, ROLE_TEXT, t->name);
    tables_draw_mark(ui, pane, c, y, row);
}

static struct columns columns_for(int pane, int width)
{
    struct columns k = {ROWS_TRANSFERS, download_columns,
                        .look = width >= DOWNLOADS_WIDE,
                        .extras = width >= DOWNLOADS_STRIP};

    if (pane == TRANSFERS_SHARING) {
        k.all = sharing_columns;
        k.extras = width >= SHARING_HOLDERS;
    } else if (pane == TRANSFERS_TAKERS) {
        k.kind = ROWS_TAKERS;
        k.all = taker_columns;
        width -= k.extras && k.look == 0 ? TAKERS_TAIL : 0;
    }
    columns_place(&k, width);
    return k;
}

/* What stands under the downloads when there is room. */
static void draw_note(const struct tables *v, struct canvas *c, int y)
{
    const struct row_transfer *t = v->focus == TRANSFERS_DOWNLOADS
                                       ? tables_chosen(v, TRANSFERS_DOWNLOADS)
                                       : NULL;
    char text[WORDING_SENTENCE];
    int i;

    if (t != NULL && t->reason != NULL) {
        wording_sentence(t->reason, text, sizeof(text));
        draw_cut(c, 2, y, c->width - 4, ROLE_WARNING, text);
        return;
    }
    for (i = 0; i < v->table[TRANSFERS_DOWNLOADS].count; i++) {
        const struct row_transfer *one = v->table[TRANSFERS_DOWNLOADS].rows[i];

        if (one->state == TRANSFER_PAUSED || one->state == TRANSFER_WAITING) {
            draw_cut(c, 2, y, c->width - 4, ROLE_FRAME,
                     _("Continue from where they stopped: verified pieces are "
                       "kept on disk."));
            return;
        }
    }
}

void transfers_draw(struct ui *ui, int pane, struct canvas *c)
{
    const struct tables *v = tables_of(ui);
    bool tight = v->layout < LAYOUT_NARROW;
    bool header = pane == TRANSFERS_DOWNLOADS && !tight;
    int count = v->table[pane].count, top = header ? 1 : 0, below = 0;
    struct columns k = columns_for(pane, c->width);
    struct canvas rows;

    if (tables_has_focus(ui, pane)) {
        canvas_cursor(c, 0, 0, false);
    }
    if (count == 0) {
        draw_wrapped(c, 2, header && c->height > 3 ? 1 : 0, c->width - 4, 0,
                     c->height, ROLE_TEXT, empty_text(ui, pane));
        return;
    }
    if (header) {
        columns_draw_titles(&k, c, ROLE_FRAME);
        below = count + 4 <= c->height ? 3 : 0;
    }
    rows = canvas_inside(c, 0, top, c->width, c->height - top - below);
    if (tight) {
        tables_draw(ui, pane, &rows, draw_tight);
    } else {
        columns_draw(&k, ui, pane, &rows);
    }
    if (below > 0) {
        draw_note(v, c, c->height - 2);
    }
}
