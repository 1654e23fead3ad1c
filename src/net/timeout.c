/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "net/timeout.h"

static int64_t seconds_of[TIMEOUT_COUNT] = {
    [TIMEOUT_CONNECT] = 10,
    [TIMEOUT_REQUEST] = 20,
    [TIMEOUT_IDLE] = 120,
    [TIMEOUT_TRACKER] = 30,
};

int64_t timeout_ms(enum timeout which)
{
    return seconds_of[which] * 1000;
}

int64_t timeout_dead_ms(void)
{
    return timeout_ms(TIMEOUT_TRACKER) - 5000;
}

void timeout_set(enum timeout which, int64_t seconds)
{
    if (seconds > 0) {
        seconds_of[which] = seconds;
    }
}
