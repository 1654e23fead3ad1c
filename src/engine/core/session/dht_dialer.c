/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/core/session/dht_dialer.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <sys/queue.h>

#include "engine/core/session/dht_redial.h"
#include "engine/local/index/jsonrow.h"
#include "engine/local/profile/profile.h"
#include "net/dial.h"
#include "net/loop.h"
#include "tunnel/tunnel.h"
#include "util/clock.h"
#include "util/err.h"
#include "util/hex.h"
#include "util/intl.h"
#include "util/log.h"
#include "util/mem.h"
#include "util/ratelimit.h"
#include "util/units.h"

#define NAME_KEY "dht_name/%s"
#define USED_KEY "dht_used"

struct callee {
    LIST_ENTRY(callee) link;
    struct dht_dialer *calls;
    char pin[DHT_DIALER_PIN_DIGITS + 1];
    char names[DHT_DIALER_NAMES][TUNNEL_NAME_SIZE]; /* the first is dialled */
    size_t count;
    char stored[TUNNEL_NAME_SIZE]; /* in the profile, or "" */
    bool is_retired;
    const char *step;
    char failure[ERR_TEXT_MAX];    /* or "" */
    enum tunnel_failure explained; /* by `failure` */
    struct dht_redial redial;
    struct ratelimit hurries;
};

struct dht_dial {
    struct callee *callee;
    char name[TUNNEL_NAME_SIZE];
    struct tunnel_call *call;
    dial_done_cb cb;
    void *arg;
};

struct dht_dialer {
    struct loop *loop;
    struct profile *profile;
    struct tunnel *tunnel; /* NULL: net.dht is off */
    struct dial_hook hook;
    LIST_HEAD(, callee) callees;
    void (*on_step)(void *arg);
    void *arg;
    void (*on_first_use)(void *arg);
    void *first_use_arg;
    bool is_disclosed; /* saves a look into the profile */
};

/* Names. */

static void forget_failures(struct callee *t)
{
    t->step = NULL;
    t->failure[0] = '\0';
    t->redial = (struct dht_redial){0};
    ratelimit_init(&t->hurries, 1.0 / 3600, DHT_DIALER_HURRIES,
                   loop_now_ms(t->calls->loop));
}

static void load(struct callee *t)
{
    char key[sizeof NAME_KEY + sizeof t->pin];
    const char *name;
    json_t *row;

    snprintf(key, sizeof key, NAME_KEY, t->pin);
    row = jsonrow_get(profile_db(t->calls->profile), PROFILEDB_META, key, NULL);
    name = json_string_value(json_object_get(row, "name"));
    if (name != NULL && tunnel_is_name(name)) {
        snprintf(t->stored, sizeof t->stored, "%s", name);
        memcpy(t->names[t->count++], t->stored, sizeof t->stored);
    }
    json_decref(row);
}

static struct callee *callee_of(struct dht_dialer *d, const char *pin)
{
    struct callee *t;

    LIST_FOREACH(t, &d->callees, link)
    {
        if (strncmp(t->pin, pin, DHT_DIALER_PIN_DIGITS) == 0) {
            return t;
        }
    }
    t = mem_calloc(1, sizeof *t);
    t->calls = d;
    snprintf(t->pin, sizeof t->pin, "%s", pin);
    forget_failures(t);
    load(t);
    LIST_INSERT_HEAD(&d->callees, t, link);
    return t;
}

static size_t find_name(const struct callee *t, const char *name)
{
    size_t n = 0;

    while (n < t->count && strcasecmp(t->names[n], name) != 0) {
        n++;
    }
    return n;
}

static void move_to_front(struct callee *t, size_t n)
{
    char name[TUNNEL_NAME_SIZE];

    memcpy(name, t->names[n], sizeof name);
    memmove(t->names[1], t->names[0], n * sizeof name);
    memcpy(t->names[0], name, sizeof name);
}

bool dht_dialer_add(struct dht_dialer *d, const char *pin, const char *name,
                    bool is_first)
{
    struct callee *t = callee_of(d, pin);
    size_t n = find_name(t, name);
    const bool is_new = n == t->count;

    if (!tunnel_is_name(name)) {
        return false;
    }
    t->is_retired = false;
    if (is_new) {
        t->count += t->count < DHT_DIALER_NAMES;
        n = t->count - 1;
        snprintf(t->names[n], sizeof t->names[n], "%s", name);
    }
    if (is_first && n > 0) {
        move_to_front(t, n);
        forget_failures(t); /* they were another name's */
    }
    return is_new;
}

const char *dht_dialer_name(struct dht_dialer *d, const char *pin)
{
    const struct callee *t = callee_of(d, pin);

    return t->count > 0 ? t->names[0] : NULL;
}

void dht_dialer_keep(struct dht_dialer *d, const char *pin)
{
    struct callee *t = callee_of(d, pin);
    char key[sizeof NAME_KEY + sizeof t->pin];

    if (t->count > 0 && !t->is_retired && strcmp(t->stored, t->names[0]) != 0) {
        memcpy(t->stored, t->names[0], sizeof t->stored);
        snprintf(key, sizeof key, NAME_KEY, t->pin);
        jsonrow_put(profile_db(d->profile), PROFILEDB_META, key,
                    json_pack("{s:s}", "name", t->stored));
    }
}

void dht_dialer_retire(struct dht_dialer *d, const char *pin)
{
    struct callee *t = callee_of(d, pin);
    char key[sizeof NAME_KEY + sizeof t->pin];

    t->is_retired = true;
    if (t->stored[0] != '\0') {
        t->stored[0] = '\0';
        snprintf(key, sizeof key, NAME_KEY, t->pin);
        profiledb_delete(profile_db(d->profile), PROFILEDB_META, key,
                         strlen(key));
    }
}

bool dht_dialer_is_retired(struct dht_dialer *d, const char *pin)
{
    return callee_of(d, pin)->is_retired;
}

/* Sentences. */

static const char *const steps[TUNNEL_STEPS] = {
    [TUNNEL_STEP_DHT] = N_("Asking the DHT"),
    [TUNNEL_STEP_LOOKUP] = N_("Finding the tracker"),
    [TUNNEL_STEP_PUNCH] = N_("Connecting to the tracker"),
    [TUNNEL_STEP_SEARCH] =
        N_("Traversing a symmetric NAT; this can take a minute"),
};

static const char *failure_text(enum tunnel_failure failure)
{
    switch (failure) {
    case TUNNEL_UNSUPPORTED:
        return _("Other networks reach it through the DHT, but this p2ptui was "
                 "built without ngtcp2. In its source, run './quickstart "
                 "build --with-ngtcp2' and install it again");
    case TUNNEL_DHT_SILENT:
        return _("The DHT is needed to find it, but does not answer here");
    case TUNNEL_NO_RECORD:
        return _("No record of it was found in the DHT: ask its owner to "
                 "switch the computer on, or for a new invitation if it is on");
    case TUNNEL_BOTH_STRICT:
        return _("You are both behind symmetric NAT, which prevents a "
                 "connection: try another network, or ask the tracker's owner "
                 "to let a friend host ('host ask')");
    case TUNNEL_NO_ANSWER:
        return _(
            "It did not answer the connection request: ask its owner to switch "
            "the computer on. If it is on, try again, or from another network");
    default:
        return _("The process that connects to it through the DHT has failed: "
                 "try again");
    }
}

static void explain(struct callee *t, const struct tunnel_result *result)
{
    t->explained = result->failure;
    if (result->failure == TUNNEL_LAST_SEEN) {
        struct moment when = moment_of(result->last_seen, clock_wall());

        snprintf(t->failure, sizeof t->failure,
                 _("It was last seen in the DHT on %s at %s: ask its owner to "
                   "switch the computer on"),
                 when.day, when.hour);
    } else {
        snprintf(t->failure, sizeof t->failure, "%s",
                 result->cause != TUNNEL_CAUSE_NONE
                     ? _(tunnel_cause_text(result->cause))
                     : failure_text(result->failure));
    }
}

const char *dht_dialer_step(struct dht_dialer *d, const char *pin)
{
    return callee_of(d, pin)->step;
}

const char *dht_dialer_failure(struct dht_dialer *d, const char *pin)
{
    const struct callee *t = callee_of(d, pin);

    if (t->count == 0) {
        return NULL;
    }
    if (!tunnel_is_supported()) {
        return failure_text(TUNNEL_UNSUPPORTED);
    }
    if (d->tunnel == NULL) {
        return _("Other networks reach it through the DHT, but net.dht is off: "
                 "type 'p2ptui set net.dht on' and 'p2ptui quit'");
    }
    return t->failure[0] != '\0' ? t->failure : NULL;
}

bool dht_dialer_seems_offline(struct dht_dialer *d, const char *pin)
{
    const enum tunnel_failure f = callee_of(d, pin)->explained;

    return f == TUNNEL_NO_RECORD || f == TUNNEL_LAST_SEEN ||
           f == TUNNEL_NO_ANSWER;
}

/* Rests. */

void dht_dialer_reached(struct dht_dialer *d, const char *pin)
{
    forget_failures(callee_of(d, pin));
}

int64_t dht_dialer_rest_ms(struct dht_dialer *d, const char *pin)
{
    int64_t left =
        callee_of(d, pin)->redial.rest_until_ms - loop_now_ms(d->loop);

    return left > 0 ? left : 0;
}

void dht_dialer_hurry(struct dht_dialer *d, const char *pin, bool is_forced)
{
    struct callee *t = callee_of(d, pin);

    if (dht_dialer_rest_ms(d, pin) > 0 &&
        (is_forced || ratelimit_take(&t->hurries, 1, loop_now_ms(d->loop)))) {
        dht_redial_hurry(&t->redial, clock_wall());
    }
}

void dht_dialer_restart(struct dht_dialer *d, const char *pin)
{
    callee_of(d, pin)->redial = (struct dht_redial){0};
}

void dht_dialer_renew(struct dht_dialer *d)
{
    struct callee *t;

    LIST_FOREACH(t, &d->callees, link)
    {
        dht_redial_renew(&t->redial);
    }
}

static void begin_rest(struct callee *t)
{
    static const struct dht_redial_pace pace = {
        .min_ms = 1000, .max_ms = 1800000, .share = 3};
    const struct callee *other;
    unsigned failing = 0;

    LIST_FOREACH(other, &t->calls->callees, link)
    {
        failing += other != t && other->redial.has_failed && !other->is_retired;
    }
    dht_redial_rest(&t->redial, &pace, failing, loop_now_ms(t->calls->loop));
}

static void take_failure(struct callee *t, const struct tunnel_result *result)
{
    const struct tunnel_result old = {.failure = TUNNEL_LAST_SEEN,
                                      .last_seen = t->redial.record_time};

    begin_rest(t);
    dht_redial_limit_offline(&t->redial, result, loop_now_ms(t->calls->loop));
    if (dht_redial_count(&t->redial, result)) {
        explain(t, result);
    } else if (old.last_seen > 0 &&
               clock_wall() - old.last_seen > TUNNEL_FRESH_S) {
        explain(t, &old);
    }
    for (size_t i = 1; i < t->count; i++) { /* the first goes last */
        move_to_front(t, t->count - 1);
    }
}

/* The hook. */

static void on_step(void *arg, enum tunnel_step step)
{
    const struct dht_dial *call = arg;
    struct callee *t = call->callee;

    t->step = _(steps[step]);
    t->redial.has_searched |= step == TUNNEL_STEP_SEARCH;
    t->calls->on_step(t->calls->arg);
}

static void on_done(void *arg, const struct tunnel_result *result)
{
    struct dht_dial call = *(struct dht_dial *)arg;
    struct callee *t = call.callee;

    free(arg);
    t->step = NULL;
    if (result->failure == TUNNEL_OK) {
        t->failure[0] = '\0';
        t->redial = (struct dht_redial){0};
        call.cb(call.arg, result->fd, "");
        return;
    }
    log_info("dht", "no path to a tracker: %s",
             tunnel_failure_word(result->failure));
    if (find_name(t, call.name) == 0) {
        take_failure(t, result);
    }
    call.cb(call.arg, P2P_ECONNECT,
            t->failure[0] != '\0' ? t->failure : _("no answer"));
}

bool dht_dialer_take_first_use(struct dht_dialer *d)
{
    struct profiledb *db = profile_db(d->profile);
    json_t *row;

    if (d->is_disclosed || !dht_dialer_is_on(d)) {
        return false;
    }
    d->is_disclosed = true;
    row = jsonrow_get(db, PROFILEDB_META, USED_KEY, NULL);
    if (row != NULL) {
        json_decref(row);
        return false;
    }
    jsonrow_put(db, PROFILEDB_META, USED_KEY, json_object());
    return true;
}

static void tell_first_use(struct dht_dialer *d)
{
    if (dht_dialer_take_first_use(d)) {
        d->on_first_use(d->first_use_arg);
    }
}

struct tunnel *dht_dialer_use_tunnel(struct dht_dialer *d)
{
    tell_first_use(d);
    return d->tunnel;
}

static struct callee *callee_named(const struct dht_dialer *d, const char *name)
{
    struct callee *t;

    LIST_FOREACH(t, &d->callees, link)
    {
        if (t->count > 0 && find_name(t, name) == 0) {
            return t;
        }
    }
    return NULL;
}

static void *start_call(void *arg, const char *name, dial_done_cb cb,
                        void *cb_arg, struct err *e)
{
    static const struct tunnel_caller caller = {on_step, on_done};
    struct dht_dialer *d = arg;
    struct callee *t = callee_named(d, name);
    uint8_t half[TUNNEL_HALF_PIN];
    struct dht_dial *call;

    if (t == NULL || hex_decode(t->pin, half, sizeof half) < 0) {
        err_set(e, P2P_ECONNECT,
                _("%s can be reached only with its full tracker address"),
                name);
        return NULL;
    }
    if (!dht_dialer_is_on(d) || dht_dialer_rest_ms(d, t->pin) > 0) {
        const char *failure = dht_dialer_failure(d, t->pin);

        err_set(e, P2P_ECONNECT, "%s",
                failure != NULL ? failure : _("no answer"));
        return NULL;
    }
    tell_first_use(d);
    call = mem_alloc(sizeof *call);
    *call = (struct dht_dial){.callee = t, .cb = cb, .arg = cb_arg};
    memcpy(call->name, t->names[0], sizeof call->name);
    call->call = tunnel_call(d->tunnel, call->name, half,
                             dht_redial_newer_than(&t->redial, clock_wall()),
                             &caller, call);
    return call;
}

static void cancel_call(void *arg)
{
    struct dht_dial *call = arg;

    tunnel_cancel(call->call);
    free(call);
}

/* Life. */

struct dht_dialer *dht_dialer_new(struct loop *l, struct profile *p,
                                  void (*on_new_step)(void *arg), void *arg)
{
    struct dht_dialer *d = mem_calloc(1, sizeof *d);

    d->loop = l;
    d->profile = p;
    d->on_step = on_new_step;
    d->arg = arg;
    d->hook = (struct dial_hook){start_call, cancel_call, d};
    LIST_INIT(&d->callees);
    dial_set_hook(l, &d->hook);
    return d;
}

void dht_dialer_set(struct dht_dialer *d, const char *setting,
                    void (*on_first_use)(void *arg), void *arg)
{
    d->on_first_use = on_first_use;
    d->first_use_arg = arg;
    if (setting == NULL || tunnel_setting_is_on(setting)) {
        d->tunnel = tunnel_new(d->loop, setting, profile_dir(d->profile));
    }
}

bool dht_dialer_is_on(const struct dht_dialer *d)
{
    return d->tunnel != NULL && tunnel_is_supported();
}

void dht_dialer_free(struct dht_dialer *d)
{
    struct callee *t = LIST_FIRST(&d->callees), *next;

    dial_set_hook(d->loop, NULL);
    tunnel_free(d->tunnel);
    for (; t != NULL; t = next) {
        next = LIST_NEXT(t, link);
        free(t);
    }
    free(d);
}
