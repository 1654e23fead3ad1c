/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/peers/swarm/spread.h"

#include "engine/local/store/content.h"
#include "engine/peers/swarm/swarm_parts.h"
#include "net/loop.h"
#include "util/bitfield.h"
#include "wire/manifest.h"

enum {
    SPREAD_AHEAD = 2, /* pieces suggested and not loaded, at least */
    SPREAD_SHARE = 4, /* and one for so many that were asked for */
    /* A suggestion that takes so many times longer than usual, and at least so
     * long, is made to another taker too. */
    SPREAD_PATIENCE = 4,
    SPREAD_LEAST_MS = 2000,
};

static void note(struct swarm *s, uint32_t piece)
{
    (void)bitfield_set(s->spread, piece);
    (void)bitfield_set(s->seen, piece);
}

static uint32_t kept(const struct member *m)
{
    return m->suggested < SPREAD_KEPT ? m->suggested : SPREAD_KEPT;
}

void spread_has(struct swarm *s, const struct member *m, uint32_t piece)
{
    if (s->spread == NULL || bitfield_test(s->seen, piece)) {
        return;
    }
    note(s, piece);
    for (uint32_t i = 0; i < kept(m); i++) {
        if (m->suggestions[i] == piece) {
            double took = (double)(loop_now_ms(s->loop) - m->suggested_ms[i]);

            s->spread_ms += (took - s->spread_ms) / (s->spread_ms > 0 ? 8 : 1);
        }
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

/* One taker alone may ask for what it likes. */
static bool is_of_use(struct swarm *s)
{
    if (s->member_count < 2 || s->m->piece_count == 0 ||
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
    return !bitfield_is_full(s->spread);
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

static void suggest(struct swarm *s, struct member *m, uint32_t piece)
{
    uint32_t at = m->suggested % SPREAD_KEPT;

    (void)bitfield_set(s->spread, piece);
    peer_send_suggest(m->peer, piece);
    m->suggestions[at] = piece;
    m->suggested_ms[at] = loop_now_ms(s->loop);
    m->suggested++;
}

void spread_suggest(struct swarm *s, struct member *m)
{
    const struct upload *u = peer_upload(m->peer);
    uint32_t blocks = s->m->piece_length / PICKER_BLOCK;
    uint64_t ahead, wanted;
    uint32_t due;

    if (!is_of_use(s)) {
        return;
    }
    /* More for who asks for much: on a long way a fast taker asks for many
     * pieces before it hears from us. But not more than what it gets in a
     * second: the last pieces would wait for it while our line is idle. */
    ahead = upload_asked(u) / SPREAD_SHARE;
    if (m->up.per_second > 0 &&
        (double)ahead > m->up.per_second / PICKER_BLOCK) {
        ahead = (uint64_t)(m->up.per_second / PICKER_BLOCK);
    }
    wanted = SPREAD_AHEAD + (ahead + upload_waiting(u)) / blocks;
    wanted = wanted < SPREAD_KEPT ? wanted : SPREAD_KEPT;
    for (due = count_due(s, m); due < wanted && !bitfield_is_full(s->spread);
         due++) {
        suggest(s, m, bitfield_next_clear(s->spread, 0));
    }
}

static bool is_served(const struct member *m)
{
    return m->was_active && !upload_is_choked(peer_upload(m->peer));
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
void spread_tick(struct swarm *s, int64_t now_ms)
{
    double patience = s->spread_ms * SPREAD_PATIENCE + SPREAD_LEAST_MS;

    if (s->spread == NULL || bitfield_count(s->seen) == 0 ||
        !bitfield_is_full(s->spread) || bitfield_is_full(s->seen)) {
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
    for (uint32_t i = 0; i < s->slots && m->suggested > 0; i++) {
        if (s->members[i] != NULL && is_served(s->members[i])) {
            spread_suggest(s, s->members[i]);
        }
    }
}
