/* SPDX-License-Identifier: MIT */
#include "config.h"

#include <stdlib.h>
#include <string.h>

#include "msgq/command.h"
#include "tui/terminal/cell.h"
#include "tui/widget/dialog.h"
#include "tui/widget/edit.h"
#include "tui/form/form.h"
#include "tui/setting/pathname.h"
#include "tui/ui/argument.h"
#include "tui/ui/rowtext.h"
#include "tui/ui/tables.h"
#include "tui/ui/ui.h"
#include "util/err.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/package.h"
#include "util/text.h"

enum { FORM_ROW = 71 /* columns of a row in an answer */ };

static void on_form_reply(struct ui *ui, struct ui_request *r, struct event *e)
{
    if (r->dialog == NULL || e->code == 0 ||
        (e->code == P2P_EPASSWORD && r->again != NULL)) {
        struct dialog *d = r->dialog;

        ui->answered(ui, r, e);
        if (d != NULL) {
            ui_close(ui, d);
        }
        return;
    }
    r->dialog->busy = false;
    dialog_set_problem(r->dialog, ui_reply_text(e));
    if (e->code == P2P_EAUTH) {
        dialog_retry_secret(r->dialog);
    }
}

/* What the command does not take has no name of an argument. */
static bool is_argument(const struct part *p)
{
    return p->name != NULL && p->name[0] >= 'A' && p->name[0] <= 'Z';
}

static void fill(const struct dialog *d, struct command *c)
{
    int i;

    for (i = 0; i < d->part_count; i++) {
        const struct part *p = &d->parts[i];

        if (is_argument(p)) {
            const char *text = dialog_text(d, p->name);

            argument_set(c, p->name, text[0] == '\0' ? NULL : text);
        }
        c->options |= p->on ? p->bit : 0;
    }
}

static void form_send(struct ui *ui, struct dialog *d, struct command *c)
{
    struct ui_request *r;

    fill(d, c);
    r = ui_send(ui, c, on_form_reply);
    if (r != NULL) {
        r->dialog = d;
        d->busy = true;
    }
}

static bool form_is_complete(struct dialog *d)
{
    int i;

    for (i = 0; i < d->part_count; i++) {
        const struct part *p = &d->parts[i];
        bool names = p->name != NULL && (strcmp(p->name, "USER") == 0 ||
                                         strcmp(p->name, "GROUP") == 0);

        if (p->must != NULL &&
            (names ? !text_is_name(p->edit->text) : p->edit->length == 0)) {
            dialog_set_problem(d, p->must);
            dialog_focus(d, p);
            return false;
        }
    }
    return true;
}

bool form_answer(struct ui *ui, struct dialog *d, int button)
{
    struct command *c;

    if (button == FORM_BROWSE) {
        form_pick(ui, d, "PATH", true);
        return false;
    }
    if (button != FORM_SEND || !form_is_complete(d)) {
        return button != FORM_SEND;
    }
    c = command_copy(d->data);
    if (d->closes) {
        fill(d, c);
        ui_send(ui, c, NULL);
        return true;
    }
    form_send(ui, d, c);
    return false;
}

/* `text` translated, with what the command is about in place of %s; free(). */
static char *fill_in(const char *text, const struct command *c)
{
#pragma GCC diagnostic push
#pragma GCC diagnostic ignored "-Wformat-nonliteral"
    return mem_printf(_(text), c->user != NULL ? c->user : c->group);
#pragma GCC diagnostic pop
}

static void add_line(struct dialog *d, const struct form_line *l,
                     struct command *c)
{
    char *text = l->text == NULL ? NULL : fill_in(l->text, c);
    struct part *p;

    if (l->kind == PART_FIELD) {
        p = dialog_add_field(d, l->name, text, *argument_field(c, l->name),
                             l->max);
        p->must = l->must == NULL ? NULL : _(l->must);
    } else if (l->kind == PART_RADIO) {
        dialog_add_radio(d, l->name, l->value, text)->bit = l->bit;
    } else {
        dialog_add(d, l->kind, text);
    }
    free(text);
}

struct dialog *form_new(struct ui *ui, const struct form *f,
                        const struct command *c)
{
    struct command *copy = command_copy(c);
    char *title = fill_in(f->title, c);
    struct dialog *d = dialog_new(title, c->user != NULL ? c->group : NULL);
    const struct form_line *l;

    free(title);
    dialog_set_data(d, copy, command_drop);
    d->width = f->width != 0 ? f->width : d->width;
    d->hint = f->hint == NULL ? NULL : _(f->hint);
    d->on_button = form_answer;
    d->closes = f->closes;
    for (l = f->lines; l < f->lines + FORM_LINES && l->kind != PART_NONE; l++) {
        add_line(d, l, copy);
    }
    if (f->is_question) {
        dialog_set_guard(d, ui->now_ms);
    }
    dialog_add_button(d, FORM_SEND, _(f->send), 0);
    if (f->is_place) {
        dialog_add_button(d, FORM_BROWSE, _("Browse"), 0);
        d->on_complete = form_complete_path;
    }
    dialog_add_button(d, FORM_CLOSE, _(f->close), 0);
    return d;
}

void form_open(struct ui *ui, const struct form *f, const struct command *c)
{
    ui_open(ui, form_new(ui, f, c));
}

bool form_complete_path(struct ui *ui, struct dialog *d, struct edit *e)
{
    struct pathname_list l;
    bool changed;
    char *names = mem_strdup("");
    size_t i;

    (void)ui;
    if (e->length == 0) {
        free(names);
        return false; /* Tab leads on */
    }
    pathname_complete(e->text, &l);
    changed = l.common != NULL && strcmp(l.common, e->text) != 0;
    if (changed) {
        edit_set(e, l.common);
    }
    if (l.matches > 1) {
        for (i = 0; i < l.count; i++) {
            char *more =
                mem_printf("%s%s%s", names, i > 0 ? "  " : "", l.names[i]);

            free(names);
            names = more;
        }
        dialog_set_note(d, names);
        changed = true; /* stay in the field: there is more to choose */
    }
    free(names);
    pathname_list_close(&l);
    return changed;
}

/* ---- Sorting ---------------------------------------------------------- */

static bool on_sort(struct ui *ui, struct dialog *d, int button)
{
    bool reverse = false;

    if (button == FORM_SEND) {
        (void)tables_sorted(ui, &reverse);
        tables_sort(ui, dialog_chosen(d, "column"), reverse);
    }
    return true;
}

void form_sort(struct ui *ui)
{
    struct dialog *d = dialog_new(_("Sort by"), NULL);
    struct part *list = dialog_add_list(d, "column");
    bool reverse = false;
    const char *name;
    int n = 0;

    for (name = tables_column(ui, n); name != NULL;
         name = tables_column(ui, ++n)) {
        dialog_list_add(d, list, name, NULL);
    }
    list->row = tables_sorted(ui, &reverse);
    dialog_add_button(d, FORM_SEND, _("Sort"), 0);
    dialog_add_button(d, FORM_CLOSE, _("Cancel"), 0);
    d->hint = _("Up Down Choose  Enter Sort  Esc Cancel");
    d->on_button = on_sort;
    ui_open(ui, d);
}

/* ---- Answers ---------------------------------------------------------- */

static struct dialog *message(const char *title, const char *text)
{
    struct dialog *d = dialog_new(title, NULL);

    d->width = 72;
    d->copying = true;
    dialog_add_blank(d);
    dialog_add_text(d, text);
    dialog_add_blank(d);
    dialog_add_button(d, FORM_CLOSE, _("OK"), 0);
    return d;
}

void form_message(struct ui *ui, const char *title, const char *text)
{
    struct dialog *d = message(title, text);

    d->hint = _("Enter OK  Esc Close");
    d->cut_hint = _("Enter OK  PgDn Scroll  Esc Close");
    ui_open(ui, d);
}

bool form_on_copy(struct ui *ui, struct dialog *d, int button)
{
    if (button == FORM_COPY) {
        ui_copy(ui, d->data); /* it says how that went */
    }
    return button != FORM_COPY;
}

void form_notice(struct ui *ui, const char *title, const char *text)
{
    struct dialog *d = message(title, text);

    dialog_add_button(d, FORM_COPY, _("Copy"), 'y');
    dialog_set_data(d, mem_strdup(text), free);
    d->hint = _("Enter OK  y Copy  Esc Close");
    d->on_button = form_on_copy;
    ui_open(ui, d);
}

void form_about(struct ui *ui)
{
    const char *page = package_download_page();
    char *text = mem_printf("%s\n%s%s\n%s\n%s", PACKAGE_STRING, page,
                            page[0] != '\0' ? "\n" : "",
                            _("Report problems to:"), package_bug_report());

    form_message(ui, _("About"), text);
    free(text);
}

/* Bytes of `text` that fit into that many columns, in whole words. */
static size_t fitting(const char *text, int width)
{
    size_t length = strlen(text), used = 0, word = 0;
    uint32_t character;
    int columns = 0, w;

    while (used < length) {
        size_t bytes = cell_next(text + used, length - used, &character, &w);

        if (columns + w > width) {
            break;
        }
        columns += w;
        used += bytes;
        word = character == ' ' && columns > width / 2 ? used : word;
    }
    return word > 0 ? word : used;
}

/* One row of an answer; a long value goes on in the rows below it. */
static void add_row(struct dialog *d, struct part *list, const char *line,
                    bool field)
{
    char *part = mem_strdup(line);

    while (field && cell_width(part) > FORM_ROW) {
        size_t used = fitting(part, FORM_ROW);
        char *head = mem_strndup(part, used);
        char *rest = mem_printf("%*s%s", ROWTEXT_VALUE, "", part + used);

        dialog_list_add(d, list, head, line);
        free(head);
        free(part);
        part = rest;
    }
    dialog_list_add(d, list, part, line);
    free(part);
}

/* A narrow screen cuts the rows. */
static bool show_whole_row(struct ui *ui, struct dialog *d, int button)
{
    if (button == FORM_SEND) {
        form_message(ui, d->title, dialog_text(d, "row"));
    }
    return button != FORM_SEND;
}

struct dialog *form_table(const char *title, const char *about,
                          const struct rows *rows)
{
    struct dialog *d = dialog_new(title, about);
    char *line = rowtext_header(rows);
    struct part *list;

    d->width = FORM_ROW + 5 + (rows->count > DIALOG_LIST_ROWS); /* scroll bar */
    d->copying = rows->kind == ROWS_FIELDS; /* fingerprints and paths */
    if (line != NULL && rows->count > 0) {
        dialog_add(d, PART_HEADER, line);
    }
    free(line);
    list = dialog_add_list(d, "row");
    list->hidden = rows->count == 0;
    for (size_t i = 0; i < rows->count; i++) {
        line = rowtext_line(rows, i);
        add_row(d, list, line,
                rows->kind == ROWS_FIELDS || rows->kind == ROWS_HISTORY);
        free(line);
    }
    return d;
}

void form_rows(struct ui *ui, const char *title, const char *about,
               const struct event *e)
{
    struct dialog *d;

    if (e->rows.count == 0) {
        form_message(ui, title,
                     e->text != NULL ? e->text
                                     : _("There is nothing to show."));
        return;
    }
    d = form_table(title, about, &e->rows);
    if (e->without_copy != NULL && e->text != NULL) {
        dialog_add_blank(d);
        dialog_add_text(d, e->text);
    }
    if (e->rows.kind == ROWS_HISTORY) {
        struct part *list = dialog_part(d, "row");

        list->row = list->row_count - 1; /* the newest */
        dialog_add_key(d, FORM_SEND, 'z');
        d->on_button = show_whole_row;
    }
    dialog_add_button(d, FORM_CLOSE, _("OK"), 0);
    d->hint = d->on_button != NULL
                  ? _("z Whole line  Up Down Choose  Esc Close")
                  : _("Up Down Choose  Enter OK  Esc Close");
    ui_open(ui, d);
}
