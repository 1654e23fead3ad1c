/* SPDX-License-Identifier: MIT */
/* Limits and hours as they are typed. */
#include "config.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "util/err.h"
#include "util/speed.h"

static void parse_and_text_agree(void **state)
{
    static const char *const pairs[][2] = {
        {"1M", "1M"},
        {"1.5 MiB/s", "1536K"},
        {"1025", "1025"},
        {"0", "none"},
        {"off", "none"},
        {"2M 0-24", "2M"},
        {"500K 22:30-6", "500K 22:30-06:00"},
    };
    char text[SPEED_TEXT];
    struct speed s, again;

    (void)state;
    for (size_t i = 0; i < sizeof pairs / sizeof pairs[0]; i++) {
        assert_int_equal(speed_parse(pairs[i][0], &s, NULL), 0);
        assert_string_equal(speed_text(&s, text), pairs[i][1]);
        assert_int_equal(speed_parse(pairs[i][1], &again, NULL), 0);
        assert_true(speed_is_equal(&s, &again));
    }
}

static void parse_refuses(void **state)
{
    static const char *const bad[] = {
        "",          "/s",         "500",      "-1M",     "9999999G",
        "1M 8",      "1M 8-",      "1M -8",    "1M 8-25", "1M 8:5-9",
        "1M 8:60-9", "1M 8-24:01", "1M 008-9", "1M 8-9x", " 8-9",
    };
    struct speed s;

    (void)state;
    for (size_t i = 0; i < sizeof bad / sizeof bad[0]; i++) {
        assert_int_equal(speed_parse(bad[i], &s, NULL), P2P_EUSAGE);
    }
}

static void holds_by_day_or_over_midnight(void **state)
{
    struct speed day = {1024, 480, 1080}, night = {1024, 1080, 480};

    (void)state;
    for (int m = 0; m < SPEED_DAY; m++) {
        assert_int_equal(speed_holds(&day, m), m >= 480 && m < 1080);
        assert_int_not_equal(speed_holds(&night, m), speed_holds(&day, m));
        assert_true(speed_holds(&(struct speed){1024, 60, 60}, m));
        assert_false(speed_holds(&(struct speed){0}, m));
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(parse_and_text_agree),
        cmocka_unit_test(parse_refuses),
        cmocka_unit_test(holds_by_day_or_over_midnight),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
