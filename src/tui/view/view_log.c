/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/view/view_log.h"

#include <stdio.h>
#include <stdlib.h>
#include <time.h>

#include "tui/terminal/draw.h"
#include "tui/ui/notice.h"
#include "tui/ui/panes.h"
#include "tui/ui/tables.h"
#include "tui/ui/ui.h"
#include "util/buf.h"
#include "util/clock.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/text.h"

struct log_view {
    struct tables t;         /* one pane */
    bool of_trackers;        /* nothing else is shown */
    enum notice_level least; /* of what is shown */
};

enum {
    LOG_FRAME_WIDTH = 60, /* columns from which there is a frame */
    LOG_STAMP = 32,       /* bytes of a date and time */
};

static struct log_view *state_of(const struct ui *ui)
{
    return ui->view_state[VIEW_LOG];
}

/* ---- The list --------------------------------------------------------- */

static bool is_shown(const struct ui *ui, const void *row)
{
    const struct log_view *v = state_of(ui);
    const struct model_notice *n = row;

    return n->level >= v->least && (!v->of_trackers || notice_is_of_tracker(n));
}

static void draw_rows(struct ui *ui, int pane, struct canvas *c)
{
    const struct log_view *v = state_of(ui);

    if (v->t.table[pane].count > 0) {
        tables_draw(ui, pane, c, notice_draw_row);
        return;
    }
    draw_wrapped(c, 1, 0, c->width - 2, 0, c->height, ROLE_TEXT,
                 v->t.filter != NULL || v->of_trackers ||
                         v->least != NOTICE_DONE
                     ? _("No matching entries.")
                     : _("Nothing has happened yet."));
    canvas_cursor(c, 1, 0, false);
}

static void describe(const struct ui *ui, int pane, struct pane_title *t)
{
    const struct log_view *v = state_of(ui);
    int count = v->t.table[pane].count;
    const char *what = v->of_trackers               ? _("of trackers")
                       : v->least == NOTICE_WARNING ? _("warnings and errors")
                       : v->least == NOTICE_ERROR   ? _("errors")
                                                    : _("everything");

    if (v->t.filter == NULL) {
        snprintf(t->right, sizeof(t->right),
                 ngettext("%s, %d line", "%s, %d lines", (unsigned long)count),
                 what, count);
    } else {
        snprintf(t->right, sizeof(t->right),
                 ngettext("with \"%s\", %d line", "with \"%s\", %d lines",
                          (unsigned long)count),
                 v->t.filter, count);
    }
}

static void show_newest(struct ui *ui)
{
    tables_forget(&state_of(ui)->t, 0);
    ui->stale = true;
}

static bool press(struct ui *ui, int key)
{
    struct log_view *v = state_of(ui);

    if (key == 'o') {
        v->least = v->least == NOTICE_DONE      ? NOTICE_WARNING
                   : v->least == NOTICE_WARNING ? NOTICE_ERROR
                                                : NOTICE_DONE;
        show_newest(ui);
    }
    return key == 'o';
}

static const struct pane panes[] = {
    {.title = N_("Log"),
     .contexts = ACTION_IN_LOG,
     .draw = draw_rows,
     .describe = describe,
     .row = notice_row,
     .shows = is_shown,
     .name = offsetof(struct model_notice, text),
     .placed = true,
     .filtered = true,
     .press = press},
};

static void draw(struct ui *ui, struct canvas *c)
{
    struct canvas rows = canvas_inside(c, 0, 1, c->width, c->height - 1);

    if (c->width >= LOG_FRAME_WIDTH && c->height >= 8) {
        panes_alone(ui, c);
        return;
    }
    panes_heading(ui, 0, c, 0, 0, c->width);
    panes_bare(ui, &rows);
}

/* ---- What is shown ---------------------------------------------------- */

static void filter(struct ui *ui, const char *text)
{
    state_of(ui)->of_trackers = state_of(ui)->of_trackers && text != NULL;
    tables_filter(ui, text);
}

static const char *filtered(const struct ui *ui)
{
    return tables_filtered(ui) == NULL && state_of(ui)->of_trackers
               ? _("of trackers")
               : tables_filtered(ui);
}

void view_log_of_trackers(struct ui *ui)
{
    state_of(ui)->of_trackers = true;
    show_newest(ui);
}

static void leave(struct ui *ui)
{
    state_of(ui)->of_trackers = false;
}

const struct model_notice *view_log_chosen(const struct ui *ui)
{
    return tables_chosen(&state_of(ui)->t, 0);
}

static const char *copied(const struct ui *ui)
{
    const struct model_notice *n = view_log_chosen(ui);

    return n == NULL ? NULL : n->text;
}

int view_log_text(const struct ui *ui, struct buf *b)
{
    static const char *const level_words[] = {
        [NOTICE_DONE] = "done",   [NOTICE_INFO] = "info",
        [NOTICE_ASK] = "ask",     [NOTICE_WARNING] = "warning",
        [NOTICE_ERROR] = "error",
    };
    const struct table *t = &state_of(ui)->t.table[0];
    int row, rv = 0;

    for (row = t->count - 1; row >= 0 && rv == 0; row--) {
        const struct model_notice *n = t->rows[row];
        char *text = text_safe_string(n->text);
        char stamp[LOG_STAMP];
        time_t seconds = (time_t)n->time;
        struct tm tm;

        if (clock_localtime(&seconds, &tm) == NULL) {
            memset(&tm, 0, sizeof(tm)); /* a year too far to count */
        }
        strftime(stamp, sizeof(stamp), "%Y-%m-%d %H:%M:%S", &tm);
        rv = buf_printf(b, "%s %s %s\n", stamp, level_words[n->level], text);
        free(text);
    }
    return rv;
}

const struct view_ops view_log = {
    .name = "log",
    .for_copying = true,
    .size = sizeof(struct log_view),
    .panes = panes,
    .pane_count = 1,
    .leave = leave,
    .draw = {draw},
    .filter = filter,
    .filtered = filtered,
    .copied = copied,
};
