/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "linesim.h"

#include <math.h>
#include <stdint.h>
#include <stdlib.h>
#include <sys/param.h>

#include "engine/peers/policy/upload_control.h"

enum {
    PACKET = UPLOAD_CONTROL_BLOCK / 12,
    RING = 1 << 15,  /* packets of one connection that can be under way */
    UNSENT = 3 * 12, /* packets that wait in the kernel, at a low rate */
    BEGIN_MS = 5000,
    POLL_MS = 100,
    SWELL_MS = 850,   /* from one height of the swell to the next */
    TRICKLE_MS = 300, /* between the blocks of a trickle */
};

struct flow {
    struct {
        double sent_ms, acked_ms;
    } packets[RING];
    unsigned head, tail, unsent, acked, observed;
    double window, before; /* packets: now, and at the last cut */
    double srtt_ms, least_ms, downlink_ms;
    int64_t cut_ms, due_ms, fresh_ms; /* cut_ms 0: still in slow start */
    struct upload_control_turn turn;
};

struct world {
    const struct linesim *setup;
    struct upload_control yield;
    struct flow flows[LINESIM_TAKERS], bulk;
    int64_t now;
    double packet_ms, busy_ms, used_ms;
    double swell_ms, swell_aim_ms;
    uint32_t dice;
};

static double roll(struct world *w)
{
    w->dice = w->dice * 1664525 + 1013904223;
    return (w->dice >> 8) / (double)(1 << 24);
}

static double queue_ms(const struct world *w)
{
    return MAX(w->busy_ms - (double)w->now, 0);
}

static void transmit(struct world *w, struct flow *f)
{
    const struct linesim *s = w->setup;
    double at = w->busy_ms = (double)w->now + queue_ms(w) + w->packet_ms;

    if (f != &w->bulk && at >= s->from_s * 1000 && at < s->to_s * 1000) {
        w->used_ms += w->packet_ms;
    }
    if (f == w->flows && s->slow_mbit > 0) {
        at = f->downlink_ms =
            MAX(at, f->downlink_ms) + PACKET * 8 / s->slow_mbit / 1000;
    }
    f->packets[f->tail % RING].sent_ms = (double)w->now;
    f->packets[f->tail++ % RING].acked_ms =
        at + s->rtt_ms + roll(w) * s->jitter_ms + w->swell_ms;
    f->unsent--;
}

/* For one ACK, by RFC 9438. */
static double growth(const struct flow *f, int64_t now)
{
    double t = (double)(now - f->cut_ms) / 1000 - cbrt(f->before * 0.75);
    double aim = f->before + 0.4 * t * t * t;

    if (f->cut_ms == 0) {
        return 1;
    }
    return MIN(MAX(aim - f->window, 0.5) / f->window, 0.5);
}

static void run_tcp(struct world *w, struct flow *f)
{
    double now = (double)w->now;

    while (f->head != f->tail && f->packets[f->head % RING].acked_ms <= now) {
        double rtt = now - f->packets[f->head % RING].sent_ms;

        if (f->unsent > 0) {
            f->window += growth(f, w->now);
        }
        if (f->head++ % 3 == 0) {
            f->srtt_ms += (rtt - f->srtt_ms) / 8;
        }
        f->acked++;
    }
    if (MAX(queue_ms(w), f->downlink_ms - now) > w->setup->queue_ms &&
        now - (double)f->cut_ms > 2 * f->srtt_ms && f->head != f->tail) {
        f->before = f->window;
        f->window = MAX(0.7 * f->window, 2);
        f->cut_ms = w->now;
    }
    while (f->unsent > 0 && f->tail - f->head < MIN(f->window, RING) &&
           queue_ms(w) < w->setup->queue_ms + 10) {
        transmit(w, f);
    }
}

static void upload(struct world *w, struct flow *f)
{
    if (w->now % POLL_MS == 0 && !w->setup->is_off) {
        f->fresh_ms =
            f->acked > f->observed || (f->acked > 0 && f->head == f->tail)
                ? w->now
                : f->fresh_ms;
        f->least_ms = MIN(f->least_ms, f->srtt_ms);
        if (w->now - f->fresh_ms < UPLOAD_CONTROL_FRESH_MS) {
            struct upload_control_path p = {
                f->srtt_ms, f->least_ms,
                (uint64_t)(f->acked - f->observed) * PACKET,
                (uint64_t)(f->tail - f->head + f->unsent) * PACKET, 0};

            upload_control_observe(&w->yield, &p, w->now);
        }
        f->observed = f->acked;
    }
    while (f->unsent < UNSENT && w->now >= f->due_ms &&
           upload_control_allow(&w->yield, &f->turn, w->now, &f->due_ms) > 0) {
        upload_control_spend(&w->yield, &f->turn, UPLOAD_CONTROL_BLOCK);
        f->unsent += UPLOAD_CONTROL_BLOCK / PACKET;
        if (w->now < w->setup->trickle_s * 1000) {
            f->due_ms = w->now + TRICKLE_MS;
        }
    }
}

static void step(struct world *w)
{
    const struct linesim *s = w->setup;
    bool is_later = s->later_mbit > 0 && w->now >= 20000;

    w->packet_ms = PACKET * 8 / (is_later ? s->later_mbit : s->mbit) / 1000;
    if (s->swell_ms > 0 && w->now % SWELL_MS == 0) {
        w->swell_aim_ms = s->swell_ms * pow(roll(w), 2);
    }
    w->swell_ms += (w->swell_aim_ms - w->swell_ms) /
                   (double)(SWELL_MS - w->now % SWELL_MS);
    w->bulk.unsent =
        w->now >= s->bulk_s * 1000 && w->now < s->bulk_end_s * 1000 ? RING : 0;
    run_tcp(w, &w->bulk);
    for (int i = 0; i < s->takers && w->now >= BEGIN_MS; i++) {
        struct flow *f = &w->flows[i];

        if (i > 0 && w->now < s->join_s * 1000) {
            continue;
        }
        if (f->window <= 0) { /* the handshake */
            f->window = 10;
            f->least_ms = f->srtt_ms =
                s->rtt_ms + queue_ms(w) + roll(w) * s->jitter_ms;
        }
        upload(w, f);
        run_tcp(w, f);
    }
}

static int compare(const void *left, const void *right)
{
    const double *a = left, *b = right;

    return (*a > *b) - (*a < *b);
}

struct linesim_result linesim_run(const struct linesim *setup)
{
    size_t span = (size_t)(setup->to_s - setup->from_s) * 1000, count = 0;
    struct world *w = calloc(1, sizeof *w);
    double *delays = calloc(span, sizeof *delays);
    struct linesim_result r;

    if (w == NULL || delays == NULL) {
        abort();
    }
    w->setup = setup;
    w->dice = setup->seed;
    w->bulk.window = 10;
    for (; w->now < setup->to_s * 1000; w->now++) {
        step(w);
        if (w->now >= setup->from_s * 1000 && w->now % 7 == 0) {
            delays[count++] = queue_ms(w);
        }
    }
    qsort(delays, count, sizeof *delays, compare);
    r = (struct linesim_result){delays[count / 2], delays[count * 95 / 100],
                                w->used_ms / (double)span};
    free(delays);
    free(w);
    return r;
}
