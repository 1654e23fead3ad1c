/* SPDX-License-Identifier: MIT */
/* detector: tells random packet loss from congestion, for one sender.
 *
 * CUBIC takes each loss for congestion, so random loss starves it. BBR does
 * not, but it is slow when the latency varies. A full queue lengthens the round
 * trip before it drops a packet. So losses that come without such a delay,
 * while the congestion window is the limit, are a reason to use BBR. Pure.
 */
#ifndef P2P_NET_LOSS_DETECTOR_H
#define P2P_NET_LOSS_DETECTOR_H

#include <stdbool.h>
#include <stdint.h>

/* BBR hides the evidence, so after this time CUBIC is tried again. */
enum { LOSS_BBR_MS = 600000 };

struct loss_sample {
    uint32_t rtt_us; /* smoothed */
    bool has_loss;   /* since the last sample */
    bool is_window_full;
};

/* All zeros: nothing is known. */
struct loss_detector {
    uint32_t least_us[2]; /* round trips: of this period, and the one before */
    uint32_t last_us;
    int64_t period_ms, full_ms, loss_ms; /* when each last began or happened */
    int score;
};

void loss_detector_add(struct loss_detector *d, struct loss_sample s,
                       int64_t now_ms);
bool loss_detector_is_random(const struct loss_detector *d, int64_t now_ms);

#endif /* P2P_NET_LOSS_DETECTOR_H */
