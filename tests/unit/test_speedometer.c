/* SPDX-License-Identifier: MIT */
#include "config.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "engine/peers/policy/speedometer.h"

enum { BLOCK = 16384, START_MS = 100000 };

static void read_even_flow(void **state)
{
    (void)state;
    for (int gap_ms = 1; gap_ms < 16000; gap_ms *= 2) {
        uint64_t rate = BLOCK * 1000 / (uint64_t)gap_ms;
        struct speedometer s = {0};

        for (int ms = 0; ms < 30000; ms++) {
            bool is_settled = ms >= 3500 && gap_ms < SPEEDOMETER_STILL_MS;

            if (ms % gap_ms == 0) {
                speedometer_add(&s, BLOCK, START_MS + ms);
            }
            assert_in_range(speedometer_read(&s, START_MS + ms),
                            is_settled ? rate * 95 / 100 : 0, rate);
        }
    }
}

/* One is alone, then two take turns, then the other is alone. */
static void read_sum_of_two(void **state)
{
    struct speedometer s[2] = {0};

    (void)state;
    for (int ms = 0; ms < 15000; ms += 10) {
        int whose = ms < 5000 ? 0 : ms < 10000 ? ms / 50 % 2 : 1;

        if (ms % 50 == 0) {
            speedometer_add(&s[whose], BLOCK, START_MS + ms);
        }
        assert_in_range(speedometer_read(&s[0], START_MS + ms) +
                            speedometer_read(&s[1], START_MS + ms),
                        ms < 3000 ? 1 : 18 * BLOCK, 21 * BLOCK);
    }
}

static void read_after_rest(void **state)
{
    struct speedometer s = {0};

    (void)state;
    assert_int_equal(speedometer_read(&s, 0), 0);
    for (int ms = 0; ms <= 1000; ms++) {
        speedometer_add(&s, BLOCK, ms);
    }
    assert_true(speedometer_moves(&s, 999 + SPEEDOMETER_STILL_MS));
    assert_false(speedometer_moves(&s, 1000 + SPEEDOMETER_STILL_MS));
    assert_int_equal(speedometer_read(&s, 1000 + SPEEDOMETER_STILL_MS), 0);
    speedometer_add(&s, BLOCK, 5000);
    assert_int_equal(speedometer_read(&s, 5000), BLOCK / 4);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(read_even_flow),
        cmocka_unit_test(read_sum_of_two),
        cmocka_unit_test(read_after_rest),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
