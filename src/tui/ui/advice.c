/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/ui/advice.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "msgq/event.h"
#include "util/intl.h"
#include "util/mem.h"

static const struct {
    const char *command, *entry;
    bool is_common_word; /* a reply may quote it as a name or a search */
} commands[] = {
    {"follow", N_("Auto-download (F)"), true},
    {"unfollow", N_("Auto-download (F)"), false},
    {"follows", N_("File > Keep in sync > My auto-downloads"), false},
    {"trash", N_("File > Restore > Trash"), true},
    {"restore", N_("File > Restore"), true},
    {"verify --repair", N_("File > Restore > Edited or damaged"), false},
};

/* As the translations put them around a command. */
static const char *const quotes[][2] = {
    {"'", "'"}, {"„", "“"}, {"«", "»"}, {"“", "”"}};

static void replace(char **text, const char *what, const char *with)
{
    char *old = *text;
    const char *at = strstr(old, what);

    if (at != NULL) {
        *text = mem_printf("%.*s%s%s", (int)(at - old), old, _(with),
                           at + strlen(what));
        free(old);
    }
}

/* Menu entries act on the main copy, so advice about another stays a command.
 */
static bool names_a_copy(const char *text)
{
    return text != NULL && strstr(text, "--at ") != NULL;
}

static void rewrite(char **text, bool is_reply)
{
    if (*text == NULL || names_a_copy(*text)) {
        return;
    }
    if (!is_reply) {
        replace(text, " --keep", N_(" \"keep\" in Auto-download (F)"));
    }
    for (size_t i = 0; i < sizeof commands / sizeof commands[0]; i++) {
        if (is_reply && commands[i].is_common_word) {
            continue;
        }
        for (size_t k = 0; k < sizeof quotes / sizeof quotes[0]; k++) {
            char quoted[32];

            snprintf(quoted, sizeof quoted, "%s%s%s", quotes[k][0],
                     commands[i].command, quotes[k][1]);
            replace(text, quoted, commands[i].entry);
        }
    }
}

void advice_rewrite(struct event *e)
{
    struct rows *r = &e->rows;

    rewrite(&e->text, e->kind != EVENT_NOTICE);
    for (size_t i = 0; i < r->count; i++) {
        if (r->kind == ROWS_TRANSFERS) {
            rewrite(&r->transfers[i].reason, false);
        } else if (r->kind == ROWS_FOLLOWS) {
            rewrite(&r->follows[i].reason, false);
        } else if (r->kind == ROWS_STATUS &&
                   !names_a_copy(r->status[i].command)) {
            rewrite(&r->status[i].message, false);
        }
    }
}
