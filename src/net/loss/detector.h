/* SPDX-License-Identifier: MIT */
/* detector: tells random packet loss from congestion, for one sender.
 *
 * CUBIC treats every loss as congestion, so random loss starves it. BBR does
 * not, but is slow when the latency varies. Under congestion, a filling queue
 * lengthens the round trip before it drops a packet. So repeated losses without
 * such a delay, while the congestion window limits the sender, count as random
 * and are a reason to use BBR. The detector does no I/O and reads no clock.
 */
#ifndef P2P_NET_LOSS_DETECTOR_H
#define P2P_NET_LOSS_DETECTOR_H

#include <stdbool.h>
#include <stdint.h>

/* How long a sender stays with BBR. The detector cannot judge losses under BBR,
 * so CUBIC is tried again after this time. */
enum { LOSS_BBR_MS = 600000 };

struct loss_sample {
    uint32_t rtt_us; /* smoothed */
    bool has_loss;   /* since the last sample */
    /* Whether the congestion window limits the sender. */
    bool is_window_full;
};

/* Initialize it with zeros. */
struct loss_detector {
    uint32_t least_us[2]; /* minimum RTT of this period and the previous one */
    /* RTT of the previous sample. */
    uint32_t last_us;
    /* When the period began, when the window was last full, and when the last
     * random loss occurred. */
    int64_t period_ms, full_ms, loss_ms;
    /* Rises with random losses, and falls with losses from congestion. */
    int score;
};

void loss_detector_add(struct loss_detector *d, struct loss_sample s,
                       int64_t now_ms);
/* Whether enough recent losses were random to justify BBR. */
bool loss_detector_is_random(const struct loss_detector *d, int64_t now_ms);

#endif /* P2P_NET_LOSS_DETECTOR_H */
