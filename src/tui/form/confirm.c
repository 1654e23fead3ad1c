/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/form/confirm.h"

#include <stdlib.h>
#include <string.h>

#include "msgq/command.h"
#include "tui/ui/itemname.h"
#include "tui/ui/ui.h"
#include "tui/widget/dialog.h"
#include "util/intl.h"
#include "util/mem.h"

enum { CONFIRM_NAMES = 5 /* listed of many files */ };

/* Sent when the answer is yes. */
struct pending {
    struct command **commands; /* owned */
    size_t count;
};

static void pending_free(void *data)
{
    struct pending *p = data;
    size_t i;

    for (i = 0; i < p->count; i++) {
        command_free(p->commands[i]);
    }
    free(p->commands);
    free(p);
}

struct command *confirm_command(const struct dialog *d, size_t n)
{
    const struct pending *p = d->data;

    return n < p->count ? p->commands[n] : NULL;
}

bool confirm_answer(struct ui *ui, struct dialog *d, int button)
{
    struct pending *p = d->data;
    size_t i;

    for (i = 0; i < p->count && button == CONFIRM_YES; i++) {
        ui_send(ui, p->commands[i], NULL);
        p->commands[i] = NULL;
    }
    return true;
}

struct dialog *confirm_new(char *title, struct command *const *c, size_t count)
{
    struct dialog *d = dialog_new(title, NULL);
    struct pending *p = mem_calloc(1, sizeof(*p));

    free(title);
    p->commands = mem_calloc(count + 1, sizeof(*p->commands));
    p->count = count;
    for (; count > 0; count--) {
        p->commands[count - 1] = c[count - 1];
    }
    dialog_set_data(d, p, pending_free);
    d->on_button = confirm_answer;
    d->is_question = true;
    dialog_add_blank(d);
    return d;
}

void confirm_open(struct ui *ui, struct dialog *d, const char *yes,
                  const char *no)
{
    dialog_add_button(d, CONFIRM_YES, yes, 'y');
    dialog_add_button(d, CONFIRM_NO, no, 'n');
    dialog_focus_button(d, CONFIRM_NO);
    if (d->hint == NULL) {
        d->hint = _("y Yes  n No  Left Right Choose  Enter OK  Esc Cancel");
    }
    dialog_set_guard(d, ui->now_ms);
    ui_open(ui, d);
}

void confirm(struct ui *ui, struct command *c, char *title, char *text,
             const char *yes, const char *no)
{
    struct dialog *d = confirm_new(title, &c, 1);

    dialog_add_text(d, text);
    free(text);
    confirm_open(ui, d, yes, no);
}

void confirm_add_names(const struct ui *ui, struct dialog *d,
                       struct command *const *c, size_t count, int indent)
{
    char *more;
    size_t i;

    for (i = 0; i < count && i < CONFIRM_NAMES; i++) {
        char *name = itemname_shown(ui, c[i]->group, c[i]->name);

        dialog_add_text(d, name)->indent = indent;
        free(name);
    }
    if (count > CONFIRM_NAMES) {
        more = mem_printf(_("and %zu more"), count - CONFIRM_NAMES);
        dialog_add_text(d, more)->indent = indent;
        free(more);
    }
}
