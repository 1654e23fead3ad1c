/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/peers/policy/superseed.h"

#include <sys/param.h>

#include "engine/peers/policy/upload_bandwidth.h"
#include "engine/peers/policy/pace.h"

enum {
    LEAST = 2,       /* suggestions: one is sent, and the next is requested */
    ROUND_TRIPS = 2, /* suggestion and request, then piece and HAVE */
    FAR_TRIPS = 8,   /* on a long path, lost packets add more */
    SAMPLES = 8,     /* in the mean, as in TCP's smoothed round trip */
    HOPS = 3,        /* until a piece has reached all takers */
    MAIN_RELAY_RATIO = 3,
};

static double fade(struct superseed_recent *r, int64_t now_ms)
{
    if (r->pieces > 0 && now_ms > r->ms) {
        r->pieces /= 1 + (double)(now_ms - r->ms) / r->span_ms;
    }
    r->ms = now_ms;
    return r->pieces;
}

void superseed_arrived(struct superseed_recent *r, uint32_t rtt_ms, bool is_far,
                       int64_t now_ms)
{
    r->pieces = fade(r, now_ms) + 1;
    r->span_ms = SUPERSEED_AHEAD_MS +
                 (double)rtt_ms * (is_far ? FAR_TRIPS : ROUND_TRIPS);
}

static bool is_half_idle(const struct superseed_line *l)
{
    return 2 * l->up < l->rate;
}

int superseed_line_window(struct superseed_recent *r,
                          const struct superseed_line *l, int64_t now_ms)
{
    double queue_ms = bandwidth_queue_ms(l->queue, l->rate);
    double ahead = l->rate * SUPERSEED_AHEAD_MS / 1000 / l->piece_length;
    double pieces = fade(r, now_ms);

    if (queue_ms < PACE_SAMPLE_MS || is_half_idle(l)) {
        /* The takers hold it up. While pieces arrive it grows, to a second of
         * the line. */
        double grown = 2 * pieces + MIN(pieces, 1) * LEAST * l->takers;

        pieces = MAX(pieces, MIN(grown, l->rate / l->piece_length));
    } else if (queue_ms > SUPERSEED_AHEAD_MS) {
        pieces = MAX(pieces, ahead); /* few arrive behind other requests */
    }
    /* A line that needs long for one piece gets no spare one. */
    return LEAST + (l->rate <= 0 || ahead > 1) + (int)MIN(pieces, INT16_MAX);
}

/* It can double, so that the line's window decides among fast takers. */
int superseed_taker_window(struct superseed_recent *r, bool has_taken,
                           int64_t now_ms)
{
    return (has_taken ? LEAST : 1) + (int)(2 * fade(r, now_ms));
}

/* One slow taker must not make all others' pieces seem timely. */
double superseed_mean_ms(double mean_ms, double took_ms)
{
    if (mean_ms <= 0) {
        return took_ms;
    }
    took_ms = MIN(took_ms, 2 * mean_ms + SUPERSEED_AHEAD_MS);
    return mean_ms + (took_ms - mean_ms) / SAMPLES;
}

static double usual_ms(const struct superseed_wait *w)
{
    return MAX(w->mean_ms, MIN(w->queue_ms, SUPERSEED_QUEUE_MS));
}

/* Once its request is due and none waits, it has been sent or is ignored. */
bool superseed_holds_line(const struct superseed_wait *w)
{
    return w->age_ms < SUPERSEED_AHEAD_MS +
                           (w->is_requesting ? 1.5 * usual_ms(w) : w->rtt_ms);
}

bool superseed_holds_taker(const struct superseed_wait *w)
{
    return w->is_requesting || w->age_ms < SUPERSEED_QUEUE_MS + usual_ms(w);
}

bool superseed_is_overdue(const struct superseed_wait *w)
{
    return w->queue_ms < SUPERSEED_QUEUE_MS &&
           w->age_ms >= SUPERSEED_AHEAD_MS + 2 * (w->mean_ms + w->queue_ms);
}

bool superseed_is_busy(const struct superseed_line *l, uint32_t unseen)
{
    uint64_t copies = (uint64_t)unseen * l->takers * l->piece_length;
    double copies_ms = bandwidth_queue_ms(copies, l->rate);

    if (is_half_idle(l)) {
        return copies_ms > SUPERSEED_QUEUE_MS;
    }
    return copies_ms > SUPERSEED_AHEAD_MS ||
           bandwidth_queue_ms(l->queue, l->rate) > BANDWIDTH_URGENT_MS;
}

double superseed_weight(uint64_t queue, uint64_t rate, double seeder_rate,
                        double surplus)
{
    double known = rate > 0 ? (double)rate : MAX(seeder_rate, PACE_START);
    double weight = (known + MAX(surplus, 0)) /
                    (bandwidth_queue_ms(queue, (double)rate) + PACE_BUSY_MS);

    return weight * weight;
}

bool superseed_is_main_relay(uint64_t rate, uint64_t others)
{
    return rate / MAIN_RELAY_RATIO > others;
}

/* Twice the time for the seeder's queue and window, and a delay at each hop. */
double superseed_patience_ms(double queue_ms, double piece_ms, bool is_alone)
{
    return MIN(2 * (queue_ms + LEAST * piece_ms) +
                   (is_alone ? 1 : HOPS) * PACE_LATE_MS,
               SUPERSEED_PATIENCE_MS);
}
