/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/peers/swarm/choke.h"

#include <sys/param.h>

#include "engine/local/store/content.h"
#include "engine/peers/policy/turns.h"
#include "engine/peers/swarm/loadmeter.h"
#include "engine/peers/swarm/spread.h"
#include "engine/peers/swarm/swarm_parts.h"
#include "net/loop.h"
#include "util/bitfield.h"
#include "wire/manifest.h"

enum { CHOKE_LEFT_MS = 10000 /* what was sent before must be gone by then */ };
enum { CHOKE_URGENT = 8 /* further urgent takers wait for turns */ };

/* While we spread, our suggestions say who may ask, so turns are not needed. */
static uint32_t count_places(const struct swarm *s)
{
    struct upload_bandwidth line;
    uint32_t obedient = 0;

    (void)loadmeter_read(&line, loop_now_ms(s->loop));
    for (uint32_t i = 0; s->is_spreading && i < s->slots; i++) {
        obedient += s->members[i] != NULL && s->members[i]->busy.has_heard;
    }
    return MIN(turns_places(line.best) + MIN(obedient, TURNS_MOST / 4),
               TURNS_MOST);
}

static void begin_turn(struct swarm *s, struct member *m)
{
    s->served++;
    m->turn_ms = loop_now_ms(s->loop);
    peer_set_choked(m->peer, false);
    spread_suggest(s);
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

/* A choke rejects their requests, so they ask other seeders at once. */
static void end_paused_turns(struct swarm *s)
{
    for (uint32_t i = 0; i < s->slots; i++) {
        struct member *m = s->members[i];
        const struct upload *u = m != NULL ? peer_upload(m->peer) : NULL;

        if (u != NULL && m->throttle.is_paused[SPEED_UP] &&
            !upload_is_choked(u)) {
            end_turn(s, m);
        }
    }
}

static void serve_urgent(struct swarm *s)
{
    uint32_t count = 0;

    for (uint32_t i = 0; i < s->slots; i++) {
        struct member *m = s->members[i];

        if (m == NULL || !m->was_active) {
            continue;
        }
        m->skips_turns = m->load.is_urgent && peer_wants_us(m->peer) &&
                         !m->throttle.is_paused[SPEED_UP] &&
                         count < CHOKE_URGENT;
        count += m->skips_turns;
        if (m->skips_turns && upload_is_choked(peer_upload(m->peer))) {
            begin_turn(s, m);
        }
    }
}

static size_t list_takers(const struct swarm *s, struct turns_taker *takers,
                          struct member **members, int64_t now_ms)
{
    uint32_t ours = bitfield_count(content_verified(s->content));
    size_t count = 0;

    for (uint32_t i = 0; i < s->slots; i++) {
        struct member *m = s->members[i];
        const struct upload *u = m != NULL ? peer_upload(m->peer) : NULL;

        if (u != NULL && !m->throttle.is_paused[SPEED_UP] && !m->skips_turns) {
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
    uint32_t places = count_places(s);

    end_paused_turns(s);
    serve_urgent(s);
    count = list_takers(s, takers, members, now);
    i = turns_next(takers, count, places, now);
    while (i != TURNS_NOBODY) {
        if (takers[i].is_served) {
            end_turn(s, members[i]);
        } else {
            begin_turn(s, members[i]);
        }
        takers[i].is_served = !takers[i].is_served;
        takers[i].is_leaving = is_leaving(members[i], now);
        takers[i].since_ms = now;
        i = turns_next(takers, count, places, now);
    }
    s->is_crowded = false;
    for (i = 0; i < count; i++) {
        s->is_crowded |= takers[i].wants && !takers[i].is_served;
    }
}

/* A seeder with other takers waits for its interest: by then it can tell its
 * load. */
void choke_joined(struct swarm *s, struct member *m)
{
    struct upload_bandwidth line;
    bool has_others =
        s->member_count > 1 ||
        loadmeter_read(&line, loop_now_ms(s->loop)) > m->meter.computer->queue;

    m->turn_ms = loop_now_ms(s->loop);
    if (choke_free(s) > 0 && !m->throttle.is_paused[SPEED_UP] &&
        (s->picker != NULL || !has_others)) {
        begin_turn(s, m);
    }
}

uint32_t choke_free(const struct swarm *s)
{
    uint32_t places = count_places(s);

    return s->served < places ? places - s->served : 0;
}
