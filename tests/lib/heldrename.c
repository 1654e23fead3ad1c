/* SPDX-License-Identifier: MIT */
/* heldrename: preloaded into a program, it holds up one thread. The first
 * rename() to a *.leaves file after the file $HELDRENAME appears deletes that
 * file, and waits until the file $HELDRENAME_END exists.
 */
#define _GNU_SOURCE
#include <fcntl.h>
#include <fnmatch.h>
#include <stdio.h>
#include <stdlib.h>
#include <time.h>
#include <unistd.h>

int rename(const char *from, const char *to)
{
    const char *start = getenv("HELDRENAME"), *end = getenv("HELDRENAME_END");

    if (start != NULL && end != NULL && fnmatch("*.leaves", to, 0) == 0 &&
        unlink(start) == 0) {
        while (access(end, F_OK) != 0) {
            nanosleep(&(struct timespec){.tv_nsec = 10000000}, NULL);
        }
    }
    return renameat(AT_FDCWD, from, AT_FDCWD, to);
}
