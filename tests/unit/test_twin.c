/* SPDX-License-Identifier: MIT */
#include "config.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <stdbool.h>
#include <stdlib.h>
#include <string.h>

#include "util/twin.h"

static void twin_of_names(void **state)
{
    (void)state;
    assert_true(twin_equal("Bob", "bob"));
    assert_true(twin_equal("jos\xc3\xa9", "JOSE\xcc\x81"));
    /* Two marks on one letter. */
    assert_true(twin_equal("\xe1\xba\xbf", "e\xcc\x82\xcc\x81"));
    assert_true(twin_equal("bob\xef\xb8\x8f", "bob"));
    assert_true(twin_equal("bob smith", "bob\xc2\xa0 smith"));
    assert_false(twin_equal("bob", "rob"));
    assert_false(twin_equal("jose", "jos\xc3\xa9"));
    assert_false(twin_equal("bobsmith", "bob smith"));
    assert_false(twin_equal("q\xcc\x81", "q"));
    assert_true(twin_equal("", ""));
    assert_false(twin_equal("\xff", "\xfe"));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(twin_of_names),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
