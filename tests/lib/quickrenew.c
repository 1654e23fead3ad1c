/* SPDX-License-Identifier: MIT */
/* quickrenew: preloaded into a program, it lets p2p-router rest for a fraction
 * of the time between two requests. Its waits for the router stay as they are.
 */
#define _GNU_SOURCE
#include <errno.h>
#include <poll.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

enum { SPEED = 250, MILLION = 1000000 };

int poll(struct pollfd *fds, nfds_t count, int ms)
{
    struct timespec wait;

    if (ms > 0 && count > 0 && fds[0].fd == STDIN_FILENO &&
        strcmp(program_invocation_name, "p2p-router") == 0) {
        ms = ms / SPEED + 1;
    }
    wait.tv_sec = ms / 1000;
    wait.tv_nsec = (long)(ms % 1000) * MILLION;
    return ppoll(fds, count, ms < 0 ? NULL : &wait, NULL);
}
