/* SPDX-License-Identifier: MIT */
/* A publisher and its callers, with the real client in a simulated DHT. A
 * caller is in when the publisher has answered its nonce, and each has the
 * other's present address. */
#include "config.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include <cmocka.h>

#include "meet/caller.h"
#include "meet/publisher.h"
#include "tests/lib/dhtsim.h"

#define SECOND INT64_C(1000)
#define WINDOW (2 * SECOND) /* a lost packet's repeat may fall into the next \
                             */
#define MINUTE (60 * SECOND)
#define HOUR (60 * MINUTE)

enum { FRIENDS = 20, DAY = 20000, NOON = 12 * 3600 };

static const uint8_t secret[TUNNEL_SECRET_SIZE] = {7};

struct computer {
    struct dhtsim_client *client;
    int64_t clock_error; /* seconds */
    struct caller *caller;
    struct path_plan plan;
    bool is_in;
    enum tunnel_step step;
    enum tunnel_failure failure;
    int64_t last_seen;
};

static struct town {
    struct dhtsim *sim;
    int64_t first_wall;
    struct computer founder, friends[FRIENDS];
    struct publisher *publisher;
    bool is_asleep;
    struct tunnel_state state;
    size_t answers, renewals;
    size_t sent_before, most_in_window;
    int64_t window;
} town;

static struct meet_now now_of(const struct computer *c)
{
    const struct dht_outside outside = dht_outside(c->client->dht);
    struct meet_now now = {.ms = town.sim->now,
                           .wall = town.first_wall + town.sim->now / SECOND +
                                   c->clock_error,
                           .knows_own = outside.known,
                           .own.port4 = outside.address.port};

    memcpy(now.own.ip4, outside.address.ip, sizeof now.own.ip4);
    return now;
}

static bool leads_to(const struct path_plan *plan, const struct computer *c)
{
    return memcmp(plan->other.ip4, c->client->outside.ip, 4) == 0 &&
           plan->other.port4 ==
               (c->client->random_ports ? 0 : c->client->outside.port);
}

static void on_state(void *arg, const struct tunnel_state *state)
{
    (void)arg;
    town.state = *state;
}

static void on_call(void *arg, const struct path_plan *plan)
{
    (void)arg;
    town.answers++;
    assert_int_equal(plan->role, PATH_CALLEE);
    for (struct computer *c = town.friends; c < town.friends + FRIENDS; c++) {
        c->is_in |=
            c->caller != NULL &&
            memcmp(c->plan.nonce, plan->nonce, PATH_NONCE_SIZE) == 0 &&
            memcmp(c->plan.secret, plan->secret, PATH_SECRET_SIZE) == 0 &&
            leads_to(plan, c) && leads_to(&c->plan, &town.founder);
    }
}

static void renew(void *arg)
{
    (void)arg;
    town.renewals++;
    town.founder.client->outside.port += 100;
    dht_forget_outside(town.founder.client->dht);
}

static void on_step(void *arg, enum tunnel_step step)
{
    struct computer *c = arg;

    c->step = step;
}

static void punch(void *arg, const struct path_plan *plan)
{
    struct computer *c = arg;

    c->plan = *plan;
}

static bool is_answered(void *arg)
{
    const struct computer *c = arg;

    return c->is_in;
}

static int64_t run_friend(struct computer *c)
{
    const struct meet_now now = now_of(c);

    c->failure = caller_run(c->caller, &now);
    c->last_seen = caller_last_seen(c->caller);
    if (c->is_in || c->failure != TUNNEL_OK) {
        caller_free(c->caller);
        c->caller = NULL;
        return 0;
    }
    if (c->step >= TUNNEL_STEP_PUNCH && c->plan.has_random_ports &&
        c->plan.other.port4 == 0) {
        caller_path_ended(c->caller, PATH_BOTH_STRICT);
        c->step = TUNNEL_STEP_LOOKUP;
    }
    (void)dht_run(c->client->dht, now.ms);
    return caller_due(c->caller);
}

static void count_packets(void)
{
    const size_t sent = town.founder.client->sent;

    town.most_in_window = MAX(town.most_in_window, sent - town.sent_before);
    if (town.window != town.sim->now / WINDOW) {
        town.window = town.sim->now / WINDOW;
        town.sent_before = sent;
    }
}

/* One event, at `end` at the latest. Returns whether somebody is calling. */
static bool step(int64_t end)
{
    bool is_calling = false;

    count_packets();
    if (town.publisher != NULL && !town.is_asleep) {
        const struct meet_now now = now_of(&town.founder);

        publisher_run(town.publisher, &now);
        (void)dht_run(town.founder.client->dht, now.ms);
        end = MIN(end, publisher_due(town.publisher));
    }
    for (struct computer *c = town.friends; c < town.friends + FRIENDS; c++) {
        if (c->caller != NULL) {
            const int64_t due = run_friend(c);

            end = MIN(end, due);
            is_calling = true;
        }
    }
    (void)dhtsim_step(town.sim, MAX(end, town.sim->now + 1));
    return is_calling;
}

static void pass(int64_t ms)
{
    const int64_t end = town.sim->now + ms;

    while (town.sim->now < end) {
        (void)step(end);
    }
}

static void begin_call(struct computer *c)
{
    static const struct caller_hooks hooks = {on_step, punch, is_answered};

    if (c->client == NULL) {
        c->client = dhtsim_client(town.sim);
    }
    c->is_in = false;
    c->caller = caller_new(c->client->dht, secret, &hooks, c);
}

/* How long all calls took to end. */
static int64_t finish_calls(void)
{
    const int64_t start = town.sim->now;

    while (step(town.sim->now + SECOND)) {
        assert_in_range(town.sim->now - start, 0, TUNNEL_CALL_MAX_MS);
    }
    return town.sim->now - start;
}

static void assert_gets_in(int64_t within)
{
    begin_call(town.friends);
    assert_in_range(finish_calls(), 0, within);
    assert_true(town.friends[0].is_in);
}

static void start_publisher(void)
{
    static const struct publisher_hooks hooks = {on_state, on_call, renew};

    publisher_free(town.publisher);
    town.publisher =
        publisher_new(town.founder.client->dht, secret, &hooks, NULL);
}

static void open_town(int64_t time_of_day, uint64_t seed)
{
    town =
        (struct town){.first_wall = (int64_t)DAY * RECORD_DAY_S + time_of_day};
    town.sim = dhtsim_new(&(struct dhtsim_shape){.seed = seed,
                                                 .bits = 16,
                                                 .silent = 40,
                                                 .lying = 5,
                                                 .legacy = 10,
                                                 .loss = 1,
                                                 .round_trip = 100});
    town.founder.client = dhtsim_client(town.sim);
}

static int close_town(void **state)
{
    (void)state;
    for (size_t i = 0; i < FRIENDS; i++) {
        caller_free(town.friends[i].caller);
    }
    publisher_free(town.publisher);
    if (town.sim != NULL) {
        dhtsim_free(town.sim);
    }
    memset(&town, 0, sizeof town);
    return 0;
}

static void found_at(int64_t time_of_day)
{
    open_town(time_of_day, 1);
    start_publisher();
    pass(10 * SECOND);
    assert_int_equal(town.state.failure, TUNNEL_OK);
    assert_in_range(town.state.stored, 8, DHT_REPLICAS);
}

static void call_is_answered_once(void **state)
{
    (void)state;
    found_at(NOON);
    assert_int_equal(town.state.router, TUNNEL_ROUTER_STEADY);
    assert_gets_in(6 * SECOND);
    assert_int_equal(town.friends[0].step, TUNNEL_STEP_PUNCH);
    pass(MINUTE);
    assert_int_equal(town.answers, 1);

    /* The next caller writes the first call again, under a higher seq. */
    begin_call(&town.friends[1]);
    (void)finish_calls();
    assert_int_equal(town.answers, 2);
}

static void call_is_not_answered_again_after_a_restart(void **state)
{
    (void)state;
    found_at(NOON);
    assert_gets_in(6 * SECOND);
    start_publisher();
    pass(MINUTE);
    assert_int_equal(town.answers, 1);
    assert_gets_in(6 * SECOND);
}

static void twenty_call_at_once(void **state)
{
    (void)state;
    found_at(NOON);
    pass(HOUR); /* it polls slowly by now */
    for (size_t i = 0; i < FRIENDS; i++) {
        begin_call(&town.friends[i]);
    }
    assert_in_range(finish_calls(), 0, 20 * SECOND);
    for (size_t i = 0; i < FRIENDS; i++) {
        assert_true(town.friends[i].is_in);
    }
}

static void waiting_for_a_day_is_cheap(void **state)
{
    const struct dhtsim_client *c;

    (void)state;
    found_at(NOON);
    c = town.founder.client;
    pass(20 * SECOND);
    town.most_in_window = 0;
    for (int hour = 0; hour < 24; hour++) {
        town.sim->churn = 2 * hour;
        pass(HOUR);
    }
    print_message("%zu bytes, %zu packets, at most %zu in a window\n", c->bytes,
                  c->sent, town.most_in_window);
    assert_in_range(c->bytes, 0, 15000000);
    assert_in_range(town.most_in_window, 1, 3 * WINDOW / SECOND);
    assert_int_equal(town.renewals, 0);
    assert_int_equal(c->to_private + town.sim->floods, 0);
    assert_gets_in(15 * SECOND);
}

static void call_around_midnight(void **state)
{
    (void)state;
    found_at(RECORD_DAY_S - 3600);
    for (int i = 0; i < 12; i++) {
        pass(10 * MINUTE - town.sim->now % (10 * MINUTE) - 2 * SECOND);
        assert_gets_in(15 * SECOND);
        pass(2 * SECOND);
    }
}

static void call_with_a_wrong_clock(void **state)
{
    static const int errors[] = {-11 * 3600, -7200, -300, 300, 7200, 11 * 3600};
    static const int times[] = {120, 3600, RECORD_DAY_S - 3600};

    for (size_t t = 0; t < sizeof times / sizeof *times; t++) {
        found_at(times[t]);
        for (size_t e = 0; e < sizeof errors / sizeof *errors; e++) {
            town.friends[0].clock_error = errors[e];
            assert_gets_in(20 * SECOND);
        }
        close_town(state);
    }
}

static void clock_set_back_outbids_its_own_record(void **state)
{
    (void)state;
    found_at(NOON);
    town.founder.clock_error = -2 * 3600;
    town.founder.client->outside.ip[3]++;
    start_publisher();
    pass(15 * SECOND);
    assert_gets_in(10 * SECOND);
}

static void new_address_reaches_a_call_under_way(void **state)
{
    (void)state;
    found_at(NOON);
    pass(HOUR + 5 * MINUTE);
    town.founder.client->outside.ip[3]++;
    assert_gets_in(25 * SECOND);
}

static void sleep_shows_as_last_seen_and_ends_at_once(void **state)
{
    (void)state;
    found_at(NOON);
    town.is_asleep = true;
    pass(MINUTE);
    begin_call(town.friends);
    (void)finish_calls();
    assert_int_equal(town.friends[0].failure, TUNNEL_NO_ANSWER);

    pass(14 * HOUR);
    begin_call(town.friends);
    assert_in_range(finish_calls(), 0, TUNNEL_CALL_MS + 2 * SECOND);
    assert_int_equal(town.friends[0].failure, TUNNEL_LAST_SEEN);
    assert_in_range(town.friends[0].last_seen - town.first_wall, 0, 10);

    town.is_asleep = false;
    assert_gets_in(20 * SECOND);
    assert_int_equal(town.renewals, 1);
    assert_int_equal(town.answers, 1); /* none of those that gave up */
}

static void silence_is_told_and_ends(void **state)
{
    (void)state;
    open_town(NOON, 1);
    town.sim->forced = DHTSIM_SILENT;
    start_publisher();
    begin_call(town.friends);
    assert_in_range(finish_calls(), 0, 8 * SECOND);
    assert_int_equal(town.friends[0].failure, TUNNEL_DHT_SILENT);
    assert_int_equal(town.state.failure, TUNNEL_DHT_SILENT);

    town.sim->forced = -1;
    pass(20 * SECOND);
    assert_int_equal(town.state.failure, TUNNEL_OK);

    town.sim->forced = DHTSIM_SILENT;
    town.renewals = town.founder.client->bytes = 0;
    pass(HOUR);
    assert_int_equal(town.state.failure, TUNNEL_DHT_SILENT);
    assert_int_equal(town.state.stored, 0);
    assert_true(town.renewals > 0);
    assert_in_range(town.founder.client->bytes, 0, 15000000 / 24);
    town.sim->forced = -1;
    assert_gets_in(25 * SECOND);
}

static void nodes_without_items_are_told(void **state)
{
    (void)state;
    open_town(NOON, 1);
    town.sim->forced = DHTSIM_NODES_ONLY;
    start_publisher();
    pass(20 * SECOND);
    assert_int_equal(town.state.failure, TUNNEL_NOT_STORED);
    begin_call(town.friends);
    (void)finish_calls();
    assert_int_equal(town.friends[0].failure, TUNNEL_NO_RECORD);
}

static void strict_routers_search_or_fail(void **state)
{
    (void)state;
    open_town(NOON, 1);
    town.founder.client->random_ports = true;
    start_publisher();
    pass(10 * SECOND);
    assert_int_equal(town.state.router, TUNNEL_ROUTER_STRICT);
    assert_gets_in(6 * SECOND);
    assert_int_equal(town.friends[0].step, TUNNEL_STEP_SEARCH);

    begin_call(&town.friends[1]);
    town.friends[1].client->random_ports = true;
    assert_in_range(finish_calls(), 0, 10 * SECOND);
    assert_int_equal(town.friends[1].failure, TUNNEL_BOTH_STRICT);
}

int main(void)
{
#define TEST(name) cmocka_unit_test_teardown(name, close_town)
    const struct CMUnitTest tests[] = {
        TEST(call_is_answered_once),
        TEST(call_is_not_answered_again_after_a_restart),
        TEST(twenty_call_at_once),
        TEST(waiting_for_a_day_is_cheap),
        TEST(call_around_midnight),
        TEST(call_with_a_wrong_clock),
        TEST(clock_set_back_outbids_its_own_record),
        TEST(new_address_reaches_a_call_under_way),
        TEST(sleep_shows_as_last_seen_and_ends_at_once),
        TEST(silence_is_told_and_ends),
        TEST(nodes_without_items_are_told),
        TEST(strict_routers_search_or_fail),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
