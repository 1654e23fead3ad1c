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
    SPREAD_FEW = 64, /* pieces: several such items are under way at once */
    SPREAD_YIELD_MS = 3000,
};

/* The items that this thread seeds share one window of suggestions. */
static _Thread_local struct {
    LIST_HEAD(, swarm) swarms;
    struct superseed_recent recent;
} seeded;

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

bool spread_is_taker(const struct member *m)
{
    return !m->was_active || peer_wants_us(m->peer) ||
           bitfield_count(peer_have(m->peer)) == 0;
}

static bool has_several_takers(const struct swarm *s)
{
    uint32_t count = 0;

    for (uint32_t i = 0; i < s->slots && count < 2; i++) {
        count += s->members[i] != NULL && spread_is_taker(s->members[i]);
    }
    return count > 1;
}

/* One taker alone may ask for what it likes. */
static bool is_suggesting(const struct swarm *s)
{
    return has_several_takers(s) || s->is_spreading;
}

void spread_has(struct swarm *s, struct member *m, uint32_t piece)
{
    int64_t now = loop_now_ms(s->loop);
    bool is_collision;

    if (s->spread == NULL || bitfield_test(s->seen, piece)) {
        return;
    }
    is_collision = bitfield_test(s->spread, piece);
    note(s, piece);
    for (uint32_t i = 0; i < kept(m); i++) {
        if (m->suggestions[i] == piece) {
            m->rtt_ms = peer_rtt_us(m->peer) / 1000;
            s->spread_ms = superseed_mean_ms(
                s->spread_ms, (double)(now - m->suggested_ms[i]));
            superseed_arrived(&m->recent, m->rtt_ms, m->is_far, now);
            if (is_suggesting(s) && !m->load.is_urgent) {
                superseed_arrived(&seeded.recent, m->rtt_ms, m->is_far, now);
            }
            is_collision = false;
        }
    }
    if (is_collision) { /* another seeder is at the same pieces */
        s->spread_next = 0;
    }
    spread_suggest(s);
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
        LIST_INSERT_HEAD(&seeded.swarms, s, spread_link);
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

/* The front of a gap is where another seeder may be at work. */
static uint32_t middle_of_gap(const struct bitfield *spread)
{
    uint32_t count = bitfield_size(spread);
    uint32_t first = bitfield_next_clear(spread, random_below(count));

    if (first == BITFIELD_NONE) {
        first = bitfield_next_clear(spread, 0);
    }
    return (first + MIN(bitfield_next_set(spread, first), count)) / 2;
}

/* Pieces go in order, which is best for the disk. Several seeders keep out of
 * each other's way by beginning anywhere. */
static uint32_t next_piece(struct swarm *s)
{
    uint32_t piece = s->spread_next;

    if (piece == 0 || piece == s->m->piece_count ||
        bitfield_test(s->spread, piece)) {
        piece = middle_of_gap(s->spread);
    }
    s->spread_next = piece + 1;
    return piece;
}

static bool is_served(const struct member *m)
{
    return m->was_active && spread_is_taker(m) && !m->load.is_queued &&
           !upload_is_choked(peer_upload(m->peer));
}

struct spread_taker {
    struct member *member;
    double weight;
    int room; /* for more suggestions */
};

struct spread_takers {
    struct spread_taker at[MEMBERS_MAX];
    size_t count;
};

static struct superseed_wait describe_wait(const struct member *m, uint32_t i,
                                           double queue_ms)
{
    return (struct superseed_wait){
        .age_ms = (double)(loop_now_ms(m->swarm->loop) - m->suggested_ms[i]),
        .mean_ms = m->swarm->spread_ms,
        .queue_ms = queue_ms,
        .rtt_ms = m->rtt_ms,
        .is_requesting = m->meter.counts.queue > 0};
}

/* The path limits a far taker, and an urgent one has its own share of the line.
 * Neither takes room from the others. */
static bool is_in_line_window(const struct member *m)
{
    return !m->is_far && !m->load.is_urgent;
}

static int count_room(struct swarm *s, struct member *m, double queue_ms)
{
    int room = superseed_taker_window(&m->recent, m->up.total > 0,
                                      loop_now_ms(s->loop));

    /* An urgent taker gets a spare one, so that its requests never run out. */
    room = MIN(room + m->load.is_urgent, SPREAD_KEPT);
    for (uint32_t i = 0; i < kept(m); i++) {
        if (!bitfield_test(s->seen, m->suggestions[i])) {
            struct superseed_wait w = describe_wait(m, i, queue_ms);

            s->spread_open += is_in_line_window(m) && superseed_holds_line(&w);
            room -= superseed_holds_taker(&w);
        }
    }
    return room;
}

static struct superseed_line describe_line(const struct swarm *s,
                                           struct upload_bandwidth *c)
{
    uint64_t queue = loadmeter_read(c, loop_now_ms(s->loop));

    return (struct superseed_line){.queue = queue,
                                   .rate = c->best,
                                   .up = c->up,
                                   .piece_length = s->m->piece_length,
                                   .takers = s->member_count};
}

/* Also counts the item's open suggestions. Returns the line's window. */
static int list_takers(struct swarm *s, struct spread_takers *all)
{
    struct upload_bandwidth c;
    struct superseed_line line = describe_line(s, &c);
    double queue_ms = bandwidth_queue_ms(line.queue, line.rate),
           surplus = line.rate;

    all->count = 0;
    s->spread_weight = 0;
    s->spread_open = 0;
    s->spread_counted_ms = loop_now_ms(s->loop);
    for (uint32_t i = 0; i < s->slots; i++) {
        struct member *m = s->members[i];

        if (m != NULL && is_served(m)) {
            all->at[all->count].member = m;
            all->at[all->count++].room = count_room(s, m, queue_ms);
            surplus -= (double)m->load.rate;
        }
    }
    for (size_t i = 0; i < all->count; i++) {
        const struct peermsg_load *l = &all->at[i].member->load;

        all->at[i].weight = superseed_weight(l->queue, l->rate, line.rate,
                                             surplus / (double)all->count);
        s->spread_weight += all->at[i].room > 0 ? all->at[i].weight : 0;
    }
    return superseed_line_window(&seeded.recent, &line, s->spread_counted_ms);
}

static double random_fraction(void)
{
    return random_below(UINT16_MAX) / (double)UINT16_MAX;
}

/* Of a large item each taker first gets one piece, to show its uplink. */
static struct spread_taker *draw_taker(const struct swarm *s,
                                       struct spread_takers *all)
{
    struct spread_taker *drawn = NULL;
    double lot = 0;

    for (size_t i = 0; i < all->count; i++) {
        struct spread_taker *t = &all->at[i];

        if (s->m->piece_count > SPREAD_FEW && t->member->suggested == 0 &&
            t->member->load.rate == 0) {
            return t;
        }
        lot += t->room > 0 ? t->weight : 0;
    }
    lot *= random_fraction();
    for (size_t i = 0; i < all->count && lot >= 0; i++) {
        if (all->at[i].room > 0) {
            drawn = &all->at[i];
            lot -= drawn->weight;
        }
    }
    return drawn;
}

static bool has_suggestions(const struct swarm *s)
{
    return is_suggesting(s) && !bitfield_is_full(s->spread);
}

static void suggest_next(struct swarm *s, struct spread_takers *all)
{
    struct spread_taker *t = has_suggestions(s) ? draw_taker(s, all) : NULL;

    s->has_more = t != NULL;
    if (t != NULL) {
        suggest(s, t->member, next_piece(s));
        t->room--;
        s->spread_open += is_in_line_window(t->member);
    }
}

/* Each new piece must leave once anyway, so it goes first to whoever waits. */
static void suggest_to_urgent(struct swarm *s, struct spread_takers *all)
{
    for (size_t i = 0; i < all->count; i++) {
        struct spread_taker *t = &all->at[i];

        while (t->member->load.is_urgent && t->room > 0 && has_suggestions(s)) {
            suggest(s, t->member, next_piece(s));
            t->room--;
        }
    }
}

/* Draws an item by the weights of its downloaders, so that a weak uplink gets
 * no more for being alone at an item. Returns NULL if no item has a suggestion,
 * or the window is full. */
static struct swarm *draw_item(int window, int64_t now_ms)
{
    struct swarm *s, *next = NULL;
    double sum = 0;

    LIST_FOREACH(s, &seeded.swarms, spread_link)
    {
        if (now_ms - s->spread_counted_ms < SUPERSEED_AHEAD_MS) {
            window -= s->spread_open;
        }
        if (s->has_more) {
            sum += s->spread_weight;
            next = sum * random_fraction() <= s->spread_weight ? s : next;
        }
    }
    return window > 0 ? next : NULL;
}

void spread_suggest(struct swarm *s)
{
    struct spread_takers takers;
    int64_t now = loop_now_ms(s->loop);
    struct swarm *next;
    int window;

    if (!keep_track(s) || (!has_suggestions(s) && s->spread_open == 0)) {
        return;
    }
    s->has_more = has_suggestions(s);
    window = list_takers(s, &takers);
    suggest_to_urgent(s, &takers);
    while ((next = draw_item(window, now)) != NULL) {
        if (next != s) {
            s = next;
            (void)list_takers(s, &takers);
        }
        suggest_next(s, &takers);
    }
}

/* Of those who have loaded all that was suggested to them the one who took most
 * from us, or NULL. */
static struct member *find_free(const struct swarm *s, bool must_be_urgent)
{
    struct member *best = NULL;

    for (uint32_t i = 0; i < s->slots; i++) {
        struct member *m = s->members[i];

        if (m != NULL && is_served(m) &&
            (m->load.is_urgent || !must_be_urgent) &&
            (best == NULL || m->up.total > best->up.total) &&
            count_due(s, m) == 0) {
            best = m;
        }
    }
    return best;
}

/* Everybody waits for what a slow taker was to bring. An urgent taker does not
 * wait until that is overdue. */
static void suggest_again(struct swarm *s, double queue_ms, int64_t now_ms)
{
    struct member *urgent;

    if (bitfield_count(s->seen) == 0 || !bitfield_is_full(s->spread)) {
        return;
    }
    urgent = find_free(s, true);
    for (uint32_t i = 0; i < s->slots; i++) {
        struct member *m = s->members[i];

        for (uint32_t k = 0; m != NULL && k < kept(m); k++) {
            struct superseed_wait w = describe_wait(m, k, queue_ms);
            struct member *other;

            if (bitfield_test(s->seen, m->suggestions[k])) {
                continue;
            }
            if (superseed_is_overdue(&w)) {
                other = find_free(s, false);
                if (other == NULL) {
                    return;
                }
            } else if (urgent != NULL && !m->load.is_urgent) {
                other = urgent;
            } else {
                continue;
            }
            if (other == urgent) {
                urgent = NULL;
            }
            m->suggested_ms[k] = now_ms; /* both have their time now */
            suggest(s, other, m->suggestions[k]);
        }
    }
}

static bool is_downloading(const struct member *m)
{
    return m != NULL && peer_wants_us(m->peer) && !m->load.is_queued;
}

static bool has_taker(const struct swarm *s)
{
    for (uint32_t i = 0; i < s->slots; i++) {
        if (is_downloading(s->members[i])) {
            return true;
        }
    }
    return false;
}

static bool is_main_relay_waiting(const struct swarm *s)
{
    uint64_t all = 0, strongest = 0;

    for (uint32_t i = 0; i < s->slots; i++) {
        const struct member *m = s->members[i];

        all += m != NULL ? m->load.rate : 0;
        strongest =
            is_downloading(m) ? MAX(strongest, m->load.rate) : strongest;
    }
    return superseed_is_main_relay(strongest, all - strongest);
}

void spread_poll(struct swarm *s, int64_t now_ms)
{
    struct upload_bandwidth c;
    struct superseed_line line = describe_line(s, &c);
    bool has_new, is_first;

    s->is_spreading = false;
    if (!keep_track(s)) {
        return;
    }
    has_new = !bitfield_is_full(s->seen);
    /* A follower holds small items only to pass them on. */
    is_first =
        has_new && has_several_takers(s) &&
        (c.down <= 0 || s->m->piece_count > SPREAD_FEW) &&
        (!bitfield_is_full(s->spread) ||
         superseed_is_busy(&line, s->m->piece_count - bitfield_count(s->seen)));
    if (is_first && has_taker(s)) {
        loadmeter_spread(now_ms);
    }
    /* For a while, an item that is out gives way to new pieces of others. */
    s->is_spreading =
        is_first || (now_ms - c.spread_ms < 2 * SWARM_POLL_MS &&
                     (has_new || (now_ms - s->seen_ms < SPREAD_YIELD_MS &&
                                  !is_main_relay_waiting(s))));
    spread_suggest(s);
    if (has_new && s->member_count > 1) {
        suggest_again(s, bandwidth_queue_ms(line.queue, line.rate), now_ms);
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
    if (s->member_count == 0 && s->spread != NULL) { /* the next begin anew */
        LIST_REMOVE(s, spread_link);
        bitfield_free(s->spread);
        bitfield_free(s->seen);
        s->spread = s->seen = NULL;
        s->is_spreading = s->has_more = false;
        s->spread_open = 0;
    }
}
