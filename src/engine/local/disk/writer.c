/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/local/disk/writer.h"

#include <errno.h>
#include <fcntl.h>
#include <signal.h>

#include "engine/local/disk/beneath.h"
#include "engine/local/disk/mounts.h"
#include "engine/local/disk/sidecar.h"
#include "util/fd.h"

/* A read lease is refused while there is a writer (fcntl(2)); NFS and SMB
 * refuse it without one. A broken lease sends SIGIO, which would end the
 * process, so it gets a signal that is ignored by default. */
enum writer_state writer_find(int dir, const char *path)
{
    struct stat status;
    const int fd = beneath_open_file(dir, path, O_RDONLY, &status);
    enum writer_state result = WRITER_UNKNOWN;

    if (fd >= 0 && fcntl(fd, F_SETSIG, SIGURG) == 0) {
        if (fcntl(fd, F_SETLEASE, F_RDLCK) == 0) {
            (void)fcntl(fd, F_SETLEASE, F_UNLCK);
            result = WRITER_NONE;
        } else if (errno == EAGAIN && !mounts_is_remote(fd)) {
            result = WRITER_EXISTS;
        }
    }
    fd_close(fd);
    return result;
}

bool writer_is_active(int dir, const char *path)
{
    return writer_find(dir, path) == WRITER_EXISTS &&
           !sidecar_is_standalone(dir, path);
}
