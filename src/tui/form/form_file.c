/* SPDX-License-Identifier: MIT */
#include "config.h"

#include <stdlib.h>
#include <string.h>

#include "msgq/command.h"
#include "tui/widget/dialog.h"
#include "tui/form/confirm.h"
#include "tui/form/form.h"
#include "tui/form/form_turn.h"
#include "tui/ui/main_state.h"
#include "tui/setting/pathname.h"
#include "tui/setting/setting.h"
#include "tui/ui/batch.h"
#include "tui/ui/directory.h"
#include "tui/ui/dirtree.h"
#include "tui/ui/folder.h"
#include "tui/ui/itemname.h"
#include "tui/ui/look.h"
#include "tui/ui/setup.h"
#include "tui/ui/tables.h"
#include "tui/ui/ui.h"
#include "tui/ui/version.h"
#include "tui/ui/wording.h"
#include "tui/view/views.h"
#include "util/err.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/units.h"

/* What was asked for when the dialog opened; later changes of the choice do
 * not change it. */
struct wanted {
    struct command **commands; /* owned */
    size_t count;
    uint64_t files, bytes;
    bool is_copy; /* files that are here are wanted in another place */
};

static void wanted_free(void *data)
{
    struct wanted *w = data;

    while (w->count > 0) {
        command_free(w->commands[--w->count]);
    }
    free(w->commands);
    free(w);
}

/* Adds a command, and returns it. */
static struct command *want_name(struct wanted *w, const char *group,
                                 const char *name)
{
    struct command *c = command_new(COMMAND_DOWNLOAD_FILE, 0);

    c->group = mem_strdup(group);
    c->name = mem_strdup(name);
    w->commands = mem_resize(w->commands, w->count + 1, sizeof(c));
    w->commands[w->count++] = c;
    return c;
}

static struct command *want_row(struct wanted *w, const struct main_item *row)
{
    w->files += main_item_files(row);
    w->bytes += main_item_size(row);
    return want_name(w, row->group, row->name);
}

/* The engine then takes the path from the file's manifest. */
static void keep_served_path(struct command *c)
{
    c->text = mem_strdup("");
    c->names = mem_strdup(c->name);
}

/* A served file lands in its directory. One that is here already is resumed or
 * updated where it lies. */
static bool goes_into_tree(const struct main_item *row, bool is_copy)
{
    return row != NULL && row->path != NULL && !main_item_is_folder(row) &&
           (is_copy || row->transfer == NULL);
}

static void want_directory(struct wanted *w, const struct main_item *row)
{
    want_row(w, row)->text = mem_strdup(row->directory->prefix);
}

static void want(struct ui *ui, struct wanted *w, const struct selection *at)
{
    struct main_item item;
    char *only;

    if (at->row != NULL && directory_has_mark_above(ui, at->row)) {
        return;
    }
    if (at->row != NULL && at->row->directory != NULL) {
        want_directory(w, at->row);
        return;
    }
    if (!main_item_find(ui, at->group, at->name, &item)) {
        return;
    }
    if (at->inside == NULL) {
        struct command *c = want_row(w, &item);

        if (goes_into_tree(at->row, w->is_copy)) {
            keep_served_path(c);
        }
    } else if ((only = folder_marked(ui, &w->files, &w->bytes)) != NULL) {
        want_name(w, at->group, at->name)->only = only;
    }
}

/* In "What is new" a directory's row stands only for its new files. */
static void want_news(const struct ui *ui, struct wanted *w)
{
    const struct main_item *row;
    size_t cursor = 0;

    while ((row = directory_next_item(ui, &cursor)) != NULL) {
        struct command *c = want_row(w, row);

        if (goes_into_tree(row, true)) {
            keep_served_path(c);
        }
    }
}

static void want_marked_or_chosen(struct ui *ui, struct wanted *w)
{
    struct selection at;
    size_t cursor = 0;
    bool any = false;

    while (views_marked(ui, &cursor, &at)) {
        want(ui, w, &at);
        any = true;
    }
    if (!any) {
        views_chosen(ui, &at);
        want(ui, w, &at);
    }
}

/* What is marked, or what is chosen when nothing is. NULL: nothing is, which
 * was said. */
static struct wanted *wanted_new(struct ui *ui, bool is_copy)
{
    struct wanted *w = mem_calloc(1, sizeof(*w));
    const char *why = _("Choose a file first.");
    struct selection at;

    w->is_copy = is_copy;
    views_chosen(ui, &at);
    if (!ui->main->news.is_chosen || !directory_is_meant(ui, &at)) {
        want_marked_or_chosen(ui, w);
    } else if (main_state_is_cut(ui)) {
        why = _("Only the newest files are listed here. Choose the group to "
                "download a directory.");
    } else {
        want_news(ui, w);
    }
    if (w->count == 0) {
        ui_notice(ui, NOTICE_INFO, "%s", why);
        wanted_free(w);
        return NULL;
    }
    return w;
}

static void on_answer(struct ui *ui, struct ui_request *r, struct event *e);

/* Into the directory `to`, which is made when it is not there; NULL for the
 * folder for downloads. */
static void load(struct ui *ui, const struct wanted *w, const char *to)
{
    char *into = to != NULL ? pathname_absolute(to) : NULL;
    struct command **c = mem_calloc(w->count, sizeof(*c));

    for (size_t i = 0; i < w->count; i++) {
        c[i] = command_copy(w->commands[i]);
        /* Without the slash a directory that is not there is a new name. */
        c[i]->path = into == NULL ? NULL : mem_printf("%s/", into);
    }
    if (w->count == 1) { /* many folders would be as many questions */
        form_turn_expect(ui, c[0]);
    }
    batch_send(ui, c, w->count, into == NULL ? on_answer : NULL);
    free(c);
    free(into);
    tables_unmark(ui);
    if (!look_has_photos(ui)) {
        look_close(ui); /* the pieces take its place */
    }
}

static bool on_download(struct ui *ui, struct dialog *d, int button)
{
    const char *to = dialog_text(d, "PATH");

    if (button == FORM_BROWSE) {
        form_pick(ui, d, "PATH", true);
        return false;
    }
    if (button == FORM_SEND) {
        load(ui, d->data, to[0] == '\0' ? NULL : to);
    }
    return true;
}

/* One that is loaded already is left alone by the engine. */
void form_download_now(struct ui *ui)
{
    struct wanted *w = wanted_new(ui, false);
    char size[UNITS_TEXT], count[UNITS_TEXT];

    if (w == NULL) {
        return;
    }
    load(ui, w, NULL);
    units_size(w->bytes, size);
    if (w->count == 1 && w->commands[0]->only == NULL) {
        const struct command *c = w->commands[0];
        const struct row_transfer *t =
            model_transfer(&ui->model, c->group, c->name);
        char *name = itemname_shown(ui, c->group, c->name);
        struct main_item item;

        /* Of a complete one the answer says whether it is still here. */
        if (main_item_find(ui, c->group, c->name, &item) &&
            version_has_update(&item)) {
            ui_notice(ui, NOTICE_INFO, _("Updating %s"), name);
        } else if (t == NULL || t->state != TRANSFER_SHARING || t->is_partial) {
            ui_notice(ui, NOTICE_INFO, _("Downloading %s, %s"), name, size);
        }
        free(name);
    } else {
        ui_notice(ui, NOTICE_INFO,
                  ngettext("Downloading %s file, %s",
                           "Downloading %s files, %s", (unsigned long)w->files),
                  units_count(w->files, count), size);
    }
    wanted_free(w);
}

void form_download_shown(struct ui *ui)
{
    const struct main_item *row = look_offer(ui);
    struct command *c = command_new(COMMAND_DOWNLOAD_FILE, 0);
    char *name = itemname_shown(ui, row->group, row->name);
    char size[UNITS_TEXT];

    c->group = mem_strdup(row->group);
    c->name = mem_strdup(main_state_item(ui)->name);
    c->only = folder_only_word(ui->main->folder.chosen);
    if (!main_state_is_inside(ui) && goes_into_tree(row, false)) {
        keep_served_path(c);
    }
    ui_send(ui, c, on_answer);
    ui_notice(ui, NOTICE_INFO, _("Downloading %s, %s"), name,
              units_size(main_item_size(row), size));
    free(name);
    if (!look_has_photos(ui)) {
        look_close(ui);
    }
}

/* Ask where to put `w`, which is taken over; `why` it is asked, or NULL. */
static void ask_where(struct ui *ui, struct wanted *w, const char *why)
{
    char size[UNITS_TEXT], room[UNITS_TEXT];
    const struct event *rates = ui->model.rates;
    struct dialog *d = dialog_new(_("Download"), w->commands[0]->group);
    char *text, *into;

    ui_withdraw_info(ui);
    dialog_set_data(d, w, wanted_free);
    dialog_add_blank(d);
    into = settings_path(ui->setup->settings, SETTING_DOWNLOAD_DIR);
    dialog_add_field(d, "PATH", _("Into"),
                     into != NULL ? into : ui->setup->download_dir, 0);
    free(into);
    dialog_add_blank(d);
    confirm_add_names(ui, d, w->commands, w->count, 0);
    dialog_add_blank(d);
    if (why != NULL) {
        dialog_add_text(d, why);
        dialog_add_blank(d);
    }
    if (rates != NULL && rates->disk_free > 0) {
        text = mem_printf(_("%s; %s are free on the disk"),
                          units_size(w->bytes, size),
                          units_size(rates->disk_free, room));
    } else {
        text = mem_strdup(units_size(w->bytes, size));
    }
    dialog_add_text(d, text);
    free(text);
    dialog_add_button(d, FORM_SEND, _("Download"), 0);
    dialog_add_button(d, FORM_BROWSE, _("Browse"), 0);
    dialog_add_button(d, FORM_CLOSE, _("Cancel"), 0);
    d->hint = _("Tab Complete, next field  Enter Download  Esc Cancel");
    d->on_button = on_download;
    d->on_complete = form_complete_path;
    ui_open(ui, d);
}

void form_download(struct ui *ui)
{
    struct wanted *w = wanted_new(ui, true);

    if (w != NULL) {
        ask_where(ui, w, NULL);
    }
}

void form_download_elsewhere(struct ui *ui, const struct command *c)
{
    struct wanted *w = mem_calloc(1, sizeof(*w));
    struct dirtree *tree = ui->main->items.tree;
    const struct dirtree_node *directory =
        c->text != NULL && tree != NULL ? dirtree_node(tree, c->group, c->text)
                                        : NULL;
    struct main_item item;

    w->commands = mem_calloc(1, sizeof(*w->commands));
    w->commands[w->count++] = command_copy(c);
    w->commands[0]->options &= ~COMMAND_OPTION_USUAL_PLACE;
    mem_set_string(&w->commands[0]->path, NULL);
    if (directory != NULL) {
        w->bytes = directory->totals.size;
    } else if (main_item_find(ui, c->group, c->name, &item)) {
        w->bytes = main_item_size(&item);
    }
    ask_where(ui, w, NULL);
}

/* The answer for served files has no text, only the rule that fetched them. */
static void say_saved(struct ui *ui, const struct ui_request *r,
                      const struct row_follow *rule)
{
    char *name = itemname_shown(ui, r->group, r->name);
    char *into = wording_path(rule->path);

    ui_notice_about(ui, NOTICE_DONE, r->group, _("Saved %s in %s"), name, into);
    free(into);
    free(name);
}

/* What holds hidden names goes only where somebody asked for it: so ask. */
static void on_answer(struct ui *ui, struct ui_request *r, struct event *e)
{
    const struct selection at = {.group = r->group, .name = r->name};
    const char *hidden = rows_value(&e->rows, "hidden");
    struct wanted *w;
    char *why;

    if (e->code == 0 && e->rows.kind == ROWS_FOLLOWS && e->rows.count == 1) {
        say_saved(ui, r, rows_at(&e->rows, 0));
        return;
    }
    if (e->code != P2P_EINVAL || hidden == NULL || r->again->text != NULL) {
        ui->answered(ui, r, e);
        return;
    }
    w = mem_calloc(1, sizeof(*w));
    want(ui, w, &at);
    if (w->count == 0) {
        wanted_free(w);
        ui->answered(ui, r, e);
        return;
    }
    w->commands[0]->only = mem_strdup(r->again->only);
    w->commands[0]->options = r->again->options;
    why = mem_printf(_("It has hidden files: %s. Programs may read them as "
                       "settings. Is this the right folder?"),
                     hidden);
    ask_where(ui, w, why);
    free(why);
}
