/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/local/disk/beneath.h"

#include <errno.h>
#include <fcntl.h>
#include <stdatomic.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/syscall.h>
#include <unistd.h>

#ifdef HAVE_LINUX_OPENAT2_H
#include <linux/openat2.h>
#endif

#include "engine/local/disk/disk.h"
#include "util/fd.h"
#include "util/mem.h"

enum {
    COMPONENT_MAX = 255,
    DIRECTORY = O_PATH | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC,
    RACES = 16, /* openat2 says EAGAIN when a rename runs at the same time */
    LEASE_RETRY_MS = 10,
    LEASE_WAIT_MS = 50000, /* Linux revokes a lease after 45 s by default */
    STALE_RETRY_MS = 100,
    STALE_WAIT_MS = 30000, /* well above closetimeo in mount.cifs(8) */
};

static atomic_bool lacks_openat2;
static atomic_bool is_old_kernel; /* tests: renameat2 is avoided as well */

void beneath_act_old(bool old)
{
    atomic_store(&is_old_kernel, old);
    atomic_store(&lacks_openat2, old);
}

/* Copy the first component of *path to `part`, and step over it. EINVAL for
 * one that is empty, special or too long. */
static int take_component(const char **path, char part[COMPONENT_MAX + 1])
{
    size_t length = strcspn(*path, "/");

    if (length == 0 || length > COMPONENT_MAX) {
        errno = length == 0 ? EINVAL : ENAMETOOLONG;
        return -1;
    }
    memcpy(part, *path, length);
    part[length] = '\0';
    if (strcmp(part, ".") == 0 || strcmp(part, "..") == 0) {
        errno = EXDEV; /* as openat2 calls an attempt to escape */
        return -1;
    }
    *path += length;
    if (**path == '/') {
        (*path)++;
        if (**path == '\0') {
            errno = EINVAL;
            return -1;
        }
    }
    return 0;
}

int beneath_open_parent(int dir, const char *path, bool make, const char **last)
{
    char part[COMPONENT_MAX + 1];
    int at = openat(dir, ".", DIRECTORY);
    int next;

    while (at >= 0) {
        *last = path;
        if (take_component(&path, part) < 0) {
            fd_close(at);
            return -1;
        }
        if (*path == '\0') {
            break;
        }
        if (make && mkdirat(at, part, 0777) < 0 && errno != EEXIST) {
            fd_close(at);
            return -1;
        }
        next = openat(at, part, DIRECTORY);
        fd_close(at);
        at = next;
    }
    return at;
}

static int open_by_component(int dir, const char *path, int flags, mode_t mode)
{
    const char *last;
    int parent = beneath_open_parent(dir, path, false, &last);
    int fd;

    if (parent < 0) {
        return -1;
    }
    fd = openat(parent, last, flags | O_NOFOLLOW | O_CLOEXEC, mode);
    fd_close(parent);
    return fd;
}

#ifdef HAVE_LINUX_OPENAT2_H
static int open_by_kernel(int dir, const char *path, int flags, mode_t mode)
{
    struct open_how how = {
        .flags = (uint64_t)(flags | O_NOFOLLOW | O_CLOEXEC),
        .mode = flags & O_CREAT ? mode : 0,
        .resolve =
            RESOLVE_BENEATH | RESOLVE_NO_SYMLINKS | RESOLVE_NO_MAGICLINKS,
    };
    long fd = -1;
    int i;

    for (i = 0; i < RACES; i++) {
        fd = syscall(SYS_openat2, dir, path, &how, sizeof how);
        if (fd >= 0 || errno != EAGAIN) {
            break;
        }
    }
    return (int)fd;
}
#else
static int open_by_kernel(int dir, const char *path, int flags, mode_t mode)
{
    (void)dir, (void)path, (void)flags, (void)mode;
    errno = ENOSYS;
    return -1;
}
#endif

static int open_once(int dir, const char *path, int flags, mode_t mode)
{
    int fd;

    if (atomic_load_explicit(&lacks_openat2, memory_order_relaxed)) {
        return open_by_component(dir, path, flags, mode);
    }
    fd = open_by_kernel(dir, path, flags, mode);
    if (fd < 0 && errno == ENOSYS) {
        atomic_store(&lacks_openat2, true);
    }
    /* Sandboxes that do not know the call answer EPERM; local names may make a
     * path longer than PATH_MAX. */
    if (fd < 0 &&
        (errno == ENOSYS || errno == EPERM || errno == ENAMETOOLONG)) {
        return open_by_component(dir, path, flags, mode);
    }
    return fd;
}

/* With O_NONBLOCK, an open asks the holder of a lease to give it up, and fails
 * until he has (fcntl(2)). Without that flag it could hang on a pipe. */
int beneath_open(int dir, const char *path, int flags, mode_t mode)
{
    for (int waited_ms = 0;; waited_ms += LEASE_RETRY_MS) {
        const int fd = open_once(dir, path, flags, mode);

        if (fd >= 0 || errno != EWOULDBLOCK || waited_ms >= LEASE_WAIT_MS ||
            !disk_sleep(LEASE_RETRY_MS)) {
            return fd;
        }
    }
}

int beneath_open_file(int dir, const char *path, int flags, struct stat *status)
{
    int fd = beneath_open(dir, path, flags | O_NONBLOCK | O_NOCTTY, 0666);

    if (fd < 0) {
        return -1;
    }
    if (fstat(fd, status) < 0) {
        fd_close(fd);
        return -1;
    }
    if (!S_ISREG(status->st_mode)) {
        close(fd);
        errno = EINVAL;
        return -1;
    }
    return fd;
}

int beneath_stat(int dir, const char *path, struct stat *status)
{
    int fd, rv;

    if (strchr(path, '/') == NULL && strcmp(path, "..") != 0) {
        return fstatat(dir, path, status, AT_SYMLINK_NOFOLLOW);
    }
    fd = beneath_open(dir, path, O_PATH, 0);
    if (fd < 0) {
        return -1;
    }
    rv = fstat(fd, status);
    fd_close(fd);
    return rv;
}

/* statx() expires the cached attributes. Only the lookup that follows it drops
 * a name that is gone. */
int beneath_stat_fresh(int dir, const char *path, struct stat *status)
{
    const int parent = beneath_open_parent(dir, path, false, &path);
    struct statx unused;
    int rv;

    if (parent < 0) {
        return -1;
    }
    (void)statx(parent, path, AT_STATX_FORCE_SYNC | AT_SYMLINK_NOFOLLOW,
                STATX_BASIC_STATS, &unused);
    rv = beneath_stat(parent, path, status);
    fd_close(parent);
    return rv;
}

/* Linux closes a file on SMB some seconds late. Until then that handle answers
 * for the name by which it was opened, except to an open() with other flags. */
static bool is_stale_handle(int dir, const char *path)
{
    const int fd = open_once(dir, path, O_RDONLY | O_NONBLOCK | O_SYNC, 0);

    fd_close(fd);
    return fd < 0 && errno == ENOENT;
}

bool beneath_revalidate(int dir, const char *path)
{
    struct stat status;

    for (const char *at = path; (at = strchr(at, '/')) != NULL; at++) {
        char *parent = mem_strndup(path, (size_t)(at - path));

        (void)beneath_stat_fresh(dir, parent, &status);
        free(parent);
    }
    for (int waited_ms = 0; beneath_stat_fresh(dir, path, &status) == 0;
         waited_ms += STALE_RETRY_MS) {
        if (!S_ISREG(status.st_mode) || !is_stale_handle(dir, path)) {
            return true;
        }
        if (waited_ms >= STALE_WAIT_MS || !disk_sleep(STALE_RETRY_MS)) {
            break;
        }
    }
    return false;
}

void beneath_cache_close(struct beneath_cache *c)
{
    if (c->parent != NULL) {
        fd_close(c->fd);
    }
    mem_set_string(&c->parent, NULL);
    c->is_missing = false;
}

int beneath_cache_enter(struct beneath_cache *c, int dir, const char **path)
{
    const char *slash = c != NULL ? strrchr(*path, '/') : NULL;
    size_t length = slash != NULL ? (size_t)(slash - *path) : 0;

    if (length == 0) {
        return dir;
    }
    if (c->parent == NULL || strncmp(c->parent, *path, length) != 0 ||
        c->parent[length] != '\0') {
        beneath_cache_close(c);
        c->parent = mem_strndup(*path, length);
        c->fd = beneath_open(dir, c->parent, DIRECTORY, 0);
        c->is_missing = c->fd < 0 && errno == ENOENT;
    }
    if (c->fd < 0) {
        return dir;
    }
    *path = slash + 1;
    return c->fd;
}

int beneath_stat_next(struct beneath_cache *c, int dir, const char *path,
                      struct stat *status)
{
    dir = beneath_cache_enter(c, dir, &path);
    if (c != NULL && c->is_missing && strchr(path, '/') != NULL) {
        errno = ENOENT;
        return -1;
    }
    return beneath_stat(dir, path, status);
}

/* For file systems without RENAME_NOREPLACE: take the name with an empty file
 * or directory, which fails when somebody else has it, and replace that. */
static int rename_the_old_way(int from_dir, const char *from, int to_dir,
                              const char *to)
{
    struct stat status;
    int taken;

    if (fstatat(from_dir, from, &status, AT_SYMLINK_NOFOLLOW) < 0) {
        return -1;
    }
    if (S_ISDIR(status.st_mode)) {
        taken = mkdirat(to_dir, to, 0700);
    } else {
        taken =
            openat(to_dir, to, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
        fd_close(taken);
    }
    if (taken < 0) {
        return -1;
    }
    if (renameat(from_dir, from, to_dir, to) < 0) {
        int number = errno;

        (void)unlinkat(to_dir, to, S_ISDIR(status.st_mode) ? AT_REMOVEDIR : 0);
        errno = number;
        return -1;
    }
    return 0;
}

int beneath_rename(int from_dir, const char *from, int to_dir, const char *to)
{
    if (!atomic_load_explicit(&is_old_kernel, memory_order_relaxed)) {
        if (renameat2(from_dir, from, to_dir, to, RENAME_NOREPLACE) == 0) {
            return 0;
        }
    } else {
        errno = ENOSYS;
    }
    if (errno != EINVAL && errno != ENOSYS && errno != EPERM &&
        errno != ENOTSUP) {
        return -1;
    }
    return rename_the_old_way(from_dir, from, to_dir, to);
}

void beneath_remove_parents(int dir, char *path)
{
    char *slash;
    int rv = 0;

    while ((slash = strrchr(path, '/')) != NULL &&
           !(rv < 0 && (errno == ENOTEMPTY || errno == EEXIST))) {
        const char *last;
        int parent;

        *slash = '\0';
        parent = beneath_open_parent(dir, path, false, &last);
        if (parent >= 0) {
            rv = unlinkat(parent, last, AT_REMOVEDIR);
            fd_close(parent);
        }
    }
}

int beneath_sync_parents(int dir, const char *path, const char *before)
{
    char *copy = mem_strdup(path);
    char *slash;
    int rv = 0;

    while (rv == 0 && (slash = strrchr(copy, '/')) != NULL) {
        int fd;

        if (strncmp(path, before, (size_t)(slash - copy) + 1) == 0) {
            break;
        }
        *slash = '\0';
        fd = beneath_open(dir, copy, O_RDONLY | O_DIRECTORY, 0);
        if (fd >= 0 ? fd_sync_open_dir(fd) < 0 : errno != ENOENT) {
            rv = -1;
        }
        fd_close(fd);
    }
    free(copy);
    return rv;
}

void beneath_start_sync(int dir, const char *path)
{
    int fd = beneath_open(dir, path, O_RDONLY | O_NONBLOCK, 0);

    if (fd >= 0) {
        (void)sync_file_range(fd, 0, 0, SYNC_FILE_RANGE_WRITE);
        close(fd);
    }
}

int beneath_sync(int dir, const char *path)
{
    int fd = beneath_open(dir, path, O_RDONLY | O_NONBLOCK, 0);
    int rv;

    if (fd < 0) {
        return errno == ENOENT ? 0 : -1;
    }
    rv = fdatasync(fd);
    fd_close(fd);
    return rv;
}
