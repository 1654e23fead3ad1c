/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/peers/policy/upload_control.h"

#include <float.h>
#include <sys/param.h>

/* These were tuned on tests/lib/linksim.c. First, lengths of the queue: */
enum {
    EMPTY_MS = 6,    /* less is noise */
    DRAINED_MS = 10, /* a drain may end */
    TARGET_MS = 22,
    TOLERANCE_MS = 15, /* above the target */
    RESERVE_STEP_MS = 15,
    RESERVE_MOST_MS = 50,
    TRUSTED_MS = 35, /* a longer minimum round trip may contain a queue */
    START_MS = 60,   /* pacing starts */
    LONG_QUEUE_MS = 100,
    COMPETING_MS = 250, /* if it survives a drain, it is another upload's */
};

/* Durations. */
enum {
    INTERVAL_MS = 200,   /* to measure the delivery rate */
    STEER_MS = 160,      /* to correct the queue's length */
    PROBE_WAIT_MS = 250, /* of an empty queue, before the rate accelerates */
    DRAIN_WAIT_MS = 120, /* of a high queue, before a drain */
    DRAIN_PERIOD_MS = 1500,
    DRAIN_MS = 500,     /* that a drain should take */
    FLAT_MS = 150,      /* without progress, after which a drain ends */
    RECHECK_MS = 10000, /* of not getting our share beside another upload */
    PAUSE_MS = 1000,    /* between samples: the uploads had stopped */
    TURN_MS = 5,        /* of the rate go in one turn */
    BURST_MS = 20,      /* makes up for late timers */
    WAIT_MOST_MS = 100, /* the rate may change meanwhile */
};

enum { RATE_LEAST = 2 * UPLOAD_CONTROL_BLOCK };

/* Fractions of the bandwidth. Losses in a full queue reduce the share. */
static const double CUT_LEAST = 0.15, CUT_MOST = 0.5, REFILL = 0.05,
                    COMPETING_SHARE = 0.38;

/* Fractions for each sample. */
static const double GROWTH = 0.1, PULL_TO_PEAK = 0.25, FADE = 0.02;

/* ---- Measuring --------------------------------------------------------- */

static double transmit_ms(const struct upload_control *c, double bytes)
{
    return c->bandwidth > 0 ? bytes * 1000 / c->bandwidth : 0;
}

/* A block leaves in one burst. On a slow link it is a queue by itself. */
static double block_ms(const struct upload_control *c)
{
    return transmit_ms(c, UPLOAD_CONTROL_BLOCK);
}

/* A duration, extended so that it spans whole blocks on a slow link. */
static double padded_ms(const struct upload_control *c, int ms)
{
    return ms + 2 * block_ms(c);
}

static double interval_ms(const struct upload_control *c)
{
    return INTERVAL_MS + 8 * block_ms(c);
}

static const struct upload_control_sample *
sample_ago(const struct upload_control *c, double ms)
{
    double periods = MAX(ms / UPLOAD_CONTROL_SAMPLE_MS, 1);

    return &c->samples[(unsigned)MIN(periods, c->count - 1)];
}

static double delivery_rate(const struct upload_control *c, double span_ms)
{
    const struct upload_control_sample *now = c->samples;
    const struct upload_control_sample *then = sample_ago(c, span_ms);
    double rate = (double)(now->acked - then->acked) * 1000 /
                  (double)MAX(now->ms - then->ms, UPLOAD_CONTROL_SAMPLE_MS / 2);

    return MAX(rate, RATE_LEAST);
}

/* Delayed ACKs arrive together, which does not mean a faster link. */
static double sustained_rate(const struct upload_control *c)
{
    return MIN(delivery_rate(c, interval_ms(c)),
               delivery_rate(c, 2 * interval_ms(c)));
}

/* The longest queue that our bytes in flight can make. */
static double backlog_ms(const struct upload_control *c)
{
    double rate = MIN(c->bandwidth, delivery_rate(c, 2 * interval_ms(c)));

    return c->samples[0].in_flight * 1000 / rate -
           MIN(c->samples[0].least_ms, TRUSTED_MS);
}

/* Our queuing delay, without the wait of a packet behind its own block. */
static double queue_ms(const struct upload_control *c)
{
    double delay = c->samples[0].delay_ms - MAX(c->base_ms, block_ms(c) / 8);

    delay = MIN(delay, backlog_ms(c));
    return MAX(delay, 0);
}

/* The time until a change of the rate shows in the delay. */
static double lag_ms(const struct upload_control *c)
{
    return c->samples[0].least_ms + c->base_ms + queue_ms(c) + block_ms(c);
}

/* How much the queue has grown within that time. */
static double unseen_ms(const struct upload_control *c)
{
    double left_ms = lag_ms(c), sum = 0;

    for (unsigned i = 0; i + 1 < c->count && left_ms > 0; i++) {
        const struct upload_control_sample *s = &c->samples[i];
        double span_ms = (double)(s->ms - s[1].ms);

        sum += (transmit_ms(c, s->sent - s[1].sent) - span_ms) *
               MIN(left_ms / span_ms, 1);
        left_ms -= span_ms;
    }
    return sum;
}

/* Compares with the time when each connection got its previous block. */
static bool is_delay_falling(const struct upload_control *c)
{
    const struct upload_control_sample *now = c->samples;

    return sample_ago(c, UPLOAD_CONTROL_SAMPLE_MS + now->paths * block_ms(c))
                   ->delay_ms -
               now->delay_ms >=
           EMPTY_MS;
}

/* ---- Choosing the rate ------------------------------------------------- */

/* Whether unpaced uploads have built a queue. With few bytes in flight, a delay
 * arises elsewhere: on the way back, in the air, or at the peers. */
static bool has_filled_link(const struct upload_control *c)
{
    for (unsigned i = 0; i < 6; i++) {
        if (i >= c->count ||
            c->samples[i].in_flight <= 3 * UPLOAD_CONTROL_BLOCK) {
            return false;
        }
    }
    /* Another upload's queue swells and ebbs by a part of its length. */
    return c->samples[0].delay_ms - c->base_ms >
           MAX(START_MS, (c->samples[0].least_ms + c->base_ms) / 2);
}

static void begin_drain(struct upload_control *c, double queue)
{
    double cut = MAX(queue / padded_ms(c, DRAIN_MS), CUT_LEAST);

    c->rate = c->bandwidth * (1 - MIN(cut, CUT_MOST));
    c->is_draining = true;
    c->has_fallen = false;
    c->lowest = c->samples[0].in_flight;
    c->lowest_ms = c->samples[0].ms;
}

static void end_drain(struct upload_control *c)
{
    /* A smoothed round trip may still contain the queue that has just left. */
    double most_ms = MAX(2 * backlog_ms(c) + block_ms(c) / 3, 0);

    c->base_ms = MIN(c->samples[0].delay_ms, most_ms);
    c->rate = (1 + REFILL) * c->bandwidth;
    c->is_draining = false;
    c->drained_ms = c->samples[0].ms;
    c->empty_ms = c->busy_ms = c->high_ms = 0;
}

static void drain(struct upload_control *c)
{
    const struct upload_control_sample *now = c->samples;
    double risen_ms = transmit_ms(c, now->in_flight - c->lowest);
    bool is_empty, is_flat, is_rising, has_no_effect;

    if (risen_ms < -EMPTY_MS) {
        /* A queue that leaves faster shows that the link has recovered. */
        double latest = delivery_rate(c, interval_ms(c) / 3);
        double plausible = MAX(c->peak, sustained_rate(c));

        c->bandwidth = MAX(c->bandwidth, MIN(latest, plausible));
        c->lowest = now->in_flight;
        c->lowest_ms = now->ms;
        c->has_fallen = true;
    }
    /* Progress may pause for a round trip while losses are repaired. */
    is_flat = (double)(now->ms - c->lowest_ms) >=
                  MAX(padded_ms(c, FLAT_MS), queue_ms(c)) &&
              !is_delay_falling(c);
    /* A minimum round trip that still falls had a queue in it. */
    is_empty =
        backlog_ms(c) < DRAINED_MS ||
        (now->delay_ms < DRAINED_MS && now[1].least_ms - now->least_ms < 1);
    is_rising =
        risen_ms > TARGET_MS + block_ms(c) / 3 && queue_ms(c) > TARGET_MS;
    has_no_effect = is_flat && !c->has_fallen && !c->is_competing &&
                    queue_ms(c) > 2 * LONG_QUEUE_MS;
    if (is_rising || has_no_effect) { /* the link has slowed down */
        c->bandwidth = delivery_rate(c, interval_ms(c));
        begin_drain(c, queue_ms(c));
    } else if (is_flat || is_empty) {
        end_drain(c);
    }
}

static double target_ms(const struct upload_control *c)
{
    return MAX(TARGET_MS - block_ms(c) / 4, TARGET_MS / 2.0) + c->reserve_ms;
}

/* The rate that brings the queue to the target. */
static double steered_rate(const struct upload_control *c, double queue)
{
    double expected = MAX(queue + 0.75 * unseen_ms(c), 0);
    double change = (target_ms(c) - expected) / padded_ms(c, STEER_MS);

    return c->bandwidth * (1 + MAX(change, -CUT_MOST));
}

/* The queue is empty, so the bandwidth is at least the delivery rate. */
static void probe(struct upload_control *c, double delivered)
{
    double overdue_ms, grown, pulled;

    c->bandwidth = MAX(c->bandwidth, delivered);
    c->empty_ms += UPLOAD_CONTROL_SAMPLE_MS;
    overdue_ms = c->empty_ms - lag_ms(c) - padded_ms(c, PROBE_WAIT_MS);
    if (overdue_ms <= 0) {
        c->rate = MAX(steered_rate(c, 0), c->bandwidth);
        return;
    }
    c->reserve_ms = MIN(c->reserve_ms + RESERVE_STEP_MS, RESERVE_MOST_MS);
    grown =
        c->rate * GROWTH * overdue_ms / (UPLOAD_CONTROL_SAMPLE_MS + lag_ms(c));
    pulled = PULL_TO_PEAK * (c->peak - c->rate);
    c->rate = MIN(c->rate + MAX(grown, pulled), 3 * c->bandwidth);
}

static void steer(struct upload_control *c, double delivered, double queue)
{
    const struct upload_control_sample *now = c->samples;
    double since_ms = (double)(now->ms - c->drained_ms);
    /* Otherwise the delivery rate shows only what we have sent. */
    bool was_link_busy =
        c->busy_ms >= interval_ms(c) || c->high_ms > UPLOAD_CONTROL_SAMPLE_MS;

    c->bandwidth =
        was_link_busy ? delivered : MAX(sustained_rate(c), c->bandwidth);
    c->empty_ms = 0;
    if (c->high_ms > DRAIN_WAIT_MS + now->least_ms ||
        since_ms > DRAIN_PERIOD_MS + 10 * lag_ms(c)) {
        begin_drain(c, queue);
    } else {
        c->rate = steered_rate(c, queue);
    }
}

/* While probing raises the delivery rate, a short delay is no full link. */
static bool is_speeding_up(const struct upload_control *c, double delivered)
{
    return c->empty_ms > 0 && c->busy_ms == 0 &&
           delivered > 1.3 * delivery_rate(c, 3 * interval_ms(c));
}

static void track(struct upload_control *c)
{
    double delivered = delivery_rate(c, interval_ms(c)), queue = queue_ms(c);
    double sustained = sustained_rate(c);

    c->peak = MAX(c->peak * (1 - FADE), sustained);
    c->reserve_ms *= 1 - FADE;
    c->high_ms = queue > target_ms(c) + TOLERANCE_MS
                     ? c->high_ms + UPLOAD_CONTROL_SAMPLE_MS
                     : 0;
    c->busy_ms =
        queue > target_ms(c) / 2 ? c->busy_ms + UPLOAD_CONTROL_SAMPLE_MS : 0;
    if (!c->was_held && queue < target_ms(c)) { /* the rate is not the limit */
        c->bandwidth = MAX(c->bandwidth, sustained);
        c->rate = MAX(c->rate, c->bandwidth);
    } else if (queue < EMPTY_MS || is_speeding_up(c, delivered)) {
        probe(c, delivered);
    } else {
        steer(c, delivered, queue);
    }
}

/* Keeps a share of the link beside another program's upload. Its sign is a long
 * delay that remains after a drain, or though we have nearly stopped. */
static void compete(struct upload_control *c)
{
    const struct upload_control_sample *now = c->samples;
    double delay = now->delay_ms - MIN(block_ms(c), 2 * LONG_QUEUE_MS);
    bool is_starving =
        c->rate <= 1.5 * RATE_LEAST && delay + now->least_ms > COMPETING_MS;

    if (delay < LONG_QUEUE_MS && now->least_ms < COMPETING_MS) {
        c->alone = MAX(MIN(c->peak, c->rate), (1 - FADE / 2) * c->alone);
    }
    if (delay < LONG_QUEUE_MS && !is_starving) {
        c->is_competing = false;
    } else if (c->base_ms > COMPETING_MS || is_starving) {
        c->is_competing = true;
    }
    if (!c->is_competing) {
        return;
    }
    if (c->alone <= 0 && is_starving && now->least_ms > COMPETING_MS &&
        now->in_flight <= 3 * UPLOAD_CONTROL_BLOCK) {
        /* It began first, so our share is unknown: leave it to TCP. */
        c->rate = 0;
        c->base_ms = now->delay_ms;
        c->is_competing = false;
        return;
    }
    c->unused_ms = c->held < 0.5 ? c->unused_ms + UPLOAD_CONTROL_SAMPLE_MS : 0;
    if (c->unused_ms > RECHECK_MS) { /* the queue may be ours after all */
        c->is_competing = false;
        c->unused_ms = 0;
        c->base_ms = 0;
        c->alone *= 0.75;
        return;
    }
    c->rate = MAX(c->rate, COMPETING_SHARE * c->alone);
}

static void decide(struct upload_control *c)
{
    c->base_ms = MIN(c->base_ms, c->samples[0].delay_ms);
    if (c->rate <= 0) {
        if (has_filled_link(c)) {
            c->bandwidth = delivery_rate(c, 3 * UPLOAD_CONTROL_SAMPLE_MS);
            begin_drain(c, backlog_ms(c));
        }
        return;
    }
    if (c->is_draining) {
        drain(c);
    } else {
        track(c);
    }
    compete(c);
}

/* ---- Samples and turns ------------------------------------------------- */

static void grant(struct upload_control *c, int64_t now_ms)
{
    double rate = c->rate;

    if (now_ms > c->granted_ms) {
        c->granted += rate * (double)(now_ms - c->granted_ms) / 1000;
        c->granted = MIN(c->granted, c->booked + rate * BURST_MS / 1000);
        c->granted_ms = now_ms;
    }
}

static void close_sample(struct upload_control *c)
{
    struct upload_control_sample *s = c->samples;

    c->is_collecting = false;
    if (s->least_ms >= DBL_MAX) { /* all connections are stale */
        s->delay_ms = s[1].delay_ms;
    } else if (c->count > 1) {
        s->delay_ms = MAX(s->delay_ms - s->return_ms, 0);
        if (s->paths < s[1].paths) { /* one may only have missed this period */
            s->delay_ms = MIN(s->delay_ms, s[1].delay_ms);
        }
        decide(c);
    }
    c->held += (c->was_held - c->held) / 8;
    c->was_held = false;
}

/* After a pause, uploads resume at the last known bandwidth. */
static void forget_samples(struct upload_control *c)
{
    c->count = 0;
    c->held = 0;
    c->is_draining = false;
    c->empty_ms = c->busy_ms = c->high_ms = c->unused_ms = 0;
    if (c->rate > 0) {
        c->rate = MAX(c->rate, c->bandwidth);
    }
}

static void open_sample(struct upload_control *c, int64_t now_ms)
{
    struct upload_control_sample *s = c->samples;
    double early = c->rate > 0 ? MAX(c->spent - c->granted, 0) : 0;

    if ((double)(now_ms - s->ms) > PAUSE_MS + block_ms(c)) {
        forget_samples(c);
    }
    c->count = MIN(c->count + 1, UPLOAD_CONTROL_SAMPLES);
    for (unsigned i = UPLOAD_CONTROL_SAMPLES - 1; i > 0; i--) {
        s[i] = s[i - 1];
    }
    *s = (struct upload_control_sample){.ms = now_ms,
                                        .acked = s->acked,
                                        .sent = (double)c->sent - early,
                                        .in_flight = -early};
    s->delay_ms = s->least_ms = s->return_ms = DBL_MAX;
    c->is_collecting = true;
}

void upload_control_observe(struct upload_control *c,
                            const struct upload_control_path *p, int64_t now_ms)
{
    struct upload_control_sample *s = c->samples;

    grant(c, now_ms);
    if (now_ms / UPLOAD_CONTROL_SAMPLE_MS > s->ms / UPLOAD_CONTROL_SAMPLE_MS) {
        if (c->is_collecting) {
            close_sample(c);
        }
        open_sample(c, now_ms);
    }
    s->paths++;
    s->acked += p->acked;
    s->in_flight += (double)p->unacked;
    if (!p->is_stale) {
        s->delay_ms = MIN(s->delay_ms, p->rtt_ms - p->least_ms);
        s->least_ms = MIN(s->least_ms, p->least_ms);
        s->return_ms = MIN(s->return_ms, p->return_ms);
    }
    /* Waiting for the end of the period would delay every reaction. */
    if (c->is_collecting && s->paths >= s[1].paths) {
        close_sample(c);
    }
}

size_t upload_control_allow(struct upload_control *c,
                            struct upload_control_turn *t, int64_t now_ms,
                            int64_t *due_ms)
{
    double rate, wait_ms;

    if (c->rate <= 0) {
        return SIZE_MAX;
    }
    grant(c, now_ms);
    rate = c->rate;
    if (t->bytes == 0 && t->rest >= UPLOAD_CONTROL_BLOCK / 2 &&
        now_ms <= t->rest_ms) {
        c->granted -= (double)t->rest;
        t->at = c->granted;
        t->bytes = t->rest;
    } else if (t->bytes == 0) {
        t->at = c->booked;
        t->bytes = (size_t)MAX(rate * TURN_MS / 1000, UPLOAD_CONTROL_BLOCK);
        c->booked += (double)t->bytes;
    }
    if (t->at <= c->granted) {
        return MAX(t->bytes, UPLOAD_CONTROL_BLOCK);
    }
    c->was_held = true;
    wait_ms = MIN((t->at - c->granted) * 1000 / rate, WAIT_MOST_MS);
    *due_ms = now_ms + 1 + (int64_t)wait_ms;
    return 0;
}

void upload_control_spend(struct upload_control *c,
                          struct upload_control_turn *t, size_t bytes)
{
    size_t rest = t->bytes - MIN(bytes, t->bytes);

    c->sent += bytes;
    if (bytes > 0) {
        c->spent = t->at + (double)bytes;
    }
    if (rest > 0) {
        c->granted += (double)rest;
    } else if (c->rate > 0) {
        c->booked += (double)(bytes - t->bytes);
    }
    *t = (struct upload_control_turn){0};
    if (bytes > 0 && bytes < UPLOAD_CONTROL_BLOCK) {
        t->rest = rest;
        t->rest_ms = c->granted_ms;
    }
}

void upload_control_refund(struct upload_control *c, size_t bytes)
{
    c->sent -= MIN(c->sent, bytes);
    if (c->rate > 0) {
        c->granted += (double)bytes;
    }
}

bool upload_control_is_holding(const struct upload_control *c, int64_t now_ms)
{
    return c->held > 0.5 && now_ms - c->samples[0].ms < PAUSE_MS;
}
