/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/plain/plainanswer.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>

#include "msgq/command.h"
#include "msgq/event.h"
#include "msgq/status.h"
#include "tui/command/action.h"
#include "tui/command/subcommand.h"
#include "tui/plain/friendline.h"
#include "tui/plain/guidesay.h"
#include "tui/plain/namesakes.h"
#include "tui/plain/plainlive.h"
#include "tui/plain/plainout.h"
#include "tui/plain/plainstatus.h"
#include "tui/plain/prose.h"
#include "tui/ui/rowtext.h"
#include "tui/ui/version.h"
#include "tui/ui/wording.h"
#include "util/buf.h"
#include "util/clock.h"
#include "util/err.h"
#include "tui/plain/plainanswer_lists.h"
#include "util/intl.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/spelling.h"
#include "util/text.h"
#include "util/units.h"

enum { ANSWER_KEEPERS = 5 /* that `unpublish` names */ };

/* ---- Sentences ---------------------------------------------------------- */

static void word_wait(struct answer *a)
{
    char *names = answer_name_holders(a->rows->copies, a->rows->count, true);
    size_t others = 0;

    for (size_t i = 0; i < a->rows->count; i++) {
        others += !a->rows->copies[i].is_own;
    }
    SAY(a,
        ngettext("{Done:} %s has *%s*.\n", "{Done:} %s have *%s*.\n",
                 others > 1 ? others : 1),
        names != NULL ? names : _("this computer"), a->command->name);
    free(names);
}

static void drop_place(struct answer *a, const struct row_transfer *t)
{
    char *directory = mem_strdup(t->path), *name = spelling_shown(t->name);
    char *slash = directory != NULL ? strrchr(directory, '/') : NULL;

    if (slash != NULL) {
        *slash = '\0';
        answer_drop_engine_text(a, mem_printf(_("%s is up to date: %s/%s"),
                                              name, directory, slash + 1));
    }
    free(directory);
    free(name);
}

static bool names_part(const struct command *c, const struct row_transfer *t)
{
    const char *typed = c->name;
    const char *slash = typed != NULL ? strrchr(typed, '/') : NULL;

    return c->text != NULL ||
           (t->files > 0 && slash != NULL && slash[1] != '\0' &&
            !text_equal(slash + 1,
                        t->item_name != NULL ? t->item_name : t->name));
}

/* An update keeps the choice of files, also when the whole folder is named. */
static void advise_rest(struct answer *a, const struct row_transfer *t)
{
    const struct command *c = a->command;

    if (t->is_partial && t->files_here + t->excluded_files < t->files &&
        c->only == NULL && c->version == NULL && !names_part(c, t)) {
        SAY(a, _("These are the files that you chose before. Repeat the "
                 "command to get the rest.\n"));
    }
}

/* Members cannot see whether a folder is auto-shared, so every folder that is
 * downloaded whole for the first time gets this advice. */
static void advise_follow(struct answer *a, const struct row_transfer *t)
{
    char *command;

    if (t->files == 0 || t->is_partial || names_part(a->command, t) ||
        t->reused > 0 || !t->is_main) {
        return;
    }
    command =
        namesakes_follow(&(struct friendline){a->run->call, a->run->arg}, t);
    SAY(a, _("For later changes: `p2ptui %s`\n"), command);
    free(command);
}

static void confirm_keep(struct answer *a, bool keeps)
{
    if (keeps) {
        SAY(a, _("Files stay when their author deletes them.\n"));
    } else if (command_has(a->command, COMMAND_OPTION_NO_KEEP)) {
        SAY(a, _("From now on, updates remove the files that their author "
                 "deletes.\n"));
    }
}

static void tell_excluded(struct answer *a, uint32_t files, uint64_t bytes)
{
    char size[UNITS_TEXT];

    if (files > 0) {
        SAY(a,
            ngettext("%u file (%s) is excluded.\n",
                     "%u files (%s) are excluded.\n", files),
            (unsigned)files, units_size(bytes, size));
    }
}

static void word_download(struct answer *a)
{
    const struct row_transfer *t = a->rows->transfers;
    const bool is_old =
        t->is_original || (t->finished != 0 && t->finished < a->run->began);
    char text[UNITS_TEXT], *details = mem_strdup(units_size(t->size, text));
    char *path = wording_path(t->path != NULL ? t->path : t->name);

    if (t->is_partial) {
        answer_add_detail(
            &details,
            mem_printf(ngettext("%u of %u file", "%u of %u files", t->files),
                       (unsigned)t->files_here, (unsigned)t->files));
    }
    if (!is_old && t->took_ms >= 1000) {
        answer_add_detail(&details,
                          mem_strdup(units_duration(t->took_ms / 1000, text)));
    }
    if (!is_old && t->givers != NULL) {
        answer_add_detail(&details, plainlive_senders(t->givers));
    }
    /* The row of a local copy counts the files of its source. */
    if (!t->is_main &&
        (a->command->only != NULL || names_part(a->command, t)) &&
        a->command->version == NULL) {
        SAY(a, _("{Saved} the selected files in *%s*.\n"), path);
    } else {
        SAY(a,
            is_old ? _("{You have} *%s* (%s).\n") : _("{Saved} *%s* (%s).\n"),
            path, details);
    }
    tell_excluded(a, t->excluded_files, t->excluded_size);
    confirm_keep(a,
                 t->files > 0 && command_has(a->command, COMMAND_OPTION_KEEP));
    drop_place(a, t);
    advise_rest(a, t);
    if (!is_old) {
        advise_follow(a, t);
    }
    free(path);
    free(details);
}

/* The answer to `get` of a served directory is that of `follow --once`. */
static void word_directory(struct answer *a)
{
    const struct row_follow *f = a->rows->follows;
    char *path = wording_path(f->path);

    SAY(a, _("{Saved} *%s* in *%s*.\n"), f->name, path);
    free(path);
}

static void word_share(struct answer *a)
{
    const struct row_transfer *t = a->rows->transfers;
    char size[UNITS_TEXT], *name = spelling_shown(t->name);

    if (answer_drop_engine_text(
            a, mem_printf(_("%s is up to date in %s: nothing has changed"),
                          t->name, t->group))) {
        SAY(a, _("*%s* is shared already, and has not changed.\n"), name);
    } else if (t->files > 0) {
        SAY(a,
            ngettext("{Shared} *%s* (%u file, %s).\n",
                     "{Shared} *%s* (%u files, %s).\n", t->files),
            name, (unsigned)t->files, units_size(t->size, size));
    } else {
        SAY(a, _("{Shared} *%s* (%s).\n"), name, units_size(t->size, size));
    }
    if (a->run->shared.count == 0) {
        rows_init(&a->run->shared, ROWS_FILES);
    }
    *(struct row_file *)rows_add(&a->run->shared) = (struct row_file){
        .group = mem_strdup(t->group),
        .name = mem_strdup(t->name),
        .hash = mem_strdup(t->hash),
        .is_watched =
            t->is_origin || command_has(a->command, COMMAND_OPTION_WATCH)};
    free(name);
}

/* A watch may be from an earlier command. Returns -1 if that is not known. */
static long count_watched(const struct plainanswer *run)
{
    const struct rows *shared = &run->shared;
    struct map *unknown = map_new();
    struct event *e = NULL;
    long count;

    for (size_t i = 0; i < shared->count; i++) {
        if (!shared->files[i].is_watched && shared->files[i].hash != NULL) {
            (void)map_put_text(unknown, shared->files[i].hash, unknown);
        }
    }
    count = (long)(shared->count - map_count(unknown));
    if (map_count(unknown) > 0) {
        e = answer_ask(run, COMMAND_LIST_FILES, shared->files->group);
        count = e->rows.kind == ROWS_FILES ? count : -1;
    }
    for (size_t i = 0; count >= 0 && e != NULL && i < e->rows.count; i++) {
        const struct row_file *f = &e->rows.files[i];

        count += f->is_watched && map_get_text(unknown, f->hash) != NULL;
    }
    event_free(e);
    map_free(unknown, NULL);
    return count;
}

char *plainanswer_end(struct plainanswer *run)
{
    const struct row_file *first = run->shared.files;
    const char *later = "";
    char *command, *text;
    long watched;

    if (run->shared.count == 0) {
        return mem_strdup("");
    }
    watched = count_watched(run);
    if (watched == (long)run->shared.count) {
        later = _("Later changes are shared too.");
    } else if (watched > 0) {
        later = _("Later changes are shared only for some; add --watch.");
    } else if (watched == 0) {
        later = _("Later changes are not shared; add --watch.");
    }
    command = run->shared.count == 1
                  ? friendline_get(&(struct friendline){run->call, run->arg},
                                   first->group, first->name, first->hash)
                  : mem_strdup("ls");
    text = prose_format(_("Friends run: `p2ptui %s`\n%s\n"), command, later);
    free(command);
    rows_close(&run->shared);
    return text;
}

char *plainanswer_quit(const struct plainanswer *run)
{
    return prose_format(run->was_running ? _("{Stopped.}%s\n")
                                         : _("p2ptui is not running.%s\n"),
                        run->hosts ? _(" Your tracker stays on.") : "");
}

/* Whether the tracker says that nobody online has the item's newest version. */
static bool lacks_seeder(const struct answer *a, const char *group,
                         const char *name)
{
    struct command *c = command_new(COMMAND_COPIES, 0);
    struct event *e;
    bool lacks;

    c->group = mem_strdup(group);
    c->name = mem_strdup(name);
    e = a->run->call(a->run->arg, c);
    lacks = e->code == 0 && e->rows.kind == ROWS_COPIES;
    for (size_t i = 0; lacks && i < e->rows.count; i++) {
        lacks = !e->rows.copies[i].is_online;
    }
    event_free(e);
    return lacks;
}

/* Whether all items that the group's rule is about to download lack a seeder.
 * The rule does not name them, so they are counted. If it leaves items out,
 * that count proves nothing while any missing item has a seeder. */
static bool lacks_seeders(const struct answer *a, const struct row_follow *f)
{
    const bool takes_all =
        f->only == NULL && f->exclude == NULL && f->untouched == 0;
    struct command *c = command_new(COMMAND_LIST_FILES, 0);
    struct event *e;
    size_t seeded = 0, unseeded = 0;

    c->group = mem_strdup(f->group);
    e = a->run->call(a->run->arg, c);
    for (size_t i = 0; e->rows.kind == ROWS_FILES && i < e->rows.count; i++) {
        const struct row_file *item = &e->rows.files[i];

        if (item->have < item->size) {
            seeded += item->copies > 0;
            unseeded += item->copies == 0;
        }
    }
    event_free(e);
    return unseeded >= f->coming && (takes_all || seeded == 0);
}

/* An item that is here already is updated where it lies. */
static void word_follow_item(struct answer *a, const struct row_follow *f)
{
    struct command *c = command_new(COMMAND_INFO, 0);
    const char *name = f->label != NULL ? f->label : f->name, *own;
    struct event *e;
    char *path;

    c->group = mem_strdup(f->group);
    c->name = mem_strdup(name);
    e = a->run->call(a->run->arg, c);
    own = e->code == 0 ? rows_value(&e->rows, "path") : NULL;
    path = wording_path(own != NULL ? own : f->path);
    if (f->coming > 0 && lacks_seeder(a, f->group, name)) {
        SAY(a, _("Auto-download of *%s* is on, but waits for a seeder.\n"),
            name);
    } else if (f->coming > 0 && f->reason != NULL) {
        SAY(a, _("Auto-download of *%s* is on, but gets nothing for now.\n"),
            name);
    } else if (own != NULL) {
        SAY(a, _("{Keeping} *%s* up to date.\n"), path);
    } else {
        SAY(a, _("{Keeping} %s up to date in *%s*.\n"), name, path);
    }
    free(path);
    event_free(e);
}

static void word_follow(struct answer *a)
{
    const struct row_follow *f = a->rows->follows;
    char size[UNITS_TEXT], *path = wording_path(f->path);

    if (command_has(a->command, COMMAND_OPTION_ONCE)) {
        SAY(a, _("{Updated} *%s* (%s).\n"), path, units_size(f->used, size));
    } else if (f->name != NULL && f->untouched > 0) {
        SAY(a, _("Auto-download of *%s* is on, but gets nothing for now.\n"),
            f->name);
    } else if (f->name != NULL) {
        word_follow_item(a, f);
    } else if (f->copies > 0) {
        SAY(a, _("{Downloading} what has fewer than %u copies to *%s*.\n"),
            (unsigned)f->copies, path);
    } else if (f->coming > 0 && lacks_seeders(a, f)) {
        SAY(a, _("Auto-download of *%s* is on, but waits for a seeder.\n"),
            f->group);
    } else if (f->coming > 0) {
        SAY(a,
            ngettext("{Downloading} %u item, and all new ones, to *%s*.\n",
                     "{Downloading} %u items, and all new ones, to *%s*.\n",
                     f->coming),
            (unsigned)f->coming, path);
    } else {
        SAY(a, _("{Downloading} all new items to *%s*.\n"), path);
    }
    if (f->max > 0) {
        SAY(a, _("It may take up to %s.\n"), units_size(f->max, size));
    }
    tell_excluded(a, f->excluded_files, f->excluded_size);
    confirm_keep(a, f->keeps_deleted);
    if (f->reason != NULL) {
        SAY(a, _("<Note:> %s\n"), f->reason);
    }
    free(path);
}

static void word_unfollow(struct answer *a)
{
    SAY(a, _("{Stopped} auto-download of *%s*. Your files stay.\n"),
        a->command->name != NULL ? a->command->name : a->command->group);
}

/* For `pause` and `unshare`, which do the same. */
static void word_pause(struct answer *a)
{
    const char *name = a->command->name;

    if (command_has(a->command, COMMAND_OPTION_ALL)) {
        SAY(a,
            _("{Paused} all downloads and uploads, until `'resume --all'`.\n"));
    } else if (name == NULL) {
        SAY(a, _("{Paused} the unfinished downloads, until `'resume'`.\n"));
    } else if (a->rows->kind == ROWS_TRANSFERS && a->rows->count > 0 &&
               a->rows->transfers->state == TRANSFER_STOPPED) {
        SAY(a,
            _("{Stopped} sharing *%s* from here, until `'resume'`. It stays "
              "on your disk and in the group's list.\n"),
            name);
    } else {
        SAY(a, _("{Paused} *%s*, until `'resume'`.\n"), name);
    }
}

static void word_resume(struct answer *a)
{
    if (a->run->is_paused) {
        return; /* the engine's warning has named the pause that remains */
    }
    if (command_has(a->command, COMMAND_OPTION_ALL)) {
        SAY(a, _("{Resumed} downloads and uploads.\n"));
    } else if (a->command->name == NULL) {
        SAY(a, _("{Resumed} the unfinished downloads.\n"));
    } else {
        SAY(a, _("{Resumed} *%s*.\n"), a->command->name);
    }
}

static void word_remove(struct answer *a)
{
    answer_put_engine_text(a);
    SAY(a, _("Friends still see what is in the group's list, until its author "
             "runs `'unpublish'`.\n"));
}

/* The group forgets who has an item when it is unpublished. NULL if no other
 * computer is known to have it; else free(). */
static char *find_keepers(const struct plainanswer *run,
                          const struct command *unpublish)
{
    struct command *c = command_new(COMMAND_COPIES, 0);
    struct event *e;
    char *text = NULL;
    size_t others = 0;

    c->group = mem_strdup(unpublish->group);
    c->name = mem_strdup(unpublish->name);
    e = run->call(run->arg, c);
    for (size_t i = 0; e->rows.kind == ROWS_COPIES && i < e->rows.count; i++) {
        others += !e->rows.copies[i].is_own;
    }
    if (others > ANSWER_KEEPERS) {
        text = mem_printf(ngettext("%zu other computer keeps it",
                                   "%zu other computers keep it", others),
                          others);
    } else if (others > 0) {
        char *names = answer_name_holders(e->rows.copies, e->rows.count, true);

        text = mem_printf(ngettext("%s keeps it", "%s keep it", others), names);
        free(names);
    }
    event_free(e);
    return text;
}

static void word_unpublish(struct answer *a)
{
    const char *keepers = a->run->keepers;

    SAY(a, _("{Unpublished} *%s*. No copy is deleted: %s.\n"), a->command->name,
        keepers != NULL ? keepers : _("whoever downloaded it keeps it"));
    mem_set_string(&a->run->keepers, NULL);
}

static void word_hand_over(struct answer *a)
{
    SAY(a, _("{Handed} %s over to %s. You stay as an admin.\n"),
        a->command->group, a->command->user);
}

/* It is also true when a request to join was taken back. */
static void word_leave(struct answer *a)
{
    SAY(a, _("{You are out} of %s. What you have stays on your disk.\n"),
        a->command->group);
}

static void word_revert(struct answer *a)
{
    SAY(a, _("{Reverted} *%s*.\n"), a->command->name);
}

static void word_restore(struct answer *a)
{
    char *path = wording_path(rows_value(a->rows, "path"));

    SAY(a, _("{Restored} *%s*.\n"), path);
    free(path);
}

/* A link for friends is in the message that follows. */
static void word_link(struct answer *a)
{
    char *message = plainout_remark(a->command, a->rows, false);

    SAY(a, _("{Made} a link.\n"));
    if (message[0] == '\0') {
        SAY(a, "    `%s`\n", rows_value(a->rows, "url"));
    }
    answer_put(a->out, message);
}

static void word_join(struct answer *a)
{
    answer_put_engine_text(a);
    if (rows_value(a->rows, "password") != NULL ||
        rows_value(a->rows, "spare") != NULL) {
        answer_put(a->out, guidesay_note(a->rows));
    }
    if (rows_value(a->rows, "group") != NULL) {
        SAY(a, _("See what is shared: `p2ptui %s`\n"), "ls");
    }
}

static void word_note(struct answer *a)
{
    if (a->command->text != NULL) {
        SAY(a, "%s\n", _("The copy is deleted. Keep your recovery note safe."));
    } else {
        answer_put(a->out, guidesay_note(a->rows));
        SAY(a, _("Then delete this copy: `p2ptui note FOURTH_WORD`\n"));
    }
}

static void word_new_group(struct answer *a)
{
    if (command_has(a->command, COMMAND_OPTION_HIDDEN)) {
        SAY(a, _("{Created} %s, a hidden group.\n"), a->command->group);
    } else {
        SAY(a, _("{Created} %s. Everybody at the tracker sees its name.\n"),
            a->command->group);
    }
}

static void word_request(struct answer *a)
{
    SAY(a, _("{Asked.} An admin must accept.\n"));
    if (rows_value(a->rows, "numbers") != NULL) {
        SAY(a, _("To show that it is you, tell %s: *%s*\n"),
            rows_value(a->rows, "owner"), rows_value(a->rows, "numbers"));
    }
}

/* Of the engine's summary, lines that say nothing are left out. */
static void word_status(struct answer *a)
{
    const bool runs =
        a->rows->count == 0 || a->rows->status->kind != STATUS_NOT_RUNNING;

    if (runs) {
        answer_put(a->out, plainstatus_headline(a->rows));
    }
    for (char *rest = a->reply->text; rest != NULL;) {
        const char *line = strsep(&rest, "\n"), *last = strrchr(line, ' ');

        if (last != NULL && !text_equal(last, " -") &&
            !text_equal(last + 1, _("nothing"))) {
            SAY(a, "%s\n", line);
        }
    }
    if (a->reply->text != NULL) {
        struct event *e = answer_ask(a->run, COMMAND_SHOW_DOWNLOADS, NULL);

        plainlive_list(&e->rows, a->command->group, a->out);
        event_free(e);
    }
    mem_set_string(&a->reply->text, NULL);
    buf_append_text(a->out, runs && a->rows->count > 0 ? "\n" : "");
    plainstatus_print(a->out, a->reply);
}

/* ---- Which of them ------------------------------------------------------ */

static const struct wording_row {
    void (*word)(struct answer *a);
    enum rows_kind rows; /* that it reads; ROWS_NONE: none */
    bool needs_row;
    bool needs_group;
} answers[COMMAND_KIND_COUNT] = {
    [COMMAND_UPLOAD_FILE] = {word_share, ROWS_TRANSFERS, true},
    [COMMAND_INVITE] = {.needs_group = true}, /* guide.h has its message */
    [COMMAND_CREATE_GROUP] = {word_new_group},
    [COMMAND_JOIN] = {word_join, ROWS_FIELDS},
    [COMMAND_NOTE] = {word_note},
    [COMMAND_JOIN_GROUP] = {word_request},
    [COMMAND_LIST_FILES] = {answer_word_files, ROWS_FILES, false, true},
    [COMMAND_CONTENTS] = {answer_word_contents, ROWS_CONTENTS},
    [COMMAND_SEARCH] = {answer_word_search, ROWS_FOUND},
    [COMMAND_DOWNLOAD_FILE] = {word_download, ROWS_TRANSFERS, true, true},
    [COMMAND_FOLLOW] = {word_follow, ROWS_FOLLOWS, true, true},
    [COMMAND_UNFOLLOW] = {word_unfollow},
    [COMMAND_PAUSE] = {word_pause},
    [COMMAND_STOP_SHARE] = {word_pause},
    [COMMAND_RESUME] = {word_resume},
    [COMMAND_REMOVE] = {word_remove},
    [COMMAND_UNPUBLISH] = {word_unpublish},
    [COMMAND_TRANSFER_GROUP] = {word_hand_over},
    [COMMAND_LEAVE_GROUP] = {word_leave},
    [COMMAND_LINK] = {word_link, ROWS_FIELDS, true, true},
    [COMMAND_STATUS] = {word_status, ROWS_STATUS},
    [COMMAND_COPIES] = {answer_word_copies, ROWS_COPIES, false, true},
    [COMMAND_WAIT] = {word_wait, ROWS_COPIES, true, true},
    [COMMAND_VERSIONS] = {answer_word_versions, ROWS_VERSIONS, false, true},
    [COMMAND_REVERT] = {word_revert, ROWS_NONE, false, true},
    [COMMAND_TRASH] = {answer_word_trash, ROWS_TRASH},
    [COMMAND_RESTORE] = {word_restore, ROWS_FIELDS, true},
};

void plainanswer_prepare(struct plainanswer *run, struct command *c)
{
    if (c->kind == COMMAND_UNPUBLISH) {
        free(run->keepers);
        run->keepers = find_keepers(run, c);
    } else if (c->kind == COMMAND_LEAVE_GROUP ||
               c->kind == COMMAND_TRANSFER_GROUP || c->kind == COMMAND_SEARCH) {
        c->number = 1; /* a person reads the answer; see groupcmd.h */
    }
}

bool plainanswer_success(struct plainanswer *run, const struct command *c,
                         struct event *e, struct buf *out)
{
    static const struct wording_row directory = {
        .word = word_directory, .rows = ROWS_FOLLOWS, .needs_row = true};
    const bool is_directory =
        c->kind == COMMAND_DOWNLOAD_FILE && e->rows.kind == ROWS_FOLLOWS;
    const struct wording_row *row =
        is_directory ? &directory : &answers[c->kind];
    struct answer a = {run, c, e, &e->rows, out};

    if (row->word == NULL || (row->needs_row && e->rows.count == 0) ||
        (row->rows != ROWS_NONE && row->rows != e->rows.kind)) {
        return false;
    }
    row->word(&a);
    answer_put_engine_text(&a);
    plainout_notes(out, &e->rows);
    return true;
}

/* "follow ITEM DIR/", by analogy with `get`, has ITEM in the group's place. */
static void advise_into(const struct command *c, const struct rows *groups,
                        struct event *e)
{
    char *command;

    if (c == NULL || c->kind != COMMAND_FOLLOW || e->code != P2P_ENOENT ||
        c->group == NULL || c->name == NULL || c->path != NULL ||
        groups->kind != ROWS_GROUPS || subcommand_is_listed(groups, c->group)) {
        return;
    }
    command = status_command("follow", c->group, "--into", c->name, NULL);
    free(e->text);
    e->text = mem_printf(
        _("there is no group %s; a directory needs --into, as in: p2ptui %s"),
        c->group, command);
    free(command);
}

void plainanswer_failure(struct plainanswer *run, const char *name,
                         const struct command *c, struct event *e)
{
    const struct action *a = name != NULL ? action_find_command(name) : NULL;
    const bool is_refused =
        e->code == P2P_EACCES && c != NULL && c->kind == COMMAND_INVITE;
    struct event *groups = NULL;

    mem_set_string(&run->keepers, NULL);
    if (a == NULL || a->kind == ACTION_LOCAL || !answers[a->kind].needs_group) {
        return;
    }
    if (is_refused || e->code == P2P_EUSAGE || e->code == P2P_ENOENT) {
        groups = answer_ask(run, COMMAND_LIST_MY_GROUPS, NULL);
    }
    if ((run->is_new && e->code == P2P_ENOTRACKER) ||
        (groups != NULL && groups->code == 0 && groups->rows.count == 0)) {
        mem_set_string(&e->text,
                       _("You are in no group: p2ptui join INVITATION"));
    } else if (groups != NULL) {
        advise_into(c, &groups->rows, e);
    }
    for (size_t i = 0;
         is_refused && groups != NULL && groups->rows.kind == ROWS_GROUPS &&
         i < groups->rows.count;
         i++) {
        const struct row_group *g = &groups->rows.groups[i];

        if (text_equal(g->name, c->group) && g->owner != NULL &&
            (g->role == GROUP_READER || g->role == GROUP_MEMBER)) {
            free(e->text);
            e->text = mem_printf(_("Only owners and admins invite. Ask %s."),
                                 g->owner);
        }
    }
    event_free(groups);
}
