/* SPDX-License-Identifier: MIT */
#include "config.h"

#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <sys/vfs.h>

#include "../lib/sample.h"
#include "engine/local/disk/mounts.h"
#include "engine/local/index/profiledb.h"
#include "engine/local/store/place.h"
#include "util/mem.h"

static char *parent, *child;
static int misses_left; /* at 0 both are made, as if by another thread */
static int refusal;
static long disk_type;

/* It replaces the C library's function. */
int fstatfs(int fd, struct statfs *out)
{
    (void)fd;
    *out = (struct statfs){.f_type = disk_type};
    return 0;
}

#ifdef STATX_MNT_ID
// NOLINTNEXTLINE(*-reserved-identifier,cert-dcl*): the linker wants the names
__typeof__(statx) __real_statx, __wrap_statx;

int __wrap_statx(int dir, const char *path, int flags, unsigned mask,
                 struct statx *out)
{
    int rv;

    if (refusal != 0) {
        errno = refusal;
        return -1;
    }
    rv = __real_statx(dir, path, flags, mask, out);
    if (rv < 0 && --misses_left == 0) {
        assert_int_equal(mkdir(parent, 0700), 0);
        assert_int_equal(mkdir(child, 0700), 0);
        errno = ENOENT;
    }
    return rv;
}
#endif

static void directory_made_meanwhile_is_no_mount_point(void **state)
{
    (void)state;
    for (int miss = 1; misses_left <= 0; miss++) {
        char *dir = sample_directory();
        struct profiledb *db;

        parent = mem_join(dir, "photos");
        child = mem_join(parent, "summer");
        assert_int_equal(profiledb_open(dir, &db, NULL), 0);
        misses_left = miss;
        place_note(db, child);
        if (misses_left <= 0) {
            assert_int_equal(place_check_mounted(db, child, NULL), 0);
        }
        profiledb_close(db);
        sample_remove(dir);
        free(child);
        free(parent);
    }
    misses_left = 0;
}

static void mounts_differ_where_statx_is_refused(void **state)
{
    const int numbers[] = {ENOSYS, EPERM};

    (void)state;
    for (size_t i = 0; i < sizeof numbers / sizeof *numbers; i++) {
        refusal = numbers[i];
        assert_int_not_equal(mounts_id(AT_FDCWD, "/"),
                             mounts_id(AT_FDCWD, "/proc"));
    }
    refusal = 0;
}

static void mounts_find_modes_by_type_of_disk(void **state)
{
    static const struct {
        long type;
        enum mounts_modes modes;
    } disks[] = {
        {0xef53, MODES_STORED},      /* ext4 */
        {0x4d44, MODES_FIXED},       /* FAT */
        {0x01021997, MODES_UNKNOWN}, /* 9p */
        {0x786f4256, MODES_UNKNOWN}, /* vboxsf */
    };

    (void)state;
    for (size_t i = 0; i < sizeof disks / sizeof *disks; i++) {
        disk_type = disks[i].type;
        assert_int_equal(mounts_find_modes(AT_FDCWD), disks[i].modes);
    }
    disk_type = 0;
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(directory_made_meanwhile_is_no_mount_point),
        cmocka_unit_test(mounts_differ_where_statx_is_refused),
        cmocka_unit_test(mounts_find_modes_by_type_of_disk),
    };

    return cmocka_run_group_tests_name("engine/mount_points", tests, NULL,
                                       NULL);
}
