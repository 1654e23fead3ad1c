/* SPDX-License-Identifier: MIT */
/* swarm_view: a swarm in numbers, for the screen. */
#include "config.h"

#include "engine/peers/swarm/reuse.h"
#include "engine/peers/swarm/swarm_parts.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "engine/local/store/content.h"
#include "engine/peers/member/membership.h"
#include "engine/peers/policy/book.h"
#include "engine/peers/policy/picker.h"
#include "engine/peers/swarm/bottleneck.h"
#include "engine/peers/swarm/loadmeter.h"
#include "engine/peers/swarm/swarm.h"
#include "msgq/event.h"
#include "msgq/rows.h"
#include "net/conn.h"
#include "net/loop.h"
#include "util/bitfield.h"
#include "util/err.h"
#include "util/intl.h"
#include "util/mem.h"
#include "wire/manifest.h"

enum { JOINING_MS = 5000 };

/* Nobody who is connected has what is missing. The tracker may have named
 * others; the first call of each takes a moment. */
static enum swarm_reason absence_reason(const struct swarm *s)
{
    bool is_apart = true, is_known = false;
    size_t cursor = 0;
    const struct book_entry *e = book_walk(s->book, &cursor);

    while (e != NULL) {
        if (e->id[0] != '\0' && e->state != BOOK_CONNECTED && !e->dropped &&
            (e->has_all || s->member_count == 0)) {
            if (e->failures == 0) {
                return SWARM_REASON_NONE;
            }
            /* Who was connected here can be reached: it went away, though the
             * tracker does not know that yet. */
            if (!e->is_proven) {
                is_known = true;
                is_apart = is_apart && e->is_apart;
            }
        }
        e = book_walk(s->book, &cursor);
    }
    return !is_known  ? SWARM_REASON_NO_HOLDER
           : is_apart ? SWARM_REASON_APART
                      : SWARM_REASON_UNREACHED;
}

/* A holder by the tracker's word, that is connected and has yet to say what it
 * has. One that never says so does not count for long. */
static bool is_joining(const struct swarm *s, const struct member *m)
{
    return m != NULL && !m->in_picker && m->entry != NULL &&
           m->entry->failures == 0 &&
           (m->entry->has_all || s->member_count == 1) &&
           (!m->was_active || loop_now_ms(s->loop) - m->joined_ms < JOINING_MS);
}

static enum swarm_reason loading_reason(const struct swarm *s)
{
    uint32_t holders = 0, choking = 0, joining = 0;

    for (uint32_t i = 0; i < s->slots; i++) {
        const struct member *m = s->members[i];

        joining += is_joining(s, m);
        if (m != NULL && m->was_active) {
            bool wanted = peer_we_want(m->peer);

            holders += wanted;
            choking += wanted && peer_chokes_us(m->peer) &&
                       peer_requests(m->peer) == 0;
        }
    }
    if (holders == 0 && intake_backlog(s->intake) > 0) {
        return SWARM_REASON_NONE; /* what is being checked is missing nowhere */
    }
    if (holders == 0) {
        return joining > 0 ? SWARM_REASON_NONE : absence_reason(s);
    }
    return choking == holders ? SWARM_REASON_CHOKED : SWARM_REASON_NONE;
}

static enum swarm_reason reason_of(const struct swarm *s)
{
    if (s->paused) {
        return SWARM_REASON_PAUSED;
    }
    if (s->state.now == SWARM_PARKED) {
        return s->park_code == P2P_ENOSPC   ? SWARM_REASON_DISK_FULL
               : s->park_code == P2P_EDQUOT ? SWARM_REASON_QUOTA
                                            : SWARM_REASON_DISK_ERROR;
    }
    return s->state.now == SWARM_LOADING ? loading_reason(s)
                                         : SWARM_REASON_NONE;
}

/* What stops it counts for more than what slows it down. */
static void find_cause(const struct swarm *s, struct swarm_stats *out)
{
    out->reason = reason_of(s);
    if (s->state.now == SWARM_LOADING && !s->paused) {
        bottleneck_find_pause(s, out);
    }
    if (out->reason == SWARM_REASON_NONE) {
        bottleneck_find(s, out);
    }
    for (uint32_t i = 0; i < s->party_count; i++) {
        if (out->reason == SWARM_REASON_NO_HOLDER && s->parties[i].banned) {
            out->reason = SWARM_REASON_BANNED;
            memcpy(out->cause.user, s->parties[i].user, SWARM_NAME);
        }
    }
}

static uint64_t rate_now(const struct swarm *s, const struct rate *r)
{
    return speedometer_read(&r->speed, loop_now_ms(s->loop));
}

/* Also between two requests, and before a first rate is known: who takes does
 * not come and go on the screen. */
static bool is_given(const struct member *m, const struct upload *u)
{
    return speedometer_moves(&m->up.speed, loop_now_ms(m->swarm->loop)) ||
           !upload_is_idle(u);
}

/* When all who have what is missing are relayed. */
static void find_relay(const struct swarm *s, struct swarm_stats *out)
{
    const struct member *relayed = NULL;

    for (uint32_t i = 0; i < s->slots; i++) {
        const struct member *m = s->members[i];

        if (m != NULL && m->was_active && peer_we_want(m->peer)) {
            if (m->way.kind != WAY_RELAY) {
                return;
            }
            relayed = m;
        }
    }
    if (relayed != NULL) {
        out->reason = SWARM_REASON_RELAYED;
        (void)snprintf(out->cause.user, sizeof out->cause.user, "%s",
                       s->parties[relayed->party].user);
        memcpy(out->cause.via, relayed->way.via, sizeof out->cause.via);
    }
}

const char *swarm_next_unreached(const struct swarm *s, size_t *cursor)
{
    const struct book_entry *e;

    while ((e = book_walk(s->book, cursor)) != NULL) {
        if (e->state != BOOK_CONNECTED && !e->dropped && e->failures > 0 &&
            (e->has_all || s->member_count == 0)) {
            return e->key;
        }
    }
    return NULL;
}

const uint8_t *swarm_next_seeder(const struct swarm *s, size_t *cursor)
{
    while (*cursor < s->slots) {
        const struct member *m = s->members[(*cursor)++];

        if (m != NULL && m->in_picker && !peer_chokes_us(m->peer) &&
            bitfield_is_full(peer_have(m->peer))) {
            return peer_id(m->peer);
        }
    }
    return NULL;
}

void swarm_get_stats(const struct swarm *s, struct swarm_stats *out)
{
    memset(out, 0, sizeof *out);
    out->rate_down = rate_now(s, &s->down);
    out->total_down = s->down.total;
    out->total_up = s->up.total;
    out->wasted = s->wasted;
    out->twin_bytes = reuse_twin_bytes(s);
    out->bad_blocks = s->bad_blocks;
    out->unrecorded = s->intake == NULL ? 0 : intake_unrecorded(s->intake);
    for (uint32_t i = 0; i < s->slots; i++) {
        const struct member *m = s->members[i];

        if (m != NULL && m->was_active) {
            out->peers++;
            out->takers += is_given(m, peer_upload(m->peer));
            out->seeders += bitfield_is_full(peer_have(m->peer));
        }
    }
    out->rate_up = rate_now(s, &s->up);
    out->dialing = (uint32_t)book_count_state(s->book, BOOK_DIALING);
    out->known = (uint32_t)book_count(s->book);
    find_cause(s, out);
    if (out->reason == SWARM_REASON_NONE) {
        find_relay(s, out);
    }
    if (out->reason == SWARM_REASON_NONE) {
        bottleneck_find_yield(s, out);
    }
}

/* Why a peer is slow or unused, or NULL. */
static const char *peer_reason(const struct swarm *s, const struct member *m)
{
    if (s->picker == NULL) {
        return NULL;
    }
    if (!peer_we_want(m->peer)) {
        return _("has no missing piece");
    }
    if (m->throttle.is_paused[SPEED_DOWN]) {
        return _("paused");
    }
    if (peer_chokes_us(m->peer)) {
        return m->load.is_paused ? _("has paused uploads")
                                 : _("does not upload to us now");
    }
    if (m->rejects > 0) {
        return _("rejects requests");
    }
    if (m->load.limit > 0) {
        return _("at its speed limit");
    }
    if (m->is_snubbed ||
        (m->is_slow &&
         loop_now_ms(s->loop) - peer_heard_ms(m->peer) >= PACE_LATE_MS)) {
        return _("stopped sending");
    }
    if (m->is_slow) {
        return _("slow");
    }
    if (m->load.is_yielding) {
        return _("throttles for other traffic on its uplink");
    }
    return peer_extensions(m->peer)->p2p_origin && m->origin_use <= ORIGIN_GAPS
               ? _("origin: sends what others lack")
               : NULL;
}

/* How busy it is: the time it needs for what other computers have asked of it.
 * Full scale at two seconds. Who wants nothing is not told. */
static int32_t load_of(const struct member *m)
{
    if (!m->busy.has_heard || !peer_we_want(m->peer)) {
        return -1;
    }
    return m->pace.others_ms >= 2000 ? 100 : (int32_t)(m->pace.others_ms / 20);
}

/* How much of what it can send is in use. */
static void fill_use(const struct member *m, struct row_peer *row)
{
    const struct loadmeter_report *r = &m->meter.computer->heard;

    row->use = row->load >= 0 ? r->use : -1;
    row->last_use = r->ms != 0 ? r->use : -1;
}

/* A digit for each of `parts` equal parts of `have`; free(). */
static char *levels_of(const struct bitfield *have, uint32_t parts)
{
    const uint64_t pieces = bitfield_size(have);
    char *digits = mem_calloc(parts + 1, 1);

    for (uint32_t i = 0; i < parts && pieces > 0; i++) {
        const uint32_t low = (uint32_t)(i * pieces / parts);
        const uint32_t high = (uint32_t)((i + 1) * pieces / parts);
        const uint32_t size = high > low ? high - low : 1;
        const uint32_t count = bitfield_count_range(have, low, low + size);

        digits[i] =
            (char)(count == 0 ? '0' : '1' + count * (ROWS_FULL - 1) / size);
    }
    return digits;
}

static void fill_row(const struct swarm *s, const struct member *m,
                     struct row_peer *row)
{
    const struct party *y = &s->parties[m->party];
    const char *reason = peer_reason(s, m);
    uint32_t rtt = peer_rtt_us(m->peer);

    row->letter = m->letter;
    row->user = mem_strdup(y->user);
    row->address = mem_strdup(peer_address(m->peer));
    row->client = mem_strdup(peer_extensions(m->peer)->client);
    row->reason = mem_strdup(reason);
    row->total_down = m->down.total;
    row->total_up = m->up.total;
    row->rate_down = rate_now(s, &m->down);
    row->rate_up = rate_now(s, &m->up);
    memcpy(row->rates_down, m->down.history, sizeof row->rates_down);
    memcpy(row->rates_up, m->up.history, sizeof row->rates_up);
    upload_fill_given(peer_upload(m->peer), row);
    row->load = load_of(m);
    fill_use(m, row);
    row->is_yielding = row->load >= 0 && m->load.is_yielding;
    row->we_yield = loadmeter_yields(m);
    row->queue = (uint32_t)peer_requests(m->peer);
    row->rtt_ms = rtt == 0 ? -1 : (int32_t)((rtt + 500) / 1000);
    row->pieces = bitfield_count(peer_have(m->peer));
    row->is_seed = bitfield_is_full(peer_have(m->peer));
    row->buckets = levels_of(peer_have(m->peer), ROWS_BUCKETS);
    if (s->picker == NULL && !row->is_seed) {
        row->map = levels_of(peer_have(m->peer), s->m->piece_count < ROWS_MAP
                                                     ? s->m->piece_count
                                                     : ROWS_MAP);
    }
    row->is_origin = peer_extensions(m->peer)->p2p_origin;
    row->way = m->way.kind;
    row->is_udp = row->way == WAY_MET && carried_leads_to(row->address);
    row->via = m->way.via[0] != '\0' ? mem_strdup(m->way.via) : NULL;
    row->is_slow = s->picker != NULL && (m->is_slow || m->is_snubbed);
    row->is_incoming = peer_is_incoming(m->peer);
    row->chokes_us = peer_chokes_us(m->peer);
    row->we_choke = upload_is_choked(peer_upload(m->peer));
    row->interested = peer_wants_us(m->peer);
    row->bad_blocks = y->bad_blocks;
}

void swarm_get_peers(const struct swarm *s, struct rows *out)
{
    for (uint32_t i = 0; i < s->slots; i++) {
        const struct member *m = s->members[i];

        if (m != NULL && m->was_active) {
            fill_row(s, m, rows_add(out));
        }
    }
    for (uint32_t i = 0; i < s->party_count; i++) {
        const struct party *y = &s->parties[i];
        struct row_peer *row;

        if (y->banned) {
            row = rows_add(out);
            row->letter = ' ';
            row->user = mem_strdup(y->user);
            row->address = mem_strdup(y->address);
            row->reason = mem_strdup(_("sent bad data and is banned"));
            row->load = row->use = row->last_use = -1;
            row->rtt_ms = -1;
            row->bad_blocks = y->bad_blocks;
            row->way = WAY_NONE;
            row->banned = true;
        }
    }
}

/* Pieces on their way, and who was asked last. While nothing can be written
 * none of them is being checked. */
static void fill_arriving(const struct swarm *s, struct event_pieces *out)
{
    uint32_t piece = UINT32_MAX, slot = 0, room = 0;

    while (picker_next_active(s->picker, &piece, &slot)) {
        struct event_piece_arriving *a;

        if (out->arriving_count == room) {
            room = room == 0 ? 32 : room * 2;
            out->arriving =
                mem_resize(out->arriving, room, sizeof *out->arriving);
        }
        a = &out->arriving[out->arriving_count];
        a->piece = piece;
        a->total = picker_blocks(s->picker, piece, &a->done);
        a->letter = s->state.now == SWARM_PARKED && a->done == a->total
                        ? EVENT_LETTER_WAITS
                    : slot < SWARM_PEERS_MAX && s->members[slot] != NULL
                        ? s->members[slot]->letter
                        : ' ';
        out->arriving_count++;
    }
}

static void fill_bad(const struct swarm *s, struct event_pieces *out)
{
    out->bad = mem_calloc(s->bad_count + 1, sizeof *out->bad);
    out->bad_count = s->bad_count;
    for (uint32_t i = 0; i < s->bad_count; i++) {
        const struct bad_piece *b = &s->bad_pieces[i];

        out->bad[i].piece = b->piece;
        if (b->party < s->party_count) {
            out->bad[i].user = mem_strdup(s->parties[b->party].user);
        }
    }
}

/* How many connected peers have each piece. */
static void fill_copies(const struct swarm *s, uint8_t *copies)
{
    for (uint32_t i = 0; i < s->slots; i++) {
        const struct bitfield *have;
        uint32_t piece;

        if (s->members[i] == NULL || !s->members[i]->was_active) {
            continue;
        }
        have = peer_have(s->members[i]->peer);
        piece = bitfield_next_set(have, 0);
        while (piece != BITFIELD_NONE) {
            copies[piece] =
                (uint8_t)(copies[piece] + (copies[piece] < UINT8_MAX));
            piece = bitfield_next_set(have, piece + 1);
        }
    }
}

void swarm_get_takers(const struct swarm *s, struct rows *out)
{
    for (uint32_t i = 0; i < s->slots; i++) {
        const struct member *m = s->members[i];
        const struct upload *u = m != NULL ? peer_upload(m->peer) : NULL;
        struct row_taker *row;

        if (m == NULL || !m->was_active || u == NULL || !is_given(m, u)) {
            continue;
        }
        row = rows_add(out);
        row->group = mem_strdup(membership_group(s->membership));
        row->name = mem_strdup(s->m->name);
        row->user = mem_strdup(s->parties[m->party].user);
        row->total_up = m->up.total;
        row->rate_up = rate_now(s, &m->up);
        row->pieces = bitfield_count(peer_have(m->peer));
        row->piece_count = s->m->piece_count;
    }
}

void swarm_get_pieces(const struct swarm *s, struct event_pieces *out)
{
    const struct bitfield *verified = content_verified(s->content);

    memset(out, 0, sizeof *out);
    out->piece_count = s->m->piece_count;
    out->piece_length = s->m->piece_length;
    out->have = mem_calloc(bitfield_wire_size(verified) + 1, 1);
    bitfield_to_wire(verified, out->have);
    out->copies = mem_calloc(s->m->piece_count + 1, 1);
    fill_copies(s, out->copies);
    out->source = mem_dup(s->sources, s->m->piece_count + 1);
    if (s->picker != NULL) {
        fill_arriving(s, out);
        fill_bad(s, out);
    }
}
