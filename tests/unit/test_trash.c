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
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "../lib/sample.h"
#include "engine/local/index/bitrot.h"
#include "engine/local/index/kept.h"
#include "engine/local/index/masschange_store.h"
#include "engine/local/index/profiledb.h"
#include "engine/local/store/item_base.h"
#include "engine/local/store/itemrecord.h"
#include "engine/local/store/leaves.h"
#include "engine/local/store/storage_stamp.h"
#include "engine/local/trash/trash.h"
#include "msgq/rows.h"
#include "util/clock.h"
#include "util/err.h"
#include "util/mem.h"
#include "wire/manifest.h"

enum { NOON = 1700049600, DAY = 24 * 60 /* minutes */, LARGE = (1 << 20) + 1 };
enum content { REPLACED, REMOVED, SMALL, EDITED, DECAYED };

static char *home;
static struct profiledb *db;
static int64_t newest_until;
static char name[] = "log";
static struct manifest_file file; /* the newest content that was trashed */
static struct manifest manifest = {.name = name, .files = &file};
static struct item_record record;
static char *newest_place;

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

/* An update moves a content of the file "log" to the trash. An EDITED or
 * DECAYED one differs from its published root. */
static void update(int minute, enum content content)
{
    const bool differs = content == EDITED || content == DECAYED;
    struct trash_arrivals *arrivals;
    struct storage_stamp stamp;
    struct stat status;
    uint8_t root[32];
    char *place;
    int fd;

    set_minute(minute);
    assert_int_equal(trash_make(db, &record, &place, NULL), 0);
    free(newest_place);
    newest_place = mem_join(place, name);
    fd = open(newest_place, O_RDWR | O_CREAT | O_CLOEXEC, 0600);
    file.size = content == SMALL ? LARGE - 1 : LARGE;
    assert_int_equal(write(fd, &minute, sizeof minute), sizeof minute);
    assert_int_equal(ftruncate(fd, (off_t)file.size), 0);
    assert_true(leaves_hash_file(fd, file.size, root));
    memcpy(file.root, root, sizeof root);
    file.root[0] ^= differs;
    if (content == DECAYED) {
        bitrot_note_root(db, file.root, root);
    }
    assert_int_equal(fstat(fd, &status), 0);
    storage_make_stamp(&status, &stamp);
    arrivals = trash_arrivals_new(db, &record, place, 0);
    trash_arrivals_add(
        arrivals, &(struct trash_arrival){.path = name,
                                          .size = file.size,
                                          .root = file.root,
                                          .stamp = differs ? NULL : &stamp,
                                          .is_replaced = content != REMOVED});
    trash_arrivals_save(arrivals);
    trash_seal(db, place);
    trash_settle(db, place);
    close(fd);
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

static void start_twice(int minute)
{
    start(minute);
    start(minute);
}

/* Every cause but --all. */
static void try_to_delete(int minute)
{
    struct rows spared;

    trash_set_days(0, true);
    trash_set_yielding(true);
    start_twice(minute);
    trash_make_room(db, NULL, home, UINT64_MAX);
    trash_empty(db, &(struct trash_emptying){.path = "", .spared = &spared});
    rows_close(&spared);
    trash_set_days(30, false);
    trash_set_yielding(false);
}

/* The newest content belongs to the last good version. */
static void open_alarm(void)
{
    manifest.file_count = 1;
    masschange_store_save_roots(db, &record.listing, &manifest);
    assert_true(masschange_store_save(
        db, &(struct masschange_row){.item = record.listing, .is_open = true},
        false));
}

static void delete_needs_a_published_revision(void **state)
{
    (void)state;
    update(0, SMALL);
    update(20, EDITED);
    update(40, DECAYED);
    record.is_original = true;
    update(60, DECAYED);
    try_to_delete(400 * DAY);
    assert_string_equal(minutes(), "20 60");
}

static void delete_finds_an_edit_that_keeps_size_and_date(void **state)
{
    struct stat before, after;
    int fd;

    (void)state;
    update(0, SMALL);
    fd = open(newest_place, O_WRONLY | O_CLOEXEC);
    assert_int_equal(fstat(fd, &before), 0);
    do { /* until the clock of the file system has ticked */
        assert_int_equal(pwrite(fd, "edit", 4, 100), 4);
        assert_int_equal(
            futimens(fd, (struct timespec[]){before.st_atim, before.st_mtim}),
            0);
        assert_int_equal(fstat(fd, &after), 0);
    } while (memcmp(&before.st_ctim, &after.st_ctim, sizeof after.st_ctim) ==
             0);
    close(fd);
    try_to_delete(400 * DAY);
    assert_string_equal(minutes(), "0");
}

static void alarm_holds_until_a_period_after_its_answer(void **state)
{
    (void)state;
    update(0, SMALL);
    update(20, SMALL);
    open_alarm();
    try_to_delete(400 * DAY);
    assert_string_equal(minutes(), "20");
    masschange_store_answer(db, &record.listing);
    start_twice(429 * DAY);
    assert_string_equal(minutes(), "20");
    start_twice(430 * DAY);
    assert_string_equal(minutes(), "");
}

static void alarm_holds_an_interim_revision(void **state)
{
    (void)state;
    burst(0, 10, REPLACED);
    open_alarm();
    burst(15, 25, REPLACED);
    assert_string_equal(minutes(), "0 5 10 25");
}

static void keep_holds_until_a_period_after_its_end(void **state)
{
    uint8_t copy[ITEM_COPY_KEY];

    (void)state;
    item_copy_key(&record, copy);
    kept_set_choice(db, copy, KEEP_ON);
    update(0, SMALL);
    try_to_delete(400 * DAY);
    kept_set_choice(db, copy, KEEP_OFF);
    start_twice(429 * DAY);
    assert_string_equal(minutes(), "0");
    start_twice(430 * DAY);
    assert_string_equal(minutes(), "");
}

static int set_up(void **state)
{
    (void)state;
    home = sample_directory();
    record = (struct item_record){.manifest = &manifest,
                                  .group = name,
                                  .name = name,
                                  .directory = home,
                                  .file_name = name,
                                  .listing.name = "log"};
    assert_int_equal(profiledb_open(home, &db, NULL), 0);
    trash_set_days(30, false);
    start(0);
    return 0;
}

static int tear_down(void **state)
{
    (void)state;
    mem_set_string(&newest_place, NULL);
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
        TEST(delete_needs_a_published_revision),
        TEST(delete_finds_an_edit_that_keeps_size_and_date),
        TEST(alarm_holds_until_a_period_after_its_answer),
        TEST(alarm_holds_an_interim_revision),
        TEST(keep_holds_until_a_period_after_its_end),
        TEST(expire_needs_two_starts),
        TEST(expire_after_a_clock_that_was_behind),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
