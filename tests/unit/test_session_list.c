/* SPDX-License-Identifier: MIT */
#include "config.h"

#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>

#include <cmocka.h>

#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "engine/core/session/session.h"
#include "engine/local/profile/profile.h"
#include "lib/linetracker.h"
#include "lib/sample.h"
#include "lib/signin.h"
#include "net/loop.h"
#include "util/contact.h"
#include "util/err.h"
#include "util/mem.h"

/* A session to several trackers at once. */

enum { TRACKERS = 3, GUARD_MS = 120000 };

struct fixture {
    struct loop *loop;
    struct timer *guard;
    bool timed_out;
    char *dir;
    struct profile *profile;
    struct linetracker trackers[TRACKERS];
    struct contact list[TRACKERS];
    struct session *session;
    bool (*until)(struct fixture *f);
    unsigned answers, servings, pushes;
    unsigned news[GREETING_OUTDATED + 1];
    unsigned logins[TRACKERS];   /* on_login, for each tracker */
    unsigned goal;               /* of the `until` that count */
    int64_t pinged_ms[TRACKERS]; /* first seen */
    int code;
    char text[ERR_TEXT_MAX];
    char push[64];
    bool push_has_left;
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

static void on_push(void *arg, const char *pin, const char *method,
                    json_t *params)
{
    struct fixture *f = arg;

    assert_non_null(profile_deposit(f->profile, pin));
    f->pushes++;
    snprintf(f->push, sizeof f->push, "%s", method);
    f->push_has_left = json_object_get(params, "left") != NULL;
    check(f);
}

static void on_new_pin(void *arg, const char *address, const char *pin_hex)
{
    (void)arg;
    assert_non_null(address);
    assert_int_equal(strlen(pin_hex), 64);
}

static void on_account(void *arg, const struct uplink *u,
                       const struct greeting *g)
{
    struct fixture *f = arg;

    assert_non_null(u);
    f->news[g->news]++;
}

static void on_login(void *arg, size_t n, bool serves)
{
    struct fixture *f = arg;

    f->logins[n]++;
    f->servings += serves;
    check(f);
}

static const struct session_ops ops = {
    .on_state = check,
    .on_push = on_push,
    .on_new_pin = on_new_pin,
    .on_account = on_account,
    .on_login = on_login,
};

static void on_answer(void *arg, int code, const char *text, json_t *result)
{
    struct fixture *f = arg;

    (void)result;
    f->answers++;
    f->code = code;
    snprintf(f->text, sizeof f->text, "%s", text != NULL ? text : "");
    check(f);
}

static void start(struct fixture *f, size_t count)
{
    struct session_setup setup = {
        .loop = f->loop,
        .profile = f->profile,
        .trackers = f->list,
        .tracker_count = count,
        .ops = &ops,
        .arg = f,
    };

    f->session = session_new(&setup);
    session_start(f->session);
}

/* As after a login with these addresses of one tracker, the first in charge. */
static void log_in(struct fixture *f, const struct contact *list, size_t count)
{
    struct err e = {0};

    assert_int_equal(signin(f->profile, "anna", f->trackers[0].pin), 0);
    assert_int_equal(
        profile_add_pin(f->profile, f->list, f->trackers[0].pin, &e), 0);
    for (size_t i = 0; i < count; i++) {
        memcpy(f->trackers[i].user_id, profile_user_id(f->profile),
               CARD_ID_SIZE);
        if (i > 0) {
            linetracker_be_twin(&f->trackers[i], &f->trackers[0]);
        }
    }
    assert_int_equal(profile_save_trackers(f->profile, list, count, &e), 0);
}

static int set_up(void **state)
{
    struct fixture *f = mem_calloc(1, sizeof *f);
    struct err e = {0};
    size_t i;

    f->loop = loop_new();
    f->guard = timer_new(f->loop, on_guard, f);
    f->dir = sample_directory();
    assert_int_equal(profile_open(f->dir, &f->profile, &e), 0);
    for (i = 0; i < TRACKERS; i++) {
        linetracker_init(&f->trackers[i], f->loop, 0);
        f->trackers[i].on_line = check;
        f->trackers[i].arg = f;
        snprintf(f->list[i].host, sizeof f->list[i].host, "127.0.0.1");
        f->list[i].port = f->trackers[i].port;
    }
    *state = f;
    return 0;
}

static int tear_down(void **state)
{
    struct fixture *f = *state;
    size_t i;

    session_free(f->session);
    profile_close(f->profile);
    for (i = 0; i < TRACKERS; i++) {
        linetracker_close(&f->trackers[i]);
    }
    timer_free(f->guard);
    loop_free(f->loop);
    sample_remove(f->dir);
    free(f);
    return 0;
}

static bool are_connected(struct fixture *f)
{
    return session_connected(f->session) == f->goal;
}

static bool are_in(struct fixture *f)
{
    return session_logins(f->session) == f->goal;
}

static bool are_answered(struct fixture *f)
{
    return f->answers == f->goal;
}

static bool are_pushed(struct fixture *f)
{
    return f->pushes == f->goal;
}

static void run_to(struct fixture *f, bool (*until)(struct fixture *f),
                   unsigned goal)
{
    f->goal = goal;
    run(f, until);
}

static void call(struct fixture *f, const char *method)
{
    session_call(f->session, method, NULL, on_answer, f);
}

/* ---- Everywhere at once -------------------------------------------------- */

/* There is a session to every tracker, logged in at each; the first
 * answers calls. */
static void session_start_every_tracker(void **state)
{
    struct fixture *f = *state;
    size_t i;

    log_in(f, f->list, TRACKERS);
    start(f, TRACKERS);
    run_to(f, are_in, TRACKERS);
    assert_int_equal(session_connected(f->session), TRACKERS);
    for (i = 0; i < TRACKERS; i++) {
        assert_int_equal(f->trackers[i].keys, 1);
        assert_int_equal(f->logins[i], 1);
    }
    call(f, "group.list");
    run_to(f, are_answered, 1);
    assert_int_equal(linetracker_count(&f->trackers[0], "group.list"), 1);
    assert_int_equal(f->servings, 1);
}

/* What is announced reaches all of them, and each answers. */
static void session_call_all_reaches_all(void **state)
{
    struct fixture *f = *state;
    size_t i;

    log_in(f, f->list, TRACKERS);
    start(f, TRACKERS);
    run_to(f, are_in, TRACKERS);
    session_call_all(f->session, session_pin(f->session), "swarm.announce",
                     json_pack("{s:s}", "a", "b"), on_answer, f);
    run_to(f, are_answered, TRACKERS);
    for (i = 0; i < TRACKERS; i++) {
        assert_string_equal(
            json_string_value(json_object_get(
                linetracker_params(&f->trackers[i], "swarm.announce", 0), "a")),
            "b");
    }
}

/* One that is lost ends its call, the others answer. */
static void session_call_all_one_dies(void **state)
{
    struct fixture *f = *state;

    log_in(f, f->list, 2);
    f->trackers[1].drops_at = "swarm.announce";
    f->trackers[1].drops = 1;
    start(f, 2);
    run_to(f, are_in, 2);
    session_call_all(f->session, session_pin(f->session), "swarm.announce",
                     NULL, on_answer, f);
    run_to(f, are_answered, 2);
    run_to(f, are_in, 2);
    assert_int_equal(linetracker_count(&f->trackers[1], "swarm.announce"), 1);
}

/* A tracker that comes back is told of: it knows nothing of us. */
static void session_login_of_one_that_comes_back(void **state)
{
    struct fixture *f = *state;

    log_in(f, f->list, TRACKERS);
    start(f, TRACKERS);
    run_to(f, are_in, TRACKERS);
    linetracker_stop(&f->trackers[1]);
    run_to(f, are_connected, TRACKERS - 1);
    assert_int_equal(session_primary(f->session), 0);
    linetracker_restart(&f->trackers[1]);
    run_to(f, are_in, TRACKERS);
    assert_int_equal(f->logins[0], 1);
    assert_int_equal(f->logins[1], 2);
    assert_int_equal(f->logins[2], 1);
    assert_int_equal(f->servings, 1);
}

static bool is_second_in_charge(struct fixture *f)
{
    return session_primary(f->session) == 1 && session_is_connected(f->session);
}

/* The primary is lost: another one has its place at once, and the
 * user is still logged in. */
static void session_primary_is_lost(void **state)
{
    struct fixture *f = *state;

    log_in(f, f->list, 2);
    start(f, 2);
    run_to(f, are_in, 2);
    linetracker_stop(&f->trackers[0]);
    run(f, is_second_in_charge);
    assert_true(session_is_logged_in(f->session));
    assert_int_equal(f->servings, 2);
    call(f, "group.list");
    run_to(f, are_answered, 1);
    assert_int_equal(f->code, 0);
    assert_int_equal(linetracker_count(&f->trackers[1], "group.list"), 1);
    assert_int_equal(f->news[GREETING_OUTDATED], 0);
    /* It keeps it when the other one is back. */
    linetracker_restart(&f->trackers[0]);
    run_to(f, are_in, 2);
    assert_int_equal(session_primary(f->session), 1);
}

static bool are_pinged(struct fixture *f)
{
    size_t i;
    bool all = true;

    for (i = 0; i < 2; i++) {
        if (linetracker_count(&f->trackers[i], "server.ping") == 0) {
            all = false;
        } else if (f->pinged_ms[i] == 0) {
            f->pinged_ms[i] = loop_now_ms(f->loop);
        }
    }
    return all;
}

/* An idle client wakes up once for all of its trackers, whenever they were
 * connected. */
static void session_pings_coincide(void **state)
{
    struct fixture *f = *state;

    log_in(f, f->list, 2);
    start(f, 2);
    run_to(f, are_in, 2);
    linetracker_stop(&f->trackers[1]);
    run_to(f, are_in, 1);
    linetracker_restart(&f->trackers[1]);
    run_to(f, are_in, 2); /* a quarter of a second later or more */
    run(f, are_pinged);
    assert_in_range(f->pinged_ms[1] - f->pinged_ms[0] + 100, 0, 200);
}

/* ---- Trackers that stand alone ------------------------------------------- */

/* The second does not know the login: not logged in there, and that is all. */
static void session_refused_by_another(void **state)
{
    struct fixture *f = *state;

    log_in(f, f->list, 1);
    start(f, 2);
    run_to(f, are_connected, 2);
    run_to(f, are_in, 1);
    assert_int_equal(f->trackers[1].keys, 0);
    assert_int_equal(f->news[GREETING_OUTDATED], 0);
    assert_non_null(profile_key(f->profile));
    session_call_all(f->session, session_pin(f->session), "swarm.announce",
                     NULL, on_answer, f);
    run_to(f, are_answered, 1);
    assert_int_equal(linetracker_count(&f->trackers[1], "swarm.announce"), 0);
}

/* It does not stand in either: to "log in again" there would be bad advice. */
static void session_call_only_stranger_is_up(void **state)
{
    struct fixture *f = *state;

    log_in(f, f->list, 1);
    linetracker_stop(&f->trackers[0]);
    start(f, 2);
    run_to(f, are_connected, 1);
    call(f, "group.list");
    run_to(f, are_answered, 1);
    assert_int_equal(f->code, P2P_ENOTRACKER);
    assert_non_null(strstr(f->text, "refused"));
    assert_int_equal(linetracker_count(&f->trackers[1], "group.list"), 0);
    assert_non_null(profile_key(f->profile));
}

/* What is meant for one tracker goes to no other, where the account is too. */
static void session_call_to_stays_with_its_pin(void **state)
{
    struct fixture *f = *state;
    char pin[IDENTITY_PIN_SIZE];

    log_in(f, f->list, 2);
    assert_int_equal(signin(f->profile, "anna", f->trackers[2].pin), 0);
    memcpy(f->trackers[2].user_id, f->trackers[0].user_id, CARD_ID_SIZE);
    hex_encode(f->trackers[0].pin, 32, pin);
    start(f, TRACKERS);
    run_to(f, are_in, TRACKERS);
    session_use(f->session, 2);
    linetracker_stop(&f->trackers[0]);
    session_call_to(f->session, pin, "group.list", NULL, on_answer, f);
    run_to(f, are_answered, 1);
    assert_int_equal(linetracker_count(&f->trackers[1], "group.list"), 1);
    linetracker_stop(&f->trackers[1]);
    run_to(f, are_in, 1);
    session_call_to(f->session, pin, "group.list", NULL, on_answer, f);
    session_call_to(f->session, "unknown", "group.list", NULL, on_answer, f);
    run_to(f, are_answered, 3);
    assert_int_equal(f->code, P2P_ENOTRACKER);
    assert_int_equal(linetracker_count(&f->trackers[2], "group.list"), 0);
}

/* The tracker of the last login is asked first, wherever it is in the list. */
static void session_start_where_login_was(void **state)
{
    struct fixture *f = *state;
    struct contact saved[2] = {f->list[1], f->list[0]};
    int64_t began;

    log_in(f, saved, 2);
    /* It is waited for only so long: a start that a busy machine drew out
     * proves nothing, and is made again. */
    do {
        session_free(f->session);
        began = loop_now_ms(f->loop);
        start(f, 2);
        run_to(f, are_in, 2);
    } while (loop_now_ms(f->loop) - began >= SESSION_HOME_MS - 10);
    assert_int_equal(session_primary(f->session), 1);
}

/* ---- Pushes -------------------------------------------------------------- */

/* What several trackers tell counts once. */
static void session_push_of_several(void **state)
{
    struct fixture *f = *state;

    log_in(f, f->list, 2);
    start(f, 2);
    run_to(f, are_in, 2);
    linetracker_push(&f->trackers[1], "item.published", json_object());
    linetracker_push(&f->trackers[1], "swarm.changed",
                     json_pack("{s:[s],s:[s]}", "joined", "x", "left", "y"));
    run_to(f, are_pushed, 1);
    assert_string_equal(f->push, "swarm.changed");
    assert_false(f->push_has_left);
    linetracker_push(&f->trackers[1], "group.entry", json_object());
    run_to(f, are_pushed, 2);
    assert_string_equal(f->push, "group.entry");
    linetracker_push(&f->trackers[0], "swarm.changed",
                     json_pack("{s:[s]}", "left", "y"));
    run_to(f, are_pushed, 3);
    assert_true(f->push_has_left);
    linetracker_push(&f->trackers[0], "item.published", json_object());
    run_to(f, are_pushed, 4);
    /* Who cannot reach us may be on the other tracker only. */
    linetracker_push(&f->trackers[1], "reach.meet", json_object());
    run_to(f, are_pushed, 5);
    assert_string_equal(f->push, "reach.meet");
}

/* ---- The list ------------------------------------------------------------ */

/* A tracker that is added sees the key only when the account is made there;
 * the others are not disturbed by that. */
static void session_add_after_login(void **state)
{
    struct fixture *f = *state;
    struct err e = {0};

    log_in(f, f->list, 1);
    start(f, 1);
    run_to(f, are_in, 1);
    assert_int_equal(session_add(f->session, &f->list[1], &e), 0);
    assert_int_equal(session_add(f->session, &f->list[1], &e), P2P_EEXIST);
    run_to(f, are_connected, 2);
    assert_int_equal(f->trackers[1].keys, 0);
    assert_int_equal(signin(f->profile, "anna", f->trackers[1].pin), 0);
    memcpy(f->trackers[1].user_id, f->trackers[0].user_id, CARD_ID_SIZE);
    session_renew(f->session);
    run_to(f, are_in, 2);
    assert_int_equal(f->trackers[0].opened, 1);
}

/* Calls go to the one that is used, and to another when it is forgotten. */
static void session_use_and_remove(void **state)
{
    struct fixture *f = *state;
    struct err e = {0};

    log_in(f, f->list, 2);
    start(f, 2);
    run_to(f, are_in, 2);
    session_use(f->session, 1);
    assert_int_equal(session_primary(f->session), 1);
    f->trackers[1].silent_at = "group.list";
    call(f, "group.list");
    assert_int_equal(session_remove(f->session, 1, &e), 0);
    run_to(f, are_answered, 1);
    assert_int_equal(f->code, 0);
    assert_int_equal(linetracker_count(&f->trackers[0], "group.list"), 1);
    assert_int_equal(session_find(f->session, &f->list[1]), 1);
    assert_int_equal(session_remove(f->session, 0, &e), P2P_EINVAL);
}

/* Who logs out is logged out everywhere. */
static void session_log_out_everywhere(void **state)
{
    struct fixture *f = *state;

    log_in(f, f->list, 2);
    start(f, 2);
    run_to(f, are_in, 2);
    assert_int_equal(profile_log_out(f->profile, NULL), 0);
    session_renew(f->session);
    run_to(f, are_connected, 2);
    assert_int_equal(session_logins(f->session), 0);
    assert_int_equal(f->trackers[1].opened, 2);
    assert_int_equal(f->trackers[1].keys, 1);
}

int main(void)
{
#define T(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)
    const struct CMUnitTest tests[] = {
        T(session_start_every_tracker),
        T(session_call_all_reaches_all),
        T(session_call_all_one_dies),
        T(session_login_of_one_that_comes_back),
        T(session_primary_is_lost),
        T(session_pings_coincide),
        T(session_refused_by_another),
        T(session_call_only_stranger_is_up),
        T(session_call_to_stays_with_its_pin),
        T(session_start_where_login_was),
        T(session_push_of_several),
        T(session_add_after_login),
        T(session_use_and_remove),
        T(session_log_out_everywhere),
    };
#undef T

    return cmocka_run_group_tests_name("engine/session, list", tests, NULL,
                                       NULL);
}
