/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/plain/plainloop.h"

#include <errno.h>
#include <poll.h>
#include <signal.h>
#include <stdlib.h>
#include <unistd.h>

#include "msgq/event.h"
#include "msgq/link.h"
#include "msgq/status.h"
#include "tui/command/action.h"
#include "tui/command/lineparse.h"
#include "tui/command/subcommand.h"
#include "tui/plain/friendline.h"
#include "tui/plain/guide.h"
#include "tui/plain/namesakes.h"
#include "tui/plain/plainstatus.h"
#include "tui/plain/prose.h"
#include "tui/plain/subcommand_retry.h"
#include "tui/setting/launch.h"
#include "tui/setting/options.h"
#include "tui/terminal/stopsignal.h"
#include "tui/ui/opener.h"
#include "util/buf.h"
#include "util/clock.h"
#include "util/err.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/text.h"

/* A share of the guide, which sends other commands while it runs. */
struct plain_share {
    uint64_t request;
    char *name; /* of the item, once hashing has begun */
    struct event *answer;
};

/* ---- Output ------------------------------------------------------------ */

/* Takes the text. */
static void say(struct plain *p, int fd, char *text)
{
    plainwrite_text(&p->out, fd, text);
}

void plainloop_prompt(struct plain *p)
{
    if (p->input_is_tty && p->waiting == 0 && !p->leaving &&
        p->setup->reads_input) {
        say(p, 1, plaininput_prompt(p->is_new, p->group));
    }
}

static void show_titles(struct rows *groups)
{
    for (size_t i = 0; i < groups->count; i++) {
        struct row_group *g = &groups->groups[i];

        if (g->title != NULL) {
            mem_set_string(&g->name, g->title);
        }
    }
}

/* A script gets "no" in this field of `host`. */
static void explain_password_field(struct rows *r)
{
    for (size_t i = 0; r->kind == ROWS_FIELDS && i < r->count; i++) {
        if (text_equal(r->fields[i].key, "password_here")) {
            mem_set_string(
                &r->fields[i].value,
                _("comes to this tracker when you move a group here"));
        }
    }
}

/* The TUI offers such a tracker on its first page. */
static void name_local_tracker(const struct plain *p, struct event *e)
{
    const char *address;

    if (e->code != P2P_ENOTRACKER || !p->is_new || e->text == NULL ||
        strstr(e->text, "--tracker HOST:PORT") == NULL) {
        return;
    }
    address = p->setup->find_local_tracker();
    if (address != NULL) {
        free(e->text);
        e->text = mem_printf(_("no tracker is known; to use the one on this "
                               "computer, add --tracker %s"),
                             address);
    }
}

/* An interactive list says "sharing" only of what is shared: not during a
 * pause, and not of an engine that exits with the subcommand. Returns whether
 * the latter stops any item. */
static bool mark_unserved(struct plain *p, struct rows *r)
{
    const enum command_kind kind = p->typed->kind;
    const bool exits = p->setup->owns_engine && !p->setup->serves;
    bool has_any = false;

    if (p->setup->quiet || !plainwrite_is_prose(&p->out, 1) || !isatty(0) ||
        (kind != COMMAND_LIST && kind != COMMAND_SHOW_DOWNLOADS &&
         r->kind != ROWS_FILES && r->kind != ROWS_CONTENTS)) {
        return false;
    }
    if (!exits) { /* for the engine's warning of paused uploads */
        event_free(answer_ask(&p->sentences, COMMAND_LIMITS, p->typed->group));
    }
    for (size_t i = 0; i < r->count; i++) {
        enum transfer_state *state = r->kind == ROWS_TRANSFERS
                                         ? &r->transfers[i].state
                                         : &r->files[i].state;

        if (*state == TRANSFER_SHARING && (exits || p->sentences.is_paused)) {
            *state = exits ? TRANSFER_STOPPED : TRANSFER_PAUSED;
            has_any = exits;
        }
    }
    return has_any;
}

/* Returns whether it was said in sentences. */
static bool print_event(struct plain *p, const char *name, struct event *e)
{
    bool is_worded = false;
    struct buf b;

    if (text_equal(name, "open")) {
        opener_run(e);
    }
    name_local_tracker(p, e);
    if (e->code == P2P_EAUTH && p->askpass.refusal != NULL) {
        free(e->text);
        e->text =
            mem_printf("%s; %s", _(err_text(e->code)), p->askpass.refusal);
    } else {
        plainout_add_hint(e);
    }
    if (e->code != 0 && plainwrite_is_prose(&p->out, 2)) {
        plainanswer_failure(
            &p->sentences, name,
            p->subcommand != NULL ? p->subcommand->line.command : NULL, e);
    }
    if (e->code == 0 && p->typed != NULL && plainwrite_is_prose(&p->out, 1) &&
        !p->setup->has_no_engine &&
        (p->typed->kind == COMMAND_STATUS ||
         p->typed->kind == COMMAND_MOVE_GROUP)) {
        namesakes_show_titles_in(
            &(struct friendline){p->sentences.call, p->sentences.arg},
            &e->text);
    }
    buf_init(&b, PLAIN_OUTPUT_MAX);
    plainwrite_clear(&p->out);
    if (e->code == 0 || p->setup->json) {
        plainwrite_release(&p->out);
    }
    if (p->setup->json) {
        plainout_json(&b, name, e, &p->warnings);
        plainout_clear_warnings(&p->warnings);
    } else if (e->code != 0) {
        plainwrite_error(&p->out, e->code, e->text);
        if (e->rows.kind == ROWS_COPIES) { /* those that are known */
            plainout_table(&b, &e->rows);
        }
    } else if (p->typed != NULL && plainwrite_is_prose(&p->out, 1) &&
               plainanswer_success(&p->sentences, p->typed, e, &b)) {
        is_worded = true;
    } else if (e->rows.kind == ROWS_STATUS) {
        plainstatus_print(&b, e);
    } else {
        if (e->rows.kind == ROWS_GROUPS && prose_columns(1) > 0) {
            show_titles(&e->rows);
        } else if (p->typed != NULL && plainwrite_is_prose(&p->out, 1) &&
                   !p->setup->has_no_engine) {
            namesakes_show_titles(
                &(struct friendline){p->sentences.call, p->sentences.arg},
                &e->rows);
        }
        if (prose_columns(1) > 0) {
            explain_password_field(&e->rows);
        }
        plainout_table(&b, &e->rows);
        /* What became of it is not for scripts. */
        if (e->text != NULL && e->text[0] != '\0' && !p->setup->quiet) {
            say(p, 2, prose_format("%s\n", e->text));
        }
    }
    p->status = plainout_status(e->code);
    plainwrite_buf(&p->out, 1, &b);
    return is_worded;
}

void plainloop_print(struct plain *p, const char *name, struct event *e)
{
    print_event(p, name, e);
    event_free(e);
}

/* A failure of --metrics would keep a cron line from renaming its file. */
static void print_status(struct plain *p, const struct command *c,
                         struct event *e)
{
    struct buf b;

    if (e->rows.kind == ROWS_STATUS) {
        plainstatus_add_unknown_keys(p->setup->options, &e->rows);
    }
    if ((c->options & COMMAND_OPTION_ALIVE) != 0) {
        plainstatus_keep_alive(e);
    }
    if ((c->options & COMMAND_OPTION_METRICS) == 0) {
        p->has_problem =
            !p->setup->reads_input && status_count_problems(&e->rows) > 0;
        print_event(p, p->command, e);
        return;
    }
    p->status = 0;
    buf_init(&b, PLAIN_OUTPUT_MAX);
    plainstatus_print_metrics(&b, e);
    plainwrite_buf(&p->out, 1, &b);
}

void plainloop_fail(struct plain *p, const char *name, int code,
                    const char *text)
{
    struct event *e = event_new(EVENT_REPLY);

    e->code = code;
    e->text = mem_strdup(text);
    plainloop_print(p, name, e);
}

void plainloop_succeed(struct plain *p, const char *name)
{
    if (p->setup->json) {
        plainloop_print(p, name, event_new(EVENT_REPLY));
    }
}

/* ---- Commands of the engine -------------------------------------------- */

void plainloop_leave(struct plain *p)
{
    struct command *c;

    if (p->leaving || p->setup->has_no_engine) {
        p->leaving = true;
        p->stopped |= p->setup->has_no_engine;
        return;
    }
    p->leaving = true;
    c = command_new(COMMAND_QUIT, link_next_request(p->link));
    c->number = p->ends_engine ? 0 : COMMAND_ONLY_ME;
    if (!link_send(p->link, c)) {
        command_free(c);
        p->stopped = true; /* the queue is full: the engine does not listen */
    } else if (p->limit.phase == TIMELIMIT_UNANSWERED && p->runs_on) {
        p->stopped = true;
    }
}

static void use_group(struct plain *p, const char *group)
{
    mem_set_string(&p->group, group);
}

/* For an interactive `ls`, a running engine need not wait for a tracker that it
 * knows to be offline. */
static bool lists_by_hand(const struct plain *p, const struct command *c)
{
    return (c->kind == COMMAND_LIST_FILES ||
            c->kind == COMMAND_LIST_MY_GROUPS) &&
           p->subcommand != NULL &&
           p->subcommand->action->kind == COMMAND_LIST_FILES &&
           !p->setup->owns_engine && !p->setup->quiet &&
           plainwrite_is_prose(&p->out, 1) && isatty(0);
}

void plainloop_send(struct plain *p, struct command *c, const char *name)
{
    uint64_t request = link_next_request(p->link);

    c->request = request;
    if (lists_by_hand(p, c)) {
        c->options |= COMMAND_OPTION_BY_HAND;
    }
    p->sent = c->kind;
    plainlive_begin(&p->out.live, c);
    if (!link_send(p->link, c)) {
        command_free(c);
        plainloop_fail(p, name, P2P_EBUSY, _("too many commands at once"));
        return;
    }
    p->waiting = request; /* the command itself is the engine's now */
    p->command = name;
    p->out.shown_percent = -1;
    p->limit = timelimit_start(p->setup->timeout_s, clock_now_ms());
}

/* Send the typed command with the passwords that it lacks. */
static void send_with_password(struct plain *p, const char *made_up)
{
    struct err e = {0};
    int rv = 0;

    if (made_up == NULL && askpass_wants_made_up(&p->askpass, p->typed)) {
        plainloop_send(p, command_new(COMMAND_MAKE_PASSWORD, 0), p->command);
        return;
    }
    plainwrite_clear(&p->out);
    p->askpass.explains = p->was_refused;
    if (p->was_refused && prose_columns(1) > 0 && tcgetpgrp(0) == getpgrp()) {
        rv = askpass_offer_stored(&p->askpass, p->typed, &e);
    }
    if (rv == 0) {
        rv = askpass_fill(&p->askpass, p->typed, made_up, &e);
    }
    if (rv < 0) {
        plainloop_end_questions(p);
        plainloop_fail(p, p->command,
                       rv == P2P_EUSAGE && p->was_refused ? P2P_EPASSWORD : rv,
                       e.text);
    } else {
        plainloop_send(p, command_copy(p->typed), p->command);
    }
}

/* A person is not asked for a password that no tracker could check. */
static bool logs_in_nowhere(struct plain *p, const struct lineparse *line)
{
    struct event *e;
    bool has_none;

    if (!p->is_new || line->command->kind != COMMAND_LOGIN ||
        command_has(line->command, COMMAND_OPTION_WORDS_ONLY) ||
        !plainwrite_is_prose(&p->out, 1) || p->setup->has_no_engine) {
        return false;
    }
    e = plainloop_call_aside(p, command_new(COMMAND_TRACKERS, 0));
    has_none =
        e->code == P2P_ENOTRACKER || (e->code == 0 && e->rows.count == 0);
    event_free(e);
    return has_none;
}

/* These agree to the DHT, or ask first, only when a person types them. */
static bool is_about_hosting(const struct command *c)
{
    return c->kind == COMMAND_HOST_START || c->kind == COMMAND_HOST_FOR ||
           c->kind == COMMAND_HOST_RENAME;
}

bool plainloop_is_interactive(const struct plain *p)
{
    return prose_columns(1) > 0 && isatty(0) && !p->setup->quiet;
}

static void run_remote(struct plain *p, const struct lineparse *line)
{
    p->typed = command_copy(line->command);
    p->command = line->action->command;
    p->is_typed_in_shell = line->is_literal;
    p->was_refused = false;
    if (plainwrite_is_prose(&p->out, 1) && !p->setup->has_no_engine) {
        plainanswer_prepare(&p->sentences, p->typed);
    }
    if (p->typed->kind == COMMAND_SEARCH && prose_columns(1) > 0) {
        p->typed->options |= COMMAND_OPTION_ALL;
    }
    if ((is_about_hosting(p->typed) && prose_columns(1) > 0 && isatty(0)) ||
        ((p->typed->kind == COMMAND_DOWNLOAD_FILE ||
          p->typed->kind == COMMAND_SEARCH) &&
         plainloop_is_interactive(p))) {
        p->typed->options |= COMMAND_OPTION_BY_HAND;
    }
    if (p->setup->has_no_engine) {
        struct event *e = plainstatus_recall(p->setup->options, p->typed);

        print_status(p, p->typed, e);
        event_free(e);
    } else if (logs_in_nowhere(p, line)) {
        plainloop_fail(
            p, p->command, P2P_ENOTRACKER,
            _("no tracker is known; name one with --tracker HOST:PORT"));
    } else if (p->leaving) { /* a signal came while the answer was prepared */
        plainloop_fail(p, p->command, P2P_ECANCELED, _("canceled"));
    } else if (lineparse_missing_secret(line) != 0) {
        send_with_password(p, NULL);
    } else {
        plainloop_send(p, command_copy(p->typed), p->command);
    }
}

/* It is not kept longer than it runs: it may hold a password. */
static void forget_typed(struct plain *p)
{
    if (p->waiting == 0) {
        command_free(p->typed);
        p->typed = NULL;
    }
}

void plainloop_run(struct plain *p, const struct lineparse *line)
{
    run_remote(p, line);
    forget_typed(p);
}

/* ---- Events ------------------------------------------------------------ */

/* False when the answer is the last word on the typed command. */
static bool go_on_with_password(struct plain *p, const struct event *e)
{
    const char *made_up = rows_value(&e->rows, "password");

    if (p->sent == COMMAND_MAKE_PASSWORD && made_up != NULL) {
        if (p->leaving) {
            plainloop_fail(p, p->command, P2P_ECANCELED,
                           _("p2ptui was stopped"));
        } else {
            send_with_password(p, made_up);
        }
        return true;
    }
    if (e->code != P2P_EPASSWORD || p->typed == NULL ||
        p->typed->secret != NULL || p->leaving) {
        return false;
    }
    p->was_refused = true;
    send_with_password(p, NULL);
    return true;
}

/* False unless the answer is the question of 'host rename'. */
static bool ask_to_rename(struct plain *p, const struct event *e)
{
    struct err why = {0};
    char *question;

    if (p->typed == NULL || p->typed->kind != COMMAND_HOST_RENAME ||
        rows_value(&e->rows, "question") == NULL) {
        return false;
    }
    question = prose_format("%s\n%s [y/N] ", rows_value(&e->rows, "cuts_off"),
                            rows_value(&e->rows, "question"));
    if (p->leaving) {
        plainloop_fail(p, p->command, P2P_ECANCELED, _("canceled"));
    } else if (askpass_consent(question, false, &why) < 0) {
        plainloop_fail(p, p->command, why.code, why.text);
    } else {
        p->typed->number = 1;
        plainloop_send(p, command_copy(p->typed), p->command);
    }
    free(question);
    return true;
}

/* Returns true if the user wants the refused path shared although it is
 * private, and the command has been sent again. */
static bool ask_about_private(struct plain *p, struct event *e)
{
    const char *cause = rows_value(&e->rows, "private");
    const bool has_person =
        plainloop_is_interactive(p) && tcgetpgrp(0) == getpgrp();
    char *question;
    int rv;

    if (cause == NULL || p->typed == NULL || p->leaving || !has_person) {
        return false;
    }
    question = prose_format("%s\n%s [y/N] ", cause, _("Share it anyway?"));
    rv = askpass_consent(question, false, NULL);
    free(question);
    if (rv < 0) {
        mem_set_string(&e->text, _("nothing was shared"));
        return false;
    }
    p->typed->options |= COMMAND_OPTION_FORCE;
    plainloop_send(p, command_copy(p->typed), p->command);
    return true;
}

void plainloop_remark(struct plain *p, char *text)
{
    if (!p->setup->quiet) {
        say(p, 2, text);
    } else {
        free(text);
    }
}

/* --plain and --headless are still running when it is read. */
void plainloop_warn_unserved(struct plain *p)
{
    if (!p->runs_on && !p->setup->reads_input && !p->setup->serves) {
        plainout_add_warning(&p->warnings.words, "not_running");
        if (!p->has_warned) {
            plainloop_remark(p, plainout_unserved());
        }
        p->has_warned = true;
    }
}

static void finish(struct plain *p, struct event *e)
{
    const struct command *c = p->typed;
    bool is_worded;

    if (c != NULL && e->rows.kind == ROWS_STATUS) {
        print_status(p, c, e);
        return;
    }
    if (e->code == 0 && c != NULL) {
        p->lists_unserved |= mark_unserved(p, &e->rows);
        askpass_done(&p->askpass, c, &e->rows);
        if (c->kind == COMMAND_JOIN) {
            use_group(p, rows_value(&e->rows, "group"));
        } else if (c->kind == COMMAND_INVITE || c->kind == COMMAND_LINK) {
            plainloop_remark(
                p, plainout_reach(&e->rows, p->runs_on, &p->warnings.words));
        } else if (c->kind == COMMAND_CREATE_GROUP ||
                   c->kind == COMMAND_LIST_FILES) {
            use_group(p, c->group);
        } else if (c->kind == COMMAND_UPLOAD_FILE || c->kind == COMMAND_SERVE ||
                   (c->kind == COMMAND_REVERT &&
                    command_has(c, COMMAND_OPTION_WATCH))) {
            plainloop_warn_unserved(p);
        }
    }
    is_worded = print_event(p, p->command, e);
    if (e->code != 0 || c == NULL || p->setup->json) {
        return;
    }
    if (c->with_code) {
        const char *key = c->kind == COMMAND_LINK ? "url" : "line";

        say(p, 1, plainout_code(rows_value(&e->rows, key), isatty(1)));
    }
    if (!is_worded) {
        plainloop_remark(
            p,
            plainout_remark(c, &e->rows, !p->setup->reads_input && isatty(2)));
    }
}

/* Returns true if the refused subcommand runs again, in another reading. */
static bool reread(struct plain *p, struct event *e)
{
    if (e->code == 0 || !p->is_typed_in_shell || p->subcommand == NULL ||
        p->leaving ||
        !subcommand_retry_refused(p->subcommand, e, &p->out,
                                  p->setup->options->download_dir,
                                  p->signals)) {
        return false;
    }
    forget_typed(p);
    run_remote(p, &p->subcommand->line);
    return true;
}

static void on_signal(struct plain *p, bool is_in_command);

/* A person reads the results of a search as they come. A table or JSON needs
 * all of them. */
static void on_found(struct plain *p, struct event *e)
{
    struct buf b;

    if (!plainwrite_is_prose(&p->out, 1)) {
        rows_move(&p->found, &e->rows);
        return;
    }
    /* The engine is faster than a terminal, so many more parts may wait. */
    on_signal(p, true);
    if (p->interrupted) {
        p->waiting = 0;
        plainloop_fail(p, p->command, P2P_ECANCELED, _("canceled"));
        forget_typed(p);
        return;
    }
    plainwrite_clear(&p->out);
    buf_init(&b, PLAIN_OUTPUT_MAX);
    plainanswer_found(&p->sentences, &e->rows, &b);
    plainwrite_buf(&p->out, 1, &b);
}

static void on_reply(struct plain *p, struct event *e)
{
    if (e->request != p->waiting || p->waiting == 0) {
        return;
    }
    p->waiting = 0;
    plainwrite_clear(&p->out); /* a question may follow a step */
    if (p->found.count > 0 && e->rows.kind == ROWS_FOUND) {
        rows_move(&p->found, &e->rows);
        rows_move(&e->rows, &p->found);
    }
    rows_close(&p->found);
    if (p->to_accept != NULL) {
        struct command *next = guide_accept_next(p->to_accept, e);

        if (next != NULL) {
            plainloop_send(p, next, "accept_all");
            return;
        }
        mem_set_string(&p->to_accept, NULL);
        rows_close(&e->rows);
        rows_init(&e->rows, ROWS_NONE);
    }
    if (!go_on_with_password(p, e) && !ask_to_rename(p, e) &&
        !ask_about_private(p, e) && !reread(p, e)) {
        finish(p, e);
    }
    forget_typed(p);
    plainloop_prompt(p);
}

static bool is_joining(const struct plain *p)
{
    const struct action *a =
        p->subcommand != NULL ? p->subcommand->action : NULL;

    return a != NULL &&
           (a->kind == COMMAND_JOIN || a->kind == COMMAND_JOIN_GROUP);
}

static void on_notice(struct plain *p, const struct event *e)
{
    const bool is_brief = !p->setup->reads_input && !p->setup->serves;

    plainout_take_warning(&p->warnings, e);
    p->sentences.is_paused |= text_equal(e->warning, "paused");
    if (!p->setup->quiet && rows_value(&e->rows, "step") != NULL) {
        plainwrite_step(&p->out, e->text);
        return;
    }
    if (rows_value(&e->rows, "disclosure") != NULL) { /* also when quiet */
        plainwrite_disclosure(&p->out, e);
        return;
    }
    if ((p->setup->quiet && !text_equal(e->warning, "inherited_patterns")) ||
        ((p->is_guided || is_brief) && e->level < NOTICE_WARNING)) {
        return; /* -c prints answers; only trouble is said besides */
    }
    if (p->is_guided && text_equal(e->warning, "old_list") &&
        plainwrite_is_prose(&p->out, 2)) {
        return; /* the user has not asked for that list */
    }
    if (is_joining(p) && text_equal(e->warning, "one_owner") &&
        plainwrite_is_prose(&p->out, 2)) {
        return; /* it is about another group */
    }
    if (p->typed != NULL && p->typed->kind == COMMAND_UPLOAD_FILE &&
        rows_value(&e->rows, "in_answer") != NULL &&
        plainwrite_is_prose(&p->out, 1)) {
        return;
    }
    plainwrite_notice(&p->out, e, is_brief);
}

static void on_session(struct plain *p, const struct event_session *s)
{
    if (p->is_calling && s->connected) {
        plainwrite_clear(&p->out);
    }
    p->is_calling = s->logged_in && s->tracker != NULL && !s->connected &&
                    s->problem == NULL;
    p->runs_on = s->runs_on;
    p->sentences.was_running |= s->runs_on;
    p->sentences.hosts |= s->hosts;
}

static void on_event(struct plain *p, struct event *e)
{
    p->is_new = p->is_new && !e->session.logged_in;
    if (e->kind == EVENT_REPLY && e->code == P2P_ECANCELED) {
        timelimit_explain(e->request == p->waiting ? &p->limit : NULL, p->sent,
                          p->runs_on, e);
    }
    if (p->share != NULL && e->request == p->share->request) {
        if (e->kind == EVENT_REPLY) {
            p->waiting = p->waiting == e->request ? 0 : p->waiting;
            p->share->answer = e;
            return;
        }
        if (e->kind == EVENT_PROGRESS && p->share->name == NULL) {
            p->share->name = mem_strdup(e->name);
        }
    }
    if (e->kind == EVENT_REPLY && e->request == p->begun) {
        p->begun = 0;
        print_event(p, "download_file", e);
    } else if (e->kind == EVENT_REPLY && p->is_guided &&
               e->request == p->waiting) {
        plainwrite_clear(&p->out); /* a question may follow a step */
        p->waiting = 0;
        p->answer = e;
        return;
    }
    switch (e->kind) {
    case EVENT_REPLY:
        on_reply(p, e);
        break;
    case EVENT_PROGRESS:
        if (!p->setup->quiet && e->request == p->waiting) {
            plainwrite_progress(&p->out, e);
        }
        break;
    case EVENT_ROWS:
        if (e->rows.kind == ROWS_FOUND && e->request == p->waiting) {
            on_found(p, e);
        }
        break;
    case EVENT_NOTICE:
        on_notice(p, e);
        break;
    case EVENT_SESSION:
        on_session(p, &e->session);
        break;
    case EVENT_STOPPED:
        p->stopped = true;
        break;
    default:
        break;
    }
    event_free(e);
}

static void take_events(struct plain *p)
{
    struct event *e = link_receive(p->link);

    while (e != NULL) {
        on_event(p, e);
        e = link_receive(p->link);
    }
}

/* ---- Signals and input -------------------------------------------------- */

static void give_up_command(struct plain *p, uint64_t request)
{
    struct command *c = command_new(COMMAND_CANCEL, link_next_request(p->link));

    c->number = (int64_t)request;
    if (p->sent == COMMAND_DOWNLOAD_FILE && p->is_typed_in_shell &&
        stopsignal_was_typed()) {
        c->options = COMMAND_OPTION_PAUSE;
    }
    if (!link_send(p->link, c)) {
        command_free(c);
    }
}

static void on_signal(struct plain *p, bool is_in_command)
{
    const int number = stopsignal_read(p->signals);

    if (number == SIGINT && p->leaving) { /* the second one ends it at once */
        plainwrite_clear(&p->out);
        if (!p->setup->reads_input && !p->setup->serves) {
            stopsignal_reraise();
        }
        _exit(PLAIN_INTERRUPTED);
    }
    if (number == SIGINT && p->waiting != 0) {
        give_up_command(p, p->waiting);
    }
    if (number == SIGINT && p->share != NULL &&
        p->share->request != p->waiting) {
        give_up_command(p, p->share->request);
    }
    if (number == 0 || (number == SIGINT && is_in_command && p->input_is_tty)) {
        return; /* back to the prompt */
    }
    p->interrupted |= number == SIGINT && (is_in_command || !p->setup->serves);
    plainloop_leave(p);
}

/* A signal that has ended the question for a password is still pending. */
void plainloop_end_questions(struct plain *p)
{
    p->is_guided = false;
    on_signal(p, true);
}

static void on_time_limit(struct plain *p)
{
    struct event *e;

    if (p->limit.phase == TIMELIMIT_CANCELING) {
        give_up_command(p, p->waiting);
        return;
    }
    e = event_new(EVENT_REPLY);
    e->request = p->waiting;
    e->code = P2P_ECANCELED;
    on_event(p, e);
}

void plainloop_wait_once(struct plain *p)
{
    struct pollfd fds[3] = {
        {.fd = p->signals, .events = POLLIN},
        {.fd = link_fd(p->link), .events = POLLIN},
        {.fd = 0, .events = POLLIN},
    };
    int left = p->waiting != 0 ? timelimit_left(&p->limit, clock_now_ms()) : -1;
    const bool may_explain = p->waiting != 0 && p->is_calling &&
                             !p->setup->quiet && p->out.live_lines == 0 &&
                             (left < 0 || left > PLAIN_SILENCE_MS);
    int ready;

    if (p->is_guided && p->waiting == 0) {
        fds[1].fd = -1; /* notices wait while a question is open */
    }
    /* Input waits while a command runs: lines are done in order. */
    fds[2].fd = (p->setup->reads_input || p->is_guided) && p->waiting == 0 &&
                        !p->input.has_ended && !p->leaving
                    ? 0
                    : -1;
    ready = poll(fds, 3, may_explain ? PLAIN_SILENCE_MS : left);
    if (ready < 0 && errno != EINTR) {
        p->stopped = true;
        return;
    }
    if (ready == 0 && may_explain) {
        plainwrite_step(&p->out, _("Connecting to the tracker"));
    }
    if (fds[0].revents != 0) {
        on_signal(p, p->waiting != 0);
    }
    if (fds[1].revents != 0) {
        take_events(p);
    }
    if (p->waiting != 0 && timelimit_advance(&p->limit, clock_now_ms())) {
        on_time_limit(p);
    }
    if (fds[2].fd >= 0 && fds[2].revents != 0) {
        plaininput_read(&p->input);
    }
}

void plainloop_wait_for_answer(struct plain *p)
{
    while (p->waiting != 0 && !p->stopped) {
        plainloop_wait_once(p);
    }
}

static void begin_call(struct plain *p, struct command *c)
{
    if (p->leaving) {
        command_free(c);
    } else {
        plainloop_send(p, c, NULL);
    }
}

/* The wait sets `*answer`, unless the run ends first. */
static struct event *end_call(struct plain *p, struct event **answer)
{
    plainloop_wait_for_answer(p);
    plainwrite_clear(&p->out);
    if (*answer == NULL) {
        *answer = event_new(EVENT_REPLY);
        (*answer)->code = P2P_ECANCELED;
    }
    return *answer;
}

struct event *plainloop_call(void *arg, struct command *c)
{
    struct plain *p = arg;

    p->answer = NULL;
    begin_call(p, c);
    return end_call(p, &p->answer);
}

struct event *plainloop_call_share(void *arg, struct command *c,
                                   guide_hashing_cb *cb, void *talk)
{
    struct plain *p = arg;
    struct plain_share share = {0};

    begin_call(p, c);
    share.request = p->waiting;
    p->share = share.request != 0 ? &share : NULL;
    while (p->waiting != 0 && !p->stopped && share.name == NULL) {
        plainloop_wait_once(p);
    }
    if (p->waiting != 0 && !p->stopped && !p->leaving) {
        const struct timelimit limit = p->limit;

        p->waiting = 0;
        cb(talk, share.name);
        p->waiting = share.answer == NULL ? share.request : 0;
        p->sent = COMMAND_UPLOAD_FILE;
        p->limit = limit;
    }
    (void)end_call(p, &share.answer);
    p->share = NULL;
    free(share.name);
    return share.answer;
}

struct event *plainloop_call_aside(void *arg, struct command *c)
{
    struct plain *p = arg;
    const struct plain before = *p;
    struct event *e;

    p->is_guided = true;
    e = plainloop_call(p, c);
    p->is_guided = before.is_guided;
    p->command = before.command;
    p->limit = before.limit;
    return e;
}
