/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/peers/policy/stopwatch.h"

void stopwatch_set(struct stopwatch *w, bool is_running, int64_t now_ms)
{
    if (w->is_running) {
        w->sum_ms += now_ms - w->since_ms;
    }
    w->is_running = is_running;
    w->since_ms = now_ms;
}

void stopwatch_lap(struct stopwatch *w, int64_t begin_ms, int64_t now_ms)
{
    int64_t span = now_ms > begin_ms ? now_ms - begin_ms : 1;

    stopwatch_set(w, w->is_running, now_ms);
    w->percent = w->sum_ms < span ? (unsigned)(100 * w->sum_ms / span) : 100;
    w->sum_ms = 0;
}
