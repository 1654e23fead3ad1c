/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/form/leaving.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "tui/form/confirm.h"
#include "tui/form/sharing.h"
#include "tui/setting/launch.h"
#include "tui/setting/options.h"
#include "tui/ui/setup.h"
#include "tui/ui/ui.h"
#include "tui/ui/version.h"
#include "tui/ui/wording.h"
#include "tui/widget/dialog.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/intl.h"
#include "util/mem.h"

enum { LEAVING_LEAVE = 1, LEAVING_END, LEAVING_BOOT };

static int at_boot(const struct ui *ui, const char *word, struct err *said)
{
    return ui->setup->options != NULL
               ? launch_at_boot(ui->setup->options, word, said)
               : err_set(said, P2P_ENOTSUP, "%s",
                         _("This is a recording; nothing is sent."));
}

static bool on_autostart(struct ui *ui, struct dialog *d, int button)
{
    (void)d;
    if (button != DIALOG_CANCEL) {
        leaving_autostart(ui, button == CONFIRM_YES ? "on" : "off");
    }
    return true;
}

void leaving_autostart(struct ui *ui, const char *word)
{
    char sentence[WORDING_SENTENCE];
    struct err said = {0};
    int rv = at_boot(ui, word, &said);
    struct dialog *d;

    if (word != NULL || rv < 0) {
        ui_notice(ui, rv < 0 ? NOTICE_ERROR : NOTICE_DONE, "%s",
                  rv < 0
                      ? wording_sentence(said.text, sentence, sizeof sentence)
                      : said.text);
        return;
    }
    d = confirm_new(mem_strdup(_("Start with this computer?")), NULL, 0);
    dialog_add_text(d, _("Then friends get your files whenever it is on, even "
                         "before you log in to it."));
    dialog_add_text(d, said.text);
    d->on_button = on_autostart;
    confirm_open(ui, d, _("Yes"), _("No"));
    dialog_focus_button(d, rv != 0 ? CONFIRM_YES : CONFIRM_NO);
}

/* This file of the profile says that the page was read. */
static char *mark_path(const struct ui *ui)
{
    return mem_printf("%s/left-before", ui->setup->options->state_dir);
}

static void leave(struct ui *ui)
{
    sharing_hand_over(ui);
    ui_quit(ui);
}

static bool on_button(struct ui *ui, struct dialog *d, int button)
{
    struct err said = {0};

    if (button == LEAVING_BOOT && at_boot(ui, "on", &said) < 0) {
        dialog_set_problem(d, said.text);
        return false;
    }
    if (button == LEAVING_END) {
        ui->ends_engine = true;
        ui_quit(ui);
    } else if (button != DIALOG_CANCEL) {
        fd_create_file(d->data, "", 0, 0600); /* or it is shown once more */
        leave(ui);
    }
    return true;
}

char *leaving_copies(const struct ui *ui)
{
    const struct rows *all = model_rows(&ui->model, ROWS_TRANSFERS);
    char *text = version_only_here(&ui->model, NULL);

    for (size_t i = 0; text == NULL && i < all->count; i++) {
        if (all->transfers[i].state == TRANSFER_SHARING) {
            text = mem_strdup(_("Others have all your files."));
        }
    }
    return text;
}

/* Without -p, these commands would act on another member. */
static void add_commands(struct dialog *d, const char *profile)
{
    char *open = profile == NULL || strcmp(profile, "default") == 0
                     ? mem_strdup("p2ptui")
                     : mem_printf("p2ptui -p %s", profile);
    char *quit = mem_printf("%s quit", open);
    const int width = (int)strlen(quit) + 5;

    dialog_add_entry(d, open, _("reopens it"), width);
    dialog_add_entry(d, quit, _("ends it"), width);
    free(quit);
    free(open);
}

void leaving_begin(struct ui *ui)
{
    char *mark = ui->setup->options != NULL ? mark_path(ui) : NULL;
    struct dialog *d;
    char *only_here;

    if (mark == NULL || access(mark, F_OK) == 0) {
        free(mark);
        leave(ui);
        return;
    }
    d = dialog_new(_("p2ptui keeps running"), NULL);
    dialog_set_data(d, mark, free);
    dialog_add_text(
        d, _("It downloads and shares in the background. That uses about 10 "
             "MiB of memory, and your network during transfers."));
    only_here = version_only_here(&ui->model, NULL);
    if (only_here != NULL) { /* one of the buttons ends it */
        dialog_add_text(d, only_here);
    }
    free(only_here);
    dialog_add_blank(d);
    add_commands(d, ui->setup->options->profile);
    d->after = _("Always: it also starts with this computer. This page is "
                 "shown only once.");
    d->on_button = on_button;
    d->is_question = true;
    d->hint = _("Enter OK  Esc Stay");
    dialog_add_button(d, LEAVING_LEAVE, _("OK"), 'q');
    dialog_add_button(d, LEAVING_BOOT, _("Always"), 'a');
    dialog_add_button(d, LEAVING_END, _("End it"), 'e');
    ui_open(ui, d);
}
