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

#include "engine/core/session/dht_dialer.h"
#include "engine/core/session/dht_redial.h"
#include "engine/core/session/session.h"
#include "engine/core/session/session_dht.h"
#include "engine/local/profile/profile.h"
#include "lib/linetracker.h"
#include "lib/sample.h"
#include "lib/signin.h"
#include "net/conn.h"
#include "net/dial.h"
#include "net/loop.h"
#include "tunnel/tunnel.h"
#include "util/clock.h"
#include "util/contact.h"
#include "util/err.h"
#include "util/hex.h"
#include "util/mem.h"

/* A session whose tracker has a name in the DHT. The tunnel is played, and the
 * tracker's private address leads to a port of the loopback. */

#define HOME "192.168.77.2"
#define PATH "203.0.113.1:4000"
#define NAME "aaaaaaaaaaaaaaaa.dht.invalid"
#define NEW_NAME "bbbbbbbbbbbbbbbb.dht.invalid"

enum { GUARD_MS = 120000, CLOSED_PORT = 1, DAY_MS = 24 * 3600 * 1000 };

static struct {
    struct loop *loop;
    struct timer *guard;
    char *dir;
    struct profile *profile;
    struct linetracker tracker, stranger;
    char pin[SESSION_PIN_SIZE];
    struct session *session;
    bool (*until)(void);
    uint16_t home_port, path_port; /* where the two ways lead */
    bool is_near;
    enum tunnel_failure failure;
    const char *published;
    unsigned calls, told, answers;
    int64_t called_ms;
    int code;
    char text[ERR_TEXT_MAX];
    unsigned whole_calls;
} f;

enum { RECORD_TIME = 1000000000 };

struct tunnel_call {
    const struct tunnel_caller *caller;
    void *arg;
    struct dial *dial;
    enum tunnel_failure failure;
};

// NOLINTBEGIN(*-reserved-identifier,cert-dcl*): the linker wants the names
struct dial *__real_dial_start(struct loop *l, const char *host, uint16_t port,
                               const char *from, dial_done_cb cb, void *arg);
struct dial *__wrap_dial_start(struct loop *l, const char *host, uint16_t port,
                               const char *from, dial_done_cb cb, void *arg);
bool __wrap_interfaces_are_near(const char *address);
bool __wrap_tunnel_is_supported(void);
struct tunnel_call *__wrap_tunnel_call(struct tunnel *t, const char *name,
                                       const uint8_t *half_pin,
                                       int64_t newer_than,
                                       const struct tunnel_caller *caller,
                                       void *arg);
void __wrap_tunnel_cancel(struct tunnel_call *c);
// NOLINTEND(*-reserved-identifier,cert-dcl*)

struct dial *__wrap_dial_start(struct loop *l, const char *host, uint16_t port,
                               const char *from, dial_done_cb cb, void *arg)
{
    return strcmp(host, HOME) == 0
               ? __real_dial_start(l, "127.0.0.1", f.home_port, from, cb, arg)
               : __real_dial_start(l, host, port, from, cb, arg);
}

bool __wrap_interfaces_are_near(const char *address)
{
    (void)address;
    return f.is_near;
}

bool __wrap_tunnel_is_supported(void)
{
    return true;
}

static void on_path(void *arg, int fd, const char *why)
{
    struct tunnel_call *c = arg;
    struct tunnel_result result = {
        .failure = c->failure, .fd = fd, .last_seen = RECORD_TIME};

    (void)why;
    if (fd >= 0) {
        carried_add(fd, PATH);
    }
    c->caller->on_done(c->arg, &result);
    free(c);
}

struct tunnel_call *__wrap_tunnel_call(struct tunnel *t, const char *name,
                                       const uint8_t *half_pin,
                                       int64_t newer_than,
                                       const struct tunnel_caller *caller,
                                       void *arg)
{
    struct tunnel_call *c = mem_alloc(sizeof *c);

    (void)t;
    assert_memory_equal(half_pin, f.tracker.pin, TUNNEL_HALF_PIN);
    assert_int_equal(f.told, 1);
    f.calls++;
    f.whole_calls += newer_than == 0;
    f.called_ms = clock_now_ms();
    *c = (struct tunnel_call){.caller = caller, .arg = arg};
    c->failure = strcmp(name, f.published) == 0 && newer_than < RECORD_TIME
                     ? f.failure
                     : TUNNEL_NO_RECORD;
    c->dial = __real_dial_start(
        f.loop, "127.0.0.1",
        c->failure == TUNNEL_OK ? f.path_port : CLOSED_PORT, NULL, on_path, c);
    return c;
}

void __wrap_tunnel_cancel(struct tunnel_call *c)
{
    dial_cancel(c->dial);
    free(c);
}

static void check(void *arg)
{
    (void)arg;
    if (f.until != NULL && f.until()) {
        f.until = NULL;
        loop_stop(f.loop);
    }
}

static void on_guard(void *arg)
{
    (void)arg;
    loop_stop(f.loop);
}

static void run(bool (*until)(void))
{
    if (!until()) {
        f.until = until;
        timer_start(f.guard, GUARD_MS);
        loop_run(f.loop, NULL);
        timer_stop(f.guard);
        assert_null(f.until);
    }
}

static bool is_in(void)
{
    return session_logins(f.session) == 1;
}

static bool is_out(void)
{
    return session_connected(f.session) == 0;
}

static bool is_answered(void)
{
    return f.answers > 0;
}

static void on_answer(void *arg, int code, const char *text, json_t *result)
{
    (void)result;
    f.answers++;
    f.code = code;
    snprintf(f.text, sizeof f.text, "%s", text != NULL ? text : "");
    check(arg);
}

static int ping(void)
{
    f.answers = 0;
    session_call(f.session, "server.ping", NULL, on_answer, NULL);
    run(is_answered);
    return f.code;
}

static void on_first_use(void *arg)
{
    (void)arg;
    f.told++;
}

static struct contact contact_of(const char *host)
{
    struct contact c = {.port = CONTACT_TRACKER_PORT, .has_pin = true};

    snprintf(c.host, sizeof c.host, "%s", host);
    memcpy(c.pin, f.tracker.pin, sizeof c.pin);
    return c;
}

static void suggest(const char *name)
{
    struct contact c = contact_of(name);

    session_suggest(f.session, &c);
}

/* As the engine starts; `name` is what a history says, or NULL. */
static void start(const char *setting, const char *name)
{
    static const struct session_ops ops = {.on_state = check};
    struct contact home = contact_of(HOME);

    session_free(f.session);
    f.session = session_new(&(struct session_setup){.loop = f.loop,
                                                    .profile = f.profile,
                                                    .trackers = &home,
                                                    .tracker_count = 1,
                                                    .ops = &ops});
    session_dht_set(f.session, setting, on_first_use, NULL);
    session_start(f.session);
    if (name != NULL) {
        suggest(name);
    }
}

static const char *far_end(void)
{
    return uplink_far_end(session_uplink(f.session, 0));
}

static int set_up(void **state)
{
    (void)state;
    memset(&f, 0, sizeof f);
    f.loop = loop_new();
    f.guard = timer_new(f.loop, on_guard, NULL);
    f.dir = sample_directory();
    assert_int_equal(profile_open(f.dir, &f.profile, &(struct err){0}), 0);
    linetracker_init(&f.tracker, f.loop, 0);
    linetracker_init(&f.stranger, f.loop, 0);
    assert_int_equal(signin(f.profile, "anna", f.tracker.pin), 0);
    memcpy(f.tracker.user_id, profile_user_id(f.profile), CARD_ID_SIZE);
    hex_encode(f.tracker.pin, sizeof f.tracker.pin, f.pin);
    f.home_port = CLOSED_PORT;
    f.path_port = f.tracker.port;
    f.published = NAME;
    return 0;
}

static int tear_down(void **state)
{
    (void)state;
    clock_thaw();
    session_free(f.session);
    profile_close(f.profile);
    linetracker_close(&f.tracker);
    linetracker_close(&f.stranger);
    timer_free(f.guard);
    loop_free(f.loop);
    sample_remove(f.dir);
    return 0;
}

static void a_call_waits_for_the_name_which_is_kept(void **state)
{
    (void)state;
    start(NULL, NAME);
    assert_int_equal(ping(), 0);
    assert_int_equal(session_count(f.session), 1);
    assert_string_equal(far_end(), PATH);
    assert_string_equal(session_dht_name_at(f.session, PATH), NAME);

    linetracker_stop(&f.tracker);
    linetracker_restart(&f.tracker);
    run(is_out);
    run(is_in);

    start(NULL, NULL);
    assert_int_equal(ping(), 0);
    assert_int_equal(f.told, 1);
}

static void an_address_that_answers_spares_the_dht(void **state)
{
    (void)state;
    f.is_near = true;
    f.home_port = f.tracker.port;
    start(NULL, NAME);
    assert_int_equal(ping(), 0);
    assert_null(session_dht_name_at(f.session, far_end()));
    assert_int_equal(f.calls + f.told, 0);
}

static void a_stranger_at_the_near_address_is_passed_over(void **state)
{
    int64_t began = clock_now_ms();

    (void)state;
    f.is_near = true;
    f.home_port = f.stranger.port;
    start(NULL, NAME);
    assert_int_equal(ping(), 0);
    assert_true(f.called_ms - began >= 1900);
    assert_true(f.stranger.accepted > 0);
    assert_int_equal(f.stranger.keys + f.stranger.seen_count, 0);
}

static void an_impostor_on_the_path_learns_nothing(void **state)
{
    (void)state;
    f.path_port = f.stranger.port;
    start(NULL, NAME);
    assert_int_equal(ping(), P2P_EPIN);
    assert_int_equal(f.stranger.keys + f.stranger.seen_count, 0);
}

static void each_failure_names_its_step(void **state)
{
    static const char *const words[TUNNEL_FAILURES] = {
        [TUNNEL_UNSUPPORTED] = "without ngtcp2",
        [TUNNEL_NO_HELPER] = "The process that connects to it",
        [TUNNEL_DHT_SILENT] = "does not answer here",
        [TUNNEL_NO_RECORD] = "No record",
        [TUNNEL_LAST_SEEN] = "last seen in the DHT on",
        [TUNNEL_BOTH_STRICT] = "symmetric NAT",
        [TUNNEL_NO_ANSWER] = "did not answer the connection",
    };

    (void)state;
    start("off", NAME);
    assert_int_equal(ping(), P2P_ENOTRACKER);
    assert_non_null(strstr(session_problem(f.session), "net.dht is off"));
    assert_int_equal(f.calls + f.told, 0);
    for (f.failure = TUNNEL_OK; f.failure < TUNNEL_FAILURES; f.failure++) {
        if (words[f.failure] != NULL) {
            start(NULL, NAME);
            assert_int_equal(ping(), P2P_ENOTRACKER);
            assert_non_null(
                strstr(session_problem(f.session), words[f.failure]));
        }
    }
}

static void a_new_name_takes_over(void **state)
{
    (void)state;
    start(NULL, NAME);
    run(is_in);
    f.published = NEW_NAME;
    start(NULL, NEW_NAME); /* the stored name fails first */
    run(is_in);
    assert_int_equal(f.calls, 3);

    start(NULL, NAME); /* a history that is behind */
    run(is_in);
    assert_int_equal(f.calls, 4);
}

/* One turn of the session's timer; true if the tracker gets an empty line. */
static bool keeps_alive(void)
{
    const unsigned lines = f.tracker.empty_lines;
    const unsigned pings = linetracker_count(&f.tracker, "server.ping");

    uplink_ping((struct uplink *)(uintptr_t)session_uplink(f.session, 0));
    assert_int_equal(ping(), 0);
    assert_int_equal(linetracker_count(&f.tracker, "server.ping") - pings,
                     f.tracker.empty_lines > lines ? 1 : 2);
    return f.tracker.empty_lines > lines;
}

static void an_idle_path_gets_one_ping_in_six_turns(void **state)
{
    (void)state;
    clock_freeze(0, 0);
    start(NULL, NAME);
    assert_int_equal(ping(), 0);
    for (int turn = 0; turn <= 6; turn++) {
        clock_freeze((int64_t)turn * SESSION_PING_MS * 1000, 0);
        assert_int_equal(keeps_alive(), turn % 6 != 0);
    }

    carried_report(PATH, 0, 1);
    assert_false(keeps_alive());
    carried_report(PATH, 0, 0);
    assert_true(keeps_alive());

    f.is_near = true;
    f.home_port = f.tracker.port;
    start(NULL, NAME);
    assert_int_equal(ping(), 0);
    assert_false(keeps_alive());
    assert_false(keeps_alive());
}

static void a_retired_name_is_not_called_until_it_is_added(void **state)
{
    (void)state;
    start(NULL, NAME);
    run(is_in);
    session_dht_retire(f.session, f.pin);
    linetracker_stop(&f.tracker);
    linetracker_restart(&f.tracker);
    run(is_out);
    assert_int_equal(ping(), P2P_ENOTRACKER);
    start(NULL, NULL);
    assert_int_equal(ping(), P2P_ENOTRACKER);
    assert_int_equal(f.calls, 1);

    session_dht_retire(f.session, f.pin);
    suggest(NAME);
    run(is_in);
}

static void on_dialed(void *arg, int fd, const char *why)
{
    on_answer(arg, fd, why, NULL);
}

static void dial_name(void)
{
    f.answers = 0;
    dial_start(f.loop, NAME, 0, NULL, on_dialed, NULL);
    run(is_answered);
}

/* A command each minute, for three days. */
static void an_absent_tracker_is_called_rarely(void **state)
{
    struct dht_dialer *d;
    unsigned first_day = 0;

    (void)state;
    clock_freeze(0, 0);
    d = dht_dialer_new(f.loop, f.profile, check, NULL);
    dht_dialer_set(d, NULL, on_first_use, NULL);
    dht_dialer_add(d, f.pin, NAME, false);
    f.failure = TUNNEL_LAST_SEEN;
    for (int64_t ms = 0; ms < 3 * DAY_MS; ms += 60000) {
        clock_freeze(ms * 1000, RECORD_TIME + 3600 + ms / 1000);
        dht_dialer_hurry(d, f.pin, false);
        dial_name();
        assert_non_null(strstr(f.text, "last seen"));
        first_day = ms < DAY_MS ? f.calls : first_day;
    }
    assert_in_range(first_day, 48, 85);
    assert_int_equal(f.whole_calls, 2);
    assert_in_range(f.calls - first_day, 2 * 48, 2 * 72);

    f.calls = 0;
    dht_dialer_hurry(d, f.pin, true);
    dial_name();
    assert_int_equal(f.calls, 1);

    f.failure = TUNNEL_NO_ANSWER;
    dht_dialer_renew(d);
    dht_dialer_hurry(d, f.pin, true);
    dial_name();
    assert_non_null(strstr(f.text, "did not answer"));
    dht_dialer_free(d);
}

static void many_failing_names_cost_little_more_than_one(void **state)
{
    static const struct dht_redial_pace pace = {1000, 1800000, 3};

    (void)state;
    for (unsigned names = 1; names <= 12; names++) {
        struct dht_redial r = {0};
        unsigned calls = 0; /* on the second day */

        while (r.rest_until_ms < 2 * DAY_MS) {
            calls += r.rest_until_ms >= DAY_MS ? names : 0;
            dht_redial_rest(&r, &pace, names - 1, r.rest_until_ms);
        }
        assert_in_range(calls, 48 - names, 48 + names);
    }
}

static void an_outage_causes_no_long_rest(void **state)
{
    static const struct dht_redial_pace pace = {1000, 1800000, 3};
    struct tunnel_result result = {.failure = TUNNEL_DHT_SILENT};
    struct dht_redial r = {0};

    (void)state;
    /* Rests grow again afterwards; with jitter they can pass 45 s at 106 s. */
    for (int64_t now = 0; now < DAY_MS + 105000; now = r.rest_until_ms) {
        result.failure = now < DAY_MS ? TUNNEL_DHT_SILENT : TUNNEL_NO_RECORD;
        dht_redial_rest(&r, &pace, 0, now);
        dht_redial_limit_offline(&r, &result, now);
        assert_in_range(r.rest_until_ms - now, 0, 45000);
    }
}

int main(void)
{
#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)
    const struct CMUnitTest tests[] = {
        TEST(a_call_waits_for_the_name_which_is_kept),
        TEST(an_address_that_answers_spares_the_dht),
        TEST(a_stranger_at_the_near_address_is_passed_over),
        TEST(an_impostor_on_the_path_learns_nothing),
        TEST(each_failure_names_its_step),
        TEST(a_new_name_takes_over),
        TEST(an_idle_path_gets_one_ping_in_six_turns),
        TEST(a_retired_name_is_not_called_until_it_is_added),
        TEST(an_absent_tracker_is_called_rarely),
        TEST(an_outage_causes_no_long_rest),
        TEST(many_failing_names_cost_little_more_than_one),
    };

    return cmocka_run_group_tests_name("engine/session_dht", tests, NULL, NULL);
}
