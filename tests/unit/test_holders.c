/* SPDX-License-Identifier: MIT */
#include "config.h"

#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>

#include "tracker/online/holders.h"

/* Who has clearly more gives way, of several each in turn; equals and those
 * with less never. */
static void holders_largest_is_clearly_more(void **state)
{
    struct holders *h = holders_new();
    struct holder *a = holders_enter(h, "a");
    struct holder *b = holders_enter(h, "b");
    struct holder *c = holders_enter(h, "c");

    (void)state;
    assert_null(holders_largest(h, a));
    holders_set(h, a, 100);
    assert_ptr_equal(holders_largest(h, b), a);
    assert_null(holders_largest(h, a));
    holders_set(h, b, 120);
    assert_null(holders_largest(h, a));
    assert_ptr_not_equal(holders_largest(h, c), holders_largest(h, c));
    holders_set(h, c, SIZE_MAX);
    assert_ptr_equal(holders_largest(h, a), c);
    for (int i = 0; i < 2; i++) { /* of two sessions */
        assert_ptr_equal(i == 0 ? holders_enter(h, "c") : c, c);
        holders_set(h, c, 0);
        holders_leave(h, c);
    }
    assert_null(holders_largest(h, b));
    holders_free(h);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(holders_largest_is_clearly_more),
    };

    return cmocka_run_group_tests_name("tracker/holders", tests, NULL, NULL);
}
