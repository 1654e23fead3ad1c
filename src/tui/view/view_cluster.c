/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/view/view_cluster.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "tui/pane/cluster_panes.h"
#include "tui/pane/cluster_state.h"
#include "tui/pane/cluster_table.h"
#include "tui/pane/cluster_words.h"
#include "tui/terminal/draw.h"
#include "tui/ui/notice.h"
#include "tui/ui/panes.h"
#include "tui/ui/ui.h"
#include "util/intl.h"
#include "util/mem.h"

enum {
    CLUSTER_LEAST = 3,      /* rows of a pane */
    CLUSTER_EVENT_ROWS = 2, /* at least */
    CLUSTER_HELD = 6,       /* rows of what they hold */
    CLUSTER_HELD_WIDE = 11, /* with a blank line around */
    CLUSTER_SIGN = 56,      /* columns from which events leave room for it */
};

/* ---- Panes ------------------------------------------------------------ */

static int count_of(const struct ui *ui)
{
    return tables_of(ui)->table[CLUSTER_TRACKERS].count;
}

/* The trackers with what is to be said of them below. */
static void draw_trackers(struct ui *ui, int pane, struct canvas *c)
{
    int rows = 1 + count_of(ui);
    struct canvas table, below;

    if (tables_of(ui)->layout < LAYOUT_NARROW) {
        cluster_table_draw(ui, pane, c);
        return;
    }
    if (rows > c->height - 2 && c->height > 3) {
        rows = c->height - 2;
    }
    rows = rows < 2 || rows > c->height ? c->height : rows;
    table = canvas_inside(c, 0, 0, c->width, rows);
    below = canvas_inside(c, 0, rows, c->width, c->height - rows);
    cluster_table_draw(ui, pane, &table);
    cluster_sentences_draw(ui, &below);
}

static void describe(const struct ui *ui, int pane, struct pane_title *t)
{
    struct cluster_facts f = cluster_facts(ui);
    const struct row_tracker *source = cluster_source(ui);
    char name[CLUSTER_TEXT];

    if (pane == CLUSTER_TRACKERS) {
        cluster_health(ui, true, t->right);
    } else if (pane == CLUSTER_REQUESTS) {
        if (tables_of(ui)->layout == LAYOUT_LARGE) {
            snprintf(t->title, sizeof(t->title), "%s",
                     _("Requests per second, last 10 minutes"));
        }
    } else if (!f.replicated && f.total > 1 && source != NULL) {
        snprintf(t->title, sizeof(t->title), _("What %.60s holds"),
                 cluster_name(ui, source, false, name));
    }
}

static bool is_event(const struct ui *ui, const void *row)
{
    (void)ui;
    return notice_is_of_tracker(row);
}

static const struct pane panes[CLUSTER_PANES] = {
    [CLUSTER_TRACKERS] = {.title = N_("Trackers"),
                          .contexts = ACTION_IN_TRACKERS,
                          .draw = draw_trackers,
                          .describe = describe,
                          .kind = ROWS_TRACKERS,
                          .name = offsetof(struct row_tracker, address),
                          .filtered = true,
                          .bold = true},
    [CLUSTER_REQUESTS] = {.title = NC_("per second", "Requests"),
                          .least = LAYOUT_NARROW,
                          .contexts = ACTION_IN_TRACKERS,
                          .draw = cluster_requests_draw,
                          .describe = describe},
    [CLUSTER_HOLD] = {.title = N_("Statistics"),
                      .least = LAYOUT_NARROW,
                      .contexts = ACTION_IN_TRACKERS,
                      .draw = cluster_hold_draw,
                      .describe = describe},
    [CLUSTER_EVENTS] = {.title = N_("Events"),
                        .contexts = ACTION_IN_TRACKERS,
                        .right = N_("5 Full log"),
                        .opens = '5',
                        .draw = cluster_events_draw,
                        .row = notice_row,
                        .shows = is_event,
                        .name = offsetof(struct model_notice, text),
                        .placed = true,
                        .sign_from = CLUSTER_SIGN},
};

/* ---- Layouts ---------------------------------------------------------- */

static int at_most(int value, int most)
{
    return value < most ? value : most;
}

/* Rows that each of the three bands gets of `room`; events take the rest. */
static void share_rows(const struct ui *ui, const struct canvas *c, int room,
                       int *trackers, int *middle)
{
    int count = count_of(ui), graphs = 4 * count + 2;

    count = count < 1 ? 1 : count;
    *trackers = 1 + count + (c->width >= LAYOUT_WIDE_FROM ? 3 : 2);
    *trackers = at_most(*trackers, room - CLUSTER_LEAST - CLUSTER_EVENT_ROWS);
    if (tables_of(ui)->layout == LAYOUT_LARGE) {
        *middle = graphs > CLUSTER_HELD_WIDE ? graphs : CLUSTER_HELD_WIDE;
    } else {
        *middle = count + 3 > CLUSTER_HELD ? count + 3 : CLUSTER_HELD;
    }
    *middle = at_most(*middle, room - *trackers - CLUSTER_EVENT_ROWS);
}

/* Trackers above; requests and what they hold side by side; events below. A
 * narrow screen has one of the two in the middle. */
static void draw_full(struct ui *ui, struct canvas *c)
{
    int bottom = c->height, trackers, middle, first, second;
    int left = c->width >= LAYOUT_WIDE_FROM ? (c->width - 3) * 69 / 117
                                            : (c->width - 3) * 39 / 77;
    int x = left + 2;

    share_rows(ui, c, bottom - 1 - 3 * PANES_FRAME, &trackers, &middle);
    middle += PANES_FRAME;
    first = 1 + trackers + PANES_FRAME;
    second = first + middle;
    panes_place(ui, CLUSTER_TRACKERS, c, 0, 1, c->width, first - 1);
    panes_place(ui, CLUSTER_EVENTS, c, 0, second, c->width, bottom - second);
    if (tables_of(ui)->layout == LAYOUT_NARROW) {
        panes_place(ui,
                    tables_has_focus(ui, CLUSTER_HOLD) ? CLUSTER_HOLD
                                                       : CLUSTER_REQUESTS,
                    c, 0, first, c->width, middle);
        return;
    }
    panes_place(ui, CLUSTER_REQUESTS, c, 0, first, x, middle);
    panes_place(ui, CLUSTER_HOLD, c, x, first, c->width - x, middle);
}

/* ---- Small terminals -------------------------------------------------- */

static void draw_small_title(struct ui *ui, struct canvas *c)
{
    char right[CLUSTER_TEXT];
    const char *title =
        tables_has_focus(ui, CLUSTER_EVENTS) ? _("Events") : _("Trackers");
    int length;

    cluster_health(ui, false, right);
    length = cell_width(right);
    if (length + 2 + cell_width(title) > c->width) {
        title = "";
    }
    canvas_text(c, 0, 0, c->width, ROLE_TITLE, title);
    draw_right(c, c->width, 0, c->width, ROLE_TEXT, right);
}

/* "Same log on all: 18,442, term 7", or the first thing that is wrong. */
static void draw_summary(struct ui *ui, struct canvas *c, int y)
{
    struct cluster_facts f = cluster_facts(ui);
    char text[CLUSTER_TEXT], log[CLUSTER_TEXT];
    const struct row_tracker *t;
    int i;

    for (i = 0; (t = cluster_at(ui, i)) != NULL; i++) {
        if (cluster_trouble(ui, t, text) != NULL) {
            draw_cut(c, 0, y, c->width, ROLE_WARNING, text);
            return;
        }
    }
    if (f.agree && f.leader != NULL) {
        draw_format(
            c, 0, y, c->width, ROLE_TEXT, _("Same log on all: %s, term %lld"),
            cluster_count(f.leader, TRACKER_LOG_INDEX, log), (long long)f.term);
    } else {
        draw_cut(c, 0, y, c->width, ROLE_TEXT,
                 cluster_sentence(ui, false, text));
    }
}

static void draw_stack(struct ui *ui, struct canvas *c)
{
    int count = count_of(ui), rows, y = 1;
    struct canvas part;

    draw_small_title(ui, c);
    if (tables_has_focus(ui, CLUSTER_EVENTS)) {
        part = canvas_inside(c, 0, 1, c->width, c->height - 1);
        panes_bare(ui, &part);
        return;
    }
    /* A summary and two events are always there. */
    rows = at_most(count < 1 ? 2 : count, c->height - 5);
    rows = rows < 1 ? 1 : rows;
    part = canvas_inside(c, 0, y, c->width, rows);
    cluster_table_draw(ui, CLUSTER_TRACKERS, &part);
    y += rows;
    y += c->height - y >= 6 ? 1 : 0;
    draw_summary(ui, c, y++);
    if (c->height - y >= 3) {
        cluster_requests_line(ui, c, y++);
    }
    y += c->height - y >= 3 ? 1 : 0;
    part = canvas_inside(c, 0, y, c->width, c->height - y);
    cluster_events_draw(ui, CLUSTER_EVENTS, &part);
}

static void draw_micro(struct ui *ui, struct canvas *c)
{
    struct canvas body = canvas_inside(c, 0, 1, c->width, c->height - 1);

    draw_small_title(ui, c);
    panes_bare(ui, &body);
}

static void draw_tiny(struct ui *ui, struct canvas *c)
{
    struct cluster_facts f = cluster_facts(ui);

    draw_format(c, 0, 0, c->width, f.up < f.total ? ROLE_WARNING : ROLE_TEXT,
                _("%u of %u up"), f.up, f.total);
}

/* ---- What is chosen --------------------------------------------------- */

/* Figures are asked for only while somebody looks. */
static void enter(struct ui *ui)
{
    ui_watch_trackers(ui, true);
}

static void leave(struct ui *ui)
{
    ui_watch_trackers(ui, false);
}

static void chosen(const struct ui *ui, struct selection *out)
{
    out->tracker = tables_of(ui)->table[CLUSTER_TRACKERS].key;
}

/* As "tracker add" and --tracker take it. */
static const char *copied(const struct ui *ui)
{
    struct cluster_view *v = cluster_state(ui);
    const struct row_tracker *t = tables_chosen(&v->t, CLUSTER_TRACKERS);

    if (t == NULL) {
        return NULL;
    }
    free(v->copied);
    v->copied = t->pin == NULL ? mem_strdup(t->address)
                               : mem_printf("%s,sha256:%s", t->address, t->pin);
    return v->copied;
}

const struct view_ops view_cluster = {
    .name = "cluster",
    .size = sizeof(struct cluster_view),
    .panes = panes,
    .pane_count = CLUSTER_PANES,
    .free = cluster_state_free,
    .enter = enter,
    .leave = leave,
    .draw = {[LAYOUT_TINY] = draw_tiny,
             [LAYOUT_MICRO] = draw_micro,
             [LAYOUT_STACK] = draw_stack,
             [LAYOUT_NARROW] = draw_full},
    .update = cluster_state_update,
    .chosen = chosen,
    .copied = copied,
    .says = cluster_says,
};
