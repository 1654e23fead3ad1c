/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "linksim.h"

#include <math.h>
#include <stdint.h>
#include <stdlib.h>
#include <sys/param.h>

#include "engine/peers/policy/upload_control.h"

enum {
    BLOCK_PACKETS = 12,
    PACKET = UPLOAD_CONTROL_BLOCK / BLOCK_PACKETS,
    RING = 1 << 14,             /* packets that can be in flight */
    UNSENT = 3 * BLOCK_PACKETS, /* packets that may wait in the kernel */
    BEGIN_MS = -5000,
    UPTIME_MS = 3600000, /* the pacer's clock when the upload starts */
    SWELL_MS = 850,      /* from one height of the swell to the next */
    TRICKLE_MS = 300,    /* between the blocks of a trickle */
    PING_MS = 7,
};

struct packet {
    int sent_ms, acked_ms;
    bool is_lost;
};

struct flow {
    struct packet packets[RING];
    unsigned head, tail;
    unsigned written, unsent, acked, observed; /* packets */
    double window, threshold, plateau, used;   /* packets */
    double plateau_s; /* the time until CUBIC reaches `plateau` */
    double srtt_ms, least_ms, downlink_ms;
    int farther_ms, repaired_ms, limited_ms, fresh_ms;
    int64_t due_ms;
    struct upload_control_turn turn;
};

struct world {
    const struct linksim *setup;
    const struct linksim_state *state;
    int now, state_ms;
    struct upload_control control;
    struct flow flows[LINKSIM_PEERS], bulk;
    struct {
        struct flow *flow;
        struct packet *packet;
    } queue[RING];
    unsigned head, tail;
    double credit, offered, used; /* packets */
    double swell_ms, swell_aim_ms;
    double *pings;
    int ping_count;
    uint32_t dice;
};

static double roll(uint32_t *dice)
{
    *dice = *dice * 1664525 + 1013904223;
    return (*dice >> 8) / (double)(1 << 24);
}

static double packets_per_ms(double mbit)
{
    return mbit * 1000 / 8 / PACKET;
}

/* ---- The link ---------------------------------------------------------- */

static void transmit(struct world *w, struct flow *f)
{
    const struct linksim *s = w->setup;
    struct packet *p = &f->packets[f->tail++ % RING];
    double room = s->queue_ms * packets_per_ms(s->states[0].mbit);

    f->unsent--;
    if (w->tail - w->head >= MIN(room, RING) || roll(&w->dice) < s->loss ||
        f->downlink_ms - MAX(w->now, 0) > s->queue_ms) {
        *p = (struct packet){w->now, w->now + w->state->rtt_ms, true};
        return;
    }
    *p = (struct packet){w->now, INT32_MAX, false};
    w->queue[w->tail % RING].flow = f;
    w->queue[w->tail++ % RING].packet = p;
}

/* A bystander's ping leaves the router after all that was queued before it. */
static void answer_pings(struct world *w)
{
    int oldest_ms = w->head != w->tail
                        ? w->queue[w->head % RING].packet->sent_ms
                        : w->now + 1;

    for (int ms = w->setup->from_s * 1000 + w->ping_count * PING_MS;
         ms < oldest_ms; ms += PING_MS) {
        w->pings[w->ping_count++] = w->now - ms;
    }
}

static void run_link(struct world *w)
{
    const struct linksim *s = w->setup;
    bool is_measured = w->now >= s->from_s * 1000;

    w->credit = MIN(w->credit, 1) + packets_per_ms(w->state->mbit);
    w->offered += is_measured ? packets_per_ms(w->state->mbit) : 0;
    while (w->credit >= 1 && w->head != w->tail) {
        struct flow *f = w->queue[w->head % RING].flow;
        double at = w->now;

        if (s->slow_mbit > 0 && f != &w->flows[s->peers - 1]) {
            at = f->downlink_ms =
                MAX(at, f->downlink_ms) + 1 / packets_per_ms(s->slow_mbit);
        }
        at += w->state->rtt_ms + f->farther_ms + roll(&w->dice) * s->jitter_ms +
              w->swell_ms;
        w->queue[w->head++ % RING].packet->acked_ms = (int)at;
        w->used += is_measured && f != &w->bulk;
        w->credit--;
    }
    answer_pings(w);
}

static void vary_link(struct world *w)
{
    const struct linksim *s = w->setup;

    if (++w->state_ms == w->state->ms) {
        w->state_ms = 0;
        w->state++;
        if (w->state == s->states + LINKSIM_STATES || w->state->rtt_ms == 0) {
            w->state = s->states;
        }
    }
    if (w->now % SWELL_MS == 0) {
        w->swell_aim_ms = s->swell_ms * pow(roll(&w->dice), 2);
    }
    w->swell_ms +=
        (w->swell_aim_ms - w->swell_ms) / (SWELL_MS - w->now % SWELL_MS);
}

/* ---- TCP --------------------------------------------------------------- */

/* For one ACK, by RFC 9438. */
static double growth(const struct flow *f)
{
    double t = -f->plateau_s;
    double aim = f->plateau + 0.4 * t * t * t;

    if (f->window < f->threshold) {
        return 1;
    }
    return MIN(MAX(aim - f->window, 0.5) / f->window, 0.5);
}

static void take_ack(struct world *w, struct flow *f, const struct packet *p)
{
    if (p->is_lost) {
        f->unsent++;
        if (w->now > f->repaired_ms) {
            f->plateau = f->window;
            f->plateau_s = cbrt(0.75 * f->plateau);
            f->threshold = f->window = MAX(0.7 * f->window, 2);
            f->repaired_ms = w->now + (int)f->srtt_ms;
        }
        return;
    }
    if (w->now - f->limited_ms < f->srtt_ms) {
        f->window += growth(f);
    }
    if (f->acked++ % 3 == 0) {
        f->srtt_ms += (w->now - p->sent_ms - f->srtt_ms) / 8;
    }
}

static void run_tcp(struct world *w, struct flow *f)
{
    if (f->window <= 0) { /* the handshake */
        f->window = 10;
        f->threshold = RING;
        f->repaired_ms = w->now;
        f->least_ms = f->srtt_ms =
            w->state->rtt_ms + f->farther_ms +
            roll(&w->dice) * w->setup->jitter_ms +
            (w->tail - w->head) / packets_per_ms(w->state->mbit);
    }
    while (f->head != f->tail &&
           f->packets[f->head % RING].acked_ms <= w->now) {
        take_ack(w, f, &f->packets[f->head++ % RING]);
    }
    while (f->unsent > 0 && f->tail - f->head < MIN(f->window, RING)) {
        transmit(w, f);
    }
    f->plateau_s -= 0.001;
    f->used = MAX(f->used, f->tail - f->head);
    if (f->unsent > 0) {
        f->limited_ms = w->now;
    } else if ((w->now - f->limited_ms) % 500 == 0) {
        /* An unused window decays, by RFC 2861. */
        f->threshold = MAX(f->threshold, 0.75 * f->window);
        f->window = MIN(f->window, (f->window + MAX(f->used, 10)) / 2);
        f->used = 0;
    }
}

/* ---- The uploader ------------------------------------------------------ */

static void observe(struct world *w, struct flow *f)
{
    if (f->acked > f->observed || f->acked == f->written) {
        f->fresh_ms = w->now;
    }
    f->least_ms = MIN(f->least_ms, f->srtt_ms);
    if (f->acked > 0) {
        struct upload_control_path p = {
            f->srtt_ms,
            f->least_ms,
            (uint64_t)(f->acked - f->observed) * PACKET,
            (uint64_t)(f->written - f->acked) * PACKET,
            0,
            w->now - f->fresh_ms >= UPLOAD_CONTROL_FRESH_MS};

        upload_control_observe(&w->control, &p, UPTIME_MS + w->now);
    }
    f->observed = f->acked;
}

static void upload(struct world *w, struct flow *f)
{
    int64_t now = UPTIME_MS + w->now;

    while (f->unsent < UNSENT && now >= f->due_ms &&
           upload_control_allow(&w->control, &f->turn, now, &f->due_ms) > 0) {
        upload_control_spend(&w->control, &f->turn, UPLOAD_CONTROL_BLOCK);
        f->unsent += BLOCK_PACKETS;
        f->written += BLOCK_PACKETS;
        if (w->now < w->setup->trickle_s * 1000) {
            f->due_ms = now + TRICKLE_MS;
        }
    }
}

static void step(struct world *w)
{
    const struct linksim *s = w->setup;
    int peers = w->now < s->join_s * 1000 ? s->peers - 1 : s->peers;

    if (w->now >= s->bulk_s * 1000 && w->now < s->bulk_end_s * 1000) {
        w->bulk.unsent = RING;
        run_tcp(w, &w->bulk);
    }
    if (w->now >= 0) {
        vary_link(w);
        for (int i = 0; i < peers; i++) {
            if (w->now % UPLOAD_CONTROL_SAMPLE_MS == 0 && !s->is_off) {
                observe(w, &w->flows[i]);
            }
            run_tcp(w, &w->flows[i]);
            upload(w, &w->flows[i]);
        }
    }
    run_link(w);
}

static int compare(const void *left, const void *right)
{
    const double *a = left, *b = right;

    return (*a > *b) - (*a < *b);
}

struct linksim_result linksim_run(const struct linksim *setup)
{
    struct world *w = calloc(1, sizeof *w);
    double *pings =
        calloc((size_t)setup->to_s * 1000 / PING_MS + 1, sizeof *pings);
    struct linksim_result r;

    if (w == NULL || pings == NULL) {
        abort();
    }
    w->setup = setup;
    w->state = setup->states;
    w->dice = setup->seed;
    w->pings = pings;
    for (int i = 0; i < setup->peers; i++) {
        w->flows[i].farther_ms = i * setup->farther_ms;
    }
    for (w->now = BEGIN_MS; w->now < setup->to_s * 1000; w->now++) {
        step(w);
    }
    qsort(pings, (size_t)w->ping_count, sizeof *pings, compare);
    r = (struct linksim_result){pings[w->ping_count / 2],
                                pings[w->ping_count * 95 / 100],
                                w->used / w->offered};
    free(pings);
    free(w);
    return r;
}

/* Uniform on a logarithmic scale. */
static double between(uint32_t *dice, double low, double high)
{
    return low * pow(high / low, roll(dice));
}

struct linksim linksim_random(unsigned seed)
{
    uint32_t dice = seed * 2654435761U;
    struct linksim s = {.peers = 1, .from_s = 3, .to_s = 23, .seed = seed};
    double mbit = between(&dice, 4, 40), swing = between(&dice, 1, 3);
    double rtt_ms = between(&dice, 10, 120), extra_ms = between(&dice, 5, 150);
    double state_ms = between(&dice, 700, 6000);

    for (int i = 0; i < LINKSIM_STATES; i++) {
        s.states[i].ms = (int)between(&dice, state_ms / 2, state_ms * 1.5);
        s.states[i].mbit = between(&dice, mbit / swing, mbit * swing);
        s.states[i].rtt_ms = (int)(rtt_ms + roll(&dice) * extra_ms);
    }
    s.queue_ms = (int)between(&dice, 100, 1000);
    s.loss = seed % 4 == 0 ? between(&dice, 0.0001, 0.005) : 0;
    s.jitter_ms = seed % 3 == 0 ? (int)between(&dice, 2, 20) : 0;
    return s;
}
