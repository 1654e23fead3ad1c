/* SPDX-License-Identifier: MIT */
#include "config.h"

#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>

#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "../lib/sample.h"
#include "engine/local/disk/extras.h"
#include "engine/local/disk/mounts.h"
#include "engine/local/store/hasher.h"
#include "util/err.h"
#include "util/mem.h"
#include "wire/manifest.h"

struct fixture {
    char *directory;
    int dir;
    struct manifest *m;
};

static const struct manifest_source_file files[] = {
    {.path = "a/b/run"},
    {.path = "a/b/same", .link = "a/b/run"},
    {.path = "a/b/up", .link = "a"},
    {.path = "a/b/over", .link = "c/d"},
    {.path = "a/b/round", .link = "a/b/round"},
    {.path = "a/here", .link = "a"},
    {.path = "abc", .link = "a/b"},
    {.path = "c/d", .is_directory = true},
    {.path = "c/link", .link = "a/b/up/here"},
};

/* What each of them says, in the order of the manifest. */
static const struct {
    const char *path, *text;
} expected[] = {
    {"a/b/over", "../../c/d"},
    {"a/b/round", "round"},
    {"a/b/same", "run"},
    {"a/b/up", ".."},
    {"a/here", "."},
    {"abc", "a/b"},
    {"c/d", NULL},
    {"c/link", "../a/b/up/here"},
};
enum { EXPECTED = sizeof expected / sizeof expected[0] };

static int set_up(void **state)
{
    static struct fixture f;
    struct manifest_source source = {.name = "item",
                                     .is_directory = true,
                                     .piece_length = 16384,
                                     .files = mem_dup(files, sizeof files),
                                     .file_count = EXPECTED + 1};
    struct err e;

    f.directory = sample_directory();
    f.dir = open(f.directory, O_PATH | O_DIRECTORY | O_CLOEXEC);
    assert_int_equal(manifest_build(&source, &engine_hasher, &f.m, &e), 0);
    free(source.files);
    assert_int_equal(mkdirat(f.dir, "top", 0700), 0);
    *state = &f;
    return 0;
}

static int tear_down(void **state)
{
    struct fixture *f = *state;

    close(f->dir);
    manifest_free(f->m);
    sample_remove(f->directory);
    return 0;
}

static void check_all(const struct fixture *f)
{
    char text[200];

    for (size_t i = 0; i < EXPECTED; i++) {
        char *path = mem_printf("%s/top/%s", f->directory, expected[i].path);
        ssize_t length = readlink(path, text, sizeof text - 1);
        struct stat status;

        assert_string_equal(f->m->extras[i].path, expected[i].path);
        if (expected[i].text == NULL) {
            assert_int_equal(lstat(path, &status), 0);
            assert_true(S_ISDIR(status.st_mode));
        } else {
            assert_true(length > 0);
            text[length] = '\0';
            assert_string_equal(text, expected[i].text);
        }
        free(path);
    }
}

/* Links are relative, also after a half-finished run. */
static void extras_make_twice(void **state)
{
    struct fixture *f = *state;

    assert_int_equal(extras_make(f->m, NULL, NULL, f->dir, "top"), 0);
    check_all(f);
    assert_int_equal(extras_make(f->m, NULL, NULL, f->dir, "top"), 0);
    check_all(f);
}

/* A link that somebody else put where a directory belongs is not followed. */
static void extras_make_link_in_the_way(void **state)
{
    struct fixture *f = *state;

    assert_int_equal(mkdirat(f->dir, "outside", 0700), 0);
    assert_int_equal(symlinkat("../outside", f->dir, "top/c"), 0);
    assert_int_equal(extras_make(f->m, NULL, NULL, f->dir, "top"), -1);
    assert_int_equal(unlinkat(f->dir, "outside", AT_REMOVEDIR), 0);
}

/* All is deleted but what others put there. */
static void extras_delete_keeps_foreign_files(void **state)
{
    struct fixture *f = *state;
    struct stat status;

    assert_int_equal(extras_make(f->m, NULL, NULL, f->dir, "top"), 0);
    assert_int_equal(unlinkat(f->dir, "top/abc", 0), 0);
    sample_write(f->directory, "top/abc", 1);
    sample_write(f->directory, "top/c/d/mine", 1);
    extras_delete(f->m, NULL, NULL, f->dir, "top");
    assert_int_equal(fstatat(f->dir, "top/c/d/mine", &status, 0), 0);
    assert_int_equal(unlinkat(f->dir, "top/c/d/mine", 0), 0);
    assert_int_equal(unlinkat(f->dir, "top/abc", 0), 0);
    extras_delete(f->m, NULL, NULL, f->dir, "top");
    assert_int_equal(faccessat(f->dir, "top", F_OK, 0), -1);
}

/* Who may read may run it, and no other bit appears. */
static void extras_allow_run_modes(void **state)
{
    static const struct {
        mode_t before, after;
    } cases[] = {{0600, 0700}, {0644, 0755}, {0640, 0750}, {04644, 0755}};
    struct fixture *f = *state;
    struct stat status;

    sample_write(f->directory, "program", 1);
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        assert_int_equal(fchmodat(f->dir, "program", cases[i].before, 0), 0);
        extras_allow_run(f->dir, "program");
        assert_int_equal(fstatat(f->dir, "program", &status, 0), 0);
        assert_int_equal(status.st_mode & 07777, cases[i].after);
    }
    extras_allow_run(f->dir, "missing");
}

/* Of one XFS disk: as release 0.2 stored it, and under two device numbers. */
static void mounts_compare_earlier_identity(void **state)
{
    const uint64_t stored = 0x78903a584eed7be2, first = 0xc65cfb074eed7be0,
                   second = 0xc65cfb074ef90884;

    (void)state;
    assert_int_equal(mounts_compare(stored, first), MOUNTS_SAME);
    assert_int_equal(mounts_compare(first, second), MOUNTS_SAME);
    assert_int_equal(mounts_compare(stored, second), MOUNTS_OTHER);
    assert_int_equal(mounts_compare(first, first ^ UINT64_C(1) << 40),
                     MOUNTS_OTHER);
    assert_int_equal(mounts_compare(first, 0), MOUNTS_OTHER);
    assert_int_equal(mounts_compare(0, first), MOUNTS_OTHER);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

/* Release 0.2 stored `plain` for a watch or a served directory, 0 for a rule,
 * and 1 for a FAT disk. */
static void mounts_compare_disk_of_the_profile(void **state)
{
    const int dir = open("/proc", O_PATH | O_CLOEXEC);
    const uint64_t plain = mounts_identity(dir, 0),
                   own = mounts_identity(dir, mounts_id(dir, "")),
                   reboot = UINT64_C(1) << 40;

    (void)state;
    close(dir);
    assert_int_equal(mounts_compare(plain, own), MOUNTS_SAME);
    assert_int_equal(mounts_compare(own, plain), MOUNTS_SAME);
    assert_int_equal(mounts_compare(own, own ^ reboot), MOUNTS_ASSUMED);
    assert_int_equal(mounts_compare(own, plain ^ reboot), MOUNTS_OTHER);
    assert_int_equal(mounts_compare(plain ^ reboot, own), MOUNTS_OTHER);
    assert_int_equal(mounts_compare(0, own), MOUNTS_ASSUMED);
    assert_int_equal(mounts_compare(0, 1), MOUNTS_OTHER);
    assert_int_equal(mounts_compare(1, 1), MOUNTS_ASSUMED);
    assert_int_equal(mounts_compare(1, own), MOUNTS_OTHER);
    assert_int_equal(mounts_compare(own, 1), MOUNTS_OTHER);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(extras_make_twice),
        TEST(extras_make_link_in_the_way),
        TEST(extras_delete_keeps_foreign_files),
        TEST(extras_allow_run_modes),
        TEST(mounts_compare_earlier_identity),
        TEST(mounts_compare_disk_of_the_profile),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
