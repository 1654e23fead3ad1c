/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/view/view_transfers.h"

#include <stdlib.h>
#include <string.h>

#include "tui/pane/item_draw.h"
#include "tui/pane/traffic_draw.h"
#include "tui/pane/transfers_panes.h"
#include "tui/setting/setting.h"
#include "tui/terminal/draw.h"
#include "tui/terminal/key.h"
#include "tui/ui/main_state.h"
#include "tui/ui/panes.h"
#include "tui/ui/rowset.h"
#include "tui/ui/setup.h"
#include "tui/ui/tables.h"
#include "tui/ui/ui.h"
#include "tui/ui/wording.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/text.h"

enum transfers_sort { BY_STATUS, BY_NAME, BY_GROUP, BY_HAVE, BY_RATE };

enum {
    GRAPH_LEAST = 6, /* rows, with its legend and its axis */
    GRAPH_MOST = 14,
};

struct transfers_view {
    struct tables t;
    enum traffic_window span;
    bool has_span; /* somebody chose it */
};

/* ---- What belongs where ------------------------------------------------- */

static bool is_moving(const struct ui *ui, const void *row)
{
    const struct row_transfer *t = row;

    (void)ui;
    return t->name != NULL && transfers_pane_of(t) == TRANSFERS_MOVING;
}

static bool is_next(const struct ui *ui, const void *row)
{
    const struct row_transfer *t = row;

    (void)ui;
    return t->name != NULL && transfers_pane_of(t) == TRANSFERS_NEXT;
}

static bool is_done(const struct ui *ui, const void *row)
{
    const struct row_transfer *t = row;

    (void)ui;
    return t->name != NULL && transfers_pane_of(t) == TRANSFERS_DONE;
}

/* ---- Order -------------------------------------------------------------- */

static int more_first(double a, double b)
{
    return a < b ? 1 : a > b ? -1 : 0;
}

static double share_of(const struct row_transfer *t)
{
    return t->have >= t->size ? main_transfer_has_all(t)
                              : (double)t->have / (double)t->size;
}

/* What needs the user, the queue, what rests; what comes before what goes; the
 * last that was done. */
static double rank_of(const struct row_transfer *t)
{
    switch (transfers_pane_of(t)) {
    case TRANSFERS_MOVING:
        return t->state == TRANSFER_SHARING ? -1 : share_of(t);
    case TRANSFERS_NEXT:
        return t->state == TRANSFER_FAILED ? 2
               : t->place > 0              ? 1.0 / t->place
                                           : 0;
    default:
        return (double)t->finished;
    }
}

static int compare_by(int column, const struct row_transfer *a,
                      const struct row_transfer *b)
{
    switch (column) {
    case BY_STATUS:
        return more_first(rank_of(a), rank_of(b));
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

    order = order != 0 ? order : list_compare_names(a->name, b->name);
    return order != 0 ? order : text_compare(a->group, b->group);
}

/* ---- The lists ---------------------------------------------------------- */

static char *item_key(const void *row)
{
    const struct row_transfer *t = row;

    return mem_printf("%s\n%s", t->group == NULL ? "" : t->group, t->name);
}

static struct rowlist_source source(const struct ui *ui)
{
    return rowset_source(ui->model.transfers);
}

#define LIST(words, is_listed, more_contexts)                              \
    {                                                                      \
        .title = (words), .contexts = ACTION_IN_FILES | (more_contexts),   \
        .keys = "p Enter t x Space", .draw = transfers_draw,               \
        .describe = transfers_describe, .source = source,                  \
        .shows = (is_listed), .name = offsetof(struct row_transfer, name), \
        .key = item_key, .compare = compare_items, .filtered = true,       \
        .sorted = true, .marked = true                                     \
    }
static const struct pane panes[TRANSFERS_PANES] = {
    [TRANSFERS_MOVING] =
        LIST(NC_("transfers", "Active"), is_moving, ACTION_IN_TAKERS),
    [TRANSFERS_NEXT] = LIST(NC_("queue", "Next"), is_next, 0),
    [TRANSFERS_DONE] = LIST(NC_("transfers", "Done"), is_done, 0),
};
#undef LIST

static const char *const columns[] = {
    [BY_STATUS] = N_("Status"), [BY_NAME] = N_("Name"),
    [BY_GROUP] = N_("Group"),   [BY_HAVE] = N_("Have"),
    [BY_RATE] = N_("Speed"),    NULL};

/* ---- Layout ------------------------------------------------------------- */

/* Until one is chosen, it follows the traffic. */
static enum traffic_window span_of(const struct ui *ui)
{
    const struct transfers_view *v = ui->view_state[VIEW_TRANSFERS];

    if (v->has_span) {
        return v->span;
    }
    if (v->t.table[TRANSFERS_MOVING].count > 0) {
        return WINDOW_MINUTE;
    }
    return traffic_draw_fit(ui);
}

static void draw_history(struct ui *ui, struct canvas *c)
{
    static const char *const words[WINDOW_COUNT] = {N_("minute"), N_("5 min"),
                                                    N_("15 min"), N_("hour"),
                                                    N_("day"),    N_("month")};
    enum traffic_window span = span_of(ui);
    struct phrase choice = {0};
    int x, y = c->height - 1;

    traffic_draw(ui, span, true, c);
    phrase_sign(&choice, ROLE_KEY, GLYPH_LEFT);
    for (enum traffic_window s = 0; s < WINDOW_COUNT; s++) {
        if (s == span || tables_of(ui)->layout >= LAYOUT_FULL) {
            phrase_add(&choice, s == span ? ROLE_TITLE : ROLE_FRAME, " %s ",
                       _(words[s]));
        }
    }
    phrase_sign(&choice, ROLE_KEY, GLYPH_RIGHT);
    x = (c->width - choice.width) / 2;
    phrase_draw(&choice, c, x, y, choice.width);
    canvas_hit_key(c, x, y, choice.width / 2, KEY_ARROW_LEFT);
    canvas_hit_key(c, x + choice.width / 2, y, (choice.width + 1) / 2,
                   KEY_ARROW_RIGHT);
}

static bool has_pane(const struct tables *v, int pane)
{
    return pane != TRANSFERS_NEXT || v->table[pane].count > 0 ||
           v->focus == pane;
}

/* Row by row to who has more to show, and then a blank one; returns the rest.
 */
static int deal_rows(const struct tables *v, int room, int *rows)
{
    for (int blank = 0; blank <= 1; blank++) {
        for (int before = -1; before != room;) {
            before = room;
            for (int p = 0; p < TRANSFERS_PANES && room > 0; p++) {
                if (has_pane(v, p) &&
                    rows[p] < (v->table[p].count > 0 ? v->table[p].count : 1) +
                                  blank) {
                    rows[p]++;
                    room--;
                }
            }
        }
    }
    return room;
}

static void draw_three(struct ui *ui, struct canvas *c)
{
    const struct tables *v = tables_of(ui);
    int rows[TRANSFERS_PANES] = {0},
        room = c->height - 1 - TRANSFERS_PANES * PANES_FRAME;
    int graph = room / 2 > GRAPH_MOST ? GRAPH_MOST : room / 2, y = 1;

    if (graph < GRAPH_LEAST ||
        settings_on(ui->setup->settings, SETTING_PLAIN)) {
        graph = 0;
    }
    if (!has_pane(v, TRANSFERS_NEXT)) {
        room += PANES_FRAME;
    }
    room = deal_rows(v, room - graph, rows);
    rows[TRANSFERS_DONE] += room;
    for (int p = 0; p < TRANSFERS_PANES; p++) {
        int rest = p == TRANSFERS_MOVING ? graph : 0;
        struct canvas box =
            canvas_inside(c, 0, y, c->width, rows[p] + rest + PANES_FRAME);
        struct canvas history;

        if (!has_pane(v, p)) {
            continue;
        }
        history = panes_place_above(ui, p, &box, rest);
        if (rest > 0) {
            history = canvas_inside(&history, 2, 0, history.width - 2, rest);
            draw_history(ui, &history);
        }
        y += box.height;
    }
}

static const struct row_transfer *chosen_item(const struct tables *v)
{
    return tables_chosen(v, v->focus);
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
                 _("There are no downloads."));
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
    const struct row_transfer *t = chosen_item(tables_of(ui));
    const struct row_taker *k;

    if (t != NULL) {
        k = t->state == TRANSFER_SHARING ? transfers_taker(ui, t) : NULL;
        out->group = t->group;
        out->name = t->name;
        out->user = k != NULL ? k->user : NULL;
    }
}

/* In full, what its row may have cut. */
static bool says(const struct ui *ui, enum notice_level *level, char *out,
                 size_t size)
{
    const struct row_transfer *t = chosen_item(tables_of(ui));

    if (t == NULL || t->reason == NULL) {
        return false;
    }
    *level = t->state == TRANSFER_FAILED ? NOTICE_ERROR : NOTICE_INFO;
    wording_sentence(t->reason, out, size);
    return true;
}

/* ---- Three lists as one ------------------------------------------------- */

static void go_to(struct ui *ui, char *key)
{
    char *name = strchr(key, '\n');
    const struct row_transfer *t;
    int row;

    *name++ = '\0';
    t = rowset_find(ui->model.transfers, ROWSET_NAME, name,
                    key[0] != '\0' ? key : NULL, NULL);
    row =
        t != NULL ? tables_row_of(tables_of(ui), transfers_pane_of(t), t) : -1;
    if (row >= 0) {
        tables_click(ui, transfers_pane_of(t), row, 0);
    }
}

/* The choice follows its file, or a second "p" would pause the neighbour. */
static void update(struct ui *ui)
{
    struct tables *v = tables_of(ui);
    char *key = mem_strdup(v->table[v->focus].key);

    tables_update(ui, v, 0);
    if (key != NULL && !text_equal(key, v->table[v->focus].key)) {
        go_to(ui, key);
    }
    for (int p = 0; p < TRANSFERS_PANES && chosen_item(v) == NULL; p++) {
        v->focus = v->table[p].count > 0 ? p : v->focus;
    }
    free(key);
}

static void next_pane(struct ui *ui, int step)
{
    int tries = TRANSFERS_PANES;

    do {
        tables_next_pane(ui, step);
    } while (chosen_item(tables_of(ui)) == NULL && --tries > 0);
}

/* Past the end of a list the next one begins. */
static bool step_out(struct ui *ui, int step)
{
    const struct tables *v = tables_of(ui);
    int row = v->table[v->focus].list.row + step;

    if (row >= 0 && row < v->table[v->focus].count) {
        return false;
    }
    for (int p = v->focus + step; p >= 0 && p < TRANSFERS_PANES; p += step) {
        if (v->table[p].count > 0) {
            tables_click(ui, p, step > 0 ? 0 : v->table[p].count - 1, 0);
            return true;
        }
    }
    return false;
}

static bool press(struct ui *ui, int key)
{
    struct transfers_view *v = ui->view_state[VIEW_TRANSFERS];
    bool is_longer = key == KEY_ARROW_RIGHT || key == 'l';

    if (is_longer || key == KEY_ARROW_LEFT || key == 'h') {
        v->span =
            (span_of(ui) + (is_longer ? 1 : WINDOW_COUNT - 1)) % WINDOW_COUNT;
        v->has_span = true;
        return true;
    }
    return ((key == KEY_ARROW_DOWN || key == 'j') && step_out(ui, 1)) ||
           ((key == KEY_ARROW_UP || key == 'k') && step_out(ui, -1)) ||
           tables_key(ui, key);
}

static bool find(struct ui *ui, const char *text, int step)
{
    const struct tables *v = tables_of(ui);
    int p = v->focus, row = v->table[p].list.row + step;

    for (int turn = 0; turn <= TRANSFERS_PANES; turn++) {
        for (; row >= 0 && row < v->table[p].count; row += step) {
            const struct row_transfer *t = v->table[p].rows[row];

            if (list_matches(t->name, text)) {
                tables_click(ui, p, row, 0);
                return true;
            }
        }
        p = (p + TRANSFERS_PANES + step) % TRANSFERS_PANES;
        row = step > 0 ? 0 : v->table[p].count - 1;
    }
    return false;
}

/* Whichever list they are in. */
static bool marked(const struct ui *ui, size_t *cursor, struct selection *out)
{
    const struct tables *v = tables_of(ui);
    size_t n = (*cursor)++;

    for (int p = 0; p < TRANSFERS_PANES; p++) {
        const struct row_transfer *t = tables_marked(v, p, &n);

        if (t != NULL) {
            out->group = t->group;
            out->name = t->name;
            out->state = t->state;
            return true;
        }
        n -= v->table[p].kept.marked_count;
    }
    return false;
}

const struct view_ops view_transfers = {
    .name = "transfers",
    .size = sizeof(struct transfers_view),
    .panes = panes,
    .pane_count = TRANSFERS_PANES,
    .columns = columns,
    .enter = enter,
    .leave = leave,
    .draw = {[LAYOUT_TINY] = draw_tiny,
             [LAYOUT_MICRO] = draw_micro,
             [LAYOUT_STACK] = draw_stack,
             [LAYOUT_NARROW] = draw_three},
    .update = update,
    .chosen = chosen,
    .says = says,
    .key = press,
    .next_pane = next_pane,
    .find = find,
    .marked = marked,
};
