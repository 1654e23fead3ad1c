/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/front/host/hostfiles.h"

#include <errno.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "crypto/cert.h"
#include "engine/core/state/core.h"
#include "engine/core/state/limits.h"
#include "engine/front/host/hostport.h"
#include "engine/local/profile/profile.h"
#include "engine/peers/peer/upload_control_shared.h"
#include "net/bulletin.h"
#include "tunnel/tunnel.h"
#include "util/child.h"
#include "util/conf.h"
#include "util/contact.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/hex.h"
#include "util/intl.h"
#include "util/log.h"
#include "util/mem.h"
#include "util/spelling.h"
#include "util/text.h"
#include "util/textfile.h"
#include "util/units.h"
#include "util/userunit.h"

/* Paths below the state directory. */
static const char mark_file[] = "hosting";
static const char pause_file[] = "tracker/relay-paused";
static const char name_file[] = "tracker/dht-name";

#define HOSTFILES_PROGRAM "p2p-tracker"
#define HOSTFILES_RELAY "1M" /* a second: a part of a home's uplink */

enum { HOSTFILES_WAIT_MS = 15000, HOSTFILES_CERT_MAX = 65536 };

/* The user's consent. As a line of the file it is in each backup, and outlasts
 * a run with net.dht = off. */
#define DHT_NOTE "# While this line is here, an unset net.dht allows the DHT."
#define ALWAYS_NOTE \
    "# While this line is here, net.dht is \"always\" unless it is off."

static const char first_config[] =
    "# The tracker that p2ptui starts; p2p-tracker(8) explains the keys.\n"
    "http = off\n" HOSTFILES_QUOTA_NOTE "quota-total = " HOSTFILES_QUOTA_TOTAL
    "\n";

char *hostfiles_dir(const struct core *c)
{
    return mem_printf("%s/tracker", c->state_dir);
}

static char *config_path(const struct core *c)
{
    return mem_join(c->state_dir, HOSTFILES_CONFIG);
}

static int complain(int rv, const char *path, struct err *e)
{
    return rv < 0 ? err_set(e, rv, "%s: %s", path, _(err_file_text(rv))) : rv;
}

bool hostfiles_is_wanted(const struct core *c)
{
    return fd_exists_in(c->state_dir, mark_file);
}

void hostfiles_read_pin(const struct core *c, char *pin)
{
    char *path = mem_printf("%s/tracker/tracker.crt", c->state_dir),
         *pem = NULL;
    uint8_t bytes[CERT_PIN_SIZE];
    struct cert *cert;

    if (textfile_read(path, HOSTFILES_CERT_MAX, &pem, NULL, NULL) == 0 &&
        cert_from_pem(pem, &cert, NULL) == 0) {
        cert_pin(cert, bytes);
        hex_encode(bytes, sizeof bytes, pin);
        cert_free(cert);
    }
    free(pem);
    free(path);
}

/* Create or delete the empty file `name` below the state directory. */
static int set_mark(const struct core *c, const char *name, bool is_wanted,
                    struct err *e)
{
    char *path = mem_join(c->state_dir, name);
    int rv = 0;

    if (is_wanted) {
        rv = fd_replace_file(path, "", 0, 0600);
    } else if (unlink(path) != 0 && errno != ENOENT) {
        rv = err_from_errno(errno);
    }
    complain(rv, path, e);
    free(path);
    return rv;
}

int hostfiles_want(const struct core *c, bool is_wanted, struct err *e)
{
    return set_mark(c, mark_file, is_wanted, e);
}

/* ---- The configuration --------------------------------------------------- */

/* `value` NULL takes it out. */
static void set(char **text, const char *key, const char *value)
{
    char *changed =
        conf_edit(*text, (const char *[]){key, NULL}, &value, value != NULL);

    free(*text);
    *text = changed;
}

static int set_address(char **text, const char *address, struct err *e)
{
    char plain[CONTACT_HOST_MAX + 10];
    struct contact at;

    if (strcmp(address, "auto") == 0) {
        set(text, "address", NULL);
        return 0;
    }
    if (contact_parse_tracker(address, &at, e) < 0) {
        return P2P_EINVAL;
    }
    contact_format(&at, plain, sizeof plain);
    set(text, "address", plain);
    return 0;
}

/* Setting it would change nothing, so no other line overrides it. */
static bool has_only(const char *text, const char *key, const char *value)
{
    char *copy = mem_strdup(text);
    bool is_same;

    set(&copy, key, value);
    is_same = strcmp(copy, text) == 0;
    free(copy);
    return is_same;
}

/* Store the consent if it is given now. Returns whether the file has it. */
static bool keep_consent(char **text, const char *note, bool is_given)
{
    char *before = *text;

    if (is_given && strstr(before, note) == NULL) {
        *text = mem_printf("%s\n%s", note, before);
        free(before);
    }
    return strstr(*text, note) != NULL;
}

/* Off is the tracker's default, so the file of an earlier release stays. */
static void set_dht(const struct core *c, char **text,
                    const struct hostfiles_wish *wish)
{
    const char *value = c->dht;
    char *always = NULL;

    if (!tunnel_is_supported() || text_equal(value, "off")) {
        set(text, "dht", NULL);
        return;
    }
    if (keep_consent(text, DHT_NOTE, wish->agrees_to_dht) && value == NULL) {
        value = "on";
    }
    if (keep_consent(text, ALWAYS_NOTE, wish->agrees_to_always) &&
        value != NULL && !tunnel_setting_is_always(value)) {
        always = mem_printf("always,%s", value);
        value = text_equal(value, "on") ? "always" : always;
    }
    set(text, "dht", value);
    free(always);
}

/* On is the tracker's default. */
static const char *yield_value(bool is_on)
{
    return is_on ? NULL : "off";
}

/* 1 when it was changed. */
static int configure(const struct core *c, const char *dir, const char *path,
                     const struct hostfiles_wish *wish, struct err *e)
{
    const char *address = wish->address;
    struct textfile_form form = {0};
    struct err why = {0};
    char *old = NULL, *text;
    int rv = conf_read(path, &old, &form, &why);

    if (rv < 0 && rv != P2P_ENOENT) {
        return err_set(e, rv, "%s", why.text);
    }
    text = old != NULL ? mem_strdup(old)
                       : hostport_choose(c, first_config, address);
    set(&text, "router", c->asks_router ? "on" : "off");
    set(&text, "owner-yield", yield_value(upload_control_shared_is_enabled()));
    set_dht(c, &text, wish);
    if (has_only(text, "relay", NULL) && has_only(text, "owner-relay", NULL)) {
        set(&text, "owner-relay", HOSTFILES_RELAY);
    }
    if (profile_user_id(c->profile) != NULL) {
        set(&text, "owner", profile_user_id(c->profile));
    }
    rv = address != NULL ? set_address(&text, address, e) : 0;
    if (rv == 0 && wish->may_move && has_only(text, "address", NULL)) {
        hostport_choose_again(c, dir, &text);
    }
    if (rv == 0 && !text_equal(text, old)) {
        rv = textfile_replace(path, text, &form, 0600);
        rv = rv < 0 ? complain(rv, path, e) : 1;
    }
    free(text);
    free(old);
    return rv;
}

/* A tracker that runs reads its files again, which ends no session. */
static int reload(const struct core *c, struct err *e)
{
    char *dir = hostfiles_dir(c);
    const int fd = bulletin_open(dir);
    const pid_t pid = fd >= 0 ? bulletin_author(fd) : 0;
    int rv = 0;

    if (fd >= 0 && (pid <= 0 || kill(pid, SIGHUP) != 0)) {
        rv = err_set(e, P2P_EACCES, "%s",
                     _("this takes effect when your tracker is started again"));
    }
    fd_close(fd);
    free(dir);
    return rv;
}

/* Change one key of an existing file. */
static int reconfigure(const struct core *c, const char *key, const char *value,
                       struct err *e)
{
    struct textfile_form form = {0};
    char *path = config_path(c), *text = NULL;
    int rv = conf_read(path, &text, &form, e);

    if (rv >= 0 && !has_only(text, key, value)) {
        set(&text, key, value);
        rv = complain(textfile_replace(path, text, &form, 0600), path, e);
        rv = rv < 0 ? rv : reload(c, e);
    }
    free(text);
    free(path);
    return rv < 0 ? rv : 0;
}

void hostfiles_update_owner(const struct core *c)
{
    const char *id = profile_user_id(c->profile);
    struct err e = {0};

    if (id != NULL && hostfiles_is_wanted(c) &&
        reconfigure(c, "owner", id, &e) < 0) {
        log_warn("host", "%s", e.text);
    }
}

void hostfiles_setting(const struct core *c, const char *key, const char *value)
{
    const bool is_on = !text_equal(value, "off");
    struct err e = {0};

    if (text_equal(key, "net.yield") && hostfiles_is_wanted(c) &&
        reconfigure(c, "owner-yield", yield_value(is_on), &e) < 0) {
        log_warn("host", "%s", e.text);
    }
}

int hostfiles_set_relay(const struct core *c, const char *speed, uint64_t *rate,
                        struct err *e)
{
    int is_on = spelling_switch(speed);
    char text[UNITS_TEXT];
    int rv = units_read_size(is_on < 0 ? speed
                             : is_on   ? HOSTFILES_RELAY
                                       : "0",
                             rate, e);

    if (rv < 0) {
        return rv;
    }
    snprintf(text, sizeof text, "%llu", (unsigned long long)*rate);
    rv = reconfigure(c, "owner-relay", text, e);
    if (rv == P2P_ENOENT) {
        return err_set(e, rv, "%s",
                       _("you have no tracker; 'host start' starts one"));
    }
    return rv < 0 ? rv : reconfigure(c, "relay", NULL, e);
}

int hostfiles_follow_pause(const struct core *c, struct err *e)
{
    const bool is_paused = limits_is_paused(c->limits);
    int rv;

    if (!fd_exists_in(c->state_dir, HOSTFILES_CONFIG) ||
        fd_exists_in(c->state_dir, pause_file) == is_paused) {
        return 0;
    }
    rv = set_mark(c, pause_file, is_paused, e);
    return rv < 0 ? rv : reload(c, e);
}

bool hostfiles_has_name(const struct core *c)
{
    return fd_exists_in(c->state_dir, name_file);
}

int hostfiles_drop_name(const struct core *c, struct err *e)
{
    char *path = mem_join(c->state_dir, name_file), *dir = hostfiles_dir(c);
    int rv = complain(unlink(path) == 0 ? 0 : err_from_errno(errno), path, e);

    if (rv == 0) {
        fd_sync_dir(dir);
        rv = reload(c, e);
    }
    free(dir);
    free(path);
    return rv;
}

/* ---- The program --------------------------------------------------------- */

bool hostfiles_has_crashed(const struct core *c)
{
    char *dir = hostfiles_dir(c);
    const bool has = bulletin_exists(dir);

    free(dir);
    return has;
}

bool hostfiles_has_unit(const struct core *c)
{
    static const struct userunit unit = {.name = HOSTFILES_PROGRAM,
                                         .is_outside = true};
    char *dir = hostfiles_dir(c), *real = realpath(dir, NULL);
    const bool has = real != NULL && userunit_exists(&unit, real);

    free(real);
    free(dir);
    return has;
}

int hostfiles_run(const struct core *c, const char *verb, const char *argument,
                  struct child *out, struct err *e)
{
    char *program = child_beside(HOSTFILES_PROGRAM);
    char *dir = hostfiles_dir(c);
    char *config = config_path(c);
    /* A mistake in the file must keep nobody from stopping or saving it. */
    bool starts = strstr(verb, "start") != NULL;
    const char *argv[] = {program,
                          "--data-dir",
                          dir,
                          "--config",
                          starts ? config : "/dev/null",
                          "--sandbox",
                          "--quiet",
                          verb,
                          argument,
                          NULL};
    int rv = child_start(out, program, argv);

    if (rv < 0) {
        err_set(e, rv,
                _("cannot run %s: %s. It comes with p2ptui; is it installed?"),
                program, _(err_text(rv)));
    }
    free(program);
    free(dir);
    free(config);
    return rv;
}

int hostfiles_start(const struct core *c, const struct hostfiles_wish *wish,
                    struct child *out, struct err *e)
{
    char *dir = hostfiles_dir(c);
    char *config = config_path(c);
    int rv = complain(fd_make_dirs(dir), dir, e);

    if (rv == 0) {
        rv = configure(c, dir, config, wish, e);
    }
    if (rv >= 0 && hostfiles_follow_pause(c, e) < 0) {
        rv = e->code;
    }
    free(dir);
    free(config);
    return rv < 0
               ? rv
               : hostfiles_run(c, rv > 0 ? "restart" : "start", NULL, out, e);
}

int hostfiles_finish(struct child *child, struct err *e)
{
    const char *complaint;

    if (child_end(child, HOSTFILES_WAIT_MS) == 0) {
        return 0;
    }
    complaint = strstr(child->said, HOSTFILES_PROGRAM ": ");
    if (complaint == NULL) {
        return err_set(e, P2P_EIO, "%s", _("p2p-tracker did not finish"));
    }
    return err_set(e, P2P_EIO, "%.*s", (int)strcspn(complaint, "\n"),
                   complaint);
}
