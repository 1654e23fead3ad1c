/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/peers/policy/urgency.h"

#include <sys/param.h>

enum {
    URGENT_PER_OTHER = 3, /* bytes */
    TURN = 16384,         /* bytes: one block */
    /* What the others may save up, so that late timers cost them nothing. */
    SAVED_MOST = 16 * TURN,
    /* What they can owe for bytes that were sent out of turn. */
    OWED_MOST = 4 * TURN,
    RETRY_MS = 10,
    /* A peer far back in a long queue asks less often. */
    RETRY_STEP = 32 * TURN,
    RETRY_MOST_MS = 200,
};

enum {
    MEASURE_MS = 1000, /* doubles with each failure */
    FAILURES_MOST = 4,
    HOLD_MS = 10000, /* then the link may have become faster */
    LEASE_MS = 250,  /* a hold outlasts its last poll by this */
    GAP_MS = 1000,   /* without a poll: the measurement is out of date */
    IDLE_MS = 200,   /* of the link's time that a failed hold may waste */
};

/* Fractions of the measured rate: the least that counts as a full link, and the
 * part at which urgent peers need no help. */
static const double FULL = 0.9, ENOUGH = 0.6;

/* ---- Turns ------------------------------------------------------------- */

int urgency_delay_ms(struct urgency_ledger *l, struct urgency_peer *p,
                     int64_t now_ms)
{
    int64_t ahead;

    if (l->refused == 0 && now_ms >= l->trial_until_ms) {
        return 0;
    }
    if (p->turn_bytes == 0) {
        p->turn_at = atomic_fetch_add(&l->booked, TURN);
        p->turn_bytes = TURN;
    }
    ahead = p->turn_at - l->granted;
    if (ahead <= 0) {
        return 0;
    }
    return (int)MIN(RETRY_MS * (1 + ahead / RETRY_STEP), RETRY_MOST_MS);
}

static void give_back_turn(struct urgency_ledger *l, struct urgency_peer *p)
{
    l->booked -= p->turn_bytes;
    p->turn_bytes = 0;
}

static void charge(struct urgency_ledger *l, struct urgency_peer *p,
                   int64_t bytes)
{
    if (p->turn_bytes > 0 && p->turn_at <= l->granted) {
        int64_t paid = MIN(bytes, p->turn_bytes);

        p->turn_bytes -= paid;
        l->booked += bytes - paid;
        return;
    }
    give_back_turn(l, p);
    if (l->booked - l->granted < OWED_MOST) {
        l->booked += MIN(bytes, TURN);
    }
}

void urgency_sent(struct urgency_ledger *l, struct urgency_peer *p,
                  bool is_urgent, uint64_t bytes)
{
    if (!is_urgent) {
        charge(l, p, (int64_t)bytes);
    } else if (l->granted - l->booked < SAVED_MOST) {
        l->granted += (int64_t)bytes / URGENT_PER_OTHER;
    }
}

void urgency_acked(struct urgency_ledger *l, bool is_urgent, uint64_t bytes)
{
    l->acked += bytes;
    if (is_urgent) {
        l->acked_urgent += bytes;
    }
}

void urgency_set_refused(struct urgency_ledger *l, struct urgency_peer *p,
                         bool is_refused)
{
    if (p->is_refused != is_refused) {
        p->is_refused = is_refused;
        l->refused += is_refused ? 1 : -1;
    }
}

void urgency_leave(struct urgency_ledger *l, struct urgency_peer *p)
{
    urgency_set_refused(l, p, false);
    give_back_turn(l, p);
}

/* ---- Trials ------------------------------------------------------------ */

static void begin_phase(struct urgency_trial *t, const struct urgency_ledger *l,
                        bool is_holding, int64_t now_ms)
{
    t->is_holding = is_holding;
    t->begun_ms = now_ms;
    t->acked = l->acked;
    t->acked_urgent = l->acked_urgent;
    t->idle = 0;
}

static void measure(struct urgency_trial *t, const struct urgency_ledger *l,
                    int64_t now_ms)
{
    int64_t span_ms = now_ms - t->begun_ms;
    double all = (double)(l->acked - t->acked);
    double urgent = (double)(l->acked_urgent - t->acked_urgent);

    if (now_ms < l->trial_until_ms) { /* the other thread's hold distorts it */
        begin_phase(t, l, false, now_ms);
    } else if (span_ms >= MEASURE_MS << t->failures) {
        t->rate = all * 1000 / (double)span_ms;
        begin_phase(t, l, urgent < ENOUGH * all, now_ms);
    }
}

static void hold(struct urgency_trial *t, struct urgency_ledger *l,
                 int64_t now_ms)
{
    uint64_t acked = l->acked;
    double expected = FULL * t->rate * (double)(now_ms - t->polled_ms) / 1000;
    int64_t age_ms = now_ms - t->begun_ms;
    bool has_failed;

    t->idle = MAX(t->idle + expected - (double)(acked - t->acked), 0);
    t->acked = acked;
    has_failed = t->idle > t->rate * IDLE_MS / 1000 + TURN;
    if (!has_failed && age_ms < HOLD_MS) {
        return;
    }
    if (has_failed) {
        /* A late failure may be a hiccup; an early one is a slow receiver. */
        t->failures += age_ms < MEASURE_MS ? 2 : 1;
        t->failures = MIN(t->failures, FAILURES_MOST);
    } else {
        t->failures = 0;
    }
    l->trial_until_ms = 0;
    begin_phase(t, l, false, now_ms);
}

void urgency_poll(struct urgency_trial *t, struct urgency_ledger *l,
                  int64_t now_ms)
{
    if (now_ms - t->polled_ms > GAP_MS) {
        begin_phase(t, l, false, now_ms);
    } else if (t->is_holding) {
        hold(t, l, now_ms);
    } else {
        measure(t, l, now_ms);
    }
    if (t->is_holding) {
        l->trial_until_ms = now_ms + LEASE_MS;
    }
    t->polled_ms = now_ms;
}
