/* SPDX-License-Identifier: MIT */
#include "config.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "engine/peers/policy/itemwindow.h"

static void itemwindow_adjust_table(void **state)
{
    const uint64_t unit = ITEMWINDOW_MIN, most = ITEMWINDOW_MAX;
    const struct {
        const char *situation;
        uint64_t before;
        struct itemwindow_use use;
        uint64_t after;
    } rows[] = {
        {"prompt answers", 8 * unit, {8 * unit, 8 * unit, 0}, 8 * unit},
        {"a full line", 8 * unit, {8 * unit, 8 * unit, 5 * unit}, 4 * unit},
        {"one slow holder", 8 * unit, {8 * unit, unit, unit}, 8 * unit},
        {"an idle line", 8 * unit, {8 * unit, 0, 0}, 16 * unit},
        {"an unused window", 8 * unit, {unit, 0, 0}, 8 * unit},
        {"items above the window", unit, {8 * unit, 0, 0}, 16 * unit},
        {"the smallest", unit, {unit, unit, unit}, unit},
        {"the largest", most, {most, 0, 0}, most},
    };

    (void)state;
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        if (itemwindow_adjust(rows[i].before, &rows[i].use) != rows[i].after) {
            fail_msg("%s", rows[i].situation);
        }
    }
}

static void itemwindow_grow_up_to_the_limit(void **state)
{
    (void)state;
    assert_int_equal(itemwindow_grow(ITEMWINDOW_MIN, 7), ITEMWINDOW_MIN + 7);
    assert_int_equal(itemwindow_grow(ITEMWINDOW_MAX, 7), ITEMWINDOW_MAX);
}

static void itemwindow_is_late_by_round_trip(void **state)
{
    (void)state;
    assert_false(itemwindow_is_late(0, 0));
    assert_true(itemwindow_is_late(500, 40));
    assert_false(itemwindow_is_late(1000, 600));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(itemwindow_adjust_table),
        cmocka_unit_test(itemwindow_grow_up_to_the_limit),
        cmocka_unit_test(itemwindow_is_late_by_round_trip),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
