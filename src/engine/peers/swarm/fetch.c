/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/peers/swarm/fetch.h"

#include <float.h>
#include <stdlib.h>
#include <sys/param.h>

#include "crypto/random.h"
#include "engine/local/disk/disk.h"
#include "engine/local/store/content.h"
#include "engine/local/store/storage.h"
#include "engine/peers/policy/picker.h"
#include "engine/peers/swarm/late.h"
#include "engine/peers/swarm/hash_requests.h"
#include "engine/peers/swarm/loadmeter.h"
#include "engine/peers/swarm/requestable.h"
#include "engine/peers/swarm/stream_priority.h"
#include "engine/peers/swarm/reuse.h"
#include "engine/peers/swarm/room.h"
#include "engine/peers/swarm/search.h"
#include "engine/peers/swarm/swarm_parts.h"
#include "engine/peers/swarm/tally.h"
#include "engine/peers/swarm/throttle.h"
#include "net/loop.h"
#include "util/bitfield.h"
#include "util/err.h"
#include "util/log.h"
#include "util/mem.h"
#include "wire/manifest.h"

static const struct intake_ops intake_calls;

/* ---- Life -------------------------------------------------------------- */

static uint32_t piece_size(const void *arg, uint32_t piece)
{
    return manifest_piece_size(arg, piece);
}

static bool has_block(const void *swarm, uint32_t piece, uint32_t block)
{
    const struct swarm *s = swarm;

    return intake_has_block(s->intake, piece, block);
}

void fetch_start(struct swarm *s)
{
    struct picker_setup picker = {
        .piece_count = s->m->piece_count,
        .piece_length = s->m->piece_length,
        .piece_size = piece_size,
        .arg = s->m,
        .have = content_verified(s->content),
        .skipped = storage_skipped(content_storage(s->content)),
        .sequential = s->sequential,
    };
    struct intake_setup intake = {.loop = s->loop,
                                  .port = s->port,
                                  .content = s->content,
                                  .pool = s->pool,
                                  .ops = &intake_calls,
                                  .arg = s};

    reuse_start(s);
    picker.has_block = s->reuse != NULL ? has_block : NULL;
    picker.blocks = s;
    random_fill(&picker.seed, sizeof picker.seed);
    s->picker = picker_new(&picker);
    s->intake = intake_new(&intake);
    if (picker_is_done(s->picker)) {
        state_move(&s->state, SWARM_FINISHING);
        intake_finish(s->intake);
    }
}

void fetch_free(struct swarm *s)
{
    picker_free(s->picker);
    s->picker = NULL;
    intake_free(s->intake);
    s->intake = NULL;
    reuse_free(s);
    free(s->readers);
    s->readers = NULL;
    s->reader_count = 0;
    free(s->leaf_asks);
    s->leaf_asks = NULL;
    s->leaf_count = 0;
    s->leaf_room = 0;
    free(s->bad_pieces);
    s->bad_pieces = NULL;
    s->bad_count = 0;
}

static bool is_loading(const struct swarm *s)
{
    return s->state.now == SWARM_LOADING && s->picker != NULL && !s->paused;
}

/* ---- Leaves ------------------------------------------------------------ */

void fetch_hashes(struct swarm *s, struct member *m,
                  const struct peermsg_hash_request *r, const uint8_t *data,
                  uint32_t count)
{
    uint32_t piece = s->picker != NULL
                         ? hash_requests_take(s, m, r, data, count)
                         : BITFIELD_NONE;

    if (piece == BITFIELD_NONE) {
        return;
    }
    if (s->reuse != NULL && reuse_take_leaves(s, piece)) {
        fetch_fill_all(s);
    } else {
        picker_set_leaves_known(s->picker, piece);
    }
}

/* ---- Asking ------------------------------------------------------------ */

/* The most requests to have under way at the peer, however short they are. */
static uint32_t most_requests(const struct member *m)
{
    const uint32_t most =
        m->is_snubbed ? PACE_LEAST / PICKER_BLOCK : PEER_REQUESTS;

    return MIN(most, peer_extensions(m->peer)->reqq);
}

/* The bytes to have under way at the peer, in full blocks. */
static uint32_t wanted_blocks(const struct member *m)
{
    uint32_t want = pace_want(&m->pace) / PICKER_BLOCK;

    if (!m->is_far && m->swarm->member_count > 1) {
        const struct swarm *s = m->swarm;
        double left =
            (double)(s->m->piece_count - picker_verified_count(s->picker)) *
            s->m->piece_length;

        want = MIN(want, pace_share(&m->pace, left, s->down.per_second) /
                             PICKER_BLOCK);
    }
    /* We go first only while requests wait there, and new ones are delayed by
     * our own uploads. */
    if (m->load.is_spreading && m->busy.told.is_urgent && !m->is_snubbed) {
        want = 2 * want + PACE_START / PICKER_BLOCK;
    }
    if (!m->load.is_spreading && !m->busy.told.is_urgent) {
        const struct loadmeter_peer *c = m->meter.computer;

        want = MIN(want, pace_beside(&m->pace, c->requested, c->giving.peak) /
                             PICKER_BLOCK);
    }
    return throttle_window(m, MIN(want, most_requests(m)));
}

/* Asking the kernel for each block would cost more than telling it to read. */
static uint32_t round_trip_ms(struct member *m, int64_t now_ms)
{
    if (now_ms - m->rtt_at_ms >= PACE_SAMPLE_MS) {
        m->rtt_at_ms = now_ms;
        m->rtt_ms = peer_rtt_us(m->peer) / 1000;
    }
    return m->rtt_ms;
}

static void note_block(struct swarm *s, struct member *m, uint32_t bytes)
{
    int64_t now = loop_now_ms(s->loop);

    swarm_count(m, SPEED_DOWN, bytes);
    pace_came(&m->pace, bytes, round_trip_ms(m, now), now);
    requestable_came(m, bytes);
    if (!bitfield_is_full(peer_have(m->peer))) {
        s->passed_ms = now;
    }
    s->others_changed += m->is_slow || m->is_snubbed;
    m->is_slow = false;
    m->is_snubbed = false;
}

/* ---- Origins ----------------------------------------------------------- */

void fetch_fill_origins(struct swarm *s)
{
    s->others_changed++;
    for (uint32_t i = 0; i < s->slots; i++) {
        if (s->members[i] != NULL && requestable_is_spared(s, s->members[i])) {
            fetch_fill(s, s->members[i]);
        }
    }
}

void fetch_origin(struct swarm *s, struct member *m)
{
    m->is_origin = true;
    s->others_changed++;
}

/* ---- Requests ---------------------------------------------------------- */

/* Begin the pieces of the chosen blocks, asking for their leaves first. */
static void begin_pieces(struct swarm *s, struct member *m,
                         const struct picker_block *b, size_t count)
{
    uint32_t last = UINT32_MAX;

    for (size_t i = 0; i < count; i++) {
        if (b[i].piece == last) {
            continue;
        }
        last = b[i].piece;
        (void)intake_start(s->intake, last);
        if (s->reuse != NULL) {
            reuse_give_up(s, last);
        }
        if (picker_is_alone(s->picker, last)) {
            s->wasted += intake_keep_only(s->intake, last, m->party);
        }
        if (!intake_knows_leaves(s->intake, last)) {
            (void)hash_requests_send(s, m, last);
        } else if (!picker_are_leaves_known(s->picker, last)) {
            picker_set_leaves_known(s->picker, last);
        }
    }
}

/* What one peer could take from another. */
struct takeover {
    const struct picker *picker;
    const struct bitfield *offer;
};

static bool may_take(const void *arg, const struct picker_block *b)
{
    const struct takeover *t = arg;

    return bitfield_test(t->offer, b->piece) &&
           picker_are_leaves_known(t->picker, b->piece);
}

static double canceled_blocks(const struct member *m)
{
    return (double)(pace_under_way(&m->pace) - peer_expected(m->peer)) /
           PICKER_BLOCK;
}

/* Nothing is left to ask `m` for. Ask those who need longer not to send as much
 * as `m` brings sooner; when they agree, `m` is asked: nothing is sent twice.
 */
static void take_over(struct swarm *s, struct member *m,
                      const struct bitfield *offer)
{
    struct takeover t = {s->picker, offer};
    int64_t now = loop_now_ms(s->loop);
    double own = pace_due_ms(&m->pace, PICKER_BLOCK, now);

    for (uint32_t i = 0; i < s->slots; i++) {
        struct member *o = s->members[i];
        double theirs, each;

        if (o == NULL || o == m || !o->in_picker ||
            peer_expected(o->peer) == 0) {
            continue;
        }
        theirs = pace_due_ms(&o->pace, 0, now) - o->pace.rtt_ms -
                 canceled_blocks(o) * pace_block_ms(&o->pace);
        each = pace_block_ms(&m->pace) + pace_block_ms(&o->pace);
        if (theirs >= 2 * own + PACE_SAMPLE_MS) {
            const size_t blocks = (size_t)((theirs - own) / each) + 1;
            const size_t bytes =
                peer_withdraw(o->peer, blocks * PICKER_BLOCK, may_take, &t);

            own += pace_block_ms(&m->pace) * (double)bytes / PICKER_BLOCK;
        }
    }
}

void fetch_fill(struct swarm *s, struct member *m)
{
    struct picker_block blocks[PEER_REQUESTS];
    const struct bitfield *offer;
    size_t under_way, want, step, count, first, most;
    uint64_t bytes = 0;

    if (!is_loading(s) || s->is_queued || m->throttle.is_paused[SPEED_DOWN] ||
        room_is_in_doubt(s) || !m->in_picker || !peer_is_active(m->peer) ||
        peer_chokes_us(m->peer) || !peer_we_want(m->peer) ||
        loop_now_ms(s->loop) < m->rest_until_ms) {
        return;
    }
    if (intake_is_full(s->intake)) {
        stopwatch_set(&s->disk_wait, true, loop_now_ms(s->loop));
        intake_await_room(s->intake);
        return;
    }
    if (s->reuse != NULL) {
        reuse_ask_leaves(s, m);
    }
    under_way = howmany(pace_under_way(&m->pace), PICKER_BLOCK);
    want = wanted_blocks(m);
    most = most_requests(m) - MIN(most_requests(m), peer_requests(m->peer));
    /* In whole runs, so that the other side can read whole runs. */
    step = want / 4 < ASK_AT_ONCE ? want / 4 : ASK_AT_ONCE;
    if (under_way + MAX(step, 1) > want || most < MAX(step, 1)) {
        return;
    }
    offer = requestable_pieces(s, m);
    count = offer != NULL ? requestable_allows(s, m, want - under_way) : 0;
    count = count > 0 ? throttle_may_ask(m, count) : 0;
    if (count == 0) {
        return;
    }
    offer = s->reuse != NULL ? reuse_mask(s, m, offer) : offer;
    first = stream_priority_pick(s, m, offer, blocks, MIN(count, most));
    count = first + picker_pick(s->picker, m->slot, offer,
                                (uint64_t)pace_rate(&m->pace), blocks + first,
                                most - first, (count - first) * PICKER_BLOCK);
    if (count == 0) {
        if (!picker_is_first_holder(s->picker, m->slot)) {
            take_over(s, m, offer);
        }
        return;
    }
    for (size_t i = 0; i < count; i++) {
        bytes += blocks[i].length;
    }
    throttle_asked(m, bytes);
    requestable_asked(m, bytes);
    pace_ask(&m->pace, bytes, loop_now_ms(s->loop));
    begin_pieces(s, m, blocks, count);
    peer_request(m->peer, blocks, count);
    swarm_wake_tick(s);
}

struct turn {
    double due_ms;
    struct member *member;
};

static int compare_turns(const void *left, const void *right)
{
    const struct turn *a = left, *b = right;

    return (a->due_ms > b->due_ms) - (a->due_ms < b->due_ms);
}

static void work_locally(struct swarm *s)
{
    if (is_loading(s) && s->reuse != NULL && !s->is_queued &&
        !room_is_in_doubt(s)) {
        reuse_work(s);
    }
}

/* Those who bring it soonest are asked first. */
void fetch_fill_all(struct swarm *s)
{
    struct turn turns[MEMBERS_MAX];
    int64_t now = loop_now_ms(s->loop);
    size_t count = 0;

    if (!is_loading(s)) {
        return;
    }
    work_locally(s);
    for (uint32_t i = 0; i < s->slots; i++) {
        struct member *m = s->members[i];

        if (m != NULL && m->in_picker) {
            turns[count].due_ms = pace_due_ms(&m->pace, PICKER_BLOCK, now);
            turns[count].member = m;
            count++;
        }
    }
    qsort(turns, count, sizeof turns[0], compare_turns);
    for (size_t i = 0; i < count; i++) {
        fetch_fill(s, turns[i].member);
    }
}

static void update_interest(struct swarm *s, struct member *m)
{
    if (s->picker != NULL && m->in_picker) {
        peer_set_interested(
            m->peer, s->state.now <= SWARM_PARKED &&
                         picker_is_interesting(s->picker, peer_have(m->peer)));
    }
}

void fetch_add(struct swarm *s, struct member *m)
{
    if (s->picker == NULL || m->in_picker) {
        return;
    }
    picker_add_peer(s->picker, m->slot, peer_have(m->peer));
    m->in_picker = true;
    m->joined_ms = loop_now_ms(s->loop);
    update_interest(s, m);
    work_locally(s); /* a search may have waited for a peer */
    fetch_fill(s, m);
    fetch_fill_origins(s);
}

void fetch_remove(struct swarm *s, struct member *m)
{
    bitfield_free(m->offer);
    m->offer = NULL;
    s->others_changed++;
    if (s->intake != NULL) {
        intake_discard(s->intake, &m->landing);
    }
    if (s->search != NULL) {
        search_forget(s->search, m);
    }
    if (s->picker == NULL) {
        return;
    }
    hash_requests_forget(s, m);
    if (m->in_picker) {
        picker_remove_peer(s->picker, m->slot, peer_have(m->peer));
        m->in_picker = false;
    }
}

void fetch_has(struct swarm *s, struct member *m, uint32_t piece)
{
    if (s->picker == NULL) {
        return;
    }
    if (!m->in_picker) {
        fetch_add(s, m);
        return;
    }
    s->others_changed++;
    picker_peer_has(s->picker, m->slot, piece);
    if (!bitfield_test(content_verified(s->content), piece)) {
        update_interest(s, m);
        fetch_fill(s, m);
    }
}

void fetch_lacks(struct swarm *s, struct member *m, uint32_t piece)
{
    s->others_changed++;
    if (s->picker != NULL && m->in_picker) {
        picker_peer_lacks(s->picker, m->slot, piece);
        update_interest(s, m);
    }
}

void fetch_suggested(struct swarm *s, struct member *m, uint32_t piece)
{
    if (s->picker != NULL && m->in_picker && !s->is_queued &&
        !m->throttle.is_paused[SPEED_DOWN]) {
        m->has_suggested = true;
        picker_suggest(s->picker, m->slot, reuse_piece_to_request(s, piece));
    }
}

void fetch_choke(struct swarm *s, struct member *m)
{
    s->others_changed++;
    if (m->in_picker && peer_chokes_us(m->peer)) {
        picker_forget_suggested(s->picker, m->slot);
    }
    if (!is_loading(s)) {
        return;
    }
    /* What a choke gave back (without BEP 6) is picked at the next tick: doing
     * so now would let a peer that chokes and unchokes keep everybody busy. */
    if (!peer_chokes_us(m->peer)) {
        fetch_fill(s, m);
    }
}

/* ---- Blocks ------------------------------------------------------------ */

uint8_t *fetch_place(struct swarm *s, struct member *m,
                     const struct picker_block *b)
{
    return intake_land(s->intake, &m->landing, b->piece, b->offset, b->length);
}

void fetch_block(struct swarm *s, struct member *m,
                 const struct picker_block *b)
{
    uint32_t others[PICKER_COPIES];
    size_t other_count = 0;
    int rv;

    if (s->down.total == 0) {
        log_trace("swarm", "%s: first block", s->m->name);
        /* Uploads begin with slow start from now on. */
        loadmeter_expect(&(struct bandwidth_download){.rate = PACE_BLOCK,
                                                      .least_delay = DBL_MAX},
                         loop_now_ms(s->loop));
    }
    note_block(s, m, b->length);
    m->rejects = 0;
    if (s->picker == NULL) {
        s->wasted += b->length;
        intake_discard(s->intake, &m->landing);
        return;
    }
    rv = picker_received(s->picker, m->slot, b, others, &other_count);
    if (rv == P2P_EINVAL && m->in_picker && intake_has(s->intake, b->piece)) {
        rv = picker_received_late(s->picker, m->slot, b, others, &other_count);
    }
    if (rv < 0) {
        s->wasted += b->length;
        intake_discard(s->intake, &m->landing);
        return;
    }
    for (size_t i = 0; i < other_count; i++) {
        peer_cancel(s->members[others[i]]->peer, b);
    }
    intake_keep(s->intake, &m->landing, m->party);
}

/* The peer that would bring a piece soonest, or NULL. */
static struct member *find_soonest(const struct swarm *s, uint32_t piece,
                                   const struct member *but)
{
    int64_t now = loop_now_ms(s->loop);
    struct member *best = NULL;
    double least = 0;

    for (uint32_t i = 0; i < s->slots; i++) {
        struct member *m = s->members[i];
        double due;

        if (m == NULL || m == but || !requestable_is_able(s, m) ||
            peer_chokes_us(m->peer) ||
            !bitfield_test(peer_have(m->peer), piece)) {
            continue;
        }
        due = pace_due_ms(&m->pace, PICKER_BLOCK, now);
        if (best == NULL || due < least) {
            best = m;
            least = due;
        }
    }
    return best;
}

void fetch_reject(struct swarm *s, struct member *m,
                  const struct picker_block *b, bool was_canceled)
{
    struct member *other;

    throttle_refused(m, b->length);
    pace_refused(&m->pace, b->length, loop_now_ms(s->loop));
    requestable_refused(m, b->length);
    if (s->picker == NULL) {
        return;
    }
    picker_give_back(s->picker, m->slot, b);
    s->others_changed++;
    if (was_canceled) {
        other = find_soonest(s, b->piece, m);
        if (other != NULL) {
            fetch_fill(s, other);
        }
    } else if (!bitfield_test(peer_have(m->peer), b->piece)) {
        fetch_fill_all(s); /* it has taken the piece back */
    } else if (!peer_chokes_us(m->peer)) {
        m->is_snubbed = true; /* it cannot serve so much: ask little, later */
        m->rejects++;
        m->rest_until_ms = loop_now_ms(s->loop) + REJECTED_MS;
        if (m->rejects > REJECTS_IN_A_ROW) {
            m->rest_until_ms += REJECTED_LONG_MS;
        }
    }
}

/* ---- Results ----------------------------------------------------------- */

/* Reused pieces are very many, and a weak uplink is spared as long as others
 * have the piece too: those are told together, by the next tick. */
static void tell_of_piece(const struct swarm *s, uint32_t piece)
{
    struct upload_bandwidth line;
    bool can_wait = s->sources[piece] == '=';

    if (!can_wait && picker_is_held(s->picker, piece)) {
        (void)loadmeter_read(&line, loop_now_ms(s->loop));
        can_wait =
            bandwidth_batches_haves(&line, s->m->piece_length, s->member_count);
    }
    for (uint32_t i = 0; i < s->slots && !content_is_private(s->content); i++) {
        if (s->members[i] != NULL && can_wait) {
            peer_queue_have(s->members[i]->peer, piece);
        } else if (s->members[i] != NULL) {
            peer_send_have(s->members[i]->peer, piece);
        }
    }
}

static void on_piece(void *arg, uint32_t piece)
{
    struct swarm *s = arg;
    uint32_t giver = intake_main_giver(s->intake, piece);
    uint32_t reused = intake_reused(s->intake, piece);

    (void)bitfield_set(content_verified(s->content), piece);
    picker_verified(s->picker, piece);
    s->sources[piece] = giver < s->party_count ? s->parties[giver].letter
                        : reused > 0           ? '='
                                               : '.';
    tally_piece(s, piece, giver, reused);
    for (uint32_t i = 0; i < s->bad_count; i++) {
        if (s->bad_pieces[i].piece == piece) {
            s->bad_count--;
            s->bad_pieces[i] = s->bad_pieces[s->bad_count];
            break;
        }
    }
    tell_of_piece(s, piece);
    if (s->reuse != NULL) {
        reuse_verified(s, piece);
        work_locally(s);
    }
    if (reused > 0 && is_loading(s)) {
        swarm_wake_tick(s);
    }
    if (s->ops->on_piece != NULL) {
        s->ops->on_piece(s->arg, piece);
    }
    if (picker_is_done(s->picker) && s->state.now == SWARM_LOADING) {
        state_move(&s->state, SWARM_FINISHING);
        intake_finish(s->intake);
    }
}

static void count_bad(struct swarm *s, uint32_t piece, uint32_t party)
{
    s->bad_blocks++;
    for (uint32_t i = 0; i < s->bad_count; i++) {
        if (s->bad_pieces[i].piece == piece) {
            s->bad_pieces[i].party = party;
            return;
        }
    }
    if (s->bad_count == s->bad_room) {
        s->bad_room = s->bad_room == 0 ? 8 : s->bad_room * 2;
        s->bad_pieces =
            mem_resize(s->bad_pieces, s->bad_room, sizeof *s->bad_pieces);
    }
    s->bad_pieces[s->bad_count] =
        (struct bad_piece){.piece = piece, .party = party};
    s->bad_count++;
}

static void on_bad_block(void *arg, uint32_t piece, uint32_t block,
                         uint32_t giver)
{
    struct swarm *s = arg;

    s->wasted += PICKER_BLOCK;
    count_bad(s, piece, giver);
    picker_failed_block(s->picker, piece, block);
    s->above->blame(s, giver, piece);
    fetch_fill_all(s);
}

static void on_bad_piece(void *arg, uint32_t piece, uint32_t giver)
{
    struct swarm *s = arg;

    s->wasted += manifest_piece_size(s->m, piece);
    count_bad(s, piece, giver);
    picker_failed_piece(s->picker, piece);
    s->above->blame(s, giver, piece);
    fetch_fill_all(s);
}

/* Parked: what was asked for may still come and is kept; nothing more is asked
 * for. */
void fetch_park(struct swarm *s, int code, const char *why)
{
    if (s->state.now != SWARM_LOADING && s->state.now != SWARM_FINISHING) {
        return;
    }
    state_move(&s->state, SWARM_PARKED);
    s->park_code = code;
    room_forget(s); /* a look under way would end the pause at once */
    log_warn("swarm", "%s: %s", s->m->name, why);
    if (err_is_no_room(code)) {
        timer_start(s->park_timer, SWARM_PARKED_MS);
    }
    if (s->ops->on_parked != NULL) {
        s->ops->on_parked(s->arg, code, why);
    }
}

static void on_write_failed(void *arg, int code, const char *why)
{
    fetch_park(arg, code, why);
}

static void on_reused(void *arg, uint32_t piece, enum intake_reuse result)
{
    struct swarm *s = arg;

    reuse_done(s, piece, result);
    if (result != INTAKE_REUSE_FAILED) {
        fetch_fill_all(s);
    }
}

static void on_checked(void *arg)
{
    struct swarm *s = arg;

    if (s->reader_count > 0 && s->ops->on_readable != NULL) {
        s->ops->on_readable(s->arg);
    }
}

static void on_room(void *arg)
{
    struct swarm *s = arg;

    stopwatch_set(&s->disk_wait, false, loop_now_ms(s->loop));
    fetch_fill_all(s);
}

void fetch_lost(struct swarm *s, uint32_t piece)
{
    const struct bitfield *skipped =
        storage_skipped(content_storage(s->content));
    struct bitfield *verified = content_verified(s->content);

    loop_assert_owner(s->loop);
    if (piece >= s->m->piece_count || !bitfield_test(verified, piece)) {
        return;
    }
    bitfield_clear(verified, piece);
    s->sources[piece] = '\0';
    for (uint32_t i = 0; i < s->slots; i++) {
        if (s->members[i] != NULL) {
            peer_send_donthave(s->members[i]->peer, piece);
        }
    }
    if (s->picker != NULL &&
        (skipped == NULL || !bitfield_test(skipped, piece))) {
        picker_failed_piece(s->picker, piece);
        intake_unrecord(s->intake, piece);
        fetch_fill_all(s);
    }
}

/* A thin volume shows free space while its syncs fail, and each retry downloads
 * the lost pieces again. */
static void delay_retry(struct swarm *s)
{
    int64_t pause = (int64_t)SWARM_PARKED_MS << s->failed_syncs;

    if (s->has_lost || s->state.now != SWARM_PARKED ||
        !err_is_no_room(s->park_code)) {
        return;
    }
    s->has_lost = true;
    s->failed_syncs += s->failed_syncs < SWARM_PARKED_DOUBLINGS;
    timer_start(s->park_timer, pause);
    log_warn("swarm", "%s: next try in %d s", s->m->name, (int)(pause / 1000));
}

static void on_lost(void *arg, uint32_t piece)
{
    struct swarm *s = arg;

    delay_retry(s);
    if (bitfield_test(content_verified(s->content), piece)) {
        fetch_lost(s, piece);
        return;
    }
    picker_verified(s->picker, piece); /* or its giver would be blamed */
    picker_failed_piece(s->picker, piece);
    fetch_fill_all(s);
}

/* Not all was as we wrote it: these pieces are wanted again. */
static bool load_again(struct swarm *s, const char *why)
{
    struct bitfield *bad = storage_take_bad(content_storage(s->content));
    uint32_t piece;

    if (bad == NULL || bitfield_count(bad) == 0 ||
        s->state.now != SWARM_FINISHING) {
        bitfield_free(bad);
        return false;
    }
    log_warn("swarm", "%s: %s", s->m->name, why);
    state_move(&s->state, SWARM_LOADING);
    for (piece = bitfield_next_set(bad, 0); piece != BITFIELD_NONE;
         piece = bitfield_next_set(bad, piece + 1)) {
        fetch_lost(s, piece);
    }
    bitfield_free(bad);
    if (s->ops->on_touched != NULL) {
        s->ops->on_touched(s->arg, why);
    }
    timer_start(s->dial_timer, 0);
    room_look(s); /* it takes room again */
    return true;
}

static void on_finished(void *arg, int code, const char *why)
{
    struct swarm *s = arg;

    if (code == P2P_EVERIFY && load_again(s, why)) {
        return;
    }
    if (code < 0) {
        on_write_failed(s, code, why);
        return;
    }
    s->above->loaded(s);
}

static void on_flushed(void *arg)
{
    struct swarm *s = arg;

    s->is_flushed = true;
    if (s->state.now == SWARM_STOPPING) {
        swarm_stopped_soon(s);
    }
}

static const struct intake_ops intake_calls = {
    .on_piece = on_piece,
    .on_bad_block = on_bad_block,
    .on_bad_piece = on_bad_piece,
    .on_write_failed = on_write_failed,
    .on_lost = on_lost,
    .on_reused = on_reused,
    .on_checked = on_checked,
    .on_room = on_room,
    .on_finished = on_finished,
    .on_flushed = on_flushed,
};

void fetch_retry(struct swarm *s)
{
    if (s->state.now != SWARM_PARKED) {
        return;
    }
    timer_stop(s->park_timer);
    s->park_code = 0;
    s->has_lost = false;
    state_move(&s->state, SWARM_LOADING);
    if (s->ops->on_parked != NULL) {
        s->ops->on_parked(s->arg, 0, "");
    }
    intake_retry(s->intake);
    if (picker_is_done(s->picker)) {
        state_move(&s->state, SWARM_FINISHING);
        intake_finish(s->intake);
        return;
    }
    room_look(s);
    fetch_fill_all(s);
}

/* ---- Time -------------------------------------------------------------- */

static bool is_any(const void *arg, const struct picker_block *b)
{
    (void)arg;
    (void)b;
    return true;
}

/* It became slower than it was when it was asked: take the excess back. */
static void trim(struct member *m)
{
    size_t expected = peer_expected(m->peer);
    size_t want = (size_t)wanted_blocks(m) * PICKER_BLOCK;

    if (expected > 2 * want) {
        (void)peer_withdraw(m->peer, expected - want, is_any, NULL);
    }
}

static void release_slow(struct swarm *s, struct member *m)
{
    m->is_slow = true;
    s->others_changed++;
    (void)peer_withdraw(m->peer, SIZE_MAX, is_any, NULL);
    picker_release_slow(s->picker, m->slot);
}

void fetch_poll(struct swarm *s, int64_t now_ms)
{
    if (!is_loading(s)) {
        return;
    }
    for (uint32_t i = 0; i < s->slots; i++) {
        struct member *m = s->members[i];

        if (m == NULL || !m->in_picker || m->is_slow ||
            peer_requests(m->peer) == 0) {
            continue;
        }
        if (!bitfield_is_full(peer_have(m->peer))) {
            s->passed_ms = now_ms;
        }
        if (late_delays_end(s, m, now_ms)) {
            release_slow(s, m);
        }
    }
    s->others_changed++;
    fetch_fill_all(s);
}

/* What a silent peer holds others may bring, though it may still come. */
static void judge(struct swarm *s, struct member *m, int64_t now_ms)
{
    if (peer_requests(m->peer) == 0) {
        return;
    }
    if (m->has_moved && now_ms - peer_heard_ms(m->peer) >= SWARM_MOVED_MS) {
        s->above->follow(s, m);
    } else if (late_is_gone(m, now_ms)) {
        s->above->end_member(s, m, true);
    } else if (!m->is_snubbed && late_is_stalled(s, m, now_ms)) {
        m->is_snubbed = true;
        s->others_changed++;
        picker_give_back_all(s->picker, m->slot);
        fetch_fill_all(s);
    } else if (late_is_slow(s, m, now_ms)) {
        release_slow(s, m);
        fetch_fill_all(s);
    } else {
        trim(m);
    }
}

/* No holder is asked for anything, or would be. */
static bool is_starved(const struct swarm *s)
{
    for (uint32_t i = 0; i < s->slots; i++) {
        const struct member *m = s->members[i];

        if (m != NULL && m->in_picker &&
            (peer_requests(m->peer) > 0 ||
             bitfield_is_full(peer_have(m->peer)))) {
            return false;
        }
    }
    return true;
}

void fetch_tick(struct swarm *s, int64_t now_ms)
{
    if (!is_loading(s)) {
        return;
    }
    if (s->reuse != NULL && is_starved(s)) {
        reuse_release_twins(s);
    }
    hash_requests_expire(s, now_ms);
    late_tick(s, now_ms);
    s->others_changed++; /* rates and waiting times have */
    for (uint32_t i = 0; i < s->slots; i++) {
        struct member *m = s->members[i];

        if (m != NULL && m->in_picker) {
            judge(s, m, now_ms);
        }
    }
    for (uint32_t i = 0; i < s->slots; i++) {
        struct member *m = s->members[i];

        if (m != NULL && m->in_picker) {
            update_interest(s, m);
        }
    }
    fetch_fill_all(s);
}
