/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/plain/plain.h"

#include <errno.h>
#include <limits.h>
#include <poll.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "msgq/command.h"
#include "msgq/event.h"
#include "msgq/link.h"
#include "msgq/status.h"
#include "tui/command/action.h"
#include "tui/command/lineparse.h"
#include "tui/command/subcommand.h"
#include "tui/plain/askpass.h"
#include "tui/plain/firstuse.h"
#include "tui/plain/plainanswer.h"
#include "tui/plain/plaininput.h"
#include "tui/plain/plainout.h"
#include "tui/plain/plainset.h"
#include "tui/plain/plainwrite.h"
#include "tui/plain/prose.h"
#include "tui/plain/reread.h"
#include "tui/plain/setuplog.h"
#include "tui/plain/timelimit.h"
#include "tui/terminal/stopsignal.h"
#include "tui/plain/guide.h"
#include "tui/plain/plainhelp.h"
#include "tui/plain/plainstatus.h"
#include "tui/ui/opener.h"
#include "util/buf.h"
#include "util/clock.h"
#include "util/err.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/text.h"

enum {
    PLAIN_OUTPUT_MAX = INT32_MAX, /* bytes; twice what an answer has */
    PLAIN_INTERRUPTED = 130,      /* exit status after SIGINT */
};

struct plain {
    const struct plain_setup *setup;
    struct link *link;
    struct plaininput input;
    struct plainwrite out;
    size_t next_command;           /* of setup->commands */
    struct subcommand *subcommand; /* until all of it is sent */
    char *group;                   /* in use; NULL: none */
    uint64_t waiting; /* request of the command that runs; 0: none */
    struct timelimit limit;
    const char *command;    /* its name */
    struct command *typed;  /* itself, to be sent again; NULL for a local one */
    enum command_kind sent; /* for it, last */
    bool was_refused;       /* for want of the password */
    bool is_typed_in_shell; /* it is the subcommand */
    struct askpass askpass;
    bool is_guided;       /* the guide takes lines and answers */
    bool is_new;          /* nothing is set up yet */
    struct event *answer; /* for the guide */
    uint64_t begun; /* by the guide, which did not wait for it; 0: nothing */
    struct plainout_warnings warnings;
    struct plainanswer sentences;
    bool input_is_tty;
    int status;
    bool has_problem; /* by the last `status`, which stops no later command */
    bool leaving;     /* QUIT was sent */
    bool ends_engine; /* also one that others use */
    bool runs_on;     /* the engine, after this */
    bool has_warned;  /* that it does not */
    bool stopped;
    bool interrupted; /* by SIGINT: the exit status says so */
    int signals;      /* signalfd */
    char *to_accept;  /* accept_all: the group whose list was asked for */
};

/* ---- Output ------------------------------------------------------------ */

/* Takes the text. */
static void say(struct plain *p, int fd, char *text)
{
    plainwrite_text(&p->out, fd, text);
}

static void prompt(struct plain *p)
{
    if (p->input_is_tty && p->waiting == 0 && !p->leaving &&
        p->setup->reads_input) {
        say(p, 1, plaininput_prompt(p->is_new, p->group));
    }
}

/* Returns whether it was said in sentences. */
static bool print_event(struct plain *p, const char *name, struct event *e)
{
    bool is_worded = false;
    struct buf b;

    if (text_equal(name, "open")) {
        opener_run(e);
    }
    plainout_add_hint(e);
    if (e->code != 0 && plainwrite_is_prose(&p->out, 2)) {
        plainanswer_failure(
            &p->sentences, name,
            p->subcommand != NULL ? p->subcommand->line.command : NULL, e);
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

/* Takes an answer that this process has made. */
static void print_local(struct plain *p, const char *name, struct event *e)
{
    print_event(p, name, e);
    event_free(e);
}

/* A failure of --metrics would keep a cron line from renaming its file. */
static void print_status(struct plain *p, const struct command *c,
                         struct event *e)
{
    struct buf b;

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

static void fail(struct plain *p, const char *name, int code, const char *text)
{
    struct event *e = event_new(EVENT_REPLY);

    e->code = code;
    e->text = mem_strdup(text);
    print_local(p, name, e);
}

/* A local command is done: only JSON says so, with one object per command. */
static void succeed(struct plain *p, const char *name)
{
    if (p->setup->json) {
        print_local(p, name, event_new(EVENT_REPLY));
    }
}

/* ---- Local commands ---------------------------------------------------- */

static bool needs_screen(const struct action *a);

static void explain(struct plain *p, const char *word, bool is_subcommand)
{
    struct plainhelp h = {needs_screen, is_subcommand, p->setup->json};
    struct buf b;

    buf_init(&b, PLAIN_OUTPUT_MAX);
    print_local(p, "help", plainhelp_run(&h, word, &b));
    plainwrite_buf(&p->out, 1, &b);
}

static void do_help(struct plain *p, const struct lineparse *line)
{
    explain(p, line->command->text, line->is_literal);
}

int plain_help(const char *word, bool json)
{
    struct plain p = {.setup = &(struct plain_setup){.json = json}};

    p.out.status = &p.status;
    explain(&p, word, true);
    return p.status;
}

static void leave(struct plain *p)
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

static void send(struct plain *p, struct command *c, const char *name)
{
    uint64_t request = link_next_request(p->link);

    c->request = request;
    p->sent = c->kind;
    plainlive_begin(&p->out.live, c);
    if (!link_send(p->link, c)) {
        command_free(c);
        fail(p, name, P2P_EBUSY, _("too many commands at once"));
        return;
    }
    p->waiting = request; /* the command itself is the engine's now */
    p->command = name;
    p->out.shown_percent = -1;
    p->limit = timelimit_start(p->setup->timeout_s, clock_now_ms());
}

/* accept_all asks for the list first and then accepts one by one. */
static void accept_all(struct plain *p, const struct lineparse *line)
{
    const char *group = line->command->group;
    struct command *c = command_new(COMMAND_LIST_REQUESTS, 0);

    c->group = mem_strdup(group);
    mem_set_string(&p->to_accept, group);
    send(p, c, "accept_all");
}

static void do_version(struct plain *p, const struct lineparse *line)
{
    print_local(p, line->action->command, plainset_version());
}

static void do_set(struct plain *p, const struct lineparse *line)
{
    struct buf b;

    buf_init(&b, PLAIN_OUTPUT_MAX);
    print_local(p, line->action->command,
                plainset_run(p->setup->options, p->link, line, &b));
    plainwrite_buf(&p->out, 1, &b);
}

static void do_autostart(struct plain *p, const struct lineparse *line)
{
    print_local(p, line->action->command,
                plainset_autostart(p->setup->options, line->command->text));
}

static void do_quit(struct plain *p, const struct lineparse *line)
{
    succeed(p, line->action->command);
    p->ends_engine = line->action == action_find("screen.quit_all");
    leave(p);
}

static void do_use(struct plain *p, const struct lineparse *line)
{
    use_group(p, line->command->group);
    if (line->is_literal && !p->setup->reads_input && !p->setup->quiet) {
        say(p, 2,
            mem_printf("%s\n", _("The choice ends with this run. In a shell, "
                                 "name the group in each command.")));
    }
    succeed(p, line->action->command);
}

static struct event *call_for_guide(void *arg, struct command *c);
static void end_questions(struct plain *p);

static void replace_account(struct plain *p, const struct lineparse *line)
{
    struct guide g = {.call = call_for_guide, .arg = p};
    struct event *e;

    p->is_guided = true;
    e = guide_replace_account(&g, &p->askpass, line->command->user);
    end_questions(p);
    print_local(p, line->action->command, e);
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

static void run_local(struct plain *p, const struct lineparse *line)
{
    local_fn *run = find_local(line->action);

    p->status = 0;
    if (run != NULL) {
        run(p, line);
        return;
    }
    fail(p, line->action->command, P2P_EUSAGE,
         _("this command needs the full screen"));
}

/* ---- Commands of the engine -------------------------------------------- */

/* Send the typed command with the passwords that it lacks. */
static void send_with_password(struct plain *p, const char *made_up)
{
    struct err e = {0};
    int rv;

    if (made_up == NULL && askpass_wants_made_up(&p->askpass, p->typed)) {
        send(p, command_new(COMMAND_MAKE_PASSWORD, 0), p->command);
        return;
    }
    plainwrite_clear(&p->out);
    rv = askpass_fill(&p->askpass, p->typed, made_up, &e);
    if (rv < 0) {
        end_questions(p);
        fail(p, p->command,
             rv == P2P_EUSAGE && p->was_refused ? P2P_EPASSWORD : rv, e.text);
    } else {
        send(p, command_copy(p->typed), p->command);
    }
}

static void run_remote(struct plain *p, const struct lineparse *line)
{
    p->typed = command_copy(line->command);
    p->command = line->action->command;
    p->is_typed_in_shell = line->is_literal;
    p->was_refused = false;
    if (p->setup->has_no_engine) {
        struct event *e = plainstatus_recall(p->setup->options, p->typed);

        print_status(p, p->typed, e);
        event_free(e);
    } else if (lineparse_missing_secret(line) != 0) {
        send_with_password(p, NULL);
    } else {
        send(p, command_copy(p->typed), p->command);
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

static void run_parsed(struct plain *p, const struct lineparse *line)
{
    if (line->action->kind == ACTION_LOCAL) {
        run_local(p, line);
    } else {
        run_remote(p, line);
        forget_typed(p);
    }
}

static void run_line(struct plain *p, const char *text)
{
    struct lineparse line;
    struct err e = {0};
    int rv = lineparse_line(text, p->group, &line, &e);

    if (rv < 0) {
        char *name = plaininput_command_name(text);

        fail(p, name, P2P_EUSAGE, e.text);
        free(name);
        return;
    }
    if (line.action != NULL) {
        run_parsed(p, &line);
    }
    lineparse_close(&line);
}

/* ---- Events ------------------------------------------------------------ */

/* False when the answer is the last word on the typed command. */
static bool go_on_with_password(struct plain *p, const struct event *e)
{
    const char *made_up = rows_value(&e->rows, "password");

    if (p->sent == COMMAND_MAKE_PASSWORD && made_up != NULL) {
        if (p->leaving) {
            fail(p, p->command, P2P_ECANCELED, _("p2ptui was stopped"));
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

static void say_unless_quiet(struct plain *p, char *text)
{
    if (!p->setup->quiet) {
        say(p, 2, text);
    } else {
        free(text);
    }
}

/* --plain and --headless are still running when it is read. */
static void warn_unserved(struct plain *p)
{
    if (!p->runs_on && !p->setup->reads_input && !p->setup->serves) {
        plainout_add_warning(&p->warnings.words, "not_running");
        if (!p->has_warned) {
            say_unless_quiet(p, plainout_unserved());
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
        askpass_done(&p->askpass, c, &e->rows);
        if (c->kind == COMMAND_JOIN) {
            use_group(p, rows_value(&e->rows, "group"));
        } else if (c->kind == COMMAND_INVITE || c->kind == COMMAND_LINK) {
            say_unless_quiet(
                p, plainout_reach(&e->rows, p->runs_on, &p->warnings.words));
        } else if (c->kind == COMMAND_CREATE_GROUP ||
                   c->kind == COMMAND_LIST_FILES) {
            use_group(p, c->group);
        } else if (c->kind == COMMAND_UPLOAD_FILE || c->kind == COMMAND_SERVE) {
            warn_unserved(p);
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
        say_unless_quiet(
            p,
            plainout_remark(c, &e->rows, !p->setup->reads_input && isatty(2)));
    }
}

/* Returns true if the refused subcommand runs again, in another reading. */
static bool reread(struct plain *p, struct event *e)
{
    if (e->code == 0 || !p->is_typed_in_shell || p->subcommand == NULL ||
        p->leaving || !reread_refused(p->subcommand, e, &p->out, p->signals)) {
        return false;
    }
    forget_typed(p);
    run_remote(p, &p->subcommand->line);
    return true;
}

static void on_reply(struct plain *p, struct event *e)
{
    if (e->request != p->waiting || p->waiting == 0) {
        return;
    }
    p->waiting = 0;
    if (p->to_accept != NULL) {
        struct command *next = guide_accept_next(p->to_accept, e);

        if (next != NULL) {
            send(p, next, "accept_all");
            return;
        }
        mem_set_string(&p->to_accept, NULL);
        rows_close(&e->rows);
        rows_init(&e->rows, ROWS_NONE);
    }
    if (!go_on_with_password(p, e) && !reread(p, e)) {
        finish(p, e);
    }
    forget_typed(p);
    prompt(p);
}

static void on_notice(struct plain *p, const struct event *e)
{
    const bool is_brief = !p->setup->reads_input && !p->setup->serves;

    plainout_take_warning(&p->warnings, e);
    if (p->setup->quiet ||
        ((p->is_guided || is_brief) && e->level < NOTICE_WARNING)) {
        return; /* -c prints answers; only trouble is said besides */
    }
    if (p->is_guided && text_equal(e->warning, "old_list") &&
        plainwrite_is_prose(&p->out, 2)) {
        return; /* the user has not asked for that list */
    }
    plainwrite_notice(&p->out, e, is_brief);
}

static void on_event(struct plain *p, struct event *e)
{
    p->is_new = p->is_new && !e->session.logged_in;
    if (e->kind == EVENT_REPLY && e->code == P2P_ECANCELED) {
        timelimit_explain(e->request == p->waiting ? &p->limit : NULL, p->sent,
                          p->runs_on, e);
    }
    if (e->kind == EVENT_REPLY && e->request == p->begun) {
        p->begun = 0;
        print_event(p, "download_file", e);
    } else if (e->kind == EVENT_REPLY && p->is_guided &&
               e->request == p->waiting) {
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
    case EVENT_NOTICE:
        on_notice(p, e);
        break;
    case EVENT_SESSION:
        p->runs_on = e->session.runs_on;
        p->sentences.was_running |= e->session.runs_on;
        p->sentences.hosts |= e->session.hosts;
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

static void give_up_command(struct plain *p)
{
    struct command *c = command_new(COMMAND_CANCEL, link_next_request(p->link));

    c->number = (int64_t)p->waiting;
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
        give_up_command(p);
    }
    if (number == 0 || (number == SIGINT && is_in_command && p->input_is_tty)) {
        return; /* back to the prompt */
    }
    p->interrupted |= number == SIGINT && (is_in_command || !p->setup->serves);
    leave(p);
}

/* A signal that has ended the question for a password is still pending. */
static void end_questions(struct plain *p)
{
    p->is_guided = false;
    on_signal(p, true);
}

static void on_time_limit(struct plain *p)
{
    struct event *e;

    if (p->limit.phase == TIMELIMIT_CANCELING) {
        give_up_command(p);
        return;
    }
    e = event_new(EVENT_REPLY);
    e->request = p->waiting;
    e->code = P2P_ECANCELED;
    on_event(p, e);
}

static void wait_once(struct plain *p)
{
    struct pollfd fds[3] = {
        {.fd = p->signals, .events = POLLIN},
        {.fd = link_fd(p->link), .events = POLLIN},
        {.fd = 0, .events = POLLIN},
    };
    int left = p->waiting != 0 ? timelimit_left(&p->limit, clock_now_ms()) : -1;

    if (p->is_guided && p->waiting == 0) {
        fds[1].fd = -1; /* notices wait while a question is open */
    }
    /* Input waits while a command runs: lines are done in order. */
    fds[2].fd = (p->setup->reads_input || p->is_guided) && p->waiting == 0 &&
                        !p->input.has_ended && !p->leaving
                    ? 0
                    : -1;
    if (poll(fds, 3, left) < 0 && errno != EINTR) {
        p->stopped = true;
        return;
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

static void wait_for_answer(struct plain *p)
{
    while (p->waiting != 0 && !p->stopped) {
        wait_once(p);
    }
}

static struct event *call_for_guide(void *arg, struct command *c)
{
    struct plain *p = arg;

    p->answer = NULL;
    if (p->leaving) {
        command_free(c);
    } else {
        send(p, c, NULL);
    }
    wait_for_answer(p);
    plainwrite_clear(&p->out);
    if (p->answer == NULL) {
        p->answer = event_new(EVENT_REPLY);
        p->answer->code = P2P_ECANCELED;
    }
    return p->answer;
}

/* Inside the answer to the typed command, whose state is kept. */
static struct event *call_for_sentence(void *arg, struct command *c)
{
    struct plain *p = arg;
    const struct plain before = *p;
    struct event *e;

    p->is_guided = true;
    e = call_for_guide(p, c);
    p->is_guided = before.is_guided;
    p->command = before.command;
    p->limit = before.limit;
    return e;
}

static void begin_for_guide(void *arg, struct command *c)
{
    struct plain *p = arg;

    use_group(p, c->group);
    send(p, c, NULL);
    p->begun = p->waiting;
    p->waiting = 0;
}

static char *read_for_guide(void *arg)
{
    struct plain *p = arg;
    char *line = plaininput_take_line(&p->input);

    while (line == NULL && !p->input.has_ended && !p->leaving && !p->stopped) {
        wait_once(p);
        line = plaininput_take_line(&p->input);
    }
    return line;
}

static void run_guide(struct plain *p, const char *line)
{
    struct guide g = {call_for_guide,      begin_for_guide, read_for_guide, p,
                      p->setup->first_dir, p->input_is_tty};
    struct event *failure;

    p->status = 0;
    p->is_guided = true;
    failure = guide_run(&g, line);
    end_questions(p);
    if (failure != NULL) {
        print_local(p, NULL, failure);
    }
}

static void run_input(struct plain *p, char *line)
{
    struct err e = {0};

    if (plaininput_check_line(&p->input, &e) < 0) {
        fail(p, NULL, e.code, e.text);
    } else if (p->input_is_tty && !p->setup->json && guide_knows(line)) {
        run_guide(p, line);
    } else {
        run_line(p, line);
    }
    mem_free_secret(line);
    prompt(p);
}

/* Without a list of groups the words count as they are, if they can. */
static bool settle_group(struct plain *p, struct subcommand *s)
{
    struct err why = {0};
    struct event *e;

    p->is_guided = true;
    e = call_for_guide(p, command_new(COMMAND_LIST_MY_GROUPS, 0));
    end_questions(p);
    if (e->code == P2P_ECANCELED || p->limit.phase != TIMELIMIT_RUNNING ||
        (e->code != 0 && s->line.action == NULL)) {
        fail(p, s->action->command, e->code != 0 ? e->code : P2P_ETIMEDOUT,
             e->text);
    } else if (subcommand_settle(s, &e->rows, &why) < 0) {
        fail(p, s->action->command,
             why.code == P2P_ENOENT ? why.code : P2P_EUSAGE, why.text);
    }
    event_free(e);
    return p->status == 0;
}

static void guide_subcommand(struct plain *p, const struct subcommand *s)
{
    struct guide g = {call_for_guide, NULL, read_for_guide, p, NULL, true};
    struct event *e;

    p->is_guided = true;
    e = s->begins_profile ? guide_begin(&g, &s->line)
                          : guide_invite(&g, s->line.command);
    end_questions(p);
    if (e->code == 0 && s->line.command->kind == COMMAND_UPLOAD_FILE) {
        warn_unserved(p);
    }
    print_local(p, s->action->command, e);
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
        run_parsed(p, &s->line);
        wait_for_answer(p);
        p->status = status = status != 0 ? status : p->status;
        if (!lineparse_next_path(&s->line)) {
            p->subcommand = NULL;
        }
    }
    say(p, 1, plainanswer_end(&p->sentences));
}

static void run_command(struct plain *p, const char *text)
{
    const char *skipped = setuplog_begin(p->setup->log, text, &p->group);
    struct err e = {0};

    if (skipped != NULL) {
        plainout_add_warning(&p->warnings.words, "skipped");
        succeed(p, skipped);
        return;
    }
    run_line(p, text);
    wait_for_answer(p);
    if (p->waiting == 0 && p->status == 0 &&
        setuplog_commit(p->setup->log, p->group, &e) < 0) {
        fail(p, NULL, e.code, e.text);
    }
}

static bool has_commands(const struct plain *p)
{
    return p->next_command < p->setup->command_count || p->subcommand != NULL;
}

/* Start what comes next while nothing runs. */
static void advance(struct plain *p)
{
    char *line;

    while (p->waiting == 0 && !p->leaving && !p->stopped) {
        if (p->status != 0 && (has_commands(p) || !p->setup->reads_input)) {
            leave(p); /* -c stops at the first that fails */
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
                leave(p);
            }
            return;
        }
        line = plaininput_take_line(&p->input);
        if (line == NULL) {
            if (p->input.has_ended && p->begun == 0) {
                leave(p);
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
    p.askpass.new_file = setup->password_file;
    p.input_is_tty = setup->reads_input && isatty(0);
    p.out.status = &p.status;
    p.out.shows_steps = setup->reads_input;
    p.out.error_is_tty = isatty(2) && !setup->quiet;
    buf_init(&p.input.in, 2 * LINEPARSE_LINE_MAX);
    p.signals = stopsignal_open();
    p.is_new = setup->is_new;
    p.subcommand = setup->subcommand;
    p.sentences = (struct plainanswer){.call = call_for_sentence,
                                       .arg = &p,
                                       .began = clock_wall(),
                                       .is_new = setup->is_new};
    if (setup->invitation != NULL) {
        run_guide(&p, setup->invitation);
    }
    prompt(&p);
    while (!p.stopped) {
        advance(&p);
        if (!p.stopped) {
            wait_once(&p);
        }
    }
    if (p.waiting != 0) { /* the engine answers all that ends with us */
        fail(&p, p.command, P2P_ECANCELED,
             p.leaving && p.runs_on
                 ? _("the work continues in the running p2ptui")
                 : _("p2ptui was stopped"));
    } else if (!p.leaving && p.status == 0 && has_commands(&p)) {
        fail(&p, NULL, P2P_ECANCELED, _("p2ptui was stopped"));
    }
    if (setup->has_spawned && p.runs_on &&
        !firstuse_mention_reboot(setup->options)) {
        say_unless_quiet(
            &p, mem_printf("%s\n", _("p2ptui keeps running in the background; "
                                     "'p2ptui quit' ends it.")));
    }
    if (p.ends_engine && p.status == 0 && plainwrite_is_prose(&p.out, 1)) {
        say(&p, 1, plainanswer_quit(&p.sentences));
    }
    plainwrite_close(&p.out);
    close(p.signals);
    buf_close(&p.input.in);
    free(p.group);
    command_free(p.typed);
    mem_free_secret(p.askpass.given);
    plainout_clear_warnings(&p.warnings);
    free(p.to_accept);
    return p.interrupted                    ? PLAIN_INTERRUPTED
           : p.status == 0 && p.has_problem ? PLAINSTATUS_PROBLEM
                                            : p.status;
}
