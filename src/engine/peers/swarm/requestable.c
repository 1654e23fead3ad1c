/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/peers/swarm/requestable.h"

#include <sys/param.h>

#include "engine/local/store/content.h"
#include "engine/local/store/storage.h"
#include "engine/peers/policy/book.h"
#include "engine/peers/policy/picker.h"
#include "engine/peers/swarm/spread.h"
#include "engine/peers/swarm/swarm_parts.h"
#include "engine/peers/swarm/throttle.h"
#include "net/loop.h"
#include "util/bitfield.h"
#include "wire/manifest.h"
#include "util/log.h"

bool requestable_is_spared(const struct swarm *s, const struct member *m)
{
    return m->is_origin || (m->has_suggested && s->m->has_base &&
                            origin_is_minor(m->down.total, s->down.total));
}

bool requestable_is_able(const struct swarm *s, const struct member *m)
{
    int64_t now = loop_now_ms(s->loop);

    return m->in_picker && !requestable_is_spared(s, m) && !m->is_snubbed &&
           !m->is_slow && now >= m->rest_until_ms &&
           (!peer_chokes_us(m->peer) || now - m->joined_ms < ORIGIN_WAIT_MS);
}

static bool is_at_our_limit(const struct member *m)
{
    return throttle_holds_download(m) ||
           m->swarm->disk_wait.percent >= STOPWATCH_MOSTLY;
}

static bool is_seeder(const struct member *m)
{
    return bitfield_is_full(peer_have(m->peer));
}

static uint32_t count_takers(const struct swarm *s)
{
    uint32_t count = 1;

    for (uint32_t i = 0; i < s->slots; i++) {
        const struct member *m = s->members[i];

        count += m != NULL && m->was_active && spread_is_taker(m);
    }
    return count;
}

static void add_other(const struct member *m, struct origin_others *out,
                      int64_t now_ms)
{
    const struct loadmeter_peer *c = m->meter.computer;
    const struct origin_meter *meter = &c->giving.meter;
    bool is_asked = c->requested > 0;
    double gives = origin_meter_rate(meter, is_asked || !is_seeder(m), now_ms);

    out->measured_ms =
        MAX(out->measured_ms, origin_meter_waited(meter, is_asked, now_ms));
    out->rate += m->down.per_second;
    origin_lines_add(&out->all, gives, (double)m->load.rate, out->takers);
    if (is_seeder(m)) {
        origin_lines_add(&out->seeders, gives, (double)m->load.rate,
                         out->takers);
    }
}

static void look_at_others(struct swarm *s, const struct member *origin,
                           struct origin_others *out)
{
    int64_t now = loop_now_ms(s->loop);
    double left =
        (double)(s->m->piece_count - picker_verified_count(s->picker)) *
        s->m->piece_length;
    double rate = (double)speedometer_read(&s->down.speed, now);

    *out = (struct origin_others){.waited_ms = now - origin->joined_ms,
                                  .takers = count_takers(s),
                                  .is_our_limit = is_at_our_limit(origin)};
    out->are_connecting = book_count_state(s->book, BOOK_DIALING) > 0;
    for (uint32_t i = 0; i < s->slots; i++) {
        const struct member *m = s->members[i];

        if (m == NULL) {
            continue;
        }
        out->are_connecting |= !m->in_picker;
        if (requestable_is_able(s, m)) {
            add_other(m, out, now);
        }
    }
    if (out->all.count == 0) {
        s->able_since_ms = 0;
    } else if (s->able_since_ms == 0) {
        s->able_since_ms = now;
    }
    out->able_ms = now - s->able_since_ms;
    out->is_nearly_done =
        left < MIN(rate, out->all.give) * ORIGIN_WAIT_MS / 1000;
}

/* Whether the pieces of `other` are not asked of `m`. */
static bool goes_before(const struct member *other, const struct member *m)
{
    return m->origin_use <= ORIGIN_GAPS ||
           (m->origin_use == ORIGIN_NEW && !is_seeder(other)) ||
           pace_goes_before(&other->pace, &m->pace,
                            loop_now_ms(m->swarm->loop));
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

        if (o != NULL && requestable_is_able(s, o) && goes_before(o, m)) {
            others[count++] = peer_have(o->peer);
        }
    }
    origin_leave_gaps(m->offer, others, count);
}

static enum origin_use decide(struct swarm *s, const struct member *m)
{
    static const char *const verdicts[] = {
        [ORIGIN_NOTHING] = "nothing yet",
        [ORIGIN_GAPS] = "what other peers lack",
        [ORIGIN_NEW] = "what only seeders have",
        [ORIGIN_PROBE] = "a speed probe",
        [ORIGIN_ALL] = "everything",
    };
    struct loadmeter_peer *c = m->meter.computer;
    int64_t now = loop_now_ms(s->loop);
    struct origin_server server = {
        .use = m->origin_use,
        .meter = c->giving.meter,
        .told = (double)m->load.rate,
        .rtt_ms = c->least_rtt_us / 1000,
        .item_size = s->m->size,
        .is_asked = c->requested > 0,
        .is_relayed = m->way.kind == WAY_RELAY,
        .is_busy = !m->busy.has_heard || m->pace.others_ms >= PACE_BUSY_MS,
        .was_needed = now < c->giving.needed_until_ms};
    struct origin_others others;
    enum origin_use use;

    look_at_others(s, m, &others);
    use = origin_decide(&others, &server, now);
    if (use != server.use) {
        log_trace("decide", "%s: request from the server %s", s->m->name,
                  verdicts[use]);
    }
    /* The next item need not wait a second to find that out again. */
    if (use == ORIGIN_ALL && !server.is_relayed &&
        (others.all.count > 0 || server.use == ORIGIN_PROBE)) {
        c->giving.needed_until_ms = now + ORIGIN_KEEP_MS;
    } else if (use == ORIGIN_GAPS && server.use > ORIGIN_GAPS) {
        c->giving.needed_until_ms = 0;
    }
    return use;
}

static bool is_not_offered(const void *offer, const struct picker_block *b)
{
    return !bitfield_test(offer, b->piece);
}

static void renew_offer(struct swarm *s, struct member *m)
{
    enum origin_use before = m->origin_use;

    m->origin_use = requestable_is_spared(s, m) ? decide(s, m) : ORIGIN_ALL;
    m->offer_at = s->others_changed;
    make_offer(s, m);
    if (m->origin_use < before && m->origin_use != ORIGIN_NOTHING) {
        (void)peer_withdraw(m->peer, SIZE_MAX, is_not_offered, m->offer);
    }
}

/* A seeder is left to its new pieces only while the other takers pass them on
 * to us. Its items take turns, so any of them counts. Until its first
 * load report, its suggestions are the only sign of spreading. */
static bool is_reserved(const struct swarm *s, const struct member *m)
{
    struct loadmeter_peer *c = m->meter.computer;
    double piece_ms =
        bandwidth_queue_ms(s->m->piece_length, (double)m->load.rate);
    double waited;

    c->passed_ms = MAX(c->passed_ms, s->passed_ms);
    waited = (double)(loop_now_ms(s->loop) - MAX(c->passed_ms, m->joined_ms));
    if (m->busy.has_report) {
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

const struct bitfield *requestable_pieces(struct swarm *s, struct member *m)
{
    picker_reserve(s->picker, m->slot, is_reserved(s, m) && takes_any_piece(s));
    if (!requestable_is_spared(s, m) && (s->member_count == 1 || m->is_far)) {
        return peer_have(m->peer);
    }
    if (m->offer == NULL || m->offer_at != s->others_changed ||
        m->origin_use == ORIGIN_PROBE) {
        renew_offer(s, m);
    }
    return m->origin_use == ORIGIN_NOTHING ? NULL : m->offer;
}

size_t requestable_allows(const struct swarm *s, const struct member *m,
                          size_t blocks)
{
    if (m->origin_use != ORIGIN_PROBE || !requestable_is_spared(s, m)) {
        return blocks;
    }
    return (size_t)MIN(blocks,
                       origin_probe_left(&m->meter.computer->giving.meter,
                                         s->m->size, loop_now_ms(s->loop)) /
                           PICKER_BLOCK);
}

void requestable_asked(struct member *m, uint64_t bytes)
{
    struct loadmeter_peer *c = m->meter.computer;

    if (c->requested == 0) {
        origin_member_resume(&c->giving, m->pace.asked > 0 && !is_seeder(m),
                             loop_now_ms(m->swarm->loop));
    }
    c->giving.meter.asked += bytes;
    c->requested += (int64_t)bytes;
}

void requestable_came(struct member *m, uint64_t bytes)
{
    struct loadmeter_peer *c = m->meter.computer;

    c->requested -= (int64_t)bytes;
    c->giving.meter.was_busy = m->pace.others_ms >= PACE_BUSY_MS;
    origin_member_gave(&c->giving, bytes, loop_now_ms(m->swarm->loop));
}

void requestable_refused(struct member *m, uint64_t bytes)
{
    struct loadmeter_peer *c = m->meter.computer;

    c->requested -= (int64_t)bytes;
    origin_member_refused(&c->giving, loop_now_ms(m->swarm->loop));
}
