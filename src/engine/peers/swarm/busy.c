/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/peers/swarm/busy.h"

#include "engine/peers/swarm/choke.h"
#include "engine/peers/swarm/swarm_parts.h"
#include "engine/peers/swarm/throttle.h"
#include "wire/peermsg.h"

enum {
    BUSY_FORGET = 32, /* of the best rate, a part each tick */
    BUSY_FORGET_FULL = 2,
    BUSY_CHANGE = 4, /* less than such a part of it is not worth a message */
    BUSY_GAP_MS = 30000, /* between two blocks for one who still takes */
};

static bool is_other(uint64_t a, uint64_t b)
{
    uint64_t more = a > b ? a : b;

    return (a > b ? a - b : b - a) > more / BUSY_CHANGE;
}

static bool is_news(const struct peermsg_load *now,
                    const struct peermsg_load *told)
{
    /* Who waits for our limit hears each second that we are still there. */
    return now->limit > 0 || told->limit > 0 ||
           is_other(now->queue, told->queue) ||
           is_other(now->rate, told->rate) ||
           (now->slots == 0) != (told->slots == 0);
}

/* On a very slow line the rate reads 0 from one block to the next. */
static bool gets_blocks(const struct swarm *s, const struct member *m)
{
    return m->up.per_second > 0 ||
           (m->up.total > 0 && peer_wants_us(m->peer) &&
            s->sampled_ms - m->up.speed.last_ms < BUSY_GAP_MS);
}

/* On a full line most of it waits in the kernel, or in the router. What waits
 * there for one who gets no blocks belongs to other items. */
static uint64_t due_to(const struct swarm *s, const struct member *m)
{
    return upload_waiting(peer_upload(m->peer)) * PICKER_BLOCK +
           peer_queued(m->peer) +
           (gets_blocks(s, m) ? peer_unacked(m->peer) : 0);
}

static struct peermsg_load measure(struct swarm *s)
{
    struct peermsg_load l = {.slots = choke_free(s)};
    bool is_full;

    for (uint32_t i = 0; i < s->slots; i++) {
        const struct member *m = s->members[i];

        if (m != NULL && m->was_active) {
            l.queue += due_to(s, m);
        }
    }
    /* While half a second's worth waits, it gives all that it can now, however
     * fast an earlier taker was. */
    is_full = s->up.per_second > 0 && (double)l.queue > s->up.per_second / 2;
    s->best_up -= s->best_up / (is_full ? BUSY_FORGET_FULL : BUSY_FORGET);
    if (s->up.per_second > s->best_up) {
        s->best_up = s->up.per_second;
    }
    l.rate = (uint64_t)s->best_up;
    return l;
}

static void tell(struct member *m, struct peermsg_load now)
{
    const struct budget_rule *r = throttle_holds_taker(m);

    if (r != NULL) {
        now.limit = r->speed.rate;
        now.held = m->throttle.held.percent;
        now.rate = now.rate < now.limit ? now.rate : now.limit;
    }
    if (is_news(&now, &m->told_load)) {
        m->told_load = now;
        peer_send_load(m->peer, &now);
    }
}

void busy_tick(struct swarm *s)
{
    struct peermsg_load now = measure(s);

    for (uint32_t i = 0; i < s->slots; i++) {
        struct member *m = s->members[i];

        /* Who is not served has nothing to decide by it. */
        if (m != NULL && m->was_active && peer_wants_us(m->peer) &&
            !upload_is_choked(peer_upload(m->peer))) {
            tell(m, now);
        }
    }
}
