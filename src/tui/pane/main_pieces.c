/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/pane/main.h"

#include <stdio.h>
#include <string.h>

#include "tui/pane/item_draw.h"
#include "tui/terminal/draw.h"
#include "tui/ui/main_state.h"
#include "tui/ui/ui.h"
#include "tui/ui/wording.h"
#include "util/intl.h"
#include "util/units.h"

enum {
    PIECES_ROOMY = 43, /* columns from which the legend has room */
    PIECES_WIDE = 60,  /* columns from which the name stands in the frame */
    PIECES_GUTTER = 5, /* columns of the piece number at the left */
    PIECES_LEGEND = 2, /* rows under the map */
};

void main_pieces_describe(const struct ui *ui, int pane, struct pane_title *t)
{
    const struct main_item *item = main_state_item(ui);
    char count[UNITS_TEXT], size[UNITS_TEXT];

    (void)pane;
    if (item == NULL) {
        return;
    }
    if (ui->main->map.kind != GRID_STATE) {
        snprintf(t->more, sizeof(t->more), "%s",
                 piecemap_title(&ui->main->map));
    } else if (tables_of(ui)->wide) {
        snprintf(t->more, sizeof(t->more), "%s", item->name);
    }
    snprintf(t->right, sizeof(t->right), _("%s x %s"),
             units_count(main_item_pieces(item), count),
             units_size(main_item_piece_length(item), size));
}

void main_pieces_summary(const struct ui *ui, char *out, size_t size)
{
    const struct main_item *item = main_state_item(ui);
    char amount[WORDING_MAX], left[WORDING_MAX];
    const struct row_transfer *t;

    out[0] = '\0';
    if (item == NULL) {
        return;
    }
    t = item->transfer;
    if (t != NULL && t->reason != NULL) {
        wording_sentence(t->reason, out, size);
        return;
    }
    wording_amount(main_item_have(item), main_item_size(item), amount);
    if (t != NULL && t->state == TRANSFER_LOADING && t->eta >= 0) {
        snprintf(out, size,
                 ngettext("%s  %s left  from %u peer",
                          "%s  %s left  from %u peers", t->peers),
                 amount, wording_time_left(t->eta, left), t->peers);
    } else {
        snprintf(out, size, "%s  %s", amount,
                 wording_state(main_item_state(item), main_item_sources(item)));
    }
}

/* ---- The map ---------------------------------------------------------- */

void main_pieces_strip(struct ui *ui, struct canvas *c)
{
    const struct event_pieces *p = main_state_pieces(ui);
    const struct main_item *item = main_state_item(ui);

    if (p != NULL && c->height > 0) {
        piecemap_draw(&ui->main->map, p, c, 0, false, MAIN_PIECES);
    } else if (item != NULL && c->height > 0) {
        draw_bar(c, 0, 0, c->width, main_item_have(item), main_item_size(item));
    }
}

/* ---- The lines around it ---------------------------------------------- */

static void describe_map(const struct ui *ui, const struct event_pieces *p,
                         uint32_t verified, int width, char *out, size_t size)
{
    char count[UNITS_TEXT], all[UNITS_TEXT], scale[WORDING_MAX];
    int used;

    units_count(verified, count);
    if (width < PIECES_ROOMY) {
        snprintf(out, size, _("%s of %s verified"), count,
                 units_count(p->piece_count, all));
        return;
    }
    piecemap_scale(&ui->main->map, scale, sizeof(scale));
    used = snprintf(out, size, _("%s   %s verified"), scale, count);
    if (width >= PIECES_WIDE && used > 0 && (size_t)used < size) {
        snprintf(out + used, size - (size_t)used, _("   %u arriving   %u bad"),
                 grid_arriving(p), p->bad_count);
    }
}

static void draw_progress(const struct main_item *item, struct canvas *c)
{
    char amount[WORDING_MAX], text[WORDING_MAX], left[UNITS_TEXT];
    char beside[WORDING_MAX];
    const struct row_transfer *t = item->transfer;
    uint64_t have = main_item_have(item), size = main_item_size(item);
    bool wide = c->width >= PIECES_WIDE;
    int bar = wide ? c->width - 31 : c->width - 18;
    int y = wide ? 0 : 1;

    wording_amount(have, size, amount);
    left[0] = '\0';
    if (t != NULL && t->state == TRANSFER_LOADING && t->eta >= 0) {
        units_duration(t->eta, left);
    }
    if (!wide) {
        int room = cell_width(amount);

        draw_name(c, 1, 0, c->width - room - 4, ROLE_TITLE, item->name);
        draw_right(c, c->width - 1, 0, room, ROLE_TEXT, amount);
    }
    if (wide) { /* a long amount takes from the bar, not from itself */
        int used;

        snprintf(beside, sizeof(beside), "%.30s  %.16s", amount, left);
        used = cell_width(beside);
        bar = bar < c->width - used - 9 ? bar : c->width - used - 9;
    }
    draw_bar(c, 1, y, bar, have, size);
    snprintf(text, sizeof(text), "%d%%", draw_percent(have, size));
    canvas_text(c, bar + 2 + (wide ? 1 : 0), y, 4, ROLE_TITLE, text);
    if (wide) {
        canvas_text(c, bar + 8, 0, c->width - bar - 9, ROLE_TEXT, beside);
    } else if (left[0] != '\0') {
        snprintf(text, sizeof(text), _("%.20s left"), left);
        draw_right(c, c->width - 1, 1, 12, ROLE_TEXT, text);
    } else {
        draw_right(
            c, c->width - 1, 1, 12, ROLE_TEXT,
            wording_state(main_item_state(item), main_item_sources(item)));
    }
}

/* Which line stands under the map. */
static void draw_note(struct ui *ui, const struct main_item *item,
                      const struct event_pieces *p, struct canvas *c, int y,
                      bool focused)
{
    int x = c->width >= PIECES_WIDE ? PIECES_GUTTER + 1 : 1;
    char text[PANE_TEXT_MAX];
    const char *reason = item->transfer != NULL ? item->transfer->reason : NULL;
    uint32_t verified = item->transfer != NULL ? item->transfer->pieces_have
                        : main_item_have(item) >= main_item_size(item)
                            ? p->piece_count
                            : 0;

    if (focused) {
        piecemap_describe(&ui->main->map, p, main_state_peers(ui), text,
                          sizeof(text));
    } else if (reason != NULL) {
        wording_sentence(reason, text, sizeof(text));
    } else {
        describe_map(ui, p, verified, c->width, text, sizeof(text));
    }
    draw_cut(c, x, y, c->width - x - 1,
             reason != NULL && !focused ? ROLE_WARNING : ROLE_TEXT, text);
}

void main_pieces_draw(struct ui *ui, int pane, struct canvas *c)
{
    bool focused = tables_has_focus(ui, pane);
    const struct main_item *item = main_state_item(ui);
    const struct event_pieces *p;
    struct canvas map;
    bool wide = c->width >= PIECES_WIDE;
    int top = 2;
    int below = wide ? 2 : PIECES_LEGEND;

    if (focused) {
        canvas_cursor(c, 1, 0, false);
    }
    if (item == NULL) {
        draw_wrapped(c, 1, 1, c->width - 2, 0, 3, ROLE_TEXT,
                     _("The pieces of the chosen file appear here."));
        return;
    }
    draw_progress(item, c);
    p = main_state_pieces(ui);
    if (p == NULL) {
        item_draw_about(item, c, 3);
        return;
    }
    if (c->height < 6) {
        below = 0; /* the map matters more than its legend */
    }
    map = canvas_inside(c, wide ? 1 : 0, top, c->width - (wide ? 2 : 1),
                        c->height - top - below);
    piecemap_draw(&ui->main->map, p, &map, PIECES_GUTTER, focused, pane);
    if (below > 0) {
        draw_note(ui, item, p, c, wide ? 1 : c->height - 2, focused);
        piecemap_legend(&ui->main->map, c, 1, c->height - 1);
    }
}

bool main_pieces_press(struct ui *ui, int key)
{
    return piecemap_key(&ui->main->map, key);
}

void main_pieces_click(struct ui *ui, int row, int column)
{
    piecemap_click(&ui->main->map, row, column);
}
