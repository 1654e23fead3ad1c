/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/core/session/session.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "crypto/random.h"
#include "engine/core/session/tracker_offline_text.h"
#include "engine/core/session/dht_dialer.h"
#include "engine/core/session/session_internal.h"
#include "engine/core/session/uplink_internal.h"
#include "engine/local/profile/identity.h"
#include "engine/local/profile/profile.h"
#include "net/loop.h"
#include "net/timeout.h"
#include "util/clock.h"
#include "util/contact.h"
#include "util/err.h"
#include "util/hex.h"
#include "util/intl.h"
#include "util/log.h"
#include "util/mem.h"
#include "util/text.h"

enum { SESSION_OP_BYTES = 16 /* random bytes of an operation id */ };

/* ---- Who is the primary -------------------------------------------------- */

static size_t choose(const struct session *s)
{
    const struct uplink *now = primary(s);

    if (uplink_is_renewing(now) || (uplinks_is_well(now) && s->is_chosen) ||
        (timer_is_running(s->home) && !uplink_is_vain(now))) {
        return s->list.primary;
    }
    return uplinks_choose(&s->list);
}

static void make_primary(struct session *s, size_t n)
{
    struct uplink *old = primary(s);

    if (n == s->list.primary) {
        return;
    }
    log_info("session", "tracker %s is in charge now",
             uplink_address(s->list.places[n].uplink));
    s->list.primary = n;
    s->is_chosen = false;
    uplink_hand_over(old, primary(s), !uplink_is_ready(old));
}

static void fail_calls(const struct session *s, struct uplink *u,
                       const struct uplink *cause)
{
    struct err e;

    uplinks_explain(&s->list, cause, &e);
    uplink_fail_calls(u, e.code, e.text);
}

/* Nobody shall get an account at whichever stranger answers first. A silent
 * address holds that up only for a moment. */
static int check_file(const struct session *s, struct err *e)
{
    int rv = uplinks_check_file(&s->list, e);

    return rv == P2P_EAGAIN && s->is_started && !timer_is_running(s->patience)
               ? 0
               : rv;
}

static void open_lobby(struct session *s)
{
    struct err e;
    int rv = check_file(s, &e);

    if (rv == 0) {
        uplink_hand_over(s->lobby, primary(s), true);
    } else if (rv != P2P_EAGAIN) {
        uplink_fail_calls(s->lobby, rv, e.text);
    }
}

/* Calls for a tracker go to that address of it which answers, or fail. */
static void pass_calls(struct session *s)
{
    open_lobby(s);
    for (size_t i = 0; i < s->list.count; i++) {
        struct uplink *u = s->list.places[i].uplink;
        struct uplink *best = uplinks_serving(&s->list, uplink_known_pin(u));
        const struct uplink *cause = uplinks_failure(&s->list, i);

        uplink_hand_over(s->nowhere, u, true);
        if (best != NULL && best != u && uplink_is_ready(best) &&
            !uplinks_is_well(u)) {
            uplink_hand_over(u, best, true);
        } else if (cause != NULL) {
            fail_calls(s, u, cause);
        }
    }
    if (!uplinks_are_clear(&s->list, uplink_known_pin(primary(s)))) {
        return;
    }
    if (session_connected(s) == 0) {
        fail_calls(s, s->nowhere, primary(s));
    } else {
        uplink_fail_calls(s->nowhere, P2P_ENOTRACKER,
                          _("the tracker for this is not in the list; 'tracker "
                            "add HOST' adds it"));
    }
}

static bool are_gathered(const struct session *s)
{
    const struct identity *own = profile_identity(s->profile);

    if (timer_is_running(s->probe)) {
        return false;
    }
    for (size_t i = 0; own != NULL && own->count > 1 && i < own->count; i++) {
        if (!session_is_in_at(s, own->deposits[i].pin) &&
            !uplinks_are_clear(&s->list, own->deposits[i].pin)) {
            return !timer_is_running(s->patience) && session_logins(s) > 0;
        }
    }
    return true;
}

static void end_guesses(struct session *s, struct uplinks_place *winner)
{
    for (size_t i = 0; i < s->list.count; i++) {
        if (uplinks_is_replaced(&s->list, i, winner)) {
            s->list.places[i].is_spent = true;
            timer_start(s->tidy, 0);
        }
    }
    winner->is_guess = false;
}

/* Tell of those where we are logged in since the last look. */
static void greet(struct session *s)
{
    for (size_t i = 0; i < s->list.count; i++) {
        struct uplinks_place *p = &s->list.places[i], before = *p;

        p->was_in = uplinks_is_in(p->uplink) && !p->is_spent;
        p->was_serving =
            p->was_in &&
            uplinks_serving(&s->list, uplink_known_pin(p->uplink)) == p->uplink;
        p->was_read_only = uplink_vigil(p->uplink)->is_read_only;
        if (before.was_read_only && !p->was_read_only) {
            before.was_in = false; /* it may have refused what it was told */
        }
        if (p->was_in &&
            (!before.was_in || (p->was_serving && !before.was_serving))) {
            end_guesses(s, p);
            if (s->ops->on_login != NULL) {
                s->ops->on_login(s->arg, i, p->was_serving);
            }
        }
    }
}

static struct uplinks_place *add_place(struct session *s,
                                       const struct contact *c);

/* Every member hears what we hold, and any can take over. True when all of them
 * are connected. */
static bool add_members(struct session *s, const struct vigil *v,
                        const char *pin)
{
    bool are_ready = true;
    size_t count = 0;

    for (size_t i = 0; i < s->list.count; i++) {
        count += uplinks_has_pin(s->list.places[i].uplink, pin);
    }
    for (size_t i = 0; i < v->count; i++) {
        struct contact c = v->others[i];
        const struct uplink *u = uplinks_member(&s->list, pin, &c);

        are_ready = are_ready && u != NULL && uplink_is_ready(u);
        if (u == NULL && count++ < SESSION_GUESSES &&
            s->list.count < CONTACT_LIST_MAX) {
            c.has_pin = hex_decode(pin, c.pin, sizeof c.pin) == 0;
            add_place(s, &c)->is_extra = true;
        }
    }
    return are_ready;
}

/* The list follows the cluster that `u` serves. */
static void follow_cluster(struct session *s, const struct uplink *u)
{
    const char *pin = uplink_known_pin(u);

    if (!uplink_vigil(u)->is_member || !uplinks_is_in(u) ||
        uplinks_serving(&s->list, pin) != u ||
        !uplinks_are_clear(&s->list, pin) ||
        !add_members(s, uplink_vigil(u), pin) || !uplinks_is_well(u)) {
        return;
    }
    for (size_t i = 0; i < s->list.count; i++) {
        struct uplinks_place *p = &s->list.places[i];

        if (uplinks_has_pin(p->uplink, pin) && uplink_is_vain(p->uplink)) {
            p->is_spent = true; /* no member is there */
            timer_start(s->tidy, 0);
        }
    }
}

static void look_again(struct session *s)
{
    if (s->is_stopped) {
        return;
    }
    if (uplink_is_ready(primary(s))) {
        timer_stop(s->home);
    }
    make_primary(s, choose(s));
    for (size_t i = 0; i < s->list.count; i++) {
        follow_cluster(s, s->list.places[i].uplink);
    }
    session_dht_look(s);
    tracker_offline_update(&s->list);
    s->ops->on_state(s->arg);
    greet(s);
    pass_calls(s);
    if (are_gathered(s)) {
        uplink_fail_calls(s->gate, 0, NULL);
    }
}

/* ---- What the uplinks tell ----------------------------------------------- */

static void on_open(void *arg, struct uplink *u)
{
    struct session *s = arg;

    (void)u;
    if (!timer_is_running(s->ping)) {
        timer_start(s->ping, SESSION_PING_MS);
    }
}

static void on_state(void *arg, struct uplink *u)
{
    struct session *s = arg;
    size_t i;

    if (u == s->guest) {
        if (uplink_is_vain(u)) {
            fail_calls(s, u, u);
        }
        return;
    }
    for (i = 0; i < s->list.count; i++) {
        if (s->list.places[i].uplink == u && !uplink_is_ready(u)) {
            s->list.places[i].was_in = false;
        }
    }
    look_again(s);
}

/* What others tell us that only their tracker may know of. */
static bool counts_from_all(const char *method)
{
    return strcmp(method, "group.entry") == 0 ||
           strncmp(method, "reach.", 6) == 0 ||
           strncmp(method, "copy.", 5) == 0;
}

static void on_push(void *arg, struct uplink *u, const char *method,
                    json_t *params)
{
    struct session *s = arg;
    const char *pin = uplink_known_pin(u);
    json_t *copy;

    if (profile_deposit(s->profile, pin) == NULL) {
        return; /* a stranger has nothing to tell */
    }
    if (u == uplinks_serving(&s->list, pin) || counts_from_all(method)) {
        s->ops->on_push(s->arg, pin, method, params);
    } else if (strcmp(method, "swarm.changed") == 0 && params != NULL) {
        /* Who left there may still be known to the primary. */
        copy = json_copy(params);
        json_object_del(copy, "left");
        s->ops->on_push(s->arg, pin, method, copy);
        json_decref(copy);
    }
}

static void on_new_pin(void *arg, struct uplink *u)
{
    struct session *s = arg;

    s->ops->on_new_pin(s->arg, uplink_address(u), uplink_pin(u));
}

static void on_account(void *arg, struct uplink *u, const struct greeting *g)
{
    struct session *s = arg;

    if (g->news == GREETING_OUTDATED) {
        session_renew(s);
    }
    s->ops->on_account(s->arg, u, g);
}

static bool is_spare(void *arg, struct uplink *u)
{
    const struct session *s = arg;

    return u != primary(s) && uplink_is_ready(primary(s));
}

static const struct uplink_ops session_uplink_ops = {
    .on_open = on_open,
    .on_state = on_state,
    .on_push = on_push,
    .on_new_pin = on_new_pin,
    .on_account = on_account,
    .is_spare = is_spare,
};

static struct uplink *new_uplink(struct session *s, const struct contact *c,
                                 const struct key *key)
{
    struct uplink_setup setup = {
        .loop = s->loop,
        .profile = s->profile,
        .tracker = c,
        .ops = &session_uplink_ops,
        .arg = s,
        .call_ms = s->call_ms,
        .from = s->from,
        .key = key,
    };
    struct uplink *u = uplink_new(&setup);

    uplink_dht_open(u, s->dht, &s->list);
    return u;
}

static void on_tidy(void *arg)
{
    struct session *s = arg;

    if (s->guest_cb == NULL) {
        uplink_free(s->guest);
        s->guest = NULL;
    }
    for (size_t i = s->list.count; i-- > 0;) {
        if (s->list.places[i].is_spent && session_remove(s, i, NULL) == 0) {
            session_save_trackers(s, NULL);
        }
    }
    pass_calls(s);
}

static void on_ping(void *arg)
{
    struct session *s = arg;
    bool is_open = false;
    size_t i;

    for (i = 0; i < s->list.count; i++) {
        uplink_ping(s->list.places[i].uplink);
        is_open = is_open || uplink_is_open(s->list.places[i].uplink);
    }
    if (is_open) {
        timer_start(s->ping, SESSION_PING_MS);
    }
}

static void on_waited(void *arg)
{
    look_again(arg);
}

/* ---- Calls --------------------------------------------------------------- */

void session_call(struct session *s, const char *method, json_t *params,
                  session_answer_cb cb, void *arg)
{
    if (check_file(s, NULL) < 0) {
        uplink_call(s->lobby, method, params, cb, arg);
        timer_start(s->tidy, 0);
        return;
    }
    uplink_call(primary(s), method, params, cb, arg);
    if (!uplink_is_ready(primary(s))) {
        session_retry(s); /* somebody wants it now */
    }
}

void session_call_to(struct session *s, const char *pin, const char *method,
                     json_t *params, session_answer_cb cb, void *arg)
{
    struct uplink *u = uplinks_serving(&s->list, pin);

    if (pin[0] == '\0' || check_file(s, NULL) == P2P_EUSAGE) {
        session_call(s, method, params, cb, arg);
        return;
    }
    uplink_call_tied(u != NULL ? u : s->nowhere, pin, method, params, cb, arg);
    if (u == NULL) {
        timer_start(s->tidy, 0);
    }
    if (u == NULL || !uplink_is_ready(u)) {
        session_retry(s);
    }
}

/* It is freed in the next turn, since this may be one of its callbacks. */
static void end_guest(struct session *s)
{
    s->guest_cb = NULL;
    uplink_forget(s->guest, s);
    uplink_stop(s->guest);
    timer_start(s->tidy, 0);
}

static void on_guest_answer(void *arg, int code, const char *text,
                            json_t *result)
{
    struct session *s = arg;
    session_answer_cb cb = s->guest_cb;

    end_guest(s);
    cb(s->guest_arg, code, text, result);
}

void session_call_as(struct session *s, const char *pin, const struct key *key,
                     const char *method, json_t *params, session_answer_cb cb,
                     void *arg)
{
    const struct uplink *u = uplinks_serving(&s->list, pin);
    struct contact tracker;

    if (u == NULL) {
        session_call_to(s, pin, method, params, cb, arg); /* which fails */
        return;
    }
    tracker = *uplink_contact(u);
    tracker.has_pin = hex_decode(pin, tracker.pin, sizeof tracker.pin) == 0;
    uplink_free(s->guest);
    s->guest = new_uplink(s, &tracker, key);
    s->guest_cb = cb;
    s->guest_arg = arg;
    uplink_call(s->guest, method, params, on_guest_answer, s);
    uplink_start(s->guest);
}

void session_write(struct session *s, const char *pin, const char *method,
                   json_t *params, session_answer_cb cb, void *arg)
{
    char op[2 * SESSION_OP_BYTES + 1];

    if (params == NULL) {
        params = json_object();
    }
    random_hex(SESSION_OP_BYTES, op);
    json_object_set_new(params, "op", json_string(op));
    session_call_to(s, pin, method, params, cb, arg);
}

size_t session_call_all(struct session *s, const char *pin, const char *method,
                        json_t *params, session_answer_cb cb, void *arg)
{
    size_t calls = 0;

    for (size_t i = 0; i < s->list.count; i++) {
        if (uplinks_is_in(s->list.places[i].uplink) &&
            uplinks_has_pin(s->list.places[i].uplink, pin)) {
            session_call_at(s, i, method, json_copy(params), cb, arg);
            calls++;
        }
    }
    json_decref(params);
    return calls;
}

void session_call_at(struct session *s, size_t n, const char *method,
                     json_t *params, session_answer_cb cb, void *arg)
{
    uplink_call_now(s->list.places[n].uplink, method, params, cb, arg);
}

static void drop_unheard(struct session *s, uint32_t ms)
{
    for (size_t i = 0; i < s->list.count; i++) {
        uplink_drop_unheard(s->list.places[i].uplink, ms);
    }
}

/* When none has answered it is our own line, and nobody is held up. */
static void on_probed(void *arg)
{
    struct session *s = arg;

    if (s->is_line_up) {
        drop_unheard(s, SESSION_UNHEARD_MS);
    }
    look_again(s);
}

static void on_probe_answer(void *arg, int code, const char *text,
                            json_t *result)
{
    struct session *s = arg;

    (void)text;
    (void)result;
    s->is_line_up |= code == 0;
    if (--s->probes == 0 && timer_is_running(s->probe)) {
        timer_start(s->probe, 0);
    }
}

void session_probe(struct session *s)
{
    if (session_logins(s) < 2 || timer_is_running(s->probe)) {
        return;
    }
    s->is_line_up = false;
    timer_start(s->probe, SESSION_GATHER_MS);
    for (size_t i = 0; i < s->list.count; i++) {
        if (uplinks_is_in(s->list.places[i].uplink)) {
            s->probes++;
            session_call_at(s, i, "server.ping", NULL, on_probe_answer, s);
        }
    }
}

void session_gather(struct session *s, session_answer_cb cb, void *arg)
{
    if (are_gathered(s)) {
        cb(arg, 0, NULL, NULL);
    } else {
        uplink_call(s->gate, "", NULL, cb, arg);
    }
}

void session_forget(struct session *s, const void *arg)
{
    size_t i;

    for (i = 0; i < s->list.count; i++) {
        uplink_forget(s->list.places[i].uplink, arg);
    }
    uplink_forget(s->nowhere, arg);
    uplink_forget(s->gate, arg);
    uplink_forget(s->lobby, arg);
    if (s->guest_cb != NULL && s->guest_arg == arg) {
        end_guest(s);
    }
}

/* ---- The list ------------------------------------------------------------ */

static struct uplinks_place *add_place(struct session *s,
                                       const struct contact *c)
{
    struct uplinks_place *p = &s->list.places[s->list.count++];

    *p = (struct uplinks_place){.uplink = new_uplink(s, c, NULL)};
    if (s->is_started && !s->is_stopped) {
        uplink_start(p->uplink);
    }
    return p;
}

/* Was it known together with an address in the list that has the same pin? */
static bool is_fellow(const struct session *s, const struct contact *c,
                      const struct contact *saved, int count)
{
    uint8_t pin[CONTACT_PIN_SIZE];
    char hex[SESSION_PIN_SIZE];

    if (!c->has_pin && !profile_find_pin(s->profile, c, pin)) {
        return false;
    }
    hex_encode(c->has_pin ? c->pin : pin, sizeof pin, hex);
    return uplinks_any_has_pin(&s->list, saved, count, hex);
}

/* Add the trackers of the account, and of a cluster, that were not named. */
static void recall(struct session *s)
{
    const struct identity *own = profile_identity(s->profile);
    struct contact saved[CONTACT_LIST_MAX];
    int count = own != NULL ? profile_trackers(s->profile, saved) : 0;

    for (int i = 0; i < count && s->list.count < CONTACT_LIST_MAX; i++) {
        if (session_find(s, &saved[i]) == s->list.count &&
            (own->count > 1 || is_fellow(s, &saved[i], saved, count))) {
            add_place(s, &saved[i])->is_extra = true;
        }
    }
}

static bool is_in_doubt(const struct uplink *u)
{
    return uplink_problem(u) != NULL || u->dht.dial != NULL;
}

void session_suggest(struct session *s, const struct contact *c)
{
    size_t n = session_find(s, c), guesses = 0;
    char pin[SESSION_PIN_SIZE];
    struct uplinks_place *p;

    if (session_dht_take(s, c)) {
        return;
    }
    hex_encode(c->pin, sizeof c->pin, pin);
    for (size_t i = 0; i < s->list.count; i++) {
        p = &s->list.places[i];
        if (uplinks_has_pin(p->uplink, pin)) {
            if (i == n || (!p->is_guess && !is_in_doubt(p->uplink))) {
                return;
            }
            guesses += p->is_guess;
        }
    }
    if (n < s->list.count &&
        !s->list.places[n].is_doubted) { /* it may be set up anew */
        s->list.places[n].is_doubted = true;
        uplink_expect(s->list.places[n].uplink, c->pin);
    } else if (n == s->list.count && n < CONTACT_LIST_MAX &&
               guesses < SESSION_GUESSES) {
        const struct uplink *known = uplinks_serving(&s->list, pin);

        p = add_place(s, c);
        p->is_extra = true;
        p->is_guess = true;
        if (known != NULL) {
            uplink_inherit_silence(p->uplink, known);
        }
    }
}

bool session_is_guess(const struct session *s, size_t n)
{
    return s->list.places[n].is_guess;
}

void session_renew(struct session *s)
{
    timer_start(s->patience, SESSION_GATHER_MS);
    for (size_t i = 0; i < s->list.count; i++) {
        uplink_renew(s->list.places[i].uplink);
        s->list.places[i].was_in &= uplinks_is_in(s->list.places[i].uplink);
    }
    recall(s);
}

int session_save_trackers(const struct session *s, struct err *e)
{
    struct contact list[CONTACT_LIST_MAX];
    size_t i, n = 0;

    for (i = 0; i < s->list.count; i++) {
        size_t at = (s->list.primary + i) % s->list.count;
        const struct uplink *u = s->list.places[at].uplink;

        if (profile_deposit(s->profile, uplink_known_pin(u)) != NULL &&
            !s->list.places[at].is_guess) {
            list[n++] = *uplink_contact(u);
        }
    }
    return n > 0 ? profile_save_trackers(s->profile, list, n, e) : 0;
}

size_t session_find(const struct session *s, const struct contact *c)
{
    return uplinks_find(&s->list, c);
}

int session_add(struct session *s, const struct contact *c, struct err *e)
{
    char address[CONTACT_HOST_MAX + 16];

    contact_format(c, address, sizeof address);
    if (session_find(s, c) < s->list.count) {
        return err_set(e, P2P_EEXIST, _("%s is in the list already"), address);
    }
    if (s->list.count == CONTACT_LIST_MAX) {
        return err_set(e, P2P_ETOOBIG,
                       _("the list holds at most %d trackers; remove one with "
                         "'tracker forget'"),
                       CONTACT_LIST_MAX);
    }
    add_place(s, c);
    s->ops->on_state(s->arg);
    return 0;
}

int session_remove(struct session *s, size_t n, struct err *e)
{
    struct uplink *u = s->list.places[n].uplink;
    struct uplink *kept = primary(s);
    size_t i;

    if (s->list.count == 1) {
        return err_set(e, P2P_EINVAL,
                       _("the last tracker cannot be forgotten; "
                         "add another one first"));
    }
    if (u == kept) {
        kept = s->list.places[n == 0 ? 1 : 0].uplink;
        s->is_chosen = false;
    }
    memmove(&s->list.places[n], &s->list.places[n + 1],
            (s->list.count - n - 1) * sizeof s->list.places[0]);
    s->list.count--;
    for (i = 0; i < s->list.count; i++) {
        if (s->list.places[i].uplink == kept) {
            s->list.primary = i;
        }
    }
    uplink_hand_over(u, kept, true);
    kept = uplinks_serving(&s->list, uplink_known_pin(u));
    if (kept != NULL) {
        uplink_hand_over(u, kept, true);
    }
    uplink_free(u);
    look_again(s);
    return 0;
}

void session_expect(struct session *s, size_t n, const uint8_t half[16])
{
    uplink_expect(s->list.places[n].uplink, half);
}

void session_use(struct session *s, size_t n)
{
    make_primary(s, n);
    s->is_chosen = true;
    uplink_hurry(primary(s));
    look_again(s);
}

void session_retry(struct session *s)
{
    for (size_t i = 0; i < s->list.count; i++) {
        uplink_hurry(s->list.places[i].uplink);
    }
}

void session_set_isolated(struct session *s, bool is_isolated)
{
    s->list.is_isolated = is_isolated;
    look_again(s);
}

void session_set_stopped(struct session *s, const char *pin)
{
    snprintf(s->list.stopped, sizeof s->list.stopped, "%s", pin);
}

void session_moved(struct session *s)
{
    size_t i;

    dht_dialer_renew(s->dht);
    for (i = 0; i < s->list.count; i++) {
        uplink_moved(s->list.places[i].uplink);
    }
}

/* ---- Life ---------------------------------------------------------------- */

/* The tracker of the last login is the primary to begin with. */
static size_t find_home(const struct session *s)
{
    struct contact saved[CONTACT_LIST_MAX];
    int count = profile_trackers(s->profile, saved);
    size_t at;
    int i;

    for (i = 0; i < count; i++) {
        at = session_find(s, &saved[i]);
        if (at < s->list.count) {
            return at;
        }
    }
    return 0;
}

struct session *session_new(const struct session_setup *setup)
{
    struct session *s = mem_calloc(1, sizeof *s);
    size_t i;

    s->loop = setup->loop;
    s->profile = setup->profile;
    s->ops = setup->ops;
    s->arg = setup->arg;
    s->from = setup->from;
    s->call_ms =
        setup->call_ms > 0 ? setup->call_ms : timeout_ms(TIMEOUT_TRACKER);
    s->dht = dht_dialer_new(s->loop, s->profile, on_waited, s);
    s->ping = timer_new(s->loop, on_ping, s);
    s->home = timer_new(s->loop, on_waited, s);
    s->patience = timer_new(s->loop, on_waited, s);
    s->probe = timer_new(s->loop, on_probed, s);
    s->gate = new_uplink(s, &(struct contact){.port = 0}, NULL);
    s->lobby = new_uplink(s, &(struct contact){.port = 0}, NULL);
    s->tidy = timer_new(s->loop, on_tidy, s);
    s->nowhere = new_uplink(s, &(struct contact){.port = 0}, NULL);
    for (i = 0; i < setup->tracker_count && i < CONTACT_LIST_MAX; i++) {
        if (!session_dht_take(s, &setup->trackers[i]) &&
            session_find(s, &setup->trackers[i]) == s->list.count) {
            add_place(s, &setup->trackers[i]);
        }
    }
    s->list.primary = find_home(s);
    recall(s);
    return s;
}

void session_start(struct session *s)
{
    size_t i;

    if (s->is_started) {
        return;
    }
    s->is_started = true;
    timer_start(s->patience, SESSION_GATHER_MS);
    timer_start(s->home, SESSION_HOME_MS);
    for (i = 0; i < s->list.count; i++) {
        uplink_start(s->list.places[i].uplink);
    }
    tracker_offline_update(&s->list);
}

void session_stop(struct session *s)
{
    size_t i;

    s->is_stopped = true;
    timer_stop(s->ping);
    timer_stop(s->probe);
    timer_stop(s->home);
    for (i = 0; i < s->list.count; i++) {
        uplink_stop(s->list.places[i].uplink);
    }
    uplink_stop(s->nowhere);
    uplink_stop(s->gate);
    uplink_stop(s->lobby);
    if (s->guest != NULL) {
        uplink_stop(s->guest);
    }
}

void session_free(struct session *s)
{
    size_t i;

    if (s == NULL) {
        return;
    }
    session_stop(s);
    for (i = 0; i < s->list.count; i++) {
        uplink_free(s->list.places[i].uplink);
    }
    uplink_free(s->nowhere);
    uplink_free(s->gate);
    uplink_free(s->lobby);
    uplink_free(s->guest);
    dht_dialer_free(s->dht);
    timer_free(s->tidy);
    timer_free(s->patience);
    timer_free(s->ping);
    timer_free(s->probe);
    timer_free(s->home);
    free(s);
}

int session_trouble(const struct session *s, struct err *e)
{
    if (check_file(s, e) == P2P_EUSAGE) {
        return P2P_EUSAGE;
    }
    if (uplink_is_ready(primary(s)) && uplink_vigil(primary(s))->is_read_only) {
        return vigil_explain(uplink_vigil(primary(s)), clock_wall(), e);
    }
    return 0;
}
