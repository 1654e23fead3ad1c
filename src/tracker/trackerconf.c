/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tracker/trackerconf.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "trust/lines.h"
#include "tunnel/tunnel.h"
#include "util/conf.h"
#include "util/err.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/spelling.h"
#include "util/units.h"

static int read_http(const char *text, struct tracker_setup *s, struct err *e)
{
    struct contact c;
    int rv;

    if (spelling_is(text, "off") || spelling_is(text, "no") ||
        spelling_is(text, "false")) {
        s->has_http = false;
        return 0;
    }
    rv = contact_parse_listen_or(text, CONTACT_TRACKER_PORT + 1, &c, e);
    if (rv < 0) {
        return rv;
    }
    if (c.host[0] == '\0') { /* figures are not for everybody */
        snprintf(c.host, sizeof(c.host), "127.0.0.1");
    }
    s->has_http = true;
    s->http = c;
    return 0;
}

int trackerconf_read_count(const char *text, unsigned most, unsigned *out,
                           struct err *e)
{
    char *end;
    unsigned long value;

    errno = 0;
    value = strtoul(text, &end, 10);
    if (errno != 0 || end == text || *end != '\0' || text[0] == '-' ||
        value == 0 || value > most) {
        return err_set(e, P2P_EINVAL, "'%s' is not a number from 1 to %u", text,
                       most);
    }
    *out = (unsigned)value;
    return 0;
}

static int read_level(const char *text, enum log_level *out, struct err *e)
{
    static const char *const words[] = {"error", "warn", "info", "debug"};
    int i;

    for (i = LOG_LEVEL_ERROR; i <= LOG_LEVEL_DEBUG; i++) {
        if (spelling_is(text, words[i])) {
            *out = (enum log_level)i;
            return 0;
        }
    }
    return err_set(e, P2P_EINVAL, "'%s' is not error, warn, info or debug",
                   text);
}

static int read_switch(const char *text, bool *out, struct err *e)
{
    *out = spelling_switch(text) == 1;
    return spelling_switch(text) >= 0
               ? 0
               : err_set(e, P2P_EINVAL, "'%s' is not on or off", text);
}

static int read_dht(const char *text, char out[TRACKER_DHT_MAX], struct err *e)
{
    if (spelling_switch(text) >= 0) {
        text = spelling_switch(text) == 1 ? "on" : "off";
    }
    if (snprintf(out, TRACKER_DHT_MAX, "%s", text) >= TRACKER_DHT_MAX) {
        return err_set(e, P2P_EINVAL, "it is longer than %d bytes",
                       TRACKER_DHT_MAX - 1);
    }
    return tunnel_setting_check(out, e);
}

/* Limits are counts or sizes. */
static const struct {
    const char *key;
    bool is_size; /* uint64_t, else unsigned */
    size_t offset;
} limits[] = {
    {"min-free", true, offsetof(struct tracker_setup, min_free)},
    {"relay", true, offsetof(struct tracker_setup, relay)},
    {"owner-relay", true, offsetof(struct tracker_setup, owner_relay)},
    {"cluster-log-entries", false, offsetof(struct tracker_setup, log_entries)},
    {"max-anonymous", false, offsetof(struct tracker_setup, clients.anonymous)},
    {"max-per-address", false,
     offsetof(struct tracker_setup, clients.per_address)},
    {"max-per-account", false,
     offsetof(struct tracker_setup, clients.per_account)},
    {"quota-per-account", true,
     offsetof(struct tracker_setup, clients.account_bytes)},
    {"items-per-account", false,
     offsetof(struct tracker_setup, clients.account_items)},
    {"quota-per-group", true,
     offsetof(struct tracker_setup, clients.group_bytes)},
    {"items-per-group", false,
     offsetof(struct tracker_setup, clients.group_items)},
    {"quota-total", true, offsetof(struct tracker_setup, clients.total_bytes)},
    {"items-total", false, offsetof(struct tracker_setup, clients.total_items)},
    {"accounts-per-address", false,
     offsetof(struct tracker_setup, clients.accounts)},
    {"max-swarm-memory", true,
     offsetof(struct tracker_setup, clients.swarm_memory)},
    {"max-unread", true, offsetof(struct tracker_setup, clients.usage.unread)},
    {"max-unread-per-address", true,
     offsetof(struct tracker_setup, clients.usage.unread_per_address)},
    {"max-unread-per-account", true,
     offsetof(struct tracker_setup, clients.usage.unread_per_account)},
    {"traffic-per-address", true,
     offsetof(struct tracker_setup, clients.usage.traffic_per_address)},
    {"traffic-per-account", true,
     offsetof(struct tracker_setup, clients.usage.traffic_per_account)},
    {"requests-per-second", false,
     offsetof(struct tracker_setup, clients.rate)},
    {"requests-burst", false, offsetof(struct tracker_setup, clients.burst)},
};

static int apply_limit(struct tracker_setup *s, const char *key,
                       const char *value, struct err *e)
{
    size_t i;

    for (i = 0; i < sizeof(limits) / sizeof(limits[0]); i++) {
        void *at = (char *)s + limits[i].offset;
        unsigned most = at == &s->clients.total_items ? 100000000 : 1000000;

        if (!spelling_is(key, limits[i].key)) {
            continue;
        }
        if ((at == &s->relay || at == &s->owner_relay) &&
            spelling_switch(value) == 0) {
            value = "0";
        }
        return limits[i].is_size ? units_read_size(value, at, e)
                                 : trackerconf_read_count(value, most, at, e);
    }
    return P2P_ENOENT;
}

static int apply_value(struct tracker_options *o, const char *key,
                       const char *value, struct err *e)
{
    struct tracker_setup *s = &o->setup;

    if (spelling_is(key, "listen")) {
        s->has_listen = true;
        return contact_parse_listen_or(value, CONTACT_TRACKER_PORT, &s->listen,
                                       e);
    }
    if (spelling_is(key, "http")) {
        return read_http(value, s, e);
    }
    if (spelling_is(key, "address")) {
        return contact_parse_tracker(value, &s->address, e);
    }
    if (spelling_is(key, "router")) {
        return read_switch(value, &s->asks_router, e);
    }
    if (spelling_is(key, "dht")) {
        return read_dht(value, s->dht, e);
    }
    if (spelling_is(key, "owner")) {
        snprintf(s->owner, sizeof(s->owner), "%s", value);
        return lines_is_hex(value, sizeof(s->owner) - 1)
                   ? 0
                   : err_set(e, P2P_EINVAL, "%s",
                             _("this is no id of an account"));
    }
    if (spelling_is(key, "owner-yield")) {
        return read_switch(value, &o->owner_yields, e);
    }
    if (spelling_is(key, "sign-up")) {
        s->is_sign_up_closed = spelling_is(value, "closed");
        return s->is_sign_up_closed || spelling_is(value, "open")
                   ? 0
                   : err_set(e, P2P_EINVAL, "'%s' is not open or closed",
                             value);
    }
    if (spelling_is(key, "log-level")) {
        return read_level(value, &o->level, e);
    }
    return apply_limit(s, key, value, e);
}

/* One line of the configuration file. P2P_ENOENT for an unknown key. */
static int apply_key(struct tracker_options *o, const char *key,
                     const char *text, struct err *e)
{
    bool is_path = spelling_is(key, "data-dir");
    char *value = is_path ? spelling_saved_path(text) : spelling_value(text);
    int rv = 0;

    if (is_path && value[0] == '\0') {
        rv = err_set(e, P2P_EINVAL, "the value is empty; name a directory");
    } else if (is_path) {
        free(o->data_dir);
        o->data_dir = spelling_path(value);
    } else {
        rv = apply_value(o, key, value, e);
    }
    free(value);
    return rv;
}

/* The key that `unknown` may be a misspelling of, or NULL. */
static const char *nearest_key(const char *unknown)
{
    static const char *const keys[] = {
        "data-dir", "listen",  "http",      "address", "router",
        "owner",    "sign-up", "log-level", "dht",     "owner-yield"};
    const size_t count = sizeof keys / sizeof *keys;
    size_t least = strlen(unknown) / 3 + 2; /* more edits make another word */
    const char *nearest = NULL;

    for (size_t i = 0; i < count + sizeof limits / sizeof *limits; i++) {
        const char *key = i < count ? keys[i] : limits[i - count].key;
        const size_t edits = spelling_distance(unknown, key);

        if (edits < least) {
            least = edits;
            nearest = key;
        }
    }
    return nearest;
}

static bool starts_tracker(const struct tracker_options *o)
{
    if (o->order == NULL) {
        return !o->wants_status && !o->wants_fingerprint;
    }
    return strcmp(o->order[0], "start") == 0 ||
           strcmp(o->order[0], "restart") == 0;
}

/* A misspelt key may leave a restriction off, so no tracker starts with one.
 * Other commands only warn, because `stop` and `backup` must still work. */
static int report_unknown_key(const struct tracker_options *o,
                              const struct conf_line *line, struct err *e)
{
    const char *nearest = nearest_key(line->key);
    struct err why = {0, ""};

    if (nearest == NULL) {
        err_set(&why, P2P_EINVAL, "%s:%d: unknown key '%s'", o->config,
                line->line, line->key);
    } else {
        err_set(&why, P2P_EINVAL, "%s:%d: unknown key '%s'; did you mean '%s'?",
                o->config, line->line, line->key, nearest);
    }
    if (starts_tracker(o)) {
        return err_set(e, why.code, "%s", why.text);
    }
    log_warn("config", "%s", why.text);
    return 0;
}

/* Read the configuration file into `o`; a missing default file is fine. */
static int apply_config(struct tracker_options *o, struct err *e)
{
    struct conf *c = NULL;
    struct conf_line line;
    struct err why = {0, ""};
    size_t n;
    int rv = conf_load(o->config, &c, e);

    if (rv == P2P_ENOENT && !o->config_is_given) {
        return 0;
    }
    if (rv == P2P_ENOENT) {
        return err_set(e, rv, "cannot read %s: no such file", o->config);
    }
    if (rv < 0) {
        return rv;
    }
    for (n = 0; rv == 0 && conf_line_at(c, n, &line); n++) {
        rv = apply_key(o, line.key, line.value, &why);
        if (rv == P2P_ENOENT) {
            rv = report_unknown_key(o, &line, e);
        } else if (rv < 0) {
            err_set(e, rv, "%s:%d: %s: %s", o->config, line.line, line.key,
                    why.text);
        }
    }
    conf_free(c);
    return rv;
}

/* Whether `p2ptui host start` runs this tracker. Every release of it passes
 * --sandbox, and keeps the configuration in the data directory. */
static bool is_hosted(const struct tracker_options *o)
{
    struct stat given, own;
    char *path;
    bool is;

    if (!o->is_confined || o->config == NULL || o->data_dir == NULL) {
        return false;
    }
    path = mem_join(o->data_dir, "p2p-tracker.conf");
    is = stat(o->config, &given) == 0 && stat(path, &own) == 0 &&
         given.st_dev == own.st_dev && given.st_ino == own.st_ino;
    free(path);
    return is;
}

int trackerconf_resolve(struct tracker_options *o, struct err *e)
{
    int rv;

    o->level = LOG_LEVEL_INFO;
    o->owner_yields = true;
    if (o->is_local_member) {
        o->setup.http.port = 0; /* a fixed one might be in the trackers file */
    }
    rv = apply_config(o, e);
    if (rv == 0 && o->listen != NULL) {
        o->setup.has_listen = true;
        rv = contact_parse_listen_or(o->listen, CONTACT_TRACKER_PORT,
                                     &o->setup.listen, e);
    }
    if (rv == 0 && o->http != NULL) {
        rv = read_http(o->http, &o->setup, e);
    }
    if (rv == 0 && o->relay != NULL) {
        rv = apply_limit(&o->setup, "relay", o->relay, e);
    }
    if (o->setup.relay > 0) { /* a server has no household to spare */
        o->owner_yields = false;
    }
    if (o->command_dir != NULL) {
        mem_set_string(&o->data_dir, o->command_dir);
    }
    o->setup.is_hosted = is_hosted(o);
    return rv;
}

bool trackerconf_has_key(const char *path, const char *key)
{
    struct conf *c = NULL;
    struct conf_line line;
    bool has = false;

    if (conf_load(path, &c, NULL) == 0) {
        for (size_t n = 0; !has && conf_line_at(c, n, &line); n++) {
            has = spelling_is(line.key, key);
        }
        conf_free(c);
    }
    return has;
}

char *trackerconf_default_data_dir(void)
{
    const char *dir = getenv("STATE_DIRECTORY");

    if (dir != NULL && dir[0] == '/') {
        return mem_strdup(dir);
    }
    dir = getenv("XDG_STATE_HOME");
    if (dir != NULL && dir[0] == '/') {
        return mem_printf("%s/p2p-tracker", dir);
    }
    dir = getenv("HOME");
    if (dir != NULL && dir[0] == '/') {
        return mem_printf("%s/.local/state/p2p-tracker", dir);
    }
    return NULL;
}
