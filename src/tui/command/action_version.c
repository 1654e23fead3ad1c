/* SPDX-License-Identifier: MIT */
/* Versions, following, copies and the trash. */
#include "config.h"

#include "tui/command/action.h"
#include "util/intl.h"

/* clang-format off */
static const struct action rows[] = {
    {"file.changes", ACTION_MENU_NONE, N_("Changes"), NULL, NULL,
     "changes", NULL, "GROUP FILE",
     N_("list what differs on the disk, and in the newest version"),
     ACTION_IN_FILES, COMMAND_CHANGES, .group_in_use = true, .shows_rows = true},
    {"file.unwatch", ACTION_MENU_NONE, N_("Stop keeping up to date"), NULL, NULL,
     "unwatch", NULL, "GROUP FILE",
     N_("publish changes only when you share the file or folder again"),
     ACTION_IN_FILES, COMMAND_UNWATCH, .group_in_use = true,
     .done = N_("%s is no longer kept up to date")},
    {"file.follow", ACTION_MENU_NONE, N_("Follow"), NULL, NULL,
     "follow", NULL,
     "GROUP [FILE] [--into=DIRECTORY] [--max=SIZE] [--copies=N] [--hidden] [--once]",
     N_("download new files and new versions automatically"),
     ACTION_ANYWHERE, COMMAND_FOLLOW, .group_in_use = true},
    {"file.unfollow", ACTION_MENU_NONE, N_("Stop following"), NULL, NULL,
     "unfollow", NULL, "GROUP [FILE]",
     N_("stop following; the files stay on your disk"),
     ACTION_ANYWHERE, COMMAND_UNFOLLOW, .group_in_use = true,
     .done = N_("%s is no longer followed")},
    {"file.follows", ACTION_MENU_NONE, N_("What I follow"), NULL, NULL,
     "follows", NULL, "",
     N_("list the groups and folders that you follow"),
     ACTION_ANYWHERE, COMMAND_FOLLOWS, .offline = true, .shows_rows = true},
    {"file.copies", ACTION_MENU_NONE, N_("Copies"), NULL, NULL,
     "copies", NULL, "GROUP [FILE]",
     N_("list the computers that hold all of the newest version"),
     ACTION_ANYWHERE, COMMAND_COPIES, .group_in_use = true, .shows_rows = true},
    {"file.wait", ACTION_MENU_NONE, N_("Wait for copies"), NULL, NULL,
     "wait", NULL, "GROUP FILE [--copies=N]",
     N_("wait until N computers, this one included, confirm a whole copy"),
     ACTION_IN_FILES, COMMAND_WAIT, .group_in_use = true, .shows_rows = true},
    {"file.trash", ACTION_MENU_NONE, N_("Trash"), NULL, NULL,
     "trash", NULL, "",
     N_("list the files that updates have replaced or removed"),
     ACTION_ANYWHERE, COMMAND_TRASH, .offline = true, .shows_rows = true},
    {"file.restore", ACTION_MENU_NONE, N_("Restore"), NULL, NULL,
     "restore", NULL, "PATH [NEW_PATH]",
     N_("bring a file back from the trash"),
     ACTION_ANYWHERE, COMMAND_RESTORE, .offline = true, .shows_rows = true},
};
/* clang-format on */

const struct action_rows action_version = {rows, sizeof rows / sizeof rows[0]};
