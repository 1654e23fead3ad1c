/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/plain/plainlocal.h"

#include <stdlib.h>
#include <string.h>

#include "msgq/command.h"
#include "msgq/event.h"
#include "tui/command/action.h"
#include "tui/command/lineparse.h"
#include "tui/plain/guide.h"
#include "tui/plain/plainhelp.h"
#include "tui/plain/plainloop.h"
#include "tui/plain/plainset.h"
#include "tui/plain/prose.h"
#include "tui/setting/options.h"
#include "tui/setting/setting_store.h"
#include "tui/setting/trash_days.h"
#include "util/buf.h"
#include "util/err.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/text.h"

static bool needs_screen(const struct action *a);

void plainlocal_explain(struct plain *p, const char *word, bool is_subcommand)
{
    struct plainhelp h = {needs_screen, is_subcommand, p->setup->json};
    struct buf b;

    buf_init(&b, PLAIN_OUTPUT_MAX);
    plainloop_print(p, "help", plainhelp_run(&h, word, &b));
    plainwrite_buf(&p->out, 1, &b);
}

static void do_help(struct plain *p, const struct lineparse *line)
{
    plainlocal_explain(p, line->command->text, line->is_literal);
}

/* accept_all asks for the list first and then accepts one by one. */
static void accept_all(struct plain *p, const struct lineparse *line)
{
    const char *group = line->command->group;
    struct command *c = command_new(COMMAND_LIST_REQUESTS, 0);

    c->group = mem_strdup(group);
    mem_set_string(&p->to_accept, group);
    plainloop_send(p, c, "accept_all");
}

static void do_version(struct plain *p, const struct lineparse *line)
{
    plainloop_print(p, line->action->command, plainset_version());
}

/* Takes `text`, which may be NULL. */
static void warn(struct plain *p, const char *kind, char *text)
{
    struct event *e = event_notice(NOTICE_WARNING);

    e->text = text;
    if (e->text != NULL) {
        e->warning = mem_strdup(kind);
        plainout_take_warning(&p->warnings, e);
        if (!p->setup->quiet) {
            plainwrite_notice(&p->out, e, false);
        }
    }
    event_free(e);
}

/* Ask before download.trash-days deletes files. Returns false if the command
 * has failed or was canceled. */
static bool check_trash(struct plain *p, const struct lineparse *line)
{
    const char *value = line->command->text;
    struct event *trash =
        plainloop_call_aside(p, command_new(COMMAND_TRASH, 0));
    struct err e = {0};
    char *question;

    if (trash->code != 0) {
        plainloop_print(p, line->action->command, trash);
        return false;
    }
    question = trash_days_question(&trash->rows, value);
    if (question != NULL) {
        char *prompt = prose_format(_("%s [y/N]: "), question);

        if (askpass_consent(prompt, false, &e) < 0) {
            plainloop_fail(p, line->action->command, e.code, e.text);
        }
        free(prompt);
    }
    free(question);
    event_free(trash);
    return e.code == 0;
}

static void say_saved(struct plain *p, enum setting_id id)
{
    const char *value = settings_value(&p->setup->options->settings, id);
    const char *effect =
        setting_at(id)->live
            ? _("It applies now.")
            : _("It applies after a restart: p2ptui quit; p2ptui --background");

    if (id == SETTING_TRASH_DAYS && text_equal(value, "0")) {
        effect =
            _("From now on the trash keeps only what may exist nowhere else.");
    }
    plainwrite_text(&p->out, 1,
                    prose_format(_("{Saved} %s = \"%s\". %s\n"),
                                 setting_at(id)->key, value, effect));
}

static void do_set(struct plain *p, const struct lineparse *line)
{
    const struct command *c = line->command;
    const bool confirms =
        plainloop_is_interactive(p) && c->name != NULL &&
        (c->text != NULL || line->action == action_find("setting.unset"));
    const enum setting_id id =
        c->name != NULL ? setting_find(c->name) : SETTING_COUNT;
    struct event *answer;
    struct buf b;

    if (id == SETTING_TRASH_DAYS && confirms && !p->setup->has_no_engine &&
        !check_trash(p, line)) {
        return;
    }
    buf_init(&b, PLAIN_OUTPUT_MAX);
    answer = plainset_run(p->setup->options, p->link, line, &b);
    if (answer->code == 0 && c->name != NULL && c->text != NULL) {
        warn(p, "no_program",
             setting_store_warning(&p->setup->options->settings, id));
    }
    plainloop_print(p, line->action->command, answer);
    plainwrite_buf(&p->out, 1, &b);
    if (confirms && p->status == 0 && plainwrite_is_prose(&p->out, 1)) {
        say_saved(p, id);
    }
}

static void do_autostart(struct plain *p, const struct lineparse *line)
{
    struct event *e =
        plainset_autostart(p->setup->options, line->command->text);
    const bool is_off =
        e->code == 0 && text_equal(rows_value(&e->rows, "autostart"), "off");

    plainloop_print(p, line->action->command, e);
    if (is_off && line->command->text == NULL &&
        plainwrite_is_prose(&p->out, 1)) {
        plainwrite_text(
            &p->out, 1,
            mem_printf("%s\n", _("To change that: p2ptui autostart on")));
    }
}

static void do_quit(struct plain *p, const struct lineparse *line)
{
    plainloop_succeed(p, line->action->command);
    p->ends_engine = line->action == action_find("screen.quit_all");
    plainloop_leave(p);
}

static void do_use(struct plain *p, const struct lineparse *line)
{
    mem_set_string(&p->group, line->command->group);
    if (line->is_literal && !p->setup->reads_input && !p->setup->quiet) {
        plainwrite_text(
            &p->out, 2,
            mem_printf("%s\n", _("The choice ends with this run. In a shell, "
                                 "name the group in each command.")));
    }
    plainloop_succeed(p, line->action->command);
}

static void replace_account(struct plain *p, const struct lineparse *line)
{
    struct guide g = {.call = plainloop_call, .arg = p};
    struct event *e;

    p->is_guided = true;
    e = guide_replace_account(&g, &p->askpass, line->command->user);
    plainloop_end_questions(p);
    plainloop_print(p, line->action->command, e);
}

typedef void local_fn(struct plain *p, const struct lineparse *line);

/* What the screen does itself can be done here too, where it makes sense. */
static local_fn *find_local(const struct action *a)
{
    static const struct {
        const char *id;
        local_fn *run;
    } locals[] = {
        {"screen.quit", do_quit},
        {"screen.quit_all", do_quit},
        {"account.autostart", do_autostart},
        {"help.commands", do_help},
        {"group.use", do_use},
        {"help.version", do_version},
        {"setting.set", do_set},
        {"setting.unset", do_set},
        {"setting.theme", do_set},
        {"group.accept_all", accept_all},
        {"account.replace", replace_account},
    };
    size_t i;

    for (i = 0; i < sizeof locals / sizeof locals[0]; i++) {
        if (strcmp(locals[i].id, a->id) == 0) {
            return locals[i].run;
        }
    }
    return NULL;
}

static bool needs_screen(const struct action *a)
{
    return a->kind == ACTION_LOCAL && find_local(a) == NULL;
}

void plainlocal_run(struct plain *p, const struct lineparse *line)
{
    local_fn *run = find_local(line->action);

    p->status = 0;
    if (run != NULL) {
        run(p, line);
        return;
    }
    plainloop_fail(p, line->action->command, P2P_EUSAGE,
                   _("this command needs the TUI"));
}
