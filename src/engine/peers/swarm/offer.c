/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/peers/swarm/offer.h"

#include <sys/param.h>

#include "engine/local/store/content.h"
#include "engine/local/store/storage.h"
#include "engine/peers/policy/book.h"
#include "engine/peers/swarm/swarm_parts.h"
#include "engine/peers/swarm/throttle.h"
#include "net/loop.h"
#include "util/bitfield.h"
#include "wire/manifest.h"

bool offer_is_spared(const struct swarm *s, const struct member *m)
{
    return m->is_origin || (m->has_suggested && s->m->has_base &&
                            origin_is_minor(m->down.total, s->down.total));
}

bool offer_is_able(const struct swarm *s, const struct member *m)
{
    int64_t now = loop_now_ms(s->loop);

    return m->in_picker && !offer_is_spared(s, m) && !m->is_snubbed &&
           !m->is_slow && now >= m->rest_until_ms &&
           (!peer_chokes_us(m->peer) || now - m->joined_ms < ORIGIN_WAIT_MS);
}

static bool is_at_our_limit(const struct member *m)
{
    const struct valve_account *a = throttle_tightest(m, SPEED_DOWN);

    return (a != NULL && a->wait.percent >= STOPWATCH_MOSTLY) ||
           m->swarm->disk_wait.percent >= STOPWATCH_MOSTLY;
}

static void look_at_others(struct swarm *s, const struct member *origin,
                           struct origin_others *out)
{
    int64_t now = loop_now_ms(s->loop);

    *out = (struct origin_others){.waited_ms = now - origin->joined_ms,
                                  .were_slow = true,
                                  .is_our_limit = is_at_our_limit(origin)};
    out->are_connecting = book_count_state(s->book, BOOK_DIALING) > 0;
    for (uint32_t i = 0; i < s->slots; i++) {
        const struct member *m = s->members[i];

        if (m == NULL) {
            continue;
        }
        out->are_connecting |= !m->in_picker;
        if (offer_is_able(s, m)) {
            out->able++;
            out->rate += m->down.per_second;
            out->peak += m->meter.computer->giving.peak;
            out->were_slow &= now < m->meter.computer->giving.slow_until_ms;
        }
    }
    if (out->able == 0) {
        s->able_since_ms = 0;
    } else if (s->able_since_ms == 0) {
        s->able_since_ms = now;
    }
    out->able_ms = now - s->able_since_ms;
}

static void make_offer(const struct swarm *s, struct member *m)
{
    const struct bitfield *others[MEMBERS_MAX];
    size_t count = 0;

    if (m->offer == NULL) {
        m->offer = bitfield_new(s->m->piece_count);
    }
    bitfield_copy(m->offer, peer_have(m->peer));
    for (uint32_t i = 0; i < s->slots; i++) {
        const struct member *o = s->members[i];

        if (o != NULL && offer_is_able(s, o) &&
            (m->origin_use != ORIGIN_ALL ||
             pace_goes_before(&o->pace, &m->pace, loop_now_ms(s->loop)))) {
            others[count++] = peer_have(o->peer);
        }
    }
    origin_leave_gaps(m->offer, others, count);
}

/* The next item need not wait a second to find that out again. */
static void remember_slow(const struct swarm *s, const struct member *origin)
{
    const int64_t until_ms = loop_now_ms(s->loop) + ORIGIN_KEEP_MS;

    origin->meter.computer->giving.needed_until_ms = until_ms;
    for (uint32_t i = 0; i < s->slots; i++) {
        if (s->members[i] != NULL && offer_is_able(s, s->members[i])) {
            s->members[i]->meter.computer->giving.slow_until_ms = until_ms;
        }
    }
}

static enum origin_use decide(struct swarm *s, const struct member *m)
{
    struct origin_server server = {
        .rate = (double)m->load.rate,
        .was_needed =
            loop_now_ms(s->loop) < m->meter.computer->giving.needed_until_ms};
    struct origin_others others;

    look_at_others(s, m, &others);
    /* Once joined it stays, or all its takers would leave it together. */
    server.is_free =
        m->way.kind != WAY_RELAY && m->busy.has_heard &&
        (m->pace.others_ms < PACE_BUSY_MS ||
         (m->origin_use == ORIGIN_ALL && others.able_ms >= ORIGIN_WAIT_MS));
    if (others.able_ms >= ORIGIN_WAIT_MS &&
        origin_would_help(&others, &server)) {
        remember_slow(s, m);
    }
    return origin_decide(&others, &server);
}

/* A seeder is left to its new pieces only while the other takers pass them on
 * to us. Its items take turns, so any of them counts. Before 0.5 its
 * suggestions were the only sign of spreading. */
static bool is_reserved(const struct swarm *s, const struct member *m)
{
    struct loadmeter_peer *c = m->meter.computer;
    double piece_ms =
        capacity_queue_ms(s->m->piece_length, (double)m->load.rate);
    double waited;

    c->passed_ms = MAX(c->passed_ms, s->passed_ms);
    waited = (double)(loop_now_ms(s->loop) - MAX(c->passed_ms, m->joined_ms));
    if (m->load.has_own) {
        return m->load.is_spreading &&
               waited < superseed_patience_ms(m->pace.others_ms, piece_ms,
                                              s->member_count == 1);
    }
    return m->has_suggested && s->member_count > 1 &&
           picker_has_unheld(s->picker) && waited < PACE_AHEAD_MS;
}

/* Else a seeder cannot know what to suggest. */
static bool takes_any_piece(const struct swarm *s)
{
    const struct bitfield *skipped =
        storage_skipped(content_storage(s->content));

    return !content_is_private(s->content) &&
           (skipped == NULL ||
            bitfield_next_missing(content_verified(s->content), skipped, 0) ==
                BITFIELD_NONE);
}

const struct bitfield *offer_of(struct swarm *s, struct member *m)
{
    picker_reserve(s->picker, m->slot, is_reserved(s, m) && takes_any_piece(s));
    if (!offer_is_spared(s, m) && (s->member_count == 1 || m->is_far)) {
        return peer_have(m->peer);
    }
    if (m->offer == NULL || m->offer_at != s->others_changed) {
        m->origin_use = offer_is_spared(s, m) ? decide(s, m) : ORIGIN_ALL;
        m->offer_at = s->others_changed;
        make_offer(s, m);
    }
    return m->origin_use == ORIGIN_NOTHING ? NULL : m->offer;
}
