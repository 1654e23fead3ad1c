/* SPDX-License-Identifier: MIT */
#include "config.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/inotify.h>
#include <sys/stat.h>
#include <unistd.h>

#include "engine/local/index/profiledb.h"
#include "engine/sync/mirror/dirscan.h"
#include "engine/sync/mirror/mirrorlist.h"
#include "engine/sync/mirror/mirrorplan.h"
#include "net/loop.h"
#include "net/readable.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/map.h"
#include "util/mem.h"
#include "wire/manifest.h"

/* ---- A scratch directory ----------------------------------------------- */

static int make_scratch(void **state)
{
    const char *tmp = getenv("TMPDIR");
    char *dir = mem_printf("%s/serve-XXXXXX", tmp != NULL ? tmp : "/tmp");

    *state = dir;
    return mkdtemp(dir) != NULL ? 0 : -1;
}

static int remove_scratch(void **state)
{
    char *command = mem_printf("rm -rf '%s'", (char *)*state);
    int rv = system(command);

    free(command);
    free(*state);
    return rv;
}

static void put(const char *dir, const char *path, const char *content)
{
    char *full = mem_printf("%s/%s", dir, path);
    char *slash = strrchr(full, '/');

    *slash = '\0';
    assert_int_equal(fd_make_dirs(full), 0);
    *slash = '/';
    assert_int_equal(fd_replace_file(full, content, strlen(content), 0644), 0);
    free(full);
}

static void look(const char *dir, int notify, struct dirscan *d)
{
    atomic_bool cancel = false;
    struct err e = {0};
    const struct dirscan_request r = {
        .top = dir, .notify = notify, .cancel = &cancel};

    assert_int_equal(dirscan_run(&r, d, &e), 0);
}

/* ---- dirscan ----------------------------------------------------------- */

static void dirscan_run_lists_files_in_order(void **state)
{
    static const char *const expected[] = {"a-b", "a/x", "a/y/z", "b"};
    struct dirscan d;

    put(*state, "b", "2");
    put(*state, "a/y/z", "345");
    put(*state, "a/x", "");
    put(*state, "a-b", "1");
    look(*state, -1, &d);
    assert_int_equal(d.file_count, 4);
    for (size_t i = 0; i < d.file_count; i++) {
        assert_string_equal(d.files[i].path, expected[i]);
    }
    assert_int_equal(d.files[2].stamp.size, 3);
    assert_true(d.files[2].stamp.inode != 0);
    assert_false(d.is_partial);
    dirscan_close(&d);
}

/* Links, pipes, hidden and temporary names, and what is below them. */
static void dirscan_run_passes_over(void **state)
{
    char *link = mem_printf("%s/link", (char *)*state);
    char *up = mem_printf("%s/up", (char *)*state);
    char *pipe = mem_printf("%s/pipe", (char *)*state);
    struct dirscan d;

    put(*state, ".git/config", "x");
    put(*state, ".profile", "x");
    put(*state, "half.part", "x");
    put(*state, "draft~", "x");
    put(*state, "load.crdownload", "x");
    put(*state, "good", "x");
    assert_int_equal(symlink("/etc/passwd", link), 0);
    assert_int_equal(symlink("..", up), 0);
    assert_int_equal(mkfifo(pipe, 0600), 0);
    look(*state, -1, &d);
    assert_int_equal(d.file_count, 1);
    assert_string_equal(d.files[0].path, "good");
    dirscan_close(&d);
    free(link);
    free(up);
    free(pipe);
}

static void dirscan_run_missing_top(void **state)
{
    atomic_bool cancel = false;
    char *gone = mem_printf("%s/gone", (char *)*state);
    struct dirscan d;
    struct err e = {0};
    const struct dirscan_request r = {
        .top = gone, .notify = -1, .cancel = &cancel};

    assert_int_equal(dirscan_run(&r, &d, &e), P2P_ENOENT);
    assert_non_null(strstr(e.text, gone));
    free(gone);
}

static void on_readable(void *arg)
{
    loop_stop(arg);
}

/* A directory that is watched tells of a file in it, by way of the loop. */
static void dirscan_run_watches(void **state)
{
    struct loop *l = loop_new();
    int notify = inotify_init1(IN_NONBLOCK | IN_CLOEXEC);
    struct readable *r;
    char buffer[4096] __attribute__((aligned(8)));
    const struct inotify_event *e = (const void *)buffer;
    struct dirscan d;

    put(*state, "deep/er/file", "x");
    look(*state, notify, &d);
    assert_int_equal(d.dir_count, 3);
    assert_string_equal(d.dirs[0].path, "");
    assert_string_equal(d.dirs[2].path, "deep/er");
    assert_int_equal(readable_new(l, notify, on_readable, l, &r), 0);
    readable_set(r, false);
    readable_set(r, true);
    put(*state, "deep/er/new", "x");
    loop_run(l, "test");
    assert_true(read(notify, buffer, sizeof buffer) > 0);
    assert_int_equal(e->wd, d.dirs[2].watch);
    readable_free(r);
    close(notify);
    dirscan_close(&d);
    loop_free(l);
}

/* What was refused is looked at again when its content or its permissions
 * change, and forgotten when it is gone. */
static void dirscan_find_and_compare(void **state)
{
    char *b = mem_printf("%s/b", (char *)*state);
    struct dirscan was, now;

    look(*state, -1, &was);
    assert_null(dirscan_find(&was, "b"));
    dirscan_close(&was);
    put(*state, "b", "1");
    put(*state, "a/x", "2");
    look(*state, -1, &was);
    look(*state, -1, &now);
    assert_ptr_equal(dirscan_find(&was, "b"), &was.files[1]);
    assert_ptr_equal(dirscan_find(&was, "a/x"), &was.files[0]);
    assert_null(dirscan_find(&was, "a"));
    assert_true(
        dirscan_same_rights(&was.files[1].rights, &now.files[1].rights));
    dirscan_close(&now);
    assert_int_equal(chmod(b, 0400), 0);
    look(*state, -1, &now);
    assert_true(storage_stamp_equal(&was.files[1].stamp, &now.files[1].stamp));
    assert_false(
        dirscan_same_rights(&was.files[1].rights, &now.files[1].rights));
    assert_true(
        dirscan_same_rights(&was.files[0].rights, &now.files[0].rights));
    dirscan_close(&now);
    dirscan_close(&was);
    free(b);
}

/* Only what was asked for is seen, once, and nothing else is taken for gone. */
static void dirscan_run_some_paths(void **state)
{
    static const char *const paths[] = {"a/x", "a/gone", "b",
                                        "b/y", "link/x", ".hidden/z"};
    atomic_bool cancel = false;
    struct dirscan_request r = {
        .top = *state, .notify = -1, .cancel = &cancel, .paths = map_new()};
    char *link = mem_printf("%s/link", r.top);
    struct dirscan d;

    put(r.top, "a/x", "1");
    put(r.top, "a/other", "1");
    put(r.top, "b/y", "1");
    put(r.top, ".hidden/z", "1");
    assert_int_equal(symlink("a", link), 0);
    for (size_t i = 0; i < sizeof paths / sizeof *paths; i++) {
        (void)map_put_text(r.paths, paths[i], &r);
    }
    assert_int_equal(dirscan_run(&r, &d, NULL), 0);
    assert_int_equal(d.file_count, 2);
    assert_string_equal(d.files[0].path, "a/x");
    assert_string_equal(d.files[1].path, "b/y");
    assert_false(dirscan_may_hold(&d, "a/gone"));
    assert_false(dirscan_may_hold(&d, "b/gone"));
    assert_true(dirscan_may_hold(&d, "a/other"));
    dirscan_close(&d);
    map_free(r.paths, NULL);
    free(link);
}

static void dirscan_run_depth_limit(void **state)
{
    char path[2 * DIRSCAN_DEPTH_MAX + 2] = "";
    struct dirscan d;

    for (size_t i = 0; i <= DIRSCAN_DEPTH_MAX; i++) {
        memcpy(path + 2 * i, "f", 2);
        put(*state, path, "1");
        if (i < DIRSCAN_DEPTH_MAX) {
            memcpy(path + 2 * i, "d/", 2);
        }
    }
    look(*state, -1, &d);
    assert_int_equal(d.file_count, DIRSCAN_DEPTH_MAX);
    assert_int_equal(d.left_out.totals[LEFTOUT_TOO_DEEP], 1);
    dirscan_close(&d);
}

/* ---- mirrorplan --------------------------------------------------------- */

static void manifest_served_name_of_paths(void **state)
{
    char *name = manifest_served_name("a b/c/d.txt", false);

    (void)state;
    assert_string_equal(name, "a b--c--d.txt");
    free(name);
    assert_true(mirrorplan_is_named("plain", false, "plain"));
    assert_true(mirrorplan_is_named("a/\xff", false, "a--%FF"));
    assert_true(mirrorplan_is_named("a/b", false, "a--b"));
    assert_false(mirrorplan_is_named("a/b", false, "a-"));
    name = manifest_served_name("a--b.txt", true);
    assert_true(mirrorplan_is_named("a--b.txt", true, name));
    assert_false(mirrorplan_is_named("a/b.txt", true, name));
    free(name);
}

static void check_path(const char *top, const char *directory,
                       const char *expected)
{
    char path[PATH_MAX];

    assert_int_equal(mirrorplan_path_in(top, directory, "f", path),
                     expected != NULL);
    if (expected != NULL) {
        assert_string_equal(path, expected);
    }
}

static void mirrorplan_path_in_top(void **state)
{
    (void)state;
    check_path("/srv/a", "/srv/a", "f");
    check_path("/srv/a", "/srv/a/b/c", "b/c/f");
    check_path("/srv/a", "/srv/ab", NULL);
    check_path("/srv/a", "/srv", NULL);
    check_path("/", "/srv", "srv/f");
    check_path("/", "/", "f");
}

/* ---- mirrorlist --------------------------------------------------------- */

/* Private keys lie in the state directory: neither it, nor what it lies in, nor
 * what lies in it is served, unless a hidden name hides it anyway. */
static void mirrorplan_holds_secrets_of_state(void **state)
{
    const char *const home = "/home/ann/.local/state/p2ptui/default";

    (void)state;
    assert_true(mirrorplan_holds_secrets(home, home));
    assert_true(mirrorplan_holds_secrets(home, "/home/ann/.local/state"));
    assert_false(mirrorplan_holds_secrets(home, "/home/ann"));
    assert_false(mirrorplan_holds_secrets(home, "/"));
    assert_true(mirrorplan_holds_secrets("/srv/p2ptui", "/"));
    assert_true(mirrorplan_holds_secrets("/srv/p2ptui", "/srv"));
    assert_true(mirrorplan_holds_secrets("/srv/p2ptui", "/srv/p2ptui/keys"));
    assert_true(mirrorplan_holds_secrets(home, "/home/ann/.local/state/p2ptui/"
                                               "default/items/00"));
    assert_false(mirrorplan_holds_secrets("/srv/p2ptui", "/srv/p2ptui-files"));
    assert_false(mirrorplan_holds_secrets("/srv/p2ptui-old", "/srv/p2ptui"));
}

static void add_entry(void *arg, const struct mirrorlist_entry *entry)
{
    char *text = arg;

    snprintf(text + strlen(text), 100, "%s|%s|%s|%d;", entry->user_id,
             entry->group, entry->directory, entry->keeps_litter);
}

static void mirrorlist_put_and_load(void **state)
{
    const struct mirrorlist_entry list[] = {
        {.user_id = "u1", .group = "a b", .directory = "/srv/x \xff"},
        {.user_id = "u2", .group = "b", .directory = "/", .keeps_litter = true},
        {.user_id = "u2", .group = "c", .directory = "/"},
        {.user_id = "u3", .group = "c", .directory = "relative"}};
    struct profiledb *db;
    char found[400] = "";

    assert_int_equal(profiledb_open(*state, &db, NULL), 0);
    for (size_t i = 0; i < 4; i++) {
        mirrorlist_put(db, &list[i]);
    }
    mirrorlist_delete(db, &list[2]);
    profiledb_close(db);
    assert_int_equal(profiledb_open(*state, &db, NULL), 0);
    mirrorlist_load(db, add_entry, NULL, found);
    assert_string_equal(found, "u1|a b|/srv/x \xff|0;u2|b|/|1;");
    profiledb_close(db);
}

#define WITH(f) cmocka_unit_test_setup_teardown(f, make_scratch, remove_scratch)

int main(void)
{
    const struct CMUnitTest tests[] = {
        WITH(dirscan_run_lists_files_in_order),
        WITH(dirscan_run_passes_over),
        WITH(dirscan_run_missing_top),
        WITH(dirscan_run_watches),
        WITH(dirscan_find_and_compare),
        WITH(dirscan_run_some_paths),
        WITH(dirscan_run_depth_limit),
        cmocka_unit_test(manifest_served_name_of_paths),
        cmocka_unit_test(mirrorplan_path_in_top),
        cmocka_unit_test(mirrorplan_holds_secrets_of_state),
        WITH(mirrorlist_put_and_load),
    };

    return cmocka_run_group_tests_name("engine/serve", tests, NULL, NULL);
}
