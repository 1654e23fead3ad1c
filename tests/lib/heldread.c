/* SPDX-License-Identifier: MIT */
/* heldread: preloaded into a program, it holds up the hashing of files named
 * "held" for as long as the file $HELDREAD exists. It appends a byte to that
 * file for each read that waits. */
#ifndef _GNU_SOURCE
#define _GNU_SOURCE
#endif
#undef _FILE_OFFSET_BITS /* both forms of the call are defined here */
#include <fcntl.h>
#include <fnmatch.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/uio.h>
#include <time.h>
#include <unistd.h>

#include "preload.h"

static void hold(int fd)
{
    const char *mark = getenv("HELDREAD");
    char link[32], path[PATH_MAX] = "";
    int count;

    (void)snprintf(link, sizeof link, "/proc/self/fd/%d", fd);
    if (mark == NULL || readlink(link, path, sizeof path - 1) < 0 ||
        fnmatch("*/held", path, 0) != 0) {
        return;
    }
    count = open(mark, O_WRONLY | O_APPEND | O_CLOEXEC);
    if (count >= 0 && write(count, "", 1) == 1) {
        while (access(mark, F_OK) == 0) {
            nanosleep(&(struct timespec){.tv_nsec = 10000000}, NULL);
        }
    }
    if (count >= 0) {
        close(count);
    }
}

ssize_t preadv(int fd, const struct iovec *parts, int count, off_t offset)
{
    hold(fd);
    return NEXT(preadv)(fd, parts, count, offset);
}

ssize_t preadv64(int fd, const struct iovec *parts, int count, off64_t offset)
{
    hold(fd);
    return NEXT(preadv64)(fd, parts, count, offset);
}
