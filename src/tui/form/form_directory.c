/* SPDX-License-Identifier: MIT */
/* The dialogs about a served directory's row. */
#include "config.h"

#include <stdlib.h>

#include "msgq/command.h"
#include "tui/form/confirm.h"
#include "tui/form/form.h"
#include "tui/ui/batch.h"
#include "tui/ui/directory.h"
#include "tui/ui/dirtree.h"
#include "tui/ui/main_state.h"
#include "tui/ui/ui.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/spelling.h"
#include "util/units.h"

static bool applies(const struct ui *ui, enum command_kind kind,
                    const struct main_item *item)
{
    const bool is_here = item->transfer != NULL;

    switch (kind) {
    case COMMAND_PAUSE:
        return is_here && !main_transfer_rests(item->transfer->state);
    case COMMAND_RESUME:
        return is_here && main_transfer_rests(item->transfer->state);
    case COMMAND_VERIFY:
        return is_here;
    default:
        return is_here || form_may_unpublish_file(ui, item->group, item->file);
    }
}

static bool on_answer(struct ui *ui, struct dialog *d, int button)
{
    struct command **commands;
    size_t count = 0;

    if (button != CONFIRM_YES) {
        return true;
    }
    while (confirm_command(d, count) != NULL) {
        count++;
    }
    commands = mem_calloc(count, sizeof(struct command *));
    for (size_t i = 0; i < count; i++) {
        commands[i] = command_copy(confirm_command(d, i));
    }
    batch_send(ui, commands, count, NULL);
    free(commands);
    return true;
}

static void ask(struct ui *ui, const char *verb, struct command *const *c,
                size_t count, struct rowlist_sum sum)
{
    struct dialog *d = confirm_new(mem_strdup(verb), c, count);
    char files[UNITS_TEXT], size[UNITS_TEXT];

    dialog_add_format(
        d, ngettext("%s file, %s", "%s files, %s", (unsigned long)sum.files),
        units_count(sum.files, files), units_size(sum.bytes, size));
    confirm_add_names(ui, d, c, count, 2);
    d->on_button = on_answer;
    confirm_open(ui, d, verb, _("Cancel"));
}

void form_directory(struct ui *ui, enum command_kind kind, const char *verb,
                    bool removes)
{
    const size_t most = ui->main->t.table[MAIN_FILES].kept.order_count;
    struct command **commands = mem_calloc(most, sizeof(struct command *));
    struct rowlist_sum sum = {0};
    const struct main_item *item;
    size_t count = 0, cursor = 0;

    while ((item = directory_next_item(ui, &cursor)) != NULL) {
        if (applies(ui, kind, item)) {
            commands[count] = command_new(kind, 0);
            commands[count]->group = mem_strdup(item->group);
            commands[count++]->name = mem_strdup(item->name);
            sum.files += main_item_files(item);
            sum.bytes += main_item_size(item);
        }
    }
    if (count == 0) {
        ui_notice(ui, NOTICE_INFO, "%s",
                  _("None of the marked files is on this computer."));
    } else if (removes) {
        form_remove(ui, commands, count);
    } else {
        ask(ui, verb, commands, count, sum);
    }
    tables_unmark(ui);
    free(commands);
}

void form_directory_details(struct ui *ui)
{
    const struct main_item *row = directory_chosen(ui);
    char *title, *text;

    if (row->leads_up) {
        directory_leave(ui);
        return;
    }
    title = spelling_shown(row->directory->prefix);
    text = directory_describe(row);
    form_message(ui, title, text);
    free(text);
    free(title);
}
