/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/plain/plainhelp.h"

#include <stdlib.h>
#include <string.h>

#include "msgq/rows.h"
#include "tui/command/action.h"
#include "util/buf.h"
#include "util/intl.h"
#include "util/mem.h"

struct summary {
    const char *usage, *effect; /* N_() the second */
};

static const struct summary first_commands[] = {
    {"join LINE", N_("accept an invitation")},
    {"create_group GROUP", N_("start a group")},
    {"invite GROUP", N_("make an invitation")},
    {"upload_file PATH GROUP --watch", N_("share it, and keep it up to date")},
    {"list_files GROUP", N_("see what is shared")},
    {"download_file GROUP FILE", N_("download it once")},
    {"follow GROUP", N_("get all files and their changes")},
    {"copies GROUP, wait GROUP FILE", N_("see who has copies, wait for them")},
    {"trash", N_("see what updates replaced or removed")},
    {"restore PATH", N_("bring such a file back")},
    {NULL, NULL},
};

static const struct summary ways_to_stop[] = {
    {"unfollow", N_("get no more changes; your copy stays")},
    {"unwatch, unserve",
     N_("publish no more changes of an item, of a directory")},
    {"stop_share", N_("upload it no more; it stays in the group's list")},
    {"forget, remove",
     N_("drop it here: forget keeps a download, remove deletes it")},
    {"unpublish", N_("take it off the group's list; all copies stay")},
    {NULL, NULL},
};

/* Indented by four: completion takes lines with two for its words. */
static void add_summaries(struct buf *b, const char *title,
                          const struct summary *rows)
{
    size_t width = 0;

    for (const struct summary *s = rows; s->usage != NULL; s++) {
        width = strlen(s->usage) > width ? strlen(s->usage) : width;
    }
    buf_printf(b, "%s\n", title);
    for (const struct summary *s = rows; s->usage != NULL; s++) {
        buf_printf(b, "    %-*s  %s\n", (int)width, s->usage, _(s->effect));
    }
    buf_append_text(b, "\n");
}

void plainhelp_overview(struct buf *b)
{
    add_summaries(b,
                  _("Commands to begin with, as in p2ptui -c 'invite family':"),
                  first_commands);
    add_summaries(b, _("Ways to stop:"), ways_to_stop);
}

static void help_one(struct buf *b, const struct action *a)
{
    buf_printf(b, "%s %s\n    %s\n", a->command, a->arguments, _(a->help));
    if (a->aliases != NULL) {
        buf_printf(b, _("    also: %s\n"), a->aliases);
    }
}

/* A row without a menu is listed with its partner, the row before it. */
static void help_menu(struct buf *b, enum action_menu menu,
                      plainhelp_test *needs_screen)
{
    const struct action *a;
    enum action_menu last = ACTION_MENU_ACCOUNT;
    char *left;
    size_t i;

    buf_printf(b, "%s\n", action_menu_title(menu));
    for (i = 0; i < action_count(); i++) {
        a = action_at(i);
        last = a->menu != ACTION_MENU_NONE ? a->menu : last;
        if (last == menu && a->command != NULL && !needs_screen(a)) {
            left = mem_printf("%s %s", a->command, a->arguments);
            buf_printf(b, "  %-40s %s\n", left, _(a->help));
            free(left);
        }
    }
}

static void help_all(struct buf *b, plainhelp_test *needs_screen)
{
    enum action_menu menu;

    plainhelp_overview(b);
    for (menu = ACTION_MENU_ACCOUNT; menu < ACTION_MENU_COUNT; menu++) {
        help_menu(b, menu, needs_screen);
    }
    buf_append_text(b, _("Only on the full screen:"));
    for (size_t i = 0, named = 0; i < action_count(); i++) {
        const struct action *a = action_at(i);

        if (a->command != NULL && needs_screen(a)) {
            buf_printf(b, "%s %s", named++ > 0 ? "," : "", a->command);
        }
    }
    buf_append_text(b, "\n");
}

void plainhelp_text(struct buf *b, const struct action *only,
                    plainhelp_test *needs_screen)
{
    if (only != NULL) {
        help_one(b, only);
    } else {
        help_all(b, needs_screen);
    }
}

void plainhelp_rows(struct rows *rows, const struct action *only)
{
    const struct action *a;
    struct row_field *f;
    size_t i;

    rows_init(rows, ROWS_FIELDS);
    for (i = 0; i < action_count(); i++) {
        a = action_at(i);
        if (a->command != NULL && (only == NULL || a == only)) {
            f = rows_add(rows);
            f->key = mem_strdup(a->command);
            f->value =
                mem_printf("%s %s: %s", a->command, a->arguments, _(a->help));
        }
    }
}
