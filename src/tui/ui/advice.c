/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/ui/advice.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "msgq/event.h"
#include "util/intl.h"
#include "util/mem.h"

static const char *const commands[][2] = {
    {"follow", N_("Auto-download (F)")},
    {"unfollow", N_("Auto-download (F)")},
    {"follows", N_("File > Keep in sync > My auto-downloads")},
    {"trash", N_("File > Restore > Trash")},
    {"restore", N_("File > Restore")},
    {"verify --repair", N_("File > Restore > Edited or damaged")},
};

/* As the translations put them around a command. */
static const char *const quotes[][2] = {
    {"'", "'"}, {"„", "“"}, {"«", "»"}, {"“", "”"}};

static void replace(char **text, const char *what, const char *with)
{
    char *old = *text;
    const char *at = old != NULL ? strstr(old, what) : NULL;

    if (at != NULL) {
        *text = mem_printf("%.*s%s%s", (int)(at - old), old, _(with),
                           at + strlen(what));
        free(old);
    }
}

static void rewrite(char **text)
{
    replace(text, " --keep", N_(" \"keep\" in Auto-download (F)"));
    for (size_t i = 0; i < sizeof commands / sizeof commands[0]; i++) {
        for (size_t k = 0; k < sizeof quotes / sizeof quotes[0]; k++) {
            char quoted[32];

            snprintf(quoted, sizeof quoted, "%s%s%s", quotes[k][0],
                     commands[i][0], quotes[k][1]);
            replace(text, quoted, commands[i][1]);
        }
    }
}

void advice_rewrite(struct event *e)
{
    if (e->kind == EVENT_NOTICE) {
        rewrite(&e->text);
    }
    for (size_t i = 0; e->rows.kind == ROWS_STATUS && i < e->rows.count; i++) {
        rewrite(&e->rows.status[i].message);
    }
}
