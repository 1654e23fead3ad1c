/* SPDX-License-Identifier: MIT */
/* virtualclock: preloaded into programs, it gives them the clock in the file
 * $VIRTUALCLOCK, which only clock.py advances. A thread that waits with a
 * timeout notes its deadline there, and gets a signal when that is due.
 */
#define _GNU_SOURCE
#undef _FORTIFY_SOURCE
#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <pthread.h>
#include <signal.h>
#include <stdatomic.h>
#include <stdint.h>
#include <stdlib.h>
#include <sys/epoll.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <time.h>
#include <unistd.h>

/* clock.py has the same layout. */
enum { SLEEPERS = 64, UPTIME_MS = 1000000 };

struct sleeper {
    _Atomic int64_t due_ms; /* 0: a free entry */
    int64_t process, thread;
};

static struct {
    _Atomic int64_t now_ms; /* since the epoch below */
    int64_t epoch_s;
    int64_t owner; /* the process of clock.py */
    struct sleeper sleepers[SLEEPERS];
} * shared;

static void on_due(int number)
{
    (void)number; /* it has ended the wait */
}

/* Also on first use: the constructors of other libraries read the clock. */
__attribute__((constructor)) static void attach(void)
{
    const char *path;
    int fd;

    if (shared != NULL) {
        return;
    }
    path = getenv("VIRTUALCLOCK");
    fd = path != NULL ? open(path, O_RDWR) : -1;
    shared =
        mmap(NULL, sizeof *shared, PROT_READ | PROT_WRITE, MAP_SHARED, fd, 0);
    if (shared == MAP_FAILED) {
        abort();
    }
    close(fd);
    sigaction(SIGRTMAX, &(struct sigaction){.sa_handler = on_due}, NULL);
    prctl(PR_SET_PDEATHSIG, SIGKILL); /* without the test no time passes */
}

int clock_gettime(clockid_t id, struct timespec *out)
{
    int64_t ms;

    if (id == CLOCK_THREAD_CPUTIME_ID || id == CLOCK_PROCESS_CPUTIME_ID) {
        return (int)syscall(SYS_clock_gettime, id, out);
    }
    attach();
    ms = shared->now_ms + (id == CLOCK_REALTIME || id == CLOCK_REALTIME_COARSE
                               ? shared->epoch_s * 1000
                               : UPTIME_MS);
    *out = (struct timespec){ms / 1000, ms % 1000 * 1000000};
    return 0;
}

int gettimeofday(struct timeval *out, void *zone)
{
    struct timespec now;

    (void)zone;
    clock_gettime(CLOCK_REALTIME, &now);
    *out = (struct timeval){now.tv_sec, now.tv_nsec / 1000};
    return 0;
}

time_t time(time_t *out)
{
    struct timespec now;

    clock_gettime(CLOCK_REALTIME, &now);
    if (out != NULL) {
        *out = now.tv_sec;
    }
    return now.tv_sec;
}

/* `mask` gets the signals that stay blocked during the wait. */
static struct sleeper *begin_wait(int64_t ms, sigset_t *mask)
{
    attach();
    if (getppid() == shared->owner) { /* a daemon has lost this by fork() */
        prctl(PR_SET_PDEATHSIG, SIGKILL);
    }
    pthread_sigmask(SIG_BLOCK, NULL, mask);
    sigdelset(mask, SIGRTMAX);
    for (int i = 0; i < SLEEPERS; i++) {
        struct sleeper *s = &shared->sleepers[i];
        int64_t none = 0;

        if (atomic_compare_exchange_strong(&s->due_ms, &none,
                                           shared->now_ms + ms)) {
            s->process = getpid();
            s->thread = gettid();
            return s;
        }
    }
    abort();
}

static int end_wait(struct sleeper *s, int result)
{
    const int64_t due_ms = atomic_exchange(&s->due_ms, 0);

    return result < 0 && errno == EINTR && shared->now_ms >= due_ms ? 0
                                                                    : result;
}

static int real_epoll_pwait(int fd, struct epoll_event *events, int count,
                            int ms, const sigset_t *mask)
{
    return (int)syscall(SYS_epoll_pwait, fd, events, count, ms, mask,
                        _NSIG / 8);
}

int epoll_wait(int fd, struct epoll_event *events, int count, int ms)
{
    struct sleeper *s;
    sigset_t mask;

    if (ms <= 0) {
        return real_epoll_pwait(fd, events, count, ms, NULL);
    }
    s = begin_wait(ms, &mask);
    return end_wait(s, real_epoll_pwait(fd, events, count, -1, &mask));
}

/* Newer releases of libuv call this one, without a mask. */
int epoll_pwait(int fd, struct epoll_event *events, int count, int ms,
                const sigset_t *mask)
{
    if (mask != NULL) {
        abort();
    }
    return epoll_wait(fd, events, count, ms);
}

int poll(struct pollfd *fds, nfds_t count, int ms)
{
    const struct timespec at_once = {0};
    struct sleeper *s;
    sigset_t mask;

    if (ms <= 0) {
        return ppoll(fds, count, ms == 0 ? &at_once : NULL, NULL);
    }
    s = begin_wait(ms, &mask);
    return end_wait(s, ppoll(fds, count, NULL, &mask));
}

/* What _FORTIFY_SOURCE makes of poll(). */
int fortified_poll(struct pollfd *fds, nfds_t count, int ms,
                   size_t size) __asm__("__poll_chk");
int fortified_poll(struct pollfd *fds, nfds_t count, int ms, size_t size)
{
    (void)size;
    return poll(fds, count, ms);
}

int nanosleep(const struct timespec *span, struct timespec *left)
{
    (void)left;
    return poll(NULL, 0, (int)(span->tv_sec * 1000 + span->tv_nsec / 1000000));
}

/* No signal ends this wait. Its only use is to delay a commit of the profile,
 * which therefore comes at once. */
int pthread_cond_timedwait(pthread_cond_t *condition, pthread_mutex_t *lock,
                           const struct timespec *until)
{
    (void)condition;
    (void)lock;
    (void)until;
    return ETIMEDOUT;
}
