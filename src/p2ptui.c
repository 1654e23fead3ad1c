/* SPDX-License-Identifier: MIT */
/* p2ptui: the client. This file only makes the parts, connects them, runs the
 * front end that the options ask for, and takes the parts down again.
 */
#include "config.h"

#include <fcntl.h>
#include <locale.h>
#include <signal.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/prctl.h>
#include <unistd.h>

#include "attach/attach.h"
#include "attach/background.h"
#include "attach/channel.h"
#include "attach/reaper.h"
#include "attach/remote.h"
#include "crypto/tlsctx.h"
#include "engine/core/hook/hook_process.h"
#include "engine/core/session/localtracker.h"
#include "engine/engine.h"
#include "engine/group/list/storedlist.h"
#include "engine/local/trash/trash.h"
#include "engine/upgrade/oldtext.h"
#include "engine/upgrade/pre01_profile.h"
#include "engine/upgrade/upgrade.h"
#include "nat/main.h"
#include "msgq/command.h"
#include "msgq/event.h"
#include "msgq/link.h"
#include "router/router.h"
#include "thumbnail/thumbnail.h"
#include "trust/invitation.h"
#include "tui/command/action.h"
#include "tui/command/subcommand.h"
#include "tui/setting/setting_store.h"
#include "tui/view/adopt.h"
#include "tui/screen/demo.h"
#include "tui/setting/launch.h"
#include "tui/setting/options.h"
#include "tui/setting/portprofile.h"
#include "tui/plain/askinvitation.h"
#include "tui/plain/firstuse.h"
#include "tui/plain/plain.h"
#include "tui/plain/plainhelp.h"
#include "tui/plain/plainout.h"
#include "tui/plain/plainset.h"
#include "tui/plain/plainstatus.h"
#include "tui/plain/plainwrite.h"
#include "tui/plain/prose.h"
#include "tui/plain/setuplog.h"
#include "tui/plain/shelltab.h"
#include "tui/terminal/stopsignal.h"
#include "tui/ui/newcomer.h"
#include "tui/ui/recorder.h"
#include "tui/ui/setup.h"
#include "tui/screen/tui.h"
#include "tunnel/tunnel.h"
#include "util/buf.h"
#include "util/child.h"
#include "util/clock.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/intl.h"
#include "util/log.h"
#include "util/mem.h"
#include "util/package.h"
#include "util/text.h"

/* It did not even start: say why, with --json as commands would. */
static int complain_as(const struct options *o, const char *command,
                       const struct err *e)
{
    struct event *reply;
    struct buf b;

    if (prose_columns(2) > 0) {
        plainwrite_error(&(struct plainwrite){0}, 0, e->text);
        return plainout_status(e->code);
    }
    if (!o->json) {
        fprintf(stderr, "p2ptui: %s\n", e->text);
        return plainout_status(e->code);
    }
    reply = event_new(EVENT_REPLY);
    reply->code = e->code;
    reply->text = mem_strdup(e->text);
    buf_init(&b, 64 * 1024);
    plainout_json(&b, command, reply, NULL);
    fwrite(buf_head(&b), 1, buf_length(&b), stdout);
    buf_close(&b);
    event_free(reply);
    return plainout_status(e->code);
}

static int complain(const struct options *o, const struct err *e)
{
    return complain_as(o, NULL, e);
}

/* What every thread inherits, so it comes before the first of them. */
static void prepare_process(void)
{
    tlsctx_keep_at_exit(); /* beside a hung disk, workers may still run then */
    package_use_locale();
    setlocale(LC_NUMERIC, "C"); /* files and protocols are not localised */
    prctl(PR_SET_DUMPABLE, 0);  /* keys and passwords are in memory */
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
        package_use_locale();
        package_apply_language();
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
                       _("This tracker address is incomplete or mistyped. Copy "
                         "it again."));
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
        .yields = settings_on(s, SETTING_YIELD),
        .at_once = (unsigned)settings_number(s, SETTING_AT_ONCE),
        .is_at_once_set =
            settings_origin(s, SETTING_AT_ONCE) != ORIGIN_BUILT_IN,
        .dscp = (unsigned)settings_number(s, SETTING_DSCP),
    };

    (void)speed_parse(settings_value(s, SETTING_LIMIT_DOWN), &l.all[SPEED_DOWN],
                      NULL);
    (void)speed_parse(settings_value(s, SETTING_LIMIT_UP), &l.all[SPEED_UP],
                      NULL);
    return l;
}

/* ---- The engine, here or elsewhere ------------------------------------ */

enum { SPAWN_MS = 40000 /* for one in the background to be ready */ };

/* An engine may be started late, on another thread, while the front end changes
 * the settings: so all that it needs of them is copied first. */
struct parts {
    struct options *options;
    struct subcommand *subcommand; /* or NULL */
    struct setuplog *log;          /* or NULL */
    struct link *link;
    struct attach_setup attach_setup;
    struct engine_setup engine_setup;
    char *trackers, *settings, *wishes;
    char **words;
    struct attach *attach; /* NULL while a recording plays */
    struct engine *engine; /* when it runs in this process */
    bool has_waited;       /* for an upgrade */
    atomic_bool has_spawned, owns_engine;
};

static struct weblisten_settings links_of(const struct settings *s)
{
    return (struct weblisten_settings){
        .listen = mem_strdup(settings_value(s, SETTING_LINK_LISTEN)),
        .address = mem_strdup(settings_value(s, SETTING_LINK_ADDRESS)),
        .url = mem_strdup(settings_value(s, SETTING_LINK_URL)),
        .certificate = settings_path(s, SETTING_LINK_CERTIFICATE),
        .key = settings_path(s, SETTING_LINK_KEY),
    };
}

/* Whoever leaves the router alone wants no calls to the DHT either. */
static char *dht_of(const struct settings *s)
{
    const char *value = settings_value(s, SETTING_DHT);

    if (value[0] != '\0') {
        return mem_strdup(value);
    }
    return settings_on(s, SETTING_ROUTER) ? NULL : mem_strdup("off");
}

static struct engine_setup engine_setup_of(const struct options *o)
{
    struct engine_setup setup = {
        .is_dir_named = settings_origin(&o->settings, SETTING_DOWNLOAD_DIR) >=
                        ORIGIN_ENVIRONMENT,
        .state_dir = o->state_dir,
        .download_dir = o->download_dir,
        .trackers = o->trackers,
        .tracker_count = o->tracker_count,
        .reserve = (uint64_t)settings_number(&o->settings, SETTING_RESERVE)
                   << 20,
        .check_days =
            (unsigned)settings_number(&o->settings, SETTING_CHECK_DAYS),
        .listen_host = o->listen.host,
        .listen_port = o->listen.port,
        .relay = (uint64_t)settings_number(&o->settings, SETTING_RELAY) << 10,
        .nested_ignore = settings_on(&o->settings, SETTING_NESTED_IGNORE),
        .seeks_lan = settings_on(&o->settings, SETTING_LAN),
        .asks_router = settings_on(&o->settings, SETTING_ROUTER),
        .dht = dht_of(&o->settings),
        .disk_threads =
            (unsigned)settings_number(&o->settings, SETTING_DISK_THREADS),
        .disk_memory =
            (size_t)settings_number(&o->settings, SETTING_DISK_MEMORY) << 20,
        .limits = limits_of(&o->settings),
        .links = links_of(&o->settings),
        .computer_name =
            mem_strdup(settings_value(&o->settings, SETTING_COMPUTER_NAME)),
        .status_program =
            mem_strdup(settings_value(&o->settings, SETTING_STATUS_COMMAND)),
        .download_program =
            mem_strdup(settings_value(&o->settings, SETTING_DOWNLOAD_COMMAND)),
        .connect_s = settings_number(&o->settings, SETTING_TIMEOUT_CONNECT),
        .request_s = settings_number(&o->settings, SETTING_TIMEOUT_REQUEST),
        .idle_s = settings_number(&o->settings, SETTING_TIMEOUT_IDLE),
        .tracker_s = settings_number(&o->settings, SETTING_TIMEOUT_TRACKER),
    };

    trash_set_days((unsigned)settings_number(&o->settings, SETTING_TRASH_DAYS),
                   settings_origin(&o->settings, SETTING_TRASH_DAYS) !=
                       ORIGIN_BUILT_IN);
    trash_set_yielding(settings_on(&o->settings, SETTING_TRASH_YIELDS));
    return setup;
}

static void close_engine_setup(struct engine_setup *setup)
{
    weblisten_settings_close(&setup->links);
    free(setup->computer_name);
    free(setup->dht);
    free(setup->status_program);
    free(setup->download_program);
}

/* Settings may have changed while a background process waited to take over. Its
 * own front end runs no commands, so it does not touch them. */
static void reload_settings(struct parts *p)
{
    struct options *o = p->options;

    (void)setting_store_reload(&o->settings, &(struct err){0});
    contact_parse_listen(settings_value(&o->settings, SETTING_LISTEN),
                         &o->listen, NULL);
    close_engine_setup(&p->engine_setup);
    p->engine_setup = engine_setup_of(o);
    free(p->settings);
    p->attach_setup.settings = p->settings = launch_settings(o, false);
}

static int start_engine(void *arg, struct link *link, struct err *e)
{
    struct parts *p = arg;
    int rv;

    if (p->options->in_background) {
        reload_settings(p);
    }
    p->engine_setup.link = link;
    rv = engine_new(&p->engine_setup, &p->engine, e);
    p->owns_engine = rv == 0;
    return rv;
}

/* An engine that is starting has the lock, but no socket yet. */
static int await_engine(void *arg, struct link *link, struct err *e)
{
    const struct parts *p = arg;
    char *path = mem_join(p->options->state_dir, "lock");
    const int fd = open(path, O_RDONLY | O_CLOEXEC);
    const bool is_held = fd >= 0 && flock(fd, LOCK_SH | LOCK_NB) < 0;

    (void)link;
    fd_close(fd);
    free(path);
    return is_held ? err_set(e, P2P_EAGAIN, "%s", _(err_text(P2P_EBUSY)))
                   : P2P_ENOENT;
}

static void join_engine(void *arg)
{
    const struct parts *p = arg;

    engine_free(p->engine);
}

static bool is_upgrading(void *arg)
{
    struct parts *p = arg;
    bool has_begun = upgrade_has_begun(p->engine_setup.state_dir);

    if (has_begun && !p->has_waited) {
        p->has_waited = true;
        log_warn(
            "upgrade", "%s",
            _("waiting for another p2ptui, which is upgrading the profile"));
    }
    return has_begun;
}

/* When this fails the engine is started here, and says why. An upgrade is done
 * first, where the user sees it and no time limit applies. */
static bool spawn_engine(void *arg)
{
    struct parts *p = arg;
    struct child c;

    if (upgrade_if_due(p->engine_setup.state_dir) < 0) {
        return false;
    }
    p->has_spawned =
        child_start(&c, CHILD_SELF, (const char *const *)p->words) == 0 &&
        child_end(&c, SPAWN_MS) == 0;
    p->attach_setup.is_provisional =
        p->has_spawned && p->subcommand != NULL &&
        p->subcommand->action->kind == COMMAND_JOIN;
    return p->has_spawned;
}

static enum attach_role role_of(const struct options *o)
{
    if (o->mode == OPTIONS_HEADLESS) {
        return o->in_background ? ATTACH_BACKGROUND : ATTACH_HEADLESS;
    }
    return o->mode == OPTIONS_SCREEN ? ATTACH_SCREEN : ATTACH_SCRIPT;
}

static void parts_init(struct parts *p, struct options *o, struct subcommand *s)
{
    bool runs_on =
        (o->mode == OPTIONS_SCREEN ||
         (o->mode == OPTIONS_COMMANDS && s != NULL && s->needs_engine)) &&
        settings_on(&o->settings, SETTING_RUN_ON);

    launch_upgrade_unit(o);
    *p = (struct parts){
        .options = o,
        .subcommand = s,
        .link = link_new(),
        .engine_setup = engine_setup_of(o),
        .trackers = launch_trackers(o),
        .settings = launch_settings(o, false),
        .wishes = launch_settings(o, true),
        .words = launch_words(o, "p2ptui", "--background"),
    };
    p->attach_setup = (struct attach_setup){
        .role = role_of(o),
        .link = p->link,
        .state_dir = o->state_dir,
        .download_dir = o->download_dir,
        .is_usual_dir = !p->engine_setup.is_dir_named,
        .has_options = launch_has_options(o) || p->engine_setup.is_dir_named,
        .trackers = p->trackers,
        .settings = p->settings,
        .wishes = p->wishes,
        .start = o->has_wrong_line || plainstatus_is_alone(o, s) ? await_engine
                                                                 : start_engine,
        .join = join_engine,
        .is_upgrading = is_upgrading,
        .spawn = runs_on ? spawn_engine : NULL,
        .arg = p,
    };
}

static void parts_close(struct parts *p)
{
    setuplog_free(p->log);
    link_free(p->link);
    launch_free_words(p->words);
    close_engine_setup(&p->engine_setup);
    free(p->trackers);
    free(p->settings);
    free(p->wishes);
}

/* Who never had an account here is led to one. Who logged out still has the
 * card of it. */
static bool has_had_account(const struct options *o)
{
    return fd_exists_in(o->state_dir, "account");
}

static bool is_first_run(const struct options *o)
{
    return !has_had_account(o) && !pre01_profile_exists(o->state_dir);
}

static char *parse_invitation(const char *text)
{
    struct invitation found;
    char line[INVITATION_MAX], *copy = NULL;

    if (invitation_find(text, &found, NULL) == 0) {
        invitation_write(&found, line);
        copy = mem_strdup(line);
    }
    mem_wipe(&found, sizeof found);
    mem_wipe(line, sizeof line);
    return copy;
}

static const char *find_local_tracker(void)
{
    return localtracker_answers() ? LOCALTRACKER_HOST : NULL;
}

static int run_plain(const struct parts *p)
{
    struct options *o = p->options;
    struct plain_setup setup = {
        .link = p->link,
        .subcommand = p->subcommand,
        .has_no_engine = p->attach == NULL,
        .has_spawned = p->has_spawned,
        .owns_engine = p->owns_engine,
        .find_local_tracker = find_local_tracker,
        .commands = o->commands,
        .command_count = o->command_count,
        .log = p->log,
        .reads_input = o->mode == OPTIONS_PLAIN,
        .serves = o->mode == OPTIONS_HEADLESS,
        .is_new = is_first_run(o) && o->tracker_count == 0,
        .invitation = o->invitation,
        .first_dir = o->first_dir,
        .parse_invitation = parse_invitation,
        .json = o->json,
        .quiet = o->quiet,
        .timeout_s = o->timeout_s,
        .password = o->password,
        .password_refusal = o->password_refusal,
        .password_file = o->password_file,
        .options = o,
    };
    int status;

    if (p->subcommand == NULL || !p->subcommand->begins_profile) {
        return plain_run(&setup);
    }
    firstuse_begin(o->state_dir, p->subcommand->line.command);
    status = plain_run(&setup);
    if (status == 0 || is_first_run(o)) {
        firstuse_end(o->state_dir);
    }
    return status;
}

/* ---- The full screen -------------------------------------------------- */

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

/* Where it is installed, in the sources that this was built in or below, or in
 * the portable archive. */
static char *find_demo(void)
{
    static const char *const places[] = {"data", "../data",
                                         "../share/doc/p2ptui/examples"};
    char *self = realpath("/proc/self/exe", NULL);
    char *path = mem_strdup(EXAMPLESDIR "/demo.tape");

    for (size_t i = 0; self != NULL && i < 3 && access(path, R_OK) != 0; i++) {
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

/* `shown` is what the screen returned. Its terminal is given back by now. */
static int leave_engine(const struct parts *p, int shown, struct err *e)
{
    struct err trouble;
    int rv = attach_end(p->attach, &trouble);

    if (rv < 0) {
        *e = trouble;
        return rv;
    }
    if (rv == ATTACH_WAS_ENDED) {
        fprintf(stderr, "%s\n", _("p2ptui was ended from elsewhere."));
    } else if (shown == TUI_RUNS_ON && !p->options->quiet &&
               strcmp(p->options->profile, "default") != 0) {
        fprintf(stderr,
                _("p2ptui keeps running. The same command reopens it; 'p2ptui "
                  "-p %s quit' ends it.\n"),
                p->options->profile);
    } else if (shown == TUI_RUNS_ON && !p->options->quiet) {
        fprintf(stderr, "%s\n",
                _("p2ptui keeps running. The same command reopens it; 'p2ptui "
                  "quit' ends it."));
    }
    if (rv != ATTACH_WAS_ENDED && shown == TUI_RUNS_ON) {
        (void)firstuse_mention_reboot(p->options);
    }
    return shown;
}

/* What tells the screen things: an engine, or a recording. */
static int start_source(struct parts *p, struct tui_setup *setup,
                        struct demo **demo, struct err *e)
{
    return p->options->demo != NULL
               ? demo_start(p->options->demo, p->link, demo, &setup->now, e)
               : attach_new(&p->attach_setup, &p->attach, e);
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
    char *socket = state_file(p, CHANNEL_SOCKET);
    bool is_first = access(socket, F_OK) != 0;
    int rv = start_recorder(p->options, &recorder, e);

    rv = rv == 0 ? start_source(p, setup, &demo, e) : rv;
    if (rv == 0) {
        setup->recorder = recorder;
        rv = tui_run(p->link, setup, e); /* takes the signals itself */
        unblock_signals();
        if (rv < 0 && is_first) { /* nobody knows of its engine */
            link_send(p->link,
                      command_new(COMMAND_QUIT, link_next_request(p->link)));
        }
        rv = p->attach != NULL ? leave_engine(p, rv, e) : rv;
        demo_free(demo);
    }
    recorder_free(recorder);
    free(socket);
    return rv;
}

static int run_screen(struct options *o)
{
    struct parts p = {.options = o};
    char *demo = find_demo();
    char *kept = state_file(&p, "invitation");
    char *old_user = pre01_profile_user(p.options->state_dir);
    char *user = old_user != NULL ? old_user : last_user(&p);
    struct tui_setup setup = {
        .first_run = o->demo == NULL && is_first_run(o),
        .is_old_profile = !has_had_account(o) && !is_first_run(o),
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
        setup.options = o;
    } else {
        mem_set_string(&o->settings.path, NULL);
    }
    if (setup.first_run && o->tracker_count == 0 && o->invitation == NULL &&
        localtracker_answers()) {
        setup.local_tracker = LOCALTRACKER_HOST;
    }
    parts_init(&p, o, NULL);
    e.code = show(&p, &setup, &e);
    if (e.code < 0) {
        status = e.code == P2P_ENOTSUP ? 2 : plainout_status(e.code);
        fprintf(stderr, "p2ptui: %s\n", e.text);
    }
    mem_set_string(&o->demo, e.code == TUI_WANTS_DEMO ? demo : NULL);
    parts_close(&p);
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

/* Such a unit has not failed when an engine runs already. No line in it could
 * say so, since real failures have the same status. */
static bool is_unit_for_engine(const struct options *o)
{
    const char *pid = getenv("SYSTEMD_EXEC_PID");

    return o->command_count == 0 && !o->has_subcommand && pid != NULL &&
           strtol(pid, NULL, 10) == getpid();
}

/* `ready` is the descriptor of background_enter(), or -1. */
static int run_attached(struct parts *p, int ready)
{
    struct err e = {0};
    int status = 0;

    e.code = attach_new(&p->attach_setup, &p->attach, &e);
    if (e.code == 0) {
        if (ready >= 0 && prose_columns(1) > 0) {
            prose_print(1, _("{Started.}\n"));
        }
        if (ready >= 0) {
            (void)firstuse_mention_reboot(p->options);
            background_ready(ready, p->options->state_dir);
        }
        unblock_signals_but_ends();
        status = run_plain(p);
        attach_end(p->attach, &e);
    } else if (e.code == P2P_ENOENT && p->attach_setup.start == await_engine) {
        unblock_signals_but_ends();
        return run_plain(p);
    }
    if (e.code == ATTACH_IS_THERE && is_unit_for_engine(p->options)) {
        fprintf(stderr, "p2ptui: %s\n", e.text);
        return 0;
    }
    if (e.code == ATTACH_IS_THERE && ready >= 0 && prose_columns(1) > 0) {
        prose_print(1, _("p2ptui is running already.\n"));
    }
    if (e.code == ATTACH_IS_THERE) {
        e.code = p->options->in_background ? 0 : P2P_EBUSY;
    }
    return e.code < 0 ? complain(p->options, &e) : status;
}

static int run(struct options *o, struct subcommand *s)
{
    int ready = o->in_background ? background_enter() : -1;
    struct err e = {0};
    struct parts p;
    int status;

    if (o->in_background && ready < 0) {
        err_set(&e, ready, _("cannot go to the background: %s"),
                _(err_text(ready)));
        return complain(o, &e);
    }
    parts_init(&p, o, s);
    status = o->is_setup && setuplog_open(o->state_dir, &p.log, &e) < 0
                 ? complain(o, &e)
                 : run_attached(&p, ready);
    parts_close(&p);
    return status;
}

static int run_front_end(struct options *o, struct subcommand *s)
{
    struct err e = {0};

    if (portprofile_applies(o)) {
        char *running = remote_listen_setting(o->state_dir);

        portprofile_choose(o, running);
        free(running);
    }
    hold_signals();
    e.code = reaper_enter();
    if (e.code < 0) {
        err_set(&e, e.code, "fork: %s", _(err_text(e.code)));
        return complain(o, &e);
    }
    adopt_everywhere(&o->settings);
    return o->mode == OPTIONS_SCREEN ? run_screens(o) : run(o, s);
}

static int start_no_engine(void *arg, struct link *link, struct err *e)
{
    (void)arg;
    (void)link;
    (void)e;
    return P2P_ENOENT;
}

static struct link *connect_for_tab(const char *state_dir)
{
    static struct attach_setup s = {.wishes = "", .start = start_no_engine};
    struct attach *a;

    s.link = link_new();
    s.state_dir = state_dir;
    return attach_new(&s, &a, &(struct err){0}) == 0 ? s.link : NULL;
}

static void print_help(void)
{
    struct buf overview, all;
    char *text;

    buf_init(&overview, UINT16_MAX);
    buf_init(&all, UINT16_MAX);
    plainhelp_overview(&overview);
    options_help(&all, &overview);
    buf_close(&overview);
    buf_append(&all, "", 1);
    text = prose_render(1, (const char *)buf_head(&all));
    fputs(text, stdout);
    package_print_links();
    buf_close(&all);
    free(text);
}

/* A new profile is set up by the guide, whose questions only a person answers.
 */
static int check_account(const struct options *o, struct subcommand *s,
                         struct err *e)
{
    const struct command *c = s->line.command;
    const bool is_person =
        o->mode == OPTIONS_COMMANDS && !o->json && isatty(0) && isatty(1);
    const bool may_ask = is_person && o->tracker_count == 0;

    if (c == NULL || o->command_count > 0 ||
        (c->kind != COMMAND_UPLOAD_FILE && c->kind != COMMAND_JOIN) ||
        !(is_first_run(o) ||
          (may_ask && firstuse_is_repeated(o->state_dir, c)))) {
        return 0;
    }
    s->needs_engine |= is_person; /* a new member passes files on */
    if (c->kind == COMMAND_JOIN && c->user != NULL) {
        return 0;
    }
    s->begins_profile = may_ask;
    if (s->begins_profile) {
        return subcommand_check_new_group(s, e);
    }
    return err_set(e, P2P_ENOTLOGIN, _("you have no account yet; run: %s%s"),
                   c->kind == COMMAND_UPLOAD_FILE && o->tracker_count == 0
                       ? "p2ptui host start; "
                       : "",
                   c->kind == COMMAND_JOIN
                       ? "p2ptui join INVITATION USER"
                       : "p2ptui register USER; p2ptui create_group GROUP; "
                         "p2ptui share PATH GROUP; p2ptui invite GROUP");
}

static int read_subcommand(const struct options *o, struct subcommand *s,
                           struct err *e)
{
    if (s->count == 0 || o->mode >= OPTIONS_HELP) {
        return 0;
    }
    if (!o->json && o->command_count == 0 && isatty(1) &&
        tcgetpgrp(0) == getpgrp()) {
        askinvitation_for_join(s, parse_invitation);
    }
    return subcommand_parse(s, e) < 0 ? P2P_EUSAGE : check_account(o, s, e);
}

/* The settings file of an older profile is converted first. */
static int read_options(const struct subcommand *sub, struct options *out,
                        struct err *e)
{
    char *state_dir, *path;

    if (options_locate(sub->argc, sub->argv, &state_dir, &path)) {
        oldtext_convert_settings(state_dir, path);
        free(state_dir);
        free(path);
    }
    return options_read(sub->argc, sub->argv, sub->count > 0, out, e);
}

int main(int argc, char **argv)
{
    struct subcommand sub;
    struct options options;
    struct err e = {0};
    int status = 0;
    int rv;

    router_take_over(argc, argv);
    nat_take_over(argc, argv);
    thumbnail_take_over(argc, argv);
    hook_process_take_over(argc, argv);
    prepare_process();
    log_set_level(LOG_LEVEL_WARN);
    if (argc == 3 && strcmp(argv[1], "--complete") == 0) {
        shelltab_run(argv[2], connect_for_tab, storedlist_read);
    }
    subcommand_take(&sub, argc, argv);
    rv = read_options(&sub, &options, &e);
    use_language(&options);
    prose_setup(&options);
    newcomer_set_dht_supported(tunnel_is_supported());
    if (rv == 0 && (rv = add_lines(&options, &e)) < 0) {
        options.has_wrong_line =
            settings_origin(&options.settings, SETTING_TRACKER) <= ORIGIN_FILE;
    }
    if (options.has_wrong_line && plainset_needs_no_settings(&options, &sub)) {
        e = (struct err){0};
        rv = 0;
    }
    rv = rv < 0 ? rv : read_subcommand(&options, &sub, &e);
    if (rv < 0) {
        e.code = rv;
        status = complain_as(
            &options, sub.action != NULL ? sub.action->command : NULL, &e);
    } else if (options.mode == OPTIONS_HELP && sub.action != NULL) {
        status = plain_help(sub.action->command, options.json);
    } else if (options.mode == OPTIONS_COMMANDS && options.command_count == 0 &&
               sub.action == action_find("help.commands")) {
        status = plain_help(sub.line.command->text, options.json);
    } else if (options.mode == OPTIONS_HELP) {
        print_help();
    } else if (options.mode == OPTIONS_VERSION) {
        options_print_version();
        fputs(tunnel_version_note(), stdout);
        package_print_abilities(package_client_abilities);
    } else if (options.mode == OPTIONS_PRINT_CONFIG) {
        options_print_config(&options);
    } else if (options.demo != NULL && options.mode != OPTIONS_SCREEN) {
        e.code = err_set(
            &e, P2P_EUSAGE, "%s",
            _("--demo plays in the TUI; it needs a terminal and no -c"));
        status = complain(&options, &e);
    } else if (options.invitation != NULL &&
               (options.json || options.mode > OPTIONS_PLAIN)) {
        e.code = err_set(&e, P2P_EUSAGE, "%s",
                         _("a script uses an invitation with 'p2ptui join "
                           "INVITATION USER'"));
        status = complain(&options, &e);
    } else if (options.in_background && options.command_count + sub.count > 0) {
        e.code = err_set(
            &e, P2P_EUSAGE, "%s",
            _("--background takes no -c; give the commands afterwards"));
        status = complain(&options, &e);
    } else if (options.record != NULL && options.mode != OPTIONS_SCREEN) {
        e.code = err_set(
            &e, P2P_EUSAGE, "%s",
            _("--record records a TUI session; it needs a terminal and no -c"));
        status = complain(&options, &e);
    } else {
        status = run_front_end(&options, sub.count > 0 ? &sub : NULL);
        if (options.mode == OPTIONS_COMMANDS) {
            stopsignal_reraise();
        }
    }
    options_close(&options);
    subcommand_close(&sub);
    if (fflush(stdout) != 0 && status == 0) {
        fprintf(stderr, "p2ptui: %s\n", _("cannot write the output"));
        status = 1;
    }
    return status;
}
