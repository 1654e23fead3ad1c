/* SPDX-License-Identifier: MIT */
/* p2ptui: the client. This file only makes the parts, connects them, runs the
 * front end that the options ask for, and takes the parts down again.
 */
#include "config.h"

#include <locale.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <unistd.h>

#include "engine/engine.h"
#include "msgq/command.h"
#include "msgq/event.h"
#include "msgq/link.h"
#include "router/router.h"
#include "trust/invitation.h"
#include "tui/view/adopt.h"
#include "tui/screen/demo.h"
#include "tui/setting/options.h"
#include "tui/plain/plain.h"
#include "tui/plain/plainout.h"
#include "tui/ui/recorder.h"
#include "tui/ui/setup.h"
#include "tui/screen/tui.h"
#include "util/buf.h"
#include "util/clock.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/intl.h"
#include "util/log.h"
#include "util/mem.h"
#include "util/text.h"

/* It did not even start: say why, with --json as commands would. */
static int complain(const struct options *o, const struct err *e)
{
    struct event *reply;
    struct buf b;

    if (!o->json) {
        fprintf(stderr, "p2ptui: %s\n", e->text);
        return plainout_status(e->code);
    }
    reply = event_new(EVENT_REPLY);
    reply->code = e->code;
    reply->text = mem_strdup(e->text);
    buf_init(&b, 64 * 1024);
    plainout_json(&b, NULL, reply, NULL);
    fwrite(buf_head(&b), 1, buf_length(&b), stdout);
    buf_close(&b);
    event_free(reply);
    return plainout_status(e->code);
}

/* What every thread inherits, so it comes before the first of them. */
static void prepare_process(void)
{
    setlocale(LC_ALL, "");
    setlocale(LC_NUMERIC, "C"); /* files and protocols are not localised */
    bindtextdomain(PACKAGE, LOCALEDIR);
    textdomain(PACKAGE);
    prctl(PR_SET_DUMPABLE, 0); /* keys and passwords are in memory */
    signal(SIGPIPE, SIG_IGN);
    signal(SIGXFSZ, SIG_IGN);
    fd_raise_limit();
}

/* Before the first thread, since every one inherits it; but after the options,
 * so that a file that never answers can be given up with Ctrl-C. */
static void hold_signals(void)
{
    sigset_t all;

    sigfillset(&all);
    sigprocmask(SIG_BLOCK, &all, NULL);
}

/* A language of our own instead of the system's. gettext looks at LANGUAGE
 * again when the locale is set. */
static void use_language(const struct options *o)
{
    const char *language = settings_value(&o->settings, SETTING_LANGUAGE);

    if (strcmp(language, "auto") != 0) {
        setenv("LANGUAGE", language, 1);
        setlocale(LC_ALL, "");
        setlocale(LC_NUMERIC, "C");
    }
}

/* The front end's thread takes signals; the engine's threads never do. */
static void unblock_signals(void)
{
    sigset_t all;

    sigfillset(&all);
    sigprocmask(SIG_UNBLOCK, &all, NULL);
}

/* The line mode reads the signals that end it from a descriptor: one that
 * comes before it does so must wait, not kill. */
static void unblock_signals_but_ends(void)
{
    sigset_t set;

    sigfillset(&set);
    sigdelset(&set, SIGINT);
    sigdelset(&set, SIGTERM);
    sigdelset(&set, SIGHUP);
    sigprocmask(SIG_UNBLOCK, &set, NULL);
}

static int add_line(struct options *o, const char *text, struct err *e)
{
    struct invitation line;

    if (invitation_find(text, &line, NULL) < 0) {
        return err_set(e, P2P_EUSAGE, "%s",
                       _("This line is not complete. Copy it again."));
    }
    for (int i = 0;
         i < line.tracker_count && o->tracker_count < CONTACT_LIST_MAX; i++) {
        line.trackers[i].has_half_pin = true;
        memcpy(line.trackers[i].pin, line.pin, sizeof line.pin);
        o->trackers[o->tracker_count++] = line.trackers[i];
    }
    return 0;
}

/* Trackers that are named by their lines, which the options cannot read. */
static int add_lines(struct options *o, struct err *e)
{
    char *all = mem_strdup(settings_value(&o->settings, SETTING_TRACKER));
    char *rest = all;
    int rv = 0;

    while (rv == 0 && rest != NULL) {
        const char *word = strsep(&rest, " ");

        rv = contact_is_line(word) ? add_line(o, word, e) : 0;
    }
    free(all);
    return rv;
}

/* The values were checked; an empty one is no limit. */
static struct limits_settings limits_of(const struct settings *s)
{
    struct limits_settings l = {
        .exempts_lan = !settings_on(s, SETTING_LIMIT_LAN),
        .at_once = (unsigned)settings_number(s, SETTING_AT_ONCE),
        .dscp = (unsigned)settings_number(s, SETTING_DSCP),
    };

    (void)speed_parse(settings_value(s, SETTING_LIMIT_DOWN), &l.all[SPEED_DOWN],
                      NULL);
    (void)speed_parse(settings_value(s, SETTING_LIMIT_UP), &l.all[SPEED_UP],
                      NULL);
    return l;
}

static int start_engine(const struct options *o, struct link *link,
                        struct engine **out, struct err *e)
{
    struct engine_setup setup = {
        .link = link,
        .state_dir = o->state_dir,
        .download_dir = o->download_dir,
        .trackers = o->trackers,
        .tracker_count = o->tracker_count,
        .reserve = (uint64_t)settings_number(&o->settings, SETTING_RESERVE)
                   << 20,
        .listen_host = o->listen.host,
        .listen_port = o->listen.port,
        .relay = (uint64_t)settings_number(&o->settings, SETTING_RELAY) << 10,
        .seeks_lan = settings_on(&o->settings, SETTING_LAN),
        .asks_router = settings_on(&o->settings, SETTING_ROUTER),
        .disk_threads =
            (unsigned)settings_number(&o->settings, SETTING_DISK_THREADS),
        .disk_memory =
            (size_t)settings_number(&o->settings, SETTING_DISK_MEMORY) << 20,
        .limits = limits_of(&o->settings),
        .connect_s = settings_number(&o->settings, SETTING_TIMEOUT_CONNECT),
        .request_s = settings_number(&o->settings, SETTING_TIMEOUT_REQUEST),
        .idle_s = settings_number(&o->settings, SETTING_TIMEOUT_IDLE),
        .tracker_s = settings_number(&o->settings, SETTING_TIMEOUT_TRACKER),
    };

    return engine_new(&setup, out, e);
}

/* Who never had an account here is led to one. Who logged out still has the
 * card of it. */
static bool is_first_run(const struct options *o)
{
    char *path = mem_printf("%s/account", o->state_dir);
    bool is_first = access(path, F_OK) != 0;

    free(path);
    return is_first;
}

static int run_plain(struct options *o, struct link *link)
{
    struct plain_setup setup = {
        .link = link,
        .commands = o->commands,
        .command_count = o->command_count,
        .reads_input = o->mode == OPTIONS_PLAIN,
        .serves = o->mode == OPTIONS_HEADLESS,
        .is_new = is_first_run(o) && o->tracker_count == 0,
        .invitation = o->invitation,
        .first_dir = o->first_dir,
        .json = o->json,
        .quiet = o->quiet,
        .timeout_s = o->timeout_s,
        .password = o->password,
        .password_file = o->password_file,
        .settings = &o->settings,
    };

    return plain_run(&setup);
}

/* ---- The full screen -------------------------------------------------- */

struct parts {
    struct options *options;
    struct link *link;
    struct engine *engine; /* NULL while a recording plays */
};

static char *state_file(const struct parts *p, const char *name)
{
    return mem_printf("%s/%s", p->options->state_dir, name);
}

/* Who logged in last, or NULL. */
static char *last_user(const struct parts *p)
{
    char *path = state_file(p, "last-user");
    uint8_t *text = NULL;
    char *name = NULL;

    if (fd_read_file(path, TEXT_NAME_MAX + 1, &text, NULL) == 0) {
        name = mem_strndup((char *)text, strcspn((char *)text, "\n"));
    }
    if (name != NULL && !text_is_name(name)) {
        free(name);
        name = NULL;
    }
    free(text);
    free(path);
    return name;
}

/* Where it is installed, or in the sources that this was built in or below. */
static char *find_demo(void)
{
    static const char *const places[] = {"data", "../data"};
    char *self = realpath("/proc/self/exe", NULL);
    char *path = mem_strdup(EXAMPLESDIR "/demo.tape");

    for (size_t i = 0; self != NULL && i < 2 && access(path, R_OK) != 0; i++) {
        free(path);
        path = mem_printf("%.*s/%s/demo.tape", (int)(strrchr(self, '/') - self),
                          self, places[i]);
    }
    free(self);
    if (access(path, R_OK) != 0) {
        mem_set_string(&path, NULL);
    }
    return path;
}

static void stop_engine(struct parts *p)
{
    struct command *c = command_new(COMMAND_QUIT, link_next_request(p->link));

    if (!link_send(p->link, c)) {
        command_free(c);
    }
}

/* What tells the screen things: an engine, or a recording. */
static int start_source(struct parts *p, struct tui_setup *setup,
                        struct demo **demo, struct err *e)
{
    return p->options->demo != NULL
               ? demo_start(p->options->demo, p->link, demo, &setup->now, e)
               : start_engine(p->options, p->link, &p->engine, e);
}

static int start_recorder(const struct options *o, struct recorder **out,
                          struct err *e)
{
    if (o->record == NULL) {
        return 0;
    }
    return recorder_new(o->record, clock_wall(), clock_now_ms(), out, e);
}

static int show(struct parts *p, struct tui_setup *setup, struct err *e)
{
    struct recorder *recorder = NULL;
    struct demo *demo = NULL;
    int rv = start_recorder(p->options, &recorder, e);

    rv = rv == 0 ? start_source(p, setup, &demo, e) : rv;
    if (rv == 0) {
        setup->recorder = recorder;
        rv = tui_run(p->link, setup, e); /* takes the signals itself */
        unblock_signals();
        if (rv < 0 && p->engine != NULL) {
            stop_engine(p);
        }
        engine_free(p->engine);
        demo_free(demo);
    }
    recorder_free(recorder);
    return rv;
}

static int run_screen(struct options *o)
{
    struct parts p = {.options = o, .link = link_new()};
    char *demo = find_demo();
    char *kept = state_file(&p, "invitation");
    char *user = last_user(&p);
    struct tui_setup setup = {
        .first_run = o->demo == NULL && is_first_run(o),
        .is_demo = o->demo != NULL,
        .has_demo = demo != NULL,
        .user = user,
        .download_dir = o->download_dir,
        .settings = &o->settings,
    };
    char *history = state_file(&p, "history");
    char *errors = state_file(&p, "log");
    struct err e = {0};
    int status = 0;

    if (o->demo == NULL) { /* a recording leaves nothing behind */
        setup.history_path = history;
        setup.log_path = errors;
        setup.invitation = o->invitation;
        setup.invitation_path = kept;
    }
    e.code = show(&p, &setup, &e);
    if (e.code < 0) {
        status = e.code == P2P_ENOTSUP ? 2 : plainout_status(e.code);
        fprintf(stderr, "p2ptui: %s\n", e.text);
    }
    mem_set_string(&o->demo, e.code == TUI_WANTS_DEMO ? demo : NULL);
    link_free(p.link);
    free(history);
    free(errors);
    free(demo);
    free(kept);
    free(user);
    return status;
}

/* The first page may ask for the demo. */
static int run_screens(struct options *o)
{
    int status = run_screen(o);

    if (o->demo != NULL) {
        hold_signals();
        mem_set_string(&o->record, NULL);
        status = run_screen(o);
        puts(_("That was the demo. Start p2ptui again to begin."));
    }
    return status;
}

/* ---- Without a screen ------------------------------------------------- */

static int run(struct options *o)
{
    struct link *link = link_new();
    struct engine *engine = NULL;
    struct err e = {0};
    int status;

    e.code = start_engine(o, link, &engine, &e);
    if (e.code < 0) {
        status = complain(o, &e);
    } else {
        unblock_signals_but_ends();
        status = run_plain(o, link);
        engine_free(engine);
    }
    link_free(link);
    return status;
}

int main(int argc, char **argv)
{
    struct options options;
    struct err e = {0};
    int status = 0;
    int rv;

    router_take_over(argc, argv);
    prepare_process();
    log_set_level(LOG_LEVEL_WARN);
    rv = options_read(argc, argv, &options, &e);
    use_language(&options);
    rv = rv < 0 ? rv : add_lines(&options, &e);
    if (rv < 0) {
        e.code = rv;
        status = complain(&options, &e);
    } else if (options.mode == OPTIONS_HELP) {
        options_print_help();
    } else if (options.mode == OPTIONS_VERSION) {
        options_print_version();
    } else if (options.mode == OPTIONS_PRINT_CONFIG) {
        options_print_config(&options);
    } else if (options.demo != NULL && options.mode != OPTIONS_SCREEN) {
        e.code = err_set(&e, P2P_EUSAGE, "%s",
                         _("--demo plays on the full screen; it needs a "
                           "terminal and no -c"));
        status = complain(&options, &e);
    } else if (options.invitation != NULL &&
               (options.json || options.mode > OPTIONS_PLAIN)) {
        e.code =
            err_set(&e, P2P_EUSAGE, "%s",
                    _("a script uses an invitation with -c 'join LINE USER'"));
        status = complain(&options, &e);
    } else if (options.record != NULL && options.mode != OPTIONS_SCREEN) {
        e.code = err_set(&e, P2P_EUSAGE, "%s",
                         _("--record keeps what the full screen is told; it "
                           "needs a terminal and no -c"));
        status = complain(&options, &e);
    } else {
        hold_signals();
        adopt_everywhere(&options.settings);
        status = options.mode == OPTIONS_SCREEN ? run_screens(&options)
                                                : run(&options);
    }
    options_close(&options);
    if (fflush(stdout) != 0 && status == 0) {
        fprintf(stderr, "p2ptui: %s\n", _("cannot write the output"));
        status = 1;
    }
    return status;
}
