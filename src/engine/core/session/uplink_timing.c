/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/core/session/uplink_internal.h"

#include <linux/sockios.h>
#include <poll.h>
#include <sys/ioctl.h>
#include <sys/socket.h>

#include "crypto/random.h"
#include "net/conn.h"
#include "net/dial.h"
#include "net/loop.h"
#include "net/timeout.h"
#include "util/fd.h"
#include "util/ipscope.h"

enum {
    TICK_MS = 250, /* counted, so that our own delays are nobody's silence */
    TIMEOUT_SHARE = 12, /* of TIMEOUT_TRACKER: 2.5 s by default */
    REDIAL_SHARE = 60,  /* 0.5 s, for a tracker that was silent before */
    PROBE_AFTER_MS = 2 * TICK_MS,
    PROBE_PAUSE_MS = 5000,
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

void uplink_end_probe(struct uplink *u)
{
    struct uplink_silence *s = &u->silence;

    dial_cancel(s->probe);
    fd_close(s->probe_fd);
    s->probe = NULL;
    s->probe_fd = -1;
    s->hung_ms = 0;
}

static void on_probe_dialed(void *arg, int fd, const char *why)
{
    struct uplink_silence *s = arg;

    (void)why;
    s->probe = NULL;
    if (fd >= 0) {
        s->probe_fd = fd;
        (void)shutdown(fd, SHUT_WR);
    }
}

/* A slow tracker closes the probe, and the time that the line takes to deliver
 * it is granted again. A tracker on this computer stalls under our own load,
 * and a cluster has vigil.h. On a path of the DHT the probe is a stream. */
static bool has_hung(struct uplink *u, int64_t patience)
{
    struct uplink_silence *s = &u->silence;
    struct pollfd closed = {.fd = s->probe_fd, .events = POLLIN};
    struct contact at;
    int unacked = 1;

    if (poll(&closed, 1, 0) != 0) {
        uplink_end_probe(u);
    } else if (s->probe != NULL || s->probe_fd >= 0) {
        (void)ioctl(s->probe_fd, SIOCOUTQ, &unacked);
        unacked += u->dht.is_used && conn_is_unheard(u->conn, 0);
        s->hung_ms += unacked == 0 ? TICK_MS : -TICK_MS;
    } else if ((s->hung_ms += TICK_MS) >= PROBE_AFTER_MS &&
               loop_now_ms(u->loop) >= s->next_probe_ms &&
               !u->vigil.is_member &&
               contact_parse(conn_address(u->conn), &at, NULL) == 0 &&
               ipscope_text(at.host) != IPSCOPE_SELF) {
        s->hung_ms = PROBE_AFTER_MS;
        s->next_probe_ms = loop_now_ms(u->loop) + PROBE_PAUSE_MS;
        s->probe =
            dial_start(u->loop, u->dht.is_used ? uplink_dht_name(u) : at.host,
                       at.port, u->from, on_probe_dialed, s);
    }
    return unacked == 0 && s->hung_ms >= patience;
}

/* Over QUIC the count comes from the helper process, and may be late. */
static bool may_be_unacked(const struct uplink *u)
{
    return u->dht.is_used || conn_unacked(u->conn) > 0;
}

/* A session is given up early enough for one new dial. */
bool uplink_count_silence(struct uplink *u)
{
    struct uplink_silence *s = &u->silence;
    const struct dial *d = u->dial != NULL ? u->dial : s->redial;
    const int64_t line = 2 * s->rtt_ms / TICK_MS * TICK_MS;
    const int64_t whole = timeout_ms(TIMEOUT_TRACKER) / TIMEOUT_SHARE + line;
    const int64_t redial = timeout_ms(TIMEOUT_TRACKER) / REDIAL_SHARE;
    const int64_t patience = uplink_is_ready(u) ? whole - redial : whole;
    bool is_over;

    if (uplink_is_ready(u) ? TAILQ_EMPTY(&u->calls) : !u->conn && !d) {
        uplink_end_probe(u);
        return false;
    }
    if (u->conn == NULL || s->is_hung) {
        s->quiet_ms += d != NULL && dial_is_resolving(d) ? 0 : TICK_MS;
        is_over = s->quiet_ms >= (s->is_unheard ? redial + line : whole);
    } else {
        s->rtt_ms = conn_rtt_us(u->conn) / 1000;
        s->quiet_ms = may_be_unacked(u) ? s->quiet_ms + TICK_MS : 0;
        s->is_hung = has_hung(u, patience);
        is_over = s->is_hung || (s->quiet_ms >= patience &&
                                 conn_is_unheard(u->conn, (uint32_t)patience));
    }
    if (!is_over) {
        timer_start(s->tick, TICK_MS);
    }
    return is_over;
}

void uplink_inherit_silence(struct uplink *u, const struct uplink *of)
{
    u->silence.is_unheard = of->silence.is_unheard;
    u->silence.is_hung = of->silence.is_hung;
}

bool uplink_is_unheard(const struct uplink *u)
{
    return u->silence.is_unheard && !uplink_dht_is_awaited(u);
}
