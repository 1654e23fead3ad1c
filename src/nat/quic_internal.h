/* SPDX-License-Identifier: MIT */
/* quic_internal: what quic.c, quic_crypto.c and quic_stream.c share. ngtcp2's
 * callbacks get the struct quic as their user data.
 */
#ifndef P2P_NAT_QUIC_INTERNAL_H
#define P2P_NAT_QUIC_INTERNAL_H

#include <ngtcp2/ngtcp2.h>

#include "nat/quic.h"
#include "util/state.h"

struct quic_stream;

enum {
    QUIC_ID_SIZE = PROBE_ID_SIZE + 1, /* the id and a serial number */
    QUIC_PACKET_MAX = 1472,           /* fills Ethernet's MTU over IPv4 */
};

struct quic {
    struct quic_config config;
    struct loop *loop;
    struct state state;
    ngtcp2_conn *conn;
    ngtcp2_path_storage path;
    /* The loop's timers count milliseconds, which is too coarse for pacing. */
    int timer_fd;
    struct readable *timer;
    ngtcp2_tstamp timer_due; /* UINT64_MAX: not running */
    ngtcp2_tstamp heard;     /* when the last packet came */
    ngtcp2_tstamp unacked;   /* since when data waits; UINT64_MAX: none does */
    bool is_stalled;
    bool has_outlived_silence; /* one as long as the keep-alive */
    uint64_t packets_since_trim;
    ngtcp2_tstamp small_until; /* packets have the size that every path takes */
    size_t burst;              /* bytes for one system call */
    ngtcp2_tstamp period_start; /* of the current sample of the send rate */
    uint64_t period_bytes;
    ngtcp2_tstamp last_flush;
    uint64_t hystart_ssthresh; /* where HyStart ended slow start; or 0 */
    ngtcp2_tstamp next_drop;   /* see must_drop_packet() */

    /* quic_crypto.c */
    uint8_t message[1 + UINT8_MAX]; /* of the handshake, as far as it came */
    size_t message_size;
    ngtcp2_encryption_level level; /* of that message */
    bool is_confirmed;
    uint8_t id_serial;
    uint64_t key_use; /* packets */
    unsigned key_generations;

    /* quic_stream.c */
    struct quic_stream *streams[2 * PATH_STREAMS_MAX];
    unsigned stream_count, own_stream_count;
    unsigned turn; /* the stream that sends next */
    void (*on_socket_ready)(struct quic *q);
};

void quic_crypto_set_callbacks(ngtcp2_callbacks *c);

/* Update the keys if they are due and QUIC allows it. */
void quic_crypto_renew(struct quic *q, ngtcp2_tstamp now);

void quic_stream_set_callbacks(ngtcp2_callbacks *c);
int quic_stream_open(struct quic *q);

/* Pass data between the sockets and the queues; free the finished streams. */
void quic_streams_pump(struct quic *q);

/* One packet into `room` bytes, with data of the next stream that has
 * some. The result is ngtcp2's. */
ngtcp2_ssize quic_streams_write(struct quic *q, uint8_t *out, size_t room,
                                ngtcp2_tstamp now);

/* The longest time for which a stream's sent data has made no progress. */
ngtcp2_duration quic_streams_wait(const struct quic *q, ngtcp2_tstamp now);

/* Wait for the sockets that had nothing more to read. */
void quic_streams_watch(struct quic *q);

/* ngtcp2 is done with all streams; they only deliver what has come. */
void quic_streams_close(struct quic *q);
void quic_streams_free(struct quic *q);

#endif /* P2P_NAT_QUIC_INTERNAL_H */
