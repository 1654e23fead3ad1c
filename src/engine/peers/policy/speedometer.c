/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/peers/policy/speedometer.h"

enum {
    SPEEDOMETER_BLOCK = 16384,
    SPEEDOMETER_STEP_MS = 500,   /* are gathered, so that a burst is one */
    SPEEDOMETER_FIRST_MS = 16000 /* a block takes at the lowest limit */
};

/* The mean after so many more seconds, in which these bytes moved. */
static double blend(double mean, uint64_t bytes, double seconds)
{
    if (seconds >= 2) {
        return (double)bytes / seconds;
    }
    return (mean * (1 - seconds / 2) + (double)bytes) / (1 + seconds / 2);
}

static double at_last_byte(const struct speedometer *s)
{
    return blend(s->mean, s->bytes, (double)(s->last_ms - s->begin_ms) / 1000);
}

void speedometer_add(struct speedometer *s, uint64_t bytes, int64_t now_ms)
{
    if (s->bytes == 0 || now_ms - s->last_ms > SPEEDOMETER_FIRST_MS) {
        *s = (struct speedometer){.begin_ms = now_ms - SPEEDOMETER_FIRST_MS};
    } else if (now_ms > s->last_ms &&
               now_ms - s->begin_ms >= SPEEDOMETER_STEP_MS) {
        *s = (struct speedometer){.mean = at_last_byte(s),
                                  .begin_ms = s->last_ms};
    }
    s->bytes += bytes;
    s->last_ms = now_ms;
}

bool speedometer_moves(const struct speedometer *s, int64_t now_ms)
{
    return s->bytes > 0 && now_ms - s->last_ms < SPEEDOMETER_STILL_MS;
}

/* Silence counts from when the next block was due. */
uint64_t speedometer_read(const struct speedometer *s, int64_t now_ms)
{
    double mean = at_last_byte(s), late;

    if (!speedometer_moves(s, now_ms)) {
        return 0;
    }
    late = (double)(now_ms - s->last_ms) / 1000 - SPEEDOMETER_BLOCK / mean;
    return (uint64_t)(late > 0 ? blend(mean, 0, late) : mean);
}
