/* SPDX-License-Identifier: MIT */
#include "config.h"

#include <langinfo.h>
#include <stdlib.h>
#include <string.h>

#include "tui/widget/dialog.h"
#include "tui/form/form.h"
#include "tui/terminal/cell.h"
#include "tui/ui/main_state.h"
#include "tui/ui/ui.h"
#include "tui/view/views.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/package.h"

/* ---- Copying ----------------------------------------------------------- */

enum { COPY_LABEL = 6 /* columns */ };

static void add_choice(struct dialog *d, struct part *list, const char *label,
                       const char *text)
{
    char *row;

    if (text != NULL && text[0] != '\0') {
        int gap = COPY_LABEL - cell_width(label);

        row = mem_printf("%s%*s  %s", label, gap > 0 ? gap : 0, "", text);
        dialog_list_add(d, list, row, text);
        free(row);
    }
}

static bool on_copy(struct ui *ui, struct dialog *d, int button)
{
    if (button == FORM_SEND && dialog_chosen(d, "text") >= 0) {
        ui_copy(ui, dialog_text(d, "text"));
    }
    return true;
}

static void choose_text(struct ui *ui, const struct selection *at)
{
    struct dialog *d = dialog_new(_("Copy"), NULL);
    struct part *list = dialog_add_list(d, "text");
    struct main_item item;

    if (main_item_find(ui, at->group, at->name, &item)) {
        const struct row_transfer *t = item.transfer;

        add_choice(d, list, _("Name"), item.name);
        add_choice(d, list, _("Hash"),
                   item.file != NULL ? item.file->hash
                   : t != NULL       ? t->hash
                                     : NULL);
        add_choice(d, list, _("Location"), t != NULL ? t->path : NULL);
    }
    dialog_add_button(d, FORM_SEND, _("Copy"), 0);
    dialog_add_button(d, FORM_CLOSE, _("Cancel"), 0);
    dialog_focus(d, list);
    d->hint = _("Up Down Choose  Enter Copy  Esc Cancel");
    d->on_button = on_copy;
    ui_open(ui, d);
}

void form_copy(struct ui *ui)
{
    const char *text = ui->view->copied == NULL ? NULL : ui->view->copied(ui);
    struct selection at;

    views_chosen(ui, &at);
    if (at.name != NULL && at.user == NULL) {
        choose_text(ui, &at);
    } else if (text == NULL) {
        ui_notice(ui, NOTICE_INFO, "%s", _("Nothing to copy is chosen."));
    } else {
        ui_copy(ui, text);
    }
}

/* ---- Reporting a problem ------------------------------------------------ */

static const char *environment(const char *name)
{
    const char *value = getenv(name);

    return value == NULL || value[0] == '\0' ? "-" : value;
}

void form_report(struct ui *ui)
{
    struct dialog *d = dialog_new(_("Report a problem"), NULL);
    char *facts = mem_printf(
        "%s\nTERM=%s COLORTERM=%s TMUX=%s\nLANG=%s LC_ALL=%s %s",
        PACKAGE_STRING, environment("TERM"), environment("COLORTERM"),
        getenv("TMUX") == NULL ? "no" : "yes", environment("LANG"),
        environment("LC_ALL"), nl_langinfo(CODESET));
    char *to = mem_printf(_("Write to %s what you did, what you expected and "
                            "what you saw, and add these lines:"),
                          package_bug_report());

    d->width = 72;
    d->copying = true;
    dialog_add_blank(d);
    dialog_add_text(d, to);
    dialog_add_blank(d);
    dialog_add_text(d, facts);
    dialog_add_blank(d);
    dialog_add_text(d, _("If it can be seen on the screen, a recording helps: "
                         "start with 'p2ptui --record FILE'. It holds names of "
                         "people, groups and files, so look at it before you "
                         "send it."));
    dialog_add_button(d, FORM_CLOSE, _("OK"), 0);
    dialog_add_button(d, FORM_COPY, _("Copy"), 'y');
    d->hint = _("Enter OK  y Copy  Esc Close");
    dialog_set_data(d, facts, free);
    d->on_button = form_on_copy;
    ui_open(ui, d);
    free(to);
}
