/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/plain/namesakes.h"

#include <stdlib.h>
#include <string.h>

#include "msgq/command.h"
#include "msgq/event.h"
#include "msgq/rowfield.h"
#include "msgq/status.h"
#include "tui/plain/friendline.h"
#include "util/mem.h"
#include "util/text.h"

/* "bob/NAME" if the group has a namesake. free() */
static char *listed_name(const struct friendline *engine,
                         const struct row_transfer *t)
{
    struct event *e = friendline_ask(engine, COMMAND_LIST_FILES, t->group);
    const char *name = t->name;
    char *operand;

    for (size_t i = 0; e->rows.kind == ROWS_FILES && i < e->rows.count; i++) {
        if (text_equal(e->rows.files[i].hash, t->hash)) {
            name = e->rows.files[i].name;
        }
    }
    operand = status_operand(name, t->hash);
    event_free(e);
    return operand;
}

/* The name under which `groups` shows the group with this label. */
static const char *title_of(const struct rows *groups, const char *label)
{
    for (size_t i = 0; groups->kind == ROWS_GROUPS && i < groups->count; i++) {
        if (text_equal(groups->groups[i].name, label)) {
            return rows_group_title(&groups->groups[i]);
        }
    }
    return label;
}

char *namesakes_follow(const struct friendline *engine,
                       const struct row_transfer *t)
{
    struct event *groups = friendline_ask(engine, COMMAND_LIST_MY_GROUPS, NULL);
    char *item = listed_name(engine, t);
    char *command =
        status_command("follow", title_of(&groups->rows, t->group), item, NULL);

    free(item);
    event_free(groups);
    return command;
}

static char **text_cell(const struct rows *table, size_t n,
                        const struct rowfield *f)
{
    return (void *)((char *)rows_at(table, n) + f->offset);
}

void namesakes_show_titles(const struct friendline *engine, struct rows *table)
{
    const struct rowfield *f;
    struct event *groups = NULL;

    if (table->count == 0) {
        return;
    }
    f = rows_fields(table->kind);
    while (f->type != ROWFIELD_END && !text_equal(f->key, "group")) {
        f++;
    }
    if (f->type != ROWFIELD_TEXT) {
        return;
    }
    for (size_t i = 0; i < table->count && groups == NULL; i++) {
        const char *label = *text_cell(table, i, f);

        if (label != NULL && strchr(label, '@') != NULL) {
            groups = friendline_ask(engine, COMMAND_LIST_MY_GROUPS, NULL);
        }
    }
    if (groups == NULL) {
        return;
    }
    for (size_t i = 0; i < table->count; i++) {
        char **group = text_cell(table, i, f);
        const char *title = title_of(&groups->rows, *group);

        if (title != *group) {
            mem_set_string(group, title);
        }
    }
    event_free(groups);
}

/* Only where `label` is a whole word, or begins a path. */
static void replace_label(char **text, const char *label, const char *title)
{
    const size_t length = strlen(label);
    const char *found;
    size_t at = 0;

    while ((found = strstr(*text + at, label)) != NULL) {
        char *before = *text;

        at = (size_t)(found - before);
        if ((at > 0 && found[-1] != ' ') ||
            strchr(" /,\n", found[length]) == NULL) {
            at++;
            continue;
        }
        *text = mem_printf("%.*s%s%s", (int)at, before, title, found + length);
        at += strlen(title);
        free(before);
    }
}

void namesakes_show_titles_in(const struct friendline *engine, char **text)
{
    struct event *e;

    if (*text == NULL || strchr(*text, '@') == NULL) {
        return;
    }
    e = friendline_ask(engine, COMMAND_LIST_MY_GROUPS, NULL);
    for (size_t i = 0; e->rows.kind == ROWS_GROUPS && i < e->rows.count; i++) {
        const struct row_group *g = &e->rows.groups[i];

        if (strchr(g->name, '@') != NULL) {
            replace_label(text, g->name, rows_group_title(g));
        }
    }
    event_free(e);
}
