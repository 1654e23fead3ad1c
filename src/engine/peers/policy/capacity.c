/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/peers/policy/capacity.h"

#include <sys/param.h>

#include "engine/peers/policy/pace.h"

enum {
    FORGET_MS = 60000, /* for the best rate to fade while it is not needed */
    EXPECT_MS = 500,   /* the fastest download counts so long */
    PACING_BURST_MS = 10,
    PACING_DRAIN_MS = 80, /* a pause, for a full line's queue to leave */
    PACING_HOLD = 6,      /* samples before the rate rises again */
    REPLY_PART = 20,      /* of a download's rate is needed on the uplink */
    HAVE_BYTES = 200,     /* on the wire, with its acknowledgement */
};

double capacity_queue_ms(uint64_t queue, double rate)
{
    if (rate <= 0) {
        return queue > 0 ? PACE_BUSY_MS : 0;
    }
    return (double)queue * 1000 / rate;
}

/* Bytes that were waiting at the last sample have not all left since. */
static bool is_standing(uint64_t before, uint64_t now, uint64_t acked)
{
    return MIN(before, now) > acked + PACE_BLOCK;
}

/* The pacing rate falls back when the line is full, and else rises ever faster.
 */
static void follow_line(struct capacity *c, bool is_full, bool has_begun,
                        int64_t now_ms)
{
    /* A line that carries all that pacing lets through is not full, however
     * late its takers answer. A weak one sends too few blocks to show that. */
    bool is_measured = c->was_paced && c->best > 10 * PACE_BLOCK;

    if (is_full && (!is_measured || c->up < 0.8 * capacity_pacing(c))) {
        c->full = MAX(c->up, 0.7 * c->best);
        c->full = MAX(c->full, PACE_BLOCK);
        if (!is_measured) {
            c->paced_ms = MAX(c->paced_ms, (double)(now_ms + PACING_DRAIN_MS));
        }
        c->clear_samples = 0;
    } else if (c->full > 0) {
        if (c->was_paced && has_begun && ++c->clear_samples > PACING_HOLD) {
            c->full *= 1 + 0.005 * (c->clear_samples - PACING_HOLD);
        }
        c->full = MAX(c->full, c->up);
    }
}

static void estimate(struct capacity *c, const struct capacity_counts *now,
                     int64_t now_ms)
{
    const struct capacity_counts *then = &c->sampled;
    uint64_t acked = now->acked - then->acked;
    double span_ms = (double)(now_ms - c->sampled_ms);
    double rate = (double)acked * 1000 / span_ms;
    bool has_begun = acked + now->in_flight > then->in_flight;
    /* One prompt answer shows that a queue is at a peer, not on our line. */
    bool is_full = is_standing(then->in_flight, now->in_flight, acked) &&
                   now->prompt == then->prompt && (has_begun || c->full <= 0);

    c->up += (rate - c->up) / (c->up > 0 ? 3 : 1);
    c->best -= c->best * span_ms / FORGET_MS;
    /* While requests wait it gives all that it can, however fast it once was.
     */
    if (!c->was_paced && is_standing(then->queue, now->queue, acked)) {
        c->up = MIN(c->up, 4 * rate + PACE_START);
        c->best = MIN(c->best + (c->up - c->best) / 16, 3 * c->up);
        is_full |= is_standing(then->in_flight, now->in_flight, acked / 2);
    }
    c->best = MAX(c->best, c->up);
    follow_line(c, is_full && !c->was_clear, has_begun, now_ms);
}

void capacity_expect(struct capacity *c, const struct capacity_download *d,
                     int64_t now_ms)
{
    c->was_clear |= 4 * d->least_rtt < d->upload_rtt;
    if (d->rate >= c->down || now_ms - c->down_ms > EXPECT_MS) {
        c->down = d->rate;
        c->down_ms = now_ms;
    }
}

void capacity_sample(struct capacity *c, const struct capacity_counts *now,
                     int64_t now_ms)
{
    int64_t span = now_ms - c->sampled_ms;

    if (span < CAPACITY_SAMPLE_MS) {
        return;
    }
    if (span < CAPACITY_REST_MS) {
        estimate(c, now, now_ms);
    } else {
        *c = (struct capacity){.best = c->best,
                               .down = c->down,
                               .down_ms = c->down_ms,
                               .rested = now->acked};
    }
    if (now_ms - c->down_ms > 2 * EXPECT_MS) {
        c->down = 0;
    }
    c->sampled = *now;
    c->sampled_ms = now_ms;
    c->was_paced = c->was_clear = false;
}

/* Among equals every uplink is needed whole. */
double capacity_pacing(const struct capacity *c)
{
    if (c->full <= 0 || c->down < 1.7 * c->full) {
        return 0;
    }
    return MAX(c->full - c->down / REPLY_PART, c->full / 3);
}

unsigned capacity_allow(struct capacity *c, const struct capacity_counts *now,
                        bool is_sending, unsigned blocks, int64_t now_ms)
{
    double rate = capacity_pacing(c);

    /* Slow start: on a weak line a first burst would take seconds to leave. */
    if (is_sending && c->full <= 0 && c->down > 0 &&
        now->acked - c->rested < CAPACITY_SLOW_START &&
        now->in_flight >= 2 * PACE_BLOCK + (now->acked - c->rested) / 2) {
        c->paced_ms = (double)(now_ms + PACING_BURST_MS);
        return 0;
    }
    if (rate <= 0) {
        return blocks;
    }
    if ((double)now_ms < c->paced_ms) {
        c->was_paced = true;
        return 0;
    }
    return (unsigned)MIN(blocks,
                         1 + rate * PACING_BURST_MS / 1000 / PACE_BLOCK);
}

void capacity_spend(struct capacity *c, uint64_t bytes, int64_t now_ms)
{
    double rate = capacity_pacing(c);

    if (rate > 0) {
        c->paced_ms = MAX(c->paced_ms, (double)(now_ms - PACING_BURST_MS)) +
                      capacity_queue_ms(bytes, rate);
    }
}

bool capacity_batches_haves(const struct capacity *c, uint32_t piece_length,
                            uint32_t peers)
{
    return c->full > 0 &&
           c->down / piece_length * peers * HAVE_BYTES > c->full / 8;
}

double capacity_weight(uint64_t queue, uint64_t rate, double seeder_rate,
                       double surplus)
{
    double known = rate > 0 ? (double)rate : MAX(seeder_rate, PACE_START);
    double weight = (known + MAX(surplus, 0)) /
                    (capacity_queue_ms(queue, (double)rate) + PACE_BUSY_MS);

    return weight * weight;
}
