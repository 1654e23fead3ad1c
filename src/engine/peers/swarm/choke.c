/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/peers/swarm/choke.h"

#include "engine/local/store/content.h"
#include "engine/peers/policy/turns.h"
#include "engine/peers/swarm/spread.h"
#include "engine/peers/swarm/swarm_parts.h"
#include "net/loop.h"
#include "util/bitfield.h"
#include "wire/manifest.h"

enum {
    CHOKE_BUFFERED = 65536,      /* bytes that the kernel may still hold */
    CHOKE_LEFT_MS = 10000,       /* what was sent before must be gone by then */
    CHOKE_MEASURED_MS = 1000,    /* a measurement, */
    CHOKE_MEASURED = 1024 * 1024 /* or so many bytes on a fast line */
};

/* ---- The line ---------------------------------------------------------- */

/* Bytes that certainly left since the last measurement. */
static uint64_t count_sent(const struct swarm *s)
{
    uint64_t sent = 0;

    for (uint32_t i = 0; i < s->slots; i++) {
        const struct member *m = s->members[i];
        const struct upload *u = m != NULL ? peer_upload(m->peer) : NULL;

        if (u != NULL && upload_total(u) > m->counted) {
            sent += upload_total(u) - m->counted;
        }
    }
    return sent;
}

static void begin_count(struct swarm *s, int64_t now_ms)
{
    s->counted_ms = now_ms;
    for (uint32_t i = 0; i < s->slots; i++) {
        struct member *m = s->members[i];
        const struct upload *u = m != NULL ? peer_upload(m->peer) : NULL;

        if (u != NULL && upload_total(u) > m->counted) {
            m->counted = upload_total(u);
        }
    }
}

/* While nobody waits the line may carry more than it is asked to. */
static void measure(struct swarm *s, int64_t now_ms)
{
    int64_t span = now_ms - s->counted_ms;
    uint64_t sent = count_sent(s);
    double rate = (double)sent * 1000.0 / (double)(span < 1 ? 1 : span);

    if (span < CHOKE_MEASURED_MS && sent < CHOKE_MEASURED) {
        return;
    }
    if (rate > s->line) {
        s->line = rate;
    } else if (s->is_crowded) {
        s->line += (rate - s->line) / 8;
    }
    begin_count(s, now_ms);
}

/* ---- Turns ------------------------------------------------------------- */

static void begin_turn(struct swarm *s, struct member *m)
{
    s->served++;
    m->turn_ms = loop_now_ms(s->loop);
    spread_suggest(s, m); /* before it may ask */
    peer_set_choked(m->peer, false);
}

static void end_turn(struct swarm *s, struct member *m)
{
    s->served--;
    m->turn_ms = loop_now_ms(s->loop);
    spread_take_back(s, m);
    peer_set_choked(m->peer, true);
}

static bool is_leaving(const struct member *m, int64_t now_ms)
{
    const struct upload *u = peer_upload(m->peer);

    return upload_is_choked(u) && now_ms - m->turn_ms < CHOKE_LEFT_MS &&
           upload_is_sending(u);
}

static size_t list_takers(const struct swarm *s, struct turns_taker *takers,
                          struct member **members, int64_t now_ms)
{
    uint32_t ours = bitfield_count(content_verified(s->content));
    size_t count = 0;

    for (uint32_t i = 0; i < s->slots; i++) {
        struct member *m = s->members[i];
        const struct upload *u = m != NULL ? peer_upload(m->peer) : NULL;

        if (u != NULL) {
            uint32_t its = bitfield_count(peer_have(m->peer));

            takers[count] = (struct turns_taker){
                .wants = peer_wants_us(m->peer),
                .is_served = !upload_is_choked(u),
                .is_leaving = is_leaving(m, now_ms),
                .is_between = upload_is_between(u),
                .is_idle = upload_is_idle(u) && !upload_is_sending(u),
                .has_choice = turns_has_choice(its, ours, s->m->piece_count),
                .has_nothing = its == 0,
                .since_ms = m->turn_ms};
            takers[count].lags =
                (takers[count].is_served || takers[count].is_leaving) &&
                upload_is_lagging(u);
            members[count] = m;
            count++;
        }
    }
    return count;
}

void choke_look(struct swarm *s)
{
    struct turns_taker takers[MEMBERS_MAX];
    struct member *members[MEMBERS_MAX];
    int64_t now = loop_now_ms(s->loop);
    size_t count, i;

    measure(s, now);
    count = list_takers(s, takers, members, now);
    i = turns_next(takers, count, turns_places(s->line), now);
    while (i != TURNS_NOBODY) {
        if (takers[i].is_served) {
            end_turn(s, members[i]);
        } else {
            begin_turn(s, members[i]);
        }
        takers[i].is_served = !takers[i].is_served;
        takers[i].is_leaving = is_leaving(members[i], now);
        takers[i].since_ms = now;
        i = turns_next(takers, count, turns_places(s->line), now);
    }
    s->is_crowded = false;
    for (i = 0; i < count; i++) {
        s->is_crowded |= takers[i].wants && !takers[i].is_served;
    }
}

void choke_joined(struct swarm *s, struct member *m)
{
    m->counted = CHOKE_BUFFERED;
    m->turn_ms = loop_now_ms(s->loop);
    if (choke_free(s) > 0) {
        begin_turn(s, m);
    }
}

uint32_t choke_free(const struct swarm *s)
{
    uint32_t places = turns_places(s->line);

    return s->served < places ? places - s->served : 0;
}
