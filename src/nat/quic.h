/* SPDX-License-Identifier: MIT */
/* quic: one QUIC connection by ngtcp2, whose streams are socket pairs.
 *
 * The probes have agreed on the keys, so there is no TLS handshake. The
 * connection knows no address and no socket: its owner passes the packets on.
 *
 *   QUIC_HANDSHAKE --> QUIC_OPEN --> QUIC_DRAINING --> QUIC_CLOSED
 *          |               |
 *          +---------------+-----> QUIC_CLOSED or QUIC_SILENT
 */
#ifndef P2P_NAT_QUIC_H
#define P2P_NAT_QUIC_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "nat/probe.h"

struct loop;
struct quic;

enum {
    /* Half of what RFC 9001 allows for AES-GCM. */
    QUIC_KEY_PACKETS = 1 << 22,
    /* Bytes that may wait for a reader. */
    QUIC_STREAM_WINDOW_MAX = 4 << 20,
    QUIC_CONNECTION_WINDOW = 16 << 20,
    /* After packets of the size found have stopped arriving (RFC 8899). */
    QUIC_SMALL_PACKETS_MS = 600000,
};

enum quic_state {
    QUIC_HANDSHAKE,
    QUIC_OPEN,
    QUIC_DRAINING, /* closed; what has come is still passed to the readers */
    QUIC_CLOSED,
    QUIC_SILENT,
};

struct quic_config {
    bool is_server;
    struct traffic_secrets secrets;
    uint8_t own_id[PROBE_ID_SIZE], other_id[PROBE_ID_SIZE];
    uint8_t cookie[PROBE_COOKIE_SIZE]; /* the server's, as the client echoes */
    uint64_t key_packets;              /* sent before the keys are updated */
    unsigned keep_alive_ms;
    /* Neither may call a function of this header. `send` gets packets of
     * `segment` bytes; the last may be shorter. */
    void (*send)(void *arg, const uint8_t *data, size_t size, size_t segment);
    void (*on_change)(void *arg); /* of state or is_stalled, or a new stream */
    void *arg;
};

struct quic_facts {
    enum quic_state state;
    bool is_stalled;
    /* It stalled after its first long silence, as when a router forgets an idle
     * port sooner than the keep-alive comes. */
    bool is_forgotten;
    unsigned streams;
    unsigned key_updates;
    unsigned restarts; /* see quic_restart.c */
    bool uses_bbr;
    int64_t round_trip_us; /* 0 until it has been measured */
    int64_t silence_ms, unacked_ms;
};

/* Where a probe or a QUIC packet has its receiver's id; NULL if too short. */
const uint8_t *quic_packet_id(const uint8_t *data, size_t size);

/* The cookie that a client's first packet echoes; NULL for other packets. */
const uint8_t *quic_packet_cookie(const uint8_t *data, size_t size);

/* Nothing is sent before quic_flush(). 0 or a code. */
int quic_new(struct loop *l, const struct quic_config *config,
             struct quic **out);
void quic_free(struct quic *q); /* tells the other side; NULL is allowed */

/* Take packets, and then flush once. */
void quic_receive(struct quic *q, const uint8_t *data, size_t size);
void quic_flush(struct quic *q);

/* Both return a descriptor that is the caller's, or a code. */
int quic_open_stream(struct quic *q);
int quic_accept_stream(struct quic *q); /* P2P_EAGAIN if none waits */

void quic_get_facts(const struct quic *q, struct quic_facts *out);

/* As path_next_progress(). */
bool quic_next_progress(struct quic *q, struct stream_progress *out);

#endif /* P2P_NAT_QUIC_H */
