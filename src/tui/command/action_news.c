/* SPDX-License-Identifier: MIT */
/* What is new, what happened, and what moved. */
#include "config.h"

#include "tui/command/action.h"
#include "tui/page/page.h"
#include "tui/ui/main_state.h"
#include "tui/ui/ui.h"
#include "tui/view/views.h"
#include "util/intl.h"

static bool show_news(struct ui *ui, struct command *c)
{
    views_show(ui, VIEW_MAIN);
    return main_state_choose_news(ui, c->text);
}

/* From a key or the menu it is about all groups, not the chosen one. */
static void ask_status(struct ui *ui, struct command *c)
{
    ui_send(ui, command_new(c->kind, 0), NULL);
}

/* clang-format off */
static const struct action rows[] = {
    {"news.list", ACTION_MENU_FILE, N_("What is new"), NULL, NULL,
     "news", NULL, "",
     N_("list what others shared since your last visit, in all groups"),
     ACTION_ANYWHERE, COMMAND_NEWS, .show = show_news, .has_no_entry = true},
    {"news.search", ACTION_MENU_FILE, N_("Find in all groups"), NULL, NULL,
     "search", NULL, "TEXT... [--inside]",
     N_("list the files of all your groups whose names contain these words"),
     ACTION_ANYWHERE, COMMAND_SEARCH, .show = show_news},
    {"news.seen", ACTION_MENU_FILE, N_("Mark as seen"), NULL, NULL,
     "seen", NULL, "[GROUP]",
     N_("mark the files of a group as seen; without one, of all groups"),
     ACTION_ANYWHERE, COMMAND_SEEN, .done = N_("Marked as seen.")},
    {"news.status", ACTION_MENU_HELP, N_("Is all well?"), NULL, NULL,
     "status", NULL, "[GROUP] [--alive] [--metrics]",
     N_("list problems and their fixes"),
     ACTION_ANYWHERE, COMMAND_STATUS, .offline = true, .any_group = true,
     .form = ask_status, .answer = page_status},
    {"news.dismiss", ACTION_MENU_NONE, N_("Dismiss"), NULL, NULL,
     "dismiss", NULL, "ID",
     N_("dismiss an entry of 'status' that needs no action"),
     ACTION_ANYWHERE, COMMAND_DISMISS, .offline = true, .done = N_("Dismissed.")},
    {"news.lately", ACTION_MENU_FILE, N_("Recent activity"), NULL, NULL,
     "lately", NULL, "",
     N_("list recent shares, downloads and members who came online"),
     ACTION_ANYWHERE, COMMAND_LATELY, .shows_rows = true, .has_no_entry = true},
    {"news.traffic", ACTION_MENU_TRANSFER, N_("Totals"), NULL, NULL,
     "traffic", NULL, "",
     N_("show the traffic of the last minute, hour, day and month"),
     ACTION_ANYWHERE, COMMAND_TRAFFIC, .shows_rows = true},
    {"news.pieces", ACTION_MENU_TRANSFER, N_("Who sent what"), NULL, NULL,
     "pieces", NULL, "[GROUP] FILE",
     N_("list the pieces of a file, and who sent each"),
     ACTION_IN_FILES, COMMAND_PIECES, .shows_rows = true, .has_no_entry = true},
};
/* clang-format on */

const struct action_rows action_news = {rows, sizeof rows / sizeof rows[0]};
