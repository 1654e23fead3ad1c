/* SPDX-License-Identifier: MIT */
/* The password once more, for what only its owner may do. */
#include "config.h"

#include "tui/form/form.h"

#include "msgq/command.h"
#include "tui/ui/ui.h"
#include "tui/widget/dialog.h"
#include "util/intl.h"

void form_unlock(struct ui *ui, const struct command *c, const char *title)
{
    struct dialog *d = dialog_new(title, c->group);

    dialog_set_data(d, command_copy(c), command_drop);
    dialog_add_blank(d);
    dialog_add_text(d, _("This needs your password, so that nobody else at "
                         "this computer can do it."));
    dialog_add_blank(d);
    dialog_add_secret(d, "PASSWORD", _("Password"), 0)->must =
        _("Type the password.");
    dialog_add_button(d, FORM_SEND, _("OK"), 0);
    dialog_add_button(d, FORM_CLOSE, _("Cancel"), 0);
    d->hint = _("Enter OK  Ctrl-T Show password  Esc Cancel");
    d->on_button = form_answer;
    ui_open(ui, d);
}
