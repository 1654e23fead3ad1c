/* SPDX-License-Identifier: MIT */
/* Links for browsers. */
#include "config.h"

#include "tui/command/action.h"
#include "util/intl.h"

/* clang-format off */
static const struct action rows[] = {
    {"link.make", ACTION_MENU_NONE, N_("Link"), NULL, NULL,
     "link", NULL, "GROUP [FILE] [--for=TIME] [--local] [--qr]",
     N_("make a link by which a browser or player gets a file, folder or group"),
     ACTION_ANYWHERE, COMMAND_LINK, .group_in_use = true, .or_group = true,
     .shows_rows = true},
    {"link.list", ACTION_MENU_NONE, N_("Links"), NULL, NULL,
     "links", NULL, "",
     N_("list your links, with who fetched how much, and when"),
     ACTION_ANYWHERE, COMMAND_LINKS, .shows_rows = true},
    {"link.end", ACTION_MENU_NONE, N_("End the link"), NULL, NULL,
     "unlink", NULL, "GROUP [ID]",
     N_("end a link, or all links of the group"),
     ACTION_ANYWHERE, COMMAND_UNLINK, .done = N_("The link has ended")},
};
/* clang-format on */

const struct action_rows action_link = {rows, sizeof rows / sizeof rows[0]};
