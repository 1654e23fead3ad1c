/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/peers/swarm/bottleneck.h"

#include <stdio.h>

#include "engine/peers/policy/picker.h"
#include "engine/peers/swarm/loadmeter.h"
#include "engine/peers/swarm/swarm.h"
#include "engine/peers/swarm/swarm_parts.h"
#include "engine/peers/swarm/throttle.h"
#include "net/loop.h"
#include "util/bitfield.h"

/* The disk is waited for in spells, and has no rest between them. */
enum { BOTTLENECK_DISK = 25 /* percent */ };
enum { BOTTLENECK_SILENT_MS = 5000 };

/* True when it is the cause from now on. */
static bool rank(struct swarm_stats *out, enum swarm_reason reason,
                 unsigned percent)
{
    unsigned least =
        reason == SWARM_REASON_DISK_SLOW ? BOTTLENECK_DISK : STOPWATCH_MOSTLY;

    if (percent < least || percent <= out->cause.percent) {
        return false;
    }
    out->reason = reason;
    out->cause = (struct swarm_cause){.percent = percent};
    return true;
}

static void rank_rule(struct swarm_stats *out, const struct budget_rule *r,
                      unsigned percent)
{
    if (rank(out, SWARM_REASON_OWN_LIMIT, percent)) {
        out->cause.limit = r->speed;
        out->cause.is_of_group = r->group != NULL;
        out->cause.is_of_item = r->name != NULL;
        (void)snprintf(out->cause.user, sizeof out->cause.user, "%s",
                       r->user != NULL ? r->user : "");
    }
}

/* Each giver counts by its part of what comes; who is not asked, not at all. */
static double weight_of(const struct member *m)
{
    return m != NULL && m->in_picker && peer_we_want(m->peer) &&
                   !peer_chokes_us(m->peer)
               ? m->down.per_second + 1
               : 0;
}

/* A limit need not hold for all givers: it is for one, or spares the LAN. */
static void rank_own_limits(const struct swarm *s, struct swarm_stats *out)
{
    const struct budget_rule *rule = NULL;
    double all = 0, held = 0, most = 0;

    for (uint32_t i = 0; i < s->slots; i++) {
        double weight = weight_of(s->members[i]);
        const struct valve_account *a =
            weight > 0 ? throttle_tightest(s->members[i], SPEED_DOWN) : NULL;

        all += weight;
        if (a == NULL) {
            continue;
        }
        held += weight * a->wait.percent;
        if (weight * a->wait.percent > most) {
            most = weight * a->wait.percent;
            rule = &a->bucket->rule;
        }
    }
    if (rule != NULL) {
        rank_rule(out, rule, (unsigned)(held / all));
    }
}

/* The only peer that has some of the missing pieces, if we may ask it; or NULL.
 * The others can pass on no more than it sends. */
static const struct member *find_only_source(const struct swarm *s)
{
    const struct member *source = NULL;

    if (s->picker == NULL || !picker_has_unheld(s->picker)) {
        return NULL;
    }
    for (uint32_t i = 0; i < s->slots; i++) {
        const struct member *m = s->members[i];

        if (m == NULL || !m->in_picker ||
            !bitfield_is_full(peer_have(m->peer))) {
            continue;
        }
        if (source != NULL) {
            return NULL;
        }
        source = m;
    }
    return weight_of(source) > 0 ? source : NULL;
}

static void rank_their_limits(const struct swarm *s, struct swarm_stats *out)
{
    const struct member *most = NULL, *source = find_only_source(s);
    double all = 0, held = 0;

    for (uint32_t i = 0; i < s->slots; i++) {
        const struct member *m = s->members[i];
        double weight = source == NULL || m == source ? weight_of(m) : 0;

        all += weight;
        if (weight > 0 && m->load.limit > 0) {
            held += weight * (double)m->load.held;
            most = weight > weight_of(most) ? m : most;
        }
    }
    if (most != NULL &&
        rank(out, SWARM_REASON_THEIR_LIMIT, (unsigned)(held / all))) {
        out->cause.limit.rate = most->load.limit;
        (void)snprintf(out->cause.user, sizeof out->cause.user, "%s",
                       s->parties[most->party].user);
    }
}

static void rank_takers(const struct swarm *s, struct swarm_stats *out)
{
    for (uint32_t i = 0; i < s->slots; i++) {
        const struct member *m = s->members[i];
        const struct budget_rule *r =
            m != NULL && m->was_active ? throttle_holds_taker(m) : NULL;

        if (r != NULL) {
            rank_rule(out, r, throttle_held_percent(m));
        }
    }
}

/* A line can die without a word, as when a router starts anew. */
static void rank_silence(const struct swarm *s, struct swarm_stats *out)
{
    int64_t since = loop_now_ms(s->loop) - BOTTLENECK_SILENT_MS;
    const struct member *silent = NULL;

    for (uint32_t i = 0; i < s->slots; i++) {
        const struct member *m = s->members[i];

        if (m == NULL || !m->in_picker) {
            continue;
        }
        if (m->pace.moved_ms > since) {
            return;
        }
        if (peer_requests(m->peer) > 0 && peer_heard_ms(m->peer) <= since) {
            silent = m;
        }
    }
    if (silent != NULL && rank(out, SWARM_REASON_SILENT, 100)) {
        (void)snprintf(out->cause.user, sizeof out->cause.user, "%s",
                       s->parties[silent->party].user);
    }
}

void bottleneck_find_pause(const struct swarm *s, struct swarm_stats *out)
{
    const struct member *paused = NULL;

    if (throttle_is_paused(s, SPEED_DOWN, NULL)) {
        out->reason = SWARM_REASON_OWN_PAUSE;
        return;
    }
    for (uint32_t i = 0; i < s->slots; i++) {
        const struct member *m = s->members[i];

        if (m == NULL || !m->in_picker || !peer_we_want(m->peer)) {
            continue;
        }
        if (!m->throttle.is_paused[SPEED_DOWN] &&
            !(m->load.is_paused && peer_chokes_us(m->peer))) {
            return;
        }
        paused = m;
    }
    if (paused != NULL) {
        out->reason = paused->throttle.is_paused[SPEED_DOWN]
                          ? SWARM_REASON_OWN_PAUSE
                          : SWARM_REASON_THEIR_PAUSE;
        (void)snprintf(out->cause.user, sizeof out->cause.user, "%s",
                       s->parties[paused->party].user);
    }
}

void bottleneck_find_yield(const struct swarm *s, struct swarm_stats *out)
{
    const struct member *most = NULL, *source = find_only_source(s);

    for (uint32_t i = 0; i < s->slots; i++) {
        const struct member *m = s->members[i];

        most = weight_of(m) > weight_of(most) ? m : most;
        if (s->state.now == SWARM_SERVING && m != NULL && m->was_active &&
            upload_is_lossy(peer_upload(m->peer))) {
            out->reason = SWARM_REASON_OWN_LOSS;
        } else if (s->state.now == SWARM_SERVING && m != NULL &&
                   m->was_active && loadmeter_yields(m)) {
            out->reason = SWARM_REASON_OWN_YIELD;
        }
    }
    most = source != NULL ? source : most;
    if (s->state.now == SWARM_LOADING && most != NULL &&
        (most->load.is_yielding || most->load.is_lossy)) {
        out->reason = most->load.is_lossy ? SWARM_REASON_THEIR_LOSS
                                          : SWARM_REASON_THEIR_YIELD;
        (void)snprintf(out->cause.user, sizeof out->cause.user, "%s",
                       s->parties[most->party].user);
    }
}

void bottleneck_find(const struct swarm *s, struct swarm_stats *out)
{
    if (s->state.now == SWARM_SERVING &&
        s->throttle.valves[SPEED_UP].count > 0) {
        rank_takers(s, out);
    }
    if (s->state.now != SWARM_LOADING) {
        return;
    }
    rank_own_limits(s, out);
    (void)rank(out, SWARM_REASON_DISK_SLOW, s->disk_wait.percent);
    (void)rank(out, SWARM_REASON_PRIORITY, s->throttle.yielding.percent);
    rank_silence(s, out);
    rank_their_limits(s, out);
}
