/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/command/usage.h"

#include <stdlib.h>
#include <string.h>

#include "tui/command/action.h"
#include "tui/ui/argument.h"
#include "util/intl.h"
#include "util/mem.h"

const struct usage_summary usage_common[] = {
    {"share PATH... GROUP", N_("share files or a folder, without copying")},
    {"invite GROUP", N_("make an invitation")},
    {"join INVITATION", N_("accept an invitation")},
    {"ls GROUP", N_("see what is shared")},
    {"search TEXT", N_("find files by name")},
    {"get GROUP FILE... [TO]", N_("download it once")},
    {"follow GROUP", N_("get all files and their changes")},
    {"link GROUP FILE", N_("make a link for a browser")},
    {"status", N_("check for problems")},
    {"pause --all", N_("stop all transfers, until 'resume --all'")},
    {"limit up RATE", N_("limit the upload speed; also 'limit down'")},
    {"copies GROUP", N_("see who has a copy")},
    {"versions GROUP FILE", N_("see its earlier versions")},
    {"trash, restore PATH", N_("list replaced files, or restore one")},
    {"unpublish GROUP FILE", N_("take it off the list; all copies stay")},
    {"leave GROUP", N_("leave the group; your files stay")},
    {"quit", N_("stop the background transfers")},
    {NULL, NULL},
};

/* By their shortest names. */
static const char *const everyday[] = {
    "login",     "register",      "join",       "note",         "passwd",
    "whoami",    "logout",        "autostart",  "quit",         "groups",
    "mygroups",  "create_group",  "join_group", "invite",       "invites",
    "uninvite",  "requests",      "accept",     "reject",       "members",
    "set_role",  "remove_member", "leave",      "delete_group", "share",
    "get",       "open",          "ls",         "list",         "serve",
    "unserve",   "unshare",       "unpublish",  "changes",      "versions",
    "revert",    "unwatch",       "follow",     "unfollow",     "follows",
    "copies",    "wait",          "trash",      "restore",      "link",
    "links",     "unlink",        "news",       "search",       "downloads",
    "pause",     "resume",        "remove",     "undo",         "forget",
    "limit",     "limit down",    "limit up",   "why",          "set",
    "unset",     "theme",         "trackers",   "host start",   "host",
    "host stop", "status",        "dismiss",    "help",         "version",
};

bool usage_is_everyday(const struct action *a)
{
    char name[ACTION_NAME];

    action_short_name(a, name);
    for (size_t i = 0; i < sizeof everyday / sizeof everyday[0]; i++) {
        if (strcmp(everyday[i], name) == 0) {
            return true;
        }
    }
    return false;
}

/* The first row that fits counts. A NULL command fits all. */
struct usage_row {
    const char *command, *name, *text;
};

/* clang-format off */
static const struct usage_row options[] = {
    {"upload_file", "--all", N_("include junk files, such as .DS_Store")},
    {"serve", "--all", N_("include junk files, such as .DS_Store")},
    {NULL, "--watch", N_("publish every later change too")},
    {NULL, "--exact", N_("move files that this version lacks to the trash")},
    {NULL, "--partial", N_("leave out the files that nobody online has")},
    {"revert", "--local", N_("revert only your downloaded copy; publish nothing")},
    {"upload_file", "--replace", N_("make it the next version of your item of that name")},
    {"upload_file", "--as", N_("share it under this name")},
    {NULL, "--only", N_("only this path or pattern ('*.jpg'); repeatable")},
    {NULL, "--exclude", N_("omit this path or pattern ('*.mov'); '' clears")},
    {"pause", "--all", N_("stop all downloads and uploads, also after a restart")},
    {"resume", "--all", N_("end 'pause --all'")},
    {NULL, "--sequential", N_("download in order, so that it can be played meanwhile")},
    {NULL, "--adopt", N_("reuse existing files; keep those that differ")},
    {NULL, "--keep", N_("files stay when their author deletes them")},
    {NULL, "--no-keep", N_("end --keep; the files kept so far stay")},
    {"changes", "--version", N_("list what that version changed")},
    {NULL, "--version", N_("an earlier version: its hash, a date, or an age like 3d")},
    {NULL, "--fresh", N_("fail unless the tracker answers")},
    {NULL, "--inside", N_("also files inside folders; the default on a terminal")},
    {NULL, "--repair", N_("download what differs; the old content goes to the trash")},
    {NULL, "--at", N_("the copy at PATH, instead of the main one")},
    {"show_downloads", "--all", N_("include secondary copies, such as backups")},
    {NULL, "--off", N_("return to rarest-first order")},
    {NULL, "--delete", N_("delete an original too")},
    {NULL, "--into", N_("the directory for new files")},
    {NULL, "--max", N_("disk space limit for the downloads, like 20G")},
    {"follow", "--copies", N_("only items with fewer than N copies, rarest first")},
    {"follow", "--hidden", N_("include names that begin with a dot")},
    {NULL, "--continue", N_("reuse the folder of the item that it continues")},
    {NULL, "--alive", N_("fail only if p2ptui, or the tracker it hosts, is down")},
    {NULL, "--metrics", N_("print gauges for Prometheus, and never fail")},
    {NULL, "--once", N_("sync once, without saving a rule")},
    {"wait", "--copies", N_("how many computers; by default 2")},
    {NULL, "--empty", N_("delete them, or those at or below PATH")},
    {"trash", "--all", N_("with --empty: also your own work and archived files")},
    {NULL, "--role", N_("member (the default), or reader, who may not share")},
    {NULL, "--uses", N_("how many people it admits; by default 1")},
    {NULL, "--for", N_("how long it works, like 30m, 12h or 7d")},
    {NULL, "--qr", N_("print a QR code too")},
    {NULL, "--local", N_("plain HTTP, for this computer only")},
    {NULL, "--home", N_("plain HTTP, not encrypted, for this network only")},
    {NULL, "--upload", N_("guests may add files, up to SIZE; by default 10G")},
    {"create_group", "--hidden", N_("do not list the group; joining needs an invitation")},
    {NULL, "--user", N_("only for this person")},
    {NULL, "--hours", N_("only at these hours, like 8-18 or 22:30-6")},
    {NULL, "--upgrade", N_("claim a pre-0.1 account; the tracker sees the password")},
    {NULL, "--note", N_("send nothing unless the password is five generated words")},
    {"move_group", "--force", N_("even if members in other networks are cut off")},
    {NULL, "--stolen", N_("renew the five words too")},
    {"sessions", "--all", N_("include computers that are logged in but offline")},
    {NULL, NULL, NULL},
};

/* An example has the required arguments, and the others that name its command. */
static const struct usage_row samples[] = {
    {"upload_file", "PATH", "*.jpg"},
    {"upload_file", "GROUP", "family"},
    {"download_file", "GROUP", "family"},
    {"download_file", "TO", "~/Pictures/"},
    {"follow", "--into", "--into ~/family"},
    {"invite", "--uses", "--uses 5"},
    {"link", "FILE", "photos"},
    {"link", "--for", "--for 2d"},
    {"export", "PATH", "photos.torrent"},
    {"import", "PATH", "photos.torrent"},
    {"restore", "PATH", "~/photos/beach.jpg"},
    {"write_log", "PATH", "log.txt"},
    {"serve", "DIRECTORY", "/srv/archive"},
    {"unserve", "DIRECTORY", "/srv/archive"},
    {"set", "KEY", "look.theme"},
    {"set", "VALUE", "dark"},
    {"autostart", "ON_OR_OFF", "on"},
    {"dismiss", "ID", "3f9a01c2"},
    {"help", "COMMAND", "share"},
    {NULL, "DIRECTORY", "~/backup"},
    {NULL, "FILE", "photos"},
    {NULL, "GROUP", "family"},
    {NULL, "HOST", "tracker.example"},
    {NULL, "HOST:PORT", "tracker.example:16666"},
    {NULL, "ID", "laptop"},
    {NULL, "KEY", "look.theme"},
    {NULL, "INVITATION", "p2p:tracker.example/e3dg..."},
    {NULL, "N", "3"},
    {NULL, "NUMBERS", "47110 81520 26123 49876 55501"},
    {NULL, "PIECE", "0"},
    {NULL, "PLACE", "1"},
    {NULL, "RATE", "2M"},
    {NULL, "ROLE", "admin"},
    {NULL, "SPEED", "500K"},
    {NULL, "TEXT", "beach"},
    {NULL, "THEME", "dark"},
    {NULL, "USER", "bob"},
    {NULL, "VERSION", "2026-12-24"},
    {NULL, "VIEW", "groups"},
    {NULL, NULL, NULL},
};
/* clang-format on */

static const struct usage_row *find(const struct usage_row *row,
                                    const struct action *a, const char *name)
{
    while (row->name != NULL &&
           (strcmp(row->name, name) != 0 ||
            (row->command != NULL && strcmp(row->command, a->command) != 0))) {
        row++;
    }
    return row;
}

const char *usage_option(const struct action *a, const char *option)
{
    const char *text = find(options, a, option)->text;

    return text != NULL ? _(text) : NULL;
}

char *usage_example(const struct action *a)
{
    char *text = mem_strdup("");
    struct argument g;

    for (size_t n = 0; argument_at(a->arguments, n, &g); n++) {
        const struct usage_row *row;
        char *before = text;

        g.name[strcspn(g.name, "[")] = '\0'; /* HOST:PORT[,sha256:HEX] */
        row = find(samples, a, g.name);
        if (!g.optional || row->command != NULL) {
            text = mem_printf("%s %s", before,
                              row->text != NULL ? row->text : g.name);
            free(before);
        }
    }
    return text;
}
