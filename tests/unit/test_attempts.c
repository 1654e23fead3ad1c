/* SPDX-License-Identifier: MIT */
#include "config.h"

#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>
#include <stdio.h>

#include "tracker/online/attempts.h"

static int set_up(void **state)
{
    *state = attempts_new();
    return 0;
}

static int tear_down(void **state)
{
    attempts_free(*state);
    return 0;
}

/* Guesses from a hundred addresses, as fast as allowed for an hour: less than
 * fifty are evaluated. */
static void attempts_login_guesses_of_an_hour(void **state)
{
    struct attempts *t = *state;
    int64_t now;
    int evaluated = 0;
    int n = 0;

    for (now = 1; now < 3600 * 1000; now += 100) {
        char address[32];

        snprintf(address, sizeof(address), "10.0.0.%d", n++ % 100);
        evaluated += attempts_login(t, "alice", address, now) == 0;
    }
    assert_in_range(evaluated, 10, 49);
}

/* The delay grows from one second to the maximum and is told. */
static void attempts_login_delays(void **state)
{
    struct attempts *t = *state;
    int64_t now = 1000000000;
    int64_t expected = 1;
    int n;

    for (n = 0; n < ATTEMPTS_FREE; n++) {
        assert_int_equal(attempts_login(t, "a", "10.0.0.1", now), 0);
    }
    for (n = 0; n < 12; n++) {
        assert_int_equal(attempts_login(t, "a", "10.0.0.1", now), expected);
        now += expected * 1000;
        assert_int_equal(attempts_login(t, "a", "10.0.0.1", now), 0);
        expected *= 2;
        expected =
            expected > ATTEMPTS_DELAY_MAX ? ATTEMPTS_DELAY_MAX : expected;
        if (n == 9) {
            expected = ATTEMPTS_DELAY_MAX;
        }
    }
}

/* A right password forgets the failures, and where it was right the user is
 * not kept out by the guesses of others. */
static void attempts_login_known_place(void **state)
{
    struct attempts *t = *state;
    int64_t now = 1000000000;
    int n;

    assert_int_equal(attempts_login(t, "a", "10.0.0.1", now), 0);
    attempts_login_was_right(t, "a", "10.0.0.1", now);
    for (n = 0; n < ATTEMPTS_FREE; n++) {
        assert_int_equal(attempts_login(t, "a", "10.6.6.6", now), 0);
    }
    assert_true(attempts_login(t, "a", "10.6.6.6", now) > 0);
    assert_true(attempts_login(t, "a", "10.7.7.7", now) > 0);
    assert_int_equal(attempts_login(t, "a", "10.0.0.1", now), 0);
    assert_int_equal(attempts_login(t, "b", "10.6.6.6", now), 0);
}

/* One address has a budget over all accounts; an IPv6 host's is its /64. */
static void attempts_login_address_budget(void **state)
{
    struct attempts *t = *state;
    int64_t now = 1000000000;
    int n;

    for (n = 0; n < ATTEMPTS_ADDRESS; n++) {
        char user[16];
        char address[64];

        snprintf(user, sizeof(user), "u%d", n);
        snprintf(address, sizeof(address), "2001:db8::%x", n + 1);
        assert_int_equal(attempts_login(t, user, address, now), 0);
    }
    assert_true(attempts_login(t, "x", "2001:db8::ffff", now) > 0);
    assert_int_equal(attempts_login(t, "x", "2001:db8:0:1::1", now), 0);
    now += ATTEMPTS_ADDRESS_EVERY * 1000;
    assert_int_equal(attempts_login(t, "y", "2001:db8::1", now), 0);
    assert_true(attempts_login(t, "z", "2001:db8::1", now) > 0);
}

/* Right passwords do not use up the budget of an address. */
static void attempts_login_right_is_free(void **state)
{
    struct attempts *t = *state;
    int n;

    for (n = 0; n < 10 * ATTEMPTS_ADDRESS; n++) {
        assert_int_equal(attempts_login(t, "a", "10.0.0.1", 1000000), 0);
        attempts_login_was_right(t, "a", "10.0.0.1", 1000000);
    }
}

/* New accounts of one address. */
static void attempts_account_budget(void **state)
{
    struct attempts *t = *state;
    int n;

    for (n = 0; n < ATTEMPTS_ACCOUNTS; n++) {
        assert_int_equal(attempts_account(t, "10.0.0.1", 1000), 0);
    }
    assert_in_range(attempts_account(t, "10.0.0.1", 1000), 1,
                    ATTEMPTS_ACCOUNTS_EVERY + 1);
    assert_int_equal(attempts_account(t, "10.0.0.2", 1000), 0);
    assert_int_equal(
        attempts_account(t, "10.0.0.1", 1000 + ATTEMPTS_ACCOUNTS_EVERY * 1000),
        0);
    attempts_set_accounts(t, 1);
    assert_int_equal(attempts_account(t, "10.0.1.1", 1000), 0);
    assert_true(attempts_account(t, "10.0.1.1", 1000) > 0);
}

/* More names than are remembered only push out the oldest. */
static void attempts_entries_are_bounded(void **state)
{
    struct attempts *t = *state;
    int n;

    for (n = 0; n < ATTEMPTS_ENTRIES + 1000; n++) {
        char user[16];
        char address[32];

        snprintf(user, sizeof(user), "u%d", n);
        snprintf(address, sizeof(address), "10.%d.%d.%d", n >> 16 & 255,
                 n >> 8 & 255, n & 255);
        assert_int_equal(attempts_login(t, user, address, 1000), 0);
    }
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

/* A page counts as its entries do, and for who brings it only. */
static void attempts_write_counts_entries(void **state)
{
    struct attempts *t = *state;

    assert_int_equal(attempts_write(t, "a", ATTEMPTS_WRITES - 1, 1000), 0);
    assert_int_equal(attempts_write(t, "a", 100, 1000), 0);
    assert_in_range(attempts_write(t, "a", 1, 1000), 99 * ATTEMPTS_WRITES_EVERY,
                    101 * ATTEMPTS_WRITES_EVERY);
    assert_int_equal(attempts_write(t, "b", 1, 1000), 0);
}

/* Who has a network of its own has many addresses, but not as many logins and
 * accounts. */
static void attempts_network_has_a_budget(void **state)
{
    struct attempts *t = *state;
    int64_t now = 1000000000;
    int accounts = 0;
    int logins = 0;
    int n;

    for (n = 0; n < 10 * ATTEMPTS_ACCOUNTS; n++) {
        char address[32];
        char user[16];

        snprintf(address, sizeof(address), "2001:db8:1:%x::1", n);
        snprintf(user, sizeof(user), "%d", n);
        accounts += attempts_account(t, address, now) == 0;
        logins += attempts_login(t, user, address, now) == 0;
    }
    assert_int_equal(accounts, ATTEMPTS_STREET * ATTEMPTS_ACCOUNTS);
    assert_int_equal(logins, ATTEMPTS_STREET * ATTEMPTS_ADDRESS);
    assert_int_equal(attempts_account(t, "2001:db8:2::1", now), 0);
    assert_int_equal(attempts_login(t, "a", "2001:db8:2::1", now), 0);
}

/* Guesses at names that nobody has do not make the failures of others, and
 * where they were right before, forgotten. */
static void attempts_login_names_push_nothing_out(void **state)
{
    struct attempts *t = *state;
    int64_t now = 1000000000;
    int n;

    for (n = 0; n < ATTEMPTS_FREE; n++) {
        assert_int_equal(attempts_login(t, "alice", "10.6.6.6", now), 0);
    }
    for (n = 0; n <= ATTEMPTS_ENTRIES; n++) {
        char user[16];

        snprintf(user, sizeof(user), "%d", n);
        (void)attempts_login(t, user, "10.6.6.6", now);
    }
    assert_true(attempts_login(t, "alice", "10.7.7.7", now) > 0);
}

static void attempts_invite_lasts_ten_minutes(void **state)
{
    struct attempts *t = *state;

    assert_false(attempts_is_invited(t, "10.0.0.1", 5000));
    attempts_invite(t, "10.0.0.1", 5000);
    assert_false(attempts_is_invited(t, "10.0.0.2", 5000));
    assert_true(attempts_is_invited(t, "10.0.0.1", 605000));
    assert_false(attempts_is_invited(t, "10.0.0.1", 605001));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(attempts_login_guesses_of_an_hour),
        TEST(attempts_login_delays),
        TEST(attempts_login_known_place),
        TEST(attempts_login_address_budget),
        TEST(attempts_login_right_is_free),
        TEST(attempts_account_budget),
        TEST(attempts_invite_lasts_ten_minutes),
        TEST(attempts_entries_are_bounded),
        TEST(attempts_login_names_push_nothing_out),
        TEST(attempts_network_has_a_budget),
        TEST(attempts_write_counts_entries),
    };
    return cmocka_run_group_tests_name("tracker/attempts", tests, NULL, NULL);
}
