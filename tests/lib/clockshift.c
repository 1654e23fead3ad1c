/* SPDX-License-Identifier: MIT */
/* clockshift: preloaded into a program, it sets the clock that the program sees
 * wrong by $CLOCKSHIFT seconds. Its timers jump ahead by as many seconds as the
 * file $CLOCKJUMP has bytes. $CLOCKSLEEP does that to the clocks that run on
 * while a computer sleeps.
 */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <pthread.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <time.h>

int clock_gettime(clockid_t id, struct timespec *out)
{
    int (*real)(clockid_t, struct timespec *);
    const char *shift = getenv("CLOCKSHIFT");
    const char *jump = getenv("CLOCKJUMP");
    const char *slept = getenv("CLOCKSLEEP");
    struct stat status;
    int rv;

    *(void **)&real = dlsym(RTLD_NEXT, "clock_gettime");
    rv = real(id, out);
    if (rv == 0 && id == CLOCK_REALTIME && shift != NULL) {
        out->tv_sec += strtol(shift, NULL, 10);
    }
    if (rv == 0 && (id == CLOCK_MONOTONIC || id == CLOCK_MONOTONIC_COARSE) &&
        jump != NULL && stat(jump, &status) == 0) {
        out->tv_sec += status.st_size;
    }
    if (rv == 0 && (id == CLOCK_REALTIME || id == CLOCK_BOOTTIME) &&
        slept != NULL && stat(slept, &status) == 0) {
        out->tv_sec += status.st_size;
    }
    return rv;
}

/* The kernel's clock has not jumped. The programs wait by the monotonic one. */
int pthread_cond_timedwait(pthread_cond_t *condition, pthread_mutex_t *lock,
                           const struct timespec *until)
{
    const char *jump = getenv("CLOCKJUMP");
    struct timespec real = *until;
    struct stat status;

    if (jump != NULL && stat(jump, &status) == 0) {
        real.tv_sec -= status.st_size;
    }
    return pthread_cond_clockwait(condition, lock, CLOCK_MONOTONIC, &real);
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
