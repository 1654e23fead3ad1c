/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/peers/swarm/spread.h"

#include <sys/param.h>

#include "crypto/random.h"
#include "engine/local/store/content.h"
#include "engine/peers/swarm/loadmeter.h"
#include "engine/peers/swarm/swarm_parts.h"
#include "net/loop.h"
#include "util/bitfield.h"
#include "wire/manifest.h"

enum {
    SPREAD_AHEAD = 2, /* pieces suggested to a taker and not loaded, at least */
    SPREAD_PROMPT_MS = 300, /* of the line are suggested ahead */
    SPREAD_FEW = 64,   /* pieces: several such items are under way at once */
    SPREAD_TRIED = 16, /* takers get a first piece, to show their uplinks */
    SPREAD_QUEUE_MS = 2000, /* a longer queue is not waited for */
    SPREAD_YIELD_MS = 3000,
};

static void note(struct swarm *s, uint32_t piece)
{
    (void)bitfield_set(s->spread, piece);
    if (bitfield_set(s->seen, piece)) {
        s->seen_ms = loop_now_ms(s->loop);
    }
}

static uint32_t kept(const struct member *m)
{
    return m->suggested < SPREAD_KEPT ? m->suggested : SPREAD_KEPT;
}

/* About the pieces that it loads in SPREAD_PROMPT_MS and two round trips. */
static double fade(struct member *m, int64_t now_ms)
{
    m->loaded /=
        1 + (double)(now_ms - m->loaded_ms) /
                (SPREAD_PROMPT_MS + (m->is_far ? 8.0 : 2.0) * m->rtt_ms);
    m->loaded_ms = now_ms;
    return m->loaded;
}

void spread_has(struct swarm *s, struct member *m, uint32_t piece)
{
    bool is_collision;

    if (s->spread == NULL || bitfield_test(s->seen, piece)) {
        return;
    }
    is_collision = bitfield_test(s->spread, piece);
    note(s, piece);
    for (uint32_t i = 0; i < kept(m); i++) {
        if (m->suggestions[i] == piece) {
            double took = (double)(loop_now_ms(s->loop) - m->suggested_ms[i]);

            took = s->spread_ms > 0
                       ? MIN(took, 2 * s->spread_ms + SPREAD_PROMPT_MS)
                       : took;
            s->spread_ms += (took - s->spread_ms) / (s->spread_ms > 0 ? 8 : 1);
            m->loaded = fade(m, loop_now_ms(s->loop)) + 1;
            is_collision = false;
        }
    }
    if (is_collision) { /* another seeder is at the same pieces */
        s->spread_next = 0;
    }
    if (s->member_count > 1 || s->is_spreading) {
        m->rtt_ms = peer_rtt_us(m->peer) / 1000;
        spread_suggest(s);
    }
}

void spread_note(struct swarm *s, const struct member *m)
{
    const struct bitfield *have = peer_have(m->peer);
    uint32_t i = bitfield_next_set(have, 0);

    while (s->spread != NULL && i != BITFIELD_NONE) {
        note(s, i);
        i = i + 1 < s->m->piece_count ? bitfield_next_set(have, i + 1)
                                      : BITFIELD_NONE;
    }
}

/* Whether we are a seeder; then `spread` and `seen` exist. */
static bool keep_track(struct swarm *s)
{
    if (s->member_count == 0 || s->m->piece_count == 0 ||
        !bitfield_is_full(content_verified(s->content))) {
        return false;
    }
    if (s->spread == NULL) {
        s->spread = bitfield_new(s->m->piece_count);
        s->seen = bitfield_new(s->m->piece_count);
        for (uint32_t i = 0; i < s->slots; i++) {
            if (s->members[i] != NULL) {
                spread_note(s, s->members[i]);
            }
        }
    }
    return true;
}

/* Suggestions to `m` that nobody has loaded yet. */
static uint32_t count_due(const struct swarm *s, const struct member *m)
{
    uint32_t count = 0;

    for (uint32_t i = 0; i < kept(m); i++) {
        count += !bitfield_test(s->seen, m->suggestions[i]);
    }
    return count;
}

static void assign(struct swarm *s, struct member *m, uint32_t piece)
{
    uint32_t at = m->suggested % SPREAD_KEPT;

    (void)bitfield_set(s->spread, piece);
    m->suggestions[at] = piece;
    m->suggested_ms[at] = loop_now_ms(s->loop);
    m->suggested++;
}

static void suggest(struct swarm *s, struct member *m, uint32_t piece)
{
    assign(s, m, piece);
    peer_send_suggest(m->peer, piece);
}

/* A taker that was alone has chosen for itself. */
void spread_requested(struct swarm *s, struct member *m)
{
    const struct upload *u = peer_upload(m->peer);
    size_t count = MIN(upload_waiting(u), SPREAD_KEPT);

    if (!keep_track(s)) {
        return;
    }
    for (size_t i = 0; i <= count; i++) {
        uint32_t piece =
            i > 0 ? upload_waiting_piece(u, i - 1) : upload_piece(u);

        if (piece != UINT32_MAX && !bitfield_test(s->spread, piece)) {
            assign(s, m, piece);
        }
    }
}

/* Pieces go in order, which is best for the disk. Several seeders keep out of
 * each other's way by beginning anywhere. */
static uint32_t next_piece(struct swarm *s)
{
    uint32_t piece = s->spread_next;

    if (piece == 0 || piece == s->m->piece_count ||
        bitfield_test(s->spread, piece)) {
        piece = bitfield_next_clear(s->spread, random_below(s->m->piece_count));
    }
    if (piece == BITFIELD_NONE) {
        piece = bitfield_next_clear(s->spread, 0);
    }
    s->spread_next = piece + 1;
    return piece;
}

static bool is_served(const struct member *m)
{
    return m->was_active && !m->load.is_queued &&
           !upload_is_choked(peer_upload(m->peer));
}

struct spread_taker {
    struct member *member;
    double weight;
    int room; /* for more suggestions */
};

/* Suggestions form a window, for each taker and for all together: as many as
 * were loaded lately. One that is overdue holds up only its own taker, and one
 * that it ignores, nobody. Returns what this taker adds to the room of all. */
static double count_room(const struct swarm *s, struct spread_taker *t,
                         double queue_ms)
{
    struct member *m = t->member;
    int64_t now = loop_now_ms(s->loop);
    double usual = MAX(s->spread_ms, queue_ms);
    double lately = fade(m, now);
    int timely = 0;

    t->room = (m->up.total > 0 ? SPREAD_AHEAD : 1) + (int)(2 * lately);
    t->room = MIN(t->room, SPREAD_KEPT);
    for (uint32_t i = 0; i < kept(m); i++) {
        double age = (double)(now - m->suggested_ms[i]);

        if (!bitfield_test(s->seen, m->suggestions[i])) {
            timely += age < SPREAD_PROMPT_MS + 1.5 * usual;
            t->room -=
                m->meter.counts.queue > 0 || age < SPREAD_QUEUE_MS + usual;
        }
    }
    return m->is_far ? MAX(t->room, 0) : lately - timely;
}

static struct spread_taker *draw_taker(struct spread_taker *takers,
                                       size_t count)
{
    struct spread_taker *drawn = NULL;
    double lot = 0;

    for (size_t i = 0; i < count; i++) {
        lot += takers[i].room > 0 ? takers[i].weight : 0;
    }
    lot *= random_below(UINT16_MAX) / (double)UINT16_MAX;
    for (size_t i = 0; i < count && lot >= 0; i++) {
        if (takers[i].room > 0) {
            drawn = &takers[i];
            lot -= drawn->weight;
        }
    }
    return drawn;
}

static size_t list_takers(const struct swarm *s, struct spread_taker *takers,
                          double rate)
{
    double surplus = rate;
    size_t count = 0;

    for (uint32_t i = 0; i < s->slots; i++) {
        if (s->members[i] != NULL && is_served(s->members[i])) {
            takers[count++].member = s->members[i];
            surplus -= (double)s->members[i]->load.rate;
        }
    }
    for (size_t i = 0; i < count; i++) {
        const struct peermsg_load *l = &takers[i].member->load;

        takers[i].weight =
            capacity_weight(l->queue, l->rate, rate, surplus / (double)count);
    }
    return count;
}

static double read_queue_ms(const struct swarm *s, struct capacity *line)
{
    uint64_t queue = loadmeter_read(line, loop_now_ms(s->loop));

    return MIN(capacity_queue_ms(queue, line->best), SPREAD_QUEUE_MS);
}

static void hand_out(struct swarm *s)
{
    struct spread_taker takers[MEMBERS_MAX], *t;
    struct capacity line;
    double queue_ms = read_queue_ms(s, &line);
    double room = queue_ms > 2 * SPREAD_PROMPT_MS ? 1 : 1 + SPREAD_AHEAD;
    size_t count = list_takers(s, takers, line.best);
    bool is_large = s->m->piece_count > SPREAD_FEW;
    bool is_idle = is_large && line.best > 0 && queue_ms < PACE_SAMPLE_MS;

    for (size_t i = 0; i < count && !bitfield_is_full(s->spread); i++) {
        if (is_large && takers[i].member->suggested == 0 && i < SPREAD_TRIED) {
            suggest(s, takers[i].member, next_piece(s));
        }
        room += count_room(s, &takers[i], queue_ms);
    }
    while ((is_idle || room-- >= 1) && !bitfield_is_full(s->spread) &&
           (t = draw_taker(takers, count)) != NULL) {
        suggest(s, t->member, next_piece(s));
        t->room--;
    }
}

/* One taker alone may ask for what it likes. */
void spread_suggest(struct swarm *s)
{
    if ((s->member_count > 1 || s->is_spreading) && keep_track(s) &&
        !bitfield_is_full(s->spread)) {
        hand_out(s);
    }
}

/* Of those who have loaded all that was suggested to them the one who took most
 * from us, or NULL. */
static struct member *find_free(const struct swarm *s)
{
    struct member *best = NULL;

    for (uint32_t i = 0; i < s->slots; i++) {
        struct member *m = s->members[i];

        if (m != NULL && is_served(m) &&
            (best == NULL || m->up.total > best->up.total) &&
            count_due(s, m) == 0) {
            best = m;
        }
    }
    return best;
}

/* Everybody waits for what a slow taker was to bring. */
static void suggest_again(struct swarm *s, double queue_ms, int64_t now_ms)
{
    double patience = 2 * (s->spread_ms + queue_ms) + SPREAD_PROMPT_MS;

    if (bitfield_count(s->seen) == 0 || !bitfield_is_full(s->spread)) {
        return;
    }
    for (uint32_t i = 0; i < s->slots; i++) {
        struct member *m = s->members[i];

        for (uint32_t k = 0; m != NULL && k < kept(m); k++) {
            struct member *other;

            if (bitfield_test(s->seen, m->suggestions[k]) ||
                (double)(now_ms - m->suggested_ms[k]) < patience) {
                continue;
            }
            other = find_free(s);
            if (other == NULL) {
                return;
            }
            m->suggested_ms[k] = now_ms; /* both have their time now */
            suggest(s, other, m->suggestions[k]);
        }
    }
}

static bool has_taker(const struct swarm *s)
{
    for (uint32_t i = 0; i < s->slots; i++) {
        if (s->members[i] != NULL && peer_wants_us(s->members[i]->peer) &&
            !s->members[i]->load.is_queued) {
            return true;
        }
    }
    return false;
}

void spread_poll(struct swarm *s, int64_t now_ms)
{
    struct capacity line;
    double queue_ms = read_queue_ms(s, &line);
    bool has_new, is_first;

    s->is_spreading = false;
    if (!keep_track(s)) {
        return;
    }
    has_new = !bitfield_is_full(s->seen);
    /* A follower holds small items only to pass them on. */
    is_first = has_new && s->member_count > 1 &&
               (line.down <= 0 || s->m->piece_count > SPREAD_FEW) &&
               (!bitfield_is_full(s->spread) || queue_ms > SWARM_POLL_MS);
    if (is_first && has_taker(s)) {
        loadmeter_spread(now_ms);
    }
    /* For a while, an item that is out gives way to new pieces of others. */
    s->is_spreading =
        is_first || (now_ms - line.spread_ms < 2 * SWARM_POLL_MS &&
                     (has_new || now_ms - s->seen_ms < SPREAD_YIELD_MS));
    spread_suggest(s);
    if (has_new && s->member_count > 1 && queue_ms < SPREAD_QUEUE_MS) {
        suggest_again(s, queue_ms, now_ms);
    }
}

void spread_take_back(struct swarm *s, struct member *m)
{
    uint32_t begun = upload_piece(peer_upload(m->peer));

    for (uint32_t left = kept(m); left > 0; left--) {
        uint32_t piece = m->suggestions[(m->suggested - 1) % SPREAD_KEPT];

        if (piece == begun || bitfield_test(s->seen, piece)) {
            return;
        }
        bitfield_clear(s->spread, piece);
        m->suggested--;
    }
}

void spread_left(struct swarm *s, const struct member *m)
{
    for (uint32_t i = 0; i < kept(m); i++) {
        if (!bitfield_test(s->seen, m->suggestions[i])) {
            bitfield_clear(s->spread, m->suggestions[i]);
        }
    }
    spread_suggest(s);
    if (s->member_count == 0) { /* the next takers begin anew */
        bitfield_free(s->spread);
        bitfield_free(s->seen);
        s->spread = s->seen = NULL;
        s->is_spreading = false;
    }
}
