/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/swarm/swarm_dial.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "engine/policy/book.h"
#include "engine/swarm/fetch.h"
#include "engine/swarm/swarm_parts.h"
#include "engine/tracker/membership.h"
#include "net/dial.h"
#include "net/interfaces.h"
#include "net/loop.h"
#include "util/log.h"
#include "util/mem.h"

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

static void on_dialled(void *arg, int fd, const char *why)
{
    struct dialled *call = arg;
    struct swarm *s = call->swarm;
    struct book_entry *e = call->entry;

    free(call);
    e->dial = NULL;
    e->owner = NULL;
    if (fd >= 0 && s->above->connected(s, e, fd)) {
        swarm_wake_tick(s);
        return;
    }
    log_trace("swarm", "%s: %s", e->addresses[0],
              fd < 0 ? why : "all places are taken");
    if (fd >= 0) {
        close(fd);
    }
    e->is_apart = fd < 0 && is_apart(e);
    book_ended(s->book, e, false, loop_now_ms(s->loop));
    swarm_dial_more(s);
    fetch_fill_origins(s); /* they may have waited for this one */
    tell_empty(s);
}

void swarm_dial_now(struct swarm *s, struct book_entry *e)
{
    struct dialled *call = mem_calloc(1, sizeof *call);
    const char *addresses[ENDPOINT_ADDRESSES];

    for (size_t i = 0; i < e->count; i++) {
        addresses[i] = e->addresses[i];
    }
    call->swarm = s;
    call->entry = e;
    book_call(e, loop_now_ms(s->loop));
    e->owner = call;
    e->dial =
        dial_start_any(s->loop, addresses, e->count, s->from, on_dialled, call);
}

void swarm_end_dial(struct swarm *s, struct book_entry *e)
{
    dial_cancel(e->dial);
    free(e->owner);
    e->dropped = false; /* who walks through the book must not lose it */
    book_ended(s->book, e, true, 0);
}

void swarm_end_dials(struct swarm *s)
{
    size_t cursor = 0;
    struct book_entry *e = book_walk(s->book, &cursor);

    timer_stop(s->dial_timer);
    while (e != NULL) {
        if (e->state == BOOK_DIALING && e->dial != NULL) {
            swarm_end_dial(s, e);
        }
        e = book_walk(s->book, &cursor);
    }
}

bool swarm_wants_peers(const struct swarm *s)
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
    for (uint32_t i = 0; i < MEMBERS_MAX; i++) {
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

/* Who could not be reached has to come by itself. Returns how long until
 * somebody is due, or -1. */
static int64_t ask_for_calls(struct swarm *s)
{
    int64_t now = loop_now_ms(s->loop), wait;
    bool any = !has_holder(s);
    uint32_t count = s->member_count, wanted = count_wanted(s);
    struct book_entry *e = book_next_ask(s->book, any, now, &wait);

    while (e != NULL) {
        if (count >= wanted) {
            return BOOK_ASK_MS; /* first those who come by then */
        }
        count++;
        book_asked(e, now);
        if (s->ops->on_unreachable != NULL) {
            s->ops->on_unreachable(s->arg, e->key);
        }
        e = book_next_ask(s->book, any, now, &wait);
    }
    return wait;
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
    if (s->member_count < wanted) {
        wait = sooner(wait, ask_for_calls(s));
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
        e->failures = 0; /* of before: our line may have been down */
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
