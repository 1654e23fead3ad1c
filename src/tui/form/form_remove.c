/* SPDX-License-Identifier: MIT */
/* The one question about stopping, removing and unpublishing files. */
#include "config.h"

#include <stdlib.h>
#include <string.h>

#include "msgq/command.h"
#include "tui/form/confirm.h"
#include "tui/form/form.h"
#include "tui/terminal/draw.h"
#include "tui/ui/batch.h"
#include "tui/ui/main_state.h"
#include "tui/ui/ui.h"
#include "tui/ui/wording.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/spelling.h"
#include "util/text.h"
#include "util/units.h"

enum { REMOVE_WIDTH = 76, REMOVE_INDENT = 4, REMOVE_PATHS = 5 };

/* From the mildest to the widest in effect. */
static const struct choice {
    enum command_kind kind;
    const char *label, *effect, *button; /* N_() */
} choices[] = {
    {COMMAND_STOP_SHARE, N_("Stop sharing"),
     N_("Like a pause: it stays listed and on your disk. p shares it again."),
     N_("Stop")},
    {COMMAND_UNSERVE, N_("Stop serving the whole directory"),
     N_("None of its files is shared or watched any more; all stay on disk."),
     N_("Stop")},
    {COMMAND_FORGET, N_("Remove from Transfers"),
     N_("p2ptui stops tracking this copy. Its files stay on your disk."),
     N_("Remove")},
    {COMMAND_REMOVE, N_("Delete from this computer"),
     N_("Others keep their copies. u restores it within 10 minutes."),
     N_("Delete")},
    {COMMAND_UNPUBLISH, N_("Unpublish"),
     N_("Leaves the group's list. Copies that exist stay where they are."),
     N_("Unpublish")},
};

enum { CHOICES = sizeof choices / sizeof choices[0] };

bool form_may_unpublish_file(const struct ui *ui, const char *group,
                             const struct row_file *f)
{
    const struct row_group *g = model_group(&ui->model, group);

    /* The publisher is unknown outside the group that is shown. */
    return g != NULL && g->role >= GROUP_MEMBER &&
           (g->role >= GROUP_ADMIN || f == NULL ||
            text_equal(f->publisher, model_user(&ui->model)));
}

bool form_may_unpublish(const struct ui *ui, const char *group,
                        const char *name)
{
    return form_may_unpublish_file(ui, group,
                                   model_file(&ui->model, group, name));
}

static const struct row_transfer *transfer_of(const struct ui *ui,
                                              const struct command *c)
{
    return model_transfer(&ui->model, c->group, c->name);
}

bool form_is_only_here(const struct ui *ui, struct command *const *c,
                       size_t count)
{
    for (size_t i = 0; i < count; i++) {
        const struct row_transfer *t = transfer_of(ui, c[i]);

        if (t != NULL && t->is_only_here) {
            return true;
        }
    }
    return false;
}

static bool applies(const struct ui *ui, enum command_kind kind,
                    const struct command *c)
{
    const struct row_transfer *t = transfer_of(ui, c);

    if (kind == COMMAND_UNPUBLISH) {
        return form_may_unpublish(ui, c->group, c->name);
    }
    if (kind == COMMAND_STOP_SHARE) {
        return t != NULL && main_transfer_has_all(t) &&
               t->state != TRANSFER_STOPPED;
    }
    return t != NULL &&
           (kind != COMMAND_UNSERVE || (t->is_origin && t->path != NULL));
}

static size_t count_applying(const struct ui *ui, const struct dialog *d,
                             enum command_kind kind)
{
    const struct command *c;
    size_t count = 0;

    for (size_t i = 0; (c = confirm_command(d, i)) != NULL; i++) {
        count += applies(ui, kind, c);
    }
    return count;
}

/* ---- The answer --------------------------------------------------------- */

static const struct choice *chosen(const struct dialog *d)
{
    const struct choice *c = choices;

    while (strcmp(c->label, dialog_text(d, "choice")) != 0) {
        c++;
    }
    return c;
}

static void on_change(struct dialog *d)
{
    dialog_set_label(dialog_button(d, CONFIRM_YES), _(chosen(d)->button));
}

/* On a full disk --delete takes the files past the trash. A plain download
 * is deleted without that option too, so there the user must have typed it. */
static bool needs_delete_option(const struct ui *ui,
                                const struct command *about)
{
    const struct row_transfer *t = transfer_of(ui, about);

    if (t == NULL || t->is_original || t->is_adopted) {
        return true;
    }
    return command_has(about, COMMAND_OPTION_DELETE_ORIGINAL);
}

static struct command *command_as(const struct ui *ui, enum command_kind kind,
                                  const struct command *about)
{
    struct command *c = command_new(kind, 0);

    c->group = mem_strdup(about->group);
    if (kind == COMMAND_UNSERVE) {
        c->path = mem_strdup(transfer_of(ui, about)->path);
    }
    c->name = mem_strdup(about->name);
    if (kind == COMMAND_REMOVE && needs_delete_option(ui, about)) {
        c->options = COMMAND_OPTION_DELETE_ORIGINAL;
    }
    return c;
}

/* A choice that applies to no file goes to the engine, which tells why. */
static bool on_answer(struct ui *ui, struct dialog *d, int button)
{
    enum command_kind kind = chosen(d)->kind;
    bool to_all = kind != COMMAND_UNSERVE && count_applying(ui, d, kind) == 0;
    struct command **commands = NULL;
    const struct command *c;
    size_t count = 0;

    for (size_t i = 0;
         button == CONFIRM_YES && (c = confirm_command(d, i)) != NULL; i++) {
        if (to_all || applies(ui, kind, c)) {
            commands = mem_resize(commands, count + 1, sizeof(*commands));
            commands[count++] = command_as(ui, kind, c);
        }
    }
    if (button == CONFIRM_NO) {
        ui_notice(ui, NOTICE_INFO, "%s", _("Canceled. Nothing has changed."));
    }
    batch_send(ui, commands, count, NULL);
    free(commands);
    return true;
}

/* ---- The question ------------------------------------------------------- */

/* "concert-cut.mkv, 88% of 3.1 GiB, from film-club" */
static void describe_file(const struct ui *ui, struct dialog *d,
                          const struct command *c)
{
    const struct row_transfer *t = transfer_of(ui, c);
    char *name = spelling_shown(c->name);
    char size[UNITS_TEXT];

    if (t == NULL || t->size == 0 || c->group == NULL) {
        dialog_add_text(d, name);
    } else if (t->have >= t->size) {
        dialog_add_format(d, _("%s, %s, from %s"), name,
                          units_size(t->size, size), c->group);
    } else {
        dialog_add_format(d, _("%s, %d%% of %s, from %s"), name,
                          draw_percent(t->have, t->size),
                          units_size(t->size, size), c->group);
    }
    free(name);
}

/* An edited copy lacks pieces too, but is no download. */
static bool is_unfinished(const struct row_transfer *t)
{
    return t != NULL && !main_transfer_has_all(t) &&
           t->state != TRANSFER_SHARING && t->state != TRANSFER_STOPPED;
}

/* The choice is `remove --delete`, so it names what `remove` would spare. */
static const char *label_of(const struct ui *ui, const struct choice *choice,
                            struct command *const *c, size_t count)
{
    const char *label = _(choice->label);

    for (size_t i = 0; choice->kind == COMMAND_REMOVE && i < count; i++) {
        const struct row_transfer *t = transfer_of(ui, c[i]);

        if (t != NULL && t->is_original) {
            return count > 1
                       ? _("Delete from this computer, also your originals")
                       : _("Delete your original from this computer");
        }
        if (t != NULL && t->is_adopted) {
            label = _("Delete from this computer, also what was there before");
        } else if (count == 1 && is_unfinished(t)) {
            return _("Cancel the download, and delete the unfinished file");
        }
    }
    return label;
}

static const char *effect_of(const struct ui *ui, const struct choice *choice,
                             struct command *const *c, size_t count)
{
    if (choice->kind != COMMAND_REMOVE || !form_is_only_here(ui, c, count)) {
        return _(choice->effect);
    }
    return count > 1
               ? _("! For some, no other computer confirms a copy. A last copy "
                   "stays in the trash for 30 days, unless the disk is full.")
               : _("! No other computer confirms a copy. A last copy stays in "
                   "the trash for 30 days, unless the disk is full.");
}

static bool is_author(const struct ui *ui, struct command *const *c,
                      size_t count)
{
    for (size_t i = 0; i < count; i++) {
        const struct row_transfer *t = transfer_of(ui, c[i]);
        const struct row_file *f =
            model_file(&ui->model, c[i]->group, c[i]->name);

        if ((t == NULL || !t->is_original) &&
            (f == NULL || !text_equal(f->publisher, model_user(&ui->model)))) {
            return false;
        }
    }
    return true;
}

/* An author who wants more than a pause means "Unpublish", so it comes second.
 * "Forget" would leave the item listed, and is there only as the `first`. */
static void add_choices(const struct ui *ui, struct dialog *d,
                        struct command *const *c, size_t count,
                        const char *first)
{
    static const int authors_order[CHOICES] = {0, 2, 4, 1, 3};
    const bool is_own = is_author(ui, c, count);

    for (int i = 0; i < CHOICES; i++) {
        const struct choice *k = &choices[is_own ? authors_order[i] : i];
        size_t some = count_applying(ui, d, k->kind);
        const char *label = label_of(ui, k, c, count);
        char *text;

        if ((some == 0 && k->kind != c[0]->kind) ||
            (k->kind == COMMAND_UNSERVE && count > 1) ||
            (k->kind == COMMAND_FORGET && is_own && k->label != first)) {
            continue;
        }
        text = some > 0 && some < count
                   ? mem_printf(_("%s (%zu of %zu)"), label, some, count)
                   : mem_strdup(label);
        dialog_add_radio(d, "choice", k->label, text);
        dialog_add_text(d, effect_of(ui, k, c, count))->indent = REMOVE_INDENT;
        free(text);
    }
}

/* `remove` deletes a complete file only when that is asked for. */
static const char *first_choice(const struct ui *ui, struct command *const *c,
                                size_t count)
{
    const struct choice *choice = choices;
    enum command_kind kind = c[0]->kind;
    bool keeps = kind == COMMAND_REMOVE &&
                 !command_has(c[0], COMMAND_OPTION_DELETE_ORIGINAL);
    bool is_here = false;

    for (size_t i = 0; i < count; i++) {
        const struct row_transfer *t = transfer_of(ui, c[i]);

        is_here = is_here || t != NULL;
        keeps = keeps && (!is_unfinished(t) || t->is_original || t->is_adopted);
    }
    while (choice->kind != (keeps && is_here ? COMMAND_FORGET : kind)) {
        choice++;
    }
    return choice->label;
}

/* The name stands for an item that is not on this computer. */
static void add_paths(const struct ui *ui, struct dialog *d,
                      struct command *const *c, size_t count)
{
    for (size_t i = 0; i < count && i < REMOVE_PATHS; i++) {
        const struct row_transfer *t = transfer_of(ui, c[i]);
        bool is_here = t != NULL && t->path != NULL;
        char *text =
            is_here ? wording_path(t->path) : spelling_shown(c[i]->name);

        if (is_here || count > 1) {
            dialog_add_text(d, text)->indent = 2;
        }
        free(text);
    }
    if (count > REMOVE_PATHS) {
        dialog_add_format(d, _("and %zu more"), count - REMOVE_PATHS)->indent =
            2;
    }
}

static char *title_of(const struct ui *ui, struct command *const *c,
                      size_t count)
{
    char number[UNITS_TEXT];
    bool is_folder = false;
    size_t files = 0;

    for (size_t i = 0; i < count; i++) {
        struct main_item item;
        bool is_known = main_item_find(ui, c[i]->group, c[i]->name, &item);

        files += is_known ? main_item_files(&item) : 1;
        is_folder = is_known && main_item_is_folder(&item);
    }
    if (count > 1) {
        return mem_printf(_("Stop or remove %zu files?"), files);
    }
    return is_folder
               ? mem_printf(ngettext("Stop or remove this folder of %s file?",
                                     "Stop or remove this folder of %s files?",
                                     files),
                            units_count(files, number))
               : mem_strdup(_("Stop or remove this file?"));
}

/* No item's name begins like this, so the dialog can say what it is about. */
static bool is_typed_path(const struct command *c)
{
    return command_takes_place(c->kind) && c->name_as_path != NULL &&
           c->name[strspn(c->name, ".~")] == '/';
}

/* The choices of the usual dialog are about the main copy. */
static void ask_about_place(struct ui *ui, struct command *c)
{
    char *path = wording_path(c->at != NULL ? c->at : c->name_as_path);

    if (c->kind == COMMAND_FORGET) {
        confirm(ui, c, mem_strdup(_("Forget this copy?")),
                mem_printf(_("The files at %s stay."), path), _("Forget"),
                _("Cancel"));
    } else {
        confirm(ui, c, mem_strdup(_("Remove this copy?")),
                mem_printf(_("What was downloaded to %s is deleted."), path),
                _("Remove"), _("Cancel"));
    }
    free(path);
}

void form_remove(struct ui *ui, struct command *const *c, size_t count)
{
    struct dialog *d;

    if (c[0]->at != NULL || is_typed_path(c[0])) {
        ask_about_place(ui, c[0]);
        return;
    }
    d = confirm_new(title_of(ui, c, count), c, count);
    d->width = REMOVE_WIDTH;
    d->arrows_choose = true;
    if (count == 1) {
        describe_file(ui, d, c[0]);
    }
    add_paths(ui, d, c, count);
    dialog_add_blank(d);
    add_choices(ui, d, c, count, first_choice(ui, c, count));
    dialog_choose(d, "choice", first_choice(ui, c, count));
    d->on_button = on_answer;
    d->on_change = on_change;
    d->hint = _("Up Down Choose  Left Right Button  Enter Select  Esc Close");
    confirm_open(ui, d, _(chosen(d)->button), _("Cancel"));
}
