/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/plain/plainhelp.h"

#include <stdlib.h>
#include <string.h>

#include "msgq/event.h"
#include "tui/command/action.h"
#include "tui/command/lineparse.h"
#include "tui/command/usage.h"
#include "tui/plain/prose.h"
#include "tui/ui/argument.h"
#include "util/buf.h"
#include "util/err.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/text.h"

static const struct usage_summary ways_to_stop[] = {
    {"unfollow", N_("stop auto-download; your copy stays")},
    {"unwatch, unserve",
     N_("stop publishing changes to an item or a served directory")},
    {"unshare", N_("stop uploading it; it stays in the group's list")},
    {"forget, remove",
     N_("drop it locally: forget keeps a download, remove deletes it")},
    {"unpublish", N_("take it off the group's list; all copies stay")},
    {NULL, NULL},
};

static void add_summaries(struct buf *b, const char *title,
                          const struct usage_summary *rows)
{
    size_t width = 0;

    for (const struct usage_summary *s = rows; s->usage != NULL; s++) {
        width = strlen(s->usage) > width ? strlen(s->usage) : width;
    }
    buf_printf(b, "%s\n", title);
    for (const struct usage_summary *s = rows; s->usage != NULL; s++) {
        buf_printf(b, "    %s%s%s%*s  %s\n", prose_style(1, PROSE_COMMAND),
                   s->usage, prose_style(1, PROSE_END),
                   (int)(width - strlen(s->usage)), "", _(s->effect));
    }
    buf_append_text(b, "\n");
}

void plainhelp_overview(struct buf *b)
{
    add_summaries(b, _("Common commands, as in 'p2ptui share photos':"),
                  usage_common);
}

static const char *name_of(const struct plainhelp *h, const struct action *a,
                           char name[ACTION_NAME])
{
    return h->is_subcommand ? action_short_name(a, name) : a->command;
}

static void add_options(struct buf *b, const struct action *a)
{
    const char *title = _("Options:");
    struct argument g;

    for (size_t n = 0; argument_at(a->arguments, n, &g); n++) {
        char *left;

        if (g.name[0] != '-') {
            continue;
        }
        if (title != NULL) {
            buf_printf(b, "\n%s\n", title);
            title = NULL;
        }
        left = mem_printf(g.value_is_optional ? "%s[=%s]" : "%s %s", g.name,
                          g.value);
        buf_printf(b, "    %-17s  %s\n", left, usage_option(a, g.name));
        free(left);
    }
}

static void help_one(const struct plainhelp *h, struct buf *b,
                     const struct action *a)
{
    const char *options = strstr(a->arguments, "[--");
    char *example = usage_example(a), name[ACTION_NAME];

    action_short_name(a, name);
    if (h->is_subcommand) {
        buf_printf(b, "p2ptui %s %.*s%s\n", name,
                   (int)(options != NULL ? (size_t)(options - a->arguments)
                                         : strlen(a->arguments)),
                   a->arguments, options != NULL ? "[OPTION]..." : "");
    } else {
        buf_printf(b, "%s %s\n", a->command, a->arguments);
    }
    buf_printf(b, "    %s\n", _(a->help));
    if (a->aliases != NULL) {
        buf_printf(b, _("    also: %s\n"),
                   h->is_subcommand && strcmp(name, a->command) != 0
                       ? a->command
                       : a->aliases);
    }
    add_options(b, a);
    buf_printf(b, "\n%s\n    %s%s%s\n",
               h->needs_screen(a) ? _("Only in the TUI:") : _("Example:"),
               h->needs_screen(a) ? ":" : "p2ptui ", name, example);
    free(example);
}

static void add_heading(struct buf *b, enum action_menu menu, bool is_advanced)
{
    buf_append_text(b, prose_style(1, PROSE_BOLD));
    if (is_advanced) {
        buf_printf(b, _("%s: %s"), _("Advanced"), action_menu_title(menu));
    } else {
        buf_append_text(b, action_menu_title(menu));
    }
    buf_printf(b, "%s\n", prose_style(1, PROSE_END));
}

/* A row without a menu is listed with its partner, the row before it. */
static void help_menu(const struct plainhelp *h, struct buf *b,
                      enum action_menu menu, bool is_advanced)
{
    enum action_menu last = ACTION_MENU_ACCOUNT;
    char *left, name[ACTION_NAME];

    for (size_t i = 0, listed = 0; i < action_count(); i++) {
        const struct action *a = action_at(i);

        last = a->menu != ACTION_MENU_NONE ? a->menu : last;
        if (last != menu || a->command == NULL || h->needs_screen(a) ||
            usage_is_everyday(a) == is_advanced) {
            continue;
        }
        if (listed++ == 0) {
            add_heading(b, menu, is_advanced);
        }
        left = mem_printf("%s %s", name_of(h, a, name),
                          h->is_subcommand ? "" : a->arguments);
        buf_printf(b, "  %-*s %s\n", h->is_subcommand ? 16 : 40, left,
                   _(a->help));
        free(left);
    }
}

static void help_all(const struct plainhelp *h, struct buf *b)
{
    enum action_menu menu;

    plainhelp_overview(b);
    add_summaries(b, _("Ways to stop:"), ways_to_stop);
    for (menu = ACTION_MENU_ACCOUNT; menu < ACTION_MENU_COUNT; menu++) {
        help_menu(h, b, menu, false);
    }
    buf_append_text(b, "\n");
    for (menu = ACTION_MENU_ACCOUNT; menu < ACTION_MENU_COUNT; menu++) {
        help_menu(h, b, menu, true);
    }
    buf_append_text(b, _("Only in the TUI:"));
    for (size_t i = 0, named = 0; i < action_count(); i++) {
        const struct action *a = action_at(i);

        if (a->command != NULL && h->needs_screen(a)) {
            buf_printf(b, "%s %s", named++ > 0 ? "," : "", a->command);
        }
    }
    buf_append_text(b, "\n");
}

/* {"login": "login USER [PASSWORD]: log in", ...}, with the commands of the
 * screen. */
static void add_rows(struct rows *rows, const struct action *only)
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

struct event *plainhelp_run(const struct plainhelp *h, const char *word,
                            struct buf *b)
{
    const struct action *a = word != NULL ? action_find_command(word) : NULL;
    struct event *e = event_new(EVENT_REPLY);

    if (word != NULL && a == NULL && !text_equal(word, "all")) {
        struct err why = {0};

        e->code = lineparse_unknown(word, h->is_subcommand, &why);
        e->text = mem_strdup(why.text);
    } else if (h->json) {
        add_rows(&e->rows, a);
    } else if (a != NULL) {
        help_one(h, b, a);
    } else if (word != NULL || !h->is_subcommand) {
        help_all(h, b);
    } else {
        plainhelp_overview(b);
        buf_append_text(
            b,
            _("If you are in only one group, you may leave GROUP out.\n"
              "    p2ptui COMMAND --help   its options and an example\n"
              "    p2ptui help all         all commands\n"
              "    p2ptui                  the TUI (full-screen interface)\n"));
    }
    return e;
}
