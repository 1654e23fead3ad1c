/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/plain/plainstatus.h"

#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "msgq/event.h"
#include "msgq/status.h"
#include "tui/command/action.h"
#include "tui/command/subcommand.h"
#include "tui/plain/prose.h"
#include "tui/setting/launch.h"
#include "tui/setting/options.h"
#include "util/buf.h"
#include "util/clock.h"
#include "util/err.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/text.h"
#include "util/units.h"

bool plainstatus_is_alone(const struct options *o, const struct subcommand *s)
{
    bool is_alone =
        o->mode == OPTIONS_COMMANDS &&
        (s != NULL ? s->action != NULL && s->action->kind == COMMAND_STATUS
                   : o->command_count > 0);

    for (size_t i = 0; i < o->command_count && is_alone; i++) {
        struct lineparse line;

        is_alone =
            lineparse_line(o->commands[i], NULL, &line, &(struct err){0}) == 0;
        if (is_alone) {
            is_alone =
                line.action != NULL && line.action->kind == COMMAND_STATUS;
            lineparse_close(&line);
        }
    }
    return is_alone;
}

static char *describe_stop(int64_t since, bool is_problem)
{
    char age[UNITS_TEXT];

    if (since == 0) {
        return mem_strdup(
            _("p2ptui is not running; 'p2ptui --background' starts it."));
    }
    units_duration(clock_wall() > since ? clock_wall() - since : 0, age);
    return mem_printf(
        is_problem
            ? _("p2ptui is not running, so nothing is shared or updated; "
                "'p2ptui --background' starts it. This list is %s old.")
            : _("p2ptui is not running. This list is %s old."),
        age);
}

struct event *plainstatus_recall(const struct options *o,
                                 const struct command *c)
{
    struct event *e = event_new(EVENT_REPLY);
    const struct row_status *last;
    struct rows stored;
    int64_t since;
    bool is_problem;

    is_problem = !status_load(o->state_dir, &stored);
    last = stored.count > 0 && stored.status->kind == STATUS_NOT_RUNNING
               ? stored.status
               : NULL;
    since = last != NULL ? last->since : 0;
    is_problem |= (last != NULL && last->is_problem) ||
                  (c->options & COMMAND_OPTION_ALIVE) != 0 ||
                  launch_at_boot(o, NULL, &(struct err){0}) > 0;
    rows_init(&e->rows, ROWS_STATUS);
    status_add(&e->rows, (struct status_entry){
                             .kind = STATUS_NOT_RUNNING,
                             .is_problem = is_problem,
                             .message = describe_stop(since, is_problem)});
    e->rows.status->since = since;
    for (size_t i = last != NULL; i < stored.count; i++) {
        if (status_is_shown(&stored.status[i], c->group)) {
            rows_copy_row(ROWS_STATUS, rows_add(&e->rows), &stored.status[i]);
        }
    }
    rows_close(&stored);
    return e;
}

static char *describe_unknown_key(const struct unknown_key *u)
{
    if (u->nearest == NULL) {
        return mem_printf(_("Line %d of %s has no effect: there is no setting "
                            "'%s'. Correct or delete the line."),
                          u->line, u->path, u->key);
    }
    return mem_printf(_("Line %d of %s has no effect: there is no setting "
                        "'%s'. Did you mean '%s'?"),
                      u->line, u->path, u->key, u->nearest);
}

/* Problems are listed before notes. Returns the entry at its new place. */
static struct row_status *move_last_before_notes(struct rows *list)
{
    const struct row_status last = list->status[list->count - 1];
    size_t at = list->count - 1;

    for (; at > 0 && !list->status[at - 1].is_problem &&
           list->status[at - 1].kind != STATUS_NOT_RUNNING;
         at--) {
        list->status[at] = list->status[at - 1];
    }
    list->status[at] = last;
    return &list->status[at];
}

void plainstatus_add_unknown_keys(const struct options *o, struct rows *list)
{
    for (size_t i = 0; i < o->unknown_key_count; i++) {
        const struct unknown_key *u = &o->unknown_keys[i];
        const size_t before = list->count;
        struct stat file;

        status_add(list,
                   (struct status_entry){.kind = STATUS_STALLED,
                                         .key = u->key,
                                         .cause = "unknown_key",
                                         .is_problem = true,
                                         .message = describe_unknown_key(u)});
        if (list->count > before) {
            move_last_before_notes(list)->since =
                stat(u->path, &file) == 0 ? file.st_mtime : clock_wall();
        }
    }
}

void plainstatus_keep_alive(struct event *e)
{
    struct rows all = e->rows;

    rows_init(&e->rows, ROWS_STATUS);
    for (size_t i = 0; i < all.count; i++) {
        const struct row_status *entry = &all.status[i];

        if (entry->kind == STATUS_NOT_RUNNING ||
            text_equal(entry->cause, "hosting")) {
            rows_copy_row(ROWS_STATUS, rows_add(&e->rows), entry);
        }
    }
    rows_close(&all);
}

static void put_line(struct buf *out, const char *lead, const char *text,
                     size_t length)
{
    char *safe = text_safe(text, length);

    buf_printf(out, "%s%s\n", lead, safe);
    free(safe);
}

static void put_entry(struct buf *out, const struct row_status *entry)
{
    /* Nobody knows when an engine has crashed. */
    char *line = entry->kind != STATUS_NOT_RUNNING
                     ? mem_printf(entry->is_problem ? _("Problem since %s: %s")
                                                    : _("Note since %s: %s"),
                                  moment_of(entry->since, clock_wall()).brief,
                                  entry->message)
                     : mem_strdup(entry->message);
    char *safe = text_safe_string(line);

    free(line);
    line = prose_lead(1, entry->is_problem ? PROSE_ERROR : PROSE_BOLD, safe);
    buf_printf(out, "%s\n", line);
    free(safe);
    if (entry->command != NULL) {
        put_line(out, "    p2ptui ", entry->command, strlen(entry->command));
    }
    /* The notes from STATUS_FILES_LOST on may last until they are dismissed. */
    if ((entry->is_problem || entry->kind >= STATUS_FILES_LOST) &&
        status_can_dismiss(entry)) {
        buf_printf(out, "  %s\n", _("To hide this:"));
        put_line(out, "    p2ptui dismiss ", entry->id, strlen(entry->id));
    }
    free(line);
}

/* Two notes are only reminders; every other entry tells of trouble. */
static bool has_trouble(const struct rows *list)
{
    for (size_t i = 0; i < list->count; i++) {
        if (list->status[i].kind != STATUS_ONLY_COPY &&
            list->status[i].kind != STATUS_RECOVERY_NOTE) {
            return true;
        }
    }
    return false;
}

char *plainstatus_headline(const struct rows *list)
{
    const size_t problems = status_count_problems(list);

    if (!has_trouble(list)) {
        return prose_format(_("{All is well.}\n"));
    }
    if (problems == 0) {
        return prose_format(ngettext("No problems. %zu note below.\n",
                                     "No problems. %zu notes below.\n",
                                     list->count),
                            list->count);
    }
    return prose_format(ngettext("<%zu problem needs you.>\n",
                                 "<%zu problems need you.>\n", problems),
                        problems);
}

void plainstatus_print(struct buf *out, const struct event *e)
{
    for (const char *line = e->text; line != NULL && *line != '\0';) {
        const size_t length = strcspn(line, "\n");

        put_line(out, "", line, length);
        line += length + (line[length] == '\n');
    }
    for (size_t i = 0; i < e->rows.count; i++) {
        buf_append_text(out, i > 0 || e->text != NULL ? "\n" : "");
        put_entry(out, &e->rows.status[i]);
    }
}

static void put_gauge(struct buf *out, const struct rows *list,
                      const char *name, bool of_problems)
{
    buf_printf(out,
               "# HELP p2ptui_%s The %s that 'p2ptui status' lists.\n# TYPE "
               "p2ptui_%s gauge\n",
               name, name, name);
    for (enum status_kind kind = 0; kind < STATUS_KINDS; kind++) {
        unsigned count = 0;

        for (size_t i = 0; i < list->count; i++) {
            count += list->status[i].kind == kind &&
                     list->status[i].is_problem == of_problems;
        }
        buf_printf(out, "p2ptui_%s{kind=\"%s\"} %u\n", name,
                   status_kind_word(kind), count);
    }
}

void plainstatus_print_metrics(struct buf *out, const struct event *e)
{
    put_gauge(out, &e->rows, "problems", true);
    put_gauge(out, &e->rows, "notes", false);
}
