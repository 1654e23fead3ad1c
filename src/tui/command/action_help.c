/* SPDX-License-Identifier: MIT */
/* Help, and first steps. */
#include "config.h"

#include <stdlib.h>

#include "tui/command/action.h"
#include "tui/form/form.h"
#include "tui/ui/ui.h"
#include "tui/page/page.h"
#include "util/intl.h"
#include "util/mem.h"

static void show_help(struct ui *ui, const struct command *c)
{
    ui->wants_help = (enum help_page)c->number;
}

static void explain(struct ui *ui, const struct command *c)
{
    free(ui->wants_word);
    ui->wants_word = mem_strdup(c->text != NULL ? c->text : "");
}

/* ---- The rows ----------------------------------------------------------- */

/* clang-format off */
static const struct action rows[] = {
    {"help.keys", ACTION_MENU_HELP, N_("Keys here"), "?", NULL,
     NULL, NULL, "",
     N_("show the keys that work here"),
     ACTION_ANYWHERE, ACTION_LOCAL, .run = show_help, .value = HELP_KEYS},
    {"help.manual", ACTION_MENU_HELP, N_("Manual"), "F1", NULL,
     "manual", NULL, "",
     N_("read the manual page of p2ptui"),
     ACTION_ANYWHERE, ACTION_LOCAL, .wish = UI_MANUAL},
    {"help.commands", ACTION_MENU_HELP, N_("Commands"), NULL, NULL,
     "help", "?", "[COMMAND...]",
     N_("list the common commands, or all, or explain one"),
     ACTION_ANYWHERE, ACTION_LOCAL, .run = explain, .has_no_entry = true},
    {"help.all", ACTION_MENU_HELP, N_("All commands"), NULL, NULL,
     NULL, NULL, "",
     N_("list all commands"),
     ACTION_ANYWHERE, ACTION_LOCAL, .run = show_help, .value = HELP_COMMANDS},
    {"help.signs", ACTION_MENU_HELP, N_("Signs and colours"), NULL, NULL,
     NULL, NULL, "",
     N_("explain the TUI's symbols, letters and colours"),
     ACTION_ANYWHERE, ACTION_LOCAL, .run = show_help, .value = HELP_SIGNS},
    {"help.wizard", ACTION_MENU_HELP, N_("First steps again"), NULL, NULL,
     "wizard", NULL, "",
     N_("show the first page: use an invitation, or start a group"),
     ACTION_ANYWHERE, ACTION_LOCAL, .act = page_first},
    {"help.report", ACTION_MENU_HELP, N_("Report a problem..."), NULL, NULL,
     "report", NULL, "",
     N_("show what a report should say, and where to send it"),
     ACTION_ANYWHERE, ACTION_LOCAL, .act = form_report},
    {"help.version", ACTION_MENU_HELP, N_("About"), NULL, NULL,
     "version", NULL, "",
     N_("show which version this is"),
     ACTION_ANYWHERE, ACTION_LOCAL, .act = form_about},
};
/* clang-format on */

const struct action_rows action_help = {rows, sizeof rows / sizeof rows[0]};
