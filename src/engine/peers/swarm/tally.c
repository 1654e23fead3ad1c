/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/peers/swarm/tally.h"

#include <string.h>

#include "engine/peers/swarm/swarm_parts.h"
#include "net/loop.h"
#include "util/bitfield.h"
#include "wire/manifest.h"

/* The tick is slow only while nothing moves, so a gap was nothing. */
static void add_history(struct rate *r, int64_t ms)
{
    int64_t seconds = (ms + 500) / 1000;
    size_t due = seconds < ROWS_RATES ? (size_t)seconds : ROWS_RATES;
    uint32_t last = r->history[ROWS_RATES - 1];

    memmove(r->history, r->history + due, (ROWS_RATES - due) * sizeof last);
    for (size_t i = ROWS_RATES - due; i < ROWS_RATES; i++) {
        r->history[i] = last;
    }
    r->history[ROWS_RATES - 1] =
        r->per_second < UINT32_MAX ? (uint32_t)r->per_second : UINT32_MAX;
}

/* Returns the bytes that are new. */
static uint64_t settle(struct rate *r, bool is_last, int64_t *faster)
{
    uint64_t rate = is_last ? 0 : (uint64_t)r->per_second;
    uint64_t bytes = r->total - r->told;

    *faster = (int64_t)rate - (int64_t)r->told_rate;
    r->told_rate = rate;
    r->told = r->total;
    return bytes;
}

/* A connection that ends, or carries the whole item, before its first tally
 * never shows its bytes in a rate. */
static uint64_t brief(const struct swarm *s, const struct rate *r, bool is_last)
{
    return r->told == 0 && (is_last || r->total >= s->m->size) ? r->total : 0;
}

void tally_member(struct swarm *s, struct member *m, bool is_last)
{
    struct swarm_tally y = {.is_last = is_last};
    bool was_moving = m->down.told_rate + m->up.told_rate > 0;

    if (!m->was_active) {
        return;
    }
    y.ms = loop_now_ms(s->loop) - m->tally_ms;
    m->tally_ms += y.ms;
    add_history(&m->down, y.ms);
    add_history(&m->up, y.ms);
    if (!was_moving && y.ms > 2 * SWARM_TICK_MS) {
        y.ms = SWARM_TICK_MS; /* the first byte woke the tick */
    }
    y.total_up = m->up.total;
    y.brief_down = brief(s, &m->down, is_last);
    y.brief_up = brief(s, &m->up, is_last);
    y.down = settle(&m->down, is_last, &y.faster_down);
    y.up = settle(&m->up, is_last, &y.faster_up);
    y.has_all = bitfield_is_full(peer_have(m->peer));
    memcpy(y.user, s->parties[m->party].user, sizeof y.user);
    if (s->ops->on_tally != NULL &&
        (is_last || was_moving || y.down + y.up > 0 ||
         y.faster_down + y.faster_up > 0)) {
        s->ops->on_tally(s->arg, &y);
    }
}

void tally_piece(struct swarm *s, uint32_t piece, uint32_t party,
                 uint32_t reused)
{
    if (s->ops->on_given != NULL) {
        s->ops->on_given(s->arg, piece,
                         party < s->party_count ? s->parties[party].user : NULL,
                         reused);
    }
}
