/* SPDX-License-Identifier: MIT */
/* The open invitations, and taking one back. */
#include "config.h"

#include "tui/form/form.h"

#include <stdlib.h>

#include "msgq/command.h"
#include "msgq/event.h"
#include "tui/ui/ui.h"
#include "tui/widget/dialog.h"
#include "tui/ui/rowtext.h"
#include "util/intl.h"

void form_invites(struct ui *ui, struct ui_request *r, struct event *e)
{
    struct command c = {.kind = COMMAND_UNINVITE, .group = r->group};
    struct dialog *d;
    struct part *list;
    char *line;

    if (e->rows.kind != ROWS_INVITES || e->rows.count == 0) {
        ui_notice(ui, NOTICE_INFO, "%s",
                  _("No invitation is open; i makes one."));
        return;
    }
    d = dialog_new(_("Open invitations"), r->group);
    d->width = 76;
    line = rowtext_header(&e->rows);
    dialog_add(d, PART_HEADER, line);
    free(line);
    list = dialog_add_list(d, "ID");
    for (size_t i = 0; i < e->rows.count; i++) {
        line = rowtext_line(&e->rows, i);
        dialog_list_add(d, list, line, e->rows.invites[i].id);
        free(line);
    }
    dialog_add_button(d, FORM_CLOSE, _("OK"), 0);
    dialog_add_button(d, FORM_SEND, _("Take back"), 'x');
    dialog_set_data(d, command_copy(&c), command_drop);
    dialog_set_guard(d, ui->now_ms);
    d->hint = _("Up Down Choose  x Take back  Esc Close");
    d->on_button = form_answer;
    ui_open(ui, d);
}
