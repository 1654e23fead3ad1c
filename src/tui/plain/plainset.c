/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/plain/plainset.h"

#include <stddef.h>

#include "msgq/event.h"
#include "msgq/link.h"
#include "tui/command/action.h"
#include "tui/command/lineparse.h"
#include "tui/command/subcommand.h"
#include "tui/plain/plainout.h"
#include "tui/setting/launch.h"
#include "tui/setting/options.h"
#include "tui/setting/setting_store.h"
#include "tui/ui/argument.h"
#include "util/err.h"
#include "util/intl.h"
#include "util/mem.h"

static bool needs_no_settings(const struct action *a, bool has_value)
{
    return a == action_find("help.commands") ||
           a == action_find("screen.quit_all") ||
           a == action_find("setting.unset") ||
           (a == action_find("setting.set") && has_value);
}

bool plainset_needs_no_settings(const struct options *o,
                                const struct subcommand *s)
{
    bool needs_none =
        o->mode == OPTIONS_COMMANDS &&
        (s->count == 0 || needs_no_settings(s->action, s->count > 2));

    for (size_t i = 0; i < o->command_count && needs_none; i++) {
        struct lineparse line;

        if (lineparse_line(o->commands[i], NULL, &line, &(struct err){0}) !=
            0) {
            return false;
        }
        needs_none = line.action != NULL &&
                     needs_no_settings(line.action, line.command->text != NULL);
        lineparse_close(&line);
    }
    return needs_none || o->mode == OPTIONS_HELP || o->mode == OPTIONS_VERSION;
}

static void change(struct options *o, struct link *link, enum setting_id id,
                   const char *value, struct event *answer)
{
    struct err e = {0};
    struct command *c;

    answer->code = setting_store(&o->settings, id, value, &e);
    answer->text = answer->code < 0 ? mem_strdup(e.text) : NULL;
    c = answer->code != P2P_EUSAGE ? launch_change(&o->settings, id) : NULL;
    if (c != NULL) {
        c->request = link_next_request(link);
        if (!link_send(link, c)) {
            command_free(c);
        }
    }
}

struct event *plainset_run(struct options *o, struct link *link,
                           const struct lineparse *line, struct buf *out)
{
    const char *arguments = line->action->arguments;
    const char *key = argument_has(arguments, "THEME")
                          ? setting_at(SETTING_THEME)->key
                          : line->command->name;
    enum setting_id id = key == NULL ? SETTING_COUNT : setting_find(key);
    struct event *answer = event_new(EVENT_REPLY);

    if (key != NULL && id == SETTING_COUNT) {
        answer->code = P2P_EUSAGE;
        answer->text =
            mem_strdup(_("there is no such setting; 'set' shows all"));
    } else if (line->command->text != NULL ||
               !argument_has(arguments, "VALUE")) {
        change(o, link, id, line->command->text, answer);
    } else if (o->json) {
        plainout_add_settings(answer, &o->settings, id);
    } else if (id == SETTING_COUNT) {
        settings_print(&o->settings, out);
    } else {
        settings_print_one(&o->settings, id, out);
    }
    return answer;
}

struct event *plainset_autostart(const struct options *o, const char *word)
{
    struct event *answer = event_new(EVENT_REPLY);
    struct err said = {0};
    int rv = launch_at_boot(o, word, &said);
    struct row_field *f;

    if (rv < 0) {
        answer->code = rv;
        answer->text = mem_strdup(said.text);
        return answer;
    }
    rows_init(&answer->rows, ROWS_FIELDS);
    f = rows_add(&answer->rows);
    f->key = mem_strdup("autostart");
    f->label = mem_strdup(_("Start with computer"));
    f->value = mem_strdup(rv != 0 ? "on" : "off");
    return answer;
}

struct event *plainset_version(void)
{
    struct event *e = event_new(EVENT_REPLY);
    struct row_field *f;

    rows_init(&e->rows, ROWS_FIELDS);
    f = rows_add(&e->rows);
    f->key = mem_strdup("version");
    f->label = mem_strdup(PACKAGE_NAME);
    f->value = mem_strdup(PACKAGE_VERSION);
    return e;
}
