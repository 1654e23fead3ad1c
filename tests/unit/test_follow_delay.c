/* SPDX-License-Identifier: MIT */
#include "config.h"

#include <stdarg.h>
#include <stdbool.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>

#include "engine/sync/follow/follow_delay.h"

static void follow_delay_lets_only_the_missing_begin(void **state)
{
    enum { MEMBERS = 6 };

    (void)state;
    for (uint32_t missing = 1; missing <= MEMBERS; missing++) {
        unsigned turns[MEMBERS] = {0};

        for (uint64_t n = 0; n < MEMBERS; n++) {
            unsigned first = 0;

            for (uint32_t who = 0; who < MEMBERS; who++) {
                bool is_first =
                    follow_delay_ms(who, MEMBERS, missing, UINT64_MAX - n,
                                    n * 7919) < FOLLOW_SLOT_MS;

                first += is_first;
                turns[who] += is_first;
            }
            assert_int_equal(first, missing);
        }
        for (uint32_t who = 0; who < MEMBERS; who++) {
            assert_int_equal(turns[who], missing);
        }
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(follow_delay_lets_only_the_missing_begin)};

    return cmocka_run_group_tests(tests, NULL, NULL);
}
