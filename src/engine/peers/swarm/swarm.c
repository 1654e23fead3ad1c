/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/peers/swarm/swarm.h"

#include <assert.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "engine/local/store/content.h"
#include "engine/local/store/storage.h"
#include "engine/peers/member/membership.h"
#include "engine/peers/peer/hashes.h"
#include "engine/peers/peer/runpool.h"
#include "engine/peers/policy/book.h"
#include "engine/peers/policy/picker.h"
#include "engine/peers/swarm/busy.h"
#include "engine/peers/swarm/choke.h"
#include "engine/peers/swarm/fetch.h"
#include "engine/peers/swarm/heads.h"
#include "engine/peers/swarm/loadmeter.h"
#include "engine/peers/swarm/meet.h"
#include "engine/peers/swarm/member.h"
#include "engine/peers/swarm/reuse.h"
#include "engine/peers/swarm/stream_priority.h"
#include "engine/peers/swarm/room.h"
#include "engine/peers/swarm/spread.h"
#include "engine/peers/swarm/swarm_dial.h"
#include "engine/peers/swarm/swarm_parts.h"
#include "engine/peers/swarm/tally.h"
#include "engine/peers/swarm/throttle.h"
#include "engine/peers/trunk/dialer.h"
#include "net/conn.h"
#include "net/loop.h"
#include "util/bitfield.h"
#include "util/err.h"
#include "util/log.h"
#include "util/map.h"
#include "util/mem.h"
#include "wire/manifest.h"

_Static_assert((int)SWARM_PEERS_MAX == (int)MEMBERS_MAX, "one limit");
_Static_assert(MEMBERS_MAX <= PICKER_PEERS, "one numbering of slots");

#define TO(s) STATE_BIT(SWARM_##s)
static const struct state_rule swarm_rules[] = {
    [SWARM_LOADING] = {"loading", TO(PARKED) | TO(FINISHING) | TO(STOPPING)},
    [SWARM_PARKED] = {"parked", TO(LOADING) | TO(STOPPING)},
    [SWARM_FINISHING] = {"finishing",
                         TO(LOADING) | TO(PARKED) | TO(SERVING) | TO(STOPPING)},
    [SWARM_SERVING] = {"serving", TO(STOPPING)},
    [SWARM_STOPPING] = {"stopping", TO(STOPPED)},
    [SWARM_STOPPED] = {"stopped", 0},
};
#undef TO

/* ---- Life -------------------------------------------------------------- */

static void on_tick(void *arg);
static void on_poll(void *arg);
static void on_stop_timer(void *arg);
static void on_park_timer(void *arg);
static void become_serving(struct swarm *s);

static const struct swarm_above above = {
    .connected = member_connected,
    .end_member = member_end,
    .follow = member_follow,
    .blame = member_blame,
    .loaded = become_serving,
    .park = fetch_park,
    .go_on = fetch_retry,
    .fill = fetch_fill,
    .fill_all = fetch_fill_all,
};

struct swarm *swarm_new(const struct swarm_setup *setup)
{
    struct swarm *s = mem_calloc(1, sizeof *s);
    const struct bitfield *verified = content_verified(setup->content);
    uint8_t held;

    s->loop = setup->loop;
    s->port = setup->port;
    s->content = content_ref(setup->content);
    s->m = content_manifest(s->content);
    s->membership = membership_ref(setup->membership);
    s->above = &above;
    s->ops = setup->ops;
    s->arg = setup->arg;
    s->load = setup->load;
    s->sequential = setup->sequential;
    s->reserve = setup->reserve;
    s->listen_port = setup->listen_port;
    if (setup->dialer == NULL) {
        s->own_dialer = dialer_new(&(struct dialer_setup){
            .loop = s->loop, .from = setup->from, .peer_id = setup->peer_id});
    }
    s->dialer = setup->dialer != NULL ? setup->dialer : s->own_dialer;
    memcpy(s->own_id, setup->peer_id, sizeof s->own_id);
    s->hashes = hashes_new(s->content);
    s->pool = runpool_new();
    s->book = book_new();
    s->party_by_id = map_new();
    s->refused = map_new();
    s->tick = timer_new(s->loop, on_tick, s);
    s->poll = timer_new(s->loop, on_poll, s);
    s->dial_timer = timer_new(s->loop, swarm_on_dial_timer, s);
    s->stop_timer = timer_new(s->loop, on_stop_timer, s);
    s->park_timer = timer_new(s->loop, on_park_timer, s);
    s->held_ms = loop_now_ms(s->loop);
    s->hungry_ms = INT64_MIN / 2;
    s->sources = mem_calloc(s->m->piece_count + 1, 1);
    /* The unchanged files of an update are reused too. */
    held = storage_is_update(content_storage(s->content)) ? '=' : '.';
    for (uint32_t i = 0; i < s->m->piece_count; i++) {
        s->sources[i] = bitfield_test(verified, i) ? held : '\0';
    }
    state_init(&s->state, swarm_rules, "swarm",
               s->load ? SWARM_LOADING : SWARM_SERVING);
    throttle_enter(s, setup->throttle);
    meet_start(s);
    if (s->load) {
        fetch_start(s);
        timer_start(s->dial_timer, 0);
        room_look(s);
        fetch_fill_all(s); /* an update begins without peers */
    }
    return s;
}

void swarm_free(struct swarm *s)
{
    if (s == NULL) {
        return;
    }
    assert(s->member_count == 0);
    throttle_leave(s);
    room_forget(s);
    fetch_free(s);
    meet_free(s);
    timer_free(s->tick);
    timer_free(s->poll);
    timer_free(s->dial_timer);
    timer_free(s->stop_timer);
    timer_free(s->park_timer);
    dialer_free(s->own_dialer);
    book_free(s->book);
    hashes_unref(s->hashes);
    runpool_free(s->pool);
    map_free(s->party_by_id, NULL);
    map_free(s->refused, NULL);
    membership_unref(s->membership);
    content_unref(s->content);
    free(s->parties);
    free(s->sources);
    free(s);
}

void swarm_stop(struct swarm *s)
{
    loop_assert_owner(s->loop);
    if (s->state.now >= SWARM_STOPPING) {
        return;
    }
    state_move(&s->state, SWARM_STOPPING);
    member_end_all(s);
    timer_stop(s->tick);
    timer_stop(s->poll);
    timer_stop(s->park_timer);
    if (s->intake != NULL && !s->is_flushed) {
        intake_flush(s->intake);
    } else {
        swarm_stopped_soon(s);
    }
}

static void on_stop_timer(void *arg)
{
    struct swarm *s = arg;

    state_move(&s->state, SWARM_STOPPED);
    s->ops->on_stopped(s->arg);
}

static void on_park_timer(void *arg)
{
    room_look(arg);
}

void swarm_set_sequential(struct swarm *s, bool is_sequential)
{
    if (s->picker != NULL) {
        picker_set_sequential(s->picker, is_sequential);
    }
}

void swarm_read(struct swarm *s, const void *who, uint64_t from, uint64_t end)
{
    const uint32_t length = s->m->piece_length;

    if (s->reuse != NULL) {
        reuse_release_range(s, (uint32_t)(from / length),
                            (uint32_t)((end + length - 1) / length));
    }
    if (s->picker != NULL && stream_priority_set(s, who, from, end)) {
        fetch_fill_all(s);
    }
}

bool swarm_is_read(const struct swarm *s)
{
    return s->reader_count > 0;
}

bool swarm_is_available(const struct swarm *s, uint32_t piece)
{
    return s->picker != NULL && picker_availability(s->picker, piece) > 0;
}

uint32_t swarm_leaves(const struct swarm *s, uint32_t piece, uint32_t block,
                      uint8_t leaves[SWARM_LEAVES][32])
{
    const uint8_t *leaf;
    uint32_t n = 0;

    while (s->intake != NULL && n < SWARM_LEAVES &&
           (leaf = intake_leaf(s->intake, piece, block + n)) != NULL) {
        memcpy(leaves[n++], leaf, sizeof leaves[0]);
    }
    return n;
}

void swarm_retry(struct swarm *s)
{
    s->failed_syncs = 0;
    fetch_retry(s);
}

/* ---- Changes from above ------------------------------------------------ */

void swarm_set_membership(struct swarm *s, struct membership *m)
{
    loop_assert_owner(s->loop);
    membership_ref(m);
    membership_unref(s->membership);
    s->membership = m;
    for (uint32_t i = 0; i < s->slots; i++) {
        struct member *o = s->members[i];

        if (o == NULL || o->party == INTAKE_NOBODY) {
            continue;
        }
        if (membership_find(m, o->key) == NULL) {
            peer_cut(o->peer);
            member_end(s, o, true);
        } else {
            o->heads.is_told = false;
            heads_tell(s, o);
        }
    }
    dialer_set_membership(s->dialer, m);
}

void swarm_answer_history(struct swarm *s, uint64_t ticket,
                          const struct peermsg_history *h)
{
    loop_assert_owner(s->loop);
    for (uint32_t i = 0; i < s->slots; i++) {
        if (s->members[i] != NULL && s->members[i]->heads.ticket == ticket) {
            heads_answer(s->members[i], h);
        }
    }
}

void swarm_set_paused(struct swarm *s, bool paused)
{
    loop_assert_owner(s->loop);
    if (s->paused == paused || s->state.now >= SWARM_STOPPING) {
        return;
    }
    s->paused = paused;
    if (paused) {
        member_end_all(s);
        return;
    }
    book_hurry(s->book);
    fetch_fill_all(s);
    swarm_dial_more(s);
}

bool swarm_awaits_blocks(const struct swarm *s, uint32_t *rtt_ms)
{
    bool awaits = false;

    *rtt_ms = 0;
    for (uint32_t i = 0; i < s->slots; i++) {
        const struct member *m = s->members[i];

        if (m != NULL && m->in_picker &&
            (peer_requests(m->peer) > 0 ||
             (peer_we_want(m->peer) && peer_chokes_us(m->peer)))) {
            awaits = true;
            *rtt_ms = m->rtt_ms > *rtt_ms ? m->rtt_ms : *rtt_ms;
        }
    }
    return awaits;
}

void swarm_set_queued(struct swarm *s, bool is_queued)
{
    if (s->is_queued != is_queued) {
        s->is_queued = is_queued;
        fetch_fill_all(s);
    }
}

/* The last piece is there and the files have their names. */
static void become_serving(struct swarm *s)
{
    if (s->state.now == SWARM_FINISHING) {
        state_move(&s->state, SWARM_SERVING);
        throttle_completed(s);
        swarm_end_dials(s);
        for (uint32_t i = 0; i < s->slots; i++) {
            struct member *m = s->members[i];

            if (m == NULL) {
                continue;
            }
            tally_member(s, m, false);
            peer_set_interested(m->peer, false);
            if (m->in_picker) {
                picker_remove_peer(s->picker, m->slot, peer_have(m->peer));
                m->in_picker = false;
            }
        }
        picker_free(s->picker);
        s->picker = NULL;
        s->leaf_count = 0;
        intake_flush(s->intake);
        for (uint32_t i = 0; i < s->slots; i++) {
            if (s->members[i] != NULL) {
                (void)member_end_seed(s, s->members[i]);
            }
        }
    }
    if (s->ops->on_complete != NULL) {
        s->ops->on_complete(s->arg);
    }
}

/* ---- Time -------------------------------------------------------------- */

static void sample(struct rate *r, int64_t now_ms)
{
    r->per_second = (double)speedometer_read(&r->speed, now_ms);
}

static bool sample_all(struct swarm *s, int64_t now_ms)
{
    bool moves = speedometer_moves(&s->down.speed, now_ms) ||
                 speedometer_moves(&s->up.speed, now_ms);

    throttle_lap(s, s->sampled_ms, now_ms);
    stopwatch_lap(&s->disk_wait, s->sampled_ms, now_ms);
    s->sampled_ms = now_ms;
    for (uint32_t i = 0; i < s->slots; i++) {
        struct member *m = s->members[i];
        struct upload *u = m != NULL ? peer_upload(m->peer) : NULL;

        if (u == NULL) {
            continue;
        }
        sample(&m->down, now_ms);
        sample(&m->up, now_ms);
        tally_member(s, m, false);
        moves = moves || peer_requests(m->peer) > 0 || !upload_is_idle(u) ||
                peer_we_want(m->peer) || heads_are_busy(s, m) ||
                (peer_wants_us(m->peer) &&
                 (upload_is_choked(u) || m->busy.told.use > 0));
    }
    sample(&s->down, now_ms);
    sample(&s->up, now_ms);
    return moves;
}

static int64_t next_tick(struct swarm *s, bool moves)
{
    for (uint32_t i = 0; i < s->slots; i++) {
        const struct member *m = s->members[i];

        if (m != NULL && !m->was_active) {
            return SWARM_TICK_MS;
        }
    }
    return moves ? SWARM_TICK_MS : SWARM_IDLE_TICK_MS;
}

/* The decisions for which a second is too long: a line would stand idle. */
static void on_poll(void *arg)
{
    struct swarm *s = arg;
    int64_t now = loop_now_ms(s->loop);

    for (uint32_t i = 0; i < s->slots; i++) {
        struct member *m = s->members[i];

        if (m != NULL && m->was_active) {
            loadmeter_count(m);
            throttle_poll(m, now);
            if ((s->is_spreading && peer_wants_us(m->peer) &&
                 !m->load.is_queued) ||
                m->meter.counts.queue > 0 || peer_requests(m->peer) > 0) {
                /* All items together, so that their counts add up. */
                timer_start(s->poll, SWARM_POLL_MS - now % SWARM_POLL_MS);
            }
        }
    }
    spread_poll(s, now);
    if (s->is_crowded) {
        choke_look(s);
    }
    busy_poll(s);
    fetch_poll(s, now);
}

static void on_tick(void *arg)
{
    struct swarm *s = arg;
    int64_t now = loop_now_ms(s->loop);
    bool moves = sample_all(s, now);

    for (uint32_t i = 0; i < s->slots; i++) {
        struct member *m = s->members[i];

        if (m != NULL && peer_tick(m->peer, now)) {
            heads_tick(s, m);
            (void)member_end_seed(s, m);
        }
    }
    choke_look(s);
    on_poll(s);
    meet_tick(s, now);
    fetch_tick(s, now);
    if (!moves) {
        throttle_rest(s);
        runpool_trim(s->pool);
        hashes_rest(s->hashes);
    }
    swarm_complain(s);
    swarm_seek_holder(s);
    if (s->state.now < SWARM_STOPPING && (s->member_count > 0 || moves)) {
        s->tick_is_slow = !moves;
        timer_start(s->tick, next_tick(s, moves));
    }
}
