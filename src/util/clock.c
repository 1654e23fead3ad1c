/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "util/clock.h"

#include <stdatomic.h>
#include <stdbool.h>
#include <time.h>

static atomic_bool frozen;
static _Atomic int64_t frozen_us;
static _Atomic int64_t frozen_wall;

int64_t clock_now_us(void)
{
    struct timespec now;

    if (atomic_load_explicit(&frozen, memory_order_acquire)) {
        return atomic_load_explicit(&frozen_us, memory_order_relaxed);
    }
    clock_gettime(CLOCK_MONOTONIC, &now);
    return (int64_t)now.tv_sec * 1000000 + now.tv_nsec / 1000;
}

int64_t clock_now_ms(void)
{
    return clock_now_us() / 1000;
}

int64_t clock_boot_ms(void)
{
    struct timespec now;

    clock_gettime(CLOCK_BOOTTIME, &now);
    return (int64_t)now.tv_sec * 1000 + now.tv_nsec / 1000000;
}

int64_t clock_cpu_us(void)
{
    struct timespec now;

    clock_gettime(CLOCK_THREAD_CPUTIME_ID, &now);
    return (int64_t)now.tv_sec * 1000000 + now.tv_nsec / 1000;
}

int64_t clock_wall_ms(void)
{
    struct timespec now;

    if (atomic_load_explicit(&frozen, memory_order_acquire)) {
        return atomic_load_explicit(&frozen_wall, memory_order_relaxed) * 1000;
    }
    clock_gettime(CLOCK_REALTIME, &now);
    return (int64_t)now.tv_sec * 1000 + now.tv_nsec / 1000000;
}

int64_t clock_wall(void)
{
    return clock_wall_ms() / 1000;
}

struct tm *clock_localtime(const time_t *when, struct tm *out)
{
    static _Atomic int64_t zone_read_at = -1;
    const int64_t second = clock_boot_ms() / 1000;

    /* tzset() examines /etc/localtime, which is too slow for every row of a
     * long list. */
    if (atomic_exchange(&zone_read_at, second) != second) {
        tzset();
    }
    return localtime_r(when, out);
}

void clock_deadline(int64_t ms, struct timespec *out)
{
    clock_gettime(CLOCK_MONOTONIC, out);
    ms += out->tv_nsec / 1000000;
    out->tv_sec += (time_t)(ms / 1000);
    out->tv_nsec = (long)(ms % 1000 * 1000000);
}

int64_t clock_backoff_ms(int64_t took_ms, int factor)
{
    return took_ms < CLOCK_BACKOFF_MAX_MS / factor ? took_ms * factor
                                                   : CLOCK_BACKOFF_MAX_MS;
}

void clock_freeze(int64_t monotonic_us, int64_t wall)
{
    atomic_store_explicit(&frozen_us, monotonic_us, memory_order_relaxed);
    atomic_store_explicit(&frozen_wall, wall, memory_order_relaxed);
    atomic_store_explicit(&frozen, true, memory_order_release);
}

void clock_thaw(void)
{
    atomic_store_explicit(&frozen, false, memory_order_release);
}
