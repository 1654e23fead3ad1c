/* SPDX-License-Identifier: MIT */
/* stopwatch: for which part of the last second did something wait?
 *
 * Pure: times are milliseconds of any steady clock.
 */
#ifndef P2P_ENGINE_STOPWATCH_H
#define P2P_ENGINE_STOPWATCH_H

#include <stdbool.h>
#include <stdint.h>

enum { STOPWATCH_MOSTLY = 60 /* percent: from here on it is a cause */ };

/* All zeros is one that stands. */
struct stopwatch {
    bool is_running;
    int64_t since_ms, sum_ms;
    unsigned percent; /* of the last lap */
};

void stopwatch_set(struct stopwatch *w, bool is_running, int64_t now_ms);

/* End the lap that began at `begin_ms`. */
void stopwatch_lap(struct stopwatch *w, int64_t begin_ms, int64_t now_ms);

#endif /* P2P_ENGINE_STOPWATCH_H */
