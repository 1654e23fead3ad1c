/* SPDX-License-Identifier: MIT */
#include "config.h"

#include <errno.h>
#include <getopt.h>
#include <inttypes.h>
#include <signal.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <unistd.h>

#include "confine/confine.h"
#include "engine/peers/peer/upload_control_shared.h"
#include "engine/peers/peer/upload_control_conn.h"
#include "nat/main.h"
#include "net/bulletin.h"
#include "net/listener.h"
#include "router/router.h"
#include "tracker/admin/operate.h"
#include "tracker/admin/status.h"
#include "tracker/backup.h"
#include "tracker/cluster/cluster.h"
#include "tracker/confinement.h"
#include "tracker/lastoptions.h"
#include "tracker/localcluster.h"
#include "tracker/service.h"
#include "tracker/statussearch.h"
#include "tracker/store/dbformat.h"
#include "tracker/store/keys.h"
#include "tracker/thirdmember.h"
#include "tracker/tracker.h"
#include "tracker/trackerconf.h"
#include "tunnel/tunnel.h"
#include "util/child.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/intl.h"
#include "util/log.h"
#include "util/mem.h"
#include "util/package.h"
#include "util/spelling.h"
#include "util/text.h"
#include "util/textfile.h"

#define PROGRAM "p2p-tracker"

enum { EXIT_USAGE = 2 };

/* ---- Messages ----------------------------------------------------------- */

static int usage_error(const char *text)
{
    fprintf(stderr, "%s: %s\n", PROGRAM, text);
    fprintf(stderr, _("Try '%s --help' for more information.\n"), PROGRAM);
    return EXIT_USAGE;
}

static int close_output(void)
{
    if (fflush(stdout) != 0 || ferror(stdout) != 0) {
        fprintf(stderr, "%s: %s: %s\n", PROGRAM, _("standard output"),
                strerror(errno));
        return EXIT_FAILURE;
    }
    return EXIT_SUCCESS;
}

static int show_version(void)
{
    printf("%s (p2ptui) %s\n", PROGRAM, PACKAGE_VERSION);
    puts(
        _("License MIT.\n"
          "This is free software: you are free to change and redistribute it.\n"
          "There is NO WARRANTY, to the extent permitted by law."));
    if (cluster_why_unsupported() != NULL) {
        printf("Note: %s.\n", cluster_why_unsupported());
    }
    fputs(tunnel_version_note(), stdout);
    package_print_abilities(package_tracker_abilities);
    return close_output();
}

static int show_help(void)
{
    printf(_("Usage: %s [OPTION]... [PORT]\n"
             "   or: %s [OPTION]... TRACKERS_FILE ID\n"
             "   or: %s status [OPTION]...\n"),
           PROGRAM, PROGRAM, PROGRAM);
    printf(_("   or: %s COMMAND [OPTION]... [ARGUMENT]...\n"), PROGRAM);
    fputs(
        _("Keep the accounts, groups and file lists of p2ptui users.\n\n"
          "Without arguments it listens on port 16666 of all addresses.\n"
          "TRACKERS_FILE lists one tracker per line; ID is this one's line "
          "number,\n"
          "counted from 1.\n\n"
          "      --data-dir DIR         state and keys (default: "
          "$STATE_DIRECTORY, else\n"
          "                               $XDG_STATE_HOME/p2p-tracker)\n"
          "      --listen [ADDR:]PORT   where clients connect; port 0 takes a "
          "free one\n"
          "      --http [ADDR:]PORT|off metrics and health (default: "
          "127.0.0.1:16667)\n"
          "      --relay RATE           relay up to RATE bytes/s, such as 2M, "
          "for members\n"
          "                               who cannot connect directly "
          "(default: 0)\n"
          "      --config FILE          configuration file\n"
          "      --sandbox              drop access to the user's files "
          "outside DIR\n"
          "      --fingerprint          print the certificate's pin and exit\n"
          "      --help                 show this help and exit\n"
          "      --version              show the version and exit\n"),
        stdout);
    fputs(_("\nCommands to run a tracker:\n"
            "  start        run it in the background, even after logout; "
            "print its address\n"
            "  stop         stop it\n"
            "  restart      stop it and start it again\n"
            "  line         print the tracker address that users need\n"
            "  backup DIR   copy its data and keys, also while it runs\n"),
          stdout);
    fputs(
        _("  restore DIR  restore such a copy into an empty data directory\n\n"
          "A cluster of three trackers survives the failure of one:\n"
          "  new-cluster HOST:PORT...   print the TRACKERS_FILE for all of "
          "them\n"
          "Start an additional member with the output of add-member as its "
          "argument.\n"
          "      --quiet                start without waiting for the address\n"
          "      --yes                  promote without asking\n"),
        stdout);
    puts(_("\nCommands for the running tracker with the same data directory:"));
    operate_help(stdout);
    package_print_links();
    return close_output();
}

/* ---- Command line ------------------------------------------------------- */

static int ask_for_secret(const struct tracker_options *o, const char *file)
{
    const char *dir = o->command_dir;
    char *list = charter_list(&o->setup.charter);
    char *file_word = spelling_escaped(file);
    char *dir_word = dir != NULL ? spelling_escaped(dir) : mem_strdup("");

    fprintf(stderr,
            _("%s: %s names several trackers, but has no secret by which they "
              "know each other.\n"),
            PROGRAM, file);
    if (o->setup.charter.has_pin) {
        fputs(_("If it is the users' copy, start with the whole file that "
                "new-cluster printed.\n"),
              stderr);
    }
    fputs(_("For a new cluster, complete it once, and copy it to the other "
            "trackers:\n"),
          stderr);
    fprintf(stderr, "  %s new-cluster %s%s%s >%s\n", PROGRAM, list,
            dir != NULL ? " --data-dir " : "", dir_word, file_word);
    free(dir_word);
    free(file_word);
    free(list);
    return EXIT_USAGE;
}

/* A trackers file and the line of this tracker. */
static int use_trackers_file(struct tracker_options *o, const char *file,
                             const char *id)
{
    struct charter *c = &o->setup.charter;
    struct err e = {0, ""};
    char *path = spelling_path(file);
    int rv = charter_read_file(path, c, &e);
    unsigned number = 0;

    free(path);
    if (rv < 0) {
        fprintf(stderr, "%s: %s\n", PROGRAM, e.text);
        return EXIT_USAGE;
    }
    if (trackerconf_read_count(id, UINT16_MAX, &number, &e) < 0 ||
        number > c->count) {
        fprintf(stderr, _("%s: ID must be a line of %s, from 1 to %d\n"),
                PROGRAM, file, (int)c->count);
        return EXIT_USAGE;
    }
    o->is_local_member = c->count > 1 && c->secret == NULL;
    if (o->is_local_member && (c->has_pin || !localcluster_fits(c))) {
        return ask_for_secret(o, file);
    }
    c->own = number - 1;
    if (o->listen == NULL && c->count == 1) {
        o->listen = mem_strdup(c->addresses[0]);
    }
    return EXIT_SUCCESS;
}

static int use_member_line(struct tracker_options *o, char *line)
{
    struct err e = {0, ""};
    int rv = charter_read_line(line, &o->setup.charter, &e);

    mem_wipe(line, strlen(line)); /* ps shows arguments to everybody */
    return rv < 0 ? usage_error(e.text) : EXIT_SUCCESS;
}

/* The same from the standard input, where nobody else ever sees it. */
static int read_member_line(struct tracker_options *o)
{
    char line[8192];
    size_t length = 0;
    int byte;

    while (length + 1 < sizeof line && (byte = getchar()) != EOF &&
           byte != '\n' && byte != '\r') {
        line[length++] = (char)byte;
    }
    line[textfile_normalize(line, length, NULL)] = '\0';
    return use_member_line(o, line);
}

/* A command that this process does itself; NULL: there is none of the name. */
static const struct tracker_chore *chore_named(const char *name);

/* Commands ignore case. A file of trackers may have such a name, and keeps it.
 */
static void lower_command(char *word)
{
    char *lower = mem_strdup(word);

    for (char *at = lower; *at != '\0'; at++) {
        *at = spelling_lower(*at);
    }
    if ((strcmp(lower, "status") == 0 || operate_knows(lower) ||
         chore_named(lower) != NULL) &&
        access(word, F_OK) != 0) {
        memcpy(word, lower, strlen(lower) + 1);
    }
    free(lower);
}

static int use_arguments(struct tracker_options *o, int count, char **arguments)
{
    struct contact c;
    struct err e = {0, ""};

    if (count == 0) {
        return EXIT_SUCCESS;
    }
    lower_command(arguments[0]);
    if (count == 1 && strcmp(arguments[0], "status") == 0) {
        o->wants_status = true;
        return EXIT_SUCCESS;
    }
    if (operate_knows(arguments[0]) || chore_named(arguments[0]) != NULL) {
        o->order = arguments;
        o->order_words = count;
        return EXIT_SUCCESS;
    }
    if (charter_is_line(arguments[0])) {
        return use_member_line(o, arguments[0]);
    }
    if (count == 1 && strcmp(arguments[0], "-") == 0) {
        return read_member_line(o);
    }
    if (count == 2) {
        return use_trackers_file(o, arguments[0], arguments[1]);
    }
    if (count > 2) {
        return usage_error(_("too many arguments"));
    }
    if (strspn(arguments[0], "0123456789") != strlen(arguments[0]) ||
        contact_parse_listen(arguments[0], &c, &e) < 0) {
        fprintf(stderr, _("%s: '%s' is neither a port nor a command\n"),
                PROGRAM, arguments[0]);
        return EXIT_USAGE;
    }
    if (o->listen == NULL) {
        o->listen = mem_strdup(arguments[0]);
    }
    return EXIT_SUCCESS;
}

static void set_path(char **at, const char *text)
{
    free(*at);
    *at = spelling_path(text);
}

enum {
    OPTION_DATA_DIR = 256,
    OPTION_LISTEN,
    OPTION_HTTP,
    OPTION_RELAY,
    OPTION_CONFIG,
    OPTION_SANDBOX,
    OPTION_FINGERPRINT,
    OPTION_QUIET,
    OPTION_YES,
    OPTION_HELP,
    OPTION_VERSION
};

static const struct option long_options[] = {
    {"data-dir", required_argument, NULL, OPTION_DATA_DIR},
    {"listen", required_argument, NULL, OPTION_LISTEN},
    {"http", required_argument, NULL, OPTION_HTTP},
    {"relay", required_argument, NULL, OPTION_RELAY},
    {"config", required_argument, NULL, OPTION_CONFIG},
    {"sandbox", no_argument, NULL, OPTION_SANDBOX},
    {"fingerprint", no_argument, NULL, OPTION_FINGERPRINT},
    {"quiet", no_argument, NULL, OPTION_QUIET},
    {"yes", no_argument, NULL, OPTION_YES},
    {"help", no_argument, NULL, OPTION_HELP},
    {"version", no_argument, NULL, OPTION_VERSION},
    {NULL, 0, NULL, 0},
};

/* -1: go on; otherwise the exit status. */
static int parse(struct tracker_options *o, int argc, char **argv)
{
    int option;
    int rv;

    while ((option = getopt_long(argc, argv, "", long_options, NULL)) != -1) {
        switch (option) {
        case OPTION_DATA_DIR:
            set_path(&o->command_dir, optarg);
            break;
        case OPTION_LISTEN:
            mem_set_string(&o->listen, optarg);
            break;
        case OPTION_HTTP:
            mem_set_string(&o->http, optarg);
            break;
        case OPTION_RELAY:
            mem_set_string(&o->relay, optarg);
            break;
        case OPTION_CONFIG:
            set_path(&o->config, optarg);
            o->config_is_given = true;
            break;
        case OPTION_SANDBOX:
            o->is_confined = true;
            break;
        case OPTION_FINGERPRINT:
            o->wants_fingerprint = true;
            break;
        case OPTION_QUIET:
            o->is_quiet = true;
            break;
        case OPTION_YES:
            o->is_sure = true;
            break;
        case OPTION_HELP:
            return show_help();
        case OPTION_VERSION:
            return show_version();
        default:
            fprintf(stderr, _("Try '%s --help' for more information.\n"),
                    PROGRAM);
            return EXIT_USAGE;
        }
    }
    rv = use_arguments(o, argc - optind, argv + optind);
    return rv == EXIT_SUCCESS ? -1 : rv;
}

/* ---- Options for the next start ----------------------------------------- */

enum { ARGV_MAX = 2 * sizeof(long_options) / sizeof(long_options[0]) };

/* A service has another working directory. */
static void make_real(char **path)
{
    char *real = realpath(*path, NULL);

    if (real != NULL) {
        free(*path);
        *path = real;
    }
}

static const char **add_option(const char **at, const char *name,
                               const char *value)
{
    if (value != NULL) {
        *at++ = name;
        *at++ = value;
    }
    return at;
}

/* The command line that runs this tracker in the foreground. */
static void list_options(const struct tracker_options *o, const char *program,
                         const char *argv[ARGV_MAX])
{
    const char **at = argv;

    *at++ = program;
    if (o->is_confined) {
        *at++ = "--sandbox";
    }
    at = add_option(at, "--data-dir", o->data_dir);
    at = add_option(at, "--config", o->config_is_given ? o->config : NULL);
    at = add_option(at, "--listen", o->listen);
    at = add_option(at, "--relay", o->relay);
    at = add_option(at, "--http", o->http);
    *at = NULL;
}

/* A member's address counts as its --listen: once it is the last member, it
 * would start without the trackers file on the default port. */
static void save_options(const struct tracker_options *o, char *address)
{
    struct tracker_options saved = *o;
    const char *argv[ARGV_MAX];

    saved.config = mem_strdup(o->config);
    make_real(&saved.config);
    if (o->setup.charter.count > 1 && !o->setup.has_listen) {
        saved.listen = address;
    }
    list_options(&saved, PROGRAM, argv);
    lastoptions_save(o->data_dir, argv);
    free(saved.config);
}

/* `value` is NULL for an option that takes none. */
static void say_kept(const struct tracker_options *o, const char *name,
                     const char *value)
{
    char *safe = text_safe_string(value != NULL ? value : "");

    if (!o->is_quiet) {
        fprintf(stderr, _("%s: keeping %s %s\n"), PROGRAM, name, safe);
    }
    free(safe);
}

/* `new_config` may be NULL. Its keys are the options' names without "--". */
static void keep_option(struct tracker_options *o, const char *new_config,
                        const char *name, char **given, const char *last)
{
    if (*given == NULL && last != NULL &&
        (new_config == NULL || !trackerconf_has_key(new_config, name + 2))) {
        mem_set_string(given, last);
        say_kept(o, name, last);
    }
}

static bool is_running(const char *data_dir)
{
    const int fd = bulletin_open(data_dir);

    fd_close(fd);
    return fd >= 0;
}

/* Add those options of the last start that are not given anew, by an option or
 * by a --config that the last start did not name. */
static int keep_options(struct tracker_options *o, struct err *e)
{
    const char *values[OPTION_VERSION + 1] = {NULL};
    const char *new_config = NULL;
    char *last_config = NULL;
    struct lastoptions last;
    int option;

    lastoptions_load(o->data_dir, &last);
    if (last.argc == 0 && is_running(o->data_dir)) {
        free(last.text);
        return err_set(e, P2P_ENOENT,
                       "the running tracker has not saved its options; run "
                       "'stop', then 'start' with the options that it needs");
    }
    optind = opterr = 0;
    while (last.argc > 0 && (option = getopt_long(last.argc, last.argv, "",
                                                  long_options, NULL)) != -1) {
        values[option] = optarg != NULL ? optarg : "";
    }
    if (values[OPTION_CONFIG] != NULL) {
        last_config = mem_strdup(values[OPTION_CONFIG]);
        make_real(&last_config);
    }
    make_real(&o->config);
    if (o->config_is_given && !text_equal(o->config, last_config)) {
        new_config = o->config;
    }
    keep_option(o, new_config, "--listen", &o->listen, values[OPTION_LISTEN]);
    keep_option(o, new_config, "--http", &o->http, values[OPTION_HTTP]);
    keep_option(o, new_config, "--relay", &o->relay, values[OPTION_RELAY]);
    if (!o->config_is_given && last_config != NULL) {
        mem_set_string(&o->config, last_config);
        o->config_is_given = true;
        say_kept(o, "--config", o->config);
    }
    if (values[OPTION_SANDBOX] != NULL) {
        o->is_confined = true;
        say_kept(o, "--sandbox", NULL);
    }
    free(last_config);
    free(last.text);
    return 0;
}

/* ---- The process -------------------------------------------------------- */

/* No files for others, no core with keys in it, no death by a closed socket or
 * a file size limit. */
static void harden(void)
{
    struct rlimit limit = {0, 0};

    umask(077);
    setrlimit(RLIMIT_CORE, &limit);
#ifndef __SANITIZE_ADDRESS__ /* its leak check must look into the process */
    prctl(PR_SET_DUMPABLE, 0);
#endif
    signal(SIGPIPE, SIG_IGN);
    signal(SIGXFSZ, SIG_IGN);
    fd_raise_limit();
}

struct tracker_running {
    struct tracker_options *options;
    struct tracker *tracker;
    struct thirdmember *third; /* or NULL */
};

static void on_members(void *third, const struct replica_status *s)
{
    thirdmember_tick(third, s);
}

static void reload(void *arg)
{
    struct tracker_running *r = arg;
    struct err e = {0, ""};
    struct tracker_options fresh = *r->options;

    tracker_setup_init(&fresh.setup);
    fresh.data_dir = NULL; /* does not change while running */
    service_notify("RELOADING=1");
    if (trackerconf_resolve(&fresh, &e) < 0) {
        log_error("tracker", "not reloaded: %s", e.text);
    } else {
        log_set_level(fresh.level);
        upload_control_shared_enable(fresh.owner_yields);
        tracker_reload(r->tracker, &fresh.setup);
        thirdmember_reload(r->third);
        log_info("tracker", "configuration reloaded");
    }
    free(fresh.data_dir);
    service_notify("READY=1");
}

static int fail_to_start(const struct err *e)
{
    service_report(e);
    fprintf(stderr, "%s: %s\n", PROGRAM, e->text);
    return EXIT_FAILURE;
}

/* For a "p2p-tracker [PORT]" that has found its directory locked. */
static void advise_cluster(const struct tracker_options *o, const struct err *e)
{
    if (e->code == P2P_EBUSY && o->order == NULL &&
        o->setup.charter.count == 0 && strstr(e->text, o->data_dir) != NULL) {
        fputs(_("To run several trackers together, stop that one, and "
                "write one HOST:PORT a line\ninto tracker_info.txt. Then "
                "start each with the number of its line:\n"),
              stderr);
        fprintf(stderr, "  %s tracker_info.txt 1\n", PROGRAM);
    }
}

static int run_once(struct tracker_options *o, struct thirdmember **third,
                    bool *is_again)
{
    struct tracker_running r = {o, NULL, *third};
    struct err e = {0, ""};
    char address[CONTACT_HOST_MAX + 10];
    char http[CONTACT_HOST_MAX + 10];

    o->setup.data_dir = o->data_dir;
    o->setup.owner_gate = &upload_control_conn_gate;
    upload_control_shared_enable(o->owner_yields);
    if (o->config_is_given && o->listen == NULL) {
        o->setup.listen_config = o->config;
    }
    e.code = tracker_new(&o->setup, &r.tracker, &e);
    if (e.code < 0) {
        const int status = fail_to_start(&e);

        advise_cluster(o, &e);
        return status;
    }
    tracker_on_reload(r.tracker, reload, &r);
    tracker_on_members(r.tracker, on_members, r.third);
    tracker_address(r.tracker, address, sizeof(address));
    tracker_http_address(r.tracker, http, sizeof(http));
    save_options(o, address);
    log_info("tracker", "listening on %s, http %s, pin sha256:%s, data in %s",
             address, http, tracker_pin(r.tracker), o->data_dir);
    service_notify("READY=1");
    confine_sockets();
    service_report(NULL);
    if (*is_again) {
        reload(&r); /* the options are those of the first start */
    }
    *is_again = tracker_run(r.tracker);
    service_notify(*is_again ? "RELOADING=1" : "STOPPING=1");
    listener_keep_local(o->is_confined && *is_again);
    if (!*is_again) { /* now, because `stop` waits only until tracker_free() */
        thirdmember_close(*third);
        *third = NULL;
    }
    tracker_free(r.tracker);
    return EXIT_SUCCESS;
}

static int run(struct tracker_options *o)
{
    struct err e = {0, ""};
    struct thirdmember *third;
    bool is_again = false;
    int status;

    if (thirdmember_open(o, &third, &e) < 0 ||
        (o->is_confined && confinement_enter(o->data_dir, o->config, &e) < 0)) {
        thirdmember_close(third);
        return fail_to_start(&e);
    }
    do {
        status = run_once(o, &third, &is_again);
    } while (status == EXIT_SUCCESS && is_again);
    thirdmember_close(third);
    return status;
}

static int show_fingerprint(const struct tracker_options *o)
{
    struct keys k;
    struct err e = {0, ""};

    if (keys_open(o->data_dir, &k, &e) < 0) {
        fprintf(stderr, "%s: %s\n", PROGRAM, e.text);
        return EXIT_FAILURE;
    }
    printf("sha256:%s\n", k.pin);
    keys_close(&k);
    return close_output();
}

/* Through the directory of data when one is named; else through HTTP, which is
 * open to other users too. */
static int show_status(const struct tracker_options *o)
{
    bool is_local =
        o->data_dir != NULL && (o->http == NULL || !o->setup.has_http);
    struct err e = {0, ""};

    if (is_local && status_print_local(o->data_dir, stdout, &e) == 0) {
        return close_output();
    }
    if (o->setup.has_http && !(is_local && o->command_dir != NULL) &&
        status_print(&o->setup.http, stdout, &e) == 0) {
        return close_output();
    }
    if (o->data_dir == NULL && o->http == NULL &&
        (!o->config_is_given || !o->setup.has_http) && statussearch_print()) {
        return close_output();
    }
    if (!is_local && !o->setup.has_http) {
        return usage_error(_("HTTP is off, so the tracker cannot be asked"));
    }
    fprintf(stderr, "%s: %s\n", PROGRAM, e.text);
    return EXIT_FAILURE;
}

/* ---- Commands ----------------------------------------------------------- */

static int start_service(struct tracker_options *o, struct err *e)
{
    const char *argv[ARGV_MAX];
    char *program;
    int rv = fd_make_dirs(o->data_dir);

    if (rv < 0) {
        return err_set(e, rv, "cannot make %s: %s", o->data_dir, err_text(rv));
    }
    make_real(&o->data_dir);
    make_real(&o->config);
    program = child_beside(PROGRAM);
    list_options(o, program, argv);
    rv = service_start(o->data_dir, argv, o->is_confined, e);
    free(program);
    if (rv == 0 && !o->is_quiet) {
        /* It runs, even if its line is not known in time. */
        (void)service_print_line(o->data_dir, stdout, NULL);
    }
    return rv;
}

static int stop_service(struct tracker_options *o, struct err *e)
{
    int rv;

    make_real(&o->data_dir);
    rv = service_stop(o->data_dir, e);
    if (rv == 0) {
        lastoptions_forget(o->data_dir);
        thirdmember_stop_if_unused(o->data_dir);
    }
    return rv;
}

/* The settings are read first, so that a mistake leaves the tracker running. */
static int restart_service(struct tracker_options *o, struct err *e)
{
    int rv;

    make_real(&o->data_dir);
    /* whatever a kept --config says */
    mem_set_string(&o->command_dir, o->data_dir);
    /* A confined tracker must not choose its options. */
    if (!o->is_confined && keep_options(o, e) < 0) {
        return e->code;
    }
    tracker_setup_init(&o->setup);
    if (trackerconf_resolve(o, e) < 0) {
        return P2P_EINVAL;
    }
    log_set_level(o->level);
    rv = service_stop(o->data_dir, e);
    return rv < 0 ? rv : start_service(o, e);
}

static int print_line(struct tracker_options *o, struct err *e)
{
    return service_print_line(o->data_dir, stdout, e);
}

/* A member's database follows its log, and the copy has no log. Where that
 * cannot be helped, a copy of what there is matters all the more. */
static int back_up(struct tracker_options *o, struct err *e)
{
    char *to = spelling_path(o->order[1]);
    json_t *answer = NULL;
    int rv;

    (void)operate_ask(o->data_dir, "operator.flush", &answer, NULL);
    json_decref(answer);
    rv = backup_make(o->data_dir, to, e);
    free(to);
    return rv;
}

static int restore(struct tracker_options *o, struct err *e)
{
    char *from = spelling_path(o->order[1]);
    int rv = dbformat_check_dir(from, e);

    rv = rv < 0 ? rv : backup_restore(from, o->data_dir, e);
    free(from);
    return rv;
}

static int new_cluster(struct tracker_options *o, struct err *e)
{
    struct charter *c = &o->setup.charter;
    struct stat st;

    for (int i = 1; i < o->order_words; i++) {
        if (charter_add(c, o->order[i], e) < 0) {
            return e->code;
        }
    }
    /* No error: the file may be for the trackers of other computers. */
    if (cluster_why_unsupported() != NULL) {
        fprintf(stderr, "%s: %s\n", PROGRAM, cluster_why_unsupported());
    }
    if (c->count % 2 == 0) {
        fprintf(stderr,
                _("%s: warning: an even number of trackers survives no more "
                  "failures than one tracker fewer; use 3 or 5\n"),
                PROGRAM);
    }
    if (fstat(STDOUT_FILENO, &st) == 0 && S_ISREG(st.st_mode)) {
        (void)fchmod(STDOUT_FILENO, 0600); /* it gets the key */
    }
    return charter_print_file(c, o->data_dir, stdout, e);
}

static int promote(struct tracker_options *o, struct err *e)
{
    char answer[16];
    int rv;

    fputs(_("This tracker will continue alone, and give the other members up "
            "for good.\nChanges that only they had are lost. If they still run "
            "where this one\ncannot reach them, there are two clusters that "
            "can never be merged.\nThey can join again, but only with empty "
            "data directories.\n"),
          stderr);
    if (!o->is_sure && isatty(STDIN_FILENO)) {
        fputs(_("Type 'promote' to continue: "), stderr);
        o->is_sure = fgets(answer, sizeof(answer), stdin) != NULL &&
                     strcmp(answer, "promote\n") == 0;
    }
    if (!o->is_sure) {
        return err_set(e, P2P_ECANCELED,
                       _("nothing was done; 'promote --yes' does it"));
    }
    rv = thirdmember_promote(o->data_dir, e);
    if (rv == 0) {
        fputs(_("Promoted. This tracker now continues alone, and accepts "
                "changes again.\n"),
              stderr);
    }
    return rv;
}

static const struct tracker_chore {
    const char *name;
    const char *argument; /* with a blank before it, or "" */
    int (*run)(struct tracker_options *o, struct err *e);
} chores[] = {
    {"start", "", start_service},
    {"restart", "", restart_service},
    {"stop", "", stop_service},
    {"line", "", print_line},
    {"backup", " DIR", back_up},
    {"restore", " DIR", restore},
    {"new-cluster", " HOST:PORT...", new_cluster},
    {"promote", "", promote},
};

static const struct tracker_chore *chore_named(const char *name)
{
    for (size_t i = 0; i < sizeof(chores) / sizeof(chores[0]); i++) {
        if (strcmp(chores[i].name, name) == 0) {
            return &chores[i];
        }
    }
    return NULL;
}

static int give_order(struct tracker_options *o)
{
    const struct tracker_chore *chore = chore_named(o->order[0]);
    struct err e = {0, ""};
    int rv;

    if (chore == NULL) {
        rv = operate(o->data_dir, o->order, o->order_words, stdout, &e);
    } else if (strstr(chore->argument, "...") != NULL
                   ? o->order_words < 2
                   : o->order_words != 1 + (chore->argument[0] != '\0')) {
        rv = err_set(&e, P2P_EINVAL, "usage: %s %s%s", PROGRAM, chore->name,
                     chore->argument);
    } else {
        rv = chore->run == stop_service ? 0
                                        : dbformat_check_dir(o->data_dir, &e);
        rv = rv < 0 ? rv : chore->run(o, &e);
    }
    if (rv == SERVICE_IS_ME) {
        return run(o);
    }
    if (rv < 0) {
        fprintf(stderr, "%s: %s\n", PROGRAM, e.text);
        return rv == P2P_EINVAL ? EXIT_USAGE : EXIT_FAILURE;
    }
    return close_output();
}

static int prepare_local_member(struct tracker_options *o, struct err *e)
{
    char *state_dir = trackerconf_default_data_dir();
    const bool wants_third = !o->is_confined && service_is_started_by_hand();
    const int rv =
        state_dir != NULL
            ? localcluster_prepare(&o->setup.charter, state_dir, wants_third,
                                   &o->data_dir, e)
            : err_set(e, P2P_EINVAL, "%s",
                      _("the cluster key needs a directory; set HOME"));

    free(state_dir);
    return rv;
}

/* If the user's only trackers are a local cluster, any member that runs can
 * take a command. False for a command that has to name its member. */
static bool turn_to_local_cluster(struct tracker_options *o)
{
    const char *name = o->order != NULL ? o->order[0] : "";
    char *member = statussearch_has_database(o->data_dir)
                       ? NULL
                       : localcluster_find(o->data_dir);
    const bool is_ambiguous = member != NULL && (strcmp(name, "stop") == 0 ||
                                                 strcmp(name, "restart") == 0 ||
                                                 strcmp(name, "promote") == 0);

    if (is_ambiguous) {
        char *word = spelling_escaped(member);

        fprintf(stderr,
                _("%s: a cluster runs on this computer; name one member, such "
                  "as:\n  %s %s --data-dir %s\n"),
                PROGRAM, PROGRAM, name, word);
        free(word);
    } else if (member != NULL &&
               (o->wants_fingerprint || operate_knows(name) ||
                strcmp(name, "line") == 0 || strcmp(name, "backup") == 0)) {
        mem_set_string(&o->data_dir, member);
    }
    free(member);
    return !is_ambiguous;
}

static int start(struct tracker_options *o)
{
    struct err e = {0, ""};

    if (trackerconf_resolve(o, &e) < 0) {
        fprintf(stderr, "%s: %s\n", PROGRAM, e.text);
        return EXIT_USAGE;
    }
    log_set_level(o->level);
    if (o->wants_status) {
        return show_status(o);
    }
    if (o->is_local_member && prepare_local_member(o, &e) < 0) {
        fprintf(stderr, "%s: %s\n", PROGRAM, e.text);
        return e.code == P2P_EINVAL ? EXIT_USAGE : EXIT_FAILURE;
    }
    if (o->data_dir == NULL) {
        o->data_dir = trackerconf_default_data_dir();
        if (o->data_dir != NULL && o->setup.charter.count == 0 &&
            !turn_to_local_cluster(o)) {
            return EXIT_USAGE;
        }
    }
    if (o->data_dir == NULL) {
        return usage_error(_("no data directory is known; use --data-dir"));
    }
    if (o->order != NULL) {
        return give_order(o);
    }
    if (dbformat_check_dir(o->data_dir, &e) < 0 ||
        (o->setup.charter.secret != NULL &&
         keys_import(o->data_dir, o->setup.charter.secret, &e) < 0)) {
        fprintf(stderr, "%s: %s\n", PROGRAM, e.text);
        return EXIT_FAILURE;
    }
    return o->wants_fingerprint ? show_fingerprint(o) : run(o);
}

int main(int argc, char **argv)
{
    struct tracker_options o = {0};
    int status;

    router_take_over(argc, argv);
    nat_take_over(argc, argv);
    package_use_locale();
    harden();
    tracker_setup_init(&o.setup);
    o.config = mem_strdup(SYSCONFDIR "/p2p/p2p-tracker.conf");
    status = parse(&o, argc, argv);
    if (status < 0) {
        status = start(&o);
    }
    charter_close(&o.setup.charter);
    free(o.data_dir);
    free(o.config);
    free(o.listen);
    free(o.http);
    free(o.relay);
    free(o.command_dir);
    return status;
}
