/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/view/view_detail.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "tui/pane/detail_panes.h"
#include "tui/pane/item_draw.h"
#include "tui/pane/main.h"
#include "tui/terminal/draw.h"
#include "tui/ui/band.h"
#include "tui/ui/directory.h"
#include "tui/ui/main_state.h"
#include "tui/ui/panes.h"
#include "tui/ui/ui.h"
#include "tui/ui/wording.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/text.h"

enum detail_pane {
    DETAIL_PIECES,
    DETAIL_PEERS,
    DETAIL_ARRIVING, /* these two only on large screens */
    DETAIL_RATES,
    DETAIL_PANES
};

enum detail_sort { BY_NAME, BY_LOAD };

/* The file it is about is the main view's chosen one. */
struct detail_view {
    struct tables t;
    char *group, *name; /* it was opened for this file */
};

enum {
    RATES_COLUMNS = 40, /* of 118 */
    PEERS_ROWS = 7,     /* on a large screen: with the header */
    ARRIVING_ROWS = 4,
    GUTTER = 5, /* columns of the pieces' numbers */
    GUTTER_WIDE = 6,
    STRIP = 5, /* rows of the map on small screens */
};

static struct detail_view *state_of(const struct ui *ui)
{
    return ui->view_state[VIEW_DETAIL];
}

/* The file is gone, or another one was chosen. This tests the row that the
 * panes draw. An open folder keeps its row, so the model is asked as well. */
static bool is_over(const struct ui *ui)
{
    const struct detail_view *v = state_of(ui);
    const struct main_item *row = main_state_item(ui);
    struct main_item known;

    return row == NULL || !text_equal(row->group, v->group) ||
           !text_equal(row->name, v->name) ||
           !main_item_find(ui, v->group, v->name, &known);
}

bool view_detail_choose(struct ui *ui, const char *group, const char *name)
{
    struct detail_view *v = state_of(ui);
    struct main_item item;

    if (group == NULL || model_group(&ui->model, group) == NULL ||
        !main_item_find(ui, group, name, &item)) {
        return false;
    }
    mem_set_string(&v->group, group);
    mem_set_string(&v->name, name);
    if (!is_over(ui)) {
        return true;
    }
    main_state_choose_group(ui, v->group);
    if (ui->main->t.filter != NULL &&
        !list_matches(v->name, ui->main->t.filter)) {
        free(ui->main->t.filter);
        ui->main->t.filter = NULL;
    }
    main_state_choose_file(ui, v->name);
    return !is_over(ui);
}

/* ---- Peers ------------------------------------------------------------ */

static int compare_peers(const void *left, const void *right, int column)
{
    const struct row_peer *a = left, *b = right;
    int order = column == BY_LOAD ? (b->use > a->use) - (b->use < a->use) : 0;

    return order != 0 ? order : main_peers_compare(a, b, column);
}

/* ---- Pieces ----------------------------------------------------------- */

static bool is_wide(const struct ui *ui, const struct canvas *c)
{
    return tables_of(ui)->alone ? c->cells->width >= LAYOUT_WIDE_FROM
                                : tables_of(ui)->layout == LAYOUT_LARGE;
}

/* The map, and a line of words below it. */
static void draw_pieces(struct ui *ui, int pane, struct canvas *c)
{
    const struct event_pieces *p = main_state_pieces(ui);
    bool focused = tables_has_focus(ui, pane), wide = is_wide(ui, c);
    struct piecemap *m = band_map(ui);
    struct canvas map =
        canvas_inside(c, 0, 0, c->width - (wide ? 0 : 1), c->height - 1);
    char text[WORDING_SENTENCE];

    if (focused) {
        canvas_cursor(c, 1, 0, false);
    }
    if (p == NULL) {
        item_draw_about(ui, main_state_item(ui), c, 0);
        return;
    }
    piecemap_draw(m, p, &map, wide ? GUTTER_WIDE : GUTTER, focused, pane);
    if ((wide || !focused) && !m->has_moved) {
        piecemap_legend(m, c, m->gutter, c->height - 1);
        return;
    }
    piecemap_describe(m, p, text, sizeof(text));
    draw_cut(c, wide ? GUTTER_WIDE : 1, c->height - 1,
             c->width - 1 - (wide ? GUTTER_WIDE : 1), ROLE_TEXT, text);
}

/* The map was drawn: its scale is known. */
static void describe_pieces(const struct ui *ui, int pane, struct pane_title *t)
{
    const struct piecemap *m = &ui->main->map;
    char scale[WORDING_SENTENCE];

    (void)pane;
    snprintf(t->more, sizeof(t->more), "%s", piecemap_title(m));
    if (main_state_pieces(ui) != NULL) {
        piecemap_scale(m, scale, sizeof(scale));
        snprintf(t->right, sizeof(t->right), "%.200s   %s%s", scale,
                 tables_of(ui)->wide ? _("- + Zoom   ") : "",
                 _("o Other view"));
    }
}

static const struct pane panes[DETAIL_PANES] = {
    /* What belongs to the file works in both panes. */
    [DETAIL_PIECES] = {.title = N_("Pieces"),
                       .contexts = ACTION_IN_FILES | ACTION_IN_PIECES,
                       .keys = "p e o t z Tab",
                       .draw = draw_pieces,
                       .describe = describe_pieces,
                       .press = main_pieces_press,
                       .click = main_pieces_click},
    [DETAIL_PEERS] = {.title = N_("Peers"),
                      .contexts = ACTION_IN_FILES | ACTION_IN_PEERS,
                      .keys = "p e b t z Tab",
                      .draw = detail_peers_draw,
                      .describe = detail_peers_describe,
                      .row = main_state_peer,
                      .name = offsetof(struct row_peer, user),
                      .key = main_state_peer_key,
                      .compare = compare_peers,
                      .sorted = true,
                      .searched = true,
                      .sign_from = CELL_SIDE_MAX},
    [DETAIL_ARRIVING] = {.title = N_("Arriving now"),
                         .right = N_("piece, blocks of 16 KiB, peer"),
                         .draw = detail_arriving_draw},
    [DETAIL_RATES] = {.title = N_("Speed"), .draw = detail_rates_draw},
};

static const char *const columns[] = {
    [BY_NAME] = N_("Peer"), [BY_LOAD] = N_("Load"), NULL};

static void drop(void *state)
{
    struct detail_view *v = state;

    free(v->group);
    free(v->name);
}

/* ---- Layouts ------------------------------------------------------------ */

/* Title and header; returns the row of the line below them. */
static int draw_top(struct ui *ui, struct canvas *c, bool wide)
{
    const struct main_item *item = main_state_item(ui);
    char path[DIRECTORY_LABEL];
    int rows = detail_header_rows(item, wide);
    struct canvas header = canvas_inside(c, 0, 2, c->width - 1, rows);
    struct canvas line = canvas_inside(c, 0, 1, c->width, 1);
    struct pane_title t = {.title = ""};

    snprintf(t.title, sizeof(t.title), "%s", directory_path(item, path));
    detail_origin(ui, item, c->width >= LAYOUT_WIDE_FROM, t.right,
                  sizeof(t.right));
    panes_title(&line, &t, false);
    detail_header(ui, item, &header, wide);
    return 2 + rows;
}

static void draw_standard(struct ui *ui, struct canvas *c)
{
    int top = draw_top(ui, c, false);
    int room = c->height - 2 - top; /* between the lines */
    int peers = (room - 2) * 3 / 7 + 1;
    int middle = c->height - PANES_FRAME - peers;

    panes_place(ui, DETAIL_PIECES, c, 0, top, c->width, middle - top);
    panes_place(ui, DETAIL_PEERS, c, 0, middle, c->width, c->height - middle);
}

static void draw_large(struct ui *ui, struct canvas *c)
{
    int top = draw_top(ui, c, true);
    int bottom = c->height;
    int more = c->height - 34 > 0 ? c->height - 34 : 0;
    int arriving = PANES_FRAME + ARRIVING_ROWS + more / 4;
    int peers = PANES_FRAME + PEERS_ROWS + more / 4;
    int middle = bottom - arriving - peers;
    int left = c->width - 1 - (c->width - 2) * RATES_COLUMNS / 118;

    panes_place(ui, DETAIL_PIECES, c, 0, top, c->width, middle - top);
    panes_place(ui, DETAIL_PEERS, c, 0, middle, left, peers);
    panes_place(ui, DETAIL_ARRIVING, c, 0, bottom - arriving, left, arriving);
    panes_place(ui, DETAIL_RATES, c, left, middle, c->width - left,
                bottom - middle);
}

/* No frames: the name, the map, and the peers below it. */
static void draw_stack(struct ui *ui, struct canvas *c)
{
    const struct main_item *item = main_state_item(ui);
    char path[DIRECTORY_LABEL];
    bool on_peers = tables_has_focus(ui, DETAIL_PEERS);
    int map_rows = on_peers ? 2 : (c->height - 1) * STRIP / 9;
    struct canvas map = canvas_inside(c, 0, 1, c->width, map_rows);
    struct canvas peers =
        canvas_inside(c, 0, 1 + map_rows, c->width, c->height - 1 - map_rows);
    char text[WORDING_MAX], left[WORDING_MAX] = "";
    int used;

    if (item->transfer != NULL && item->transfer->state == TRANSFER_LOADING) {
        wording_time_left(item->transfer->eta, left);
    }
    used = snprintf(text, sizeof(text), "%d%%%s%s", main_item_percent(item),
                    left[0] != '\0' ? " " : "", left);
    draw_name(c, 0, 0, c->width - used - 1, ROLE_TITLE,
              directory_path(item, path));
    draw_right(c, c->width, 0, used, ROLE_TEXT, text);
    if (main_state_pieces(ui) != NULL) {
        piecemap_draw(band_map(ui), main_state_pieces(ui), &map, 0, !on_peers,
                      DETAIL_PIECES);
    } else {
        item_draw_about(ui, item, &map, 0);
    }
    detail_peers_draw(ui, DETAIL_PEERS, &peers);
}

static void draw_micro(struct ui *ui, struct canvas *c)
{
    struct canvas small = canvas_inside(c, 0, 1, c->width, c->height - 1);

    draw_name(c, 0, 0, c->width - 2, ROLE_TITLE, main_state_item(ui)->name);
    canvas_cursor(c, 0, 0, false);
    item_draw_small(main_state_item(ui), &small);
}

static void draw_tiny(struct ui *ui, struct canvas *c)
{
    item_draw_tiny(main_state_item(ui), c);
}

static void chosen(const struct ui *ui, struct selection *out)
{
    const struct row_peer *p = tables_chosen(tables_of(ui), DETAIL_PEERS);

    out->group = main_state_group_name(ui);
    out->name = main_state_file_name(ui);
    if (p != NULL && tables_has_focus(ui, DETAIL_PEERS)) {
        out->user = p->user;
    }
}

const struct view_ops view_detail = {
    .name = "detail",
    .size = sizeof(struct detail_view),
    .panes = panes,
    .pane_count = DETAIL_PANES,
    .columns = columns,
    .free = drop,
    .draw = {[LAYOUT_TINY] = draw_tiny,
             [LAYOUT_MICRO] = draw_micro,
             [LAYOUT_STACK] = draw_stack,
             [LAYOUT_NARROW] = draw_standard,
             [LAYOUT_LARGE] = draw_large},
    .is_over = is_over,
    .chosen = chosen,
};
