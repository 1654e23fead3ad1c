/* SPDX-License-Identifier: MIT */
/* Tests of crypto/password. */
#include "config.h"

#include "crypto/password.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "util/err.h"
#include "util/hex.h"

static const uint8_t salt[] = "somesaltsomesalt";

/* Made with the library directly. With other costs no account would open. */
static void password_stretch_known_vector(void **state)
{
    uint8_t out[16];
    char hex[2 * sizeof out + 1];

    (void)state;
    assert_int_equal(password_stretch("correct horse", salt, out, sizeof out),
                     0);
    hex_encode(out, sizeof out, hex);
    assert_string_equal(hex, "45a2756257131ddd4244786407a51e6d");
}

static void password_stretch_length_limit(void **state)
{
    char text[PASSWORD_MAX + 2] = "";
    uint8_t out[16];

    (void)state;
    memset(text, 'x', PASSWORD_MAX + 1);
    assert_int_equal(password_stretch(text, salt, out, sizeof out), P2P_EINVAL);
    assert_int_equal(password_stretch(text + 1, salt, out, sizeof out), 0);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(password_stretch_known_vector),
        cmocka_unit_test(password_stretch_length_limit),
    };
    return cmocka_run_group_tests_name("crypto/password", tests, NULL, NULL);
}
