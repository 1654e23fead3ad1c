/* SPDX-License-Identifier: MIT */
#include "config.h"

#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>

#include <string.h>

#include "engine/local/index/pack.h"
#include "engine/sync/follow/follow_clock.h"
#include "util/buf.h"
#include "util/mem.h"

#define HOUR_MS INT64_C(3600000)

static struct follow_clock watch;
static int64_t now_ms;

static void pass_in(enum follow_clock_mode mode, int64_t hours)
{
    follow_clock_advance(&watch, now_ms, mode, 0);
    now_ms += hours * HOUR_MS;
    follow_clock_advance(&watch, now_ms, mode, 0);
}

static void pass(int64_t hours)
{
    pass_in(FOLLOW_CLOCK_RUNNING, hours);
}

/* Each letter is a missing piece. */
static void expect(uint64_t version, const char *letters)
{
    const size_t count = strlen(letters);
    struct follow_piece *pieces = mem_calloc(count + 1, sizeof *pieces);

    for (size_t n = 0; letters[n] != '\0'; n++) {
        pieces[n].id = (uint64_t)letters[n] << 56;
        pieces[n].index = (uint32_t)n;
    }
    follow_clock_expect(&watch, version, pieces, count);
}

static bool receive(int letter)
{
    return follow_clock_receive(&watch, now_ms, (uint64_t)letter << 56);
}

static void assert_hours(int64_t hours)
{
    assert_int_equal(watch.waited_ms, hours * HOUR_MS);
}

static void restart_engine(void)
{
    struct buf value;
    struct unpack u;

    buf_init(&value, PACK_MAX);
    follow_clock_pack(&watch, &value);
    follow_clock_reset(&watch);
    u = (struct unpack){.at = buf_head(&value), .left = buf_length(&value)};
    follow_clock_unpack(&watch, &u);
    assert_false(u.has_failed);
    assert_int_equal(u.left, 0);
    buf_close(&value);
    now_ms += 1000 * HOUR_MS;
}

static int begin_anew(void **state)
{
    (void)state;
    follow_clock_reset(&watch);
    now_ms = 1;
    return 0;
}

static void follow_clock_advance_three_days(void **state)
{
    (void)state;
    assert_false(follow_clock_has_begun(&watch));
    pass(71);
    assert_true(follow_clock_has_begun(&watch));
    assert_false(follow_clock_is_overdue(&watch));
    pass_in(FOLLOW_CLOCK_STOPPED, 100);
    restart_engine();
    pass(0);
    assert_hours(71);
    pass(1);
    assert_true(follow_clock_is_overdue(&watch));
}

static void follow_clock_receive_daily_photo(void **state)
{
    (void)state;
    expect(1, "ax");
    assert_true(receive('a'));
    for (int day = 1; day <= 3; day++) {
        assert_false(follow_clock_is_overdue(&watch));
        expect(1 + (uint64_t)day, (char[]){(char)('a' + day), 'x', '\0'});
        assert_false(receive('a' + day));
        pass(24);
        restart_engine();
    }
    assert_true(follow_clock_is_overdue(&watch));
    assert_true(receive('x'));
    assert_hours(0);
}

/* It always lacks two pieces, and gets the older one every other day. */
static void follow_clock_receive_growing_folder(void **state)
{
    (void)state;
    for (int day = 0; day < 20; day++) {
        expect(1 + (uint64_t)day,
               (char[]){(char)('a' + day), (char)('b' + day), '\0'});
        pass(48);
        assert_false(follow_clock_is_overdue(&watch));
        assert_true(receive('a' + day));
        if (day % 3 == 0) {
            restart_engine();
        }
    }
}

static void follow_clock_receive_same_piece_again(void **state)
{
    (void)state;
    expect(1, "aax");
    assert_true(receive('a'));
    pass(5);
    assert_false(receive('a'));
    expect(1, "aax"); /* the download has failed, and lost its data */
    assert_false(receive('a'));
    assert_false(receive('?'));
    assert_hours(5);
}

static void follow_clock_expect_nightly_dump(void **state)
{
    static const char *const dumps[] = {"ab", "cd", "ef", "gh"};

    (void)state;
    for (uint64_t day = 0; day < 4; day++) {
        expect(1 + day, dumps[day]);
        pass(23);
        (void)receive(dumps[day][0]);
        assert_int_equal(follow_clock_is_overdue(&watch), day == 3);
        pass(1);
        restart_engine();
    }
    assert_hours(73);
}

/* Each photo arrives, but cannot be put into its directory. */
static void follow_clock_expect_nothing_placed(void **state)
{
    (void)state;
    expect(1, "a");
    assert_true(receive('a'));
    pass(48);
    expect(2, "ab");
    assert_false(receive('a'));
    assert_false(receive('b'));
    assert_hours(48);
}

static void follow_clock_expect_after_commands(void **state)
{
    (void)state;
    expect(1, "x");
    pass(80);
    expect(1, "abc"); /* a new selection */
    assert_true(receive('a'));
    pass(30);
    pass_in(FOLLOW_CLOCK_STOPPED, 100);
    expect(2, "de");
    expect(3, "fg");
    pass(1);
    assert_hours(31);
    assert_true(receive('f'));
}

static void follow_clock_expect_first_manifest_late(void **state)
{
    (void)state;
    pass(100);
    expect(7, "ab");
    assert_true(follow_clock_is_overdue(&watch));
    assert_true(receive('b'));
    assert_hours(0);
}

static void follow_clock_advance_moving_queue(void **state)
{
    (void)state;
    for (int day = 0; day < 10; day++) {
        expect(1 + (uint64_t)day,
               (char[]){(char)('a' + day), (char)('A' + day), '\0'});
        pass(8); /* the seeder sleeps */
        pass_in(FOLLOW_CLOCK_QUEUED, 16);
        follow_clock_advance(&watch, now_ms, FOLLOW_CLOCK_QUEUED,
                             now_ms - HOUR_MS);
        assert_hours(1);
    }
    pass_in(FOLLOW_CLOCK_QUEUED, 71);
    assert_true(follow_clock_is_overdue(&watch));
    assert_true(receive('j'));
}

static void follow_clock_advance_brief_queue(void **state)
{
    (void)state;
    for (int day = 0; day < 3; day++) {
        pass_in(FOLLOW_CLOCK_QUEUED, 0);
        now_ms += 60000;
        follow_clock_advance(&watch, now_ms, FOLLOW_CLOCK_QUEUED, now_ms);
        pass(24);
    }
    assert_true(follow_clock_is_overdue(&watch));
}

static void follow_clock_unpack_truncated(void **state)
{
    struct buf value;

    (void)state;
    expect(1, "abc");
    pass(1);
    buf_init(&value, PACK_MAX);
    follow_clock_pack(&watch, &value);
    for (size_t size = 0; size < buf_length(&value); size++) {
        struct unpack u = {.at = buf_head(&value), .left = size};

        follow_clock_reset(&watch);
        follow_clock_unpack(&watch, &u);
        assert_true(u.has_failed);
    }
    buf_close(&value);
}

int main(void)
{
#define TEST(name) cmocka_unit_test_setup_teardown(name, begin_anew, begin_anew)
    const struct CMUnitTest tests[] = {
        TEST(follow_clock_advance_three_days),
        TEST(follow_clock_advance_moving_queue),
        TEST(follow_clock_advance_brief_queue),
        TEST(follow_clock_receive_daily_photo),
        TEST(follow_clock_receive_growing_folder),
        TEST(follow_clock_receive_same_piece_again),
        TEST(follow_clock_expect_nightly_dump),
        TEST(follow_clock_expect_nothing_placed),
        TEST(follow_clock_expect_after_commands),
        TEST(follow_clock_expect_first_manifest_late),
        TEST(follow_clock_unpack_truncated),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
