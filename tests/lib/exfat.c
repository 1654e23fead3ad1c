/* SPDX-License-Identifier: MIT */
/* exfat: with this in LD_PRELOAD, a directory below $EXFAT is born again
 * whenever its entries change, as on exFAT after a rename. While the file
 * $EXFAT_UNKNOWN exists, fstatfs() hides that the disk is exFAT. */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <limits.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/vfs.h>
#include <unistd.h>

enum { EXFAT_TYPE = 0x2011bab0 };

static bool is_on_disk(int dir, const char *path)
{
    const char *top = getenv("EXFAT");
    char link[32], real[PATH_MAX] = "";

    snprintf(link, sizeof link, "/proc/self/fd/%d", dir);
    if (path[0] != '/' && readlink(link, real, sizeof real - 1) > 0) {
        path = real;
    }
    return top != NULL && strncmp(path, top, strlen(top)) == 0;
}

static bool shows_type(int fd)
{
    const char *unknown = getenv("EXFAT_UNKNOWN");

    return is_on_disk(fd, "") && (unknown == NULL || access(unknown, F_OK) < 0);
}

int statx(int dir, const char *path, int flags, unsigned mask, struct statx *x)
{
    const int rv = (int)syscall(SYS_statx, dir, path, flags,
                                mask | STATX_TYPE | STATX_MTIME, x);

    if (rv == 0 && S_ISDIR(x->stx_mode) && is_on_disk(dir, path)) {
        x->stx_btime = x->stx_mtime;
        x->stx_mask |= STATX_BTIME;
    }
    return rv;
}

int fstatfs(int fd, struct statfs *out)
{
    int (*real)(int, struct statfs *) = dlsym(RTLD_NEXT, "fstatfs");
    const int rv = real(fd, out);

    out->f_type = shows_type(fd) ? EXFAT_TYPE : out->f_type;
    return rv;
}

int fstatfs64(int fd, struct statfs64 *out)
{
    int (*real)(int, struct statfs64 *) = dlsym(RTLD_NEXT, "fstatfs64");
    const int rv = real(fd, out);

    out->f_type = shows_type(fd) ? EXFAT_TYPE : out->f_type;
    return rv;
}
