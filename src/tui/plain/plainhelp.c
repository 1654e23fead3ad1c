/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/plain/plainhelp.h"

#include <stdlib.h>

#include "tui/command/action.h"
#include "util/buf.h"
#include "util/intl.h"
#include "util/mem.h"

static void help_one(struct buf *b, const struct action *a)
{
    buf_printf(b, "%s %s\n    %s\n", a->command, a->arguments, _(a->help));
    if (a->aliases != NULL) {
        buf_printf(b, _("    also: %s\n"), a->aliases);
    }
}

static void help_menu(struct buf *b, enum action_menu menu)
{
    const struct action *a;
    char *left;
    size_t i;

    buf_printf(b, "%s\n",
               menu == ACTION_MENU_NONE ? _("Also") : action_menu_title(menu));
    for (i = 0; i < action_count(); i++) {
        a = action_at(i);
        if (a->menu == menu && a->command != NULL) {
            left = mem_printf("%s %s", a->command, a->arguments);
            buf_printf(b, "  %-40s %s\n", left, _(a->help));
            free(left);
        }
    }
}

static void help_all(struct buf *b)
{
    enum action_menu menu;

    for (menu = ACTION_MENU_ACCOUNT; menu < ACTION_MENU_COUNT; menu++) {
        help_menu(b, menu);
    }
    help_menu(b, ACTION_MENU_NONE);
}

void plainhelp_text(struct buf *b, const struct action *only)
{
    if (only != NULL) {
        help_one(b, only);
    } else {
        help_all(b);
    }
}
