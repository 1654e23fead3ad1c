/* SPDX-License-Identifier: MIT */
/* gate: the interface of an upload pacer. A higher layer implements it
 * (upload_control_conn.c) to limit how fast a connection sends, based on the
 * connection's round-trip time. */
#ifndef P2P_NET_GATE_H
#define P2P_NET_GATE_H

#include <stddef.h>
#include <stdint.h>

struct gate_sender;
struct loop;

/* What the pacer is told about a connection. */
struct gate_facts {
    uint32_t rtt_us, least_rtt_us; /* current and minimum; 0: unknown */
    size_t unacked;                /* bytes in our queues and the kernel's */
};

/* Store a measurement in `f`, update the minimum round-trip time, and return a
 * copy of `f`. */
static inline struct gate_facts gate_note(struct gate_facts *f, uint32_t rtt_us,
                                          size_t unacked)
{
    if (rtt_us > 0 && (f->least_rtt_us == 0 || rtt_us < f->least_rtt_us)) {
        f->least_rtt_us = rtt_us;
    }
    f->rtt_us = rtt_us;
    f->unacked = unacked;
    return *f;
}

/* Describes one connection to the pacer. */
struct gate_setup {
    struct loop *loop;
    const char *address; /* the peer's "ip:port" */
    struct gate_facts (*measure)(void *arg);
    /* Called when it is time to try again after allow() has returned 0. It may
     * close the sender. */
    void (*on_turn)(void *arg);
    void *arg;
};

struct gate {
    /* Start pacing a connection. Returns NULL if it needs no pacing. */
    struct gate_sender *(*open)(const struct gate_setup *setup);
    size_t (*allow)(struct gate_sender *s); /* bytes that may be sent now */
    /* Report how many bytes were sent. */
    void (*spend)(struct gate_sender *s, size_t bytes);
    void (*close)(struct gate_sender *s);
};

#endif /* P2P_NET_GATE_H */
