/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/form/form_turn.h"

#include <stdlib.h>

#include "tui/form/confirm.h"
#include "tui/form/form.h"
#include "tui/setting/pathname.h"
#include "tui/ui/ui.h"
#include "tui/ui/version.h"
#include "tui/ui/wording.h"
#include "util/intl.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/spelling.h"
#include "util/text.h"

enum { TURN_ONCE = CONFIRM_NO + 1 };

static bool on_answer(struct ui *ui, struct dialog *d, int button)
{
    if (button == TURN_ONCE) {
        confirm_command(d, 0)->kind = COMMAND_DOWNLOAD_FILE;
        button = CONFIRM_YES;
    }
    return confirm_answer(ui, d, button);
}

static struct command *command_about(const struct row_file *f,
                                     enum command_kind kind)
{
    struct command *c = command_new(kind, 0);

    c->group = mem_strdup(f->group);
    c->name = mem_strdup(f->name);
    return c;
}

static void ask_to_take(struct ui *ui, const struct row_file *f)
{
    struct command *c = command_about(f, COMMAND_FOLLOW);
    char *name = spelling_shown(f->name);
    struct dialog *d =
        confirm_new(mem_printf(_("Update %s here?"), name), &c, 1);

    dialog_add_text(d, _("Another computer of yours has published a newer "
                         "version. Your changes here are kept, and what it "
                         "replaces or removes goes to the trash."));
    dialog_add_button(d, CONFIRM_YES, _("Always"), 'y');
    dialog_add_button(d, TURN_ONCE, _("This time"), 0);
    dialog_add_button(d, CONFIRM_NO, _("Not now"), 'n');
    dialog_focus_button(d, CONFIRM_NO);
    dialog_set_guard(d, ui->now_ms);
    d->on_button = on_answer;
    d->hint = _("y Yes  n No  Left Right Choose  Enter OK  Esc Cancel");
    ui_open(ui, d);
    free(name);
}

/* ---- The second computer ------------------------------------------------ */

static bool is_own_folder(const struct ui *ui, const struct row_file *f)
{
    return f != NULL && f->is_directory && f->adds_to == NULL &&
           text_equal(f->publisher, model_user(&ui->model));
}

bool form_turn_can_join(const struct ui *ui, const struct row_file *f)
{
    const struct row_transfer *t =
        is_own_folder(ui, f) ? model_transfer(&ui->model, f->group, f->name)
                             : NULL;

    return t != NULL && t->state == TRANSFER_SHARING && t->path != NULL &&
           !t->is_original && !t->is_partial && !f->has_update;
}

static void on_followed(struct ui *ui, struct ui_request *r, struct event *e)
{
    char *name = spelling_shown(r->name);

    if (e->code == 0) {
        ui_notice_about(ui, NOTICE_DONE, r->group,
                        _("Changes of %s now go both ways"), name);
    } else {
        ui->answered(ui, r, e);
    }
    free(name);
}

/* The share has made the download an original, which follows only now. */
static void on_watched(struct ui *ui, struct ui_request *r, struct event *e)
{
    if (e->code != 0 || e->rows.kind != ROWS_TRANSFERS || e->rows.count != 1) {
        ui->answered(ui, r, e);
        return;
    }
    ui_send(ui,
            command_copy(&(struct command){.kind = COMMAND_FOLLOW,
                                           .group = r->group,
                                           .name = e->rows.transfers->name}),
            on_followed);
}

static bool on_join(struct ui *ui, struct dialog *d, int button)
{
    if (button == CONFIRM_YES) {
        ui_send(ui, command_copy(confirm_command(d, 0)), on_watched);
    }
    return true;
}

void form_turn_ask_to_join(struct ui *ui, const struct row_file *f)
{
    const struct row_transfer *t =
        model_transfer(&ui->model, f->group, f->name);
    struct command *c = command_new(COMMAND_UPLOAD_FILE, 0);
    char *path = wording_path(t->path);
    struct dialog *d;

    c->group = mem_strdup(f->group);
    c->path = mem_strdup(t->path);
    c->options = COMMAND_OPTION_WATCH;
    d = confirm_new(mem_strdup(_("Keep this the same on both?")), &c, 1);
    dialog_add_format(d,
                      _("%s is a copy of a folder that you share from "
                        "another computer."),
                      path);
    dialog_add_blank(d);
    dialog_add_text(
        d, _("What you add, change or delete here is then shared "
             "automatically, and what you share from there comes here. The "
             "other computer asks you before it takes the first change."));
    d->on_button = on_join;
    confirm_open(ui, d, _("Keep the same"), _("Only a copy"));
    free(path);
}

void form_turn_expect(struct ui *ui, const struct command *download)
{
    const struct row_file *f =
        model_file(&ui->model, download->group, download->name);

    if (is_own_folder(ui, f) && f->own_holders != NULL &&
        download->text == NULL &&
        model_transfer(&ui->model, f->group, f->name) == NULL) {
        char *key = mem_join(f->group, f->name);

        command_free(map_remove_text(ui->joining, key));
        (void)map_put_text(ui->joining, key,
                           command_about(f, COMMAND_UPLOAD_FILE));
        free(key);
    }
}

/* ---- When to ask -------------------------------------------------------- */

/* Each item is asked about once: then its command loses the name. */
static void ask_first(struct ui *ui, const struct map *items,
                      bool (*is_due)(const struct ui *ui,
                                     const struct row_file *f),
                      void (*ask)(struct ui *ui, const struct row_file *f))
{
    struct command *c;
    size_t cursor = 0;

    while (ui_dialog(ui) == NULL &&
           (c = map_next(items, &cursor, NULL, NULL)) != NULL) {
        const struct row_file *f =
            c->name != NULL ? model_file(&ui->model, c->group, c->name) : NULL;

        if (f != NULL && is_due(ui, f)) {
            mem_set_string(&c->name, NULL);
            ask(ui, f);
        }
    }
}

static bool is_behind(const struct ui *ui, const struct row_file *f)
{
    (void)ui;
    return version_is_behind(f);
}

void form_turn_note(struct ui *ui, const struct rows *rows)
{
    for (size_t i = 0; rows->kind == ROWS_FILES && i < rows->count; i++) {
        const struct row_file *f = &rows->files[i];
        char *key = version_is_behind(f) ? mem_join(f->group, f->name) : NULL;

        if (key != NULL && map_get_text(ui->behind, key) == NULL) {
            (void)map_put_text(ui->behind, key,
                               command_about(f, COMMAND_FOLLOW));
        }
        free(key);
    }
}

void form_turn_ask_next(struct ui *ui)
{
    struct dialog *d = ui_dialog(ui);

    if (model_is_logged_in(&ui->model)) {
        ask_first(ui, ui->behind, is_behind, ask_to_take);
        ask_first(ui, ui->joining, form_turn_can_join, form_turn_ask_to_join);
    } else if (d != NULL &&
               (d->on_button == on_answer || d->on_button == on_join)) {
        ui_close(ui, d);
    }
}

/* ---- Sharing what is behind --------------------------------------------- */

const struct row_file *form_turn_find(const struct ui *ui,
                                      const struct command *upload)
{
    const struct rows *all = model_rows(&ui->model, ROWS_FILES);
    const char *name =
        upload->as != NULL ? upload->as : pathname_base(upload->path);

    for (size_t i = 0; i < all->count; i++) {
        const struct row_file *f = &all->files[i];
        const struct row_transfer *t =
            version_is_behind(f) ? model_transfer(&ui->model, f->group, f->name)
                                 : NULL;

        if (t != NULL &&
            (upload->group == NULL || text_equal(f->group, upload->group)) &&
            (text_equal(t->path, upload->path) || text_equal(f->name, name))) {
            return f;
        }
    }
    return NULL;
}

void form_turn_take(struct ui *ui, const struct command *upload)
{
    const struct row_file *f = form_turn_find(ui, upload);

    if (f != NULL) {
        ask_to_take(ui, f);
    }
}

void form_turn_upload(struct ui *ui, struct command *upload)
{
    char text[WORDING_SENTENCE];
    const struct row_file *f;
    struct dialog *d;

    if ((upload->options & COMMAND_OPTION_REPLACE) == 0) {
        ui_send(ui, upload, NULL);
        return;
    }
    f = form_turn_find(ui, upload);
    d = confirm_new(mem_strdup(_("Replace the newest version?")), &upload, 1);
    if (f != NULL) {
        dialog_add_text(d, wording_sentence(f->reason, text, sizeof text));
        dialog_add_blank(d);
    }
    dialog_add_text(d, _("Files that only the newest version has go to the "
                         "trash of everybody who updates."));
    confirm_open(ui, d, _("Replace"), _("Cancel"));
}

void form_turn_replace(struct ui *ui, const struct command *upload)
{
    struct command *c = command_copy(upload);

    c->options |= COMMAND_OPTION_REPLACE;
    form_turn_upload(ui, c);
}
