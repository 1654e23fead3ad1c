/* SPDX-License-Identifier: MIT */
/* bitrot: preloaded into a program, it flips a bit in each read of the file
 * that the link $BITROT points to, once that link exists. The file's size and
 * times stay as they are, as on a failing disk.
 */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <sys/uio.h>

static ssize_t damage(int fd, const struct iovec *parts, ssize_t got)
{
    const char *link = getenv("BITROT");
    struct stat bad, opened;

    if (got > 0 && parts[0].iov_len > 0 && link != NULL &&
        stat(link, &bad) == 0 && fstat(fd, &opened) == 0 &&
        bad.st_dev == opened.st_dev && bad.st_ino == opened.st_ino) {
        *(unsigned char *)parts[0].iov_base ^= 1;
    }
    return got;
}

#define READ_CALL(name, parameters, arguments)         \
    ssize_t name parameters                            \
    {                                                  \
        static _Thread_local __typeof__(name) *real;   \
                                                       \
        if (real == NULL) {                            \
            *(void **)&real = dlsym(RTLD_NEXT, #name); \
        }                                              \
        return damage(fd, v, real arguments);          \
    }

// clang-format off
READ_CALL(preadv, (int fd, const struct iovec *v, int n, off_t at),
          (fd, v, n, at))
READ_CALL(preadv64, (int fd, const struct iovec *v, int n, off64_t at),
          (fd, v, n, at))
READ_CALL(preadv2, (int fd, const struct iovec *v, int n, off_t at, int f),
          (fd, v, n, at, f))
READ_CALL(preadv64v2, (int fd, const struct iovec *v, int n, off64_t at, int f),
          (fd, v, n, at, f))
// clang-format on
