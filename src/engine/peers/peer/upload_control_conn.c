/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/peers/peer/upload_control_conn.h"

#include <stdlib.h>
#include <sys/param.h>

#include "engine/peers/peer/upload_control_shared.h"
#include "net/conn.h"
#include "net/loop.h"
#include "util/mem.h"

struct gate_sender {
    struct gate_setup setup;
    struct upload_control_shared_flow flow;
    struct timer *turn, *watch;
};

static _Atomic uint64_t total;

static void await_sample(struct gate_sender *s)
{
    timer_start(s->watch,
                UPLOAD_CONTROL_SAMPLE_MS -
                    loop_now_ms(s->setup.loop) % UPLOAD_CONTROL_SAMPLE_MS);
}

static void observe(void *arg)
{
    struct gate_sender *s = arg;
    struct gate_facts f = s->setup.measure(s->setup.arg);

    upload_control_shared_observe(&s->flow, f.rtt_us, f.least_rtt_us, f.unacked,
                                  loop_now_ms(s->setup.loop));
    if (f.unacked > 0 || s->flow.sent > s->flow.acked) {
        await_sample(s);
    }
}

static struct gate_sender *sender_open(const struct gate_setup *setup)
{
    struct gate_sender *s;

    if (!upload_control_shared_applies(setup->address)) {
        return NULL;
    }
    s = mem_calloc(1, sizeof *s);
    s->setup = *setup;
    s->setup.address = NULL;
    s->turn = timer_new(setup->loop, setup->on_turn, setup->arg);
    s->watch = timer_new(setup->loop, observe, s);
    /* A short answer ends before the timer runs. Its request has just come,
     * so the round trip is fresh. */
    s->flow.acked_ms = loop_now_ms(setup->loop);
    observe(s);
    return s;
}

static size_t sender_allow(struct gate_sender *s)
{
    int64_t now = loop_now_ms(s->setup.loop), due = now;
    size_t bytes = upload_control_shared_allow(&s->flow, now, &due);

    if (bytes == 0) {
        timer_start(s->turn, MAX(due - now, 1));
    }
    return bytes;
}

static void sender_spend(struct gate_sender *s, size_t bytes)
{
    upload_control_shared_spend(&s->flow, bytes);
    total += bytes;
    if (!timer_is_running(s->watch)) {
        await_sample(s);
    }
}

static void sender_close(struct gate_sender *s)
{
    upload_control_shared_leave(&s->flow);
    timer_free(s->turn);
    timer_free(s->watch);
    free(s);
}

uint64_t upload_control_conn_total(void)
{
    return total;
}

const struct gate upload_control_conn_gate = {sender_open, sender_allow,
                                              sender_spend, sender_close};
