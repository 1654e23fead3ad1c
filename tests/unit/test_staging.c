/* SPDX-License-Identifier: MIT */
/* Names and locks of stagings, and the marks of finished downloads. */
#include "config.h"

#include <fcntl.h>
#include <limits.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/wait.h>
#include <sys/xattr.h>
#include <unistd.h>

#include <cmocka.h>

#include "../lib/sample.h"
#include "engine/local/disk/xattr_tag.h"
#include "engine/local/disk/staging.h"
#include "util/hex.h"

static char *home;
static int dir;

static int set_up(void **unused)
{
    (void)unused;
    home = sample_directory();
    sample_write(home, "file", 1);
    dir = open(home, O_RDONLY | O_DIRECTORY);
    return dir < 0;
}

static int tear_down(void **unused)
{
    (void)unused;
    close(dir);
    sample_remove(home);
    return 0;
}

/* Unfinished downloads are found by it, so it never changes. */
static void staging_name_depends_on_the_item(void **unused)
{
    char *names[] = {staging_name("mine", "club", "ann", "song"),
                     staging_name("mine", "club", "ann", "tune"),
                     staging_name("mine", "band", "ann", "song"),
                     staging_plain_name("mine")};

    (void)unused;
    assert_string_equal(names[0], "mine.d45d55f5.part");
    assert_string_not_equal(names[0], names[1]);
    assert_string_not_equal(names[0], names[2]);
    assert_string_equal(names[3], "mine.part");
    for (size_t i = 0; i < 4; i++) {
        assert_int_equal(staging_is_name(names[i]), i < 3);
        free(names[i]);
    }
}

static void staging_name_of_long_names(void **unused)
{
    char name[NAME_MAX + 1] = "";

    (void)unused;
    for (size_t length = 1; length <= NAME_MAX; length++) {
        char *one, *other;

        memset(name, 'a', length);
        one = staging_name(name, "club", "ann", "song");
        name[length - 1] = 'b';
        other = staging_name(name, "club", "ann", "song");
        assert_true(strlen(one) <= NAME_MAX && staging_is_name(one));
        assert_string_not_equal(one, other);
        free(one);
        free(other);
    }
}

static void staging_is_name_of_lookalikes(void **unused)
{
    static const char *const names[] = {"",
                                        ".3fa9c1d2.part",
                                        "a.3fa9c1d.part",
                                        "a.3fa9c1d2e.part",
                                        "a.3FA9C1D2.part",
                                        "a-3fa9c1d2.part",
                                        "a.3fa9c1d2.part2"};

    (void)unused;
    for (size_t i = 0; i < sizeof names / sizeof *names; i++) {
        assert_false(staging_is_name(names[i]));
    }
}

static bool is_free_for_others(void)
{
    const pid_t child = fork();
    int status;

    if (child == 0) {
        _exit(flock(openat(dir, "file", O_RDONLY), LOCK_EX | LOCK_NB) != 0);
    }
    assert_int_equal(waitpid(child, &status, 0), child);
    return status == 0;
}

static struct staging_lock *lock_file(void)
{
    return staging_lock(openat(dir, "file", O_RDONLY), false);
}

static void staging_lock_lasts_until_the_last_unlock(void **unused)
{
    struct staging_lock *first = lock_file(), *second = lock_file();

    (void)unused;
    assert_true(first != NULL && second != NULL);
    staging_unlock(first);
    assert_false(is_free_for_others());
    staging_unlock(second);
    staging_unlock(NULL);
    assert_true(is_free_for_others());
}

static void staging_lock_of_another_process(void **unused)
{
    struct staging_lock *l;
    int locked[2], ending[2];
    char byte;
    pid_t child;

    (void)unused;
    assert_int_equal(pipe(locked) | pipe(ending), 0);
    child = fork();
    if (child == 0) {
        close(ending[1]);
        _exit(lock_file() == NULL || write(locked[1], "", 1) != 1 ||
              read(ending[0], &byte, 1) != 0);
    }
    close(locked[1]);
    assert_int_equal(read(locked[0], &byte, 1), 1);
    l = lock_file();
    close(ending[1]);
    assert_int_equal(waitpid(child, NULL, 0), child);
    assert_null(l);
    assert_non_null(l = lock_file());
    staging_unlock(l);
    close(locked[0]);
    close(ending[0]);
}

static void mark_read_what_was_written(void **unused)
{
    struct xattr_tag m, found;

    (void)unused;
    if (!xattr_tag_is_possible(dir, "file")) {
        print_message("skipped: the disk has no extended attributes\n");
        skip();
    }
    memset(&m, 7, sizeof m);
    found = m;
    assert_false(xattr_tag_read(dir, "file", &found));
    assert_memory_equal(&found, &(struct xattr_tag){0}, sizeof found);
    xattr_tag_item("club", "ann", "song", m.item);
    xattr_tag_item("club", "bob", "song", found.item);
    assert_memory_not_equal(m.item, found.item, XATTR_TAG_ITEM);
    xattr_tag_write(dir, "file", &m);
    assert_true(xattr_tag_read(dir, "file", &found));
    assert_memory_equal(&found, &m, sizeof m);
    assert_int_equal(symlinkat("file", dir, "link"), 0);
    assert_false(xattr_tag_read(dir, "link", &found));
    assert_false(xattr_tag_read(dir, "missing", &found));
}

static bool read_raw(const void *value, size_t size, struct xattr_tag *out)
{
    const int fd = openat(dir, "file", O_RDONLY);

    assert_int_equal(fsetxattr(fd, "user.p2ptui.item", value, size, 0), 0);
    close(fd);
    return xattr_tag_read(dir, "file", out);
}

static void mark_read_of_older_releases(void **unused)
{
    struct xattr_tag old = {0}, found;
    char hex[2 * XATTR_TAG_VERSION + 1];

    (void)unused;
    if (!xattr_tag_is_possible(dir, "file")) {
        print_message("skipped: the disk has no extended attributes\n");
        skip();
    }
    memset(old.version, 0xa7, XATTR_TAG_VERSION);
    hex_encode(old.version, XATTR_TAG_VERSION, hex);
    assert_true(read_raw(hex, sizeof hex - 1, &found)); /* 0.1 */
    assert_memory_equal(&found, &old, sizeof old);
    assert_true(read_raw(old.version, XATTR_TAG_VERSION, &found)); /* 0.2 */
    assert_memory_equal(&found, &old, sizeof old);
    /* With one byte more it was unfinished, which is no version. */
    assert_false(read_raw(&old, XATTR_TAG_VERSION + 1, &found));
    assert_false(read_raw(hex, sizeof hex, &found));
    hex[sizeof hex - 2] = 'x';
    assert_false(read_raw(hex, sizeof hex - 1, &found));
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(staging_name_depends_on_the_item),
        TEST(staging_name_of_long_names),
        TEST(staging_is_name_of_lookalikes),
        TEST(staging_lock_lasts_until_the_last_unlock),
        TEST(staging_lock_of_another_process),
        TEST(mark_read_what_was_written),
        TEST(mark_read_of_older_releases),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
