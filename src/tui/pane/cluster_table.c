/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/pane/cluster_table.h"

#include <stdio.h>
#include <string.h>

#include "tui/pane/cluster_state.h"
#include "tui/pane/cluster_words.h"
#include "tui/terminal/draw.h"
#include "tui/ui/columns.h"
#include "tui/ui/ui.h"
#include "tui/ui/wording.h"
#include "util/intl.h"
#include "util/units.h"

enum {
    TABLE_WIDE = 108,        /* columns from which everything is shown */
    TABLE_NAME = 31,         /* columns a name gets at most, with a blank */
    TABLE_SOON = 30 * 86400, /* seconds a certificate should still be valid */
};

static void draw_tracker(const struct spot *s)
{
    char text[CLUSTER_TEXT];

    draw_name(s->c, s->x, s->y, s->width, ROLE_TEXT,
              cluster_name(s->ui, s->row, false, text));
}

static void draw_role(const struct spot *s)
{
    columns_put(s, ROLE_TEXT, cluster_role(s->row));
}

static void draw_state(const struct spot *s)
{
    const struct row_tracker *row = s->row;
    struct cluster_state_word w = cluster_word(row);
    int x = s->x + 2, end = s->x + s->width;

    canvas_sign(s->c, s->x, s->y, w.sign, w.role);
    x += draw_cut(s->c, x, s->y, end - x, ROLE_TEXT, w.word);
    if (row->is_primary && row->connected && row->logged_in) {
        /* TRANSLATORS: after "up", in 12 columns together. */
        draw_cut(s->c, x, s->y, end - x, ROLE_TEXT, _(", in use"));
    }
}

static void draw_behind(const struct spot *s)
{
    const struct row_tracker *row = s->row;

    columns_put(s, row->figures[TRACKER_BEHIND] > 0 ? ROLE_WARNING : ROLE_TEXT,
                s->text);
}

static void draw_rate(const struct spot *s)
{
    const struct row_tracker *row = s->row;
    char text[CLUSTER_TEXT];

    columns_put(s, ROLE_TEXT,
                cluster_rate(row->requests[ROWS_SLOTS - 1], text));
}

static void draw_uptime(const struct spot *s)
{
    const struct row_tracker *row = s->row;
    int64_t up = row->figures[TRACKER_UPTIME];
    char text[WORDING_MAX];

    columns_put(s, ROLE_TEXT,
                !row->connected ? "0"
                : up < 0        ? "?"
                                : wording_time_left(up, text));
}

static void draw_version(const struct spot *s)
{
    const struct row_tracker *row = s->row;

    columns_put(s, ROLE_TEXT, row->version == NULL ? "?" : s->text);
}

static void draw_until(const struct spot *s)
{
    int64_t until = ((const struct row_tracker *)s->row)->cert_until;
    bool soon = until != 0 && until < ui_wall(s->ui) + TABLE_SOON;
    char text[WORDING_MAX];

    columns_put(s, soon ? ROLE_WARNING : ROLE_TEXT,
                until == 0 ? "?" : units_date(until, text));
}

static const struct column columns[] = {
    {"address", .look = {{2, COLUMNS_REST}, {2, COLUMNS_REST}}, draw_tracker},
    {"role", .look = {{1, 10}, {1, 9}}, draw_role, .extra = true, .goes = 9},
    {"connected", .look = {{1, 15}, {1, 14}}, draw_state},
    {"term", .look = {{0, 0}, {1, 4, true}}, .title = N_("Term"), .extra = true,
     .goes = 4},
    {"log_index", .look = {{1, 7, true}, {1, 7, true}},
     .title = NC_("trackers", "Log"), .extra = true, .goes = 6},
    {"behind", .look = {{1, 6, true}, {2, 6, true}}, draw_behind, N_("Behind"),
     .extra = true, .goes = 8},
    {"delay_ms", .look = {{1, 6, true}, {1, 6, true}}, .goes = 10},
    {"sessions", .look = {{1, 7, true}, {2, 7, true}},
     .title = NC_("trackers", "Clients"), .goes = 7},
    {"requests", .look = {{0, 0}, {3, 5, true}}, draw_rate, N_("Req/s"),
     .goes = 3},
    {"uptime", .look = {{2, 6}, {1, 7, true}}, draw_uptime,
     NC_("runs for", "Up"), .goes = 5},
    {"version", .look = {{0, 0}, {3, 8}}, draw_version, .goes = 2},
    {"cert_until", .look = {{0, 0}, {1, 17}}, draw_until, .goes = 1},
    {NULL},
};

/* Trackers that stand alone have no log, and leave room for what is wide
 * otherwise. */
static struct columns columns_for(const struct ui *ui, int room)
{
    bool replicated = cluster_facts(ui).replicated;
    int name = cluster_name_width(ui, false) + 1;
    struct columns k = {ROWS_TRACKERS, columns,
                        .look = room >= TABLE_WIDE || !replicated,
                        .extras = replicated};

    name = name < TABLE_NAME ? name : TABLE_NAME;
    k.least = k.most = name > 9 - k.look ? name : 9 - k.look;
    columns_place(&k, room);
    return k;
}

/* Why there is nothing, and what to do about it. */
static void draw_empty(struct ui *ui, struct canvas *c)
{
    const char *text =
        tables_filtered(ui) != NULL
            ? _("No tracker has that in its address.\n\nEsc shows all")
        : ui->model.session == NULL ||
                ui->model.session->session.tracker != NULL
            ? _("Asking which trackers there are...")
            : _("No tracker is known yet.\n\n:tracker add HOST:PORT\n"
                "connects to one");

    draw_wrapped(c, 1, 0, c->width - 2, 0, c->height, ROLE_TEXT, text);
    if (tables_has_focus(ui, CLUSTER_TRACKERS)) {
        canvas_cursor(c, 1, 0, false);
    }
}

/* ---- Small terminals -------------------------------------------------- */

/* ">t1.lab  * up   follower  12ms   9 cl": what does not fit is left out. */
static void draw_tight_row(struct ui *ui, struct canvas *c, int y, int pane,
                           const void *tracker)
{
    enum { ROLE_WIDTH = 10, PING_WIDTH = 4, CLIENTS_WIDTH = 7, UP_WIDTH = 5 };
    const struct row_tracker *row = tracker;
    struct cluster_state_word w = cluster_word(row);
    bool plain = w.sign == GLYPH_LIT; /* nothing but "up" */
    int name = cluster_name_width(ui, false), x, end;
    char text[CLUSTER_TEXT], count[CLUSTER_TEXT];

    (void)pane;
    name = name < c->width - 12 ? name : c->width - 12;
    draw_name(c, 1, y, name, ROLE_TEXT, cluster_name(ui, row, false, text));
    x = 1 + name + (c->width < 40 ? 1 : 2);
    canvas_sign(c, x, y, w.sign, w.role);
    x += 2;
    end = x + (plain ? UP_WIDTH : UP_WIDTH + ROLE_WIDTH);
    if (!cluster_facts(ui).replicated) {
        end = x + 14;
    }
    end = end < c->width ? end : c->width;
    draw_cut(c, x, y, end - x, ROLE_TEXT, w.word);
    x += UP_WIDTH;
    if (cluster_facts(ui).replicated && x + ROLE_WIDTH <= c->width) {
        if (plain) {
            canvas_text(c, x, y, ROLE_WIDTH, ROLE_TEXT, cluster_role(row));
        }
        x += ROLE_WIDTH;
    } else {
        x = end;
    }
    x += PING_WIDTH;
    if (x > c->width || row->delay_ms < 0) {
        return;
    }
    snprintf(text, sizeof(text), _("%dms"), (int)row->delay_ms);
    draw_right(c, x, y, 6, ROLE_TEXT, text);
    x += CLIENTS_WIDTH;
    if (x <= c->width) {
        snprintf(text, sizeof(text), _("%.8s cl"),
                 cluster_count(row, TRACKER_SESSIONS, count));
        draw_right(c, x, y, CLIENTS_WIDTH - 1, ROLE_TEXT, text);
    }
}

void cluster_table_draw(struct ui *ui, int pane, struct canvas *c)
{
    struct canvas rows = canvas_inside(c, 0, 1, c->width, c->height - 1);
    struct columns k;

    if (tables_of(ui)->table[pane].count == 0) {
        draw_empty(ui, c);
        return;
    }
    if (tables_of(ui)->layout < LAYOUT_NARROW) {
        tables_draw(ui, pane, c, draw_tight_row);
        return;
    }
    k = columns_for(ui, c->width);
    columns_draw_titles(&k, c, ROLE_FRAME);
    columns_draw(&k, ui, pane, &rows);
}
