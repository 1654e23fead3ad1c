/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/peers/swarm/busy.h"

#include <float.h>
#include <stdlib.h>
#include <sys/param.h>

#include "engine/peers/swarm/choke.h"
#include "engine/peers/swarm/loadmeter.h"
#include "engine/peers/swarm/stream_priority.h"
#include "engine/peers/swarm/swarm_parts.h"
#include "engine/peers/swarm/throttle.h"
#include "net/loop.h"
#include "util/bitfield.h"

enum {
    BUSY_BURST = 16,   /* urgent reports beyond one a second */
    BUSY_USE_STEP = 5, /* percent: a smaller change is not worth a report */
};

static int use_of(const struct peermsg_load *l)
{
    return l->has_use ? (int)l->use : -1;
}

static struct bandwidth_report recall(const struct loadmeter_report *r)
{
    return (struct bandwidth_report){r->queue, r->own, r->rate};
}

static void keep(struct loadmeter_report *r, const struct peermsg_load *l,
                 int64_t now_ms)
{
    r->queue = l->queue;
    r->own = l->own;
    r->rate = l->rate;
    r->line = l->line;
    r->use = use_of(l);
    r->is_yielding = l->is_yielding;
    r->ms = now_ms;
}

/* This is told through one item only, or reports would fill a weak uplink. */
static bool is_computer_news(const struct peermsg_load *l,
                             const struct loadmeter_report *told,
                             int64_t now_ms)
{
    struct bandwidth_report now = {l->queue, l->own, l->rate};
    struct bandwidth_report then = recall(told);
    int use = use_of(l), told_use = told->use;
    bool looks_different = abs(use - told_use) >= BUSY_USE_STEP ||
                           (use <= 0 && use != told_use) ||
                           l->is_yielding != told->is_yielding;

    return told->ms == 0 || bandwidth_is_news(&now, &then, now_ms - told->ms) ||
           (looks_different && now_ms - told->ms >= BANDWIDTH_NEWS_MS);
}

static bool is_item_news(const struct peermsg_load *l,
                         const struct busy_reports *b, int64_t now_ms)
{
    /* Who waits for our limit hears each second that we are still there. */
    return l->is_spreading != b->told.is_spreading ||
           l->is_queued != b->told.is_queued ||
           l->is_urgent != b->told.is_urgent ||
           l->is_throttled != b->told.is_throttled ||
           l->is_paused != b->told.is_paused ||
           l->is_lossy != b->told.is_lossy ||
           (now_ms - b->told_ms >= SWARM_TICK_MS &&
            (l->limit > 0 || b->told.limit > 0 ||
             (l->slots == 0) != (b->told.slots == 0)));
}

/* Where we are a peer's only taker, the downloads that keep step with a higher
 * priority are urgent too. The priorities then set the ratio, not the peer. */
static bool is_urgent_at(const struct member *m)
{
    const struct swarm *s = m->swarm;

    if (s->picker == NULL || s->is_queued) {
        return false;
    }
    return s->throttle.priority > 1 || stream_priority_is_waiting(s) ||
           (m->throttle.is_following && m->pace.others_ms <= 0);
}

/* The peer sees an idle link then, and would not compress. */
static bool is_throttled_at(const struct member *m)
{
    return peer_we_want(m->peer) && throttle_holds_download(m);
}

static struct peermsg_load measure(const struct member *m, int64_t now_ms)
{
    const struct budget_rule *r = throttle_holds_taker(m);
    struct upload_bandwidth line;
    struct peermsg_load l = {.queue = loadmeter_read(&line, now_ms),
                             .slots = choke_free(m->swarm),
                             .own = m->meter.computer->queue,
                             .is_queued = (m->swarm->is_queued ||
                                           m->throttle.is_paused[SPEED_DOWN]) &&
                                          m->load.is_spreading,
                             .is_paused = m->throttle.is_paused[SPEED_UP],
                             .is_spreading = m->swarm->is_spreading,
                             .is_throttled = is_throttled_at(m),
                             .is_urgent = is_urgent_at(m)};
    uint64_t limit = throttle_upload_limit(m);
    int use = bandwidth_use(&line, limit);

    l.rate = (uint64_t)line.best;
    l.line = (uint64_t)bandwidth_most(&line, limit);
    l.is_yielding = r == NULL && loadmeter_yields(m);
    l.is_lossy = r == NULL && upload_is_lossy(peer_upload(m->peer));
    if (r != NULL) {
        l.limit = r->speed.rate;
        l.held = throttle_held_percent(m);
        l.rate = MIN(l.rate, upload_file_bytes(peer_upload(m->peer), l.limit));
        l.line = l.limit;
        use = 100;
    }
    l.has_use = use >= 0;
    l.use = (uint64_t)MAX(use, 0);
    return l;
}

/* Only takers that are served, and seeders, have anything to decide by it. */
static bool is_of_use(const struct member *m)
{
    if (peer_extensions(m->peer)->ids[PEERMSG_EXT_LOAD] == 0) {
        return false;
    }
    if (is_urgent_at(m) != m->busy.told.is_urgent ||
        is_throttled_at(m) != m->busy.told.is_throttled) {
        return true;
    }
    if (bitfield_is_full(peer_have(m->peer))) {
        return m->swarm->picker != NULL &&
               (m->load.is_spreading || m->busy.told.is_queued);
    }
    return peer_wants_us(m->peer) &&
           (!upload_is_choked(peer_upload(m->peer)) ||
            (m->swarm->picker == NULL && !m->busy.has_begun) ||
            m->swarm->is_spreading != m->busy.told.is_spreading ||
            m->throttle.is_paused[SPEED_UP] != m->busy.told.is_paused);
}

void busy_tell(struct member *m)
{
    struct busy_reports *b = &m->busy;
    int64_t now = loop_now_ms(m->swarm->loop);
    struct peermsg_load l;

    if (!is_of_use(m)) {
        return;
    }
    if (!b->has_begun) {
        b->has_begun = true;
        ratelimit_init(&b->limit, PEERMSG_LOADS_PER_SECOND, BUSY_BURST, now);
        b->told = (struct peermsg_load){.slots = choke_free(m->swarm)};
    }
    l = measure(m, now);
    if ((is_item_news(&l, b, now) ||
         is_computer_news(&l, &m->meter.computer->told, now)) &&
        ratelimit_take(&b->limit, 1, now)) {
        keep(&m->meter.computer->told, &l, now);
        b->told = l;
        b->told_ms = now;
        peer_send_load(m->peer, &l);
    }
}

void busy_recall(struct member *m)
{
    struct loadmeter_peer *c = m->meter.computer;
    struct bandwidth_report r = recall(&c->heard);
    int64_t now = loop_now_ms(m->swarm->loop);

    if (c->least_rtt_us == 0 || c->least_rtt_us >= SWARM_FAR_MS * 1000) {
        (void)loadmeter_delay_us(m);
    }
    m->is_far = c->least_rtt_us >= SWARM_FAR_MS * 1000;
    m->busy.has_heard = c->heard.ms != 0;
    m->load.queue = r.queue;
    m->load.rate = r.rate;
    m->load.is_yielding = c->heard.is_yielding;
    m->pace.others_ms = bandwidth_others_ms(&r);
    /* When it stops, all its takers would rush at it for their last pieces. */
    if (m->load.is_spreading && m->in_picker && !m->swarm->is_queued) {
        c->spreading_ms = now;
    }
    m->pace.is_spreading =
        m->load.is_spreading || now - c->spreading_ms < PACE_LATE_MS;
    m->pace.is_taker = !bitfield_is_full(peer_have(m->peer));
    pace_told(&m->pace, r.queue, r.rate);
}

/* What comes says too little of what could: a full uplink slows it down. So we
 * expect an equal share of what those whom we ask can send. */
static void describe_download(struct swarm *s)
{
    struct bandwidth_download d = {.least_delay = DBL_MAX};
    double supply = 0, takers = 1, in_flight = 1;

    for (uint32_t i = 0; i < s->slots; i++) {
        const struct member *m = s->members[i];

        if (m == NULL || !m->was_active || m->is_far) {
            continue;
        }
        takers += !bitfield_is_full(peer_have(m->peer));
        if (m->load.is_spreading ||
            (peer_requests(m->peer) > 0 && !m->is_slow)) {
            supply += MAX((double)m->load.rate, m->down.per_second);
        }
        if (peer_requests(m->peer) > 0 || m->meter.counts.in_flight > 0) {
            double delay = loadmeter_delay_us(m);

            d.least_delay = MIN(d.least_delay, delay);
            d.upload_delay += delay * (double)m->meter.counts.in_flight;
            in_flight += (double)m->meter.counts.in_flight;
        }
    }
    d.upload_delay /= in_flight;
    d.rate = PACE_BLOCK + supply / takers;
    loadmeter_expect(&d, loop_now_ms(s->loop));
}

void busy_poll(struct swarm *s)
{
    for (uint32_t i = 0; i < s->slots; i++) {
        if (s->members[i] != NULL && s->members[i]->was_active) {
            busy_recall(s->members[i]);
            busy_tell(s->members[i]);
        }
    }
    if (s->picker != NULL && !s->is_queued) {
        describe_download(s);
    }
}

void busy_heard(struct member *m, const struct peermsg_load *l)
{
    m->load = *l;
    m->busy.has_report = true;
    keep(&m->meter.computer->heard, &m->load, loop_now_ms(m->swarm->loop));
    busy_recall(m);
}
