/* SPDX-License-Identifier: MIT */
/* quic_internal: what the files quic*.c share. ngtcp2's
 * callbacks get the struct quic as their user data.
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
    /* After a restart the other side may open a full set of streams, while its
     * ended ones still deliver their data. */
    QUIC_OTHER_STREAMS_MAX = 2 * PATH_STREAMS_MAX,
    QUIC_STREAMS_MAX = PATH_STREAMS_MAX + QUIC_OTHER_STREAMS_MAX,
    QUIC_LIST_BYTES = QUIC_STREAMS_MAX * QUIC_LIST_ENTRY,
};

struct quic_stream_list {
    size_t size;
    uint8_t bytes[QUIC_LIST_BYTES];
};

struct quic_restart {
    bool has_begun, is_sent, is_acked, has_other;
    int64_t id; /* of the stream for `own` */
    size_t sent;
    struct quic_stream_list own, other;
};

struct quic_controller {
    struct loss_detector detector;
    uint64_t window;     /* CUBIC: at the last sample; BBR: the largest */
    int64_t distrust_ms; /* until then the detector is ignored */
    int64_t bbr_until_ms, fed_ms;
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
    ngtcp2_tstamp heard;     /* when the last packet came */
    ngtcp2_tstamp unacked;   /* since when data waits; UINT64_MAX: none does */
    ngtcp2_tstamp stall_change; /* when `is_stalled` last changed */
    ngtcp2_duration round_trip; /* smoothed; kept over a restart; 0: unknown */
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

    /* quic_restart.c */
    struct quic_controller controller;
    struct quic_restart restart;
    unsigned restarts;

    /* quic_crypto.c */
    struct traffic_secrets next_secrets; /* for a restart */
    uint8_t message[1 + UINT8_MAX]; /* of the handshake, as far as it came */
    size_t message_size;
    ngtcp2_encryption_level level; /* of that message */
    bool is_confirmed;
    uint8_t id_serial;
    uint64_t key_use; /* packets */
    unsigned key_generations;

    /* quic_stream.c */
    struct quic_stream *streams[QUIC_STREAMS_MAX];
    unsigned stream_count, own_stream_count;
    /* A stream of the other side with a lower id is in `streams`, or ended. */
    int64_t next_other_id;
    unsigned turn; /* the stream that sends next */
    void (*on_socket_ready)(struct quic *q);
};

void quic_crypto_set_callbacks(ngtcp2_callbacks *c);

/* Update the keys if they are due and QUIC allows it. */
void quic_crypto_renew(struct quic *q, ngtcp2_tstamp now);

/* Derive `next_secrets`, so that a restart repeats no key. */
void quic_crypto_plan_restart(struct quic *q);

/* Choose the controller, by the state before each packet that comes. */
void quic_restart_observe(struct quic *q, const ngtcp2_conn_info *info);
void quic_restart_begin_if_due(struct quic *q);

/* In place of quic_streams_write(), once it has begun. */
ngtcp2_ssize quic_restart_write(struct quic *q, uint8_t *out, size_t room,
                                ngtcp2_tstamp now);

/* Whether `conn` may be replaced; and what follows when it has been. */
bool quic_restart_is_ready(const struct quic *q);
void quic_restart_finish(struct quic *q, ngtcp2_conn *old);

void quic_streams_list(const struct quic *q, struct quic_stream_list *out);
void quic_streams_carry_over(struct quic *q,
                             const struct quic_stream_list *other);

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
