/* SPDX-License-Identifier: MIT */
/* Many members behind one public address, in a simulated DHT whose nodes all
 * ban as libtorrent does. The members redial as the engine does, and get the
 * founder's notice of her return at the same moment. OFFICE_SEEDS=N tries more
 * networks. */
#include "config.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include <cmocka.h>

#include "engine/core/session/dht_redial.h"
#include "nat/caller.h"
#include "nat/publisher.h"
#include "tests/lib/dhtsim.h"
#include "tunnel/tunnel.h"

#define SECOND INT64_C(1000)
#define MINUTE (60 * SECOND)
#define KEEP_ALIVE (10 * SECOND)
#define NOTICE (15 * SECOND) /* after the founder's start */

enum { MEMBERS_MAX = 30, FIRST_WALL = 20000 * RECORD_DAY_S + 9 * 3600 };

static const uint8_t secret[TUNNEL_SECRET_SIZE] = {7};

static const struct outage {
    const char *name;
    int64_t ms;
    bool is_crash;
} outages[] = {
    {"a restart", SECOND, false},
    {"15 s off", 15 * SECOND, false},
    {"a crash", 15 * SECOND, true},
    {"a minute off", MINUTE, false},
    {"ten minutes off", 10 * MINUTE, false},
};
enum { OUTAGES = sizeof outages / sizeof outages[0] };

struct member {
    struct dhtsim_client *client;
    struct caller *caller;
    struct caller_history history;
    struct dht_redial redial;
    struct path_plan plan;
    int64_t due;
    size_t received; /* packets, at its last run */
    bool is_in;
};

static struct office {
    struct dhtsim *sim;
    struct dhtsim_client *founder;
    struct publisher *publisher;
    struct member members[MEMBERS_MAX];
    size_t count;
    uint64_t draws;
} office;

// NOLINTNEXTLINE(*-reserved-identifier,cert-dcl*): the linker wants the name
void __wrap_random_fill(void *out, size_t size);
// NOLINTNEXTLINE(*-reserved-identifier,cert-dcl*): likewise
uint32_t __wrap_random_below(uint32_t limit);

uint32_t __wrap_random_below(uint32_t limit)
{
    office.draws = office.draws * 6364136223846793005 + 1442695040888963407;
    return (uint32_t)(office.draws >> 33) % limit;
}

void __wrap_random_fill(void *out, size_t size)
{
    for (size_t i = 0; i < size; i++) {
        ((uint8_t *)out)[i] = (uint8_t)__wrap_random_below(256);
    }
}

static struct meet_now now_of(const struct dhtsim_client *c)
{
    const struct dht_outside outside = dht_outside(c->dht);
    struct meet_now now = {.ms = office.sim->now,
                           .wall = FIRST_WALL + office.sim->now / SECOND,
                           .knows_own = outside.known,
                           .own.port4 = outside.address.port};

    memcpy(now.own.ip4, outside.address.ip, sizeof now.own.ip4);
    return now;
}

static void take_new_sockets(struct dhtsim_client *c)
{
    c->outside.port = (uint16_t)(2000 + (c->outside.port + 64) % 60000);
    dht_forget_outside(c->dht);
}

/* ---- The founder ---- */

static void on_state(void *arg, const struct tunnel_state *state)
{
    (void)arg, (void)state;
}

static void on_call(void *arg, const struct path_plan *plan)
{
    (void)arg;
    for (size_t i = 0; i < office.count; i++) {
        struct member *m = &office.members[i];

        if (m->caller != NULL &&
            memcmp(m->plan.nonce, plan->nonce, PATH_NONCE_SIZE) == 0 &&
            m->plan.other.port4 == office.founder->outside.port) {
            caller_free(m->caller);
            m->caller = NULL;
            m->history.neighbours = 0;
            m->redial = (struct dht_redial){0};
            m->is_in = true;
        }
    }
}

static void renew(void *arg)
{
    (void)arg;
    take_new_sockets(office.founder);
}

static void start_founder(void)
{
    static const struct publisher_hooks hooks = {on_state, on_call, renew};

    take_new_sockets(office.founder);
    office.publisher =
        publisher_new(office.founder->dht, secret, false, &hooks, NULL);
}

/* A member notices a crash at its next keep-alive. */
static void stop_founder(bool is_crash)
{
    publisher_free(office.publisher);
    office.publisher = NULL;
    for (size_t i = 0; i < office.count; i++) {
        struct member *m = &office.members[i];

        m->is_in = false;
        m->redial.rest_until_ms = office.sim->now;
        if (is_crash) {
            m->redial.rest_until_ms +=
                PATH_STALL_MS + __wrap_random_below(KEEP_ALIVE);
        }
        caller_note_loss(&m->history, !is_crash, m->redial.rest_until_ms);
    }
}

/* ---- The members ---- */

static void on_step(void *arg, enum tunnel_step step)
{
    (void)arg, (void)step;
}

static void punch(void *arg, const struct path_plan *plan)
{
    ((struct member *)arg)->plan = *plan;
}

static bool is_answered(void *arg)
{
    (void)arg;
    return false; /* on_call() ends the attempt */
}

static void rest(struct member *m, enum tunnel_failure failure)
{
    static const struct dht_redial_pace pace = {1000, 1800000, 3};
    const struct tunnel_result result = {
        .failure = failure, .last_seen = caller_last_seen(m->caller)};

    caller_free(m->caller);
    m->caller = NULL;
    dht_redial_rest(&m->redial, &pace, 0, office.sim->now);
    (void)dht_redial_count(&m->redial, &result);
}

/* Returns when the member is due again. */
static int64_t run_member(struct member *m)
{
    static const struct caller_hooks hooks = {on_step, punch, is_answered};
    struct meet_now now = now_of(m->client);
    enum tunnel_failure failure;

    if (m->caller == NULL && now.ms < m->redial.rest_until_ms) {
        return m->redial.rest_until_ms;
    }
    if (m->caller == NULL) {
        take_new_sockets(m->client);
        now = now_of(m->client);
        m->caller = caller_new(m->client->dht, secret,
                               dht_redial_newer_than(&m->redial, now.wall),
                               &m->history, &hooks, m);
    } else if (now.ms < m->due && m->received == m->client->received) {
        return m->due;
    }
    m->received = m->client->received;
    failure = caller_run(m->caller, &now);
    if (failure != TUNNEL_OK) {
        rest(m, failure);
        return now.ms;
    }
    (void)dht_run(m->client->dht, now.ms);
    m->due = caller_due(m->caller);
    return m->due;
}

static bool are_all_in(void)
{
    for (size_t i = 0; i < office.count; i++) {
        if (!office.members[i].is_in) {
            return false;
        }
    }
    return true;
}

/* One event, at `end` at the latest. */
static void step(int64_t end)
{
    if (office.publisher != NULL) {
        const struct meet_now now = now_of(office.founder);

        publisher_run(office.publisher, &now);
        (void)dht_run(office.founder->dht, now.ms);
        end = MIN(end, publisher_due(office.publisher));
    }
    for (size_t i = 0; i < office.count; i++) {
        if (!office.members[i].is_in) {
            const int64_t due = run_member(&office.members[i]);

            end = MIN(end, due);
        }
    }
    (void)dhtsim_step(office.sim, MAX(end, office.sim->now + 1));
}

static void pass(int64_t ms)
{
    const int64_t end = office.sim->now + ms;

    while (office.sim->now < end) {
        step(end);
    }
}

/* Returns how long it took until all members were in, or `ms`. */
static int64_t await_members(int64_t ms)
{
    const int64_t start = office.sim->now;

    while (!are_all_in() && office.sim->now < start + ms) {
        step(start + ms);
    }
    return office.sim->now - start;
}

/* The members join one after the other. Returns the time that the last took. */
static int64_t open_office(uint64_t seed, size_t count)
{
    int64_t ms = 0;

    office = (struct office){.draws = seed};
    office.sim = dhtsim_new(&(struct dhtsim_shape){.seed = seed,
                                                   .bits = 16,
                                                   .silent = 40,
                                                   .lying = 5,
                                                   .legacy = 10,
                                                   .loss = 1,
                                                   .round_trip = 100});
    office.sim->has_bans = true;
    office.founder = dhtsim_client(office.sim);
    start_founder();
    pass(20 * SECOND);
    while (office.count < count) {
        struct dhtsim_client *c = dhtsim_client(office.sim);

        c->outside.ip[2] = UINT8_MAX;
        office.members[office.count].client = c;
        pass(10 * SECOND + __wrap_random_below(10 * SECOND));
        office.count++;
        ms = await_members(2 * MINUTE);
        assert_true(are_all_in());
    }
    return ms;
}

static int close_office(void **state)
{
    (void)state;
    for (size_t i = 0; i < office.count; i++) {
        caller_free(office.members[i].caller);
    }
    publisher_free(office.publisher);
    if (office.sim != NULL) {
        dhtsim_free(office.sim);
    }
    office = (struct office){0};
    return 0;
}

/* Returns the time from the founder's start until all members are in. */
static int64_t go_through(const struct outage *o)
{
    int64_t ms;

    pass(MINUTE);
    stop_founder(o->is_crash);
    pass(o->ms);
    start_founder();
    ms = await_members(NOTICE);
    for (size_t i = 0; i < office.count; i++) {
        office.members[i].redial = (struct dht_redial){0};
    }
    return ms + await_members(10 * MINUTE);
}

static uint64_t count_seeds(uint64_t usual)
{
    const char *text = getenv("OFFICE_SEEDS");
    const uint64_t count = text != NULL ? strtoul(text, NULL, 10) : usual;

    return MAX(count, 1);
}

static void thirty_are_back_within_two_minutes(void **state)
{
    const uint64_t seeds = count_seeds(1);
    int64_t worst = 0;

    for (size_t i = 0; i < OUTAGES; i++) {
        int64_t sum = 0, most = 0;
        size_t bans = 0;

        for (uint64_t seed = 1; seed <= seeds; seed++) {
            int64_t ms;

            (void)open_office(seed, MEMBERS_MAX);
            ms = go_through(&outages[i]);
            sum += ms;
            most = MAX(most, ms);
            bans += office.sim->bans;
            (void)close_office(state);
        }
        print_message("%s: all back after %lld ms on average, "
                      "%lld at most; %zu bans\n",
                      outages[i].name, (long long)(sum / (int64_t)seeds),
                      (long long)most, bans);
        worst = MAX(worst, most);
    }
    assert_in_range(worst, 0, 2 * MINUTE);
}

static void single_member_is_not_slowed(void **state)
{
    const uint64_t seeds = count_seeds(10);
    int64_t join = 0, back[OUTAGES] = {0};

    for (uint64_t seed = 1; seed <= seeds; seed++) {
        join += open_office(seed, 1);
        for (size_t i = 0; i < OUTAGES; i++) {
            back[i] += go_through(&outages[i]);
        }
        assert_int_equal(office.sim->bans, 0);
        (void)close_office(state);
    }
    print_message("joins after %lld ms on average\n",
                  (long long)(join / (int64_t)seeds));
    for (size_t i = 0; i < OUTAGES; i++) {
        print_message("%s: back after %lld ms on average\n", outages[i].name,
                      (long long)(back[i] / (int64_t)seeds));
    }
    assert_in_range(join / (int64_t)seeds, 0, 2 * SECOND);
    assert_in_range(back[1] / (int64_t)seeds, 0, 5 * SECOND);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_teardown(thirty_are_back_within_two_minutes,
                                  close_office),
        cmocka_unit_test_teardown(single_member_is_not_slowed, close_office),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
