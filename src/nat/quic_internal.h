/* SPDX-License-Identifier: MIT */
/* quic_internal: the state and functions that the files quic*.c share. ngtcp2's
 * callbacks get the struct quic as their user data.
 *
 * A "restart" replaces the ngtcp2 connection and carries its streams over, in
 * order to change or reset the congestion controller. See quic_restart.c.
 */
#ifndef P2P_NAT_QUIC_INTERNAL_H
#define P2P_NAT_QUIC_INTERNAL_H

#include <ngtcp2/ngtcp2.h>

#include "nat/quic.h"
#include "net/loss/detector.h"
#include "util/state.h"

struct quic_stream;

enum {
    QUIC_ID_SIZE = PROBE_ID_SIZE + 1, /* the id and a serial number */
    QUIC_PACKET_MAX = 1472,           /* fills Ethernet's MTU over IPv4 */
    QUIC_LIST_ENTRY = 16, /* a stream's id and acknowledged bytes, big-endian */
    /* After a restart the peer may open a full set of streams while its ended
     * ones are still delivering their data. */
    QUIC_OTHER_STREAMS_MAX = 2 * PATH_STREAMS_MAX,
    QUIC_STREAMS_MAX = PATH_STREAMS_MAX + QUIC_OTHER_STREAMS_MAX,
    QUIC_LIST_BYTES = QUIC_STREAMS_MAX * QUIC_LIST_ENTRY,
};

/* One side's streams, as exchanged for a restart. */
struct quic_stream_list {
    size_t size;
    uint8_t bytes[QUIC_LIST_BYTES];
};

struct quic_restart {
    /* is_sent and is_acked refer to our list; has_other means that the peer's
     * list is complete. */
    bool has_begun, is_sent, is_acked, has_other;
    int64_t id; /* the unidirectional stream that carries `own` */
    size_t sent;
    struct quic_stream_list own, other;
};

/* The state for choosing between the congestion controllers CUBIC and BBR. */
struct quic_controller {
    struct loss_detector detector;
    uint64_t window;     /* cwnd: for CUBIC the last, for BBR the largest */
    int64_t distrust_ms; /* the detector is ignored until this time */
    /* When to return to CUBIC, and when BBR's window was last adequate. */
    int64_t bbr_until_ms, fed_ms;
    /* BBR's window has collapsed after a rise in latency. */
    bool is_starved;
    bool uses_bbr, wants_bbr; /* else CUBIC */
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
    ngtcp2_tstamp heard;     /* when the last packet arrived */
    /* Since when sent data has waited for an ACK; UINT64_MAX if none is
     * waiting. */
    ngtcp2_tstamp unacked;
    ngtcp2_tstamp stall_change; /* when `is_stalled` last changed */
    ngtcp2_duration round_trip; /* smoothed; kept over a restart; 0: unknown */
    bool is_stalled;
    /* A packet has arrived after a silence as long as the keep-alive
     * interval. */
    bool has_outlived_silence;
    uint64_t packets_since_trim;
    ngtcp2_tstamp small_until;  /* send minimum-size packets until then */
    size_t burst;               /* bytes to send in one system call */
    ngtcp2_tstamp period_start; /* of the current send rate sample */
    uint64_t period_bytes;
    ngtcp2_tstamp last_flush;
    uint64_t hystart_ssthresh; /* where HyStart ended slow start; or 0 */
    ngtcp2_tstamp next_drop;   /* see must_drop_packet() */

    /* quic_restart.c */
    struct quic_controller controller;
    struct quic_restart restart;
    unsigned restarts;

    /* quic_crypto.c */
    struct traffic_secrets next_secrets; /* for a restart */
    uint8_t message[1 + UINT8_MAX];      /* handshake message received so far */
    size_t message_size;
    ngtcp2_encryption_level level; /* encryption level of that message */
    bool is_confirmed;
    uint8_t id_serial;
    uint64_t key_use; /* packets sent with the current keys */
    unsigned key_generations;

    /* quic_stream.c */
    struct quic_stream *streams[QUIC_STREAMS_MAX];
    unsigned stream_count, own_stream_count;
    /* Every stream of the peer with a lower id is in `streams`, or has
     * ended. */
    int64_t next_other_id;
    unsigned turn; /* index of the stream that sends next */
    void (*on_socket_ready)(struct quic *q);
};

void quic_crypto_set_callbacks(ngtcp2_callbacks *c);

/* Start a key update if one is due and QUIC allows it. */
void quic_crypto_renew(struct quic *q, ngtcp2_tstamp now);

/* Derive `next_secrets`, so that a restart reuses no key. */
void quic_crypto_plan_restart(struct quic *q);

/* Decide which congestion controller is wanted. `info` is the connection's
 * state before a received packet is processed. */
void quic_restart_observe(struct quic *q, const ngtcp2_conn_info *info);
/* Begin a restart if the peer has begun one, the controller should change, or
 * BBR's window has collapsed. */
void quic_restart_begin_if_due(struct quic *q);

/* Replaces quic_streams_write() once a restart has begun: sends our stream list
 * instead of stream data. */
ngtcp2_ssize quic_restart_write(struct quic *q, uint8_t *out, size_t room,
                                ngtcp2_tstamp now);

/* Whether the stream lists have been exchanged, so that `conn` may be
 * replaced. */
bool quic_restart_is_ready(const struct quic *q);
/* After `conn` has been replaced: delete `old`, carry the streams over, and
 * reset the state that belonged to it. */
void quic_restart_finish(struct quic *q, ngtcp2_conn *old);

/* Append the id and acknowledged offset of each open stream to `out`. */
void quic_streams_list(const struct quic *q, struct quic_stream_list *out);
/* Prepare the streams for the new connection, given the peer's list. */
void quic_streams_carry_over(struct quic *q,
                             const struct quic_stream_list *other);

void quic_stream_set_callbacks(ngtcp2_callbacks *c);
/* Returns the user's descriptor for a new stream, or a negative error code. */
int quic_stream_open(struct quic *q);

/* Open pending streams in ngtcp2, write received data to the streams' sockets,
 * and free the finished streams. */
void quic_streams_pump(struct quic *q);

/* Write one packet of at most `room` bytes, with data from the next stream that
 * has any. Returns ngtcp2's result: the size, 0 or a negative error. */
ngtcp2_ssize quic_streams_write(struct quic *q, uint8_t *out, size_t room,
                                ngtcp2_tstamp now);

/* The longest time for which any stream's sent data has waited for an ACK. */
ngtcp2_duration quic_streams_wait(const struct quic *q, ngtcp2_tstamp now);

/* Make the loop watch the streams' sockets: the empty ones for reading, and the
 * full ones for writing. */
void quic_streams_watch(struct quic *q);

/* Mark all streams as closed. They still deliver the data already received. */
void quic_streams_close(struct quic *q);
void quic_streams_free(struct quic *q);

#endif /* P2P_NAT_QUIC_INTERNAL_H */
