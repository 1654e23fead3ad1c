/* SPDX-License-Identifier: MIT */
#include "config.h"

#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>

#include <cmocka.h>

#include <arpa/inet.h>
#include <netinet/in.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#include "crypto/cert.h"
#include "engine/core/session/session.h"
#include "engine/core/session/vigil.h"
#include "engine/local/profile/profile.h"
#include "lib/linetracker.h"
#include "lib/sample.h"
#include "lib/signin.h"
#include "net/loop.h"
#include "util/contact.h"
#include "util/err.h"
#include "util/mem.h"

enum {
    GUARD_MS = 120000, /* ends a run that hangs */
    ANSWERS = 8,
    SHORT_CALL_MS = 300,
};

/* What came to one call. */
struct answer {
    struct fixture *f;
    unsigned times;
    int code;
    char text[ERR_TEXT_MAX];
    char echo[64];
};

struct fixture {
    struct loop *loop;
    struct timer *guard;
    bool timed_out;
    char *dir;
    struct profile *profile;
    struct linetracker one, two;
    struct session *session;
    bool (*until)(struct fixture *f);
    struct answer answers[ANSWERS];
    unsigned states, new_pins, pushes;
    unsigned news[GREETING_OUTDATED + 1];
    char new_pin[65], push[64];
    json_t *push_params;
};

static void check(void *arg)
{
    struct fixture *f = arg;

    if (f->until != NULL && f->until(f)) {
        f->until = NULL;
        loop_stop(f->loop);
    }
}

static void on_guard(void *arg)
{
    struct fixture *f = arg;

    f->timed_out = true;
    loop_stop(f->loop);
}

/* Run the loop until something that happens makes `until` true. */
static void run(struct fixture *f, bool (*until)(struct fixture *f))
{
    if (until(f)) {
        return;
    }
    f->until = until;
    timer_start(f->guard, GUARD_MS);
    loop_run(f->loop, NULL);
    timer_stop(f->guard);
    assert_false(f->timed_out);
}

static void on_state(void *arg)
{
    struct fixture *f = arg;

    f->states++;
    check(f);
}

static void on_push(void *arg, const char *pin, const char *method,
                    json_t *params)
{
    struct fixture *f = arg;

    assert_non_null(profile_deposit(f->profile, pin));
    f->pushes++;
    snprintf(f->push, sizeof f->push, "%s", method);
    json_decref(f->push_params);
    f->push_params = json_incref(params);
    check(f);
}

static void on_new_pin(void *arg, const char *address, const char *pin_hex)
{
    struct fixture *f = arg;

    (void)address;
    f->new_pins++;
    snprintf(f->new_pin, sizeof f->new_pin, "%s", pin_hex);
}

static void on_account(void *arg, const struct uplink *u,
                       const struct greeting *g)
{
    struct fixture *f = arg;

    assert_non_null(u);
    f->news[g->news]++;
}

static const struct session_ops ops = {
    .on_state = on_state,
    .on_push = on_push,
    .on_new_pin = on_new_pin,
    .on_account = on_account,
};

static void on_answer(void *arg, int code, const char *text, json_t *result)
{
    struct answer *a = arg;
    const char *echo = json_string_value(json_object_get(result, "echo"));

    a->times++;
    a->code = code;
    snprintf(a->text, sizeof a->text, "%s", text != NULL ? text : "");
    snprintf(a->echo, sizeof a->echo, "%s", echo != NULL ? echo : "");
    check(a->f);
}

static struct contact contact_of(uint16_t port)
{
    struct contact c = {.host = "127.0.0.1", .port = port};

    return c;
}

/* A session to these trackers, not yet started. */
static void make(struct fixture *f, const struct contact *list, size_t count,
                 int64_t call_ms)
{
    struct session_setup setup = {
        .loop = f->loop,
        .profile = f->profile,
        .trackers = list,
        .tracker_count = count,
        .ops = &ops,
        .arg = f,
        .call_ms = call_ms,
    };

    f->session = session_new(&setup);
}

static void start(struct fixture *f)
{
    struct contact c = contact_of(f->one.port);

    make(f, &c, 1, 0);
    session_start(f->session);
}

static void restart_profile(struct fixture *f)
{
    struct err e = {0};

    session_free(f->session);
    f->session = NULL;
    profile_close(f->profile);
    f->profile = NULL;
    assert_int_equal(profile_open(f->dir, &f->profile, &e), 0);
}

/* A port of 127.0.0.1 where nobody listens. */
static uint16_t closed_port(void)
{
    struct sockaddr_in a = {.sin_family = AF_INET};
    socklen_t size = sizeof a;
    int fd = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);

    a.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
    assert_int_equal(bind(fd, (struct sockaddr *)&a, sizeof a), 0);
    assert_int_equal(getsockname(fd, (struct sockaddr *)&a, &size), 0);
    close(fd);
    return ntohs(a.sin_port);
}

static int set_up(void **state)
{
    struct fixture *f = mem_calloc(1, sizeof *f);
    struct err e = {0};
    size_t i;

    f->loop = loop_new();
    f->guard = timer_new(f->loop, on_guard, f);
    f->dir = sample_directory();
    for (i = 0; i < ANSWERS; i++) {
        f->answers[i].f = f;
    }
    assert_int_equal(profile_open(f->dir, &f->profile, &e), 0);
    linetracker_init(&f->one, f->loop, 0);
    linetracker_init(&f->two, f->loop, 0);
    f->one.on_line = check;
    f->one.arg = f;
    f->two.on_line = check;
    f->two.arg = f;
    *state = f;
    return 0;
}

static int tear_down(void **state)
{
    struct fixture *f = *state;

    session_free(f->session);
    profile_close(f->profile);
    linetracker_close(&f->one);
    linetracker_close(&f->two);
    json_decref(f->push_params);
    timer_free(f->guard);
    loop_free(f->loop);
    sample_remove(f->dir);
    free(f);
    return 0;
}

static bool has_problem(struct fixture *f)
{
    return session_problem(f->session) != NULL;
}

static bool is_ready(struct fixture *f)
{
    return session_is_connected(f->session);
}

static bool is_answered(struct fixture *f)
{
    return f->answers[0].times > 0;
}

static bool is_lost(struct fixture *f)
{
    return !session_is_connected(f->session);
}

static void call(struct fixture *f, unsigned n, const char *method)
{
    session_call(f->session, method, NULL, on_answer, &f->answers[n]);
}

/* ---- Pins ---------------------------------------------------------------- */

/* The pin of the first contact is told and kept, and told no second time. */
static void session_start_first_contact(void **state)
{
    struct fixture *f = *state;
    struct contact c = contact_of(f->one.port);
    uint8_t pin[32];

    start(f);
    run(f, is_ready);
    assert_int_equal(f->new_pins, 1);
    assert_string_equal(f->new_pin, session_pin(f->session));
    assert_string_equal(uplink_version(session_uplink(f->session, 0)), "test");
    assert_true(uplink_delay_ms(session_uplink(f->session, 0)) >= 0);
    restart_profile(f);
    assert_true(profile_find_pin(f->profile, &c, pin));
    assert_memory_equal(pin, f->one.pin, sizeof pin);
    start(f);
    run(f, is_ready);
    assert_int_equal(f->new_pins, 1);
}

/* Not one line, so no password either, reaches a tracker with another
 * certificate than the remembered one; the sentence says what to do. */
static void session_start_certificate_has_changed(void **state)
{
    struct fixture *f = *state;
    struct contact c = contact_of(f->one.port);
    struct err e = {0};

    assert_int_equal(profile_add_pin(f->profile, &c, f->two.pin, &e), 0);
    start(f);
    session_call(f->session, "account.login",
                 json_pack("{s:s,s:s}", "user", "anna", "password", "secret"),
                 on_answer, &f->answers[0]);
    run(f, is_answered);
    assert_int_equal(f->answers[0].code, P2P_EPIN);
    assert_non_null(strstr(f->answers[0].text, "not the one you know"));
    assert_non_null(strstr(f->answers[0].text, "tracker add TRACKER"));
    assert_int_equal(f->one.accepted, 1);
    assert_int_equal(f->one.seen_count, 0);
    assert_int_equal(f->new_pins, 0);
}

/* A pin given by hand is checked before anything is remembered. */
static void session_start_pin_by_hand_is_wrong(void **state)
{
    struct fixture *f = *state;
    struct contact c = contact_of(f->one.port);
    uint8_t pin[32];

    c.has_pin = true;
    memcpy(c.pin, f->two.pin, sizeof c.pin);
    make(f, &c, 1, 0);
    session_start(f->session);
    call(f, 0, "group.list");
    run(f, is_answered);
    assert_int_equal(f->answers[0].code, P2P_EPIN);
    assert_int_equal(f->one.seen_count, 0);
    assert_false(profile_find_pin(f->profile, &c, pin));
}

/* The right one is remembered, so that it counts without being given again,
 * and it replaces one that was wrong. */
static void session_start_pin_by_hand_is_right(void **state)
{
    struct fixture *f = *state;
    struct contact c = contact_of(f->one.port);
    struct err e = {0};
    uint8_t pin[32];

    assert_int_equal(profile_add_pin(f->profile, &c, f->two.pin, &e), 0);
    c.has_pin = true;
    memcpy(c.pin, f->one.pin, sizeof c.pin);
    make(f, &c, 1, 0);
    session_start(f->session);
    run(f, is_ready);
    assert_int_equal(f->new_pins, 0);
    restart_profile(f);
    assert_true(profile_find_pin(f->profile, &c, pin));
    assert_memory_equal(pin, f->one.pin, sizeof pin);
}

/* With one tracker changed and the next one down, the changed one is named. */
static void session_call_changed_and_down(void **state)
{
    struct fixture *f = *state;
    struct contact list[2] = {contact_of(f->one.port),
                              contact_of(closed_port())};

    list[0].has_pin = true;
    memcpy(list[0].pin, f->two.pin, sizeof list[0].pin);
    make(f, list, 2, 0);
    session_start(f->session);
    call(f, 0, "group.list");
    run(f, is_answered);
    assert_int_equal(f->answers[0].code, P2P_EPIN);
}

/* ---- Calls --------------------------------------------------------------- */

/* A write whose answer was lost is sent once more with the same
 * operation id, and answered once. */
static void session_write_connection_lost(void **state)
{
    struct fixture *f = *state;
    json_t *first, *second;

    f->one.drops_at = "group.create";
    f->one.drops = 1;
    start(f);
    session_write(f->session, "", "group.create",
                  json_pack("{s:s}", "group", "g"), on_answer, &f->answers[0]);
    run(f, is_answered);
    assert_int_equal(f->answers[0].code, 0);
    assert_int_equal(f->answers[0].times, 1);
    assert_int_equal(linetracker_count(&f->one, "group.create"), 2);
    first = linetracker_params(&f->one, "group.create", 0);
    second = linetracker_params(&f->one, "group.create", 1);
    assert_int_equal(json_string_length(json_object_get(first, "op")), 32);
    assert_true(json_equal(first, second));
}

/* Only the refusal of a first try says that nothing was changed. */
static void session_write_lost_then_refused(void **state)
{
    static const int codes[] = {P2P_ETIMEDOUT, P2P_ENOMAJORITY};
    struct fixture *f = *state;

    f->one.drops_at = f->one.minority_at = "group.create";
    f->one.drops = 1;
    start(f);
    for (int i = 0; i < 2; i++) {
        f->answers[0].times = 0;
        session_write(f->session, "", "group.create", NULL, on_answer,
                      &f->answers[0]);
        run(f, is_answered);
        assert_int_equal(f->answers[0].code, codes[i]);
    }
}

static int64_t ms_until_silent(size_t bytes)
{
    struct vigil v = {.is_member = true};
    int64_t now = VIGIL_TICK_MS;

    while (!vigil_wait(&v, bytes, now)) {
        now += VIGIL_TICK_MS;
    }
    return now;
}

/* At 10 Mbit/s a member needs 2.6 s to pass on one part of a manifest. */
static void vigil_wait_long_line(void **state)
{
    (void)state;
    assert_int_equal(ms_until_silent(2000), VIGIL_SILENT_MS);
    assert_in_range(ms_until_silent(1400000), 3000, 5000);
}

/* Two writes never share an operation id. */
static void session_write_twice(void **state)
{
    struct fixture *f = *state;

    start(f);
    session_write(f->session, "", "group.create", NULL, on_answer,
                  &f->answers[1]);
    session_write(f->session, "", "group.create", NULL, on_answer,
                  &f->answers[0]);
    run(f, is_answered);
    assert_false(json_equal(linetracker_params(&f->one, "group.create", 0),
                            linetracker_params(&f->one, "group.create", 1)));
}

/* No answer in time: the call fails, and the session goes on. */
static void session_call_no_answer(void **state)
{
    struct fixture *f = *state;
    struct contact c = contact_of(f->one.port);

    f->one.silent_at = "group.list";
    make(f, &c, 1, SHORT_CALL_MS);
    session_start(f->session);
    run(f, is_ready);
    call(f, 0, "group.list");
    run(f, is_answered);
    assert_int_equal(f->answers[0].code, P2P_ETIMEDOUT);
    assert_true(session_is_connected(f->session));
    f->answers[0].times = 0;
    call(f, 0, "account.whoami");
    run(f, is_answered);
    assert_int_equal(f->answers[0].code, 0);
    assert_string_equal(f->answers[0].echo, "account.whoami");
}

/* Nobody is called for an answer that its owner no longer wants. */
static void session_forget_before_answer(void **state)
{
    struct fixture *f = *state;

    start(f);
    call(f, 1, "group.list");
    session_forget(f->session, &f->answers[1]);
    call(f, 0, "account.whoami");
    run(f, is_answered);
    assert_int_equal(linetracker_count(&f->one, "group.list"), 1);
    assert_int_equal(f->answers[1].times, 0);
}

static bool has_seen_put(struct fixture *f)
{
    return linetracker_count(&f->one, "account.put") > 0;
}

/* A canceled `register` frees its key and the argument of its callback. */
static void session_forget_call_with_own_key(void **state)
{
    struct fixture *f = *state;
    struct key *key = key_new();

    f->one.silent_at = "account.put";
    start(f);
    run(f, is_ready);
    session_call_as(f->session, session_pin(f->session), key, "account.put",
                    NULL, on_answer, &f->answers[1]);
    run(f, has_seen_put);
    session_forget(f->session, &f->answers[1]);
    key_free(key);

    key = key_new();
    session_call_as(f->session, session_pin(f->session), key, "server.ping",
                    NULL, on_answer, &f->answers[0]);
    run(f, is_answered);
    key_free(key);
    assert_int_equal(f->answers[0].code, 0);
    assert_int_equal(f->answers[1].times, 0);
}

/* The end tells everybody who waits, exactly once. */
static void session_stop_calls_under_way(void **state)
{
    struct fixture *f = *state;

    f->one.silent_at = "group.list";
    start(f);
    call(f, 0, "group.list");
    run(f, is_ready);
    session_stop(f->session);
    assert_int_equal(f->answers[0].code, P2P_ECANCELED);
    call(f, 1, "group.list");
    session_free(f->session);
    f->session = NULL;
    assert_int_equal(f->answers[0].times, 1);
    assert_int_equal(f->answers[1].times, 1);
    assert_int_equal(f->answers[1].code, P2P_ECANCELED);
}

/* Garbage ends the connection, not the program, and the call is sent anew. */
static void session_call_broken_answer(void **state)
{
    struct fixture *f = *state;
    struct contact c = contact_of(f->one.port);

    f->one.garbage_at = "group.list";
    make(f, &c, 1, 2000);
    session_start(f->session);
    call(f, 0, "group.list");
    run(f, is_answered);
    assert_true(f->answers[0].code < 0);
    assert_true(f->one.opened >= 2);
}

/* A tracker of another kind is refused with a sentence. */
static void session_call_unknown_protocol(void **state)
{
    struct fixture *f = *state;

    f->one.protocol = 0;
    start(f);
    call(f, 0, "group.list");
    run(f, is_answered);
    assert_int_equal(f->answers[0].code, P2P_ENOTRACKER);
    assert_non_null(strstr(f->answers[0].text, "protocol"));
    assert_int_equal(linetracker_count(&f->one, "group.list"), 0);
}

/* ---- Trackers that come and go ------------------------------------------- */

/* With nobody there a call fails at once with the reason. */
static void session_call_all_down(void **state)
{
    struct fixture *f = *state;
    struct contact list[2] = {contact_of(closed_port()),
                              contact_of(closed_port())};

    make(f, list, 2, 0);
    session_start(f->session);
    call(f, 0, "group.list");
    run(f, is_answered);
    assert_int_equal(f->answers[0].code, P2P_ENOTRACKER);
    assert_non_null(strstr(f->answers[0].text, "refused"));
    assert_false(session_is_connected(f->session));
}

/* A tracker that is down is passed over for the next of the list. */
static void session_start_first_is_down(void **state)
{
    struct fixture *f = *state;
    struct contact list[2] = {contact_of(closed_port()),
                              contact_of(f->two.port)};

    make(f, list, 2, 0);
    session_start(f->session);
    call(f, 0, "group.list");
    run(f, is_answered);
    assert_int_equal(f->answers[0].code, 0);
    assert_int_equal(linetracker_count(&f->two, "group.list"), 1);
}

/* When the one in use dies, the call under way goes to the next. */
static void session_write_tracker_dies(void **state)
{
    struct fixture *f = *state;
    struct contact list[2] = {contact_of(f->one.port), contact_of(f->two.port)};

    f->one.silent_at = "group.create";
    make(f, list, 2, 0);
    session_start(f->session);
    run(f, is_ready);
    session_write(f->session, "", "group.create", NULL, on_answer,
                  &f->answers[0]);
    /* The line reaches the first, which dies over it. */
    f->one.drops_at = "group.create";
    f->one.drops = 1;
    run(f, is_answered);
    assert_int_equal(f->answers[0].code, 0);
    assert_true(json_equal(linetracker_params(&f->one, "group.create", 0),
                           linetracker_params(&f->two, "group.create", 0)));
}

static void on_come_back(void *arg)
{
    struct fixture *f = arg;

    linetracker_restart(&f->one);
}

/* A tracker that is gone for a while is found again without being asked, and
 * a call that it had received is answered then. */
static void session_call_tracker_comes_back(void **state)
{
    struct fixture *f = *state;
    struct timer *back = timer_new(f->loop, on_come_back, f);

    f->one.silent_at = "group.list";
    start(f);
    run(f, is_ready);
    call(f, 0, "group.list");
    call(f, 1, "account.whoami");
    linetracker_stop(&f->one);
    run(f, is_lost);
    assert_non_null(session_problem(f->session));
    f->one.silent_at = NULL;
    timer_start(back, 1500);
    run(f, is_ready);
    assert_null(session_problem(f->session));
    timer_free(back);
}

static bool was_pushed(struct fixture *f)
{
    return f->pushes > 0;
}

/* What the tracker tells by itself reaches the owner with its parameters. */
static void session_push_arrives(void **state)
{
    struct fixture *f = *state;

    assert_int_equal(signin(f->profile, "anna", f->one.pin), 0);
    start(f);
    run(f, is_ready);
    linetracker_push(&f->one, "group.changed",
                     json_pack("{s:s}", "group", "lab"));
    run(f, was_pushed);
    assert_string_equal(f->push, "group.changed");
    assert_string_equal(
        json_string_value(json_object_get(f->push_params, "group")), "lab");
}

/* ---- The login ----------------------------------------------------------- */

/* The address is not kept: a tracker is known by its pin. */
static void log_in(struct fixture *f, struct linetracker *t)
{
    assert_int_equal(signin(f->profile, "anna", t->pin), 0);
    memcpy(t->user_id, profile_user_id(f->profile), sizeof t->user_id);
}

static void session_start_shows_key(void **state)
{
    struct fixture *f = *state;

    log_in(f, &f->one);
    start(f);
    run(f, is_ready);
    assert_true(session_is_logged_in(f->session));
    assert_int_equal(f->one.seen_count, 1);
}

/* A logout stops the commands that need the key only after this call. */
static void session_renew_answers_later(void **state)
{
    struct fixture *f = *state;

    log_in(f, &f->one);
    f->one.silent_at = "account.sessions";
    start(f);
    run(f, is_ready);
    session_call_at(f->session, 0, "account.sessions", NULL, on_answer,
                    &f->answers[0]);
    assert_int_equal(profile_log_out(f->profile, NULL), 0);
    session_renew(f->session);
    assert_int_equal(f->answers[0].times, 0);
    run(f, is_answered);
    assert_int_equal(f->answers[0].code, P2P_ECLOSED);
}

/* Another tracker learns nothing of the account, and cannot claim it. */
static void session_start_foreign_tracker(void **state)
{
    struct fixture *f = *state;

    log_in(f, &f->two);
    start(f);
    run(f, is_ready);
    assert_false(session_is_logged_in(f->session));
    assert_int_equal(f->one.keys, 0);
    assert_int_equal(f->one.seen_count, 1);
}

static void session_start_emptied_tracker(void **state)
{
    struct fixture *f = *state;

    log_in(f, &f->one);
    f->one.is_empty = true;
    start(f);
    run(f, is_ready);
    assert_true(session_is_logged_in(f->session));
    assert_int_equal(f->news[GREETING_RESTORED], 1);
}

/* The process died when the profile had a new password and the tracker not;
 * then an answer is lost, too. */
static void session_start_password_is_due(void **state)
{
    struct fixture *f = *state;
    struct identity *i = identity_new();

    log_in(f, &f->one);
    signin_deposit(i, "anna", 2, f->one.pin)->is_due = true;
    assert_int_equal(profile_set_identity(f->profile, i, NULL), 0);
    restart_profile(f);
    f->one.drops_at = "account.put";
    f->one.drops = 1;
    start(f);
    run(f, is_ready);
    assert_int_equal(linetracker_count(&f->one, "account.put"), 2);
    restart_profile(f);
    assert_false(profile_identity(f->profile)->deposits->is_due);
}

/* The tracker refuses the key and shows a card. */
static void show_card(struct fixture *f, const char *name, uint32_t signed_as,
                      uint32_t number)
{
    struct identity *i = identity_new();
    struct deposit *d = signin_deposit(i, name, signed_as, f->one.pin);

    d->card.number = number;
    json_decref(f->one.card);
    f->one.card = deposit_json(d);
    f->one.user_id[0] = '\0';
    identity_free(i);
    start(f);
    run(f, is_ready);
    assert_false(session_is_logged_in(f->session));
    restart_profile(f);
}

static void session_start_password_was_changed(void **state)
{
    struct fixture *f = *state;

    log_in(f, &f->one);
    show_card(f, "anna", 1, 1);
    show_card(f, "anna", 1, 2); /* forged */
    show_card(f, "bert", 2, 2);
    assert_int_equal(f->news[GREETING_REFUSED], 3);
    assert_non_null(profile_key(f->profile));
    show_card(f, "anna", 2, 2);
    assert_int_equal(f->news[GREETING_OUTDATED], 1);
    assert_null(profile_key(f->profile));
}

/* Half a pin from a line leaves no room for trust on first use. */
static void session_expect_half_a_pin(void **state)
{
    struct fixture *f = *state;
    struct contact c = contact_of(f->one.port);
    uint8_t pin[32];

    start(f);
    session_expect(f->session, 0, f->two.pin);
    run(f, has_problem);
    assert_int_equal(f->one.seen_count, 0);
    session_expect(f->session, 0, f->one.pin);
    run(f, is_ready);
    assert_int_equal(f->new_pins, 0);
    assert_false(profile_find_pin(f->profile, &c, pin));
}

int main(void)
{
#define T(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)
    const struct CMUnitTest tests[] = {
        T(session_start_first_contact),
        T(session_start_certificate_has_changed),
        T(session_start_pin_by_hand_is_wrong),
        T(session_start_pin_by_hand_is_right),
        T(session_call_changed_and_down),
        T(session_write_connection_lost),
        T(session_write_twice),
        cmocka_unit_test(vigil_wait_long_line),
        T(session_write_lost_then_refused),
        T(session_call_no_answer),
        T(session_forget_before_answer),
        T(session_forget_call_with_own_key),
        T(session_stop_calls_under_way),
        T(session_call_broken_answer),
        T(session_call_unknown_protocol),
        T(session_call_all_down),
        T(session_start_first_is_down),
        T(session_write_tracker_dies),
        T(session_call_tracker_comes_back),
        T(session_push_arrives),
        T(session_start_shows_key),
        T(session_renew_answers_later),
        T(session_start_foreign_tracker),
        T(session_start_emptied_tracker),
        T(session_start_password_is_due),
        T(session_start_password_was_changed),
        T(session_expect_half_a_pin),
    };
#undef T

    return cmocka_run_group_tests_name("engine/session", tests, NULL, NULL);
}
