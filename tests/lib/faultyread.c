/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "faultyread.h"

#include <errno.h>
#include <sqlite3.h>
#include <stdatomic.h>
#include <unistd.h>

static atomic_int reads_left = -1; /* -1: none fails */
static atomic_bool lasts, has_failed;

static ssize_t failing_pread(int fd, void *data, size_t size, off_t offset)
{
    if (reads_left == 0) {
        reads_left = lasts ? 0 : -1;
        has_failed = true;
        errno = EIO;
        return -1;
    }
    reads_left -= reads_left > 0;
    return pread(fd, data, size, offset);
}

/* Before a database's thread can read. */
__attribute__((constructor)) static void install(void)
{
    sqlite3_vfs *vfs = sqlite3_vfs_find(NULL);

    vfs->xSetSystemCall(vfs, "pread", (sqlite3_syscall_ptr)failing_pread);
    vfs->xSetSystemCall(vfs, "pread64", (sqlite3_syscall_ptr)failing_pread);
}

void faultyread_all_after(int good)
{
    lasts = true;
    has_failed = false;
    reads_left = good;
}

void faultyread_one_after(int good)
{
    faultyread_all_after(good);
    lasts = false;
}

bool faultyread_stop(void)
{
    reads_left = -1;
    return has_failed;
}
