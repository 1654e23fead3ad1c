/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/peers/swarm/swarm_parts.h"

#include "net/loop.h"

static void add(struct rate *r, uint64_t bytes, int64_t now_ms)
{
    r->total += bytes;
    speedometer_add(&r->speed, bytes, now_ms);
}

void swarm_count(struct member *m, enum speed_direction d, uint64_t bytes)
{
    struct swarm *s = m->swarm;

    add(d == SPEED_UP ? &m->up : &m->down, bytes, loop_now_ms(s->loop));
    add(d == SPEED_UP ? &s->up : &s->down, bytes, loop_now_ms(s->loop));
}

void swarm_wake_tick(struct swarm *s)
{
    if (!timer_is_running(s->tick) || s->tick_is_slow) {
        s->tick_is_slow = false;
        s->sampled_ms = loop_now_ms(s->loop);
        timer_start(s->tick, SWARM_TICK_MS);
    }
}

void swarm_stopped_soon(struct swarm *s)
{
    timer_start(s->stop_timer, 0);
}
