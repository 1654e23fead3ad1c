/* SPDX-License-Identifier: MIT */
#include "config.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "engine/peers/policy/compression.h"

enum { BLOCK = 16384, MB = 1000000, HOME = 625000 /* 5 Mbit/s */ };
enum { STEP_MS = 100, START_MS = 50 };

struct trial {
    struct compression_link link;
    int64_t now_ms;
};

/* Send at `rate` for `ms`. Returns the bytes that were sent compressed. */
static uint64_t send_for(struct trial *t, int ms, uint64_t rate,
                         struct compression_facts f)
{
    const uint64_t run = 1250;
    uint64_t compressed = 0;

    for (int i = 0; i < ms / STEP_MS; i++) {
        for (uint64_t sent = 0; sent < rate * STEP_MS / 1000; sent += run) {
            if (compression_choose(&t->link, t->now_ms) != COMPRESSION_OFF) {
                compressed += run;
            }
            compression_spend(&t->link, run);
        }
        t->now_ms += STEP_MS;
        compression_observe(&t->link, &f, t->now_ms);
    }
    return compressed;
}

static void choose_follows_the_bottleneck(void **state)
{
    static const struct {
        uint64_t rate;
        struct compression_facts facts;
        enum compression_level level;
    } rows[] = {
        /* The network or a limit is the bottleneck. */
        {HOME, {.backlog = 40000}, COMPRESSION_STRONG},
        {HOME, {.is_paced = true}, COMPRESSION_STRONG},
        {HOME, {.is_relayed = true}, COMPRESSION_STRONG},
        {HOME, {.is_limited = true}, COMPRESSION_STRONG},
        {HOME, {.backlog = 40000, .total_rate = 20 * MB}, COMPRESSION_FAST},
        {12 * MB, {.backlog = 500000}, COMPRESSION_FAST},
        /* A CPU or a disk is: nothing waits, or only for its round trip. */
        {HOME, {.backlog = 0}, COMPRESSION_OFF},
        {HOME, {.backlog = 40000, .least_rtt_ms = 60}, COMPRESSION_OFF},
        {30 * MB, {.backlog = 100000}, COMPRESSION_OFF},
        /* Compression could not keep up. */
        {110 * MB, {.backlog = 4 * MB}, COMPRESSION_OFF},
        {110 * MB, {.is_relayed = true}, COMPRESSION_OFF},
        {110 * MB, {.is_limited = true}, COMPRESSION_OFF},
        {5 * MB, {.backlog = MB, .total_rate = 500 * MB}, COMPRESSION_OFF},
    };

    (void)state;
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        struct trial t = {.now_ms = START_MS};
        const bool is_on = rows[i].level != COMPRESSION_OFF;

        (void)send_for(&t, 1000, rows[i].rate, rows[i].facts);
        assert_int_equal(send_for(&t, 1000, rows[i].rate, rows[i].facts),
                         is_on ? rows[i].rate : 0);
        assert_int_equal(compression_choose(&t.link, t.now_ms), rows[i].level);
    }
}

static void choose_compresses_a_slow_link_from_its_first_byte(void **state)
{
    const struct compression_facts queue = {.backlog = 40000};
    struct trial t = {.now_ms = START_MS};

    (void)state;
    assert_int_equal(send_for(&t, 2000, HOME, queue), 2 * HOME);
}

static void choose_ignores_one_stall_of_a_fast_link(void **state)
{
    const struct compression_facts queue = {.backlog = 4 * MB};
    struct trial t = {.now_ms = START_MS};

    (void)state;
    assert_in_range(send_for(&t, 300, 200 * MB, queue), COMPRESSION_CREDIT,
                    COMPRESSION_CREDIT + BLOCK);
    assert_int_equal(send_for(&t, STEP_MS, MB, queue), 0);
    assert_int_equal(send_for(&t, 300, 200 * MB, queue), 0);
}

static void choose_stops_and_resumes_with_the_queue(void **state)
{
    const struct compression_facts queue = {.backlog = 40000}, clear = {0};
    struct trial t = {.now_ms = START_MS};

    (void)state;
    (void)send_for(&t, 1000, HOME, queue);
    assert_in_range(send_for(&t, 5000, HOME, clear), HOME / 4, HOME);
    assert_in_range(send_for(&t, 1000, HOME, queue), HOME * 3 / 4, HOME - 1);
    (void)send_for(&t, 1000, HOME, clear);
    assert_int_equal(compression_choose(&t.link, t.now_ms), COMPRESSION_OFF);
    assert_int_equal(
        compression_choose(&t.link, t.now_ms + COMPRESSION_REST_MS),
        COMPRESSION_FAST);
}

/* Returns how many of the blocks were tried. */
static unsigned offer(struct compression_history *h, unsigned count,
                      size_t length, bool shrinks)
{
    unsigned tried = 0;

    for (unsigned i = 0; i < count; i++) {
        if (compression_should_try(h, length)) {
            compression_note_result(h, length, shrinks);
            tried++;
        }
    }
    return tried;
}

static void should_try_backs_off_and_comes_back(void **state)
{
    struct compression_history h = {0};

    (void)state;
    assert_int_equal(offer(&h, 100, BLOCK, true), 100);
    assert_in_range(offer(&h, 10000, BLOCK, false), 250, 350);
    assert_in_range(offer(&h, 100, BLOCK, true), 100 - COMPRESSION_SKIP_MAX,
                    100);
    assert_int_equal(offer(&h, 3, BLOCK, false), 3);
    assert_int_equal(offer(&h, 100, BLOCK, true), 100);
}

static void should_try_learns_nothing_from_short_blocks(void **state)
{
    struct compression_history h = {0};

    (void)state;
    assert_int_equal(offer(&h, 100, 1000, false), 0);
    assert_int_equal(offer(&h, 100, 1500, false), 100);
    assert_int_equal(offer(&h, 100, BLOCK, true), 100);
}

static void file_bytes_follow_the_recent_ratio(void **state)
{
    struct compression_history h = {0};

    (void)state;
    assert_int_equal(compression_file_bytes(&h, 5000), 5000);
    for (int i = 0; i < 200; i++) {
        compression_note_sent(&h, BLOCK - 1, BLOCK - 1);
    }
    assert_int_equal(compression_file_bytes(&h, 5000), 5000);
    for (int i = 0; i < 200; i++) {
        compression_note_sent(&h, BLOCK, BLOCK / 4);
    }
    assert_in_range(compression_file_bytes(&h, 5000), 19500, 20000);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(choose_follows_the_bottleneck),
        cmocka_unit_test(choose_compresses_a_slow_link_from_its_first_byte),
        cmocka_unit_test(choose_ignores_one_stall_of_a_fast_link),
        cmocka_unit_test(choose_stops_and_resumes_with_the_queue),
        cmocka_unit_test(should_try_backs_off_and_comes_back),
        cmocka_unit_test(should_try_learns_nothing_from_short_blocks),
        cmocka_unit_test(file_bytes_follow_the_recent_ratio),
    };

    return cmocka_run_group_tests_name("engine/compression", tests, NULL, NULL);
}
