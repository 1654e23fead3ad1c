/* SPDX-License-Identifier: MIT */
/* The computers of the account, and logging one out. */
#include "config.h"

#include "tui/form/form.h"

#include <stdlib.h>

#include "msgq/command.h"
#include "msgq/event.h"
#include "tui/ui/rowtext.h"
#include "tui/ui/ui.h"
#include "tui/widget/dialog.h"
#include "util/intl.h"
#include "util/mem.h"

void form_sessions(struct ui *ui, struct ui_request *r, struct event *e)
{
    struct dialog *d;
    struct part *list;
    char *line;

    (void)r;
    if (e->rows.kind != ROWS_SESSIONS) {
        return;
    }
    d = dialog_new(_("Your computers"), NULL);
    d->width = 76;
    line = rowtext_header(&e->rows);
    dialog_add(d, PART_HEADER, line);
    free(line);
    list = dialog_add_list(d, "ID");
    for (size_t i = 0; i < e->rows.count; i++) {
        const char *id = e->rows.sessions[i].computer;

        line = rowtext_line(&e->rows, i);
        dialog_list_add(d, list, line, id != NULL ? id : "-");
        free(line);
    }
    dialog_add_button(d, FORM_CLOSE, _("OK"), 0);
    dialog_add_button(d, FORM_SEND, _("Log it out"), 'x');
    dialog_set_data(d, command_new(COMMAND_REVOKE, 0), command_drop);
    dialog_set_guard(d, ui->now_ms);
    d->hint = _("Up Down Choose  x Log it out  Esc Close");
    d->on_button = form_answer;
    ui_open(ui, d);
}

void form_revoked(struct ui *ui, struct ui_request *r, struct event *e)
{
    char *text;

    (void)r;
    if (rows_value(&e->rows, "news") != NULL) {
        text = mem_printf("%s %s", rows_value(&e->rows, "news"),
                          rows_value(&e->rows, "limit"));
        form_message(ui, _("Your computers"), text);
        free(text);
    }
}
