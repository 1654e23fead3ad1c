/* SPDX-License-Identifier: MIT */
/* smbshare: preloaded into a program, it makes the directory $SMBSHARE behave
 * like a mounted SMB share, in the ways that tests/disks has seen:
 *
 *   - After flock(), no other descriptor can write to the file.
 *   - A stat by name gives a cached time, until statx() forces a sync.
 *   - The server dates a write late: here, when the file is first read.
 *   - Unless a file has seen a lock call, its close is deferred, and dates it
 *     again: here, at the next rename.
 *   - A file that was moved away stays visible under its other spellings. It
 *     survives a few forced syncs, as it does while its close is deferred.
 *   - A directory cannot be renamed while a file in it is open: here, at the
 *     first attempt.
 *
 * Besides, the first file that is renamed to "vanishing" is gone after the next
 * rename.
 */
#define _GNU_SOURCE
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdarg.h>
#include <stdatomic.h>
#include <stdbool.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/vfs.h>
#include <time.h>
#include <unistd.h>

#define SMB2_TYPE UINT32_C(0xfe534d42)
enum { HOLDS_LOCK = O_NOATIME, STALE_SYNCS = 3, DAY_S = 86400 };

enum { SLOTS = 1024 };

static _Atomic ino_t locked, synced, dated_late, saw_lock_call[SLOTS];
static atomic_int deferred = -1;

/* Only the thread of an update uses these. */
static _Thread_local struct {
    char name[NAME_MAX + 1];
    struct stat status;
    int syncs_left;
} moved;

static bool is_share_path(const char *path)
{
    const char *share = getenv("SMBSHARE");

    return share != NULL && strncmp(path, share, strlen(share)) == 0;
}

static bool is_on_share(int fd)
{
    char link[32], path[PATH_MAX] = "";

    snprintf(link, sizeof link, "/proc/self/fd/%d", fd);
    return readlink(link, path, sizeof path - 1) > 0 && is_share_path(path);
}

static bool is_just_written(const struct stat *status)
{
    return S_ISREG(status->st_mode) && status->st_mtime > time(NULL) - DAY_S;
}

static bool is_stale(const char *name)
{
    return moved.syncs_left > 0 && strcasecmp(name, moved.name) == 0 &&
           strcmp(name, moved.name) != 0;
}

static int real_stat(int dir, const char *name, struct stat *status, int flags)
{
    return (int)syscall(SYS_newfstatat, dir, name, status, flags);
}

int fstatfs(int fd, struct statfs *disk)
{
    const int rv = (int)syscall(SYS_fstatfs, fd, disk);

    if (rv == 0 && is_on_share(fd)) {
        disk->f_type = SMB2_TYPE;
    }
    return rv;
}

int statfs(const char *path, struct statfs *disk)
{
    const int rv = (int)syscall(SYS_statfs, path, disk);

    if (rv == 0 && is_share_path(path)) {
        disk->f_type = SMB2_TYPE;
    }
    return rv;
}

int flock(int fd, int operation)
{
    struct stat status;

    if (is_on_share(fd) && fstat(fd, &status) == 0 && S_ISREG(status.st_mode)) {
        locked = status.st_ino;
        (void)fcntl(fd, F_SETFL, HOLDS_LOCK);
    }
    return (int)syscall(SYS_flock, fd, operation);
}

int fcntl(int fd, int command, ...)
{
    struct stat status;
    va_list rest;
    long argument;

    va_start(rest, command);
    argument = va_arg(rest, long);
    va_end(rest);
    if (command == F_OFD_SETLK && fstat(fd, &status) == 0) {
        saw_lock_call[status.st_ino % SLOTS] = status.st_ino;
    }
    return (int)syscall(SYS_fcntl, fd, command, argument);
}

/* A descriptor that only writes gives the file its date itself. */
static void defer_close(int fd, ino_t inode)
{
    if (deferred < 0 && saw_lock_call[inode % SLOTS] != inode &&
        (fcntl(fd, F_GETFL) & O_ACCMODE) == O_RDWR) {
        deferred = fcntl(fd, F_DUPFD_CLOEXEC, 0L);
    }
}

static void close_deferred(void)
{
    const int fd = atomic_exchange(&deferred, -1);

    if (fd >= 0) {
        (void)futimens(fd, NULL);
        close(fd);
    }
}

ssize_t pwrite(int fd, const void *data, size_t size, off_t at)
{
    struct stat status;

    if (is_on_share(fd) && fstat(fd, &status) == 0) {
        if (status.st_ino == locked && (fcntl(fd, F_GETFL) & HOLDS_LOCK) == 0) {
            errno = EACCES;
            return -1;
        }
        defer_close(fd, status.st_ino);
    }
    return syscall(SYS_pwrite64, fd, data, size, at);
}

ssize_t pread(int fd, void *data, size_t size, off_t at)
{
    struct stat status;

    if (is_on_share(fd) && fstat(fd, &status) == 0 &&
        is_just_written(&status) && status.st_ino == synced &&
        atomic_exchange(&dated_late, status.st_ino) != status.st_ino) {
        status.st_mtim.tv_sec++;
        (void)futimens(fd, (struct timespec[]){status.st_atim, status.st_mtim});
    }
    return syscall(SYS_pread64, fd, data, size, at);
}

int statx(int dir, const char *name, int flags, unsigned mask, struct statx *x)
{
    const int rv = (int)syscall(SYS_statx, dir, name, flags, mask, x);

    if ((flags & AT_STATX_FORCE_SYNC) != 0) {
        moved.syncs_left -= is_stale(name);
        synced = rv == 0 ? x->stx_ino : 0;
    }
    return rv;
}

int fstatat(int dir, const char *name, struct stat *status, int flags)
{
    const int rv = real_stat(dir, name, status, flags);

    if (rv < 0 && is_stale(name)) {
        *status = moved.status;
        return 0;
    }
    if (rv == 0 && is_just_written(status) && status->st_ino != synced &&
        is_on_share(dir)) {
        status->st_mtim.tv_sec--;
    }
    return rv;
}

static void let_vanish(int dir, const char *name)
{
    static atomic_bool has_vanished;

    if (strcmp(name, "vanishing") != 0 && !has_vanished &&
        unlinkat(dir, "vanishing", 0) == 0) {
        has_vanished = true;
    }
}

int renameat2(int from_dir, const char *from, int to_dir, const char *to,
              unsigned flags)
{
    static atomic_bool was_busy;
    struct stat status = {0};

    if (is_stale(to) || is_stale(from)) {
        errno = is_stale(to) ? EEXIST : ENOENT;
        return -1;
    }
    (void)real_stat(from_dir, from, &status, AT_SYMLINK_NOFOLLOW);
    if (S_ISDIR(status.st_mode) && is_on_share(from_dir) &&
        !atomic_exchange(&was_busy, true)) {
        errno = EACCES;
        return -1;
    }
    if (syscall(SYS_renameat2, from_dir, from, to_dir, to, flags) < 0) {
        return -1;
    }
    if (is_on_share(from_dir) && strcmp(from, to) == 0) {
        snprintf(moved.name, sizeof moved.name, "%s", from);
        moved.status = status;
        moved.syncs_left = STALE_SYNCS;
    }
    close_deferred();
    let_vanish(to_dir, to);
    return 0;
}
