/* SPDX-License-Identifier: MIT */
/* A publisher and its callers, with the real client in a simulated DHT. A
 * caller is in when the publisher has answered its nonce, and each has the
 * other's present address. */
#include "config.h"

#include <netinet/in.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include <cmocka.h>

#include "nat/caller.h"
#include "nat/holepunch.h"
#include "nat/publisher.h"
#include "net/ration.h"
#include "tests/lib/dhtsim.h"

#define SECOND INT64_C(1000)
/* Two seconds, since a lost packet's repeat may fall into the next one. */
#define WINDOW (2 * SECOND)
#define MINUTE (60 * SECOND)
#define HOUR (60 * MINUTE)

enum { FRIENDS = 20, DAY = 20000, NOON = 12 * 3600, PUNCHES = 512 };
enum { VICTIM = 97 /* the first byte of its address, as in dhtsim.c */ };

static const uint8_t secret[TUNNEL_SECRET_SIZE] = {7};

struct computer {
    struct dhtsim_client *client;
    int64_t clock_error; /* seconds */
    struct caller *caller;
    struct caller_history history;
    struct path_plan plan;
    bool is_in;
    enum tunnel_step step;
    enum tunnel_failure failure;
    int64_t last_seen, newer_than;
};

static struct town {
    struct dhtsim *sim;
    int64_t first_wall;
    struct computer founder, friends[FRIENDS];
    struct publisher *publisher;
    struct computer twin; /* a copy of the founder's profile */
    struct publisher *twin_publisher;
    struct tunnel_state twin_state;
    bool is_asleep, is_slow;
    struct tunnel_state state;
    size_t answers, renewals;
    size_t sent_before, most_in_window;
    int64_t window;

    /* In tests of false records, each plan goes to the real holepunch.c. */
    struct holepunch_limits *limits;
    struct holepunch *punches[PUNCHES];
    size_t punch_count, victim_probes, other_probes;
} town;

static void count_probe(void *arg, unsigned socket, const struct sockaddr *to,
                        int ttl, const uint8_t probe[PROBE_SIZE])
{
    struct sockaddr_in v4;

    (void)arg, (void)socket, (void)ttl, (void)probe;
    memcpy(&v4, to, sizeof v4);
    if (to->sa_family == AF_INET && ntohl(v4.sin_addr.s_addr) >> 24 == VICTIM &&
        ntohs(v4.sin_port) >= HOLEPUNCH_PORT_MIN) {
        town.victim_probes++;
    } else {
        town.other_probes++;
    }
}

static void begin_punch(const struct path_plan *plan)
{
    if (town.limits != NULL) {
        assert_in_range(town.punch_count, 0, PUNCHES - 1);
        town.punches[town.punch_count++] = holepunch_new(
            town.limits, plan, true, count_probe, NULL, town.sim->now);
    }
}

/* Returns when the next probe is due, or `end`. */
static int64_t run_punches(int64_t end)
{
    for (size_t i = 0; i < town.punch_count; i++) {
        enum path_end why;
        const int64_t due = holepunch_run(town.punches[i], town.sim->now, &why);

        if (due >= 0) {
            end = MIN(end, due);
        }
    }
    return end;
}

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
    *(arg == &town.twin ? &town.twin_state : &town.state) = *state;
}

static void on_call(void *arg, const struct path_plan *plan)
{
    (void)arg;
    town.answers++;
    assert_int_equal(plan->role, PATH_CALLEE);
    begin_punch(plan);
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
    begin_punch(plan);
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
    if (town.twin_publisher != NULL) {
        const struct meet_now now = now_of(&town.twin);

        publisher_run(town.twin_publisher, &now);
        (void)dht_run(town.twin.client->dht, now.ms);
        end = MIN(end, publisher_due(town.twin_publisher));
    }
    for (struct computer *c = town.friends; c < town.friends + FRIENDS; c++) {
        if (c->caller != NULL) {
            const int64_t due = run_friend(c);

            end = MIN(end, due);
            is_calling = true;
        }
    }
    end = run_punches(end);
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
    c->caller = caller_new(c->client->dht, secret, c->newer_than, &c->history,
                           &hooks, c);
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
    town.publisher = publisher_new(town.founder.client->dht, secret,
                                   town.is_slow, &hooks, NULL);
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
    for (size_t i = 0; i < town.punch_count; i++) {
        holepunch_free(town.punches[i]);
    }
    holepunch_limits_free(town.limits);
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

/* The second call record has the same seq as the first. */
static void call_is_heard_after_the_nodes_lost_an_earlier_one(void **state)
{
    (void)state;
    open_town(NOON, 1);
    town.sim->forced = DHTSIM_HONEST; /* so that no mailbox is replaced */
    town.sim->shape.loss = 0;
    start_publisher();
    pass(10 * SECOND);
    assert_gets_in(6 * SECOND);
    pass(MINUTE);
    dhtsim_forget(town.sim);
    pass(12 * MINUTE);
    assert_gets_in(10 * SECOND);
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
    town.sim->shape.omit_ip = 50;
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

/* It leaves a third of 15 MB for a member's own calls. */
static void slow_publisher_is_cheaper(void **state)
{
    (void)state;
    open_town(NOON, 1);
    town.is_slow = true;
    start_publisher();
    for (int hour = 0; hour < 24; hour++) {
        town.sim->churn = 2 * hour;
        pass(HOUR);
    }
    print_message("%zu bytes\n", town.founder.client->bytes);
    assert_in_range(town.founder.client->bytes, 0, 10000000);
    for (int i = 0; i < 10; i++) {
        pass(3 * MINUTE);
        town.friends[0].newer_than =
            now_of(&town.founder).wall - TUNNEL_FRESH_S;
        assert_gets_in(20 * SECOND);
    }
}

static void failed_answers_change_the_port_a_few_times(void **state)
{
    (void)state;
    open_town(NOON, 1);
    town.is_slow = true;
    start_publisher();
    pass(MINUTE);
    for (int i = 0; i < 2; i++) { /* the second left from the old port */
        publisher_note_failed_answer(town.publisher);
        pass(20 * SECOND);
        assert_int_equal(town.renewals, 1);
    }
    for (int i = 0; i < 10; i++) {
        publisher_note_failed_answer(town.publisher);
        assert_gets_in(30 * SECOND);
        pass(MINUTE);
    }
    assert_int_equal(town.renewals, 4);
}

static void call_for_a_newer_record_is_one_lookup(void **state)
{
    struct computer *c = town.friends;
    size_t whole;

    (void)state;
    found_at(NOON);
    town.is_asleep = true;
    pass(MINUTE);
    begin_call(c);
    (void)finish_calls();
    assert_int_equal(c->failure, TUNNEL_NO_ANSWER);
    whole = c->client->bytes;

    c->newer_than = c->last_seen;
    begin_call(c);
    (void)finish_calls();
    assert_int_equal(c->failure, TUNNEL_NO_RECORD);
    print_message("%zu bytes, then %zu\n", whole, c->client->bytes - whole);
    assert_in_range(c->client->bytes - whole, 1, whole / 4);

    town.is_asleep = false;
    pass(20 * SECOND);
    assert_gets_in(10 * SECOND);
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

static void new_address_is_noticed_where_nodes_omit_ip(void **state)
{
    for (int percent = 50; percent <= 100; percent += 10) {
        open_town(NOON, (uint64_t)percent);
        town.sim->shape.omit_ip = percent;
        start_publisher();
        pass(35 * MINUTE);
        town.founder.client->outside.ip[3]++;
        pass(40 * SECOND);
        assert_gets_in(20 * SECOND);
        close_town(state);
    }
}

static void record_is_found_among_very_slow_nodes(void **state)
{
    for (uint64_t seed = 1; seed <= 20; seed++) {
        open_town(NOON, seed);
        town.sim->shape = (struct dhtsim_shape){.seed = seed,
                                                .bits = 20,
                                                .silent = 50,
                                                .insecure = 50,
                                                .round_trip = 2400};
        start_publisher();
        pass(MINUTE);
        assert_gets_in(TUNNEL_CALL_MAX_MS);
        close_town(state);
    }
}

static void call_in_a_slow_dht_finds_a_late_record(void **state)
{
    for (uint64_t seed = 1; seed <= 10; seed++) {
        open_town(NOON, seed);
        town.sim->shape.round_trip = 1200;
        begin_call(town.friends);
        pass(2 * SECOND);
        start_publisher();
        (void)finish_calls();
        assert_true(town.friends[0].is_in);
        close_town(state);
    }
}

static void record_is_found_far_from_valid_ids(void **state)
{
    for (int trial = 1; trial <= 60; trial++) {
        open_town(NOON + trial * RECORD_DAY_S, (uint64_t)trial);
        town.sim->shape = (struct dhtsim_shape){.seed = (uint64_t)trial,
                                                .bits = 20,
                                                .silent = 50,
                                                .insecure = 50,
                                                .insecure_bits = 10,
                                                .round_trip = 100};
        start_publisher();
        pass(15 * SECOND);
        assert_gets_in(TUNNEL_CALL_MS);
        close_town(state);
    }
}

static void outage_since_the_start_ends_at_once(void **state)
{
    for (int minutes = 40; minutes < 45; minutes++) {
        open_town(NOON, 1);
        town.sim->forced = DHTSIM_SILENT;
        start_publisher();
        pass(minutes * MINUTE);
        town.sim->forced = -1;
        pass(MINUTE);
        assert_int_equal(town.state.failure, TUNNEL_OK);
        close_town(state);
    }
}

static void failed_answer_changes_a_trackers_port(void **state)
{
    (void)state;
    found_at(NOON);
    pass(MINUTE);
    publisher_note_failed_answer(town.publisher);
    assert_gets_in(30 * SECOND);
    assert_int_equal(town.renewals, 1);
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

static void duplicate_is_reported_by_both_while_it_lasts(void **state)
{
    static const struct publisher_hooks hooks = {on_state, on_call, renew};

    (void)state;
    found_at(NOON);
    town.founder.clock_error = -600;
    start_publisher(); /* its own earlier record is now a newer one */
    for (int i = 0; i < 4; i++) {
        pass(11 * MINUTE);
        assert_int_equal(town.state.cause, TUNNEL_CAUSE_NONE);
    }
    town.twin.client = dhtsim_client(town.sim);
    town.twin.clock_error = -590;
    town.twin_publisher =
        publisher_new(town.twin.client->dht, secret, false, &hooks, &town.twin);
    for (int i = 0; i < 20; i++) {
        pass(4 * MINUTE);
        assert_int_equal(town.state.cause, TUNNEL_CAUSE_DUPLICATE);
        assert_int_equal(town.twin_state.cause, TUNNEL_CAUSE_DUPLICATE);
    }
    publisher_free(town.twin_publisher);
    town.twin_publisher = NULL;
    pass(30 * MINUTE);
    assert_int_equal(town.state.cause, TUNNEL_CAUSE_NONE);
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

/* ---- Somebody who has the line writes false records ---- */

static struct forger {
    struct dht *dht;
    struct record_keys keys;
    struct address_record record; /* the true one */
    struct dht_result holders;
    size_t written;
} forger;

static const struct path_addresses forbidden[] = {
    {.ip4 = {127, 0, 0, 1}, .port4 = 5000},
    {.ip4 = {192, 168, 1, 1}, .port4 = 5000},
    {.ip4 = {10, 0, 0, 1}},
    {.ip4 = {169, 254, 0, 7}, .port4 = 5000},
    {.ip4 = {100, 64, 0, 1}, .port4 = 5000},
    {.ip4 = {224, 0, 0, 1}, .port4 = 5000},
    {.ip4 = {VICTIM, 1, 1, 1}, .port4 = 53},
    {.ip6 = {[15] = 1}, .port6 = 5000},
    {.ip6 = {0xfd, [15] = 1}, .port6 = 5000},
    {.ip6 = {[10] = 0xff, 0xff, 192, 168, 1, 1}, .port6 = 5000},
};

enum { FORBIDDEN = sizeof forbidden / sizeof *forbidden };

static struct path_addresses victim_at(size_t port)
{
    return (struct path_addresses){.ip4 = {VICTIM, 1, 1, 1},
                                   .port4 = (uint16_t)port};
}

static void on_true_record(void *user, const struct dht_item *item)
{
    (void)user;
    assert_true(record_read_address(&forger.keys, item, &forger.record));
}

static void on_holders(void *user, const struct dht_result *result)
{
    (void)user;
    forger.holders = *result;
}

static void on_forged(void *user, const struct dht_address *node,
                      enum dht_status status, const struct dht_item *item)
{
    (void)user, (void)node, (void)item;
    forger.written += status == DHT_OK;
}

static void start_forger(void)
{
    found_at(NOON);
    town.sim->forced = DHTSIM_HONEST; /* liars would name the victim too */
    town.limits = holepunch_limits_new();
    forger = (struct forger){.dht = dhtsim_client(town.sim)->dht};
    record_keys(secret, DAY, &forger.keys);
    (void)dht_lookup(forger.dht, forger.keys.address.public_key, on_true_record,
                     on_holders, NULL);
    pass(10 * SECOND);
}

/* Takes ten seconds, in which the publisher polls each mailbox. */
static void forge_calls(const struct call_record *calls)
{
    struct dht_item item = {.seq = town.sim->now};

    record_write_calls(&forger.keys, calls, &item);
    forger.written = 0;
    for (size_t i = 0; i < forger.record.mailbox_count; i++) {
        (void)dht_put(forger.dht, &forger.record.mailboxes[i],
                      &forger.keys.calls, &item, on_forged, NULL);
    }
    pass(10 * SECOND);
    assert_true(forger.written > 0);
}

static void add_false_call(struct call_record *calls, struct path_addresses to)
{
    static uint32_t nonce;
    struct record_call *call = &calls->calls[calls->count++];

    *call = (struct record_call){.epoch = forger.record.epoch, .addresses = to};
    nonce++;
    memcpy(call->nonce, &nonce, sizeof nonce);
}

static void replayed_call_gets_no_probe(void **state)
{
    struct call_record calls = {0};
    size_t probes;

    (void)state;
    start_forger();
    add_false_call(&calls, victim_at(5000));
    forge_calls(&calls);
    pass(PATH_PUNCH_MS);
    probes = town.victim_probes;
    assert_true(probes > 0);

    forge_calls(&calls);
    start_publisher();
    pass(10 * SECOND);
    forge_calls(&calls);
    assert_int_equal(town.answers, 1);
    assert_int_equal(town.victim_probes, probes);
}

static void false_calls_reach_a_stranger_only_by_ration(void **state)
{
    enum { ROUNDS = 6, SECONDS = ROUNDS * 10 + PATH_SEARCH_MS / 1000 };
    struct call_record calls = {0};

    (void)state;
    start_forger();
    for (size_t i = 0; i < FORBIDDEN; i++) {
        add_false_call(&calls, forbidden[i]);
    }
    forge_calls(&calls);
    assert_int_equal(town.victim_probes + town.other_probes, 0);

    for (int round = 0; round < ROUNDS; round++) {
        for (calls.count = 0; calls.count < RECORD_CALLS_MAX;) {
            add_false_call(&calls, victim_at(5000 + calls.count));
        }
        forge_calls(&calls);
    }
    pass(PATH_SEARCH_MS);
    assert_int_equal(town.answers, ROUNDS * RECORD_CALLS_MAX);
    assert_in_range(town.victim_probes, 1, RATION_CALLS + SECONDS);

    /* Calls without a port ask for searches, which take turns. */
    town.victim_probes = 0;
    for (calls.count = 0; calls.count < RECORD_CALLS_MAX;) {
        add_false_call(&calls, victim_at(0));
    }
    forge_calls(&calls);
    pass(PATH_SEARCH_MS);
    assert_in_range(town.victim_probes, SEARCH_PROBES, 2 * SEARCH_PROBES);
    assert_int_equal(town.other_probes + town.founder.client->to_private, 0);
}

/* A whole attempt with a record that names `to`, for its mailboxes too. */
static void call_by_false_record(struct path_addresses to)
{
    struct address_record *r = &forger.record;
    struct dht_item item;

    r->time += 60;
    r->addresses = to;
    r->mailbox_count = RECORD_MAILBOXES;
    for (size_t i = 0; i < RECORD_MAILBOXES; i++) {
        memcpy(r->mailboxes[i].ip, to.ip4, sizeof to.ip4);
        r->mailboxes[i].port = (uint16_t)(to.port4 + i);
    }
    record_write_address(&forger.keys, r, &item);
    for (size_t i = 0; i < forger.holders.count; i++) {
        (void)dht_put(forger.dht, &forger.holders.nearest[i],
                      &forger.keys.address, &item, on_forged, NULL);
    }
    pass(5 * SECOND);
    begin_call(town.friends);
    (void)finish_calls();
    assert_false(town.friends[0].is_in);
    assert_int_equal(town.friends[0].last_seen, r->time);
}

static void false_address_reaches_a_stranger_only_by_ration(void **state)
{
    const struct dhtsim_client *c;

    (void)state;
    start_forger();
    town.is_asleep = true;
    for (size_t i = 0; i < FORBIDDEN; i++) {
        call_by_false_record(forbidden[i]);
    }
    c = town.friends[0].client;
    assert_int_equal(town.victim_probes + c->to_victim, 0);

    call_by_false_record(victim_at(5000));
    print_message("%zu probes, %zu queries\n", town.victim_probes,
                  c->to_victim);
    assert_true(town.victim_probes > 0 && c->to_victim > 0);
    assert_in_range(town.victim_probes + c->to_victim, 0, RATION_CALLS);
    assert_int_equal(town.other_probes + c->to_private, 0);
}

int main(void)
{
#define TEST(name) cmocka_unit_test_teardown(name, close_town)
    const struct CMUnitTest tests[] = {
        TEST(call_is_answered_once),
        TEST(call_is_not_answered_again_after_a_restart),
        TEST(call_is_heard_after_the_nodes_lost_an_earlier_one),
        TEST(twenty_call_at_once),
        TEST(waiting_for_a_day_is_cheap),
        TEST(slow_publisher_is_cheaper),
        TEST(failed_answers_change_the_port_a_few_times),
        TEST(call_for_a_newer_record_is_one_lookup),
        TEST(call_around_midnight),
        TEST(call_with_a_wrong_clock),
        TEST(clock_set_back_outbids_its_own_record),
        TEST(new_address_reaches_a_call_under_way),
        TEST(new_address_is_noticed_where_nodes_omit_ip),
        TEST(record_is_found_among_very_slow_nodes),
        TEST(call_in_a_slow_dht_finds_a_late_record),
        TEST(record_is_found_far_from_valid_ids),
        TEST(outage_since_the_start_ends_at_once),
        TEST(failed_answer_changes_a_trackers_port),
        TEST(sleep_shows_as_last_seen_and_ends_at_once),
        TEST(silence_is_told_and_ends),
        TEST(duplicate_is_reported_by_both_while_it_lasts),
        TEST(nodes_without_items_are_told),
        TEST(strict_routers_search_or_fail),
        TEST(replayed_call_gets_no_probe),
        TEST(false_calls_reach_a_stranger_only_by_ration),
        TEST(false_address_reaches_a_stranger_only_by_ration),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
