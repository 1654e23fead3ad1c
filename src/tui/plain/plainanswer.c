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
#include "util/intl.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/spelling.h"
#include "util/text.h"
#include "util/units.h"

enum {
    ANSWER_KEEPERS = 5, /* that `unpublish` names */
    ANSWER_NAMES = 40,  /* columns of the results of a search */
    ANSWER_WIDE = 70,   /* columns */
};

/* One answer while it is worded. */
struct answer {
    struct plainanswer *run;
    const struct command *command;
    struct event *reply; /* its text, unless taken, follows the sentences */
    const struct rows *rows;
    struct buf *out;
};

#define SAY(a, ...) put((a)->out, prose_format(__VA_ARGS__))

/* Takes `safe`. */
static void put(struct buf *out, char *safe)
{
    buf_append_text(out, safe);
    mem_free_secret(safe);
}

static struct event *ask(const struct plainanswer *run, enum command_kind kind,
                         const char *group)
{
    struct command *c = command_new(kind, 0);

    c->group = mem_strdup(group);
    return run->call(run->arg, c);
}

/* Takes `more`. */
static void add_detail(char **details, char *more)
{
    char *before = *details;

    *details = mem_printf(_("%s, %s"), before, more);
    free(before);
    free(more);
}

static void put_engine_text(struct answer *a)
{
    char *text = mem_strdup(a->reply->text);

    if (text != NULL && text[0] != '\0') {
        const size_t length =
            strlen(wording_paths(a->reply->text, text, strlen(text) + 1));

        SAY(a, "%s%s\n", text,
            isalnum((unsigned char)text[length - 1]) ? "." : "");
    }
    mem_set_string(&a->reply->text, NULL);
    free(text);
}

/* Drops the engine's text if it is `known`, which the sentences say too. Takes
 * `known`. */
static bool drop_engine_text(struct answer *a, char *known)
{
    const bool is_same = text_equal(a->reply->text, known);

    if (is_same) {
        mem_set_string(&a->reply->text, NULL);
    }
    free(known);
    return is_same;
}

/* ---- Lists -------------------------------------------------------------- */

/* Collects an entry for put_list(). Takes both texts. */
static void add_entry(struct rows *list, char *name, char *details)
{
    *(struct row_field *)rows_add(list) =
        (struct row_field){.label = name, .value = details};
}

/* Names in bold, and their details in a column. Closes `list`. */
static void put_list(struct answer *a, struct rows *list)
{
    int widest = 0;

    for (size_t i = 0; i < list->count; i++) {
        const int width = text_width(list->fields[i].label);

        widest =
            width > widest && width < prose_columns(1) / 2 - 4 ? width : widest;
    }
    for (size_t i = 0; i < list->count; i++) {
        const struct row_field *f = &list->fields[i];
        const int gap = widest - text_width(f->label);

        SAY(a, "  *%s*%*s  %s\n", f->label, gap > 0 ? gap : 0, "", f->value);
    }
    rows_close(list);
}

/* An older copy is not called absent; the words are the screen's. free() */
static char *describe_state(const struct row_file *f, uint32_t sources)
{
    char *text, *update;

    if (!f->has_update || f->state != TRANSFER_NONE) {
        return mem_strdup(wording_state(f->state, sources));
    }
    text = mem_strdup(_("old"));
    update = version_describe_update(f);
    if (update != NULL) {
        add_detail(&text, update);
    }
    return text;
}

/* As on the screen, computers that are off count too. free() */
static char *describe_copies(const struct row_file *f)
{
    const unsigned all = f->copies + f->copies_off;
    char *count = mem_printf(ngettext("%u copy", "%u copies", all), all);
    char *off = mem_printf(_(", %u offline"), (unsigned)f->copies_off);
    char *text = mem_printf("%s%s", count, f->copies_off > 0 ? off : "");

    free(off);
    free(count);
    return text;
}

static void word_files(struct answer *a)
{
    char size[UNITS_TEXT], when[WORDING_MAX];
    struct rows list;
    uint64_t sum = 0;
    int width = 0; /* of sizes; they are aligned where lines are not wrapped */

    rows_sort(&a->reply->rows, "name");
    for (size_t i = 0; prose_columns(1) >= ANSWER_WIDE && i < a->rows->count;
         i++) {
        const int length =
            (int)strlen(units_size(a->rows->files[i].size, size));

        width = length > width ? length : width;
    }
    rows_init(&list, ROWS_FIELDS);
    for (size_t i = 0; i < a->rows->count; i++) {
        const struct row_file *f = &a->rows->files[i];
        char *details =
            mem_printf(_("%*s from %s"), width, units_size(f->size, size),
                       f->publisher != NULL ? f->publisher : "?");

        add_detail(&details,
                   mem_strdup(wording_day(f->time, clock_wall(), when)));
        add_detail(&details, describe_state(f, f->seeders));
        if (f->have > 0 && f->have < f->size) {
            add_detail(&details,
                       mem_strdup(wording_percent(f->have, f->size, when)));
        }
        if (f->copies + f->copies_off > 0) { /* else perhaps nobody counts */
            add_detail(&details, describe_copies(f));
        }
        add_entry(&list, spelling_shown(f->name), details);
        sum += f->size;
        if (f->state == TRANSFER_NONE) { /* no note is to say it again */
            a->reply->rows.files[i].has_update = false;
        }
    }
    if (list.count == 0) {
        SAY(a, _("Nothing is shared in *%s* yet.\n"), a->command->group);
    } else {
        SAY(a,
            ngettext("*%s* has %zu item (%s):\n", "*%s* has %zu items (%s):\n",
                     list.count),
            a->command->group, list.count, units_size(sum, size));
    }
    put_list(a, &list);
}

static void word_contents(struct answer *a)
{
    char size[UNITS_TEXT];
    struct rows list;

    rows_init(&list, ROWS_FIELDS);
    for (size_t i = 0; i < a->rows->count; i++) {
        const struct row_file *f = &a->rows->files[i];
        char *details = mem_strdup(units_size(f->size, size));

        if (f->is_directory) {
            add_detail(&details,
                       mem_printf(ngettext("%u file", "%u files", f->files),
                                  (unsigned)f->files));
        }
        add_detail(&details, describe_state(f, 1));
        add_entry(&list, spelling_shown(f->name), details);
    }
    SAY(a, list.count > 0 ? _("*%s* has:\n") : _("*%s* is empty.\n"),
        a->command->text != NULL ? a->command->text : a->command->name);
    put_list(a, &list);
}

static bool is_here(const struct row_file *f)
{
    return !f->has_update && f->have == f->size &&
           (f->state == TRANSFER_SHARING || f->state == TRANSFER_STOPPED);
}

static const char *found_state(const struct row_file *f)
{
    if (f->has_update) {
        return _("old");
    }
    if (is_here(f)) {
        return _("on this computer");
    }
    if (f->files_here > 0 && f->state == TRANSFER_SHARING) {
        return _("partly downloaded");
    }
    return wording_state(f->state, f->seeders);
}

/* Each name is written as `get` takes it in a shell. The results come in parts,
 * so the width of their column cannot depend on them. */
void plainanswer_found(struct plainanswer *run, const struct rows *rows,
                       struct buf *out)
{
    const int half = prose_columns(1) / 2 - 4;
    const int width = half < ANSWER_NAMES ? half : ANSWER_NAMES;

    for (size_t i = 0; i < rows->count; i++) {
        const struct row_file *f = &rows->files[i];
        char *path = mem_printf("%s%s", f->name, f->is_directory ? "/" : "");
        char *name = spelling_escaped(path), size[UNITS_TEXT];
        char *details =
            mem_printf(_("%s from %s in %s"), units_size(f->size, size),
                       f->publisher, f->group);
        const int gap = width - text_width(name);

        run->found_here += is_here(f);
        add_detail(&details, mem_strdup(found_state(f)));
        put(out, prose_format("  *%s*%*s  %s\n", name, gap > 0 ? gap : 0, "",
                              details));
        free(details);
        free(name);
        free(path);
    }
    run->found += rows->count;
}

static void word_search(struct answer *a)
{
    char count[UNITS_TEXT];

    plainanswer_found(a->run, a->rows, a->out);
    if (a->run->found > a->run->found_here) {
        SAY(a,
            ngettext("%s result. To download it: `p2ptui get NAME`\n",
                     "%s results. To download one: `p2ptui get NAME`\n",
                     a->run->found),
            units_count(a->run->found, count));
    } else if (a->run->found > 0) {
        SAY(a, ngettext("%s result.\n", "%s results.\n", a->run->found),
            units_count(a->run->found, count));
    } else {
        SAY(a, "%s\n", _("No such name was found."));
    }
}

static void add_changes(char **details, const struct row_version *v)
{
    char text[WORDING_SENTENCE];

    version_list_changes(
        (struct version_changes){v->added, v->changed, v->renamed, v->removed},
        false, text, sizeof text);
    if (text[0] != '\0') {
        add_detail(details, mem_strdup(text));
    }
}

static void word_versions(struct answer *a)
{
    char size[UNITS_TEXT], when[UNITS_TEXT];
    struct rows list;

    rows_init(&list, ROWS_FIELDS);
    for (size_t i = 0; i < a->rows->count; i++) {
        const struct row_version *v = rows_at(a->rows, i);
        char *details = mem_strdup(units_timestamp(v->date, when));

        add_detail(&details, mem_strdup(units_size(v->size, size)));
        add_changes(&details, v);
        add_detail(&details,
                   rowtext_full(rows_field(ROWS_VERSIONS, "here"), v));
        add_entry(&list, mem_strdup(v->id), details);
    }
    SAY(a,
        ngettext("*%s* has %zu version:\n",
                 "*%s* has %zu versions, newest first:\n", list.count),
        a->command->name, list.count);
    put_list(a, &list);
}

static void word_trash(struct answer *a)
{
    char size[UNITS_TEXT], since[WORDING_MAX], until[UNITS_TEXT];
    struct rows list;

    if (a->rows->count == 0 && !command_has(a->command, COMMAND_OPTION_EMPTY)) {
        mem_set_string(&a->reply->text, _("The trash is empty."));
    }
    put_engine_text(a);
    rows_init(&list, ROWS_FIELDS);
    for (size_t i = 0; i < a->rows->count; i++) {
        const struct row_trash *t = &a->rows->trash[i];
        char *details = mem_strdup(units_size(t->size, size));

        add_detail(&details,
                   mem_strdup(wording_day(t->time, clock_wall(), since)));
        if (t->until != 0) {
            add_detail(&details, mem_printf(_("kept until %s"),
                                            units_date(t->until, until)));
        }
        add_entry(&list, wording_path(t->path), details);
    }
    put_list(a, &list);
}

/* "this computer, bob and eve (off since Tue)"; free(). */
static char *name_holders(const struct row_copy *copies, size_t count,
                          bool skips_own)
{
    char *names = NULL, when[WORDING_MAX];
    size_t left = count;

    for (size_t i = 0; i < count; i++) {
        left -= skips_own && copies[i].is_own;
    }
    for (const struct row_copy *c = copies; c < copies + count; c++) {
        char *name = mem_strdup(c->is_own ? _("this computer") : c->user),
             *before;
        size_t namesakes = 0;

        for (size_t i = 0; i < count; i++) {
            namesakes += text_equal(copies[i].user, c->user);
        }
        if (!c->is_own && namesakes > 1 && c->computer_name != NULL) {
            before = name;
            name = mem_printf(_("%s on %s"), before, c->computer_name);
            free(before);
        }
        if (!c->is_online && !skips_own) {
            before = name;
            name = mem_printf(_("%s (last online %s)"), before,
                              wording_day(c->heard, clock_wall(), when));
            free(before);
        }
        if (!skips_own || !c->is_own) {
            prose_add_to_list(&names, name, --left == 0);
        }
        free(name);
    }
    return names;
}

static void word_copies(struct answer *a)
{
    const struct row_copy *copies = a->rows->copies;
    struct rows list;

    rows_init(&list, ROWS_FIELDS);
    for (size_t i = 0, end = 0; i < a->rows->count; i = end) {
        while (end < a->rows->count &&
               text_equal(copies[end].name, copies[i].name)) {
            end++;
        }
        add_entry(&list, spelling_shown(copies[i].name),
                  name_holders(copies + i, end - i, false));
    }
    SAY(a, "%s\n",
        list.count > 0 ? _("These have a complete copy:")
                       : _("Nobody has a complete copy."));
    put_list(a, &list);
}

/* ---- Sentences ---------------------------------------------------------- */

static void word_wait(struct answer *a)
{
    char *names = name_holders(a->rows->copies, a->rows->count, true);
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
        drop_engine_text(a, mem_printf(_("%s is up to date: %s/%s"), name,
                                       directory, slash + 1));
    }
    free(directory);
    free(name);
}

static bool names_part(const struct command *c, const struct row_transfer *t)
{
    const char *typed = c->name;
    const char *slash = typed != NULL ? strrchr(typed, '/') : NULL;

    return c->text != NULL ||
           (slash != NULL && slash[1] != '\0' &&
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
        add_detail(
            &details,
            mem_printf(ngettext("%u of %u file", "%u of %u files", t->files),
                       (unsigned)t->files_here, (unsigned)t->files));
    }
    if (!is_old && t->took_ms >= 1000) {
        add_detail(&details,
                   mem_strdup(units_duration(t->took_ms / 1000, text)));
    }
    if (!is_old && t->givers != NULL) {
        add_detail(&details, plainlive_senders(t->givers));
    }
    /* The row of a local copy has the size of its source. */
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

static void word_share(struct answer *a)
{
    const struct row_transfer *t = a->rows->transfers;
    char size[UNITS_TEXT], *name = spelling_shown(t->name);

    if (drop_engine_text(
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
        e = ask(run, COMMAND_LIST_FILES, shared->files->group);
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
    if (own != NULL) {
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
    } else if (f->name != NULL && text_equal(a->reply->warning, "no_consent")) {
        SAY(a, _("Auto-download of *%s* waits for your consent.\n"), f->name);
    } else if (f->name != NULL) {
        word_follow_item(a, f);
    } else if (f->copies > 0) {
        SAY(a, _("{Downloading} what has fewer than %u copies to *%s*.\n"),
            (unsigned)f->copies, path);
    } else if (f->pending > 0) {
        SAY(a,
            ngettext("{Downloading} %u item, and all new ones, to *%s*.\n",
                     "{Downloading} %u items, and all new ones, to *%s*.\n",
                     f->pending),
            (unsigned)f->pending, path);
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
    put_engine_text(a);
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
        char *names = name_holders(e->rows.copies, e->rows.count, true);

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
    put(a->out, message);
}

static void word_join(struct answer *a)
{
    put_engine_text(a);
    if (rows_value(a->rows, "password") != NULL ||
        rows_value(a->rows, "spare") != NULL) {
        put(a->out, guidesay_note(a->rows));
    }
    SAY(a, _("See what is shared: `p2ptui %s`\n"), "ls");
}

static void word_note(struct answer *a)
{
    if (a->command->text != NULL) {
        SAY(a, "%s\n", _("The copy is deleted. Keep your recovery note safe."));
    } else {
        put(a->out, guidesay_note(a->rows));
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
        put(a->out, plainstatus_headline(a->rows));
    }
    for (char *rest = a->reply->text; rest != NULL;) {
        const char *line = strsep(&rest, "\n"), *last = strrchr(line, ' ');

        if (last != NULL && !text_equal(last, " -") &&
            !text_equal(last + 1, _("nothing"))) {
            SAY(a, "%s\n", line);
        }
    }
    if (a->reply->text != NULL) {
        struct event *e = ask(a->run, COMMAND_SHOW_DOWNLOADS, NULL);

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
    [COMMAND_JOIN] = {word_join, ROWS_FIELDS, true},
    [COMMAND_NOTE] = {word_note},
    [COMMAND_JOIN_GROUP] = {word_request},
    [COMMAND_LIST_FILES] = {word_files, ROWS_FILES, false, true},
    [COMMAND_CONTENTS] = {word_contents, ROWS_CONTENTS},
    [COMMAND_SEARCH] = {word_search, ROWS_FOUND},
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
    [COMMAND_COPIES] = {word_copies, ROWS_COPIES, false, true},
    [COMMAND_WAIT] = {word_wait, ROWS_COPIES, true, true},
    [COMMAND_VERSIONS] = {word_versions, ROWS_VERSIONS, false, true},
    [COMMAND_REVERT] = {word_revert, ROWS_NONE, false, true},
    [COMMAND_TRASH] = {word_trash, ROWS_TRASH},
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
    const struct wording_row *row = &answers[c->kind];
    struct answer a = {run, c, e, &e->rows, out};

    if (row->word == NULL || (row->needs_row && e->rows.count == 0) ||
        (row->rows != ROWS_NONE && row->rows != e->rows.kind)) {
        return false;
    }
    row->word(&a);
    put_engine_text(&a);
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
        groups = ask(run, COMMAND_LIST_MY_GROUPS, NULL);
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
