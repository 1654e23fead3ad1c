/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/plain/plainwrite.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "msgq/event.h"
#include "tui/plain/plainout.h"
#include "tui/plain/prose.h"
#include "tui/ui/wording.h"
#include "util/buf.h"
#include "util/clock.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/intl.h"
#include "util/mem.h"

enum {
    PLAINWRITE_STEP = 10,      /* percent between progress lines */
    PLAINWRITE_TURN_MS = 2000, /* for each, where they must share one line */
};

/* Standard output is gone or full: said once, and not when its reader left. */
static void lose_output(struct plainwrite *w, int number)
{
    char *text;

    *w->status = 1;
    if (!w->is_lost && number != EPIPE) {
        text = mem_printf("p2ptui: %s: %s\n", _("cannot write the output"),
                          strerror(number));
        fd_write_all(2, text, strlen(text));
        free(text);
    }
    w->is_lost = true;
}

bool plainwrite_is_prose(const struct plainwrite *w, int fd)
{
    return !w->shows_steps && prose_columns(fd) > 0;
}

/* A QR code brings its own control sequences. */
static void write_text(struct plainwrite *w, int fd, const char *text)
{
    char *wrapped = plainwrite_is_prose(w, fd) && strchr(text, '\033') == NULL
                        ? prose_render(fd, text)
                        : NULL;

    text = wrapped != NULL ? wrapped : text;
    if (fd_write_all(fd, text, strlen(text)) < 0 && fd == 1) {
        lose_output(w, errno);
    }
    mem_free_secret(wrapped);
}

void plainwrite_buf(struct plainwrite *w, int fd, struct buf *b)
{
    if (buf_append(b, "", 1) == 0) {
        write_text(w, fd, (const char *)buf_head(b));
    } else if (fd_write_all(fd, buf_head(b), buf_length(b)) < 0 && fd == 1) {
        lose_output(w, errno);
    }
    buf_close(b);
}

/* Appends what erases the progress, and leaves the cursor at its start. */
static void erase(struct plainwrite *w, struct buf *b)
{
    if (w->live_lines > 0 && prose_is_dumb() && plainwrite_is_prose(w, 2)) {
        buf_printf(b, "\r%*s\r", prose_columns(2), "");
        w->live_lines = 0;
    }
    for (; w->live_lines > 0; w->live_lines--) {
        buf_append_text(b, w->live_lines > 1 ? "\r\033[K\033[A" : "\r\033[K");
    }
}

void plainwrite_clear(struct plainwrite *w)
{
    struct buf b;

    buf_init(&b, UINT16_MAX);
    erase(w, &b);
    fd_write_all(2, buf_head(&b), buf_length(&b));
    buf_close(&b);
}

/* Takes `text`, which begins with "warning:" or the like. */
static char *style_lead(const struct plainwrite *w, const char *style,
                        char *text)
{
    char *styled = plainwrite_is_prose(w, 2) ? prose_lead(2, style, text)
                                             : mem_strdup(text);

    free(text);
    return styled;
}

void plainwrite_text(struct plainwrite *w, int fd, char *text)
{
    const char *lead = _("warning: %s%s\n");

    plainwrite_clear(w);
    if (fd == 2 && strncmp(text, lead, strcspn(lead, "%")) == 0) {
        text = style_lead(w, PROSE_WARNING, text);
    }
    write_text(w, fd, text);
    free(text);
}

void plainwrite_release(struct plainwrite *w)
{
    if (w->held != NULL &&
        (w->pin_error == NULL || strstr(w->pin_error, w->held_at) == NULL)) {
        plainwrite_text(w, 2, mem_strdup(w->held));
    }
    mem_set_string(&w->held, NULL);
    mem_set_string(&w->held_at, NULL);
}

void plainwrite_notice(struct plainwrite *w, const struct event *e,
                       bool may_hold)
{
    const bool is_prose = may_hold && plainwrite_is_prose(w, 2);
    const char *brief = is_prose ? rows_value(&e->rows, "brief") : NULL;
    char when[WORDING_MAX], *line, *safe;

    if (text_equal(brief, "-")) { /* it is not for a person at a shell */
        return;
    }
    safe = text_safe_string(brief != NULL ? brief : e->text);
    if (e->warning != NULL && brief == NULL) {
        line = plainout_warning(e);
    } else if (is_prose) {
        line = mem_printf(_("warning: %s%s\n"), safe, "");
    } else {
        line =
            mem_printf("* %s %s\n", wording_clock(e->time, false, when), safe);
    }
    if (may_hold && text_equal(e->warning, "other_tracker")) {
        plainwrite_release(w);
        w->held = line;
        w->held_at = mem_strdup(e->name);
    } else {
        plainwrite_text(w, 2, line);
    }
    free(safe);
}

void plainwrite_disclosure(struct plainwrite *w, const struct event *e)
{
    char *safe;

    if (!plainwrite_is_prose(w, 2)) {
        plainwrite_notice(w, e, false);
        return;
    }
    safe = text_safe_string(e->text);
    plainwrite_text(w, 2, mem_printf("%s\n", safe));
    free(safe);
}

void plainwrite_step(struct plainwrite *w, const char *text)
{
    char *safe, *line;

    if (!w->error_is_tty || !plainwrite_is_prose(w, 2)) {
        return; /* a script wants no line that moves */
    }
    plainwrite_clear(w);
    safe = text_safe_string(text);
    line = prose_wrap(safe, 0, false);
    w->live_lines = 1;
    for (const char *c = line; *c != '\0'; c++) {
        w->live_lines += *c == '\n';
    }
    fd_write_all(2, line, strlen(line));
    free(line);
    free(safe);
}

void plainwrite_error(struct plainwrite *w, int code, const char *text)
{
    char *safe = text_safe_string(text != NULL ? text : _(err_text(code)));

    if (code == P2P_EPIN) {
        mem_set_string(&w->pin_error, safe);
    }
    plainwrite_release(w);
    plainwrite_text(
        w, 2, style_lead(w, PROSE_ERROR, mem_printf("p2ptui: %s\n", safe)));
    free(safe);
}

void plainwrite_close(struct plainwrite *w)
{
    plainwrite_release(w);
    plainwrite_clear(w);
    free(w->pin_error);
}

/* One write replaces the old lines, so that they do not flicker. */
static void show_bars(struct plainwrite *w, const struct event *e)
{
    struct buf lines, b;
    char *rest, *line, *all;
    int count = 0, turn;

    buf_init(&lines, UINT16_MAX);
    buf_init(&b, UINT16_MAX);
    plainlive_update(&w->live, e, clock_now_ms(), prose_columns(2), &lines);
    rest = all =
        mem_strndup((const char *)buf_head(&lines), buf_length(&lines) - 1);
    for (size_t i = 0; i < buf_length(&lines); i++) {
        count += buf_head(&lines)[i] == '\n';
    }
    turn = (int)(clock_now_ms() / PLAINWRITE_TURN_MS % (count > 0 ? count : 1));
    erase(w, &b);
    for (int i = 0; (line = strsep(&rest, "\n")) != NULL; i++) {
        if (!prose_is_dumb() || i == turn) {
            line = prose_wrap(line, 0, prose_style(2, PROSE_END)[0] != '\0');
            buf_printf(&b, "%s%s", w->live_lines++ > 0 ? "\n" : "\r", line);
            free(line);
        }
    }
    fd_write_all(2, buf_head(&b), buf_length(&b));
    buf_close(&b);
    buf_close(&lines);
    free(all);
}

void plainwrite_progress(struct plainwrite *w, const struct event *e)
{
    int percent = 0;
    struct buf b;

    if (w->error_is_tty && plainwrite_is_prose(w, 2)) {
        show_bars(w, e);
        return;
    }
    if (e->rows.kind == ROWS_TAKERS) {
        return; /* only bars show them */
    }
    if (e->progress.total > 0) {
        percent =
            (int)((double)e->progress.done * 100.0 / (double)e->progress.total);
    }
    if (!w->error_is_tty &&
        (!w->shows_steps ||
         percent / PLAINWRITE_STEP == w->shown_percent / PLAINWRITE_STEP)) {
        return; /* a script wants no line that moves */
    }
    w->shown_percent = percent;
    buf_init(&b, UINT16_MAX);
    if (w->error_is_tty) {
        buf_append_text(&b, "\r\033[K");
        w->live_lines = 1;
    }
    plainout_progress(&b, e);
    if (!w->error_is_tty) {
        buf_append(&b, "\n", 1);
    }
    plainwrite_buf(w, 2, &b);
}
