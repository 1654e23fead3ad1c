/* SPDX-License-Identifier: MIT */
/* slowdisk: preloaded into a program, it delays some calls of the engine's disk
 * workers, which widens every race with them. It acts only while the file
 * $SLOWDISK exists, and appends one byte to it for each delay. */
#ifndef _GNU_SOURCE
#define _GNU_SOURCE
#endif
#undef _FILE_OFFSET_BITS /* both forms of each call are defined here */
#undef _FORTIFY_SOURCE
#include <errno.h>
#include <fcntl.h>
#include <stdarg.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <sys/uio.h>
#include <time.h>
#include <unistd.h>

#include "preload.h"

enum {
    DELAY_MAX_MS = 200,
    /* One call in so many is delayed. */
    FILE_ODDS = 25,
    BLOCK_ODDS = 100,
};

static const char *path;

__attribute__((constructor)) static void read_environment(void)
{
    path = getenv("SLOWDISK");
}

static bool is_disk_worker(void)
{
    char name[16] = "";

    return prctl(PR_GET_NAME, name, 0L, 0L, 0L) == 0 &&
           strncmp(name, "p2p-disk", strlen("p2p-disk")) == 0;
}

/* By system calls: ThreadSanitizer would take this file for a way in which the
 * workers synchronize, and miss their races. */
static bool count_delay(void)
{
    const long fd = path == NULL ? -1
                                 : syscall(SYS_openat, AT_FDCWD, path,
                                           O_WRONLY | O_APPEND | O_CLOEXEC);

    if (fd < 0) {
        return false;
    }
    (void)syscall(SYS_write, fd, ".", 1L);
    (void)syscall(SYS_close, fd);
    return true;
}

static void maybe_delay(int odds)
{
    static _Thread_local unsigned state;
    const int saved_errno = errno;

    if (state == 0) {
        state = (unsigned)gettid();
    }
    if (rand_r(&state) % odds == 0 && is_disk_worker() && count_delay()) {
        const long ms = rand_r(&state) % DELAY_MAX_MS;

        (void)nanosleep(&(struct timespec){.tv_nsec = ms * 1000000}, NULL);
    }
    errno = saved_errno;
}

#define DELAY(odds, type, name, parameters, ...) \
    type name parameters                         \
    {                                            \
        maybe_delay(odds);                       \
        return NEXT(name)(__VA_ARGS__);          \
    }

/* The mode is there only if the flags ask for one. */
#define DELAY_OPEN(name, parameters, ...)                                 \
    int name parameters                                                   \
    {                                                                     \
        mode_t mode = 0;                                                  \
        va_list list;                                                     \
                                                                          \
        va_start(list, flags);                                            \
        if ((flags & O_CREAT) != 0 || (flags & O_TMPFILE) == O_TMPFILE) { \
            mode = va_arg(list, mode_t);                                  \
        }                                                                 \
        va_end(list);                                                     \
        maybe_delay(FILE_ODDS);                                           \
        return NEXT(name)(__VA_ARGS__, flags, mode);                      \
    }

/* clang-format off */
DELAY_OPEN(open, (const char *path, int flags, ...), path)
DELAY_OPEN(open64, (const char *path, int flags, ...), path)
DELAY_OPEN(openat, (int dir, const char *path, int flags, ...), dir, path)
DELAY_OPEN(openat64, (int dir, const char *path, int flags, ...), dir, path)

DELAY(FILE_ODDS, int, fsync, (int fd), fd)
DELAY(FILE_ODDS, int, fdatasync, (int fd), fd)
DELAY(FILE_ODDS, int, renameat2,
      (int from_dir, const char *from, int to_dir, const char *to, unsigned flags),
      from_dir, from, to_dir, to, flags)

DELAY(BLOCK_ODDS, ssize_t, pread,
      (int fd, void *data, size_t size, off_t at), fd, data, size, at)
DELAY(BLOCK_ODDS, ssize_t, pread64,
      (int fd, void *data, size_t size, off64_t at), fd, data, size, at)
DELAY(BLOCK_ODDS, ssize_t, preadv,
      (int fd, const struct iovec *parts, int count, off_t at), fd, parts, count, at)
DELAY(BLOCK_ODDS, ssize_t, preadv64,
      (int fd, const struct iovec *parts, int count, off64_t at), fd, parts, count, at)
DELAY(BLOCK_ODDS, ssize_t, pwrite,
      (int fd, const void *data, size_t size, off_t at), fd, data, size, at)
DELAY(BLOCK_ODDS, ssize_t, pwrite64,
      (int fd, const void *data, size_t size, off64_t at), fd, data, size, at)
/* clang-format on */
