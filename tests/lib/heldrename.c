/* SPDX-License-Identifier: MIT */
/* heldrename: preloaded into a program, it holds up one thread. After the file
 * $HELDRENAME appears, the first rename to a path that fits the pattern
 * $HELDRENAME_TO deletes that file, and waits until the file $HELDRENAME_END
 * exists.
 */
#define _GNU_SOURCE
#include <fcntl.h>
#include <fnmatch.h>
#include <stdlib.h>
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>

int held_rename(const char *from, const char *to) __asm__("rename");
int held_renameat2(int from_dir, const char *from, int to_dir, const char *to,
                   unsigned flags) __asm__("renameat2");

int held_renameat2(int from_dir, const char *from, int to_dir, const char *to,
                   unsigned flags)
{
    const char *start = getenv("HELDRENAME"), *end = getenv("HELDRENAME_END");
    const char *pattern = getenv("HELDRENAME_TO");

    if (start != NULL && end != NULL && pattern != NULL &&
        fnmatch(pattern, to, 0) == 0 && unlink(start) == 0) {
        while (access(end, F_OK) != 0) {
            nanosleep(&(struct timespec){.tv_nsec = 10000000}, NULL);
        }
    }
    return (int)syscall(SYS_renameat2, from_dir, from, to_dir, to, flags);
}

int held_rename(const char *from, const char *to)
{
    return held_renameat2(AT_FDCWD, from, AT_FDCWD, to, 0);
}
