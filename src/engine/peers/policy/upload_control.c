/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/peers/policy/upload_control.h"

#include <float.h>
#include <sys/param.h>

enum {
    MARGIN_MS = 25,       /* above the baseline: the line is full */
    FIRST_MARGIN_MS = 60, /* while no baseline is known */
    NOISE_MOST_MS = 125,
    LONG_QUEUE_MS = 100, /* smoothed round trips do not show its length */
    CROWDED_MS = 250,    /* a round trip with somebody else's queue in it */
    DRAIN_MOST_MS = 8000,
    SETTLE_MS = 400,
    RECHECK_MS = 20000, /* a high baseline is tested so often */
    PEAK_MS = 3000,
    PAUSE_MS = 1000,    /* between samples: the uploads had stopped */
    TURN_MS = 5,        /* of the rate go in one turn */
    BURST_MS = 20,      /* makes up for late timers */
    WAIT_MOST_MS = 100, /* the rate may change meanwhile */
    QUEUE_BLOCKS = 3,   /* under way: up to so many say nothing of the line */
    FALL_PERIODS = 8,
    RATE_LEAST = 2 * UPLOAD_CONTROL_BLOCK,
};

/* Parts of what the line carries. The floor is above a quarter, since a full
 * queue loses packets. */
static const double DRAIN_PART = 0.25, SETTLE_PART = 0.85, PROBE_PART = 0.95,
                    FLOOR_PART = 1.0 / 3;

/* Parts by which the rate grows with a sample. */
static const double STEP_LEAST = 0.001, STEP_UNSURE = 0.008, STEP_EAGER = 0.03,
                    STEP_MOST = 0.12;

/* ---- Measuring --------------------------------------------------------- */

static double best_guess(const struct upload_control *y)
{
    return MAX(MAX(y->line, y->rate), RATE_LEAST);
}

/* A block leaves in one burst, so on a slow line it is a queue by itself. */
static double block_ms(const struct upload_control *y)
{
    return y->line > 0 ? UPLOAD_CONTROL_BLOCK * 1000 / best_guess(y) : 0;
}

/* The longest that our own queue can be. Unlike a smoothed round trip this has
 * no lag, but it includes what waits elsewhere. A long shortest round trip may
 * have had a queue in it. */
static double backlog_ms(const struct upload_control *y)
{
    return (double)y->samples[0].unacked * 1000 / best_guess(y) -
           MIN(y->samples[0].least_ms, LONG_QUEUE_MS);
}

/* The backlog that has lasted. One sample may catch a fresh block, or a late
 * ACK. */
static double standing_ms(const struct upload_control *y)
{
    uint64_t now = y->samples[0].unacked;
    uint64_t grown = now - MIN(now, y->samples[1].unacked);

    return backlog_ms(y) - (double)grown * 1000 / best_guess(y);
}

/* A round trip without our own burst. The shortest one counts too: somebody
 * else's queue may have been there from the beginning. */
static double foreign_ms(const struct upload_control *y, double delay_ms)
{
    return y->samples[0].least_ms +
           MAX(delay_ms - MIN(block_ms(y), 2 * LONG_QUEUE_MS), 0);
}

/* Somebody else's queue swells and ebbs by a part of its length. */
static double margin_ms(const struct upload_control *y)
{
    double least = y->line > 0 ? MARGIN_MS + y->noise_ms : FIRST_MARGIN_MS;

    return MAX(least, foreign_ms(y, y->baseline_ms) / 2 - MARGIN_MS);
}

/* The rate over the last `periods`, or as many as there are. */
static double delivered(const struct upload_control *y, unsigned periods)
{
    const struct upload_control_sample *now = y->samples;
    const struct upload_control_sample *then =
        &y->samples[MIN(periods, y->count - 1)];

    return (double)(now->acked - then->acked) * 1000 /
           (double)MAX(now->ms - then->ms, UPLOAD_CONTROL_SAMPLE_MS);
}

/* The periods in which the line carries so many blocks, or `least`. */
static unsigned periods_for(const struct upload_control *y, int blocks,
                            unsigned least)
{
    return (unsigned)MAX(blocks * block_ms(y) / UPLOAD_CONTROL_SAMPLE_MS,
                         least);
}

/* Whether more than so many blocks were under way throughout. */
static bool has_stood(const struct upload_control *y, unsigned blocks,
                      unsigned periods)
{
    for (unsigned i = 0; i <= periods; i++) {
        if (i >= y->count ||
            y->samples[i].unacked <= (uint64_t)blocks * UPLOAD_CONTROL_BLOCK) {
            return false;
        }
    }
    return true;
}

/* Our queue consists of our bytes. With few under way the delay is elsewhere:
 * on the way back, in the air, or at the takers. */
static bool may_be_our_queue(const struct upload_control *y)
{
    if (y->line <= 0) {
        return has_stood(y, QUEUE_BLOCKS, 5);
    }
    return has_stood(y, 1, 0) && (backlog_ms(y) > 0 || has_stood(y, 8, 0));
}

/* Far less gets through than is allowed, and not for a moment only. Somebody
 * else's upload looks the same, so the test is not repeated at once. */
static bool has_line_fallen(const struct upload_control *y)
{
    unsigned periods = FALL_PERIODS;
    double allowed = 0;

    for (unsigned i = 0; i < periods; i++) {
        allowed += y->samples[i].rate / periods;
        if (y->samples[i].delay_ms < LONG_QUEUE_MS + block_ms(y)) {
            return false;
        }
    }
    return (y->fallen_ms == 0 ||
            y->samples[0].ms - y->fallen_ms > RECHECK_MS) &&
           has_stood(y, QUEUE_BLOCKS, periods) &&
           delivered(y, periods) < 0.8 * allowed;
}

/* A long queue loses packets, and a repair acknowledges much at once. */
static void follow_peak(struct upload_control *y)
{
    const struct upload_control_sample *now = y->samples;
    unsigned periods = MIN(periods_for(y, 20, 12), UPLOAD_CONTROL_SAMPLES - 1);

    if (now->ms - y->peak_ms > PEAK_MS) {
        y->peaks[1] = y->peaks[0];
        y->peaks[0] = 0;
        y->peak_ms = now->ms;
    }
    if (y->count > periods && now->delay_ms < LONG_QUEUE_MS + block_ms(y)) {
        y->peaks[0] = MAX(y->peaks[0], delivered(y, periods));
    }
}

/* The delay has risen: what does that say of the line? */
static void measure_line(struct upload_control *y)
{
    double before = y->line, peak = MAX(y->peaks[0], y->peaks[1]);
    bool is_growing = y->rate <= 0 || y->rate > 1.3 * before;
    double got = delivered(y, is_growing ? 3 : periods_for(y, 8, 4));

    if (has_line_fallen(y)) {
        y->line = delivered(y, FALL_PERIODS);
        y->peaks[0] = y->peaks[1] = 0;
        y->fallen_ms = y->samples[0].ms;
    } else if (y->rate >= before) { /* we have filled it */
        y->line = MAX(MAX(got, peak), 0.9 * before);
        y->step = STEP_LEAST;
        y->noise_ms *= 0.6;
        y->alarms = 0;
    } else { /* it has carried more, so the cause may be elsewhere */
        y->line = MAX(peak, 0.97 * before);
        if (++y->alarms > 1) {
            y->noise_ms = MIN(y->noise_ms + MARGIN_MS, NOISE_MOST_MS);
        }
    }
    if (y->rate > 0) {
        y->line = MIN(y->line, MAX(y->rate, before));
    }
    y->line = MAX(y->line, RATE_LEAST);
}

/* ---- Phases ------------------------------------------------------------ */

static void enter(struct upload_control *y, enum upload_control_phase phase,
                  int64_t now_ms, double span_ms)
{
    y->phase = phase;
    y->phase_ms = now_ms;
    y->until_ms = now_ms + (int64_t)span_ms;
}

static void set_rate(struct upload_control *y, double part)
{
    y->rate = MAX(part * y->line, MIN(part, FLOOR_PART) * y->known);
}

static void begin_draining(struct upload_control *y)
{
    const struct upload_control_sample *now = y->samples;
    double before = y->rate > 0 ? y->line : 0, span_ms;

    y->line = before;
    y->is_unsure = now->delay_ms > LONG_QUEUE_MS + block_ms(y);
    measure_line(y);
    if (y->line > 1.1 * before || y->line < 0.7 * before) {
        y->step = STEP_UNSURE;
        y->is_unsure = true;
    }
    y->paths = now->paths;
    set_rate(y, DRAIN_PART);
    if (y->is_unsure) {
        span_ms = MIN(1.5 * backlog_ms(y), DRAIN_MOST_MS);
    } else {
        span_ms =
            1.1 * MIN(MAX(now->delay_ms, backlog_ms(y)), 2 * now->delay_ms);
    }
    enter(y, UPLOAD_CONTROL_DRAINING, now->ms, span_ms);
}

/* The first long queue keeps the line full, and so measures it well. */
static void drain(struct upload_control *y,
                  const struct upload_control_sample *now)
{
    unsigned periods =
        (unsigned)((now->ms - y->phase_ms) / UPLOAD_CONTROL_SAMPLE_MS);

    if (backlog_ms(y) < block_ms(y) + 10) {
        y->until_ms = now->ms;
    } else if ((y->known <= 0 || y->fallen_ms == y->phase_ms) && y->is_unsure &&
               periods >= 2 && delivered(y, 2) > y->line / 2) {
        y->line = MAX(delivered(y, periods + 2), RATE_LEAST);
    }
}

/* DRAINING may be shorter than a period. */
static void follow_clock(struct upload_control *y, int64_t now_ms)
{
    if (y->phase == UPLOAD_CONTROL_DRAINING && now_ms >= y->until_ms) {
        /* On a long way the round trips catch up later. */
        double far_ms = MIN(y->samples[0].least_ms - LONG_QUEUE_MS, CROWDED_MS);

        set_rate(y, SETTLE_PART);
        y->baseline_ms = y->samples[0].delay_ms;
        enter(y, UPLOAD_CONTROL_SETTLING, now_ms,
              SETTLE_MS + 3 * (block_ms(y) + MAX(far_ms, 0)));
    }
}

static void end_settling(struct upload_control *y,
                         const struct upload_control_sample *now)
{
    bool is_crowded = foreign_ms(y, now->delay_ms) >= CROWDED_MS;
    bool is_queued = now->delay_ms > LONG_QUEUE_MS + block_ms(y);

    if (!is_crowded) { /* somebody else's queue may be growing */
        y->known = is_queued ? MAX(y->known, y->line) : y->line;
        y->fallen_ms = 0;
    }
    if (!is_crowded || (y->known <= 0 && !is_queued)) { /* or a long way */
        y->low_backlog_ms = DBL_MAX;
        set_rate(y, PROBE_PART);
        enter(y, UPLOAD_CONTROL_PROBING, now->ms, 0);
    } else if (y->known <= 0 && !y->has_drained_twice &&
               now->least_ms < CROWDED_MS) {
        y->has_drained_twice = true;
        begin_draining(y);
    } else {
        y->rate = FLOOR_PART * y->known;
        enter(y, UPLOAD_CONTROL_SHARING, now->ms, RECHECK_MS);
    }
}

/* If the rate does not hold us back, the queue may be ours after all. */
static void share(struct upload_control *y,
                  const struct upload_control_sample *now)
{
    if (y->known > 0 && foreign_ms(y, now->delay_ms) < CROWDED_MS) {
        y->line = MAX(y->line, 0.8 * y->known);
        y->step = STEP_EAGER;
        y->noise_ms = 0;
        y->baseline_ms = now->delay_ms;
        enter(y, UPLOAD_CONTROL_SETTLING, now->ms, SETTLE_MS);
    } else if (y->held > 0.5) {
        y->until_ms = now->ms + RECHECK_MS;
    } else if (now->ms >= y->until_ms && has_stood(y, QUEUE_BLOCKS, 5)) {
        y->rate = y->known = 0;
        begin_draining(y);
    }
}

static bool must_drain(const struct upload_control *y,
                       const struct upload_control_sample *now)
{
    double risen_ms = now->delay_ms - y->baseline_ms, margin = margin_ms(y);
    /* Far above the last measurement, what piles up is at a slow taker. */
    bool is_near_line = y->known > 0 && y->rate < 1.4 * y->line;
    double most_ms = y->low_backlog_ms + margin;
    bool is_piling_up =
        is_near_line && backlog_ms(y) > most_ms + 1.3 * block_ms(y);
    bool is_high = now->delay_ms > block_ms(y) + MARGIN_MS + y->noise_ms;

    /* Many takers of a slow line get a block so seldom that their round trips
     * lag by seconds. If most have one under way, the queue is ours. */
    if (is_near_line && standing_ms(y) > most_ms + block_ms(y) / 2 &&
        block_ms(y) > 2 * MARGIN_MS && now->sending > 2 &&
        2 * now->sending >= now->paths) {
        return true;
    }
    return risen_ms > (is_piling_up ? margin / 3 : margin) ||
           (is_high && now->ms - y->phase_ms > RECHECK_MS);
}

/* The last measurement says little if its paths were slow and a new one has
 * come. */
static void raise_rate(struct upload_control *y,
                       const struct upload_control_sample *now)
{
    if (now->paths > 1.4 * y->paths) {
        y->step = MAX(y->step, STEP_EAGER);
    }
    y->rate *= 1 + y->step;
    if (y->rate > 1.2 * y->line) {
        y->step *= 1.25;
    } else { /* a slow line shows its queue late */
        y->step *= 1 + 40 / (400 + block_ms(y));
    }
    y->step = MIN(y->step, STEP_MOST);
}

static void decide(struct upload_control *y)
{
    const struct upload_control_sample *now = y->samples;

    y->baseline_ms = MIN(y->baseline_ms, now->delay_ms);
    y->low_backlog_ms = MIN(y->low_backlog_ms, backlog_ms(y));
    if (y->phase == UPLOAD_CONTROL_DRAINING) {
        drain(y, now);
    } else if (y->phase == UPLOAD_CONTROL_SHARING) {
        share(y, now);
    } else if (has_line_fallen(y)) {
        begin_draining(y);
    } else if (y->phase == UPLOAD_CONTROL_SETTLING) {
        if (now->ms >= y->until_ms) {
            end_settling(y, now);
        }
    } else if (may_be_our_queue(y) && must_drain(y, now)) {
        begin_draining(y);
    } else if (y->was_held) {
        raise_rate(y, now);
    }
}

/* ---- Samples and turns ------------------------------------------------- */

static void grant(struct upload_control *y, int64_t now_ms)
{
    double rate = y->rate;

    if (now_ms > y->granted_ms) {
        y->granted += rate * (double)(now_ms - y->granted_ms) / 1000;
        y->granted = MIN(y->granted, y->booked + rate * BURST_MS / 1000);
        y->granted_ms = now_ms;
    }
    follow_clock(y, now_ms);
}

static void take_sample(struct upload_control *y)
{
    if ((double)(y->next.ms - y->samples[0].ms) > PAUSE_MS + block_ms(y)) {
        y->count = 0;
        y->held = 0;
    }
    if (y->phase_ms == 0) { /* the first PROBING begins with the first upload */
        y->phase_ms = y->next.ms;
    }
    y->count = MIN(y->count + 1, UPLOAD_CONTROL_SAMPLES);
    for (unsigned i = y->count - 1; i > 0; i--) {
        y->samples[i] = y->samples[i - 1];
    }
    y->next.delay_ms = MAX(y->next.delay_ms - y->next.return_ms, 0);
    y->samples[0] = y->next;
    y->samples[0].rate = y->rate;
    /* A connection on another thread may have missed this period. */
    y->samples[0].delay_ms = MIN(y->next.delay_ms, y->former_ms);
    y->former_ms = y->next.delay_ms;
    follow_peak(y);
    decide(y);
    y->held += (y->was_held - y->held) / 8;
    y->was_held = false;
}

void upload_control_observe(struct upload_control *y,
                            const struct upload_control_path *p, int64_t now_ms)
{
    struct upload_control_sample *s = &y->next;
    double delay_ms = p->rtt_ms - p->least_ms;

    grant(y, now_ms);
    if (now_ms / UPLOAD_CONTROL_SAMPLE_MS > s->ms / UPLOAD_CONTROL_SAMPLE_MS) {
        take_sample(y);
        *s = (struct upload_control_sample){.ms = now_ms,
                                            .acked = s->acked,
                                            .delay_ms = delay_ms,
                                            .least_ms = p->least_ms,
                                            .return_ms = p->return_ms};
    }
    s->paths++;
    s->sending += p->unacked > 0;
    s->unacked += p->unacked;
    s->acked += p->acked;
    s->delay_ms = MIN(s->delay_ms, delay_ms);
    s->least_ms = MIN(s->least_ms, p->least_ms);
    s->return_ms = MIN(s->return_ms, p->return_ms);
    follow_clock(y, now_ms);
}

size_t upload_control_allow(struct upload_control *y,
                            struct upload_control_turn *t, int64_t now_ms,
                            int64_t *due_ms)
{
    double rate, wait_ms;

    if (y->rate <= 0) {
        return SIZE_MAX;
    }
    grant(y, now_ms);
    rate = y->rate;
    if (t->bytes == 0 && t->rest >= UPLOAD_CONTROL_BLOCK / 2 &&
        now_ms <= t->rest_ms) {
        y->granted -= (double)t->rest;
        t->at = y->granted;
        t->bytes = t->rest;
    } else if (t->bytes == 0) {
        t->at = y->booked;
        t->bytes = (size_t)MAX(rate * TURN_MS / 1000, UPLOAD_CONTROL_BLOCK);
        y->booked += (double)t->bytes;
    }
    if (t->at <= y->granted) {
        return MAX(t->bytes, UPLOAD_CONTROL_BLOCK);
    }
    y->was_held = true;
    wait_ms = MIN((t->at - y->granted) * 1000 / rate, WAIT_MOST_MS);
    *due_ms = now_ms + 1 + (int64_t)wait_ms;
    if (y->phase == UPLOAD_CONTROL_DRAINING && y->until_ms > now_ms) {
        *due_ms = MIN(*due_ms, y->until_ms);
    }
    return 0;
}

void upload_control_spend(struct upload_control *y,
                          struct upload_control_turn *t, size_t bytes)
{
    size_t rest = t->bytes - MIN(bytes, t->bytes);

    if (rest > 0) {
        y->granted += (double)rest;
    } else if (y->rate > 0) {
        y->booked += (double)(bytes - t->bytes);
    }
    *t = (struct upload_control_turn){0};
    if (bytes > 0 && bytes < UPLOAD_CONTROL_BLOCK) {
        t->rest = rest;
        t->rest_ms = y->granted_ms;
    }
}

bool upload_control_is_holding(const struct upload_control *y, int64_t now_ms)
{
    return y->held > 0.5 && now_ms - y->next.ms < PAUSE_MS;
}
