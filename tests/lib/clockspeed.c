/* SPDX-License-Identifier: MIT */
/* clockspeed: preloaded into a program, it lets its clocks and its waits run
 * $CLOCKSPEED times as fast. Unlike faketime it works in a confined process.
 */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <pthread.h>
#include <stdint.h>
#include <stdlib.h>
#include <sys/epoll.h>
#include <time.h>

enum { BILLION = 1000000000 };

static int speed(void)
{
    const char *text = getenv("CLOCKSPEED");

    return text != NULL ? (int)strtol(text, NULL, 10) : 1;
}

static int64_t to_ns(const struct timespec *t)
{
    return (int64_t)t->tv_sec * BILLION + t->tv_nsec;
}

static struct timespec from_ns(int64_t ns)
{
    return (struct timespec){.tv_sec = ns / BILLION, .tv_nsec = ns % BILLION};
}

/* All count from the start of the computer, so all processes agree. */
int clock_gettime(clockid_t id, struct timespec *out)
{
    int (*real)(clockid_t, struct timespec *);
    struct timespec up;

    *(void **)&real = dlsym(RTLD_NEXT, "clock_gettime");
    if (real(id, out) != 0 || real(CLOCK_MONOTONIC, &up) != 0) {
        return -1;
    }
    *out = from_ns(to_ns(out) + to_ns(&up) * (speed() - 1));
    return 0;
}

time_t time(time_t *out)
{
    struct timespec now = {0};

    (void)clock_gettime(CLOCK_REALTIME, &now);
    if (out != NULL) {
        *out = now.tv_sec;
    }
    return now.tv_sec;
}

int epoll_wait(int fd, struct epoll_event *events, int count, int ms)
{
    return epoll_pwait(fd, events, count, ms > 0 ? (ms - 1) / speed() + 1 : ms,
                       NULL);
}

/* The programs wait by the monotonic clock. */
int pthread_cond_timedwait(pthread_cond_t *condition, pthread_mutex_t *lock,
                           const struct timespec *until)
{
    const struct timespec real = from_ns(to_ns(until) / speed());

    return pthread_cond_clockwait(condition, lock, CLOCK_MONOTONIC, &real);
}
