/* SPDX-License-Identifier: MIT */
/* The password once more, for what only its owner may do. */
#include "config.h"

#include "tui/form/form.h"

#include <stdlib.h>

#include "msgq/command.h"
#include "msgq/event.h"
#include "tui/form/confirm.h"
#include "tui/ui/newcomer.h"
#include "tui/ui/ui.h"
#include "tui/widget/dialog.h"
#include "util/intl.h"
#include "util/mem.h"

static void ask_password(struct ui *ui, const struct command *c,
                         const char *title)
{
    struct dialog *d = dialog_new(title, c->group);

    dialog_set_data(d, command_copy(c), command_drop);
    dialog_add_blank(d);
    dialog_add_text(d, _("This needs your password, so that nobody else at "
                         "this computer can do it."));
    dialog_add_text(d, _("It is the five words on your recovery note, unless "
                         "you chose your own."));
    dialog_add_blank(d);
    dialog_add_secret(d, "PASSWORD", _("Password"), 0)->must =
        _("Type the password.");
    dialog_add_button(d, FORM_SEND, _("OK"), 0);
    dialog_add_button(d, FORM_CLOSE, _("Cancel"), 0);
    d->hint = _("Enter OK  Ctrl-T Show password  Esc Cancel");
    d->on_button = form_answer;
    ui_open(ui, d);
}

/* The user has confirmed a handover already, by the new owner's name. */
static void on_note(struct ui *ui, struct ui_request *r, struct event *e)
{
    const bool moves = r->again->kind == COMMAND_MOVE_GROUP;
    struct command *c = command_copy(r->again);

    c->secret = mem_strdup(rows_value(&e->rows, "password"));
    if (c->secret == NULL) {
        ask_password(ui, c, moves ? _("Move") : _("Hand over"));
        command_free(c);
    } else if (moves) {
        char *tracker = newcomer_named_tracker(c->text);

        confirm(
            ui, c, mem_printf(_("Move %s"), c->group),
            mem_printf(_("The group and your account go to the tracker %s."),
                       tracker),
            _("Move"), _("Cancel"));
        dialog_focus_button(ui_dialog(ui), CONFIRM_YES);
        free(tracker);
    } else {
        ui_send(ui, c, NULL);
    }
}

void form_unlock(struct ui *ui, const struct command *c, const char *title)
{
    struct ui_request *r;

    if (!model_has_note(&ui->model) ||
        (c->kind != COMMAND_MOVE_GROUP && c->kind != COMMAND_TRANSFER_GROUP)) {
        ask_password(ui, c, title);
        return;
    }
    r = ui_send(ui, command_new(COMMAND_NOTE, 0), on_note);
    if (r != NULL) {
        command_free(r->again);
        r->again = command_copy(c);
    }
}
