/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/ui/batch.h"

#include <stdlib.h>
#include <string.h>

#include "tui/ui/ui.h"
#include "util/buf.h"
#include "tui/ui/wording.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/spelling.h"
#include "util/text.h"
#include "util/units.h"

/* ---- Answers ------------------------------------------------------------ */

static void say_done(struct ui *ui, enum command_kind kind, size_t count)
{
    char files[UNITS_TEXT];

    units_count(count, files);
    ui_notice(ui, NOTICE_DONE,
              kind == COMMAND_PAUSE        ? _("%s files are paused")
              : kind == COMMAND_RESUME     ? _("%s files are resumed")
              : kind == COMMAND_VERIFY     ? _("%s files are verified")
              : kind == COMMAND_STOP_SHARE ? _("%s files are no longer shared "
                                               "by you")
              : kind == COMMAND_UNPUBLISH
                  ? _("%s files are removed from the group")
              : kind == COMMAND_FORGET
                  ? _("%s files left your list; their data stays")
                  : _("%s files are removed from this computer"),
              files);
}

/* The engine tells when downloads are complete, and counts their refusals. */
static void sum_up(struct ui *ui, const struct ui_batch *b,
                   enum command_kind kind)
{
    char failed[UNITS_TEXT], all[UNITS_TEXT];

    if (b->failed == 0 && kind != COMMAND_DOWNLOAD_FILE) {
        say_done(ui, kind, b->count);
    } else if (b->failed > 0 && kind == COMMAND_DOWNLOAD_FILE) {
        char *clause = wording_clause(b->cause);

        ui_withdraw_info(ui);
        ui_notice(ui, NOTICE_ERROR,
                  b->failed > 1 ? _("%s; the log (5) has more") : "%s",
                  b->failed > 1 ? clause : b->cause);
        free(clause);
    } else if (b->failed > 0) {
        ui_notice(ui, NOTICE_ERROR, _("Failed for %s of %s files. %s"),
                  units_count(b->failed, failed), units_count(b->count, all),
                  b->cause);
    }
}

static void log_failure(struct ui *ui, const struct ui_request *r,
                        const struct event *e)
{
    char *name = r->name != NULL ? spelling_shown(r->name) : NULL;
    const char *why = ui_reply_text(e);
    char *text = name != NULL && strstr(why, r->name) == NULL
                     ? mem_printf(_("%s: %s"), name, why)
                     : spelling_shown_in(why, r->name);

    model_add_notice(&ui->model, NOTICE_ERROR, ui_wall(ui), r->group, r->name,
                     text);
    if (r->batch->failed++ == 0) {
        r->batch->cause = mem_strdup(text);
    }
    free(text);
    free(name);
}

static void send_next(struct ui *ui);

static void on_reply(struct ui *ui, struct ui_request *r, struct event *e)
{
    struct ui_batch *b = r->batch;

    if (e->code != 0) {
        log_failure(ui, r, e);
    }
    if (++b->answered == b->count) {
        sum_up(ui, b, r->kind);
        ui_end_batch(ui, b);
    }
    send_next(ui);
}

/* A served directory is answered only when it has arrived, and a download that
 * waited here would be lost at a restart. */
static bool may_send(const struct ui_batch *b)
{
    return b->sent - b->answered < BATCH_WINDOW ||
           b->commands[b->sent]->kind == COMMAND_DOWNLOAD_FILE;
}

static void send_next(struct ui *ui)
{
    struct ui_batch *b;

    while ((b = ui_unsent_batch(ui)) != NULL && may_send(b)) {
        ui_send(ui, b->commands[b->sent++], on_reply)->batch = b;
    }
}

/* ---- Sending ------------------------------------------------------------ */

/* A served directory is named by its prefix, and so cannot share a command. */
static bool is_download_by_name(const struct command *c)
{
    return c->kind == COMMAND_DOWNLOAD_FILE &&
           (c->text == NULL || c->names != NULL);
}

/* Downloads of one group from the first on as one command; returns how many it
 * took. */
static size_t add_downloads(struct ui_batch *b, struct command *const *c,
                            size_t count)
{
    struct command *many = command_new(COMMAND_DOWNLOAD_FILE, 0);
    struct buf names;
    size_t n = 0;

    many->group = mem_strdup(c[0]->group);
    many->path = mem_strdup(c[0]->path);
    many->text = mem_strdup(c[0]->text);
    many->options = c[0]->options;
    buf_init(&names, SIZE_MAX / 2);
    while (n < count && n < BATCH_NAMES && is_download_by_name(c[n]) &&
           text_equal(c[n]->group, many->group) &&
           text_equal(c[n]->text, many->text)) {
        (void)buf_printf(&names, "%s\n", c[n]->name); /* it has no limit */
        command_free(c[n++]);
    }
    many->names =
        mem_strndup((const char *)buf_head(&names), buf_length(&names) - 1);
    buf_close(&names);
    b->commands[b->count++] = many;
    return n;
}

void batch_send(struct ui *ui, struct command *const *c, size_t count,
                ui_reply_cb *on_single)
{
    struct ui_batch *b;

    if (count < BATCH_FROM) {
        for (size_t i = 0; i < count; i++) {
            ui_send(ui, c[i], on_single);
        }
        return;
    }
    b = mem_calloc(1, sizeof *b);
    b->commands = mem_calloc(count, sizeof(struct command *));
    for (size_t i = 0; i < count;) {
        if (is_download_by_name(c[i])) {
            i += add_downloads(b, c + i, count - i);
        } else {
            b->commands[b->count++] = c[i++];
        }
    }
    b->next = ui->batches;
    ui->batches = b;
    send_next(ui);
}
