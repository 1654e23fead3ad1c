/* SPDX-License-Identifier: MIT */
/* Items that take all they may of a budget, in virtual time. */
#include "config.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <pthread.h>

#include "engine/peers/policy/valve.h"

enum { KIB = 1024, MIB = 1024 * KIB, BOOKINGS = 100000 };

static char a[] = "a", b[] = "b", bob[] = "bob";

struct flow {
    const char *name, *user;
    struct valve valve;
    uint64_t bytes;
    uint64_t saved; /* of each block, by compression */
};

static bool take_turn(struct flow *f, int64_t now)
{
    uint64_t bytes;

    valve_collect(&f->valve, now);
    bytes = valve_allow(&f->valve, f->user, MIB, now) * BUDGET_BLOCK;
    valve_spend(&f->valve, f->user, bytes, now);
    valve_credit(&f->valve, f->user, bytes / BUDGET_BLOCK * f->saved);
    f->bytes += bytes;
    return valve_due_ms(&f->valve) <= now;
}

/* Two items, after a rest of a minute; the loop runs each `step_ms`. */
static void run(const struct budget_rule rules[2], int64_t ms, int step_ms,
                uint64_t bytes[2])
{
    struct budget *budget = budget_new(rules, 2, 0);
    struct flow f[] = {{.name = a, .user = bob}, {.name = b, .user = "carol"}};

    for (int i = 0; i < 2; i++) {
        valve_init(&f[i].valve, budget, SPEED_DOWN, "lab", f[i].name,
                   UINT32_MAX, budget_priority(budget, "lab", f[i].name));
    }
    for (int64_t now = 60000; now <= 60000 + ms;) {
        /* Timers run in the order in which they were due. */
        int first = valve_due_ms(&f[1].valve) < valve_due_ms(&f[0].valve);
        bool again = take_turn(&f[first], now);

        now += take_turn(&f[1 - first], now) || again ? 0 : step_ms;
    }
    for (int i = 0; i < 2; i++) {
        bytes[i] = f[i].bytes;
        valve_close(&f[i].valve);
    }
    budget_unref(budget);
}

static void assert_rates(const struct budget_rule rules[2], uint64_t first,
                         uint64_t second)
{
    uint64_t bytes[2];

    for (int step_ms = 1; step_ms <= 100; step_ms *= 10) {
        run(rules, 100000, step_ms, bytes);
        assert_in_range(bytes[0], 97 * first, 103 * first);
        assert_in_range(bytes[1], 97 * second, 103 * second);
    }
}

static void allow_by_priority(void **state)
{
    (void)state;
    for (uint64_t part = 8 * KIB; part <= 256 * MIB; part *= 8) {
        assert_rates((struct budget_rule[]){{.speed.rate = 4 * part},
                                            {.name = b, .priority = 3}},
                     part, 3 * part);
    }
}

static void allow_the_rest_to_others(void **state)
{
    struct budget_rule all = {.speed.rate = 10 * MIB};

    (void)state;
    assert_rates((struct budget_rule[]){all, {.user = bob, .speed.rate = MIB}},
                 MIB, 9 * MIB);
    assert_rates((struct budget_rule[]){all, {.name = b, .speed.rate = MIB}},
                 9 * MIB, MIB);
}

/* With a loop that is later than a portion lasts, it would get a little less.
 */
static void allow_its_share_below_own_limit(void **state)
{
    uint64_t bytes[2];

    (void)state;
    run((struct budget_rule[]){{.speed.rate = 10 * MIB},
                               {.name = b, .speed.rate = 8 * MIB}},
        10000, 10, bytes);
    assert_in_range(bytes[1], 49 * MIB, 52 * MIB);
}

static void allow_no_burst_after_rest(void **state)
{
    uint64_t bytes[2];

    (void)state;
    run((struct budget_rule[2]){{.speed.rate = MIB}}, 1000, 1, bytes);
    assert_in_range(bytes[0] + bytes[1], MIB - MIB / 20, MIB + MIB / 20);
}

/* Text that shrinks to a quarter, beside random data. */
static void credit_shares_a_limit_by_what_travels(void **state)
{
    struct budget *budget =
        budget_new(&(struct budget_rule){.speed.rate = MIB}, 1, 0);
    struct flow f[] = {{.name = a, .user = bob, .saved = 12 * KIB},
                       {.name = b, .user = bob}};

    (void)state;
    for (int i = 0; i < 2; i++) {
        valve_init(&f[i].valve, budget, SPEED_DOWN, "lab", f[i].name,
                   UINT32_MAX, 1);
    }
    for (int64_t now = 0; now < 100000; now++) {
        (void)take_turn(&f[0], now);
        (void)take_turn(&f[1], now);
    }
    assert_in_range(f[0].bytes / 4, 49 * MIB, 51 * MIB);
    assert_in_range(f[1].bytes, 49 * MIB, 51 * MIB);
    valve_close(&f[0].valve);
    valve_close(&f[1].valve);
    budget_unref(budget);
}

static void close_gives_back(void **state)
{
    struct budget *budget =
        budget_new(&(struct budget_rule){.speed.rate = KIB}, 1, 0);
    struct valve v;

    (void)state;
    for (int i = 0; i < 10; i++) {
        valve_init(&v, budget, SPEED_DOWN, "lab", a, MIB, 1);
        assert_int_equal(valve_allow(&v, bob, 1, 0), 0);
        assert_int_equal(valve_due_ms(&v), 0);
        valve_close(&v);
    }
    budget_unref(budget);
}

static void due_never_without_limit(void **state)
{
    struct budget *budget =
        budget_new(&(struct budget_rule){.speed.rate = KIB}, 1, 0);
    struct valve v;

    (void)state;
    valve_init(&v, budget, SPEED_UP, "lab", a, MIB, 1);
    assert_int_equal(valve_allow(&v, bob, 1000, 0), 1000);
    assert_int_equal(valve_due_ms(&v), VALVE_NEVER);
    valve_close(&v);
    budget_unref(budget);
}

static void *book_seconds(void *bucket)
{
    for (int i = 0; i < BOOKINGS; i++) {
        (void)budget_book(bucket, KIB, 0);
    }
    return NULL;
}

static void book_from_two_threads(void **state)
{
    struct budget *budget =
        budget_new(&(struct budget_rule){.speed.rate = KIB}, 1, 0);
    pthread_t other;

    (void)state;
    assert_int_equal(
        pthread_create(&other, NULL, book_seconds, budget->buckets), 0);
    book_seconds(budget->buckets);
    pthread_join(other, NULL);
    assert_int_equal(budget_book(budget->buckets, 0, 0), 2000 * BOOKINGS);
    budget_unref(budget);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(allow_by_priority),
        cmocka_unit_test(allow_the_rest_to_others),
        cmocka_unit_test(allow_its_share_below_own_limit),
        cmocka_unit_test(allow_no_burst_after_rest),
        cmocka_unit_test(credit_shares_a_limit_by_what_travels),
        cmocka_unit_test(close_gives_back),
        cmocka_unit_test(due_never_without_limit),
        cmocka_unit_test(book_from_two_threads),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
