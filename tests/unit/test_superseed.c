/* SPDX-License-Identifier: MIT */
#include "config.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "engine/peers/policy/superseed.h"

#define ROWS(table) (sizeof(table) / sizeof(table)[0])

enum { PIECE = 100000 };

static void superseed_line_window_follows_the_line(void **state)
{
    static const struct {
        struct superseed_line line;
        double recent;
        int window;
    } rows[] = {
        {{0}, 0, 3},                                     /* unknown */
        {{.queue = 2e5, .rate = 1e5, .up = 1e5}, 0, 2},  /* a weak line */
        {{.queue = 1e6, .rate = 1e7, .up = 1e7}, 8, 11}, /* as they arrive */
        {{.queue = 1e7, .rate = 1e7, .up = 1e7}, 8, 33}, /* behind others */
        {{.queue = 0, .rate = 1e7, .up = 1e7}, 8, 29},   /* idle */
        {{.queue = 1e7, .rate = 1e7, .up = 1e6}, 8, 29}, /* half idle */
        {{.rate = 1e7}, 0, 3},                           /* nobody takes them */
        {{.rate = 2e5}, 1, 4}, /* a pause of a weak line */
    };

    (void)state;
    for (size_t i = 0; i < ROWS(rows); i++) {
        struct superseed_recent r = {.pieces = rows[i].recent, .span_ms = 300};
        struct superseed_line line = rows[i].line;

        line.piece_length = PIECE;
        line.takers = 5;
        assert_int_equal(superseed_line_window(&r, &line, 0), rows[i].window);
    }
}

static void superseed_taker_window_follows_arrivals(void **state)
{
    static const struct {
        uint32_t every_ms, rtt_ms;
        bool is_far;
        int least, most;
    } rows[] = {
        {2000, 0, false, 4, 4},
        {30, 0, false, 20, 24},
        {30, 150, false, 40, 44},
        {30, 150, true, 95, 105},
    };

    (void)state;
    for (size_t i = 0; i < ROWS(rows); i++) {
        struct superseed_recent r = {0};
        int64_t now = 0;

        assert_int_equal(superseed_taker_window(&r, false, now), 1);
        while (now < 6000) {
            now += rows[i].every_ms;
            superseed_arrived(&r, rows[i].rtt_ms, rows[i].is_far, now);
        }
        assert_in_range(superseed_taker_window(&r, true, now), rows[i].least,
                        rows[i].most);
        assert_int_equal(superseed_taker_window(&r, true, now + 600000), 2);
    }
}

static void superseed_mean_resists_one_slow_taker(void **state)
{
    (void)state;
    assert_int_equal(superseed_mean_ms(0, 500), 500);
    assert_int_equal(superseed_mean_ms(500, 100), 450);
    assert_int_equal(superseed_mean_ms(500, 60000), 600);
}

static void superseed_wait_ends_by_measured_times(void **state)
{
    static const struct {
        struct superseed_wait wait; /* age, mean, queue, round trip */
        bool holds_line, holds_taker, is_overdue;
    } rows[] = {
        {{100, 0, 0, 0, false}, true, true, false},
        {{400, 500, 0, 0, false}, false, true, false}, /* it has left */
        {{400, 500, 0, 200, false}, true, true, false},
        {{1000, 500, 0, 0, true}, true, true, false},
        {{1400, 500, 0, 0, true}, false, true, true},
        {{1400, 500, 1000, 0, true}, true, true, false},
        {{3000, 500, 0, 0, false}, false, false, true}, /* it is ignored */
        {{60000, 500, 5000, 0, true}, false, true, false},
    };

    (void)state;
    for (size_t i = 0; i < ROWS(rows); i++) {
        const struct superseed_wait *w = &rows[i].wait;

        assert_int_equal(superseed_holds_line(w), rows[i].holds_line);
        assert_int_equal(superseed_holds_taker(w), rows[i].holds_taker);
        assert_int_equal(superseed_is_overdue(w), rows[i].is_overdue);
    }
}

static void superseed_is_busy_with_the_last_pieces(void **state)
{
    static const struct {
        struct superseed_line line; /* queue, rate, up */
        bool is_busy;
    } rows[] = {
        {{0, 1e5, 1e5, PIECE, 9}, true},
        {{0, 1e5, 0, PIECE, 9}, true}, /* a pause of a weak line */
        {{0, 1e7, 1e7, PIECE, 9}, false},
        {{2e6, 1e7, 1e7, PIECE, 9}, true},
        {{2e6, 1e7, 1e6, PIECE, 9}, false}, /* one taker is slow */
    };

    (void)state;
    for (size_t i = 0; i < ROWS(rows); i++) {
        assert_int_equal(superseed_is_busy(&rows[i].line, 2), rows[i].is_busy);
    }
}

static void superseed_weight_prefers_spare_uplinks(void **state)
{
    static const struct {
        uint64_t queue, rate;
        double surplus;
        unsigned least, most; /* percent of an idle equal of the seeder */
    } rows[] = {
        {0, 0, 0, 100, 100}, /* unknown */
        {0, 50000, 0, 0, 1},
        {1000000, 1000000, 0, 2, 20},
        {0, 5000000, -1e6, 500, 5000},
        {0, 50000, 9e6, 70, 100}, /* the seeder has to serve each anyway */
    };

    (void)state;
    for (size_t i = 0; i < ROWS(rows); i++) {
        double surplus = rows[i].surplus;
        double part =
            superseed_weight(rows[i].queue, rows[i].rate, 1e6, surplus) /
            superseed_weight(0, 1000000, 1e6, surplus);

        assert_in_range(100 * part, rows[i].least, rows[i].most);
    }
}

static void superseed_is_main_relay_only_among_weak_uplinks(void **state)
{
    (void)state;
    assert_true(superseed_is_main_relay(3500000, 290000));
    assert_false(superseed_is_main_relay(3500000, 3500000));
    assert_false(superseed_is_main_relay(0, 0));
}

static void superseed_patience_is_bounded(void **state)
{
    static const struct {
        double queue_ms, piece_ms;
        bool is_alone;
        unsigned patience_ms;
    } rows[] = {
        {0, 0, true, 2000},
        {0, 0, false, 6000},
        {1000, 500, false, 10000},
        {1e12, 0, false, SUPERSEED_PATIENCE_MS},
    };

    (void)state;
    for (size_t i = 0; i < ROWS(rows); i++) {
        assert_int_equal(superseed_patience_ms(rows[i].queue_ms,
                                               rows[i].piece_ms,
                                               rows[i].is_alone),
                         rows[i].patience_ms);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(superseed_line_window_follows_the_line),
        cmocka_unit_test(superseed_taker_window_follows_arrivals),
        cmocka_unit_test(superseed_mean_resists_one_slow_taker),
        cmocka_unit_test(superseed_wait_ends_by_measured_times),
        cmocka_unit_test(superseed_is_busy_with_the_last_pieces),
        cmocka_unit_test(superseed_weight_prefers_spare_uplinks),
        cmocka_unit_test(superseed_is_main_relay_only_among_weak_uplinks),
        cmocka_unit_test(superseed_patience_is_bounded),
    };

    return cmocka_run_group_tests_name("engine/superseed", tests, NULL, NULL);
}
