/* SPDX-License-Identifier: MIT */
#include "config.h"

#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>

#include "tracker/online/sessions.h"
#include "tracker/online/usage.h"

static const struct usage_limits limits = {.unread = 1000,
                                           .unread_per_address = 500,
                                           .unread_per_account = 100,
                                           .traffic_per_address = 100,
                                           .traffic_per_account = 10};

/* The sum shows in how much another address may add before all must wait. */
static void assert_all_unread(struct usage *u, size_t bytes)
{
    struct usage_part filler, other;

    usage_enter(u, &filler, "10.0.0.8", 0);
    usage_enter(u, &other, "10.0.0.9", 0);
    usage_set_unread(u, &filler, limits.unread - bytes - 1);
    assert_int_equal(usage_wait(u, &other, 0), 0);
    usage_set_unread(u, &filler, limits.unread - bytes);
    assert_int_equal(usage_wait(u, &other, 0), USAGE_UNTIL_READ);
    usage_leave(u, &filler, 0);
    usage_leave(u, &other, 0);
}

/* An account waits for its own answers, its neighbours do not. */
static void usage_wait_until_read(void **state)
{
    struct usage *u = usage_new(&limits);
    struct usage_part a, b, c;

    (void)state;
    usage_enter(u, &a, "10.0.0.1", 0);
    usage_enter(u, &b, "10.0.0.1", 0);
    usage_enter(u, &c, "10.0.0.1", 0);
    usage_log_in(u, &a, "alice", 0);
    usage_log_in(u, &b, "alice", 0);
    usage_log_in(u, &c, "carol", 0);
    assert_false(usage_set_unread(u, &a, 100));
    assert_int_equal(usage_wait(u, &a, 0), USAGE_UNTIL_READ);
    assert_int_equal(usage_wait(u, &b, 0), USAGE_UNTIL_READ);
    assert_int_equal(usage_wait(u, &c, 0), 0);
    assert_false(usage_presses(u, &b));
    assert_false(usage_set_unread(u, &c, 450)); /* the address is full */
    assert_int_equal(usage_wait(u, &c, 0), USAGE_UNTIL_READ);
    assert_true(usage_presses(u, &a));
    assert_true(usage_set_unread(u, &c, 0));
    assert_true(usage_set_unread(u, &a, 99));
    assert_int_equal(usage_wait(u, &b, 0), 0);
    assert_all_unread(u, 99);
    usage_leave(u, &a, 0);
    usage_leave(u, &b, 0);
    usage_leave(u, &c, 0);
    assert_all_unread(u, 0);
    usage_free(u);
}

/* Everybody waits when the whole is used up, from wherever. */
static void usage_wait_for_all(void **state)
{
    struct usage *u = usage_new(&limits);
    struct usage_part a, b, c;

    (void)state;
    usage_enter(u, &a, "2001:db8:1:1::1", 0);
    usage_enter(u, &b, "2001:db8:1:1::2", 0); /* one address for us */
    usage_enter(u, &c, "10.0.0.1", 0);
    usage_set_unread(u, &a, 500);
    assert_int_equal(usage_wait(u, &b, 0), USAGE_UNTIL_READ);
    assert_int_equal(usage_wait(u, &c, 0), 0);
    usage_set_unread(u, &a, 1000);
    assert_int_equal(usage_wait(u, &c, 0), USAGE_UNTIL_READ);
    usage_leave(u, &a, 0);
    assert_int_equal(usage_wait(u, &c, 0), 0);
    usage_leave(u, &b, 0);
    usage_leave(u, &c, 0);
    usage_free(u);
}

/* Who keeps the loop busy takes turns, then has to wait; others do not. */
static void usage_wait_for_the_loop(void **state)
{
    struct usage *u = usage_new(&limits);
    struct usage_part a, b, c;

    (void)state;
    usage_enter(u, &a, "10.0.0.1", 0);
    usage_enter(u, &b, "10.0.0.1", 0);
    usage_enter(u, &c, "10.0.0.1", 0);
    usage_log_in(u, &a, "mallory", 0);
    usage_log_in(u, &b, "mallory", 0);
    usage_log_in(u, &c, "carol", 0);
    assert_false(usage_is_busy(&a, 0));
    usage_add_loop(&a, (USAGE_LOOP_BUSY_MS + 1) * 1000, 0);
    assert_true(usage_is_busy(&b, 0));
    assert_false(usage_is_busy(&c, 0));
    assert_int_equal(usage_wait(u, &b, 0), 0);
    usage_add_loop(&a, USAGE_LOOP_SAVED_MS * 1000, 0);
    assert_in_range(usage_wait(u, &b, 0), 1, 1000);
    assert_int_equal(usage_wait(u, &c, 0), 0);
    assert_false(usage_is_busy(&b, 100000));
    usage_leave(u, &a, 0);
    usage_leave(u, &b, 0);
    usage_leave(u, &c, 0);
    usage_free(u);
}

static void usage_changes_count_beyond_the_session(void **state)
{
    struct usage *u = usage_new(&limits);
    struct usage_part a;

    (void)state;
    usage_add_change(u, "nobody", 1, 0);
    usage_enter(u, &a, "10.0.0.1", 0);
    usage_log_in(u, &a, "mallory", 0);
    usage_add_change(u, "mallory", UINT32_MAX, 0);
    usage_leave(u, &a, 0);
    usage_add_change(u, "mallory", USAGE_LOOP_MS * 1000, 0);
    usage_enter(u, &a, "10.0.0.2", 0);
    usage_log_in(u, &a, "mallory", 0);
    assert_in_range(usage_wait(u, &a, 0), 1000, 1010);
    usage_leave(u, &a, 0);
    usage_free(u);
}

/* A minute's traffic may come at once; more has to be waited for, also by who
 * connects anew. */
static void usage_wait_for_traffic(void **state)
{
    struct usage *u = usage_new(&limits);
    struct usage_part a;

    (void)state;
    usage_enter(u, &a, "10.0.0.1", 0);
    usage_log_in(u, &a, "alice", 0);
    usage_add_traffic(&a, 10 * USAGE_SAVED_S - 1, 0);
    assert_int_equal(usage_wait(u, &a, 0), 0);
    usage_add_traffic(&a, 100, 0);
    assert_in_range(usage_wait(u, &a, 0), 9900, 10101);
    usage_leave(u, &a, 0);
    usage_enter(u, &a, "10.0.0.9", 1000);
    usage_log_in(u, &a, "alice", 1000);
    assert_in_range(usage_wait(u, &a, 1000), 8900, 9101);
    assert_int_equal(usage_wait(u, &a, 10100), 0);
    usage_leave(u, &a, 1000000);
    usage_free(u);
}

static void usage_begin_line_of_account(void **state)
{
    struct usage *u = usage_new(&limits);
    struct usage_part p[USAGE_LINES_PER_ACCOUNT + 1];
    int n;

    (void)state;
    for (n = 0; n <= USAGE_LINES_PER_ACCOUNT; n++) {
        usage_enter(u, &p[n], "10.0.0.1", 0);
        usage_log_in(u, &p[n], "alice", 0);
        assert_int_equal(usage_begin_line(&p[n]), n < USAGE_LINES_PER_ACCOUNT);
    }
    usage_end_line(&p[0]);
    assert_true(usage_begin_line(&p[n - 1]));
    for (n = 0; n <= USAGE_LINES_PER_ACCOUNT; n++) {
        usage_leave(u, &p[n], 0);
    }
    usage_free(u);
}

/* ---- Sessions ----------------------------------------------------------- */

static struct client_session *ended;

static void on_end(void *arg, struct client_session *s, const char *why)
{
    (void)arg;
    (void)why;
    ended = s;
}

static const struct sessions_ops ops = {NULL, NULL, NULL, on_end};

/* Strangers go first, then the idlest of who has most, never an only one. */
static void sessions_surplus_of_address(void **state)
{
    struct sessions *t = sessions_new(&ops, NULL);
    struct client_session *s[5];
    int n;

    (void)state;
    for (n = 0; n < 5; n++) {
        s[n] = sessions_add(t, "10.0.0.1", "10.0.0.1:1", n);
    }
    sessions_log_in(t, s[0], "a", "a");
    sessions_log_in(t, s[1], "b", "b");
    sessions_log_in(t, s[2], "b", "b");
    assert_null(sessions_surplus(t, "10.0.0.1", 6));
    assert_null(sessions_surplus(t, "10.0.0.2", 1));
    assert_ptr_equal(sessions_surplus(t, "10.0.0.1", 5), s[3]);
    sessions_begin(s[3]); /* its login is being checked */
    assert_ptr_equal(sessions_surplus(t, "10.0.0.1", 5), s[4]);
    sessions_log_in(t, s[3], "c", "c");
    sessions_log_in(t, s[4], "d", "d");
    assert_ptr_equal(sessions_surplus(t, "10.0.0.1", 5), s[1]);
    sessions_remove(t, s[1]);
    assert_null(sessions_surplus(t, "10.0.0.1", 4));
    sessions_remove(t, s[0]);
    for (n = 2; n < 5; n++) {
        sessions_remove(t, s[n]);
    }
    sessions_free(t);
}

static void sessions_trim_idlest(void **state)
{
    struct sessions *t = sessions_new(&ops, NULL);
    struct client_session *s[3];
    int n;

    (void)state;
    for (n = 0; n < 3; n++) {
        s[n] = sessions_add(t, "10.0.0.1", "10.0.0.1:1", n);
        sessions_log_in(t, s[n], "a", "a");
    }
    sessions_touch(t, s[0], 9);
    ended = NULL;
    sessions_trim(t, s[2], 3);
    assert_null(ended);
    sessions_trim(t, s[2], 2);
    assert_ptr_equal(ended, s[1]);
    for (n = 0; n < 3; n++) {
        sessions_remove(t, s[n]);
    }
    sessions_free(t);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(usage_wait_until_read),
        cmocka_unit_test(usage_wait_for_all),
        cmocka_unit_test(usage_wait_for_traffic),
        cmocka_unit_test(usage_changes_count_beyond_the_session),
        cmocka_unit_test(usage_wait_for_the_loop),
        cmocka_unit_test(usage_begin_line_of_account),
        cmocka_unit_test(sessions_surplus_of_address),
        cmocka_unit_test(sessions_trim_idlest),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
