/* SPDX-License-Identifier: MIT */
#include "config.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "engine/peers/policy/hash_window.h"

enum { KIB = 1024, MIB = 1024 * KIB };

static uint32_t size_after(struct hash_window *w, uint32_t piece_length,
                           unsigned answers, int64_t took_ms)
{
    for (unsigned i = 0; i < answers; i++) {
        hash_window_answered(w, piece_length, took_ms);
    }
    return hash_window_size(w, piece_length);
}

static void hash_window_size_follows_the_answers(void **state)
{
    static const struct {
        uint32_t piece_length, start, most;
    } rows[] = {{16 * KIB, 32, 32}, {2 * MIB, 8, 32}, {16 * MIB, 2, 8}};

    (void)state;
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        const uint32_t length = rows[i].piece_length;
        struct hash_window w = {0};

        assert_int_equal(hash_window_size(&w, length), rows[i].start);
        assert_int_equal(size_after(&w, length, 100, 400), rows[i].most);
        assert_int_equal(size_after(&w, length, 2, 2000), rows[i].start);
        assert_int_equal(size_after(&w, length, 100, 2000), rows[i].start);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(hash_window_size_follows_the_answers),
    };

    return cmocka_run_group_tests_name("engine/hash_window", tests, NULL, NULL);
}
