/* SPDX-License-Identifier: MIT */
/* Links for browsers and players. */
#include "config.h"

#include <string.h>

#include "tui/command/action.h"
#include "tui/form/form.h"
#include "tui/page/page.h"
#include "tui/ui/opener.h"
#include "tui/ui/ui.h"
#include "tui/view/views.h"
#include "util/intl.h"
#include "util/mem.h"

const char *action_why_not_read(const struct ui *ui, const struct selection *at)
{
    const struct row_group *g = model_group(&ui->model, at->group);

    return g != NULL && g->role < GROUP_READER
               ? _("the owner has to let you in first")
               : NULL;
}

static const char *why_not_play(const struct ui *ui, const struct selection *at)
{
    (void)ui;
    return opener_is_playable(at->inside != NULL ? at->inside : at->name)
               ? NULL
               : _("only for a film or a recording");
}

/* In an open folder it is about the chosen row; on ".." about that folder. */
static void ask_for_link(struct ui *ui, struct command *c)
{
    struct selection at;

    views_chosen(ui, &at);
    if (c->name != NULL && at.inside != NULL && at.inside[0] != '\0') {
        size_t length = strlen(at.inside);

        c->text =
            mem_strndup(at.inside, length - (at.inside[length - 1] == '/'));
    }
    page_link(ui, c);
}

static void ask_for_folder(struct ui *ui, const struct command *c)
{
    (void)c;
    form_phone(ui);
}

/* clang-format off */
static const struct action rows[] = {
    {"file.play", ACTION_MENU_FILE, N_("Play"), "E", N_("Play"),
     NULL, NULL, "GROUP FILE [INSIDE]",
     N_("play a film or a recording, also while it downloads"),
     ACTION_IN_FILES, ACTION_LOCAL, .why_not = why_not_play, .run = form_play},
    {"link.make", ACTION_MENU_FILE, N_("Browser link..."), "B", N_("Link"),
     "link", NULL,
     "GROUP [FILE] [--for=TIME] [--local] [--qr] [--home] [--upload[=SIZE]]",
     N_("make a browser link to a file, folder or group"),
     ACTION_IN_GROUPS | ACTION_IN_FILES, COMMAND_LINK, .group_in_use = true,
     .or_group = true, .why_not = action_why_not_read, .form = ask_for_link,
     .answer = page_link_made},
    {"link.phone", ACTION_MENU_FILE, N_("From my phone..."), NULL, NULL,
     NULL, NULL, "",
     N_("send photos and files from a phone into a folder that you share"),
     ACTION_ANYWHERE, ACTION_LOCAL, .run = ask_for_folder},
    {"link.list", ACTION_MENU_FILE, N_("Links"), NULL, NULL,
     "links", NULL, "",
     N_("list your links, with their visitors and traffic"),
     ACTION_ANYWHERE, COMMAND_LINKS, .answer = form_links},
    {"link.end", ACTION_MENU_NONE, N_("End link"), NULL, NULL,
     "unlink", NULL, "GROUP [ID]",
     N_("revoke a link, or all links of the group"),
     ACTION_ANYWHERE, COMMAND_UNLINK, .done = N_("The link has ended")},
};
/* clang-format on */

const struct action_rows action_link = {rows, sizeof rows / sizeof rows[0]};
