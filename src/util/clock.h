/* SPDX-License-Identifier: MIT */
/* clock: the only place that reads the time. */
#ifndef P2P_UTIL_CLOCK_H
#define P2P_UTIL_CLOCK_H

#include <stdint.h>
#include <time.h>

int64_t clock_now_ms(void); /* monotonic; for timers and rates */
int64_t clock_now_us(void); /* monotonic */
int64_t
clock_cpu_us(void);       /* of this thread; what others do costs it nothing */
int64_t clock_wall(void); /* seconds since 1970; for people and certificates */
int64_t clock_wall_ms(void);
int64_t clock_boot_ms(void); /* goes on during sleep; never frozen */

/* Like localtime_r(), but notices within a second when the computer's time
 * zone changes. */
struct tm *clock_localtime(const time_t *when, struct tm *out);

/* For waits with CLOCK_MONOTONIC; never frozen. */
void clock_deadline(int64_t ms, struct timespec *out);

/* The pause after background work that took `took_ms`. It is bounded, since a
 * hung disk or a stopped process can make one run arbitrarily long. */
enum { CLOCK_BACKOFF_MAX_MS = 120000 };
int64_t clock_backoff_ms(int64_t took_ms, int factor);

/* Tests only: from now on return these values; clock_thaw() ends it. */
void clock_freeze(int64_t monotonic_us, int64_t wall);
void clock_thaw(void);

#endif /* P2P_UTIL_CLOCK_H */
