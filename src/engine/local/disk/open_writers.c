/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/local/disk/open_writers.h"

#include <errno.h>
#include <fcntl.h>
#include <signal.h>

#include "engine/local/disk/beneath.h"
#include "engine/local/disk/filecache.h"
#include "engine/local/disk/mounts.h"
#include "engine/local/disk/sidecar.h"
#include "util/fd.h"

/* A read lease is refused while the file has a writer (fcntl(2)). NFS and SMB
 * may refuse it without a writer, so there a refusal proves nothing. */
static enum open_writers_state try_lease(int fd)
{
    if (fcntl(fd, F_SETLEASE, F_RDLCK) == 0) {
        (void)fcntl(fd, F_SETLEASE, F_UNLCK);
        return OPEN_WRITERS_NONE;
    }
    return errno == EAGAIN && !mounts_is_remote(fd) ? OPEN_WRITERS_EXISTS
                                                    : OPEN_WRITERS_UNKNOWN;
}

enum open_writers_state open_writers_find(int dir, const char *path)
{
    struct stat status;
    const int fd = beneath_open_file(dir, path, O_RDONLY, &status);
    enum open_writers_state result = OPEN_WRITERS_UNKNOWN;

    /* Breaking a lease sends SIGIO, which would kill the process. Ask for
     * SIGURG instead, which is ignored by default. */
    if (fd >= 0 && fcntl(fd, F_SETSIG, SIGURG) == 0) {
        result = try_lease(fd);
    }
    /* The writer may be our own file cache: a download that was superseded by a
     * newer version keeps its files open until its storage is freed. */
    if (result == OPEN_WRITERS_EXISTS) {
        filecache_close_idle(0);
        result = try_lease(fd);
    }
    fd_close(fd);
    return result;
}

bool open_writers_is_active(int dir, const char *path)
{
    return open_writers_find(dir, path) == OPEN_WRITERS_EXISTS &&
           !sidecar_is_standalone(dir, path);
}
