/* SPDX-License-Identifier: MIT */
/* The list of what needs a person. Enter runs the chosen entry's command. */
#include "config.h"

#include <stdlib.h>

#include "msgq/status.h"
#include "tui/form/form.h"
#include "tui/page/page.h"
#include "tui/ui/ui.h"
#include "tui/ui/wording.h"
#include "tui/widget/dialog.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/text.h"

enum { STATUS_DISMISS = FORM_BROWSE + 1, STATUS_COLUMNS = 76 };

static const struct row_status *chosen(const struct dialog *d)
{
    return rows_at(d->data, (size_t)dialog_chosen(d, "row"));
}

static bool needs_move(const struct row_status *entry)
{
    return entry->kind == STATUS_NO_TRACKER && entry->group != NULL &&
           text_equal(entry->cause, STATUS_TRACKER_GONE);
}

static bool has_page(const struct row_status *entry)
{
    return needs_move(entry) || entry->kind == STATUS_OTHER_TRACKER ||
           entry->kind == STATUS_TWO_HISTORIES ||
           (entry->kind == STATUS_RECOVERY_NOTE && entry->cause == NULL);
}

static void mend(struct ui *ui, const struct row_status *entry)
{
    const struct row_group *g = model_group(&ui->model, entry->group);

    if (entry->kind == STATUS_OTHER_TRACKER) {
        page_other_tracker(ui, entry);
    } else if (entry->kind == STATUS_TWO_HISTORIES && g != NULL) {
        page_two_histories(ui, g);
    } else if (entry->kind == STATUS_RECOVERY_NOTE) {
        page_note(ui, false);
    } else if (needs_move(entry)) {
        page_rescue(ui, entry->group, NULL);
    } else {
        mem_set_string(&ui->wants_line, entry->command);
    }
}

static bool on_button(struct ui *ui, struct dialog *d, int button)
{
    if (button == FORM_SEND) {
        mend(ui, chosen(d));
    } else if (button == STATUS_DISMISS && status_can_dismiss(chosen(d))) {
        struct command *c = command_new(COMMAND_DISMISS, 0);

        c->text = mem_strdup(chosen(d)->id);
        ui_send(ui, c, NULL);
    }
    return true;
}

static void explain(struct dialog *d)
{
    const struct row_status *entry = chosen(d);
    const bool can_mend = entry->command != NULL || has_page(entry);
    char *command = entry->command != NULL
                        ? mem_printf(_("Fix runs: %s"), entry->command)
                        : NULL;

    dialog_set_text(dialog_part(d, "message"), entry->message);
    dialog_set_text(dialog_part(d, "command"), command != NULL ? command : "");
    dialog_part(d, "command")->hidden = command == NULL;
    dialog_button(d, FORM_SEND)->hidden = !can_mend;
    dialog_button(d, STATUS_DISMISS)->hidden = !status_can_dismiss(entry);
    d->hint = can_mend ? _("Up Down Choose  Enter Fix  Esc Close")
                       : _("Up Down Choose  Esc Close");
    free(command);
}

void page_status(struct ui *ui, struct ui_request *r, struct event *e)
{
    const char *title = status_count_problems(&e->rows) > 0 ||
                                model_no_tracker(&ui->model, NULL) != NULL
                            ? _("What needs you")
                            : _("Worth knowing");
    struct rows *entries = mem_alloc(sizeof *entries);
    struct dialog *d;
    struct part *list;

    rows_init(entries, ROWS_STATUS);
    for (size_t i = 0; e->rows.kind == ROWS_STATUS && i < e->rows.count; i++) {
        rows_copy_row(ROWS_STATUS, rows_add(entries), &e->rows.status[i]);
    }
    if (entries->count == 0) {
        title = r->group != NULL ? _("All is well in this group")
                                 : _("All is well on this computer");
        form_message(ui, title, e->text != NULL ? e->text : title);
        rows_drop(entries);
        return;
    }
    d = dialog_new(title, r->group);
    d->width = STATUS_COLUMNS;
    d->on_button = on_button;
    d->on_change = explain;
    dialog_set_data(d, entries, rows_drop);
    if (e->text != NULL) {
        dialog_add_text(d, e->text);
        dialog_add_blank(d);
    }
    list = dialog_add_list(d, "row");
    for (size_t i = 0; i < entries->count; i++) {
        const struct row_status *entry = &entries->status[i];
        char when[WORDING_MAX];
        char *line = mem_printf("%c %-6s %s", entry->is_problem ? '!' : 'i',
                                wording_when(entry->since, ui_wall(ui), when),
                                entry->message);

        dialog_list_add(d, list, line, NULL);
        free(line);
    }
    dialog_add_blank(d);
    dialog_add_text(d, "")->name = "message";
    dialog_add_blank(d);
    dialog_add_text(d, "")->name = "command";
    dialog_add_button(d, FORM_SEND, _("Fix"), 0);
    dialog_add_button(d, STATUS_DISMISS, _("Dismiss"), 'd');
    dialog_add_button(d, FORM_CLOSE, _("Close"), 0);
    explain(d);
    ui_open(ui, d);
}
