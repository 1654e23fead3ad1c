/* SPDX-License-Identifier: MIT */
#include "config.h"

#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>
#include <stdbool.h>

#include "tracker/online/joined.h"

enum { SWARMS = 2000 };

/* Puts, changes and removals in a mixed order against a plain array; what is
 * removed leaves no gap that hides others. */
static void joined_is_an_array(void **state)
{
    static uint64_t swarms[SWARMS]; /* their addresses are the keys */
    static uint32_t places[SWARMS]; /* 0: not in */
    struct joined j = {0};
    uint32_t count = 0;
    uint32_t cursor = 0;
    uint32_t random = 1;
    uint32_t at;
    uint64_t *one;

    (void)state;
    assert_false(joined_get(&j, swarms, &at));
    joined_remove(&j, swarms);
    assert_null(joined_next(&j, &cursor, &at));
    for (uint32_t turn = 1; turn < 100000; turn++) {
        uint32_t n;

        random = random * 1664525 + 1013904223;
        n = (random >> 8) % SWARMS;
        if (places[n] == 0 || turn % 3 == 0) {
            count += places[n] == 0;
            places[n] = turn;
            joined_put(&j, &swarms[n], turn);
        } else {
            count--;
            places[n] = 0;
            joined_remove(&j, &swarms[n]);
        }
        assert_int_equal(j.count, count);
        n = (random >> 16) % SWARMS;
        assert_int_equal(joined_get(&j, &swarms[n], &at), places[n] != 0);
        assert_true(places[n] == 0 || at == places[n]);
    }
    for (uint32_t n = 0; n < SWARMS; n++) {
        assert_int_equal(joined_get(&j, &swarms[n], &at), places[n] != 0);
    }
    while ((one = joined_next(&j, &cursor, &at)) != NULL) {
        assert_int_equal(at, places[one - swarms]);
        count--;
    }
    assert_int_equal(count, 0);
    joined_close(&j);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(joined_is_an_array),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
