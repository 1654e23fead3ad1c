/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/peers/peer/upload_control_shared.h"

#include <pthread.h>
#include <sys/param.h>

#include "net/interfaces.h"

/* A trickle of short messages brings too few ACKs for a fresh round trip. */
enum { PACKET = 1200 };

/* Without ACKs for so long, a flow waits for its receiver and not in a queue.
 */
enum { STALLED_MS = 3000 };

static struct {
    pthread_mutex_t lock;
    struct upload_control control;
    uint64_t left_behind; /* bytes of flows that ended unobserved */
    _Atomic bool is_on;
} gate = {.lock = PTHREAD_MUTEX_INITIALIZER};

void upload_control_shared_enable(bool is_on)
{
    pthread_mutex_lock(&gate.lock);
    if (!is_on) {
        gate.control = (struct upload_control){.booked = gate.control.booked,
                                               .granted = gate.control.booked};
    }
    gate.is_on = is_on;
    pthread_mutex_unlock(&gate.lock);
}

bool upload_control_shared_is_enabled(void)
{
    return gate.is_on;
}

bool upload_control_shared_applies(const char *address)
{
    return !interfaces_are_in_lan(address);
}

size_t upload_control_shared_allow(struct upload_control_shared_flow *f,
                                   int64_t now_ms, int64_t *due_ms)
{
    size_t bytes;

    pthread_mutex_lock(&gate.lock);
    bytes = upload_control_allow(&gate.control, &f->turn, now_ms, due_ms);
    pthread_mutex_unlock(&gate.lock);
    if (bytes == 0) {
        f->held_ms = now_ms;
    }
    return bytes;
}

void upload_control_shared_spend(struct upload_control_shared_flow *f,
                                 size_t bytes)
{
    f->sent += bytes;
    pthread_mutex_lock(&gate.lock);
    upload_control_spend(&gate.control, &f->turn, bytes);
    pthread_mutex_unlock(&gate.lock);
}

void upload_control_shared_refund(struct upload_control_shared_flow *f,
                                  size_t bytes)
{
    bytes = (size_t)MIN(bytes, f->sent - f->acked);
    f->sent -= bytes;
    pthread_mutex_lock(&gate.lock);
    upload_control_refund(&gate.control, bytes);
    pthread_mutex_unlock(&gate.lock);
}

bool upload_control_shared_is_holding(int64_t now_ms)
{
    bool is_holding;

    pthread_mutex_lock(&gate.lock);
    is_holding = upload_control_is_holding(&gate.control, now_ms);
    pthread_mutex_unlock(&gate.lock);
    return is_holding;
}

/* A flow whose requests were cancelled keeps its turn, but stops asking. */
static bool is_waiting(const struct upload_control_shared_flow *f,
                       int64_t now_ms)
{
    return f->turn.bytes > 0 && now_ms - f->held_ms < UPLOAD_CONTROL_FRESH_MS;
}

void upload_control_shared_observe(struct upload_control_shared_flow *f,
                                   uint32_t rtt_us, uint32_t least_us,
                                   uint64_t unacked, int64_t now_ms)
{
    struct upload_control_path p;
    uint64_t acked;

    if (now_ms / UPLOAD_CONTROL_SAMPLE_MS ==
        f->observed_ms / UPLOAD_CONTROL_SAMPLE_MS) {
        return;
    }
    acked = MAX(f->acked, f->sent - MIN(f->sent, unacked));
    p = (struct upload_control_path){rtt_us / 1000.0,  least_us / 1000.0,
                                     acked - f->acked, f->sent - acked,
                                     f->return_ms,     false};
    f->observed_ms = now_ms;
    f->acked = acked;
    /* On a slow link the wait for a turn is long, and ages no round trip. */
    if (p.acked >= PACKET ||
        (p.unacked == 0 && is_waiting(f, now_ms) && f->acked_ms > 0)) {
        f->acked_ms = now_ms;
    }
    p.is_stale = now_ms - f->acked_ms >= UPLOAD_CONTROL_FRESH_MS;
    if (rtt_us == 0 || (p.is_stale && p.unacked == 0) ||
        now_ms - f->acked_ms >= STALLED_MS) {
        return;
    }
    pthread_mutex_lock(&gate.lock);
    if (gate.is_on) {
        p.acked += gate.left_behind;
        upload_control_observe(&gate.control, &p, now_ms);
    }
    gate.left_behind = 0;
    pthread_mutex_unlock(&gate.lock);
}

void upload_control_shared_leave(struct upload_control_shared_flow *f)
{
    pthread_mutex_lock(&gate.lock);
    upload_control_spend(&gate.control, &f->turn, 0);
    if (gate.control.rate > 0) {
        gate.left_behind += f->sent - f->acked;
    }
    pthread_mutex_unlock(&gate.lock);
    *f = (struct upload_control_shared_flow){0};
}
