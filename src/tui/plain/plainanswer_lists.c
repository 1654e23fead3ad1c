/* SPDX-License-Identifier: MIT */
/* The answers that are lists, and what all answers are written with. */
#include "config.h"

#include "tui/plain/plainanswer_lists.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>

#include "msgq/command.h"
#include "msgq/event.h"
#include "msgq/rows_tree.h"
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
    ANSWER_NAMES = 40, /* columns of the results of a search */
    ANSWER_WIDE = 70,  /* columns */
};

/* Takes `safe`. */
void answer_put(struct buf *out, char *safe)
{
    buf_append_text(out, safe);
    mem_free_secret(safe);
}

struct event *answer_ask(const struct plainanswer *run, enum command_kind kind,
                         const char *group)
{
    struct command *c = command_new(kind, 0);

    c->group = mem_strdup(group);
    return run->call(run->arg, c);
}

/* Takes `more`. */
void answer_add_detail(char **details, char *more)
{
    char *before = *details;

    *details = mem_printf(_("%s, %s"), before, more);
    free(before);
    free(more);
}

void answer_put_engine_text(struct answer *a)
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
bool answer_drop_engine_text(struct answer *a, char *known)
{
    const bool is_same = text_equal(a->reply->text, known);

    if (is_same) {
        mem_set_string(&a->reply->text, NULL);
    }
    free(known);
    return is_same;
}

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
        answer_add_detail(&text, update);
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

static char *describe_part(const struct row_file *f)
{
    return mem_printf(ngettext("%u of %u file", "%u of %u files", f->files),
                      f->files_here, f->files);
}

/* Size, author and day; free(). A directory may have several authors. */
static char *describe_origin(const struct row_file *f, int width)
{
    char size[UNITS_TEXT], when[WORDING_MAX];
    char *details =
        f->publisher != NULL
            ? mem_printf(_("%*s from %s"), width, units_size(f->size, size),
                         rows_file_author(f))
            : mem_printf("%*s", width, units_size(f->size, size));

    answer_add_detail(&details,
                      mem_strdup(wording_day(f->time, clock_wall(), when)));
    return details;
}

/* A namesake keeps the label that tells it apart. */
static const char *path_or_label(const struct row_file *f)
{
    return f->served_path != NULL && text_equal(f->name, f->item_name)
               ? f->served_path
               : f->name;
}

static void add_item(struct rows *list, struct row_file *f, int width)
{
    const bool is_part =
        f->state == TRANSFER_SHARING && f->files_here < f->files;
    char *details = describe_origin(f, width), percent[WORDING_MAX];

    answer_add_detail(&details, is_part ? describe_part(f)
                                        : describe_state(f, f->seeders));
    if (f->have > 0 && f->have < f->size && !is_part) {
        answer_add_detail(
            &details, mem_strdup(wording_percent(f->have, f->size, percent)));
    }
    if (f->copies + f->copies_off > 0) { /* else perhaps nobody counts */
        answer_add_detail(&details, describe_copies(f));
    }
    add_entry(list, spelling_shown(path_or_label(f)), details);
    if (f->state == TRANSFER_NONE) { /* no note is to say it again */
        f->has_update = false;
    }
}

static void add_directory(struct rows *list, const struct rows *files,
                          const struct path_tree_entry *e, int width)
{
    const struct row_file sum = rows_tree_sum(files, e);
    char *name = path_tree_label(rows_tree_path(&files->files[e->members[0]]),
                                 0, e->end);
    char *details = describe_origin(&sum, width);

    if (sum.files_here > 0 && sum.files_here < sum.files) {
        answer_add_detail(&details, describe_part(&sum));
    } else {
        answer_add_detail(
            &details,
            mem_printf(ngettext("%u file", "%u files", sum.files), sum.files));
        answer_add_detail(&details, describe_state(&sum, 1));
    }
    add_entry(list, mem_printf("%s/", name), details);
    free(name);
}

/* Of the sizes, which are aligned where lines are not wrapped. */
static int measure_sizes(const struct rows *files, const struct path_tree *top)
{
    char size[UNITS_TEXT];
    int width = 0;

    for (size_t i = 0; prose_columns(1) >= ANSWER_WIDE && i < top->count; i++) {
        const int length = (int)strlen(
            units_size(rows_tree_sum(files, &top->entries[i]).size, size));

        width = length > width ? length : width;
    }
    return width;
}

void answer_word_files(struct answer *a)
{
    struct rows *files = &a->reply->rows, list;
    char size[UNITS_TEXT];
    struct path_tree top;
    uint64_t sum = 0;
    int width;

    rows_sort(files, "name");
    rows_tree(&top, files, "");
    width = measure_sizes(files, &top);
    rows_init(&list, ROWS_FIELDS);
    for (size_t i = 0; i < top.count; i++) {
        const struct path_tree_entry *e = &top.entries[i];

        if (e->end != 0) {
            add_directory(&list, files, e, width);
        } else {
            add_item(&list, &files->files[e->members[0]], width);
        }
        sum += rows_tree_sum(files, e).size;
    }
    path_tree_close(&top);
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

void answer_word_contents(struct answer *a)
{
    char size[UNITS_TEXT];
    struct rows list;

    rows_init(&list, ROWS_FIELDS);
    for (size_t i = 0; i < a->rows->count; i++) {
        const struct row_file *f = &a->rows->files[i];
        char *details = mem_strdup(units_size(f->size, size));

        if (f->is_directory) {
            answer_add_detail(
                &details, mem_printf(ngettext("%u file", "%u files", f->files),
                                     (unsigned)f->files));
        }
        answer_add_detail(&details, describe_state(f, 1));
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
        char *path =
            mem_printf("%s%s", path_or_label(f), f->is_directory ? "/" : "");
        char *name = spelling_escaped(path), size[UNITS_TEXT];
        char *details =
            mem_printf(_("%s from %s in %s"), units_size(f->size, size),
                       rows_file_author(f), f->group);
        const int gap = width - text_width(name);

        run->found_here += is_here(f);
        answer_add_detail(&details, mem_strdup(found_state(f)));
        answer_put(out, prose_format("  *%s*%*s  %s\n", name, gap > 0 ? gap : 0,
                                     "", details));
        free(details);
        free(name);
        free(path);
    }
    run->found += rows->count;
}

void answer_word_search(struct answer *a)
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
        answer_add_detail(details, mem_strdup(text));
    }
}

void answer_word_versions(struct answer *a)
{
    char size[UNITS_TEXT], when[UNITS_TEXT];
    struct rows list;

    rows_init(&list, ROWS_FIELDS);
    for (size_t i = 0; i < a->rows->count; i++) {
        const struct row_version *v = rows_at(a->rows, i);
        char *details = mem_strdup(units_timestamp(v->date, when));

        answer_add_detail(&details, mem_strdup(units_size(v->size, size)));
        add_changes(&details, v);
        answer_add_detail(&details,
                          rowtext_full(rows_field(ROWS_VERSIONS, "here"), v));
        add_entry(&list, mem_strdup(v->id), details);
    }
    SAY(a,
        ngettext("*%s* has %zu version:\n",
                 "*%s* has %zu versions, newest first:\n", list.count),
        a->command->name, list.count);
    put_list(a, &list);
}

void answer_word_trash(struct answer *a)
{
    char size[UNITS_TEXT], since[WORDING_MAX], until[UNITS_TEXT];
    struct rows list;

    if (a->rows->count == 0 && !command_has(a->command, COMMAND_OPTION_EMPTY)) {
        mem_set_string(&a->reply->text, _("The trash is empty."));
    }
    answer_put_engine_text(a);
    rows_init(&list, ROWS_FIELDS);
    for (size_t i = 0; i < a->rows->count; i++) {
        const struct row_trash *t = &a->rows->trash[i];
        char *details = mem_strdup(units_size(t->size, size));

        answer_add_detail(
            &details, mem_strdup(wording_day(t->time, clock_wall(), since)));
        if (t->retention != TRASH_EXPIRES) {
            answer_add_detail(&details, mem_strdup(rowtext_retention(t)));
        }
        if (t->until != 0) {
            answer_add_detail(
                &details,
                mem_printf(_("kept until %s"), units_date(t->until, until)));
        }
        add_entry(&list, wording_path(t->path), details);
    }
    put_list(a, &list);
}

/* "this computer, bob and eve (last online Tue)"; free(). */
char *answer_name_holders(const struct row_copy *copies, size_t count,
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

void answer_word_copies(struct answer *a)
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
                  answer_name_holders(copies + i, end - i, false));
    }
    SAY(a, "%s\n",
        list.count > 0 ? _("These have a complete copy:")
                       : _("Nobody has a complete copy."));
    put_list(a, &list);
}
