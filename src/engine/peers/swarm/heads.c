/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/peers/swarm/heads.h"

#include <stdatomic.h>
#include <string.h>

#include "engine/peers/member/membership.h"
#include "engine/peers/swarm/swarm_parts.h"
#include "net/loop.h"
#include "util/err.h"

void heads_start(struct swarm *s, struct member *m)
{
    static _Atomic uint64_t tickets;
    struct heads *d = &m->heads;
    int64_t now = loop_now_ms(s->loop);

    d->heard_ms = now;
    d->ticket = atomic_fetch_add(&tickets, 1) + 1;
    ratelimit_init(&d->said, PEERMSG_HEADS_PER_SECOND, PEERMSG_HEADS_BURST,
                   now);
    ratelimit_init(&d->passed, PEERMSG_HEADS_PER_SECOND, PEERMSG_HEADS_BURST,
                   now);
}

static bool has_history(const struct member *m)
{
    return peer_extensions(m->peer)->ids[PEERMSG_EXT_HISTORY] != 0;
}

static bool is_due(const struct member *m)
{
    return !m->heads.is_told && has_history(m);
}

static bool differ(const struct swarm *s, const struct member *m)
{
    return m->heads.length > 0 &&
           strcmp(m->heads.head, membership_head(s->membership)) != 0;
}

void heads_tell(struct swarm *s, struct member *m)
{
    if (!is_due(m)) {
        return;
    }
    if (ratelimit_take(&m->heads.said, 1, loop_now_ms(s->loop))) {
        struct peermsg_history h = {.length =
                                        membership_entries(s->membership)};

        memcpy(h.head, membership_head(s->membership), sizeof h.head);
        peer_send_history(m->peer, &h);
        m->heads.is_told = true;
    } else {
        swarm_wake_tick(s);
    }
}

static void pass_up(struct swarm *s, const struct member *m,
                    const struct peermsg_history *h)
{
    if (s->ops->on_history != NULL) {
        s->ops->on_history(s->arg, m->heads.ticket, s->parties[m->party].user,
                           h);
    }
}

static bool take_turn(struct heads *d, const struct peermsg_history *h)
{
    if (h->kind == PEERMSG_WANT && !d->is_asking) {
        d->is_asking = true;
        return true;
    }
    if (h->kind == PEERMSG_PAGE && d->is_asked && h->from == d->from) {
        d->is_asked = false;
        return true;
    }
    return h->kind == PEERMSG_HEAD;
}

int heads_take(struct swarm *s, struct member *m,
               const struct peermsg_history *h)
{
    struct heads *d = &m->heads;

    d->heard_ms = loop_now_ms(s->loop);
    if (!take_turn(d, h)) {
        return P2P_EPROTO;
    }
    d->length = h->length;
    memcpy(d->head, h->head, sizeof d->head);
    /* Of a flood of heads the tick passes on the last. */
    if (h->kind != PEERMSG_HEAD ||
        (differ(s, m) && !d->is_asked &&
         ratelimit_take(&d->passed, 1, d->heard_ms))) {
        swarm_wake_tick(s);
        pass_up(s, m, h);
    }
    return 0;
}

void heads_answer(struct member *m, const struct peermsg_history *h)
{
    struct heads *d = &m->heads;

    if (h->kind == PEERMSG_PAGE) {
        d->is_asking = false;
        peer_send_history(m->peer, h);
    } else if (!d->is_asked) {
        d->is_asked = true;
        d->from = h->from;
        peer_send_history(m->peer, h);
    }
}

bool heads_are_busy(const struct swarm *s, const struct member *m)
{
    /* Who calls hears the head a round trip after "have all". */
    bool is_coming = has_history(m) && m->heads.length == 0;

    return is_due(m) ||
           ((is_coming || differ(s, m)) &&
            loop_now_ms(s->loop) - m->heads.heard_ms < HEADS_HOLD_MS);
}

void heads_tick(struct swarm *s, struct member *m)
{
    const struct heads *d = &m->heads;

    heads_tell(s, m);
    if (differ(s, m) && !d->is_asked &&
        loop_now_ms(s->loop) - d->heard_ms >= SWARM_TICK_MS / 2) {
        struct peermsg_history h = {.length = d->length};

        memcpy(h.head, d->head, sizeof h.head);
        pass_up(s, m, &h);
    }
}
