/* SPDX-License-Identifier: MIT */
/* ecryptfs: with this in LD_PRELOAD, statfs() calls every file system eCryptfs.
 */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <linux/magic.h>
#include <sys/vfs.h>

int statfs(const char *path, struct statfs *out)
{
    int (*real)(const char *, struct statfs *) = dlsym(RTLD_NEXT, "statfs");
    const int rv = real(path, out);

    out->f_type = ECRYPTFS_SUPER_MAGIC;
    return rv;
}

int statfs64(const char *path, struct statfs64 *out)
{
    int (*real)(const char *, struct statfs64 *) = dlsym(RTLD_NEXT, "statfs64");
    const int rv = real(path, out);

    out->f_type = ECRYPTFS_SUPER_MAGIC;
    return rv;
}
