/* SPDX-License-Identifier: MIT */
#include "config.h"

#include <fcntl.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include <cmocka.h>

#include "../lib/sample.h"
#include "engine/local/disk/beneath.h"
#include "engine/local/disk/copywatch.h"
#include "engine/local/disk/guard.h"
#include "engine/local/scan/unchanged.h"
#include "engine/local/store/item.h"
#include "util/bitfield.h"
#include "util/map.h"
#include "util/mem.h"
#include "wire/manifest.h"

enum { FILES = 200, SOME = FILES / 8 };

static char *home;
static struct item_record *record;
static unsigned examined;
static const char *edited_meanwhile; /* right after it was examined */

static void append(const char *path)
{
    const int fd = open(path, O_WRONLY | O_APPEND | O_CLOEXEC);

    assert_int_equal(write(fd, "x", 1), 1);
    close(fd);
}

// NOLINTBEGIN(*-reserved-identifier,cert-dcl*): the linker wants the names
__typeof__(beneath_stat_next) __real_beneath_stat_next,
    __wrap_beneath_stat_next;

int __wrap_beneath_stat_next(struct beneath_cache *c, int dir, const char *path,
                             struct stat *status)
{
    const int rv = __real_beneath_stat_next(c, dir, path, status);

    examined++;
    if (edited_meanwhile != NULL && strstr(edited_meanwhile, path) != NULL) {
        append(edited_meanwhile);
        map_free(copywatch_take_changes(), NULL); /* as another thread does */
    }
    return rv;
}
// NOLINTEND(*-reserved-identifier,cert-dcl*)

/* How many files it vouches for. */
static uint32_t look(void)
{
    struct bitfield *exact = bitfield_new(FILES);
    uint32_t count;

    examined = 0;
    (void)unchanged_find(record, exact);
    count = bitfield_count(exact);
    bitfield_free(exact);
    return count;
}

static bool is_named(const char *below)
{
    struct map *changes = copywatch_take_changes();
    char *path = mem_join(home, below);
    bool is;

    assert_non_null(changes);
    is = map_get_text(changes, path) != NULL;
    map_free(changes, NULL);
    free(path);
    return is;
}

static int set_up(void **state)
{
    static char paths[FILES][sizeof "a/b/000"];
    struct sample_file files[FILES];
    struct stat status;
    char *top;

    (void)state;
    home = sample_directory();
    top = mem_join(home, "in/top");
    record = mem_calloc(1, sizeof *record);
    record->directory = mem_join(home, "in");
    record->file_name = mem_strdup("top");
    record->stamps = mem_calloc(FILES, sizeof *record->stamps);
    for (unsigned i = 0; i < FILES; i++) {
        (void)snprintf(paths[i], sizeof paths[i], "a/%c/%03u",
                       i < FILES / 2 ? 'b' : 'c', i);
        files[i] = (struct sample_file){paths[i], 5};
        sample_write(top, paths[i], 5);
    }
    assert_int_equal(chdir(top), 0);
    for (unsigned i = 0; i < FILES; i++) {
        assert_int_equal(stat(paths[i], &status), 0);
        storage_make_stamp(&status, &record->stamps[i]);
    }
    assert_int_equal(chdir(home), 0);
    record->manifest = sample_manifest("top", true, 65536, files, FILES);
    edited_meanwhile = NULL;
    map_free(copywatch_take_changes(), NULL);
    free(top);
    return 0;
}

static int tear_down(void **state)
{
    (void)state;
    copywatch_reset();
    item_record_free(record);
    assert_int_equal(chdir("/"), 0);
    sample_remove(home);
    return 0;
}

static void begin(void)
{
    if (!guard_works(home)) {
        print_message("skipped: the disk keeps no exact file times\n");
        skip();
    }
    assert_int_equal(look(), FILES);
    assert_int_equal(examined, FILES);
}

static void unchanged_find_examines_only_what_events_name(void **state)
{
    (void)state;
    begin();
    assert_int_equal(chmod("in/top", 0750), 0);
    assert_true(is_named("in/top"));
    assert_int_equal(look(), FILES);
    assert_int_equal(examined, 0);
    assert_false(is_named("in/top"));
    append("in/top/a/b/007");
    assert_int_equal(unlink("in/top/a/c/150"), 0);
    for (unsigned i = 0; i < 2; i++) {
        assert_int_equal(look(), FILES - 2);
        assert_in_range(examined, 2, SOME);
    }
    assert_true(is_named("in/top"));
    assert_false(unchanged_find(record, NULL));
}

static void unchanged_find_doubts_other_stamps(void **state)
{
    (void)state;
    begin();
    record->stamps[3].ctime_ns = 0;
    assert_int_equal(look(), FILES - 1);
    assert_true(unchanged_find(record, NULL));
    record->stamps[3].mtime_ns++;
    assert_false(unchanged_find(record, NULL));
}

static void unchanged_find_notices_an_edit_during_the_look(void **state)
{
    (void)state;
    edited_meanwhile = "in/top/a/b/007";
    begin();
    edited_meanwhile = NULL;
    assert_int_equal(look(), FILES - 1);
}

static void unchanged_find_notices_moved_directories(void **state)
{
    (void)state;
    begin();
    assert_int_equal(rename("in/top/a/b", "b"), 0);
    assert_int_equal(look(), FILES / 2);
    assert_int_equal(rename("b", "in/top/a/b"), 0);
    assert_int_equal(look(), FILES);
    assert_int_equal(rename("in/top/a", "a"), 0);
    assert_int_equal(look(), 0);
    assert_int_equal(rename("a", "in/top/a"), 0);
    assert_int_equal(look(), FILES);
    assert_int_equal(rename("in", "out"), 0);
    sample_write(home, "in/top/other", 1);
    assert_int_equal(look(), 0);
}

static void copywatch_take_changes_notices_a_renamed_parent(void **state)
{
    (void)state;
    begin();
    assert_int_equal(rename("in", "out"), 0);
    assert_true(is_named("in/top"));
}

static void unchanged_find_never_vouches_for_a_hard_link(void **state)
{
    struct stat status;

    (void)state;
    begin();
    assert_int_equal(link("in/top/a/b/000", "twin"), 0);
    assert_int_equal(stat("twin", &status), 0);
    storage_make_stamp(&status, &record->stamps[0]);
    copywatch_distrust();
    assert_int_equal(look(), FILES - 1);
    assert_int_equal(examined, FILES);
    assert_false(unchanged_find(record, NULL));
}

static void copywatch_note_mount_forgets_that_tree(void **state)
{
    char *point = mem_join(home, "in/top/a/b");

    (void)state;
    begin();
    copywatch_note_mount("/elsewhere");
    assert_false(is_named("in/top"));
    copywatch_note_mount(point);
    assert_true(is_named("in/top"));
    begin();
    free(point);
}

static void unchanged_find_examines_all_after_an_overflow(void **state)
{
    FILE *f = fopen("/proc/sys/fs/inotify/max_queued_events", "re");
    char line[32];

    (void)state;
    assert_non_null(f);
    assert_non_null(fgets(line, sizeof line, f));
    (void)fclose(f);
    begin();
    sample_write(home, "in/top/0", 1);
    sample_write(home, "in/top/1", 1);
    for (unsigned long i = strtoul(line, NULL, 10); i > 0; i--) {
        assert_int_equal(chmod(i % 2 ? "in/top/1" : "in/top/0", 0600), 0);
    }
    append("in/top/a/b/007");
    assert_int_equal(look(), FILES - 1);
    assert_null(copywatch_take_changes());
}

static void copywatch_add_flat_shares_a_directory_with_a_folder(void **state)
{
    char *directory = mem_join(home, "in/top/a/b");

    (void)state;
    begin();
    assert_true(copywatch_add_flat(directory));
    append("in/top/a/b/007");
    assert_int_equal(look(), FILES - 1);
    assert_true(is_named("in/top/a/b/007"));
    assert_int_equal(rename("in/top/a/c", "c"), 0); /* ends the folder's */
    assert_false(is_named("in/top/a/b/008"));
    append("in/top/a/b/008");
    assert_true(is_named("in/top/a/b/008"));
    free(directory);
}

static void copywatch_yield_lasts_until_the_reset(void **state)
{
    (void)state;
    begin();
    assert_true(copywatch_yield());
    assert_null(copywatch_take_changes());
    assert_int_equal(look(), 0);
    assert_false(copywatch_yield());
    copywatch_reset();
    begin();
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(unchanged_find_examines_only_what_events_name),
        TEST(unchanged_find_doubts_other_stamps),
        TEST(unchanged_find_notices_an_edit_during_the_look),
        TEST(unchanged_find_notices_moved_directories),
        TEST(copywatch_take_changes_notices_a_renamed_parent),
        TEST(unchanged_find_never_vouches_for_a_hard_link),
        TEST(copywatch_note_mount_forgets_that_tree),
        TEST(unchanged_find_examines_all_after_an_overflow),
        TEST(copywatch_add_flat_shares_a_directory_with_a_folder),
        TEST(copywatch_yield_lasts_until_the_reset),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
