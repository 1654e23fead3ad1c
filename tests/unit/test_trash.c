/* SPDX-License-Identifier: MIT */
#include "config.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#include "../lib/sample.h"
#include "engine/local/index/pack.h"
#include "engine/local/index/profiledb.h"
#include "engine/local/store/itemrecord.h"
#include "engine/local/update/planfile.h"
#include "engine/local/update/trash.h"
#include "msgq/rows.h"
#include "util/buf.h"
#include "util/clock.h"
#include "util/err.h"
#include "util/mem.h"
#include "wire/manifest.h"

enum { NOON = 1700049600, DAY = 24 * 60 /* minutes */, LARGE = (1 << 20) + 1 };
enum content { REPLACED, REMOVED, SMALL, EDITED };

static char *home;
static struct profiledb *db;
static int64_t newest_until;

static void set_minute(int minute)
{
    clock_freeze(clock_now_us(), NOON + (int64_t)minute * 60);
}

static void start(int minute)
{
    set_minute(minute);
    trash_start(db, false);
    trash_expire(db);
}

/* An update moves a content of the file "log" to the trash. */
static void update(int minute, enum content content)
{
    char name[] = "log", *place, *path;
    struct manifest manifest = {.name = name};
    const struct item_record r = {.manifest = &manifest,
                                  .group = name,
                                  .name = name,
                                  .directory = home,
                                  .file_name = name};
    struct plan_step s = {
        .action = content == REMOVED ? PLAN_REMOVE : PLAN_PLACE,
        .old = {.path = name, .size = LARGE - (content == SMALL), .root = {1}},
        .new.root = {1},
        .replaces_any = content == EDITED};
    struct stat status;
    struct buf steps;
    int fd;

    set_minute(minute);
    assert_int_equal(trash_make(db, &r, &place, NULL), 0);
    path = mem_join(place, name);
    fd = open(path, O_WRONLY | O_CREAT | O_CLOEXEC, 0600);
    assert_int_equal(ftruncate(fd, (off_t)s.old.size), 0);
    assert_int_equal(fstat(fd, &status), 0);
    storage_make_stamp(&status, &s.old.stamp);
    buf_init(&steps, PACK_MAX);
    planfile_pack(&steps, &s);
    trash_note_roots(db, &r, place, &steps);
    trash_settle(db, place);
    buf_close(&steps);
    close(fd);
    free(path);
    free(place);
}

static void burst(int first, int last, enum content content)
{
    for (int minute = first; minute <= last; minute += 5) {
        update(minute, content);
    }
}

/* The minutes at which its files came, oldest first. */
static const char *minutes(void)
{
    static char text[1024];
    struct rows rows;
    size_t length = 0;

    trash_list(db, &rows);
    text[1] = '\0';
    for (size_t i = rows.count; i-- > 0;) {
        const struct row_trash *row = rows_at(&rows, i);

        length += (size_t)snprintf(text + length, sizeof text - length, " %d",
                                   (int)((row->time - NOON) / 60));
        newest_until = (row->until - NOON) / 60;
    }
    rows_close(&rows);
    return text + 1;
}

static void thin_keeps_first_hourly_and_last(void **state)
{
    (void)state;
    burst(0, 150, REPLACED);
    assert_string_equal(minutes(), "0 5 65 125 150");
    assert_int_equal(newest_until, 160);
    set_minute(160);
    (void)minutes();
    assert_int_equal(newest_until, 150 + 30 * DAY);
    burst(160, 175, REPLACED);
    assert_string_equal(minutes(), "0 5 65 125 150 160 165 175");
}

static void thin_spares_removed_own_and_small(void **state)
{
    (void)state;
    burst(0, 10, REPLACED);
    update(15, REMOVED);
    burst(20, 25, REPLACED);
    update(30, EDITED);
    update(35, REPLACED);
    burst(100, 115, SMALL);
    assert_string_equal(minutes(), "0 5 15 20 25 30 35 100 105 110 115");
}

static void thin_not_with_chosen_days(void **state)
{
    (void)state;
    trash_set_days(30, true);
    burst(0, 15, REPLACED);
    assert_string_equal(minutes(), "0 5 10 15");
    assert_int_equal(newest_until, 15 + 30 * DAY);
}

static void expire_needs_two_starts(void **state)
{
    (void)state;
    update(0, SMALL);
    start(3650 * DAY);
    start(DAY);
    start(DAY);
    set_minute(3650 * DAY); /* while it runs */
    assert_string_equal(minutes(), "0");
    start(2 * DAY);
    start(31 * DAY);
    assert_string_equal(minutes(), "0");
    start(31 * DAY);
    assert_string_equal(minutes(), "");
}

static void expire_after_a_clock_that_was_behind(void **state)
{
    (void)state;
    update(0, SMALL);
    start(-3650 * DAY);
    start(-3650 * DAY);
    update(-3650 * DAY, SMALL);
    start(DAY);
    start(DAY);
    (void)minutes();
    assert_int_equal(trash_size(db, ""), 2 * (LARGE - 1));
}

static int set_up(void **state)
{
    (void)state;
    home = sample_directory();
    assert_int_equal(profiledb_open(home, &db, NULL), 0);
    trash_set_days(30, false);
    start(0);
    return 0;
}

static int tear_down(void **state)
{
    (void)state;
    clock_thaw();
    profiledb_close(db);
    sample_remove(home);
    return 0;
}

int main(void)
{
#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)
    const struct CMUnitTest tests[] = {
        TEST(thin_keeps_first_hourly_and_last),
        TEST(thin_spares_removed_own_and_small),
        TEST(thin_not_with_chosen_days),
        TEST(expire_needs_two_starts),
        TEST(expire_after_a_clock_that_was_behind),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
