/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/peers/policy/ladder.h"

#include <assert.h>

static unsigned bit(enum rung r)
{
    return 1U << r;
}

static unsigned above(enum rung r)
{
    return bit(RUNGS) - 2 * bit(r);
}

bool ladder_runs(const struct ladder *l, enum rung r)
{
    return (l->running & bit(r)) != 0;
}

bool ladder_is_climbing(const struct ladder *l)
{
    return (l->running | l->waiting) != 0;
}

void ladder_want(struct ladder *l, const struct ladder_hints *hints,
                 int64_t now_ms)
{
    unsigned possible = above(l->best);

    l->hints = *hints;
    if (!hints->has_help || now_ms < l->rest_ms) {
        possible &= bit(RUNG_DIAL);
    }
    if (!hints->has_udp) {
        possible &= ~bit(RUNG_UDP);
    }
    if (!ladder_is_climbing(l)) {
        l->tried = 0;
        l->retries = 0;
        l->next_ms = now_ms;
    }
    l->waiting |= possible & ~l->tried;
}

void ladder_stop(struct ladder *l)
{
    l->waiting = 0;
    l->running = 0;
}

void ladder_renew(struct ladder *l)
{
    l->tried = l->running;
    l->vain = 0;
    l->rest_ms = 0;
}

int64_t ladder_due_ms(const struct ladder *l)
{
    if (l->waiting != 0) {
        return l->next_ms;
    }
    return l->best == RUNG_RELAY && l->running == 0 ? l->rest_ms : INT64_MAX;
}

static int64_t head_start(const struct ladder_hints *h, enum rung r)
{
    if (r == RUNG_DIAL && !h->is_closed) {
        return h->is_open ? LADDER_OPEN_MS : LADDER_DIAL_MS;
    }
    return r == RUNG_UDP || (r == RUNG_MEET && !h->is_hard) ? LADDER_MEET_MS
                                                            : 0;
}

enum rung ladder_next(struct ladder *l, int64_t now_ms)
{
    enum rung r = RUNG_DIAL;

    if (now_ms < ladder_due_ms(l)) {
        return RUNG_NONE;
    }
    if (l->waiting == 0) {
        ladder_want(l, &l->hints, now_ms); /* away from the relay */
    }
    while ((l->waiting & bit(r)) == 0) {
        r--;
    }
    l->waiting &= ~bit(r);
    l->running |= bit(r);
    l->tried |= bit(r);
    l->next_ms = now_ms + head_start(&l->hints, r);
    return r;
}

void ladder_answered(struct ladder *l, int64_t now_ms)
{
    l->next_ms = now_ms + LADDER_TLS_MS;
}

static void rest_if_over(struct ladder *l, int64_t now_ms)
{
    bool is_relayed = l->best == RUNG_RELAY;
    int64_t wait = is_relayed ? LADDER_AGAIN_MS : LADDER_REST_MS;
    int64_t most = is_relayed ? LADDER_AGAIN_MAX_MS : LADDER_REST_MAX_MS;

    if (ladder_is_climbing(l) || (!is_relayed && l->tried == bit(RUNG_DIAL))) {
        return;
    }
    for (unsigned i = 0; i < l->vain && wait < most; i++) {
        wait *= 2;
    }
    l->vain++;
    l->rest_ms = now_ms + (wait < most ? wait : most);
}

void ladder_up(struct ladder *l, enum rung r, int64_t now_ms)
{
    assert(ladder_runs(l, r) && r > l->best);
    l->best = r;
    l->running &= above(r);
    l->waiting &= above(r);
    l->vain = 0;
    rest_if_over(l, now_ms);
}

void ladder_failed(struct ladder *l, enum rung r, bool may_retry,
                   int64_t now_ms)
{
    assert(ladder_runs(l, r));
    l->running &= ~bit(r);
    if (may_retry && l->retries < LADDER_RETRIES) {
        l->retries++;
        l->waiting |= bit(r);
    }
    if ((l->running & ~above(r)) == 0) { /* the head start was its own */
        l->next_ms = now_ms;
    }
    rest_if_over(l, now_ms);
}

void ladder_lost(struct ladder *l)
{
    l->best = RUNG_NONE;
    ladder_renew(l);
}
