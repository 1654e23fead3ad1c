/* SPDX-License-Identifier: MIT */
#include "config.h"

#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>

#include <errno.h>
#include <fcntl.h>
#include <linux/magic.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <sys/syscall.h>
#include <sys/uio.h>
#include <sys/vfs.h>
#include <unistd.h>

#include "../lib/sample.h"
#include "engine/local/disk/guard.h"
#include "engine/local/store/storage.h"
#include "engine/local/store/storage_files.h"
#include "util/bitfield.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/mem.h"
#include "wire/manifest.h"

enum { PIECE = 65536, DATE = 1300000001 };
#define FAT_MAX INT64_C(0xffffffff)
#define FUSE_TYPE 0x65735546

/* ---- A disk with few abilities: these replace the C library's functions -- */

static struct {
    long type; /* 0: the real one */
    bool refuses_times, refuses_directory_sync, has_fat_limit;
} disk;

int statfs(const char *path, struct statfs *out)
{
    int fd = open(path, O_PATH | O_CLOEXEC);
    int rv = fd < 0 ? -1 : fstatfs(fd, out);

    fd_close(fd);
    if (rv == 0 && disk.type != 0) {
        out->f_type = disk.type;
    }
    return rv;
}

/* It tells no sizes. */
int statvfs(const char *path, struct statvfs *out)
{
    *out = (struct statvfs){.f_bsize = 512, .f_frsize = 512};
    return access(path, F_OK);
}

int futimens(int fd, const struct timespec times[2])
{
    char *path = mem_printf("/proc/self/fd/%d", fd);
    int rv = disk.refuses_times ? -1 : utimensat(AT_FDCWD, path, times, 0);

    free(path);
    errno = EPERM;
    return rv;
}

static int sync_unless_directory(int fd)
{
    struct stat status;

    if (disk.refuses_directory_sync && fstat(fd, &status) == 0 &&
        S_ISDIR(status.st_mode)) {
        errno = ENOTSUP;
        return -1;
    }
    return (int)syscall(SYS_fsync, fd);
}

int fsync(int fd)
{
    return sync_unless_directory(fd);
}

int fdatasync(int fd)
{
    return sync_unless_directory(fd);
}

int ftruncate(int fd, off_t size)
{
    char *path = mem_printf("/proc/self/fd/%d", fd);
    int rv = disk.has_fat_limit && size > FAT_MAX ? -1 : truncate(path, size);

    free(path);
    errno = EFBIG;
    return rv;
}

/* ---- Tests -------------------------------------------------------------- */

struct fixture {
    char *directory;
    struct manifest *m;
    struct storage *s;
    struct err e;
};

static int set_up(void **state)
{
    static const struct sample_file files[] = {
        {"big", 2 * PIECE + 7}, {"empty", 0}, {"sub/small", 100}};
    static struct fixture f;

    memset(&disk, 0, sizeof disk);
    f = (struct fixture){.directory = sample_directory(),
                         .m = sample_manifest("top", true, PIECE, files, 3)};
    for (size_t i = 0; i < 3; i++) {
        f.m->files[i].has_mtime = true;
        f.m->files[i].mtime = DATE + (int64_t)i;
    }
    *state = &f;
    return 0;
}

static int tear_down(void **state)
{
    struct fixture *f = *state;

    storage_unref(f->s);
    manifest_free(f->m);
    sample_remove(f->directory);
    return 0;
}

static void download(struct fixture *f)
{
    static uint8_t data[PIECE];

    assert_int_equal(storage_create(f->m, f->directory, NULL, &f->s, &f->e), 0);
    for (uint32_t i = 0; i < f->m->piece_count; i++) {
        assert_int_equal(
            storage_write(f->s, i, 0, data, sample_piece(f->m, i, data), &f->e),
            0);
    }
}

static int read_first_byte(struct fixture *f)
{
    char byte;

    return storage_read(f->s, 0, 0, &(struct iovec){&byte, 1}, 1, &f->e);
}

static void assert_dated(struct storage *s, const struct manifest *m)
{
    struct storage_stamp now[3], *expected = storage_expected(s);

    assert_int_equal(storage_stamp_all(s, m, now, NULL), 0);
    for (size_t i = 0; i < 3; i++) {
        assert_int_equal(now[i].mtime_ns, m->files[i].mtime * 1000000000);
        assert_true(storage_stamp_equal(&now[i], &expected[i]));
    }
    assert_int_equal(storage_undated(s), 0);
    free(expected);
}

static void dates_come_before_stamps(void **state)
{
    struct fixture *f = *state;

    download(f);
    assert_int_equal(storage_finish(f->s, &f->e), 0);
    assert_dated(f->s, f->m);
    assert_int_equal(bitfield_count(f->s->touched), 0);
}

/* A date must not hide what another program wrote, now or at the next start. */
static void dates_keep_the_guard(void **state)
{
    struct fixture *f = *state;
    char *path = mem_printf("%s/top.part/sub/small", f->directory);
    struct bitfield *damaged = bitfield_new(f->m->piece_count);
    int fd;

    download(f);
    fd = open(path, O_WRONLY | O_CLOEXEC);
    assert_int_equal(pwrite(fd, "spoiled", 7, 0), 7);
    close(fd);
    if (guard_works(f->directory)) {
        assert_int_equal(storage_finish(f->s, &f->e), P2P_EVERIFY);
        storage_unref(f->s);
        assert_int_equal(storage_create(f->m, f->directory, NULL, &f->s, &f->e),
                         0);
        assert_int_equal(storage_find_damaged(f->s, 0, damaged, &f->e), 0);
        assert_int_equal(bitfield_count(damaged), 1);
        assert_true(bitfield_test(damaged, f->m->files[2].first_piece));
    }
    bitfield_free(damaged);
    free(path);
}

static void dates_out_of_range(void **state)
{
    struct fixture *f = *state;

    f->m->files[0].mtime = INT64_MAX;
    f->m->files[2].mtime = INT64_MIN;
    download(f);
    assert_int_equal(storage_finish(f->s, &f->e), 0);
    assert_int_equal(storage_undated(f->s), 2);
    assert_int_equal(read_first_byte(f), 0);
}

static void disk_without_times_or_directory_sync(void **state)
{
    struct fixture *f = *state;
    char *path = mem_printf("%s/record", f->directory);

    disk.type = FUSE_TYPE;
    disk.refuses_times = disk.refuses_directory_sync = true;
    download(f);
    assert_int_equal(storage_finish(f->s, &f->e), 0);
    assert_int_equal(storage_undated(f->s), 3);
    assert_int_equal(fd_replace_file(path, "x", 1, 0600), 0);
    free(path);
}

static void disk_without_stable_inodes(void **state)
{
    struct fixture *f = *state;
    struct storage_stamp *stamps;

    disk.type = FUSE_TYPE;
    download(f);
    assert_int_equal(storage_finish(f->s, &f->e), 0);
    stamps = storage_expected(f->s);
    stamps[0].inode++;
    storage_expect(f->s, stamps);
    assert_int_equal(read_first_byte(f), 0);
    stamps[0].mtime_ns++;
    storage_expect(f->s, stamps);
    assert_int_equal(read_first_byte(f), P2P_EVERIFY);
    free(stamps);
}

static void disk_without_sizes(void **state)
{
    struct fixture *f = *state;
    uint64_t bytes;

    assert_int_equal(fd_free_space(f->directory, &bytes), P2P_ENOTSUP);
}

static void assert_too_big(struct fixture *f, const char *name)
{
    assert_int_equal(storage_create(f->m, f->directory, NULL, &f->s, &f->e),
                     P2P_ETOOBIG);
    assert_non_null(strstr(f->e.text, name));
    assert_non_null(strstr(f->e.text, "smaller than 4 GiB"));
    assert_int_equal(rmdir(f->directory), 0); /* nothing is left */
    assert_int_equal(mkdir(f->directory, 0700), 0);
}

static void disk_with_fat_limit(void **state)
{
    struct fixture *f = *state;

    f->m->files[2].size = FAT_MAX + 1;
    disk.type = MSDOS_SUPER_MAGIC;
    assert_too_big(f, "sub/small has 4");
    disk.type = FUSE_TYPE;
    disk.has_fat_limit = true;
    assert_too_big(f, "sub/small has 4");
    manifest_free(f->m);
    f->m = sample_single("film.mkv", 1, PIECE);
    f->m->size = f->m->files[0].size = FAT_MAX + 1;
    assert_too_big(f, "film.mkv has 4");
}

static void disk_without_guard_sees_an_edit(void **state)
{
    static uint8_t data[PIECE];
    struct fixture *f = *state;
    char *path = mem_join(f->directory, "top.part/big");
    int fd;

    disk.type = FUSE_TYPE;
    download(f);
    fd = open(path, O_WRONLY | O_CLOEXEC);
    assert_int_equal(fd_write_all(fd, "mine", 4), 0);
    close(fd);
    /* Our next write does not hide it. */
    assert_int_equal(
        storage_write(f->s, 1, 0, data, sample_piece(f->m, 1, data), &f->e), 0);
    assert_int_equal(storage_finish(f->s, &f->e), P2P_EVERIFY);
    free(path);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(dates_come_before_stamps),
        TEST(dates_keep_the_guard),
        TEST(dates_out_of_range),
        TEST(disk_without_times_or_directory_sync),
        TEST(disk_without_stable_inodes),
        TEST(disk_without_guard_sees_an_edit),
        TEST(disk_without_sizes),
        TEST(disk_with_fat_limit),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
