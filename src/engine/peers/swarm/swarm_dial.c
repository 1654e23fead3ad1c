/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/peers/swarm/swarm_dial.h"

#include <stdlib.h>
#include <string.h>

#include "engine/peers/policy/book.h"
#include "engine/peers/swarm/fetch.h"
#include "engine/peers/swarm/late.h"
#include "engine/peers/swarm/swarm_parts.h"
#include "engine/peers/trunk/dialer.h"
#include "net/conn.h"
#include "net/interfaces.h"
#include "net/loop.h"
#include "util/mem.h"
#include "wire/manifest.h"

/* Nobody is connected, nor being called: tell it. */
static void tell_empty(struct swarm *s)
{
    if (s->member_count == 0 && book_count_state(s->book, BOOK_DIALING) == 0 &&
        s->ops->on_empty != NULL) {
        s->ops->on_empty(s->arg);
    }
}

/* The callback's argument lives as long as the dial. */
struct dialled {
    struct swarm *swarm;
    struct book_entry *entry;
    struct dialer_wish *wish;
};

static bool is_apart(const struct book_entry *e)
{
    for (size_t i = 0; i < e->count; i++) {
        if (interfaces_lead_to(e->addresses[i])) {
            return false;
        }
    }
    return e->count > 0;
}

static void on_failed(void *arg, bool was_answered)
{
    struct dialled *call = arg;
    struct swarm *s = call->swarm;
    struct book_entry *e = call->entry;

    free(call);
    e->is_apart = !was_answered && is_apart(e);
    if (was_answered) {
        book_refused(s->book, e, loop_now_ms(s->loop));
    } else {
        book_ended(s->book, e, false, loop_now_ms(s->loop));
    }
    swarm_dial_more(s);
    fetch_fill_origins(s); /* they may have waited for this one */
    tell_empty(s);
}

static void on_conn(void *arg, struct conn *c)
{
    struct dialled *call = arg;
    struct swarm *s = call->swarm;

    call->entry->owner = NULL;
    if (s->above->connected(s, call->entry, c)) {
        free(call);
        swarm_wake_tick(s);
    } else {
        conn_free(c);
        on_failed(call, true);
    }
}

static void on_stranger(void *arg)
{
    const struct dialled *call = arg;
    const struct swarm *s = call->swarm;

    if (s->ops->on_stranger != NULL) {
        s->ops->on_stranger(s->arg);
    }
}

static const struct dialer_wish_ops wish_calls = {
    .on_conn = on_conn,
    .on_failed = on_failed,
    .on_stranger = on_stranger,
};

void swarm_dial_now(struct swarm *s, struct book_entry *e)
{
    struct dialled *call = mem_calloc(1, sizeof *call);
    struct endpoint to = {.count = e->count, .callable = e->callable};

    memcpy(to.key, e->key, sizeof to.key);
    memcpy(to.id, e->id, sizeof to.id);
    for (size_t i = 0; i < e->count; i++) {
        memcpy(to.addresses[i], e->addresses[i], sizeof to.addresses[i]);
    }
    call->swarm = s;
    call->entry = e;
    call->wish = dialer_want(s->dialer, s->membership, s->m->hash, &to,
                             &wish_calls, call);
    e->state = BOOK_DIALING;
    e->owner = call;
}

void swarm_end_dial(struct swarm *s, struct book_entry *e)
{
    struct dialled *call = e->owner;

    dialer_cancel(call->wish);
    free(call);
    e->dropped = false; /* who walks through the book must not lose it */
    book_ended(s->book, e, true, 0);
}

void swarm_end_dials(struct swarm *s)
{
    size_t cursor = 0;
    struct book_entry *e = book_walk(s->book, &cursor);

    timer_stop(s->dial_timer);
    while (e != NULL) {
        if (e->state == BOOK_DIALING && e->owner != NULL) {
            swarm_end_dial(s, e);
        }
        e = book_walk(s->book, &cursor);
    }
}

/* Does it call anybody by itself? */
static bool swarm_wants_peers(const struct swarm *s)
{
    return s->load && !s->paused &&
           (s->state.now == SWARM_LOADING || s->state.now == SWARM_PARKED);
}

/* Nobody else to call: ask above for more addresses, but not all the time. */
static void be_hungry(struct swarm *s)
{
    int64_t now = loop_now_ms(s->loop);

    if (s->ops->on_hungry != NULL && now - s->hungry_ms >= SWARM_HUNGRY_MS) {
        s->hungry_ms = now;
        s->ops->on_hungry(s->arg);
    }
}

/* Does anybody who is connected have what is missing? */
static bool has_holder(const struct swarm *s)
{
    for (uint32_t i = 0; i < s->slots; i++) {
        if (s->members[i] != NULL && peer_we_want(s->members[i]->peer)) {
            return true;
        }
    }
    return false;
}

static uint32_t count_wanted(const struct swarm *s)
{
    return loop_now_ms(s->loop) - s->held_ms < SWARM_HELD_MS
               ? SWARM_PEERS_ENOUGH
               : SWARM_PEERS_WANTED;
}

/* The sooner of two waits, where -1 is none. */
static int64_t sooner(int64_t a, int64_t b)
{
    return a < 0 || (b >= 0 && b < a) ? b : a;
}

void swarm_on_dial_timer(void *swarm)
{
    swarm_dial_more(swarm);
}

void swarm_dial_more(struct swarm *s)
{
    size_t busy = s->member_count + book_count_state(s->book, BOOK_DIALING);
    uint32_t wanted = count_wanted(s);
    int64_t wait = -1;
    struct book_entry *e;

    if (!swarm_wants_peers(s)) {
        return;
    }
    while (busy < wanted) {
        e = book_next(s->book, loop_now_ms(s->loop), &wait);
        if (e == NULL) {
            break;
        }
        swarm_dial_now(s, e);
        busy++;
    }
    if (busy < wanted && s->member_count == 0) {
        be_hungry(s);
        wait = sooner(wait, SWARM_HUNGRY_MS);
    }
    if (wait >= 0) {
        timer_start(s->dial_timer, wait + 1);
    }
}

void swarm_dial_soon(struct swarm *s, struct book_entry *e)
{
    if (e == NULL) {
        return;
    }
    if (e->state == BOOK_DIALING) {
        /* The dialer goes on, with what is known now. Failures are forgotten:
         * our line may have been down. */
        swarm_end_dial(s, e);
        swarm_dial_now(s, e);
    } else if (e->state == BOOK_IDLE) {
        e->next_ms = 0;
        e->failures = 0;
        if (swarm_wants_peers(s)) {
            timer_start(s->dial_timer, 0);
        }
    }
}

void swarm_seek_holder(struct swarm *s)
{
    if (!swarm_wants_peers(s)) {
        return;
    }
    if (has_holder(s)) {
        s->held_ms = loop_now_ms(s->loop);
        return;
    }
    be_hungry(s);
    if (s->member_count >= SWARM_PEERS_ENOUGH) {
        swarm_dial_more(s);
    }
}

void swarm_complain(struct swarm *s)
{
    for (uint32_t i = 0; i < s->slots; i++) {
        const struct member *m = s->members[i];

        if (m != NULL && m->in_picker && m->entry != NULL &&
            !peer_is_incoming(m->peer) && peer_requests(m->peer) > 0 &&
            late_is_overdue(s, m, loop_now_ms(s->loop))) {
            dialer_complain(s->dialer, s->membership, s->m->hash,
                            m->entry->key);
        }
    }
}
