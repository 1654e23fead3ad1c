/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/plain/plain.h"

#include <stdlib.h>
#include <unistd.h>

#include "msgq/event.h"
#include "tui/command/action.h"
#include "tui/command/lineparse.h"
#include "tui/command/subcommand.h"
#include "tui/form/takeover.h"
#include "tui/plain/firstuse.h"
#include "tui/plain/guide.h"
#include "tui/plain/plainlocal.h"
#include "tui/plain/plainloop.h"
#include "tui/plain/plainstatus.h"
#include "tui/plain/prose.h"
#include "tui/plain/setuplog.h"
#include "tui/setting/options.h"
#include "tui/terminal/stopsignal.h"
#include "tui/ui/argument.h"
#include "tui/ui/newcomer.h"
#include "util/buf.h"
#include "util/clock.h"
#include "util/err.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/text.h"

static void run_parsed(struct plain *p, const struct lineparse *line)
{
    if (line->action->kind == ACTION_LOCAL) {
        plainlocal_run(p, line);
    } else {
        plainloop_run(p, line);
    }
}

static void run_line(struct plain *p, const char *text)
{
    struct lineparse line;
    struct err e = {0};
    int rv = lineparse_line(text, p->group, &line, &e);

    if (rv < 0) {
        char *name = plaininput_command_name(text);

        plainloop_fail(p, name, P2P_EUSAGE, e.text);
        free(name);
        return;
    }
    if (line.action != NULL) {
        run_parsed(p, &line);
    }
    lineparse_close(&line);
}

static void begin_for_guide(void *arg, struct command *c)
{
    struct plain *p = arg;

    mem_set_string(&p->group, c->group);
    plainloop_send(p, c, NULL);
    p->begun = p->waiting;
    p->waiting = 0;
}

static char *read_for_guide(void *arg)
{
    struct plain *p = arg;
    char *line = plaininput_take_line(&p->input);

    while (line == NULL && !p->input.has_ended && !p->leaving && !p->stopped) {
        plainloop_wait_once(p);
        line = plaininput_take_line(&p->input);
    }
    return line;
}

static void run_guide(struct plain *p, const char *line)
{
    struct guide g = {plainloop_call,
                      begin_for_guide,
                      read_for_guide,
                      p,
                      p->setup->first_dir,
                      p->input_is_tty,
                      .password = p->askpass.given,
                      .share = plainloop_call_share};
    char *whole = NULL;
    struct event *failure;

    if (p->askpass.refusal != NULL) { /* the guide may make an account */
        plainloop_fail(p, NULL, P2P_EUSAGE, p->askpass.refusal);
        return;
    }
    if (p->input_is_tty && argument_begins_invitation(line)) {
        whole =
            askinvitation_read(line, p->setup->parse_invitation, p->signals);
    }
    p->status = 0;
    p->is_guided = true;
    failure = guide_run(&g, whole != NULL ? whole : line);
    mem_free_secret(whole);
    plainloop_end_questions(p);
    if (failure != NULL) {
        plainloop_print(p, NULL, failure);
    }
}

static void run_input(struct plain *p, char *line)
{
    struct err e = {0};

    if (plaininput_check_line(&p->input, line, &e) < 0) {
        plainloop_fail(p, NULL, e.code, e.text);
    } else if (p->input_is_tty && !p->setup->json && guide_knows(line)) {
        run_guide(p, line);
    } else {
        run_line(p, line);
    }
    mem_free_secret(line);
    plainloop_prompt(p);
}

/* Without a list of groups the words count as they are, if they can. */
static bool settle_group(struct plain *p, struct subcommand *s)
{
    struct err why = {0};
    struct event *e;
    bool has_failed;
    int rv = 0;

    p->is_guided = true;
    e = plainloop_call(p, command_new(COMMAND_LIST_MY_GROUPS, 0));
    has_failed =
        e->code == P2P_ECANCELED || (e->code != 0 && s->line.action == NULL);
    if (!has_failed && p->limit.phase == TIMELIMIT_RUNNING) {
        rv = subcommand_settle(s, &e->rows, plainloop_call, p, &why);
    }
    plainloop_end_questions(p);
    if (has_failed || p->limit.phase != TIMELIMIT_RUNNING) {
        plainloop_fail(p, s->action->command,
                       e->code != 0 ? e->code : P2P_ETIMEDOUT, e->text);
    } else if (p->leaving) {
        plainloop_fail(p, s->action->command, P2P_ECANCELED, _("canceled"));
    } else if (rv < 0) {
        plainloop_fail(p, s->action->command,
                       why.code == P2P_ENOENT ? why.code : P2P_EUSAGE,
                       why.text);
    }
    event_free(e);
    return p->status == 0;
}

static void guide_subcommand(struct plain *p, const struct subcommand *s)
{
    struct guide g = {plainloop_call,
                      NULL,
                      read_for_guide,
                      p,
                      NULL,
                      true,
                      p->askpass.given,
                      .may_use_dht =
                          newcomer_may_use_dht(&p->setup->options->settings),
                      .share = plainloop_call_share};
    struct event *e;

    p->is_guided = true;
    e = s->begins_profile ? guide_begin(&g, &s->line)
                          : guide_invite(&g, s->line.command);
    plainloop_end_questions(p);
    if ((e->code == 0 || e->code == P2P_EIO) &&
        s->line.command->kind == COMMAND_UPLOAD_FILE) {
        plainloop_warn_unserved(p);
    }
    plainloop_print(p, s->action->command, e);
}

/* The answer of `copies` does not show which of several groups it is about. */
static void name_group(struct plain *p, const struct subcommand *s)
{
    if (s->all_groups.count > 0 && s->action->kind == COMMAND_COPIES &&
        !p->setup->json) {
        char *safe = text_safe_string(s->line.command->group);

        plainwrite_text(&p->out, 1, mem_printf("%s:\n", safe));
        free(safe);
    }
}

/* As cp does, it goes on after a path that fails, and fails in the end. */
static void run_subcommand(struct plain *p, struct subcommand *s)
{
    int status = 0;

    if (!s->begins_profile && s->may_lack_group && !settle_group(p, s)) {
        p->subcommand = NULL;
    } else if (s->begins_profile ||
               (s->action->kind == COMMAND_INVITE && prose_columns(1) > 0)) {
        guide_subcommand(p, s);
        p->subcommand = NULL;
    }
    while (p->subcommand != NULL && !p->leaving && !p->stopped) {
        name_group(p, s);
        run_parsed(p, &s->line);
        plainloop_wait_for_answer(p);
        p->status = status = status != 0 ? status : p->status;
        if (!lineparse_next_path(&s->line) && !subcommand_next_group(s)) {
            p->subcommand = NULL;
        }
    }
    plainwrite_text(&p->out, 1, plainanswer_end(&p->sentences));
    if (p->lists_unserved) {
        plainwrite_text(
            &p->out, 1,
            prose_format(
                _("p2ptui is not running. To share again: `p2ptui %s`\n"),
                "--background"));
    }
}

static void run_command(struct plain *p, const char *text)
{
    const char *skipped = setuplog_begin(p->setup->log, text, &p->group);
    struct err e = {0};

    if (skipped != NULL) {
        plainout_add_warning(&p->warnings.words, "skipped");
        plainloop_succeed(p, skipped);
        return;
    }
    run_line(p, text);
    plainloop_wait_for_answer(p);
    if (p->waiting == 0 && p->status == 0 &&
        setuplog_commit(p->setup->log, p->group, &e) < 0) {
        plainloop_fail(p, NULL, e.code, e.text);
    }
}

static bool has_commands(const struct plain *p)
{
    return p->next_command < p->setup->command_count || p->subcommand != NULL;
}

/* An engine that ends with this run must first get through download.command. */
static void finish(struct plain *p)
{
    if (!p->runs_on && !p->setup->has_no_engine && p->setup->options != NULL &&
        *settings_value(&p->setup->options->settings,
                        SETTING_DOWNLOAD_COMMAND) != '\0') {
        struct command *c = command_new(COMMAND_WAIT, 0);

        c->options = COMMAND_OPTION_LOCAL;
        event_free(plainloop_call_aside(p, c));
    }
    plainloop_leave(p);
}

/* Start what comes next while nothing runs. */
static void advance(struct plain *p)
{
    char *line;

    while (p->waiting == 0 && !p->leaving && !p->stopped) {
        if (p->status != 0 && (has_commands(p) || !p->setup->reads_input)) {
            finish(p); /* -c stops at the first that fails */
            return;
        }
        if (p->next_command < p->setup->command_count) {
            run_command(p, p->setup->commands[p->next_command++]);
            continue;
        }
        if (p->subcommand != NULL) {
            run_subcommand(p, p->subcommand);
            continue;
        }
        if (!p->setup->reads_input) {
            if (!p->setup->serves) {
                finish(p);
            }
            return;
        }
        line = plaininput_take_line(&p->input);
        if (line == NULL) {
            if (p->input.has_ended && p->begun == 0) {
                finish(p);
            }
            return;
        }
        run_input(p, line);
    }
}

int plain_run(const struct plain_setup *setup)
{
    struct plain p = {.setup = setup, .link = setup->link};

    p.askpass.given = mem_strdup(setup->password);
    p.askpass.refusal = setup->password_refusal;
    p.askpass.new_file = setup->password_file;
    p.askpass.call = plainloop_call_aside;
    p.askpass.arg = &p;
    p.input_is_tty = setup->reads_input && isatty(0);
    if (p.input_is_tty && setup->options != NULL) {
        takeover_register(setup->options->state_dir);
    }
    p.out.status = &p.status;
    p.out.shows_steps = setup->reads_input;
    p.out.error_is_tty = isatty(2) && !setup->quiet;
    buf_init(&p.input.in, 2 * LINEPARSE_LINE_MAX);
    p.signals = stopsignal_open();
    p.is_new = setup->is_new;
    p.subcommand = setup->subcommand;
    p.sentences = (struct plainanswer){.call = plainloop_call_aside,
                                       .arg = &p,
                                       .began = clock_wall(),
                                       .is_new = setup->is_new};
    if (setup->invitation != NULL) {
        run_guide(&p, setup->invitation);
    }
    plainloop_prompt(&p);
    while (!p.stopped) {
        advance(&p);
        if (!p.stopped) {
            plainloop_wait_once(&p);
        }
    }
    if (p.waiting != 0) { /* the engine answers all that ends with us */
        plainloop_fail(&p, p.command, P2P_ECANCELED,
                       p.leaving && p.runs_on
                           ? _("the work continues in the running p2ptui")
                           : _("p2ptui was stopped"));
    } else if (!p.leaving && p.status == 0 && has_commands(&p)) {
        plainloop_fail(&p, NULL, P2P_ECANCELED, _("p2ptui was stopped"));
    }
    if (setup->has_spawned && p.runs_on &&
        !firstuse_mention_reboot(setup->options)) {
        plainloop_remark(
            &p, mem_printf("%s\n", _("p2ptui keeps running in the background; "
                                     "'p2ptui quit' ends it.")));
    }
    if (p.ends_engine && p.status == 0 && plainwrite_is_prose(&p.out, 1)) {
        plainwrite_text(&p.out, 1, plainanswer_quit(&p.sentences));
    }
    plainwrite_close(&p.out);
    close(p.signals);
    buf_close(&p.input.in);
    free(p.group);
    command_free(p.typed);
    mem_free_secret(p.askpass.given);
    plainout_clear_warnings(&p.warnings);
    free(p.to_accept);
    rows_close(&p.found);
    return p.interrupted                    ? PLAIN_INTERRUPTED
           : p.status == 0 && p.has_problem ? PLAINSTATUS_PROBLEM
                                            : p.status;
}

int plain_help(const char *word, bool json)
{
    struct plain p = {.setup = &(struct plain_setup){.json = json}};

    p.out.status = &p.status;
    plainlocal_explain(&p, word, true);
    return p.status;
}
