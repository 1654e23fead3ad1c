/* SPDX-License-Identifier: MIT */
/* gate: lets a higher layer pace what a connection sends, by its round trips.
 */
#ifndef P2P_NET_GATE_H
#define P2P_NET_GATE_H

#include <stddef.h>
#include <stdint.h>

struct gate_sender;
struct loop;

struct gate_facts {
    uint32_t rtt_us, least_rtt_us; /* 0: unknown */
    size_t unacked;                /* bytes, in our queues and the kernel's */
};

/* Brings `f` up to date, and keeps its shortest round trip. */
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

struct gate_setup {
    struct loop *loop;
    const char *address; /* "ip:port" of the other side */
    struct gate_facts (*measure)(void *arg);
    void (*on_turn)(void *arg); /* after allow() gave 0; may close it */
    void *arg;
};

struct gate {
    struct gate_sender *(*open)(const struct gate_setup *setup); /* or NULL */
    size_t (*allow)(struct gate_sender *s); /* bytes that may go now */
    void (*spend)(struct gate_sender *s, size_t bytes);
    void (*close)(struct gate_sender *s);
};

#endif /* P2P_NET_GATE_H */
