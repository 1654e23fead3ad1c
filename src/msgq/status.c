/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "msgq/status.h"

#include <inttypes.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include "msgq/event.h"
#include "msgq/rowfield.h"
#include "msgq/tape.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/intl.h"
#include "util/jsonout.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/spelling.h"
#include "util/text.h"

enum {
    HASH_DIGITS = 8,  /* that name a version */
    OF_KIND_MAX = 50, /* entries in a group */
};

static uint64_t checksum(const char *text)
{
    static const uint64_t no_secret[2];

    return siphash(no_secret, (const uint8_t *)text, strlen(text));
}

struct row_status *status_find(const struct rows *list, const char *id)
{
    for (size_t i = 0; i < list->count; i++) {
        if (text_equal(list->status[i].id, id)) {
            return &list->status[i];
        }
    }
    return NULL;
}

char *status_id(const struct status_entry *entry)
{
    char *text = mem_printf("%s\n%s\n%s", status_kind_word(entry->kind),
                            entry->group != NULL ? entry->group : "",
                            entry->key != NULL ? entry->key : "");
    const uint64_t hash = checksum(text);

    free(text);
    return mem_printf("%08" PRIx32, (uint32_t)hash);
}

/* Past the limit, one entry stands for the rest. */
static void limit(const struct rows *list, struct status_entry *entry)
{
    unsigned count = 0;

    for (size_t i = 0; i < list->count; i++) {
        count += list->status[i].kind == entry->kind &&
                 text_equal(list->status[i].group, entry->group);
    }
    if (count >= OF_KIND_MAX) {
        free(entry->message);
        free(entry->command);
        entry->message =
            mem_printf(_("Only the first %d entries of this kind are listed."),
                       OF_KIND_MAX);
        entry->command = NULL;
        entry->name = NULL;
        entry->key = entry->cause = "more";
    }
}

void status_add(struct rows *list, struct status_entry entry)
{
    char *id;

    limit(list, &entry);
    id = status_id(&entry);
    if (status_find(list, id) != NULL) {
        free(entry.message);
        free(entry.command);
        free(id);
        return;
    }
    *(struct row_status *)rows_add(list) =
        (struct row_status){.id = id,
                            .kind = entry.kind,
                            .is_problem = entry.is_problem,
                            .group = mem_strdup(entry.group),
                            .name = mem_strdup(entry.name),
                            .message = entry.message,
                            .cause = mem_strdup(entry.cause),
                            .command = entry.command,
                            .count = entry.count,
                            .is_temporary = entry.is_temporary};
}

char *status_first_of(const char *first, unsigned count)
{
    return count > 1 ? mem_printf(ngettext("%s and %u more", "%s and %u more",
                                           count - 1),
                                  first, count - 1)
                     : mem_strdup(first);
}

char *status_command(const char *first, ...)
{
    char *line = mem_strdup(first);
    const char *word;
    va_list words;

    va_start(words, first);
    while ((word = va_arg(words, const char *)) != NULL) {
        if (word[0] != '\0') {
            char *quoted = spelling_escaped(word), *before = line;

            line = mem_printf("%s %s", before, quoted);
            free(before);
            free(quoted);
        }
    }
    va_end(words);
    return line;
}

char *status_inline(char *line)
{
    char *text =
        mem_printf(strchr(line, '\'') != NULL ? "( %s )" : "'%s'", line);

    free(line);
    return text;
}

char *status_operand(const char *name, const char *hash)
{
    const char *slash = strrchr(name, '/');

    return name[0] == '-' ? mem_printf("%.*s/%s", HASH_DIGITS, hash,
                                       slash != NULL ? slash + 1 : name)
                          : mem_strdup(name);
}

const char *status_kind_word(enum status_kind kind)
{
    return rows_field(ROWS_STATUS, "kind")->words[kind];
}

bool status_is_shown(const struct row_status *entry, const char *group)
{
    return !entry->is_dismissed && !entry->has_ended &&
           (group == NULL || entry->group == NULL ||
            text_equal(entry->group, group));
}

bool status_can_dismiss(const struct row_status *entry)
{
    return entry->kind != STATUS_NOT_RUNNING &&
           (!entry->is_problem || entry->kind == STATUS_DAMAGED ||
            entry->kind == STATUS_MASS_CHANGE ||
            entry->kind == STATUS_UNPUBLISHED || entry->kind == STATUS_BEHIND ||
            entry->kind == STATUS_CONTINUED || entry->kind == STATUS_UNLISTED ||
            entry->kind == STATUS_LINK_BROKEN);
}

unsigned status_count_problems(const struct rows *list)
{
    unsigned count = 0;

    for (size_t i = 0; list->kind == ROWS_STATUS && i < list->count; i++) {
        count += list->status[i].is_problem;
    }
    return count;
}

/* The reverse of status_command(). */
static void put_words(struct jsonout *j, const char *line)
{
    char *word = mem_alloc(strlen(line) + 1), *end = word;
    bool is_quoted = false;

    jsonout_begin_array(j);
    do {
        if (*line == '\0' || (*line == ' ' && !is_quoted)) {
            *end = '\0';
            jsonout_string(j, word);
            end = word;
        } else if (*line == '\'') {
            is_quoted = !is_quoted;
        } else {
            line += *line == '\\' && !is_quoted && line[1] != '\0';
            *end++ = *line;
        }
    } while (*line++ != '\0');
    jsonout_end_array(j);
    free(word);
}

void status_json(struct jsonout *j, const struct row_status *entry)
{
    jsonout_begin_object(j);
    jsonout_member(j, "id", entry->id);
    jsonout_member(j, "kind", status_kind_word(entry->kind));
    jsonout_key(j, "problem");
    jsonout_bool(j, entry->is_problem);
    jsonout_member(j, "group", entry->group);
    jsonout_member(j, "name", entry->name);
    jsonout_key(j, "since");
    jsonout_int(j, entry->since);
    jsonout_member(j, "message", entry->message);
    jsonout_member(j, "cause", entry->cause);
    jsonout_member(j, "command", entry->command);
    jsonout_key(j, "argv");
    if (entry->command != NULL) {
        put_words(j, entry->command);
    } else {
        jsonout_null(j);
    }
    jsonout_end_object(j);
}

char *status_file_of(const char *tape)
{
    return mem_printf("%" PRIx64 "\n%s", checksum(tape), tape);
}

const char *status_tape_of(const char *text)
{
    char *end;
    const uint64_t sum = strtoull(text, &end, 16);

    return *end == '\n' && sum == checksum(end + 1) ? end + 1 : NULL;
}

char *status_encode(const struct event *list)
{
    char *tape = tape_of_event(list);
    char *text = status_file_of(tape);

    free(tape);
    return text;
}

static struct event *decode(const char *text)
{
    const char *tape = status_tape_of(text);
    struct event *e = NULL;

    if (tape == NULL || tape_to_event(tape, &e, &(struct err){0}) < 0) {
        return NULL;
    }
    return e;
}

bool status_load(const char *state_dir, struct rows *list)
{
    char *path = mem_join(state_dir, STATUS_FILE);
    uint8_t *text = NULL;
    const int rv = fd_read_file(path, TAPE_FILE_MAX, &text, NULL);
    struct event *e = rv == 0 ? decode((char *)text) : NULL;
    const bool is_read = e != NULL && e->rows.kind == ROWS_STATUS;

    rows_init(list, ROWS_STATUS);
    for (size_t i = 0; is_read && i < e->rows.count; i++) {
        const struct row_status *entry = &e->rows.status[i];

        if (entry->id != NULL && entry->message != NULL) {
            rows_copy_row(ROWS_STATUS, rows_add(list), entry);
        }
    }
    event_free(e);
    free(text);
    free(path);
    return is_read || rv == P2P_ENOENT;
}
