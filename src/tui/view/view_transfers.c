/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/view/view_transfers.h"

#include <stdlib.h>
#include <string.h>

#include "tui/pane/item_draw.h"
#include "tui/pane/transfers_panes.h"
#include "tui/terminal/draw.h"
#include "tui/ui/main_state.h"
#include "tui/ui/panes.h"
#include "tui/ui/tables.h"
#include "tui/ui/ui.h"
#include "tui/ui/wording.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/text.h"

enum transfers_sort { BY_STATUS, BY_NAME, BY_GROUP, BY_HAVE, BY_RATE };

/* ---- What belongs where ------------------------------------------------- */

/* Under way, or loaded since the start. */
static bool is_download(const struct ui *ui, const void *row)
{
    const struct row_transfer *t = row;

    (void)ui;
    return t->name != NULL && (!transfers_is_done(t) || t->total_down > 0);
}

/* Complete and offered, or given while it is loaded. */
static bool is_shared(const struct ui *ui, const void *row)
{
    const struct row_transfer *t = row;

    (void)ui;
    return t->name != NULL && (t->state == TRANSFER_SHARING || t->total_up > 0);
}

/* ---- Order -------------------------------------------------------------- */

static int more_first(double a, double b)
{
    return a < b ? 1 : a > b ? -1 : 0;
}

static double share_of(const struct row_transfer *t)
{
    return t->have >= t->size ? 1 : (double)t->have / (double)t->size;
}

static int compare_by(int column, const struct row_transfer *a,
                      const struct row_transfer *b)
{
    int order;

    switch (column) {
    case BY_STATUS:
        order = transfers_rank(a) - transfers_rank(b);
        return order != 0 ? order : more_first(share_of(a), share_of(b));
    case BY_GROUP:
        return text_compare(a->group, b->group);
    case BY_HAVE:
        return more_first(share_of(a), share_of(b));
    case BY_RATE:
        return more_first((double)a->rate_down + (double)a->rate_up,
                          (double)b->rate_down + (double)b->rate_up);
    default:
        return 0;
    }
}

/* Total, so that rows do not jump between two drawings. */
static int compare_items(const void *left, const void *right, int column)
{
    const struct row_transfer *a = left, *b = right;
    int order = compare_by(column, a, b);

    order = order != 0 ? order : text_compare(a->name, b->name);
    return order != 0 ? order : text_compare(a->group, b->group);
}

static int compare_takers(const void *left, const void *right, int column)
{
    const struct row_taker *a = left, *b = right;
    int order = text_compare(a->user, b->user);

    (void)column;
    return order != 0 ? order : text_compare(a->name, b->name);
}

/* ---- The lists ---------------------------------------------------------- */

static char *item_key(const void *row)
{
    const struct row_transfer *t = row;

    return mem_printf("%s\n%s", t->group == NULL ? "" : t->group, t->name);
}

static char *taker_key(const void *row)
{
    const struct row_taker *k = row;

    return mem_printf("%s\n%s\n%s", k->user, k->group, k->name);
}

static const struct pane panes[TRANSFERS_PANES] = {
    [TRANSFERS_DOWNLOADS] = {.title = N_("Downloads"),
                             .contexts = ACTION_IN_FILES,
                             .draw = transfers_draw,
                             .describe = transfers_describe,
                             .kind = ROWS_TRANSFERS,
                             .shows = is_download,
                             .name = offsetof(struct row_transfer, name),
                             .key = item_key,
                             .compare = compare_items,
                             .filtered = true,
                             .sorted = true,
                             .marked = true},
    [TRANSFERS_SHARING] = {.title = N_("Sharing"),
                           .contexts = ACTION_IN_FILES,
                           .draw = transfers_draw,
                           .describe = transfers_describe,
                           .kind = ROWS_TRANSFERS,
                           .shows = is_shared,
                           .name = offsetof(struct row_transfer, name),
                           .key = item_key,
                           .compare = compare_items,
                           .filtered = true,
                           .sorted = true,
                           .marked = true},
    [TRANSFERS_TAKERS] = {.title = N_("Who takes from you"),
                          .tab = N_("Takers"),
                          .contexts = ACTION_IN_TAKERS,
                          .draw = transfers_draw,
                          .describe = transfers_describe,
                          .kind = ROWS_TAKERS,
                          .name = offsetof(struct row_taker, name),
                          .key = taker_key,
                          .compare = compare_takers,
                          .filtered = true},
};

static const char *const columns[] = {
    [BY_STATUS] = N_("Status"), [BY_NAME] = N_("Name"),
    [BY_GROUP] = N_("Group"),   [BY_HAVE] = N_("Have"),
    [BY_RATE] = N_("Speed"),    NULL};

/* ---- Layout ------------------------------------------------------------- */

/* Three panes, one below the other; the downloads get half of the rows. */
static void draw_three(struct ui *ui, struct canvas *c)
{
    int bottom = c->height;
    int less = (c->height - 5) / 4;
    int takers = bottom - less, sharing = takers - 1 - less;

    panes_place(ui, TRANSFERS_DOWNLOADS, c, 0, 2, c->width - 1, sharing - 3);
    panes_place(ui, TRANSFERS_SHARING, c, 0, sharing, c->width - 1, less);
    panes_place(ui, TRANSFERS_TAKERS, c, 0, takers, c->width - 1, less);
}

/* The chosen item of downloads or sharing; NULL: nothing is, or another pane
 * has the focus. */
static const struct row_transfer *chosen_item(const struct tables *v)
{
    return v->focus == TRANSFERS_TAKERS ? NULL : tables_chosen(v, v->focus);
}

static void draw_stack(struct ui *ui, struct canvas *c)
{
    struct canvas body = canvas_inside(c, 0, 1, c->width, c->height - 2);
    const struct row_transfer *t = chosen_item(tables_of(ui));
    char amount[WORDING_MAX];

    panes_tabs(ui, c, NULL);
    panes_bare(ui, &body);
    if (t != NULL && t->group != NULL) {
        draw_format(c, 0, c->height - 1, c->width, ROLE_TEXT, "%s  %s",
                    wording_amount(t->have, t->size, amount), t->group);
    }
}

static bool find_item(const struct ui *ui, struct main_item *out)
{
    const struct row_transfer *t = chosen_item(tables_of(ui));

    return t != NULL && main_item_find(ui, t->group, t->name, out);
}

static void draw_micro(struct ui *ui, struct canvas *c)
{
    struct main_item item;

    if (find_item(ui, &item)) {
        item_draw_micro(ui, &item, c);
        return;
    }
    draw_wrapped(c, 0, 0, c->width, 0, c->height, ROLE_TEXT,
                 _("Nothing is loaded here."));
    canvas_cursor(c, 0, 0, false);
}

static void draw_tiny(struct ui *ui, struct canvas *c)
{
    struct main_item item;

    item_draw_tiny(find_item(ui, &item) ? &item : NULL, c);
}

/* ---- What it is about ------------------------------------------------- */

static void enter(struct ui *ui)
{
    ui_watch_takers(ui, true);
}

static void leave(struct ui *ui)
{
    ui_watch_takers(ui, false);
}

static void chosen(const struct ui *ui, struct selection *out)
{
    const struct tables *v = tables_of(ui);
    const struct row_transfer *t = chosen_item(v);
    const struct row_taker *k = tables_chosen(v, TRANSFERS_TAKERS);

    if (t != NULL) {
        out->group = t->group;
        out->name = t->name;
    } else if (k != NULL && v->focus == TRANSFERS_TAKERS) {
        out->group = k->group;
        out->name = k->name;
        out->user = k->user;
    }
}

/* In the order of the model, whichever list they are in. */
static bool marked(const struct ui *ui, size_t *cursor, struct selection *out)
{
    const struct rows *r = model_rows(&ui->model, ROWS_TRANSFERS);

    while (*cursor < r->count) {
        const struct row_transfer *t = &r->transfers[(*cursor)++];

        if (t->name != NULL &&
            tables_is_marked(tables_of(ui), TRANSFERS_DOWNLOADS, t)) {
            out->group = t->group;
            out->name = t->name;
            out->state = t->state;
            return true;
        }
    }
    return false;
}

const struct view_ops view_transfers = {
    .name = "transfers",
    .size = sizeof(struct tables),
    .panes = panes,
    .pane_count = TRANSFERS_PANES,
    .columns = columns,
    .enter = enter,
    .leave = leave,
    .draw = {[LAYOUT_TINY] = draw_tiny,
             [LAYOUT_MICRO] = draw_micro,
             [LAYOUT_STACK] = draw_stack,
             [LAYOUT_NARROW] = draw_three},
    .chosen = chosen,
    .marked = marked,
};
