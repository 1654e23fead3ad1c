/* SPDX-License-Identifier: MIT */
/* quiclab: both sides of a QUIC connection. They are joined by a socket pair
 * that loses the packets a test chooses, or by a simulated link. */
#ifndef P2P_TESTS_QUICLAB_H
#define P2P_TESTS_QUICLAB_H

#include <stddef.h>
#include <stdint.h>

#include "nat/quic.h"

/* One direction of a link in simulated time. Its phases repeat. */
enum { LINE_SLOTS = 4096, LINE_QUEUE_BYTES = 200000, PHASES = 4 };

struct link_model {
    int64_t phase_ms;
    int64_t mbit[PHASES], delay_ms[PHASES];
    int loss_per_mille, reorder_per_mille;
};

struct line {
    const struct link_model *model;
    unsigned seed;
    int64_t queued, credit; /* bytes */
    size_t first, first_queued, end;
    struct line_packet {
        int64_t due;
        size_t size;
        uint8_t bytes[1472];
    } packets[LINE_SLOTS];
};

struct side {
    struct quic *quic;
    struct line *line; /* in place of the wire */
    int sleep_ms;      /* between its turns on a line */
    int wire;
    struct readable *readable;
    unsigned packets, lose_every;
    size_t bytes, largest, largest_batch, mtu;
};

extern struct side client, server;

int set_up(void **state);
int tear_down(void **state);
#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

void start_side(struct side *s, uint8_t secret, uint64_t key_packets);
void connect_both(uint64_t key_packets);
struct quic_facts facts_of(const struct side *s);

/* Pass the packets that wait on the wire to the struct side. */
void on_wire(void *arg);

/* Stop the clock, and start both sides on a simulated link. */
void start_on_lines(const struct link_model *model, unsigned seed);

/* Run the line to `side` for a millisecond. Returns its capacity in bytes. */
int64_t line_step(struct line *l, int64_t now_ms, const struct side *side);

void open_stream(const struct side *from, const struct side *to, int ends[2]);
void close_stream(const int ends[2]);

#endif /* P2P_TESTS_QUICLAB_H */
