/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/core/session/uplink_internal.h"

#include "crypto/random.h"
#include "net/conn.h"
#include "net/dial.h"
#include "net/loop.h"
#include "net/timeout.h"

enum {
    TICK_MS = 250, /* counted, so that our own delays are nobody's silence */
    TIMEOUT_SHARE = 12, /* of TIMEOUT_TRACKER: 2.5 s by default */
    REDIAL_SHARE = 60,  /* 0.5 s, for a tracker that was silent before */
};

int64_t uplink_next_delay(struct uplink *u, bool was_ready)
{
    int64_t most = u->ops->is_spare(u->arg, u) ? UPLINK_SPARE_SOON_MS
                                               : UPLINK_RETRY_SOON_MS;
    int64_t delay, share, now = loop_now_ms(u->loop);

    if (was_ready && now - u->ready_ms >= UPLINK_STABLE_MS) {
        u->retry_ms = UPLINK_RETRY_MIN_MS;
    }
    u->lost_ms = was_ready || u->lost_ms == 0 ? now : u->lost_ms;
    share = (now - u->lost_ms) / UPLINK_RETRY_SHARE;
    if (share > most) {
        most = share < UPLINK_RETRY_MAX_MS ? share : UPLINK_RETRY_MAX_MS;
    }
    u->retry_ms = u->retry_ms < most ? u->retry_ms : most;
    delay = u->retry_ms / 2 + random_below((uint32_t)u->retry_ms / 2 + 1);
    u->retry_ms *= 2;
    return delay;
}

void uplink_watch_silence(struct uplink *u)
{
    if (!timer_is_running(u->silence.tick)) {
        u->silence.quiet_ms = 0;
        timer_start(u->silence.tick, TICK_MS);
    }
}

/* A tracker that is only busy still has its packets acknowledged. */
bool uplink_count_silence(struct uplink *u)
{
    struct uplink_silence *s = &u->silence;
    const struct dial *d = u->dial != NULL ? u->dial : s->redial;
    int64_t patience = timeout_ms(TIMEOUT_TRACKER) /
                       (s->is_unheard ? REDIAL_SHARE : TIMEOUT_SHARE);

    if (u->conn != NULL ? conn_unacked(u->conn) == 0 : d == NULL) {
        return false;
    }
    if (u->conn != NULL) {
        s->rtt_ms = conn_rtt_us(u->conn) / 1000;
    }
    if (u->conn != NULL || !dial_is_resolving(d)) {
        s->quiet_ms += TICK_MS;
    }
    patience += 2 * s->rtt_ms / TICK_MS * TICK_MS;
    if (s->quiet_ms >= patience &&
        (u->conn == NULL || conn_is_unheard(u->conn, (uint32_t)patience))) {
        return true;
    }
    timer_start(s->tick, TICK_MS);
    return false;
}

void uplink_presume_unheard(struct uplink *u)
{
    u->silence.is_unheard = true;
}

bool uplink_is_unheard(const struct uplink *u)
{
    return u->silence.is_unheard;
}
