/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "msgq/command.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

#include "msgq/rowfield.h"
#include "util/mem.h"

#define PART(kind_of, word, field)                            \
    {                                                         \
        .type = ROWFIELD_##kind_of, .key = (word),            \
        .offset = offsetof(struct command, field), .count = 1 \
    }

static const struct rowfield fields[] = {
    PART(TEXT, "user", user),
    PART(TEXT, "group", group),
    PART(TEXT, "name", name),
    PART(TEXT, "path", path),
    PART(TEXT, "text", text),
    PART(TEXT, "secret", secret),
    PART(TEXT, "new_secret", secret2),
    PART(I64, "number", number),
    PART(I64, "seconds", seconds),
    PART(I64, "bytes", bytes),
    PART(I64, "options", options),
    PART(TEXT, "as", as),
    PART(TEXT, "version", version),
    PART(TEXT, "at", at),
    PART(TEXT, "only", only),
    PART(TEXT, "exclude", exclude),
    PART(TEXT, "names", names),
    PART(TEXT, "name_as_path", name_as_path),
    PART(TEXT, "group_as_path", group_as_path),
    PART(TEXT, "path_as_name", path_as_name),
    PART(TEXT, "last_word", last_word),
    {.type = ROWFIELD_END},
};

const struct rowfield *command_fields(void)
{
    return fields;
}

struct command *command_new(enum command_kind kind, uint64_t request)
{
    struct command *c = mem_calloc(1, sizeof(*c));

    c->kind = kind;
    c->request = request;
    return c;
}

static char **text_of(struct command *c, const struct rowfield *f)
{
    return (char **)(void *)((char *)c + f->offset);
}

/* Every text is wiped, since several may hold a password or an invitation. */
void command_free(struct command *c)
{
    if (c == NULL) {
        return;
    }
    for (const struct rowfield *f = fields; f->type != ROWFIELD_END; f++) {
        if (f->type == ROWFIELD_TEXT) {
            mem_free_secret(*text_of(c, f));
        }
    }
    free(c);
}

struct command *command_copy(const struct command *c)
{
    struct command *copy = mem_alloc(sizeof(*copy));

    *copy = *c;
    for (const struct rowfield *f = fields; f->type != ROWFIELD_END; f++) {
        if (f->type == ROWFIELD_TEXT) {
            *text_of(copy, f) = mem_strdup(*text_of(copy, f));
        }
    }
    return copy;
}

bool command_can_repeat(enum command_kind kind)
{
    return kind == COMMAND_DOWNLOAD_FILE || kind == COMMAND_VERIFY ||
           kind == COMMAND_SERVE || kind == COMMAND_FOLLOW ||
           kind == COMMAND_WAIT;
}

void command_trim_name(struct command *c)
{
    for (size_t n = strlen(c->name); n > 1 && c->name[n - 1] == '/'; n--) {
        c->name[n - 1] = '\0';
    }
}

bool command_takes_place(enum command_kind kind)
{
    return kind == COMMAND_VERIFY || kind == COMMAND_INFO ||
           kind == COMMAND_REMOVE || kind == COMMAND_FORGET;
}

void command_drop(void *message)
{
    command_free(message);
}

const char *command_kind_name(enum command_kind kind)
{
#define COMMAND_NAME(name) [COMMAND_##name] = #name,
    static const char *const names[] = {COMMAND_KINDS(COMMAND_NAME)};
#undef COMMAND_NAME

    assert((int)kind >= 0 && kind < COMMAND_KIND_COUNT);
    return names[kind];
}
