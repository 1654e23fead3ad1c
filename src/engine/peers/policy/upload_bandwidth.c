/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/peers/policy/upload_bandwidth.h"

#include <sys/param.h>

#include "engine/peers/policy/pace.h"

enum {
    FORGET_MS = 60000, /* for the best rate to fade while it is not needed */
    EXPECT_MS = 500,   /* the fastest download counts so long */
    PACING_BURST_MS = 10,
    PACING_LATE_MS = 60,  /* of a late timer are made up for */
    PACING_DRAIN_MS = 80, /* a pause, for a full line's queue to leave */
    PACING_HOLD = 6,      /* samples before the rate rises again */
    REPLY_PART = 20,      /* of a download's rate is needed on the uplink */
    HAVE_BYTES = 200,     /* on the wire, with its acknowledgement */
    EMPTY_MS = 25,        /* of delay, besides that of one block */
    USE_MS = 700,         /* over which use is smoothed */
    LINE_MS = 1500,       /* and the line's rate */
    NEWS_PART = 4,        /* a smaller change is not worth a report */
    NEWS_URGENT_PART = 2,
};

double bandwidth_queue_ms(uint64_t queue, double rate)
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

/* The pacing rate falls back when the line is full. It sinks a little while
 * packets queue up, and else rises ever faster. Takers who answer late look
 * like a full line too, so it rises steeply beyond what round trips have
 * confirmed. */
static void follow_line(struct upload_bandwidth *c, bool is_full,
                        bool has_begun, int64_t now_ms)
{
    /* A line that carries all that pacing lets through is not full, however
     * late its takers answer. A weak one sends too few blocks to show that. */
    bool is_measured = c->was_paced && c->best > 10 * PACE_BLOCK;

    if (is_full && (!is_measured || c->up < 0.8 * bandwidth_pacing(c))) {
        c->full = MAX(c->up, 0.7 * c->best);
        c->full = MAX(c->full, PACE_BLOCK);
        if (!is_measured) {
            c->paced_ms = MAX(c->paced_ms, (double)(now_ms + PACING_DRAIN_MS));
        }
        c->clear_samples = 0;
    } else if (c->full > 0) {
        bool was_tried = c->was_paced && has_begun;

        if (was_tried && !c->was_empty && c->full > 0.7 * c->best) {
            c->full *= 0.96;
            c->clear_samples = 0;
        } else if (was_tried && c->was_empty && c->up > 1.2 * c->confirmed) {
            c->full *= 1.25;
        } else if (was_tried && ++c->clear_samples > PACING_HOLD) {
            c->full *= 1 + 0.005 * (c->clear_samples - PACING_HOLD);
        }
        c->full = MAX(c->full, c->up);
    }
}

/* While requests are kept waiting, it sends all that it can. */
static void follow_use(struct upload_bandwidth *c,
                       const struct bandwidth_counts *now, double span_ms)
{
    const struct bandwidth_counts *then = &c->sampled;
    uint64_t acked = now->acked - then->acked;
    double rate = (double)(acked + now->other - then->other) * 1000 / span_ms;
    bool is_backlogged =
        (then->queue > then->in_flight && now->queue > now->in_flight) ||
        is_standing(then->queue, now->queue, acked);

    c->used += (rate - c->used) * span_ms / (span_ms + USE_MS);
    c->backlog_ms = is_backlogged ? c->backlog_ms + span_ms : 0;
    if (c->backlog_ms > USE_MS && c->line <= 0) {
        c->line = c->used;
    } else if (c->backlog_ms > USE_MS || (c->line > 0 && c->used > c->line)) {
        c->line += (c->used - c->line) * span_ms / (span_ms + LINE_MS);
    }
    if (c->backlog_ms > LINE_MS) { /* it may have been on a faster network */
        c->line = MIN(c->line, 1.2 * c->used);
    }
}

static void estimate(struct upload_bandwidth *c,
                     const struct bandwidth_counts *now, int64_t now_ms)
{
    const struct bandwidth_counts *then = &c->sampled;
    uint64_t acked = now->acked - then->acked;
    double span_ms = (double)(now_ms - c->sampled_ms);
    double rate = (double)acked * 1000 / span_ms;
    bool has_begun = acked + now->in_flight > then->in_flight;
    /* One prompt answer shows that a queue is at a peer, not on our line. So
     * does a short round trip on another connection, which passes our queue
     * too. */
    bool is_full = is_standing(then->in_flight, now->in_flight, acked) &&
                   now->prompt == then->prompt && (has_begun || c->full <= 0);

    c->up += (rate - c->up) / (c->up > 0 ? 3 : 1);
    c->best -= c->best * span_ms / FORGET_MS;
    /* While requests wait it gives all that it can, however fast it once was.
     * A few blocks may only be waiting for one lost packet. */
    if (!c->was_paced && !c->was_empty &&
        is_standing(then->queue, now->queue, acked)) {
        c->stood += MIN(then->queue, now->queue) - acked;
        is_full |= is_standing(then->in_flight, now->in_flight, acked / 2);
    } else {
        c->stood = 0;
    }
    if (c->stood > 2 * PACE_START) {
        c->up = MIN(c->up, 4 * MAX(rate, c->sample_rate) + PACE_START);
        c->best = MIN(c->best + (c->up - c->best) / 16, 3 * c->up);
    }
    c->sample_rate = rate;
    c->best = MAX(c->best, c->up);
    if (!c->was_empty && is_standing(then->in_flight, now->in_flight, acked)) {
        c->confirmed = c->best;
    }
    follow_line(c, is_full && !c->was_clear && !c->was_empty, has_begun,
                now_ms);
}

void bandwidth_expect(struct upload_bandwidth *c,
                      const struct bandwidth_download *d, int64_t now_ms)
{
    c->was_empty |= d->least_delay / 1000 <
                    EMPTY_MS + bandwidth_queue_ms(PACE_BLOCK, c->best) / 2;
    c->was_clear |= 4 * d->least_delay < d->upload_delay;
    if (d->rate >= c->down || now_ms - c->down_ms > EXPECT_MS) {
        c->down = d->rate;
        c->down_ms = now_ms;
    }
}

void bandwidth_sample(struct upload_bandwidth *c,
                      const struct bandwidth_counts *now, int64_t now_ms)
{
    int64_t span = now_ms - c->sampled_ms;

    if (span < BANDWIDTH_SAMPLE_MS) {
        return;
    }
    if (span < BANDWIDTH_REST_MS) {
        estimate(c, now, now_ms);
        follow_use(c, now, (double)span);
    } else {
        *c = (struct upload_bandwidth){.best = c->best,
                                       .line = c->line,
                                       .down = c->down,
                                       .down_ms = c->down_ms,
                                       .rested = now->acked};
    }
    if (now_ms - c->down_ms > 2 * EXPECT_MS) {
        c->down = 0;
    }
    c->sampled = *now;
    c->sampled_ms = now_ms;
    c->was_paced = c->was_clear = c->was_empty = false;
}

/* Among equals every uplink is needed whole. */
double bandwidth_pacing(const struct upload_bandwidth *c)
{
    if (c->full <= 0 || c->down < 1.3 * c->full) {
        return 0;
    }
    return MAX(c->full - c->down / REPLY_PART, c->full / 6);
}

unsigned bandwidth_allow(struct upload_bandwidth *c,
                         const struct bandwidth_counts *now, bool is_sending,
                         unsigned blocks, int64_t now_ms)
{
    double rate = bandwidth_pacing(c);

    /* Slow start: on a weak line a first burst would take seconds to leave. */
    if (is_sending && c->full <= 0 && c->down > 0 &&
        now->acked - c->rested < BANDWIDTH_SLOW_START &&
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

void bandwidth_spend(struct upload_bandwidth *c, uint64_t bytes, int64_t now_ms)
{
    double rate = bandwidth_pacing(c);

    if (rate > 0) {
        c->paced_ms = MAX(c->paced_ms, (double)(now_ms - PACING_LATE_MS)) +
                      bandwidth_queue_ms(bytes, rate);
    }
}

bool bandwidth_batches_haves(const struct upload_bandwidth *c,
                             uint32_t piece_length, uint32_t peers)
{
    return c->full > 0 &&
           c->down / piece_length * peers * HAVE_BYTES > c->full / 8;
}

double bandwidth_most(const struct upload_bandwidth *c, uint64_t limit)
{
    if (limit > 0 && (c->line <= 0 || (double)limit < c->line)) {
        return (double)limit;
    }
    return c->line;
}

int bandwidth_use(const struct upload_bandwidth *c, uint64_t limit)
{
    double most = bandwidth_most(c, limit);

    if (most <= 0) {
        return c->used < PACE_BLOCK ? 0 : -1;
    }
    return (int)MIN(100 * c->used / most + 0.5, 100);
}

static bool differ(double a, double b, unsigned part)
{
    return MAX(a, b) - MIN(a, b) > MAX(a, b) / part;
}

double bandwidth_others_ms(const struct bandwidth_report *r)
{
    return bandwidth_queue_ms(r->queue - MIN(r->own, r->queue),
                              (double)r->rate);
}

bool bandwidth_is_news(const struct bandwidth_report *now,
                       const struct bandwidth_report *told, int64_t age_ms)
{
    double others = bandwidth_others_ms(now), then = bandwidth_others_ms(told);

    if (differ((double)now->rate, (double)told->rate, NEWS_URGENT_PART) ||
        (others < BANDWIDTH_URGENT_MS && then >= PACE_BUSY_MS)) {
        return age_ms >= BANDWIDTH_URGENT_MS;
    }
    return age_ms >= BANDWIDTH_NEWS_MS &&
           (differ((double)now->queue, (double)told->queue, NEWS_PART) ||
            differ((double)now->rate, (double)told->rate, NEWS_PART) ||
            (differ(others, then, NEWS_PART) && MAX(others, then) >= 1));
}
