/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/form/form_offer.h"

#include <stdlib.h>
#include <string.h>

#include "msgq/event.h"
#include "tui/form/confirm.h"
#include "tui/form/form.h"
#include "tui/form/form_remedy.h"
#include "tui/setting/pathname.h"
#include "tui/ui/ui.h"
#include "tui/ui/wording.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/spelling.h"
#include "util/name_escape.h"
#include "util/text.h"

enum { OFFER_OTHER = FORM_BROWSE + 1 };

/* Takes `text`. The dialog keeps a copy of `c`, with `item` as its name. */
static struct dialog *offer_new(const struct command *c, const char *item,
                                const char *title, char *text)
{
    struct dialog *d = dialog_new(title, c->group);
    struct command *copy = command_copy(c);

    d->is_question = true;
    mem_set_string(&copy->name, item);
    dialog_set_data(d, copy, command_drop);
    dialog_add_blank(d);
    dialog_add_text(d, text);
    free(text);
    return d;
}

/* The engine does not question a command that has --as. */
static bool on_moved(struct ui *ui, struct dialog *d, int button)
{
    struct command *c = d->data;

    if (button == FORM_SEND || button == OFFER_OTHER) {
        mem_set_string(&c->as,
                       button == FORM_SEND ? c->name : pathname_base(c->path));
        c->options |= button == FORM_SEND ? COMMAND_OPTION_REPLACE : 0;
        remedy_share(ui, c->path, c);
    }
    return true;
}

static void offer_to_continue(struct ui *ui, const struct command *c,
                              const char *item)
{
    char *name = spelling_shown(item);
    struct dialog *d = offer_new(
        c, item, _("A folder that has moved"),
        mem_printf(
            _("The group knows this folder as %s. If you continue it, the name "
              "stays, and members download only what has changed."),
            name));

    dialog_add_button(d, FORM_SEND, _("Continue it"), 0);
    if (strcmp(item, pathname_base(c->path)) != 0) {
        dialog_add_button(d, OFFER_OTHER, _("Share as new"), 0);
    }
    dialog_add_button(d, FORM_CLOSE, _("Cancel"), 0);
    d->on_button = on_moved;
    ui_open(ui, d);
    free(name);
}

static bool on_additions(struct ui *ui, struct dialog *d, int button)
{
    struct command *c = d->data;

    if (button == FORM_SEND) {
        ui_send(ui,
                command_copy(&(struct command){.kind = COMMAND_SHARE_ADDED,
                                               .group = c->group,
                                               .name = c->name}),
                NULL);
    } else if (button == OFFER_OTHER && c->path == NULL) {
        form_share(ui, c->group);
    } else {
        return on_moved(ui, d, button);
    }
    return true;
}

void form_offer_additions(struct ui *ui, const struct command *c,
                          const char *item)
{
    char *name = spelling_shown(item);
    struct dialog *d = offer_new(
        c, item, _("Share your additions?"),
        mem_printf(_("The files that you have added to %s appear beside it, as "
                     "a folder of yours. So do those that you add later. Its "
                     "author can take them in."),
                   name));

    dialog_add_button(d, FORM_SEND, _("Share additions"), 0);
    dialog_add_button(d, OFFER_OTHER,
                      c->path != NULL ? _("All of it") : _("Another file"), 0);
    dialog_add_button(d, FORM_CLOSE, _("Cancel"), 0);
    d->on_button = on_additions;
    ui_open(ui, d);
    free(name);
}

void form_offer_orphan(struct ui *ui, const struct row_transfer *t)
{
    struct command *c = command_new(COMMAND_UPLOAD_FILE, 0);
    char *path = wording_path(t->path);
    char *listed = name_escape_name(pathname_base(t->path));

    c->group = mem_strdup(t->group);
    c->path = mem_strdup(t->path);
    /* Only a namesake continues it. */
    c->as = mem_strdup(t->item_name == NULL || strcmp(listed, t->item_name) == 0
                           ? pathname_base(t->path)
                           : t->item_name);
    free(listed);
    c->options = COMMAND_OPTION_WATCH;
    confirm(ui, c, mem_strdup(_("Continue it as yours?")),
            mem_printf(_("Its author has left. All of %s is shared under your "
                         "name, also what you have added or changed. Later "
                         "changes are shared automatically."),
                       path),
            _("Continue it"), _("Cancel"));
    free(path);
}

static bool on_private(struct ui *ui, struct dialog *d, int button)
{
    const struct command *c = confirm_command(d, 0);

    if (button == CONFIRM_YES && c->kind == COMMAND_UPLOAD_FILE) {
        remedy_share(ui, c->path, c);
        return true;
    }
    return confirm_answer(ui, d, button);
}

static void ask_about_private(struct ui *ui, const struct command *refused,
                              const char *cause)
{
    struct command *c = command_copy(refused);
    struct dialog *d = confirm_new(mem_strdup(_("Share it anyway?")), &c, 1);

    c->options |= COMMAND_OPTION_FORCE;
    dialog_add_text(d, cause);
    dialog_add_blank(d);
    dialog_add_text(d, _("Every member of the group could download it."));
    d->on_button = on_private;
    confirm_open(ui, d, _("Share"), _("Keep private"));
}

bool form_offer(struct ui *ui, const struct command *refused,
                const struct event *e)
{
    const char *moved = rows_value(&e->rows, "moved");
    const char *copy = rows_value(&e->rows, "whole_copy");
    const char *cause = rows_value(&e->rows, "private");

    if (cause != NULL) {
        ask_about_private(ui, refused, cause);
        return true;
    }
    if (moved != NULL) {
        offer_to_continue(ui, refused, moved);
    } else if (copy != NULL) {
        form_offer_additions(ui, refused, copy);
    }
    return moved != NULL || copy != NULL;
}
