/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/form/form_past.h"

#include <stdlib.h>
#include <string.h>

#include "tui/form/confirm.h"
#include "tui/form/form.h"
#include "tui/terminal/key.h"
#include "tui/ui/argument.h"
#include "tui/ui/rowtext.h"
#include "tui/ui/ui.h"
#include "tui/widget/list.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/spelling.h"
#include "util/text.h"

enum { PAST_ALL = FORM_BROWSE + 1, PAST_CHANGES, PAST_REVERT, PAST_UP };

struct past_list {
    struct command *asked;
    struct rows rows;
};

static void list_free(void *list)
{
    struct past_list *l = list;

    command_free(l->asked);
    rows_close(&l->rows);
    free(l);
}

static struct dialog *list_new(const char *title, const char *about,
                               const struct ui_request *r,
                               const struct event *e)
{
    struct dialog *d = form_table(title, about, &e->rows);
    struct past_list *l = mem_calloc(1, sizeof *l);

    l->asked = command_copy(r->again);
    rows_copy(&l->rows, &e->rows);
    dialog_set_data(d, l, list_free);
    return d;
}

/* Takes `inside`; NULL: the whole item. */
static void ask(struct ui *ui, enum command_kind kind,
                const struct command *about, char *inside)
{
    struct command *c = command_copy(about);

    c->kind = kind;
    mem_set_string(&c->text, NULL);
    argument_set(c, "INSIDE", inside);
    free(inside);
    ui_send(ui, c, NULL);
}

/* ---- The versions ------------------------------------------------------- */

static dialog_button_cb on_version;

static struct dialog *find_versions(const struct ui *ui)
{
    for (int i = 0; i < ui->dialog_count; i++) {
        if (ui->dialogs[i]->on_button == on_version) {
            return ui->dialogs[i];
        }
    }
    return NULL;
}

static void name_version(struct dialog *d, const char *item,
                         const struct row_version *row)
{
    char *name = spelling_shown(item);
    char *date = rowtext_full(rows_field(ROWS_VERSIONS, "date"), row);

    dialog_add_format(d, _("%s as of %s (version %s)"), name, date, row->id);
    dialog_add_blank(d);
    if (strchr(row->id, '?') != NULL) {
        dialog_add_text(
            d, _("Your present key has not signed this version, so a thief "
                 "could have made it. Restore a copy and look at it first."));
        dialog_add_blank(d);
    }
    free(date);
    free(name);
}

/* The question about `c`, which it takes with `title`. The engine reads a full
 * hash as consent to a version that is marked with "?". */
static struct dialog *revert_question(const struct ui *ui, char *title,
                                      struct command *c)
{
    const struct dialog *list = find_versions(ui);
    const struct past_list *l = list != NULL ? list->data : NULL;
    struct dialog *d;

    c->kind = COMMAND_REVERT;
    d = confirm_new(title, &c, 1);
    for (size_t i = 0; l != NULL && i < l->rows.count; i++) {
        const struct row_version *row = rows_at(&l->rows, i);

        if (text_equal(row->hash, c->version)) {
            name_version(d, c->name, row);
        }
    }
    return d;
}

static bool on_revert(struct ui *ui, struct dialog *d, int button)
{
    confirm_command(d, 0)->options =
        (dialog_chosen(d, "exact") > 0 ? COMMAND_OPTION_EXACT : 0) |
        (dialog_chosen(d, "watch") > 0 ? COMMAND_OPTION_WATCH : 0);
    return confirm_answer(ui, d, button);
}

static void add_choice(struct dialog *d, const char *name, const char *title,
                       const char *usual, const char *other)
{
    dialog_add_blank(d);
    dialog_add_text(d, title);
    dialog_add_radio(d, name, "no", usual)->indent = 2;
    dialog_add_radio(d, name, "yes", other)->indent = 2;
}

static void ask_to_revert(struct ui *ui, const struct command *about)
{
    struct dialog *d = revert_question(
        ui, mem_strdup(_("Restore for the whole group")), command_copy(about));

    dialog_add_text(
        d, _("This version becomes the newest, for the whole group. What "
             "that replaces goes to your trash."));
    add_choice(d, "exact", _("Files that were never published"),
               _("stay, and are published too"),
               _("go to the trash, as after ransomware"));
    add_choice(d, "watch", _("Later changes"), _("as until now"),
               _("auto-share them"));
    d->on_button = on_revert;
    confirm_open(ui, d, _("Restore"), _("Cancel"));
}

static bool on_version(struct ui *ui, struct dialog *d, int button)
{
    const struct past_list *l = d->data;
    const struct row_version *row =
        rows_at(&l->rows, (size_t)dialog_chosen(d, "row"));

    mem_set_string(&l->asked->version, row->hash);
    if (button == PAST_ALL) {
        ask(ui, COMMAND_DOWNLOAD_FILE, l->asked, NULL);
    } else if (button == PAST_REVERT) {
        ask_to_revert(ui, l->asked);
    } else if (button == FORM_SEND || button == PAST_CHANGES) {
        ask(ui, button == FORM_SEND ? COMMAND_CONTENTS : COMMAND_CHANGES,
            l->asked, NULL);
        return false;
    }
    return true;
}

void form_past_versions(struct ui *ui, struct ui_request *r, struct event *e)
{
    char *name = spelling_shown(r->name);
    char *title = mem_printf(_("Versions of %s"), name);

    if (e->rows.count == 0) {
        form_rows(ui, title, NULL, e);
    } else {
        struct dialog *d = list_new(title, r->group, r, e);

        dialog_add_blank(d);
        dialog_add_text(
            d,
            _("Changes finds deleted files. Restore a version as a separate "
              "copy for you or, if you are its author, for the whole group."));
        d->on_button = on_version;
        d->hint = _("Enter Look inside  c Changes  a Restore a copy  r Restore "
                    "for group  Esc Close");
        dialog_add_button(d, FORM_SEND, _("Look inside"), 0);
        dialog_add_button(d, PAST_CHANGES, _("Changes"), 'c');
        dialog_add_button(d, PAST_ALL, _("Restore a copy"), 'a');
        dialog_add_button(d, PAST_REVERT, _("Restore for group"), 'r');
        dialog_add_button(d, FORM_CLOSE, _("Close"), 0);
        ui_open(ui, d);
    }
    free(title);
    free(name);
}

/* ---- The files of one --------------------------------------------------- */

static bool can_put_back(const struct ui *ui, const struct command *about)
{
    const struct row_transfer *t =
        model_transfer(&ui->model, about->group, about->name);

    return t != NULL && t->is_original && t->files > 0;
}

/* Closes the list of versions, which a yes outdates. */
static void ask_to_put_back(struct ui *ui, const struct command *about,
                            const char *path)
{
    struct command *c = command_copy(about);
    char *name = spelling_shown(path);
    struct dialog *d;

    mem_set_string(&c->only, path);
    d = revert_question(ui, mem_printf(_("Restore %s for the group?"), name),
                        c);
    dialog_add_text(
        d, _("It returns to your folder as it was, for the whole group. What "
             "it replaces goes to your trash."));
    ui_close(ui, find_versions(ui));
    confirm_open(ui, d, _("Restore"), _("Cancel"));
    free(name);
}

static bool on_file(struct ui *ui, struct dialog *d, int button)
{
    const struct past_list *l = d->data;
    const struct row_file *row =
        rows_at(&l->rows, (size_t)dialog_chosen(d, "row"));
    const char *inside = l->asked->text;
    char *path =
        inside != NULL ? mem_join(inside, row->name) : mem_strdup(row->name);

    if (button == FORM_SEND) {
        ask(ui, row->is_directory ? COMMAND_CONTENTS : COMMAND_DOWNLOAD_FILE,
            l->asked, mem_strdup(path));
    } else if (button == PAST_REVERT) {
        ask_to_put_back(ui, l->asked, path);
    } else if (button == PAST_ALL) {
        ask(ui, COMMAND_DOWNLOAD_FILE, l->asked, mem_strdup(inside));
    } else if (button == PAST_UP && inside != NULL) {
        const char *slash = strrchr(inside, '/');

        ask(ui, COMMAND_CONTENTS, l->asked,
            slash != NULL ? mem_strndup(inside, (size_t)(slash - inside))
                          : NULL);
    }
    free(path);
    return true;
}

static void label_button(struct dialog *d)
{
    const struct past_list *l = d->data;
    const struct row_file *row =
        rows_at(&l->rows, (size_t)dialog_chosen(d, "row"));

    dialog_set_label(dialog_button(d, FORM_SEND), row->is_directory
                                                      ? _("Look inside")
                                                      : _("Restore a copy"));
    d->hint = row->is_directory
                  ? _("Up Down Choose  Enter Look inside  Esc Close")
                  : _("Up Down Choose  Enter Restore  Esc Close");
}

static int compare_files(const void *left, const void *right)
{
    const struct row_file *a = left, *b = right;

    return a->is_directory != b->is_directory
               ? b->is_directory - a->is_directory
               : list_compare_names(a->name, b->name);
}

void form_past_files(struct ui *ui, struct ui_request *r, struct event *e)
{
    char *name, *title, *about;
    struct dialog *d;

    if (e->rows.count == 0) {
        return;
    }
    qsort(e->rows.files, e->rows.count, sizeof *e->rows.files, compare_files);
    name = r->again->text != NULL ? mem_join(r->name, r->again->text)
                                  : mem_strdup(r->name);
    title = spelling_shown(name);
    about = rowtext_full(rows_field(ROWS_CONTENTS, "time"), e->rows.files);
    d = list_new(title, about, r, e);
    d->on_button = on_file;
    d->on_change = label_button;
    dialog_add_button(d, FORM_SEND, _("Restore a copy"), 0);
    dialog_add_button(d, PAST_ALL, _("Copy all"), 'a');
    if (can_put_back(ui, r->again)) {
        dialog_add_blank(d);
        dialog_add_text(d, _("Restore a separate copy for you, or restore it "
                             "into the folder itself, for the whole group."));
        dialog_add_button(d, PAST_REVERT, _("Restore for group"), 'p');
    }
    dialog_add_button(d, PAST_UP, _("Back"), 0)->shortcut = KEY_ERASE;
    label_button(d);
    ui_open(ui, d);
    free(about);
    free(title);
    free(name);
}

/* ---- The changes of one ------------------------------------------------- */

/* By the open list of versions; NULL without one, and for the oldest. */
static const char *version_before(const struct ui *ui, const char *hash)
{
    const struct dialog *d = find_versions(ui);
    const struct past_list *l = d != NULL ? d->data : NULL;

    for (size_t i = 0; l != NULL && i + 1 < l->rows.count; i++) {
        const struct row_version *row = rows_at(&l->rows, i);

        if (text_equal(row->hash, hash)) {
            return row[1].hash;
        }
    }
    return NULL;
}

static bool on_changed_file(struct ui *ui, struct dialog *d, int button)
{
    const struct past_list *l = d->data;
    const struct row_change *row =
        rows_at(&l->rows, (size_t)dialog_chosen(d, "row"));
    const char *path = row->from != NULL ? row->from : row->path;

    if (button != FORM_SEND) {
        return true;
    }
    if (row->kind == CHANGE_NEW) {
        dialog_set_problem(d, _("This file did not exist before."));
        return false;
    }
    if (can_put_back(ui, l->asked)) {
        ask_to_put_back(ui, l->asked, path);
    } else {
        ask(ui, COMMAND_DOWNLOAD_FILE, l->asked, mem_strdup(path));
    }
    return true;
}

static int compare_changes(const void *left, const void *right)
{
    const struct row_change *a = left, *b = right;

    return a->source != b->source ? (int)a->source - (int)b->source
           : a->kind != b->kind   ? (int)a->kind - (int)b->kind
                                  : list_compare_names(a->path, b->path);
}

void form_past_changes(struct ui *ui, struct ui_request *r, struct event *e)
{
    const char *before = version_before(ui, r->again->version);
    struct past_list *l;
    struct dialog *d;

    if (e->rows.count > 1) {
        qsort(e->rows.changes, e->rows.count, sizeof *e->rows.changes,
              compare_changes);
    }
    if (before == NULL || e->rows.count == 0) {
        form_rows(ui, _("Changes"), r->name, e);
        return;
    }
    d = list_new(_("Changes"), r->name, r, e);
    l = d->data;
    mem_set_string(&l->asked->version, before);
    d->on_button = on_changed_file;
    d->hint = _("Up Down Choose  Enter Restore it as it was before  Esc Close");
    dialog_add_button(d, FORM_SEND, _("Restore"), 0);
    dialog_add_button(d, FORM_CLOSE, _("Back"), 0);
    ui_open(ui, d);
}
