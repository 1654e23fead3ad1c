/* SPDX-License-Identifier: MIT */
#include "config.h"

#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>

#include <errno.h>
#include <linux/magic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/vfs.h>
#include <unistd.h>

#include "../lib/sample.h"
#include "engine/local/store/storage.h"
#include "engine/local/store/storage_sync.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/mem.h"
#include "wire/manifest.h"

enum { FILES = 100, PIECE = 16384 };

/* These take the place of the C library's, and count. */
static int files, directories, file_systems, syncfs_errno;
static struct storage *watched; /* asked during each fdatasync() */
static bool was_unsynced;

int fdatasync(int fd)
{
    was_unsynced = watched != NULL && storage_has_unsynced(watched);
    files += fd >= 0;
    return 0;
}

int fsync(int fd)
{
    directories += fd >= 0;
    return 0;
}

int syncfs(int fd)
{
    file_systems += fd >= 0;
    errno = syncfs_errno;
    return syncfs_errno == 0 ? 0 : -1;
}

/* Small files in two directories; the last one is empty. */
static struct manifest *make_manifest(void)
{
    struct sample_file list[FILES + 1];
    char names[FILES + 1][32];

    for (int i = 0; i <= FILES; i++) {
        snprintf(names[i], sizeof names[i], "%s/%03d", i < 50 ? "a" : "ab", i);
        list[i] = (struct sample_file){names[i], i < FILES ? 1000 : 0};
    }
    return sample_manifest("many", true, PIECE, list, FILES + 1);
}

static void load_while(const char *meminfo)
{
    static uint8_t data[PIECE];
    char *directory = sample_directory();
    char *path = mem_printf("%s/meminfo", directory);
    struct manifest *m = make_manifest();
    struct storage *s;

    assert_int_equal(fd_create_file(path, meminfo, strlen(meminfo), 0600), 0);
    storage_fake_meminfo(path);
    assert_int_equal(storage_create(m, directory, NULL, &s, NULL), 0);
    files = directories = file_systems = 0;
    for (uint32_t i = 0; i < FILES; i++) {
        uint32_t size = sample_piece(m, i, data);

        assert_int_equal(storage_write(s, i, 0, data, size, NULL), 0);
    }
    assert_int_equal(storage_sync(s, NULL), 0);
    assert_int_equal(storage_finish(s, NULL), 0);
    storage_unref(s);
    manifest_free(m);
    free(path);
    sample_remove(directory);
}

static void storage_sync_alone_is_one_call(void **state)
{
    (void)state;
    load_while("MemFree: 9999999 kB\nDirty:   400 kB\nWriteback:   0 kB\n");
    assert_int_equal(file_systems, 1);
    assert_int_equal(files, 1); /* the empty one, made at the end */
}

static void storage_sync_waits_for_nobody_else(void **state)
{
    static const char *const busy[] = {
        "\nDirty: 50000 kB\nWriteback: 0 kB\n",
        "\nDirty: 400 kB\nWriteback: 50000 kB\n",
        "nothing is told\n",
    };

    (void)state;
    for (size_t i = 0; i < sizeof busy / sizeof busy[0]; i++) {
        load_while(busy[i]);
        assert_int_equal(file_systems, 0);
        assert_int_equal(files, FILES + 1);
        /* All three, then those of the empty file, then for the final name. */
        assert_int_equal(directories, 3 + 2 + 1);
    }
}

/* Or complete files could get their names while their sync is failing. */
static void storage_sync_under_way_proves_nothing(void **state)
{
    static uint8_t data[PIECE];
    char *directory = sample_directory();
    struct manifest *m = make_manifest();
    uint32_t size = sample_piece(m, 0, data);

    (void)state;
    assert_int_equal(storage_create(m, directory, NULL, &watched, NULL), 0);
    assert_int_equal(storage_write(watched, 0, 0, data, size, NULL), 0);
    assert_int_equal(storage_sync(watched, NULL), 0);
    assert_true(was_unsynced);
    assert_false(storage_has_unsynced(watched));
    storage_unref(watched);
    watched = NULL;
    manifest_free(m);
    sample_remove(directory);
}

static void skip_without_syncfs(char *directory)
{
    struct statfs disk;

    assert_int_equal(statfs(directory, &disk), 0);
    if (disk.f_type != EXT4_SUPER_MAGIC && disk.f_type != XFS_SUPER_MAGIC &&
        disk.f_type != TMPFS_MAGIC) {
        sample_remove(directory);
        print_message("skipped: the disk is not ext4, XFS or tmpfs\n");
        skip();
    }
}

/* Downloads of one piece each. Returns how many got their names. */
static int finish_together(const char *meminfo, bool is_taken, int code)
{
    static uint8_t data[PIECE];
    static struct err errors[FILES];
    struct storage_task tasks[FILES];
    char *directory = sample_directory(), *path;
    struct manifest *m;
    int named = 0;

    skip_without_syncfs(directory);
    m = sample_manifest("one", false, PIECE, &(struct sample_file){"one", 1000},
                        1);
    path = mem_printf("%s/meminfo", directory);
    assert_int_equal(fd_create_file(path, meminfo, strlen(meminfo), 0600), 0);
    storage_fake_meminfo(path);
    for (int i = 0; i < FILES; i++) {
        struct storage **s = &tasks[i].storage;
        char name[16];

        snprintf(name, sizeof name, "%d", i);
        errors[i].code = 0;
        tasks[i].err = &errors[i];
        assert_int_equal(storage_create(m, directory, name, s, NULL), 0);
        assert_int_equal(
            storage_write(*s, 0, 0, data, sample_piece(m, 0, data), NULL), 0);
    }
    files = directories = file_systems = 0;
    assert_int_equal(storage_finish_all(tasks, FILES), is_taken);
    for (int i = 0; i < FILES; i++) {
        assert_int_equal(errors[i].code, code);
        assert_int_equal(storage_has_unsynced(tasks[i].storage),
                         !is_taken || code != 0);
        named += access(storage_path(tasks[i].storage), F_OK) == 0;
        storage_unref(tasks[i].storage);
    }
    manifest_free(m);
    free(path);
    sample_remove(directory);
    return named;
}

static void small_downloads_share_two_syncs(void **state)
{
    static const char quiet[] = "\nDirty: 400 kB\nWriteback: 0 kB\n";

    (void)state;
    assert_int_equal(finish_together(quiet, true, 0), FILES);
    assert_int_equal(file_systems, 1);
    assert_int_equal(directories, 1);
    assert_int_equal(files, 0);

    assert_int_equal(
        finish_together("\nDirty: 50000 kB\nWriteback: 0 kB\n", false, 0), 0);
    assert_int_equal(file_systems + directories + files, 0);

    syncfs_errno = EIO;
    assert_int_equal(finish_together(quiet, true, P2P_EIO), 0);
    syncfs_errno = 0;
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(storage_sync_alone_is_one_call),
        cmocka_unit_test(storage_sync_waits_for_nobody_else),
        cmocka_unit_test(storage_sync_under_way_proves_nothing),
        cmocka_unit_test(small_downloads_share_two_syncs),
    };

    return cmocka_run_group_tests_name("engine/storage_sync", tests, NULL,
                                       NULL);
}
