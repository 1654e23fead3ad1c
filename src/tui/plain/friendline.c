/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/plain/friendline.h"

#include <stdlib.h>
#include <string.h>

#include "msgq/command.h"
#include "msgq/event.h"
#include "msgq/status.h"
#include "util/mem.h"
#include "util/name_escape.h"
#include "util/text.h"

struct event *friendline_ask(const struct friendline *f, enum command_kind kind,
                             const char *group)
{
    struct command *c = command_new(kind, 0);

    c->group = mem_strdup(group);
    return f->call(f->arg, c);
}

static char *full_group_name(const struct friendline *f, const char *label)
{
    struct event *e = friendline_ask(f, COMMAND_LIST_MY_GROUPS, NULL);
    char *name = mem_strdup(label);

    for (size_t i = 0; e->rows.kind == ROWS_GROUPS && i < e->rows.count; i++) {
        const struct row_group *g = &e->rows.groups[i];

        if (text_equal(g->name, label) && g->full_name != NULL) {
            mem_set_string(&name, g->full_name);
        }
    }
    event_free(e);
    return name;
}

/* The author is another member if that one shared the same files first. */
static char *full_item_name(const struct friendline *f, const char *group,
                            const char *name, const char *hash)
{
    struct event *e = friendline_ask(f, COMMAND_LIST_FILES, group);
    char *full = mem_strdup(name);

    for (size_t i = 0; e->rows.kind == ROWS_FILES && i < e->rows.count; i++) {
        const struct row_file *file = &e->rows.files[i];

        if (text_equal(file->hash, hash) && file->publisher != NULL) {
            free(full);
            full = strchr(file->name, '/') != NULL
                       ? mem_strdup(file->name)
                       : mem_printf("%s/%s", file->publisher, file->name);
        }
    }
    event_free(e);
    return full;
}

static bool is_in_other_group(const struct friendline *f, const char *group,
                              const char *item)
{
    const char *slash = strrchr(item, '/');
    struct event *e = friendline_ask(f, COMMAND_LIST, NULL);
    bool is_there = false;

    for (size_t i = 0; e->rows.kind == ROWS_TRANSFERS && i < e->rows.count;
         i++) {
        const struct row_transfer *t = &e->rows.transfers[i];

        is_there |= !text_equal(t->group, group) &&
                    text_equal(t->item_name, slash != NULL ? slash + 1 : item);
    }
    event_free(e);
    return is_there;
}

/* The group is named only if the item's name alone would be ambiguous. */
static char *get_line(const struct friendline *f, const char *group,
                      const char *item)
{
    char *where = is_in_other_group(f, group, item) ? full_group_name(f, group)
                                                    : mem_strdup("");
    char *line =
        status_command("get", where[0] == '-' || item[0] == '-' ? "--" : "",
                       where, item, NULL);

    free(where);
    return line;
}

char *friendline_get(const struct friendline *f, const char *group,
                     const char *name, const char *hash)
{
    char *item = full_item_name(f, group, name, hash);
    char *line = get_line(f, group, item);

    free(item);
    return line;
}

char *friendline_get_first(const struct friendline *f, const char *group,
                           const char *author, const char *name)
{
    struct event *e = friendline_ask(f, COMMAND_LIST_FILES, group);
    char *portable = name_escape_name(name);
    char *item = mem_printf("%s/%s", author, portable);
    char *line =
        e->code == 0 && e->rows.count == 0 ? get_line(f, group, item) : NULL;

    free(item);
    free(portable);
    event_free(e);
    return line;
}

char *friendline_get_all(const struct friendline *f, const char *group)
{
    char *where = full_group_name(f, group);
    char *line = status_command("follow", "--once", where[0] == '-' ? "--" : "",
                                where, NULL);

    free(where);
    return line;
}
