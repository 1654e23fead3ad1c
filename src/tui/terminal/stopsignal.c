/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/terminal/stopsignal.h"

#include <signal.h>
#include <sys/signalfd.h>
#include <unistd.h>

static bool was_typed;

bool stopsignal_ignores_hangup(void)
{
    struct sigaction action;

    return sigaction(SIGHUP, NULL, &action) == 0 &&
           action.sa_handler == SIG_IGN;
}

/* Linux queues a blocked signal even if it is ignored. That is why `kill -INT`
 * reaches a script's background job, and why SIGHUP must be left out. */
int stopsignal_open(void)
{
    sigset_t set;

    sigemptyset(&set);
    sigaddset(&set, SIGINT);
    sigaddset(&set, SIGTERM);
    if (!stopsignal_ignores_hangup()) {
        sigaddset(&set, SIGHUP);
    }
    sigprocmask(SIG_BLOCK, &set, NULL);
    return signalfd(-1, &set, SFD_CLOEXEC | SFD_NONBLOCK);
}

int stopsignal_read(int fd)
{
    struct signalfd_siginfo info;

    if (read(fd, &info, sizeof info) != (ssize_t)sizeof info) {
        return 0;
    }
    was_typed |= info.ssi_signo == SIGINT && info.ssi_code == SI_KERNEL;
    return (int)info.ssi_signo;
}

bool stopsignal_was_typed(void)
{
    return was_typed;
}

void stopsignal_reraise(void)
{
    siginfo_t info;
    sigset_t set;

    sigemptyset(&set);
    sigaddset(&set, SIGINT);
    if (was_typed || (sigtimedwait(&set, &info, &(struct timespec){0}) > 0 &&
                      info.si_code == SI_KERNEL)) {
        (void)signal(SIGINT, SIG_DFL);
        (void)raise(SIGINT);
        sigprocmask(SIG_UNBLOCK, &set, NULL);
    }
}
