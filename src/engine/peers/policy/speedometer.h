/* SPDX-License-Identifier: MIT */
/* speedometer: how fast bytes move now, as a mean that forgets in a second.
 *
 * Bytes count for the time since those before them, so a slow and even flow of
 * blocks reads even. It rises as fast as it falls: what one transfer takes from
 * another leaves their sum as it was, and within their limit.
 *
 * Pure: times are milliseconds of any steady clock.
 */
#ifndef P2P_ENGINE_SPEEDOMETER_H
#define P2P_ENGINE_SPEEDOMETER_H

#include <stdbool.h>
#include <stdint.h>

enum { SPEEDOMETER_STILL_MS = 3000 /* without a byte: it stands */ };

/* All zeros is one that stands. */
struct speedometer {
    double mean;    /* bytes per second, up to begin_ms */
    uint64_t bytes; /* from then up to last_ms */
    int64_t begin_ms, last_ms;
};

void speedometer_add(struct speedometer *s, uint64_t bytes, int64_t now_ms);

bool speedometer_moves(const struct speedometer *s, int64_t now_ms);
uint64_t speedometer_read(const struct speedometer *s, int64_t now_ms);

#endif /* P2P_ENGINE_SPEEDOMETER_H */
