/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/setting/options.h"

#include <errno.h>
#include <getopt.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "tui/setting/pathname.h"
#include "tui/setting/secret.h"
#include "tui/setting/userdirs.h"
#include "util/buf.h"
#include "util/conf.h"
#include "util/err.h"
#include "util/intl.h"
#include "util/log.h"
#include "util/mem.h"
#include "util/spelling.h"

enum {
    OPT_TRACKERS = 256,
    OPT_STATE_DIR,
    OPT_CONFIG,
    OPT_NO_CONFIG,
    OPT_SET,
    OPT_PRINT_CONFIG,
    OPT_PLAIN,
    OPT_HEADLESS,
    OPT_BACKGROUND,
    OPT_SETUP,
    OPT_JSON,
    OPT_TIMEOUT,
    OPT_PASSWORD_FILE,
    OPT_DOWNLOAD_DIR,
    OPT_COLOR,
    OPT_CHARS,
    OPT_NO_MOUSE,
    OPT_DEMO,
    OPT_RECORD,
    OPT_VERSION,
};

/* One option: its letter or number, name, argument and explanation. */
static const struct option_entry {
    int value;
    const char *name;
    const char *argument; /* NULL: takes none */
    const char *help;
} entries[] = {
    {'t', "tracker", "HOST:PORT[,sha256:HEX]",
     N_("a tracker, with its pin if known; repeatable")},
    {OPT_TRACKERS, "trackers", "FILE", N_("trackers from FILE, one per line")},
    {'l', "listen", "[ADDR:]PORT",
     N_("port for other members (default: a free one)")},
    {'p', "profile", "NAME", N_("use a separate profile and account")},
    {OPT_STATE_DIR, "state-dir", "DIR",
     N_("keep keys, login and transfers in DIR")},
    {OPT_CONFIG, "config", "FILE", N_("read FILE instead of the usual files")},
    {OPT_NO_CONFIG, "no-config", NULL, N_("read no configuration file")},
    {OPT_SET, "set", "KEY=VALUE",
     N_("override a setting; --print-config lists them")},
    {OPT_PRINT_CONFIG, "print-config", NULL,
     N_("print all settings with their sources, and exit")},
    {OPT_DOWNLOAD_DIR, "download-dir", "DIR",
     N_("the default folder for downloads")},
    {'c', "command", "COMMAND",
     N_("run COMMAND and exit; repeatable, in order")},
    {OPT_SETUP, "setup", NULL,
     N_("skip each -c that an earlier --setup completed")},
    {OPT_PLAIN, "plain", NULL, N_("read commands from standard input")},
    {OPT_HEADLESS, "headless", NULL,
     N_("no TUI: run each -c, then serve until SIGTERM")},
    {OPT_BACKGROUND, "background", NULL,
     N_("serve in the background, unless it runs already")},
    {OPT_JSON, "json", NULL, N_("print one JSON object for each command")},
    {OPT_TIMEOUT, "timeout", "SECONDS",
     N_("abort a command that takes longer; exit status 7")},
    {OPT_PASSWORD_FILE, "password-file", "FILE",
     N_("read the password from the first line of FILE")},
    {OPT_COLOR, "color", "WHEN",
     N_("auto, always, never, 8, 16 or 256 colours")},
    {OPT_CHARS, "chars", "SET", N_("auto, full, basic or ascii characters")},
    {OPT_NO_MOUSE, "no-mouse", NULL, N_("disable mouse support")},
    {OPT_DEMO, "demo", "FILE",
     N_("play a recording in the TUI; nothing is sent")},
    {OPT_RECORD, "record", "FILE",
     N_("record the TUI session in FILE, for --demo")},
    {'q', "quiet", NULL, N_("no progress and no notices")},
    {'v', "verbose", NULL, N_("log more")},
    {OPT_VERSION, "version", NULL, N_("print the version and exit")},
    {'h', "help", NULL, N_("print this help and exit")},
};

enum {
    OPTIONS_TIMEOUT_MAX = 365 * 24 * 3600, /* seconds */
    ENTRIES = sizeof entries / sizeof entries[0],
    OPTIONS_CONFIG_MAX = 1024 * 1024, /* bytes of all settings with values */
};

/* ---- Help -------------------------------------------------------------- */

void options_print_version(void)
{
    printf("p2ptui (%s) %s\n", PACKAGE_NAME, PACKAGE_VERSION);
    printf("%s", _("Copyright (C) 2026 The p2ptui authors\n"
                   "License MIT: free software, without any warranty.\n"));
}

static void put_help_entry(struct buf *out, const struct option_entry *o)
{
    char *left;

    if (o->value < 256) {
        left = mem_printf("  -%c, --%s%s%s", o->value, o->name,
                          o->argument != NULL ? "=" : "",
                          o->argument != NULL ? o->argument : "");
    } else {
        left = mem_printf("      --%s%s%s", o->name,
                          o->argument != NULL ? "=" : "",
                          o->argument != NULL ? o->argument : "");
    }
    if (strlen(left) > 30) {
        buf_printf(out, "%s\n%30s %s\n", left, "", _(o->help));
    } else {
        buf_printf(out, "%-30s %s\n", left, _(o->help));
    }
    free(left);
}

void options_help(struct buf *out, const struct buf *overview)
{
    size_t i;

    buf_append_text(out,
                    _("Usage: p2ptui [OPTION]... [INVITATION]\n"
                      "   or: p2ptui [OPTION]... COMMAND [ARG]...\n"
                      "   or: p2ptui [OPTION]... IP:PORT TRACKERS_FILE\n"
                      "   or: p2ptui [OPTION]... TRACKER_HOST TRACKER_PORT "
                      "[LISTEN_PORT]\n"
                      "Private group file sharing from a terminal.\n\n"));
    buf_append(out, buf_head(overview), buf_length(overview));
    for (i = 0; i < ENTRIES; i++) {
        put_help_entry(out, &entries[i]);
    }
    buf_append_text(
        out, _("\nWithout a command, the TUI opens. See also 'p2ptui help all' "
               "and 'man p2ptui'.\nExit status: 0 done, 1 the command failed, "
               "2 usage, 3 no tracker reachable,\n4 not authorised, 5 no such "
               "user, group or file, 6 verification or disk\nfailure, 7 timed "
               "out, 8 'status' found a problem.\n"));
}

void options_print_config(const struct options *o)
{
    struct buf b;

    buf_init(&b, OPTIONS_CONFIG_MAX);
    settings_print(&o->settings, &b);
    fwrite(buf_head(&b), 1, buf_length(&b), stdout);
    buf_close(&b);
}

/* ---- Values ------------------------------------------------------------ */

/* What was read but needs the rest of the line to be settled. */
struct reading {
    struct options *o;
    char *config;
    bool no_config;
    bool plain, headless;
    enum setting_origin origin; /* of what is read now */
    /* Trackers named in one place (a file, the environment, the command line)
     * come together and replace those of the places before. */
    bool has_trackers_here;
    struct err wrong_line; /* the first one in a file */
};

static void next_place(struct reading *r, enum setting_origin origin)
{
    r->has_trackers_here = false;
    r->origin = origin;
}

static void name_trackers(struct reading *r)
{
    enum setting_origin origin;

    if (r->has_trackers_here) {
        return;
    }
    r->o->tracker_count = 0;
    r->has_trackers_here = true;
    for (origin = 0; origin < ORIGIN_COUNT; origin++) {
        settings_unset(&r->o->settings, SETTING_TRACKER, origin);
        settings_unset(&r->o->settings, SETTING_TRACKERS, origin);
    }
}

static int put(struct reading *r, enum setting_id id, const char *text,
               struct err *e)
{
    return settings_put(&r->o->settings, id, r->origin, text, e);
}

static int add_tracker(struct reading *r, const char *text, struct err *e)
{
    struct options *o = r->o;
    struct contact c;
    int rv;

    name_trackers(r);
    if (o->tracker_count == CONTACT_LIST_MAX) {
        return err_set(e, P2P_EUSAGE, _("more than %d trackers; name fewer"),
                       CONTACT_LIST_MAX);
    }
    if (contact_is_line(text)) { /* main() reads it from the setting */
        return put(r, SETTING_TRACKER, text, e);
    }
    rv = contact_parse_tracker(text, &c, e);
    if (rv == 0) {
        o->trackers[o->tracker_count++] = c;
        rv = put(r, SETTING_TRACKER, text, e);
    }
    return rv < 0 ? P2P_EUSAGE : 0;
}

/* What people say of a file that cannot be read. */
static const char *file_problem(int code)
{
    return code == P2P_ENOENT ? _("there is no such file") : _(err_text(code));
}

static int load_trackers(struct reading *r, const char *path, struct err *e)
{
    struct contact list[CONTACT_LIST_MAX];
    struct options *o = r->o;
    int count = contact_load_list(path, list, e);

    if (count < 0) {
        if (e->text[0] == '\0') {
            err_set(e, count, _("cannot read %s: %s"), path,
                    file_problem(count));
        }
        return P2P_EUSAGE;
    }
    name_trackers(r);
    if (o->tracker_count + (size_t)count > CONTACT_LIST_MAX) {
        return err_set(e, P2P_EUSAGE, _("more than %d trackers; name fewer"),
                       CONTACT_LIST_MAX);
    }
    for (int i = 0; i < count; i++) {
        list[i].is_of_file = true;
        o->trackers[o->tracker_count++] = list[i];
    }
    return put(r, SETTING_TRACKERS, path, e);
}

static void replace(char **to, char *value)
{
    free(*to);
    *to = value;
}

static int set_profile(struct options *o, const char *name, struct err *e)
{
    if (name[0] == '\0' || name[0] == '.' || strchr(name, '/') != NULL ||
        strlen(name) > 64) {
        return err_set(e, P2P_EUSAGE,
                       _("a profile name has 1 to 64 bytes, no '/' and no dot "
                         "in front"));
    }
    replace(&o->profile, mem_strdup(name));
    return 0;
}

static bool can_be_made(const char *path)
{
    char *directory = mem_strndup(path, (size_t)(pathname_base(path) - path));
    bool can = access(directory, W_OK | X_OK) == 0;

    free(directory);
    return can;
}

/* One that is not there may get the password of a new account. */
static int set_password_file(struct reading *r, const char *text, struct err *e)
{
    char *path = pathname_absolute(text);
    char *password = NULL;
    int rv = secret_from_file(path, &password, e);

    if (rv >= 0 || (rv == P2P_ENOENT && can_be_made(path))) {
        mem_set_string(&r->o->password_refusal,
                       rv == SECRET_NOT_UTF8 ? e->text : NULL);
        *e = (struct err){0};
        mem_free_secret(r->o->password);
        r->o->password = password;
        mem_set_string(&r->o->password_file, rv >= 0 ? NULL : path);
        rv = put(r, SETTING_PASSWORD_FILE, text, e);
    }
    free(path);
    return rv < 0 ? P2P_EUSAGE : 0;
}

static int add_command(struct options *o, const char *text, struct err *e)
{
    if (o->command_count == OPTIONS_COMMANDS_MAX) {
        return err_set(
            e, P2P_EUSAGE,
            _("more than %d -c options; pipe the commands into --plain"),
            OPTIONS_COMMANDS_MAX);
    }
    o->commands[o->command_count++] = text;
    return 0;
}

/* Settings that have to be read further. */
static int give(struct reading *r, enum setting_id id, const char *text,
                struct err *e)
{
    char *full;
    int rv;

    if (text[0] == '\0') {
        return setting_check(id, text, e) < 0 ? P2P_EUSAGE : 0;
    }
    switch (id) {
    case SETTING_TRACKER:
        full = spelling_value(text);
        rv = add_tracker(r, full, e);
        free(full);
        return rv;
    case SETTING_TRACKERS:
        full = pathname_absolute(text);
        rv = load_trackers(r, full, e);
        free(full);
        return rv;
    case SETTING_PASSWORD_FILE:
        return set_password_file(r, text, e);
    case SETTING_DOWNLOAD_DIR:
        full = pathname_absolute(text);
        rv = put(r, id, r->origin == ORIGIN_LINE ? full : text, e);
        free(full);
        return rv;
    default:
        return put(r, id, text, e);
    }
}

static int set_timeout(struct options *o, const char *text, struct err *e)
{
    char *end;

    errno = 0;
    o->timeout_s = strtol(text, &end, 10);
    if (end == text || *end != '\0' || errno != 0 || o->timeout_s < 1 ||
        o->timeout_s > OPTIONS_TIMEOUT_MAX) {
        return err_set(e, P2P_EUSAGE,
                       _("--timeout takes a number of seconds, not '%s'"),
                       text);
    }
    return 0;
}

/* "--set KEY=VALUE" */
static int give_pair(struct reading *r, const char *text, struct err *e)
{
    size_t length = strcspn(text, "=");
    char *key = mem_strndup(text, length);
    enum setting_id id = setting_find(key);
    int rv;

    if (text[length] != '=') {
        rv = err_set(e, P2P_EUSAGE,
                     _("--set takes KEY=VALUE, for example look.theme=dark"));
    } else if (id == SETTING_COUNT) {
        rv = err_set(e, P2P_EUSAGE,
                     _("there is no setting '%s'; see 'p2ptui "
                       "--print-config'"),
                     key);
    } else {
        rv = give(r, id, text + length + 1, e);
    }
    free(key);
    return rv;
}

static const char *name_of(int value)
{
    size_t i = 0;

    while (entries[i].value != value) {
        i++;
    }
    return entries[i].name;
}

static int apply(struct reading *r, int value, const char *text, struct err *e)
{
    struct options *o = r->o;

    switch (value) {
    case 'p':
        o->has_profile = true;
        return set_profile(o, text, e);
    case OPT_STATE_DIR:
        o->has_profile = true;
        replace(&o->state_dir, pathname_absolute(text));
        return 0;
    case OPT_CONFIG:
        replace(&r->config, spelling_path(text));
        return 0;
    case OPT_NO_CONFIG:
        r->no_config = true;
        return 0;
    case OPT_SET:
        return give_pair(r, text, e);
    case 'c':
        return add_command(o, text, e);
    case OPT_SETUP:
        o->is_setup = true;
        return 0;
    case OPT_PLAIN:
        r->plain = true;
        return 0;
    case OPT_HEADLESS:
        r->headless = true;
        return 0;
    case OPT_BACKGROUND:
        r->headless = o->in_background = o->quiet = true;
        return 0;
    case OPT_JSON:
        o->json = true;
        return 0;
    case OPT_TIMEOUT:
        return set_timeout(o, text, e);
    case OPT_NO_MOUSE:
        return put(r, SETTING_MOUSE, "off", e);
    case 'q':
        o->quiet = true;
        return 0;
    case 'v':
        return put(r, SETTING_LOG, "more", e);
    case OPT_PRINT_CONFIG:
        o->mode = OPTIONS_PRINT_CONFIG;
        return 0;
    case OPT_DEMO:
        replace(&o->demo, pathname_absolute(text));
        return 0;
    case OPT_RECORD:
        replace(&o->record, pathname_absolute(text));
        return 0;
    case OPT_VERSION:
        o->mode = OPTIONS_VERSION;
        return 0;
    case 'h':
        o->mode = OPTIONS_HELP;
        return 0;
    default: /* the others are settings of the same name */
        return give(r, setting_find(name_of(value)), text, e);
    }
}

/* ---- Files and environment ---------------------------------------------- */

/* The setting that `unknown` may be a misspelling of, or NULL. */
static const char *nearest_key(const char *unknown)
{
    size_t least = strlen(unknown) / 3 + 2; /* more edits make another word */
    const char *nearest = NULL;

    for (enum setting_id id = 0; id < SETTING_COUNT; id++) {
        const struct setting *s = setting_at(id);
        const char *const names[] = {s->key, s->option};

        for (size_t i = 0; i < 2 && names[i] != NULL; i++) {
            const size_t edits = spelling_distance(unknown, names[i]);

            if (edits < least) {
                least = edits;
                nearest = s->key;
            }
        }
    }
    return nearest;
}

static void add_unknown_key(struct options *o, const char *path,
                            const struct conf_line *line)
{
    const char *nearest = nearest_key(line->key);

    if (nearest == NULL) {
        log_warn("config", "%s:%d: unknown key %s", path, line->line,
                 line->key);
    } else {
        log_warn("config", "%s:%d: unknown key %s; did you mean %s?", path,
                 line->line, line->key, nearest);
    }
    o->unknown_keys = mem_resize(o->unknown_keys, o->unknown_key_count + 1,
                                 sizeof *o->unknown_keys);
    o->unknown_keys[o->unknown_key_count++] = (struct unknown_key){
        mem_strdup(path), mem_strdup(line->key), line->line, nearest};
}

static void apply_line(struct reading *r, const struct conf *c,
                       const struct conf_line *line)
{
    enum setting_id id = setting_find(line->key);
    struct err why = {0};
    char *value;
    int rv;

    if (id == SETTING_COUNT) {
        add_unknown_key(r->o, conf_path(c), line);
        return;
    }
    value = spelling_saved_path(line->value);
    rv = give(r, id, value, &why);
    free(value);
    if (rv < 0 && r->wrong_line.code == 0) {
        err_set(&r->wrong_line, P2P_EUSAGE,
                r->origin == ORIGIN_FILE
                    ? _("%s:%d: %s; correct it, or run 'unset %s'")
                    : "%s:%d: %s",
                conf_path(c), line->line, why.text, setting_at(id)->key);
    }
}

static int read_file(struct reading *r, const char *path,
                     enum setting_origin origin, bool must_exist, struct err *e)
{
    struct conf_line line;
    struct conf *c;
    size_t n;
    int rv = conf_load(path, &c, e);

    next_place(r, origin);
    if (rv == P2P_ENOENT && !must_exist) {
        *e = (struct err){0};
        return 0;
    }
    if (rv == P2P_EINVAL && e->text[0] != '\0') {
        r->wrong_line = *e;
        *e = (struct err){0};
        return 0;
    }
    if (rv < 0) {
        if (e->text[0] == '\0') {
            err_set(e, rv, _("cannot read %s: %s"), path, file_problem(rv));
        }
        return P2P_EUSAGE;
    }
    for (n = 0; conf_line_at(c, n, &line); n++) {
        apply_line(r, c, &line);
    }
    conf_free(c);
    return 0;
}

/* Of the directories of XDG_CONFIG_DIRS the first counts most, so it is read
 * last. */
static int read_system_files(struct reading *r, struct err *e)
{
    const char *given = getenv("XDG_CONFIG_DIRS");
    char *dirs = mem_strdup(
        given != NULL && given[0] != '\0' ? given : SYSCONFDIR "/xdg");
    char *path, *dir;
    int rv = 0;

    while (rv == 0 && dirs[0] != '\0') {
        dir = strrchr(dirs, ':');
        dir = dir == NULL ? dirs : dir + 1;
        if (dir[0] == '/') {
            path = mem_printf("%s/p2ptui/p2ptui.conf", dir);
            rv = read_file(r, path, ORIGIN_SYSTEM, false, e);
            free(path);
        }
        dir[dir > dirs ? -1 : 0] = '\0';
    }
    free(dirs);
    return rv;
}

/* The user's settings file; NULL with --no-config. free(). */
static char *settings_file(const struct reading *r)
{
    char *home, *path;

    if (r->no_config) {
        return NULL; /* and nothing is kept */
    }
    if (r->config != NULL) {
        return pathname_absolute(r->config);
    }
    home = userdirs_base("XDG_CONFIG_HOME", ".config");
    path = mem_printf("%s/p2ptui/p2ptui.conf", home);
    free(home);
    return path;
}

static char *state_directory(const struct options *o)
{
    char *home = userdirs_base("XDG_STATE_HOME", ".local/state");
    char *path = o->state_dir != NULL
                     ? mem_strdup(o->state_dir)
                     : mem_printf("%s/p2ptui/%s", home, o->profile);

    free(home);
    return path;
}

static int read_files(struct reading *r, struct err *e)
{
    int rv;

    r->o->has_config = r->no_config || r->config != NULL;
    replace(&r->o->settings.path, settings_file(r));
    if (r->no_config) {
        return 0;
    }
    if (r->config != NULL) {
        return read_file(r, r->config, ORIGIN_FILE, true, e);
    }
    rv = read_system_files(r, e);
    return rv < 0 ? rv
                  : read_file(r, r->o->settings.path, ORIGIN_FILE, false, e);
}

static int read_environment(struct reading *r, struct err *e)
{
    const char *value = getenv("P2PTUI_PASSWORD");
    char variable[SETTING_NAME_MAX];
    struct err why = {0};
    enum setting_id id;
    int rv = 0;

    next_place(r, ORIGIN_ENVIRONMENT);
    if (value != NULL) {
        mem_free_secret(r->o->password);
        r->o->password = mem_strdup(value);
        mem_set_string(&r->o->password_refusal, NULL);
        unsetenv("P2PTUI_PASSWORD"); /* nothing we start needs it */
    }
    for (id = 0; rv == 0 && id < SETTING_COUNT; id++) {
        value = getenv(setting_variable(id, variable));
        if (value != NULL && value[0] != '\0') {
            rv = give(r, id, value, &why);
            if (rv < 0) {
                err_set(e, rv, "%s: %s", variable, why.text);
            }
        }
    }
    return rv;
}

/* ---- The command line ---------------------------------------------------- */

static void fill_getopt(struct option *out, char *letters)
{
    size_t i;

    for (i = 0; i < ENTRIES; i++) {
        out[i].name = entries[i].name;
        out[i].has_arg =
            entries[i].argument != NULL ? required_argument : no_argument;
        out[i].flag = NULL;
        out[i].val = entries[i].value;
        if (entries[i].value < 256) {
            *letters++ = (char)entries[i].value;
            if (entries[i].argument != NULL) {
                *letters++ = ':';
            }
        }
    }
    /* This abbreviation is older than --setup. */
    out[ENTRIES] = (struct option){"se", required_argument, NULL, OPT_SET};
    out[ENTRIES + 1] = (struct option){0};
    *letters = '\0';
}

/* getopt_long() names an option that it does not know in one of two ways. */
static int refuse_option(int argc, char **argv, int value, struct err *e)
{
    const char *word = optind > 0 && optind <= argc ? argv[optind - 1] : "";

    if (strncmp(word, "--", 2) != 0 && optopt > 0 && optopt < 256) {
        return err_set(e, P2P_EUSAGE,
                       value == ':'
                           ? _("option -%c needs a value; see 'p2ptui --help'")
                           : _("there is no option -%c; see 'p2ptui --help'"),
                       optopt);
    }
    return err_set(e, P2P_EUSAGE,
                   value == ':'
                       ? _("option %s needs a value; see 'p2ptui --help'")
                       : _("option %s is unknown, ambiguous or takes no value; "
                           "see 'p2ptui --help'"),
                   word);
}

/* The first pass only looks for --config and --no-config, because files come
 * before the command line, and --json, so that errors come in the right form.
 */
static int scan(struct reading *r, int argc, char **argv, bool config_only,
                struct err *e)
{
    struct option longs[ENTRIES + 2];
    char letters[2 * ENTRIES + 2] = ":"; /* a missing value is told apart */
    int value, rv = 0;

    fill_getopt(longs, letters + 1);
    next_place(r, ORIGIN_LINE);
    optind = 0; /* start anew, also behind a scan that ended early */
    opterr = 0;
    while (rv == 0) {
        value = getopt_long(argc, argv, letters, longs, NULL);
        if (value == -1) {
            break;
        }
        if (config_only) {
            if (value == OPT_CONFIG || value == OPT_NO_CONFIG ||
                value == OPT_JSON || value == 'p' || value == OPT_STATE_DIR) {
                rv = apply(r, value, optarg, e);
            }
            continue;
        }
        if (value == '?' || value == ':') {
            return refuse_option(argc, argv, value, e);
        }
        rv = apply(r, value, optarg, e);
    }
    return rv;
}

static bool is_number(const char *text)
{
    return text[0] != '\0' && text[strspn(text, "0123456789")] == '\0';
}

/* The index of the operands, with `order` as getopt(3) takes it. */
static int skip_options(int argc, char **argv, char order, bool *are_known)
{
    struct option longs[ENTRIES + 2];
    char letters[2 * ENTRIES + 2] = {order};
    int value;

    fill_getopt(longs, letters + 1);
    optind = 0;
    opterr = 0;
    while ((value = getopt_long(argc, argv, letters, longs, NULL)) != -1) {
        *are_known &= value != '?' && value != ':';
    }
    return optind;
}

int options_first_operand(int argc, char **argv)
{
    return skip_options(argc, argv, '+', &(bool){true});
}

bool options_name_tracker(int argc, char **argv)
{
    char **copy = mem_dup(argv, ((size_t)argc + 1) * sizeof *argv);
    bool does = true;
    int first = skip_options(argc, copy, ':', &does), count = argc - first;

    does = does && (count == 2 || count == 3) && is_number(copy[first + 1]) &&
           strtoul(copy[first + 1], NULL, 10) - 1 < UINT16_MAX &&
           (count == 2 || setting_check(SETTING_LISTEN, copy[first + 2],
                                        &(struct err){0}) >= 0);
    free(copy);
    return does;
}

bool options_know(const char *word, const char **value)
{
    for (size_t i = 0; word[0] == '-' && i < ENTRIES; i++) {
        const struct option_entry *o = &entries[i];
        size_t end = word[1] == '-' ? 2 + strlen(o->name) : 2;

        if (word[1] == '-' ? strncmp(word + 2, o->name, end - 2) != 0
                           : word[1] != o->value) {
            continue;
        }
        if (word[end] == '\0' ||
            (word[1] == '-' && word[end] == '=' && o->argument != NULL)) {
            *value = word[end] == '\0' ? o->argument : NULL;
            return true;
        }
    }
    return false;
}

const char *options_name(size_t n)
{
    return n < ENTRIES ? entries[n].name : NULL;
}

/* HOST PORT [LISTEN_PORT]. */
static int take_host_and_port(struct reading *r, int count, char **words,
                              struct err *e)
{
    const char *host = words[0] + contact_scheme_length(words[0]);
    char *text =
        strchr(host, ':') != NULL && host[0] != '['
            ? mem_printf("[%s]:%s", host, words[1])
            : mem_printf("%.*s:%s", (int)strcspn(host, "/"), host, words[1]);
    int rv;

    rv = add_tracker(r, text, e);
    free(text);
    if (rv == 0 && count == 3) {
        rv = apply(r, 'l', words[2], e);
    }
    return rv;
}

static int take_positional(struct reading *r, int count, char **words,
                           struct err *e)
{
    int rv;

    if (count == 0) {
        return 0;
    }
    if (contact_find_line(words[0]) != NULL) {
        r->o->invitation = mem_strdup(contact_find_line(words[0]));
        mem_wipe(words[0], strlen(words[0])); /* others can list processes */
        return 0;
    }
    if ((count == 2 || count == 3) && is_number(words[1])) {
        return take_host_and_port(r, count, words, e);
    }
    if (count == 2) { /* IP:PORT TRACKERS_FILE */
        rv = apply(r, 'l', words[0], e);
        if (rv == 0) {
            char *path = spelling_path(words[1]);

            rv = load_trackers(r, path, e);
            free(path);
        }
        return rv;
    }
    return err_set(e, P2P_EUSAGE,
                   _("wrong number of arguments; see 'p2ptui --help'"));
}

/* A command puts files where it was typed, as others do. Who opens the screen,
 * or starts a service, means no directory in particular. */
static char *usual_downloads(enum options_mode mode)
{
    char *here;

    if (mode == OPTIONS_SCREEN || mode == OPTIONS_HEADLESS) {
        return userdirs_downloads();
    }
    here = getcwd(NULL, 0);
    return here != NULL ? here : pathname_absolute(".");
}

static void settle(struct reading *r)
{
    struct options *o = r->o;

    replace(&o->state_dir, state_directory(o));
    contact_parse_listen(settings_value(&o->settings, SETTING_LISTEN),
                         &o->listen, NULL);
    if (o->mode == OPTIONS_HELP || o->mode == OPTIONS_VERSION ||
        o->mode == OPTIONS_PRINT_CONFIG) {
        return;
    }
    if (r->headless) {
        o->mode = OPTIONS_HEADLESS;
    } else if (r->plain) {
        o->mode = OPTIONS_PLAIN;
    } else if (o->command_count > 0 || o->has_subcommand) {
        o->mode = OPTIONS_COMMANDS;
    } else if (o->json || !isatty(0) || !isatty(1)) {
        o->mode = OPTIONS_PLAIN;
    } else {
        o->mode = OPTIONS_SCREEN;
    }
    o->download_dir = settings_path(&o->settings, SETTING_DOWNLOAD_DIR);
    o->first_dir = o->download_dir != NULL ? mem_strdup(o->download_dir)
                                           : usual_downloads(OPTIONS_SCREEN);
    if (o->download_dir == NULL) {
        o->download_dir = usual_downloads(o->mode);
    }
}

bool options_locate(int argc, char **argv, char **state_dir, char **settings)
{
    struct options o = {.profile = mem_strdup("default")};
    struct reading r = {.o = &o};
    bool has_file;

    settings_init(&o.settings);
    has_file =
        scan(&r, argc, argv, true, &(struct err){0}) == 0 && !r.no_config;
    if (has_file) {
        *state_dir = state_directory(&o);
        *settings = settings_file(&r);
    }
    free(r.config);
    options_close(&o);
    return has_file;
}

int options_read(int argc, char **argv, bool has_subcommand,
                 struct options *out, struct err *e)
{
    struct reading r = {.o = out};
    int rv;

    memset(out, 0, sizeof *out);
    settings_init(&out->settings);
    out->profile = mem_strdup("default");
    out->has_subcommand = has_subcommand;
    rv = scan(&r, argc, argv, true, e);
    if (rv == 0) {
        rv = read_files(&r, e);
    }
    if (rv == 0) {
        rv = read_environment(&r, e);
    }
    if (rv == 0) {
        rv = scan(&r, argc, argv, false, e);
    }
    if (rv == 0) {
        rv = take_positional(&r, argc - optind, argv + optind, e);
    }
    if (rv == 0) {
        settle(&r);
    }
    if (r.wrong_line.code != 0) {
        out->has_wrong_line = rv == 0;
        rv = err_set(e, P2P_EUSAGE, "%s", r.wrong_line.text);
    }
    free(r.config);
    return rv;
}

void options_close(struct options *o)
{
    free(o->profile);
    free(o->state_dir);
    free(o->download_dir);
    free(o->first_dir);
    mem_free_secret(o->invitation);
    free(o->demo);
    free(o->record);
    free(o->password_file);
    free(o->password_refusal);
    for (size_t i = 0; i < o->unknown_key_count; i++) {
        free(o->unknown_keys[i].path);
        free(o->unknown_keys[i].key);
    }
    free(o->unknown_keys);
    settings_close(&o->settings);
    mem_free_secret(o->password);
}
