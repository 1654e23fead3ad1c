/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/peers/swarm/late.h"

#include "engine/peers/swarm/requestable.h"
#include "engine/peers/swarm/swarm_parts.h"
#include "net/timeout.h"
#include "util/bitfield.h"

enum { OUTRUN_TIMES = 16 /* as long as another would need for a block */ };

static bool is_free(const struct member *m)
{
    return m != NULL && m->in_picker && !m->is_slow && !m->is_snubbed &&
           peer_we_want(m->peer) && !peer_chokes_us(m->peer) &&
           peer_requests(m->peer) == 0;
}

/* It may talk, but brings nothing, while one who has nothing to do for us would
 * long have. So it is with a peer whose own downlink is full: neither requests
 * nor cancels reach it. */
static bool is_outrun(const struct swarm *s, const struct member *m,
                      int64_t now_ms)
{
    double waited = (double)(now_ms - m->pace.moved_ms);

    for (uint32_t i = 0; i < s->slots && waited >= PACE_LATE_MS; i++) {
        const struct member *o = s->members[i];

        if (is_free(o) &&
            OUTRUN_TIMES * pace_due_ms(&o->pace, PACE_BLOCK, now_ms) < waited) {
            return true;
        }
    }
    return false;
}

static bool stands_still(const struct swarm *s, int64_t now_ms)
{
    for (uint32_t i = 0; i < s->slots; i++) {
        const struct member *m = s->members[i];

        if (m != NULL && m->in_picker &&
            now_ms - m->pace.moved_ms < PACE_AHEAD_MS) {
            return false;
        }
    }
    return true;
}

/* Bytes come, but most givers need long for a block: it is our own line that is
 * full, and asking for a block twice would only fill it more. */
static bool looks_jammed(const struct swarm *s, int64_t now_ms)
{
    uint32_t asked = 0, slow = 0, heard = 0;

    for (uint32_t i = 0; i < s->slots; i++) {
        const struct member *m = s->members[i];

        if (m != NULL && m->in_picker && peer_requests(m->peer) > 0) {
            asked++;
            slow += now_ms - m->pace.moved_ms >= PACE_AHEAD_MS;
            heard += now_ms - peer_heard_ms(m->peer) < PACE_LATE_MS;
        }
    }
    return heard > 0 && slow > 1 && 2 * slow >= asked;
}

/* A peer that others keep busy is slow for a reason of its own. */
void late_tick(struct swarm *s, int64_t now_ms)
{
    for (uint32_t i = 0; i < s->slots; i++) {
        const struct member *m = s->members[i];

        if (m != NULL && m->pace.others_ms >= PACE_BUSY_MS) {
            return;
        }
    }
    if (looks_jammed(s, now_ms)) {
        pace_note_jam(&s->jam, now_ms);
    }
}

static bool is_jammed(const struct swarm *s, int64_t now_ms)
{
    return now_ms < s->jam.until_ms || looks_jammed(s, now_ms);
}

/* Who keeps us waiting for its speed limit says so each second. */
bool late_is_overdue(const struct swarm *s, const struct member *m,
                     int64_t now_ms)
{
    return now_ms - m->pace.moved_ms >= PACE_AHEAD_MS &&
           (m->load.limit == 0 ||
            now_ms - peer_heard_ms(m->peer) >= PACE_LATE_MS) &&
           !is_jammed(s, now_ms);
}

bool late_is_slow(const struct swarm *s, const struct member *m, int64_t now_ms)
{
    return (is_outrun(s, m, now_ms) && stands_still(s, now_ms)) ||
           (pace_is_late(&m->pace, peer_heard_ms(m->peer), now_ms) &&
            !is_jammed(s, now_ms));
}

bool late_delays_end(const struct swarm *s, const struct member *m,
                     int64_t now_ms)
{
    if (!picker_is_endgame(s->picker) || is_jammed(s, now_ms)) {
        return false;
    }
    for (uint32_t i = 0; i < s->slots; i++) {
        const struct member *o = s->members[i];

        if (is_free(o) && !picker_is_first_holder(s->picker, o->slot) &&
            pace_outruns(&o->pace, &m->pace, now_ms) &&
            bitfield_test(peer_have(o->peer), peer_first_requested(m->peer)) &&
            (!requestable_is_spared(s, o) || o->origin_use > ORIGIN_GAPS)) {
            return true;
        }
    }
    return false;
}

/* It says that our requests wait for its speed limit. That is no excuse
 * once it is outrun, or a few liars could keep a block from all others. */
static bool is_limited(const struct member *m, int64_t now_ms)
{
    return m->load.limit > 0 &&
           now_ms - peer_heard_ms(m->peer) < timeout_ms(TIMEOUT_REQUEST);
}

bool late_is_stalled(const struct swarm *s, const struct member *m,
                     int64_t now_ms)
{
    return now_ms - m->pace.moved_ms >= timeout_ms(TIMEOUT_REQUEST) &&
           (is_limited(m, now_ms) ? is_outrun(s, m, now_ms)
                                  : !is_jammed(s, now_ms));
}

/* Sooner when nothing else came either, as from a computer that is off. */
bool late_is_gone(const struct member *m, int64_t now_ms)
{
    int64_t silent = now_ms - m->pace.moved_ms;
    int64_t mute = now_ms - peer_heard_ms(m->peer);
    int64_t limit = timeout_ms(TIMEOUT_REQUEST);

    return (silent >= STALLED_TIMEOUTS * limit && !is_limited(m, now_ms)) ||
           (silent >= limit && mute >= limit);
}
