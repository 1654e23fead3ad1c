/* SPDX-License-Identifier: MIT */
/* Versions, following, copies and the trash. */
#include "config.h"

#include <string.h>

#include "tui/command/action.h"
#include "tui/form/form.h"
#include "tui/form/form_offer.h"
#include "tui/form/form_past.h"
#include "tui/form/form_turn.h"
#include "tui/ui/main_state.h"
#include "tui/ui/ui.h"
#include "tui/ui/version.h"
#include "util/intl.h"

/* ---- When it is possible ------------------------------------------------ */

/* Zeroed when nothing is chosen. */
static struct main_item item_at(const struct ui *ui, const struct selection *at)
{
    struct main_item item = {0};

    main_item_find(ui, at->group, at->name, &item);
    return item;
}

static const char *why_not_publish(const struct ui *ui,
                                   const struct selection *at)
{
    const struct main_item item = item_at(ui, at);
    const struct row_transfer *t = item.transfer;

    return t == NULL || !(t->is_original || version_has_changes(&item))
               ? _("only for what you have shared")
           : t->is_origin ? _("a served directory publishes its changes itself")
                          : NULL;
}

/* Nobody may have the last version of one that has left the list. */
static bool can_continue(const struct main_item *item)
{
    const struct row_transfer *t = item->transfer;

    return t != NULL && t->path != NULL && !t->is_partial && !t->is_origin &&
           (item->file != NULL ? item->file->is_orphan && t->have == t->size
                               : t->is_orphan);
}

static const char *why_not_watch(const struct ui *ui,
                                 const struct selection *at)
{
    const struct main_item item = item_at(ui, at);
    const struct row_file *f = item.file;

    if (can_continue(&item) || form_turn_can_join(ui, f)) {
        return NULL;
    }
    return f != NULL && f->is_watched ? _("auto-share is on already")
                                      : why_not_publish(ui, at);
}

static const char *why_not_unwatch(const struct ui *ui,
                                   const struct selection *at)
{
    const struct row_file *f = item_at(ui, at).file;

    return f != NULL && (f->is_watched || f->shares_additions)
               ? NULL
               : _("auto-share is off");
}

static const char *why_not_repair(const struct ui *ui,
                                  const struct selection *at)
{
    return item_at(ui, at).transfer == NULL ? _("it is not on this computer")
                                            : NULL;
}

static const char *why_not_add(const struct ui *ui, const struct selection *at)
{
    const struct main_item item = item_at(ui, at);

    return version_has_own(&item) ? NULL : _("you have added nothing to it");
}

static const char *why_not_take(const struct ui *ui, const struct selection *at)
{
    const struct main_item item = item_at(ui, at);

    return version_can_take(&item)
               ? NULL
               : _("only for additions to a folder that you share from here");
}

static const char *why_not_either(const struct ui *ui,
                                  const struct selection *at)
{
    return why_not_take(ui, at) == NULL ? NULL : why_not_publish(ui, at);
}

/* Either makes the next version of a folder of mine. */
static const struct action *publish_or_take(const struct ui *ui,
                                            const struct selection *at)
{
    const char *id =
        why_not_take(ui, at) == NULL ? "file.take_additions" : "file.publish";
    const struct action *a = action_version.rows;

    while (strcmp(a->id, id) != 0) {
        a++;
    }
    return a;
}

/* ---- Doing it ----------------------------------------------------------- */

static void publish(struct ui *ui, const struct command *c)
{
    form_publish(ui, c, 0);
}

static void watch(struct ui *ui, const struct command *c)
{
    struct main_item item = {0};

    main_item_find(ui, c->group, c->name, &item);
    if (can_continue(&item)) {
        form_offer_orphan(ui, item.transfer);
    } else if (form_turn_can_join(ui, item.file)) {
        form_turn_ask_to_join(ui, item.file);
    } else {
        form_publish(ui, c, COMMAND_OPTION_WATCH);
    }
}

static void show_changes(struct ui *ui, struct ui_request *r, struct event *e)
{
    if (r->again->version != NULL) {
        form_past_changes(ui, r, e);
    } else {
        form_changes(ui, r, e);
    }
}

static bool tell_taking(struct ui *ui, struct command *c)
{
    ui_notice(ui, NOTICE_INFO, _("Taking in %s"), c->name);
    return false;
}

/* ---- The rows ----------------------------------------------------------- */

/* clang-format off */
static const struct action rows[] = {
    /* The first row: the key of file.verify means it for a damaged copy. */
    {"file.repair", ACTION_MENU_FILE, N_("Edited or damaged"), NULL, NULL,
     NULL, NULL, "GROUP FILE",
     N_("restore what differs from the shared version; yours goes to the trash"),
     ACTION_IN_FILES, ACTION_LOCAL, .why_not = why_not_repair, .run = form_repair},
    {"file.publish", ACTION_MENU_FILE, N_("Share changes"), "S", N_("Share changes"),
     NULL, NULL, "GROUP FILE",
     N_("publish what has changed as the next version"),
     ACTION_IN_FILES, ACTION_LOCAL, .why_not = why_not_either,
     .means = publish_or_take, .run = publish},
    {"file.watch", ACTION_MENU_FILE, N_("Auto-share changes"), NULL, NULL,
     NULL, NULL, "GROUP FILE",
     N_("publish every change from now on, automatically"),
     ACTION_IN_FILES, ACTION_LOCAL, .why_not = why_not_watch, .run = watch},
    {"file.share_additions", ACTION_MENU_FILE, N_("Share additions"), NULL, NULL,
     "share_additions", NULL, "GROUP FILE",
     N_("share the files that you add to somebody else's folder"),
     ACTION_IN_FILES, COMMAND_SHARE_ADDED, .group_in_use = true,
     .why_not = why_not_add, .done = N_("What you add to %s is shared"),
     .failed = N_("Cannot share %s")},
    {"file.take_additions", ACTION_MENU_FILE, N_("Take in"), NULL, N_("Take in"),
     "take_additions", NULL, "GROUP FILE",
     N_("merge the files that members have added into your folder"),
     ACTION_IN_FILES, COMMAND_TAKE_ADDED, .group_in_use = true,
     .why_not = why_not_take, .show = tell_taking,
     .failed = N_("Cannot take in %s")},
    {"file.changes", ACTION_MENU_FILE, N_("Changes"), NULL, NULL,
     "changes", NULL, "GROUP FILE [--version=VERSION]",
     N_("list local changes, and those in the newest version"),
     ACTION_IN_FILES, COMMAND_CHANGES, .group_in_use = true,
     .answer = show_changes},
    {"file.versions", ACTION_MENU_FILE, N_("Versions"), "V", NULL,
     "versions", NULL, "GROUP FILE",
     N_("list the earlier versions, from which files can be restored"),
     ACTION_IN_FILES, COMMAND_VERSIONS, .group_in_use = true,
     .answer = form_past_versions},
    {"file.revert", ACTION_MENU_FILE, N_("Restore for group"), NULL, NULL,
     "revert", NULL, "GROUP FILE VERSION [--only=INSIDE] [--exact] [--partial] [--watch] [--local]",
     N_("restore a version of your own file or folder, and publish it"),
     ACTION_IN_FILES, COMMAND_REVERT, .has_no_entry = true,
     .failed = N_("Cannot restore %s")},
    {"file.unwatch", ACTION_MENU_FILE, N_("Stop auto-share"), NULL, NULL,
     "unwatch", NULL, "GROUP FILE",
     N_("publish changes only when you share the file or folder again"),
     ACTION_IN_FILES, COMMAND_UNWATCH, .group_in_use = true,
     .why_not = why_not_unwatch, .done = N_("Auto-share is off for %s")},
    {"file.follow", ACTION_MENU_FILE, N_("Auto-download..."), "F", N_("Auto-download"),
     "follow", NULL,
     "GROUP [FILE] [--into=DIRECTORY] [--only=INSIDE] [--exclude=PATTERN] [--max=SIZE] [--copies=N] [--hidden] [--once] [--adopt] [--keep] [--no-keep] [--continue]",
     N_("download new files and new versions automatically"),
     ACTION_IN_GROUPS | ACTION_IN_FILES, COMMAND_FOLLOW, .group_in_use = true,
     .or_group = true, .why_not = action_why_not_read, .form = form_follow,
     .on_directory = form_follow_directory,
     .done = N_("Auto-download is on for %s"), .failed = N_("Cannot auto-download %s")},
    {"file.unfollow", ACTION_MENU_NONE, N_("Stop auto-download"), NULL, NULL,
     "unfollow", NULL, "GROUP [FILE]",
     N_("stop downloading automatically; the files stay on your disk"),
     ACTION_ANYWHERE, COMMAND_UNFOLLOW, .group_in_use = true,
     .done = N_("Auto-download is off for %s")},
    {"file.follows", ACTION_MENU_FILE, N_("My auto-downloads"), NULL, NULL,
     "follows", NULL, "",
     N_("list the groups and folders that you download automatically"),
     ACTION_ANYWHERE, COMMAND_FOLLOWS, .offline = true, .answer = form_follows},
    {"file.copies", ACTION_MENU_FILE, N_("Copies"), NULL, NULL,
     "copies", NULL, "GROUP [FILE]",
     N_("list the computers with a complete copy of the newest version"),
     ACTION_ANYWHERE, COMMAND_COPIES, .group_in_use = true, .or_group = true,
     .shows_rows = true},
    {"file.wait", ACTION_MENU_NONE, N_("Wait for copies"), NULL, NULL,
     "wait", NULL, "GROUP FILE [--copies=N]",
     N_("wait until N computers, this one included, confirm a complete copy"),
     ACTION_IN_FILES, COMMAND_WAIT, .group_in_use = true, .shows_rows = true},
    {"file.trash", ACTION_MENU_FILE, N_("Trash"), NULL, NULL,
     "trash", NULL, "[PATH] [--empty] [--all]",
     N_("list the files that updates have replaced or removed"),
     ACTION_ANYWHERE, COMMAND_TRASH, .offline = true, .answer = form_trash},
    {"file.restore", ACTION_MENU_NONE, N_("Restore"), NULL, NULL,
     "restore", NULL, "PATH [NEW_PATH]",
     N_("restore a file from the trash"),
     ACTION_ANYWHERE, COMMAND_RESTORE, .offline = true,
     .done = N_("The file is restored")},
};
/* clang-format on */

const struct action_rows action_version = {rows, sizeof rows / sizeof rows[0]};
