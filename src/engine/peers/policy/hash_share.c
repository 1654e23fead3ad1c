/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/peers/policy/hash_share.h"

#include <sys/param.h>

enum {
    PARTS = 3, /* answers get one of them, and blocks the others */
    /* So much unused time is kept, so that the leaves of an ordinary download
     * never wait. */
    SLACK_US = 100000,
    MESSAGE_US = 20, /* to receive a request and send its answer */
    LEAST_RATE = 64 * 1024,
    SECOND_US = 1000000,
};

/* The time for which the answer occupies the uplink, or uses up a limit. Blocks
 * may be slow only because of their receivers. Then our uplink has no queue,
 * and the round trip is the better bound. */
static double sending_us(const struct hash_share_answer *a)
{
    const double scaled = (double)a->bytes * SECOND_US;
    const double uplink_us =
        MIN(scaled / MAX(a->upload_rate, LEAST_RATE), a->rtt_us);

    return a->limit > 0 ? MAX(uplink_us, scaled / (double)a->limit) : uplink_us;
}

void hash_share_charge(struct hash_share *h, const struct hash_share_answer *a,
                       int64_t now_ms)
{
    const int64_t begun_us = now_ms * 1000 - a->work_us;
    const int64_t cost_us = MESSAGE_US + a->work_us + (int64_t)sending_us(a);

    h->due_us = MAX(h->due_us, begun_us - SLACK_US) + PARTS * cost_us;
}

int64_t hash_share_due_ms(const struct hash_share *h)
{
    return h->due_us / 1000;
}
