/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "net/loss/detector.h"

#include <sys/param.h>

enum {
    PERIOD_MS = 5000, /* the shortest round trip is of the last one or two */
    NOISE_US = 4000,  /* a shorter queue cannot be seen */
    FULL_MS = 500,    /* a full window counts so long */
    FORGET_MS = 10000,
    ENOUGH = 4, /* random losses */
    CONGESTION_WEIGHT = 2,
};

void loss_detector_add(struct loss_detector *d, struct loss_sample s,
                       int64_t now_ms)
{
    const uint32_t rtt_us = MAX(s.rtt_us, d->last_us);
    uint32_t least_us;

    if (d->least_us[0] == 0 || now_ms - d->period_ms >= PERIOD_MS) {
        d->least_us[1] = d->least_us[0] != 0 ? d->least_us[0] : s.rtt_us;
        d->least_us[0] = s.rtt_us;
        d->period_ms = now_ms;
    }
    d->least_us[0] = MIN(d->least_us[0], s.rtt_us);
    d->last_us = s.rtt_us;
    d->full_ms = s.is_window_full ? now_ms : d->full_ms;
    least_us = MIN(d->least_us[0], d->least_us[1]);
    if (!s.has_loss || least_us < NOISE_US) {
        return;
    }
    if (rtt_us - least_us > MAX(NOISE_US, least_us / 10)) {
        d->score = MAX(d->score - CONGESTION_WEIGHT, 0);
    } else if (now_ms - d->full_ms < FULL_MS) {
        d->score =
            now_ms - d->loss_ms < FORGET_MS ? MIN(d->score + 1, 2 * ENOUGH) : 1;
        d->loss_ms = now_ms;
    }
}

bool loss_detector_is_random(const struct loss_detector *d, int64_t now_ms)
{
    return d->score >= ENOUGH && now_ms - d->loss_ms < FORGET_MS;
}
