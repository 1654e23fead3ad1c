/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "util/moment.h"

#include <stdbool.h>
#include <stdio.h>
#include <time.h>

enum { MOMENT_WEEK = 6 * 86400 /* seconds back in which no weekday repeats */ };

struct moment moment_of(int64_t then, int64_t now)
{
    struct moment m = {"?", "?", "?"};
    struct tm at, today;
    bool is_today, is_recent;

    if (then <= 0 || localtime_r(&(time_t){(time_t)then}, &at) == NULL ||
        localtime_r(&(time_t){(time_t)now}, &today) == NULL) {
        return m;
    }
    is_today = at.tm_year == today.tm_year && at.tm_yday == today.tm_yday;
    is_recent = is_today || (then <= now && then >= now - MOMENT_WEEK);
    if (!is_recent || strftime(m.day, sizeof m.day, "%A", &at) == 0) {
        strftime(m.day, sizeof m.day, "%Y-%m-%d", &at);
    }
    strftime(m.hour, sizeof m.hour, "%H:%M", &at);
    snprintf(m.brief, sizeof m.brief, "%s%s%s", is_today ? "" : m.day,
             is_today ? "" : " ", m.hour);
    return m;
}
