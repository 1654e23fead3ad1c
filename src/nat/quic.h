/* SPDX-License-Identifier: MIT */
/* quic: one QUIC connection, implemented with ngtcp2. Each stream is exposed as
 * one end of a socket pair.
 *
 * The probes (probe.h) have already exchanged the keys, so there is no TLS
 * handshake. The connection has no address and no UDP socket: its owner sends
 * and receives the packets.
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
    /* Packets sent with one key: half of what RFC 9001 allows for AES-GCM. */
    QUIC_KEY_PACKETS = 1 << 22,
    /* Flow control windows: received bytes that may wait for a reader. */
    QUIC_STREAM_WINDOW_MAX = 4 << 20,
    QUIC_CONNECTION_WINDOW = 16 << 20,
    /* How long we send minimum-size packets after those of the discovered size
     * have stopped getting through (an MTU black hole, RFC 8899). */
    QUIC_SMALL_PACKETS_MS = 600000,
};

enum quic_state {
    QUIC_HANDSHAKE,
    QUIC_OPEN,
    QUIC_DRAINING, /* closed by the peer; received data is still delivered */
    QUIC_CLOSED,
    /* The handshake has timed out, or the peer has stopped sending. */
    QUIC_SILENT,
};

struct quic_config {
    bool is_server;
    struct traffic_secrets secrets;
    uint8_t own_id[PROBE_ID_SIZE], other_id[PROBE_ID_SIZE];
    /* The server's probe cookie, which the client's first packet echoes. */
    uint8_t cookie[PROBE_COOKIE_SIZE];
    uint64_t key_packets; /* packets sent before a key update */
    unsigned keep_alive_ms;
    /* Neither callback may call a function of this header. `send` gets
     * consecutive packets of `segment` bytes each; the last may be shorter. */
    void (*send)(void *arg, const uint8_t *data, size_t size, size_t segment);
    /* Called when the state or is_stalled changes, or the peer opens a
     * stream. */
    void (*on_change)(void *arg);
    void *arg;
};

struct quic_facts {
    enum quic_state state;
    bool is_stalled;
    /* The connection stalled after its first long idle period, as happens when
     * a NAT drops an idle mapping before the keep-alive is sent. */
    bool is_forgotten;
    unsigned streams;
    unsigned key_updates;
    unsigned restarts; /* see quic_restart.c */
    bool uses_bbr;
    int64_t round_trip_us; /* 0 until it has been measured */
    int64_t silence_ms, unacked_ms;
};

/* Returns a pointer to the destination id in a probe or QUIC packet, or NULL if
 * the packet is too short. */
const uint8_t *quic_packet_id(const uint8_t *data, size_t size);

/* Returns a pointer to the cookie that a client's first packet echoes, or NULL
 * for any other packet. */
const uint8_t *quic_packet_cookie(const uint8_t *data, size_t size);

/* Create a connection, which sends nothing before quic_flush(). Returns 0 or a
 * negative error code. */
int quic_new(struct loop *l, const struct quic_config *config,
             struct quic **out);
void quic_free(struct quic *q); /* notifies the peer; NULL is allowed */

/* Pass each packet of a batch to quic_receive(). Then call quic_flush() once,
 * which delivers the stream data and sends what is due. */
void quic_receive(struct quic *q, const uint8_t *data, size_t size);
void quic_flush(struct quic *q);

/* Open a stream, or accept one that the peer has opened. Both return a
 * descriptor that the caller must close, or a negative error code. */
int quic_open_stream(struct quic *q);
int quic_accept_stream(struct quic *q); /* P2P_EAGAIN if none is waiting */

void quic_get_facts(const struct quic *q, struct quic_facts *out);

/* See path_next_progress(). */
bool quic_next_progress(struct quic *q, struct stream_progress *out);

#endif /* P2P_NAT_QUIC_H */
