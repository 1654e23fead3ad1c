/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/local/store/storage_room.h"

#include <errno.h>
#include <fcntl.h>
#include <linux/magic.h>
#include <stdlib.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <sys/vfs.h>
#include <unistd.h>

#include "engine/local/disk/beneath.h"
#include "engine/local/disk/guard.h"
#include "engine/local/disk/layout.h"
#include "engine/local/store/storage_files.h"
#include "engine/local/store/zeros.h"
#include "util/bitfield.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/intl.h"
#include "util/units.h"
#include "wire/manifest.h"

#define FAT_FILE_MAX UINT64_C(0xffffffff)

enum { ROOM_PART = 20 /* the reserve is at most 1/20 of the disk */ };

uint64_t storage_free_space(const char *directory, uint64_t *reserve)
{
    struct statvfs disk;
    uint64_t part;

    if (statvfs(directory, &disk) < 0 || disk.f_blocks == 0) {
        return UINT64_MAX;
    }
    part = (uint64_t)disk.f_blocks * disk.f_frsize / ROOM_PART;
    *reserve = *reserve < part ? *reserve : part;
    return (uint64_t)disk.f_bavail * disk.f_frsize;
}

uint64_t storage_unallocated(struct storage *s)
{
    const bool has_holes = guard_is_native(s->disk);
    int dir = storage_open_directory(s, NULL);
    uint64_t sum = 0;

    for (size_t i = 0; i < s->m->file_count; i++) {
        uint64_t size = s->m->files[i].size, allocated = 0;
        struct stat status;
        char *path;

        if (size == 0 ||
            (s->skipped != NULL &&
             bitfield_test(s->skipped, s->m->files[i].first_piece))) {
            continue;
        }
        if (has_holes) {
            size -= zeros_in_file(s->m, &s->m->files[i]);
        }
        path = storage_relative_path(s, i);
        if (dir >= 0 && beneath_stat(dir, path, &status) == 0) {
            allocated = (uint64_t)status.st_blocks * S_BLKSIZE;
        }
        sum += size > allocated ? size - allocated : 0;
        free(path);
    }
    fd_close(dir);
    return sum;
}

/* Returns the limit of 'ulimit -f' if `size` exceeds it, else 0. */
static uint64_t exceeded_limit(uint64_t size)
{
    struct rlimit limit;

    return getrlimit(RLIMIT_FSIZE, &limit) == 0 && limit.rlim_cur < size
               ? limit.rlim_cur
               : 0;
}

int storage_refuse_size(const struct storage *s, size_t file, struct err *e)
{
    const char *name =
        s->m->is_directory ? layout_file(s->layout, s->m, file) : s->name;
    uint64_t size = s->m->files[file].size, limit = exceeded_limit(size);
    char size_text[UNITS_TEXT], limit_text[UNITS_TEXT];

    if (limit > 0) {
        return err_set(
            e, P2P_ETOOBIG, _("%s has %s, but 'ulimit -f' allows files of %s"),
            name, units_size(size, size_text), units_size(limit, limit_text));
    }
    return err_set(
        e, P2P_ETOOBIG,
        _("%s has %s, too much for the file system of %s (on FAT a file must "
          "be smaller than 4 GiB); download it to another disk"),
        name, units_size(size, size_text), s->directory);
}

/* FUSE hides the type of the file system. So a file that FAT could not hold is
 * created at its full size now, to see whether that fails. */
static bool is_too_big(struct storage *s, int dir, size_t file)
{
    uint64_t size = s->m->files[file].size;
    struct statfs disk;
    bool is_refused;
    char *path;
    int fd;

    if (size <= FAT_FILE_MAX) {
        return exceeded_limit(size) > 0;
    }
    if (statfs(s->disk, &disk) == 0 && disk.f_type == MSDOS_SUPER_MAGIC) {
        return true;
    }
    path = storage_relative_path(s, file);
    fd = storage_open_beneath(s, dir, file, true, path);
    is_refused = fd < 0 && errno == EFBIG;
    fd_close(fd);
    free(path);
    return is_refused;
}

/* Remove the file that is_too_big() may have created, and its empty parent
 * directories. A file that may hold data stays. */
static void remove_attempt(const struct storage *s, int dir, size_t file)
{
    char *path = storage_relative_path(s, file);
    const char *last;
    int parent = beneath_open_parent(dir, path, false, &last);
    struct stat status;

    if (parent >= 0 &&
        fstatat(parent, last, &status, AT_SYMLINK_NOFOLLOW) == 0 &&
        (status.st_size == 0 || !(s->m->is_directory || s->was_begun))) {
        (void)unlinkat(parent, last, 0);
    }
    fd_close(parent);
    beneath_remove_parents(dir, path);
    free(path);
}

int storage_check_size(struct storage *s, int dir, struct err *e)
{
    uint64_t size = 0;
    size_t largest = 0;

    for (size_t i = 0; i < s->m->file_count; i++) {
        if (storage_is_pending(s, i) && s->m->files[i].size > size) {
            size = s->m->files[i].size;
            largest = i;
        }
    }
    if (size == 0 || !is_too_big(s, dir, largest)) {
        return 0;
    }
    remove_attempt(s, dir, largest);
    return storage_refuse_size(s, largest, e);
}
