/* SPDX-License-Identifier: MIT */
/* A peer that asks for hashes without a pause, in virtual time. */
#include "config.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <sys/param.h>

#include "engine/peers/policy/hash_share.h"

enum { START_MS = 50000, RUN_MS = 100000, ANSWER = 16384, RATE = 600000 };

static int64_t count_answers(const struct hash_share_answer *a)
{
    struct hash_share h = {0};
    int64_t count = 0;

    for (int64_t now_us = START_MS * INT64_C(1000);
         now_us / 1000 < START_MS + RUN_MS; count++) {
        now_us += a->work_us;
        hash_share_charge(&h, a, now_us / 1000);
        now_us = MAX(now_us, hash_share_due_ms(&h) * 1000);
    }
    return count;
}

/* From leaves in the cache to sums on a hard disk. */
static void hash_share_charge_leaves_most_of_a_worker(void **state)
{
    (void)state;
    for (int64_t work_us = 200; work_us <= 2000000; work_us *= 10) {
        const struct hash_share_answer a = {.work_us = work_us, .bytes = 100};

        assert_in_range(count_answers(&a) * work_us / 10 / RUN_MS, 30, 35);
    }
}

static int64_t percent_of_rate(const struct hash_share_answer *a)
{
    return count_answers(a) * ANSWER * 100 / (RUN_MS / 1000) / RATE;
}

static void hash_share_charge_leaves_most_of_the_uplink(void **state)
{
    const struct hash_share_answer a = {
        .work_us = 100, .bytes = ANSWER, .rtt_us = 60000, .upload_rate = RATE};

    (void)state;
    assert_in_range(percent_of_rate(&a), 30, 35);
}

static void hash_share_charge_leaves_most_of_a_limit(void **state)
{
    const struct hash_share_answer a = {
        .work_us = 100, .bytes = ANSWER, .rtt_us = 50, .limit = RATE};

    (void)state;
    assert_in_range(percent_of_rate(&a), 30, 35);
}

static void hash_share_charge_ignores_a_slow_receiver_on_a_lan(void **state)
{
    const struct hash_share_answer a = {
        .work_us = 100, .bytes = ANSWER, .rtt_us = 300, .upload_rate = RATE};

    (void)state;
    assert_true(percent_of_rate(&a) > 2000);
}

/* The leaves of a piece of 256 KiB, each time that one has been sent. */
static void hash_share_due_never_delays_a_download(void **state)
{
    const struct hash_share_answer a = {
        .work_us = 50, .bytes = 600, .rtt_us = 300000, .upload_rate = RATE};
    struct hash_share h = {0};

    (void)state;
    for (int64_t now = START_MS; now < START_MS + RUN_MS; now += 400) {
        hash_share_charge(&h, &a, now);
        assert_true(hash_share_due_ms(&h) <= now);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(hash_share_charge_leaves_most_of_a_worker),
        cmocka_unit_test(hash_share_charge_leaves_most_of_the_uplink),
        cmocka_unit_test(hash_share_charge_leaves_most_of_a_limit),
        cmocka_unit_test(hash_share_charge_ignores_a_slow_receiver_on_a_lan),
        cmocka_unit_test(hash_share_due_never_delays_a_download),
    };

    return cmocka_run_group_tests_name("engine/hash_share", tests, NULL, NULL);
}
