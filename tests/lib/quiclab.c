/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tests/lib/quiclab.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>
#include <sys/socket.h>
#include <unistd.h>

#include <cmocka.h>

#include "nat/quic_internal.h"
#include "net/readable.h"
#include "tests/lib/streamlab.h"
#include "util/clock.h"

enum { UDP_HEADERS = 48 /* over IPv6 */, START_US = 1000000000 };

struct side client, server;
static unsigned random_seed;

/* ngtcp2 draws BBR's phases at random. A run must depend only on its seed. */
// NOLINTNEXTLINE(*-reserved-identifier,cert-dcl*): the linker wants the name
void __wrap_random_fill(void *out, size_t size);
void __wrap_random_fill(void *out, size_t size)
{
    uint8_t *bytes = out;

    for (size_t i = 0; i < size; i++) {
        bytes[i] = (uint8_t)rand_r(&random_seed);
    }
}

static void line_send(struct line *l, const uint8_t *data, size_t size)
{
    struct line_packet *p = &l->packets[l->end % LINE_SLOTS];

    if (l->queued > LINE_QUEUE_BYTES ||
        rand_r(&l->seed) % 1000 < l->model->loss_per_mille) {
        return;
    }
    assert_true(++l->end - l->first <= LINE_SLOTS);
    l->queued += (int64_t)size;
    p->size = size;
    memcpy(p->bytes, data, size);
}

int64_t line_step(struct line *l, int64_t now_ms, const struct side *side)
{
    struct quic *to = side->quic;
    const int64_t phase = now_ms / l->model->phase_ms % PHASES;
    const int64_t capacity = l->model->mbit[phase] * 125;

    l->credit = MIN(l->credit, 0) + capacity;
    while (l->credit > 0 && l->queued > 0) {
        struct line_packet *p = &l->packets[l->first_queued++ % LINE_SLOTS];

        l->credit -= (int64_t)p->size;
        l->queued -= (int64_t)p->size;
        p->due = now_ms + l->model->delay_ms[phase];
        if (rand_r(&l->seed) % 1000 < l->model->reorder_per_mille) {
            quic_receive(to, p->bytes, p->size); /* it overtakes the others */
            p->size = 0;
        }
    }
    if (now_ms % (side->sleep_ms + 1) != 0) {
        return capacity;
    }
    while (l->first < l->first_queued &&
           l->packets[l->first % LINE_SLOTS].due <= now_ms) {
        const struct line_packet *p = &l->packets[l->first++ % LINE_SLOTS];

        if (p->size > 0) {
            quic_receive(to, p->bytes, p->size);
        }
    }
    quic_flush(to);
    return capacity;
}

static void send_packets(void *arg, const uint8_t *data, size_t size,
                         size_t segment)
{
    struct side *s = arg;

    s->largest_batch = MAX(s->largest_batch, size);
    for (size_t at = 0; at < size; at += segment) {
        size_t part = MIN(segment, size - at);

        s->packets++;
        s->bytes += part + UDP_HEADERS;
        if (s->line != NULL) {
            line_send(s->line, data + at, part);
        } else if (part <= s->mtu &&
                   (s->lose_every == 0 || s->packets % s->lose_every != 0)) {
            s->largest = MAX(s->largest, part);
            (void)send(s->wire, data + at, part, MSG_NOSIGNAL);
        }
    }
}

void on_wire(void *arg)
{
    struct side *s = arg;
    uint8_t packet[2048];
    ssize_t size;

    while ((size = recv(s->wire, packet, sizeof packet, 0)) > 0) {
        if (s->quic != NULL) {
            quic_receive(s->quic, packet, (size_t)size);
        }
    }
    if (s->quic != NULL) {
        quic_flush(s->quic);
    }
}

static void on_change(void *arg)
{
    (void)arg;
}

struct quic_facts facts_of(const struct side *s)
{
    struct quic_facts facts;

    quic_get_facts(s->quic, &facts);
    return facts;
}

void start_side(struct side *s, uint8_t secret, uint64_t key_packets)
{
    bool is_server = s == &server;
    struct quic_config c = {.is_server = is_server,
                            .own_id = {is_server},
                            .other_id = {!is_server},
                            .key_packets = key_packets,
                            .keep_alive_ms = PATH_KEEP_ALIVE_MS,
                            .send = send_packets,
                            .on_change = on_change,
                            .arg = s};

    memset(&c.secrets, secret, sizeof c.secrets);
    for (int level = 0; level < PROBE_LEVELS; level++) {
        c.secrets.sending[level][0] = (uint8_t)(2 * level + is_server);
        c.secrets.receiving[level][0] = (uint8_t)(2 * level + !is_server);
    }
    assert_int_equal(quic_new(streamlab_loop, &c, &s->quic), 0);
    quic_flush(s->quic);
}

void connect_both(uint64_t key_packets)
{
    start_side(&server, 7, key_packets);
    start_side(&client, 7, key_packets);
    RUN_UNTIL(facts_of(&client).state == QUIC_OPEN &&
              facts_of(&server).state == QUIC_OPEN);
}

void start_on_lines(const struct link_model *model, unsigned seed)
{
    static struct line up, down;

    memset(&up, 0, offsetof(struct line, packets));
    memset(&down, 0, offsetof(struct line, packets));
    up.model = down.model = model;
    up.seed = seed;
    down.seed = seed + 2;
    client.line = &up;
    server.line = &down;
    random_seed = seed;
    clock_freeze(START_US, 0);
    start_side(&server, 7, QUIC_KEY_PACKETS);
    start_side(&client, 7, QUIC_KEY_PACKETS);
    /* The timers run in real time; line_step() takes their place. */
    readable_set(server.quic->timer, false);
    readable_set(client.quic->timer, false);
}

void open_stream(const struct side *from, const struct side *to, int ends[2])
{
    ends[0] = quic_open_stream(from->quic);
    assert_true(ends[0] >= 0);
    RUN_UNTIL((ends[1] = quic_accept_stream(to->quic)) >= 0);
}

void close_stream(const int ends[2])
{
    close(ends[0]);
    close(ends[1]);
    RUN_UNTIL(facts_of(&client).streams + facts_of(&server).streams == 0);
}

int set_up(void **state)
{
    struct side *sides[] = {&client, &server};
    int wire[2];

    (void)state;
    streamlab_begin();
    assert_int_equal(
        socketpair(AF_UNIX, SOCK_SEQPACKET | SOCK_NONBLOCK, 0, wire), 0);
    for (size_t i = 0; i < 2; i++) {
        *sides[i] = (struct side){.wire = wire[i], .mtu = 1472};
        assert_int_equal(readable_new(streamlab_loop, wire[i], on_wire,
                                      sides[i], &sides[i]->readable),
                         0);
    }
    return 0;
}

int tear_down(void **state)
{
    (void)state;
    quic_free(client.quic);
    quic_free(server.quic);
    readable_free(client.readable);
    readable_free(server.readable);
    close(client.wire);
    close(server.wire);
    clock_thaw();
    streamlab_end();
    return 0;
}
