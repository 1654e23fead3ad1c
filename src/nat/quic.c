/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "nat/quic_internal.h"

#include <errno.h>
#include <malloc.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>
#include <sys/timerfd.h>

#include "nat/udp.h"
#include "net/readable.h"
#include "util/clock.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/log.h"
#include "util/mem.h"

enum {
    LONG_HEADER = 0x80,
    LONG_ID_AT = 6, /* behind the first byte, the version and the id's length */
    FIRST_ID_SIZE = PROBE_ID_SIZE + PROBE_COOKIE_SIZE,
    STREAM_WINDOW = 1 << 20, /* ngtcp2 raises it for a fast stream */
    INITIAL_RTT_MS = 100,
    HANDSHAKE_MS = 10000,
    DRAIN_MS = 3000,
    /* ngtcp2 does not repeat every lost packet, for example no probe of the
     * packet size. A ping settles those before they look like a stall. */
    UNACKED_KEEP_ALIVE_MS = 1000,
    BLACK_HOLE_MS = 1000,
    BLACK_HOLE_TIMEOUTS = 3,
    BURST_MIN = 2 * NGTCP2_MAX_UDP_PAYLOAD_SIZE,
    BURST_MAX = UDP_BATCH_BYTES - QUIC_PACKET_MAX,
    RATE_PERIOD_MS = 32,
    CUBIC_FIXED_VERSION = 0x010d00, /* see must_drop_packet() */
    DROP_PAUSE_TIMEOUTS = 2,
    FLUSH_ROUNDS = 4, /* then the other paths have their turn */
    TRIM_AFTER_PACKETS = 256,
    TRIM_AFTER_SILENCE_MS = 1000,
};

#define NEVER UINT64_MAX
#define MS NGTCP2_MILLISECONDS

static const struct state_rule rules[] = {
    [QUIC_HANDSHAKE] = {"handshake", STATE_BIT(QUIC_OPEN) |
                                         STATE_BIT(QUIC_CLOSED) |
                                         STATE_BIT(QUIC_SILENT)},
    [QUIC_OPEN] = {"open", STATE_BIT(QUIC_DRAINING) | STATE_BIT(QUIC_CLOSED) |
                               STATE_BIT(QUIC_SILENT)},
    [QUIC_DRAINING] = {"draining", STATE_BIT(QUIC_CLOSED)},
    [QUIC_CLOSED] = {"closed", 0},
    [QUIC_SILENT] = {"silent", 0},
};

/* What fits through a VPN, PPPoE, Ethernet, and any IPv6 link. ngtcp2 skips the
 * sizes that an earlier result settles. */
static const uint16_t packet_sizes[] = {1352, 1412, 1444, QUIC_PACKET_MAX,
                                        1232};

const uint8_t *quic_packet_id(const uint8_t *data, size_t size)
{
    if (size < LONG_ID_AT + PROBE_ID_SIZE) {
        return NULL;
    }
    return data + ((data[0] & LONG_HEADER) != 0 ? LONG_ID_AT : 1);
}

const uint8_t *quic_packet_cookie(const uint8_t *data, size_t size)
{
    ngtcp2_pkt_hd header;

    if (ngtcp2_accept(&header, data, size) != 0 ||
        header.dcid.datalen != FIRST_ID_SIZE) {
        return NULL;
    }
    return data + LONG_ID_AT + PROBE_ID_SIZE;
}

static ngtcp2_tstamp now_ns(void)
{
    return (ngtcp2_tstamp)clock_now_us() * NGTCP2_MICROSECONDS;
}

static bool is_alive(const struct quic *q)
{
    return q->state.now == QUIC_HANDSHAKE || q->state.now == QUIC_OPEN;
}

static void enter(struct quic *q, enum quic_state next)
{
    state_move(&q->state, (int)next);
    if (next == QUIC_DRAINING) {
        quic_streams_close(q);
    } else if (next != QUIC_OPEN) {
        quic_streams_free(q);
    }
    q->config.on_change(q->config.arg);
}

/* `error` is one of ngtcp2's, or 0. */
static void send_close(struct quic *q, int error)
{
    uint8_t packet[QUIC_PACKET_MAX];
    ngtcp2_ccerr reason;
    ngtcp2_ssize size;

    ngtcp2_ccerr_default(&reason);
    if (error != 0) {
        ngtcp2_ccerr_set_liberr(&reason, error, NULL, 0);
    }
    size = ngtcp2_conn_write_connection_close(q->conn, NULL, NULL, packet,
                                              sizeof packet, &reason, now_ns());
    if (size > 0) {
        q->config.send(q->config.arg, packet, (size_t)size, (size_t)size);
    }
}

static void fail(struct quic *q, int error)
{
    log_trace("meet", "a path ends: %s", ngtcp2_strerror(error));
    switch (error) {
    case NGTCP2_ERR_IDLE_CLOSE:
    case NGTCP2_ERR_HANDSHAKE_TIMEOUT:
        enter(q, QUIC_SILENT);
        break;
    case NGTCP2_ERR_DRAINING:
        enter(q, q->state.now == QUIC_OPEN ? QUIC_DRAINING : QUIC_CLOSED);
        break;
    case NGTCP2_ERR_DROP_CONN:
    case NGTCP2_ERR_RETRY:
        enter(q, QUIC_CLOSED);
        break;
    default:
        send_close(q, error);
        enter(q, QUIC_CLOSED);
    }
}

static uint64_t bytes_in_flight(const struct quic *q)
{
    ngtcp2_conn_info info;

    ngtcp2_conn_get_conn_info(q->conn, &info);
    return info.bytes_in_flight;
}

/* From 1.15 on, ngtcp2 closes a connection that gets too many duplicate frames.
 * Reordering causes them: 5 % on 400 Mbit/s gives about a tenth of this. */
enum { DUPLICATES_PER_SECOND = 100000 };

static void make_settings(const struct quic *q, ngtcp2_settings *s)
{
    ngtcp2_settings_default(s);
    s->initial_ts = q->heard;
    s->initial_rtt = q->round_trip > 0 ? q->round_trip : INITIAL_RTT_MS * MS;
    s->handshake_timeout =
        (q->state.now == QUIC_OPEN ? PATH_IDLE_MS : HANDSHAKE_MS) * MS;
    s->cc_algo =
        q->controller.wants_bbr ? NGTCP2_CC_ALGO_BBR : NGTCP2_CC_ALGO_CUBIC;
#ifdef NGTCP2_SETTINGS_V3
    s->glitch_ratelim_burst = DUPLICATES_PER_SECOND;
    s->glitch_ratelim_rate = DUPLICATES_PER_SECOND;
#endif
    s->max_stream_window = QUIC_STREAM_WINDOW_MAX;
    s->max_tx_udp_payload_size = QUIC_PACKET_MAX;
    s->pmtud_probes = packet_sizes;
    s->pmtud_probeslen = sizeof packet_sizes / sizeof *packet_sizes;
}

static void make_parameters(ngtcp2_transport_params *p)
{
    ngtcp2_transport_params_default(p);
    p->initial_max_streams_bidi = PATH_STREAMS_MAX;
    p->initial_max_stream_data_bidi_local = STREAM_WINDOW;
    p->initial_max_stream_data_bidi_remote = STREAM_WINDOW;
    p->initial_max_streams_uni = 1;
    p->initial_max_stream_data_uni = QUIC_LIST_BYTES;
    p->initial_max_data = QUIC_CONNECTION_WINDOW;
    p->max_idle_timeout = PATH_IDLE_MS * MS;
    p->disable_active_migration = 1;
}

static int make_connection(struct quic *q)
{
    const struct quic_config *c = &q->config;
    struct sockaddr_in nowhere = {.sin_family = AF_INET};
    ngtcp2_cid own = {.datalen = QUIC_ID_SIZE}, other = own;
    ngtcp2_cid first = {.datalen = FIRST_ID_SIZE};
    ngtcp2_callbacks callbacks = {0};
    ngtcp2_transport_params parameters;
    ngtcp2_settings settings;

    memcpy(own.data, c->own_id, PROBE_ID_SIZE);
    memcpy(other.data, c->other_id, PROBE_ID_SIZE);
    memcpy(first.data, c->is_server ? c->own_id : c->other_id, PROBE_ID_SIZE);
    memcpy(first.data + PROBE_ID_SIZE, c->cookie, PROBE_COOKIE_SIZE);
    quic_crypto_set_callbacks(&callbacks);
    quic_stream_set_callbacks(&callbacks);
    make_settings(q, &settings);
    make_parameters(&parameters);
    ngtcp2_path_storage_init(&q->path, (struct sockaddr *)&nowhere,
                             sizeof nowhere, (struct sockaddr *)&nowhere,
                             sizeof nowhere, NULL);
    if (!c->is_server) {
        return ngtcp2_conn_client_new(&q->conn, &first, &own, &q->path.path,
                                      NGTCP2_PROTO_VER_V1, &callbacks,
                                      &settings, &parameters, NULL, q);
    }
    parameters.original_dcid = first;
    parameters.original_dcid_present = 1;
    return ngtcp2_conn_server_new(&q->conn, &other, &own, &q->path.path,
                                  NGTCP2_PROTO_VER_V1, &callbacks, &settings,
                                  &parameters, NULL, q);
}

/* The server passes the client's first packet. False: nothing has changed. */
static bool restart(struct quic *q, const uint8_t *packet, size_t size)
{
    ngtcp2_conn *old = q->conn;

    q->config.secrets = q->next_secrets;
    q->level = NGTCP2_ENCRYPTION_LEVEL_INITIAL;
    q->message_size = 0;
    if (make_connection(q) != 0) {
        q->conn = NULL;
    }
    if (q->conn != NULL &&
        (packet == NULL || (ngtcp2_conn_read_pkt(q->conn, &q->path.path, NULL,
                                                 packet, size, q->heard) == 0 &&
                            q->level == NGTCP2_ENCRYPTION_LEVEL_HANDSHAKE))) {
        quic_restart_finish(q, old);
        return true;
    }
    ngtcp2_conn_del(q->conn);
    q->conn = old;
    q->level = NGTCP2_ENCRYPTION_LEVEL_1RTT;
    return false;
}

/* Until its first sample, ngtcp2 reports the initial guess as the round trip.
 * Whoever keeps a minimum would then take a longer path for a full queue. */
static bool has_round_trip(const ngtcp2_conn_info *info)
{
    return info->min_rtt != UINT64_MAX;
}

void quic_receive(struct quic *q, const uint8_t *data, size_t size)
{
    ngtcp2_tstamp now = now_ns();
    ngtcp2_conn_info before, after;
    int rv;

    if (!is_alive(q)) {
        return;
    }
    if (now - q->heard >= q->config.keep_alive_ms * MS) {
        q->has_outlived_silence = true;
    }
    q->heard = now;
    q->packets_since_trim++;
    if (q->config.is_server && quic_restart_is_ready(q) &&
        quic_packet_cookie(data, size) != NULL) {
        (void)restart(q, data, size);
        return;
    }
    ngtcp2_conn_get_conn_info(q->conn, &before);
    if (has_round_trip(&before)) {
        quic_restart_observe(q, &before);
    }
    rv = ngtcp2_conn_read_pkt(q->conn, &q->path.path, NULL, data, size,
                              q->heard);
    if (rv != 0) {
        fail(q, rv);
        return;
    }
    ngtcp2_conn_get_conn_info(q->conn, &after);
    if (has_round_trip(&after)) {
        q->round_trip = after.smoothed_rtt;
    }
    if (before.ssthresh == UINT64_MAX && after.ssthresh == after.cwnd &&
        after.cwnd >= before.cwnd) {
        q->hystart_ssthresh = after.ssthresh;
    }
    if (after.bytes_in_flight < before.bytes_in_flight) {
        q->unacked = NEVER;
    }
    if (q->state.now == QUIC_HANDSHAKE &&
        ngtcp2_conn_get_handshake_completed(q->conn)) {
        enter(q, QUIC_OPEN);
    }
}

/* Packets of one size, for one system call. The last may be shorter. */
struct quic_batch {
    size_t size, segment, count;
    uint8_t bytes[UDP_BATCH_BYTES];
};

static void send_batch(struct quic *q, struct quic_batch *b)
{
    if (b->size > 0) {
        q->config.send(q->config.arg, b->bytes, b->size, b->segment);
    }
    b->size = 0;
    b->count = 0;
}

/* A packet of `size` bytes has been written behind the batch. */
static void add_to_batch(struct quic *q, struct quic_batch *b, size_t size)
{
    if (b->count > 0 && size > b->segment) {
        const uint8_t *packet = b->bytes + b->size;

        send_batch(q, b);
        memmove(b->bytes, packet, size);
    }
    if (b->count++ == 0) {
        b->segment = size;
    }
    b->size += size;
    if (size < b->segment || b->count == UDP_BATCH_PACKETS ||
        b->size >= q->burst) {
        send_batch(q, b);
    }
}

/* ngtcp2 never lowers the size that it has found, but a path's MTU may shrink.
 * Pings still pass then, so only the streams show it. */
static size_t choose_packet_room(struct quic *q, ngtcp2_tstamp now)
{
    ngtcp2_duration wait = quic_streams_wait(q, now);

    if (wait >= BLACK_HOLE_MS * MS &&
        wait >= BLACK_HOLE_TIMEOUTS * ngtcp2_conn_get_pto(q->conn)) {
        q->small_until = now + QUIC_SMALL_PACKETS_MS * MS;
    }
    return now < q->small_until ? NGTCP2_MAX_UDP_PAYLOAD_SIZE : QUIC_PACKET_MAX;
}

/* A burst is a millisecond of data at the recent rate, as in Linux's TCP.
 * ngtcp2's own quantum for CUBIC is up to 64 KiB at any rate. That overflows a
 * short queue, and a traffic shaper may treat the batch as one huge packet. */
static void update_burst(struct quic *q, ngtcp2_tstamp now)
{
    uint64_t elapsed_ms = (now - q->period_start) / MS;

    if (elapsed_ms >= RATE_PERIOD_MS) {
        uint64_t size = q->period_bytes / elapsed_ms;

        size = MAX(size + size / 4, BURST_MIN); /* room for the rate to grow */
        q->burst = (size_t)MIN(size, BURST_MAX);
        q->period_start = now;
        q->period_bytes = 0;
    }
}

/* A busy computer wakes us late. We then send what the pacing rate (RFC 9002,
 * 7.7) would have allowed meanwhile, in several bursts. */
static uint64_t send_allowance(const struct quic *q, ngtcp2_tstamp now)
{
    ngtcp2_conn_info info;
    ngtcp2_duration rtt;
    uint64_t size;

    ngtcp2_conn_get_conn_info(q->conn, &info);
    rtt = MAX(info.smoothed_rtt, MS);
    size = info.cwnd * MIN(now - q->last_flush, rtt) / rtt;
    return MAX(size + size / 4, q->burst);
}

/* If HyStart ends slow start, ngtcp2 before 1.13 adds only one packet per round
 * trip until the first loss, and may need minutes to fill the link. So when the
 * window is the limit, we lose one packet, which starts the cubic growth. */
static bool must_drop_packet(struct quic *q, ngtcp2_tstamp now)
{
    ngtcp2_conn_info info;

    ngtcp2_conn_get_conn_info(q->conn, &info);
    if (q->controller.uses_bbr || info.ssthresh != q->hystart_ssthresh ||
        info.bytes_in_flight < info.cwnd || now < q->next_drop ||
        ngtcp2_version(CUBIC_FIXED_VERSION) != NULL) {
        return false;
    }
    q->next_drop = now + DROP_PAUSE_TIMEOUTS * ngtcp2_conn_get_pto(q->conn);
    return true;
}

/* As much as may leave at once. ngtcp2's timer paces the rest. */
static void send_packets(struct quic *q, ngtcp2_tstamp now)
{
    uint64_t allowance = send_allowance(q, now);
    size_t room = choose_packet_room(q, now);
    /* On the stack a hardened build would clear it for each call. */
    static struct quic_batch batch;
    ngtcp2_ssize size = 0;

    update_burst(q, now);
    q->last_flush = now;
    for (size_t sent = 0; sent < allowance; sent += (size_t)size) {
        quic_crypto_renew(q, now);
        size = (q->restart.has_begun ? quic_restart_write : quic_streams_write)(
            q, batch.bytes + batch.size, room, now);
        if (size <= 0) {
            break;
        }
        q->key_use++;
        q->period_bytes += (size_t)size;
        q->packets_since_trim++;
        if (!must_drop_packet(q, now)) {
            add_to_batch(q, &batch, (size_t)size);
        }
    }
    send_batch(q, &batch);
    if (size < 0) {
        fail(q, (int)size);
    } else {
        ngtcp2_conn_update_pkt_tx_time(q->conn, now);
    }
}

static void watch_acks(struct quic *q, ngtcp2_tstamp now)
{
    ngtcp2_duration keep_alive_ms = UNACKED_KEEP_ALIVE_MS;
    bool is_stalled;

    if (bytes_in_flight(q) == 0) {
        q->unacked = NEVER;
        keep_alive_ms = q->config.keep_alive_ms;
    } else if (q->unacked == NEVER) {
        q->unacked = now;
    }
    ngtcp2_conn_set_keep_alive_timeout(q->conn, keep_alive_ms * MS);
    is_stalled = q->unacked != NEVER && now - q->unacked >= PATH_STALL_MS * MS;
    if (is_stalled != q->is_stalled) {
        q->is_stalled = is_stalled;
        q->stall_change = now;
        q->config.on_change(q->config.arg);
    }
}

static ngtcp2_tstamp trim_deadline(const struct quic *q)
{
    if (q->packets_since_trim < TRIM_AFTER_PACKETS) {
        return NEVER;
    }
    return q->heard + TRIM_AFTER_SILENCE_MS * MS;
}

static ngtcp2_tstamp next_deadline(const struct quic *q)
{
    ngtcp2_tstamp due;

    if (!is_alive(q)) {
        return q->state.now == QUIC_DRAINING ? q->heard + DRAIN_MS * MS : NEVER;
    }
    due = ngtcp2_conn_get_expiry(q->conn);
    due = MIN(due, trim_deadline(q));
    if (q->unacked != NEVER && !q->is_stalled) {
        due = MIN(due, q->unacked + PATH_STALL_MS * MS);
    }
    return MIN(due, q->heard + PATH_IDLE_MS * MS);
}

/* A timer that is due too early is left alone, to save system calls. Setting it
 * also takes back an expiry, so it is never read. */
static void set_timer(struct quic *q, ngtcp2_tstamp now)
{
    ngtcp2_tstamp due = next_deadline(q);
    struct itimerspec value = {0};

    if (q->timer_due > now && q->timer_due <= due) {
        return;
    }
    if (due != NEVER) {
        ngtcp2_duration wait = due > now ? due - now : 1;

        value.it_value.tv_sec = (time_t)(wait / NGTCP2_SECONDS);
        value.it_value.tv_nsec = (long)(wait % NGTCP2_SECONDS);
    }
    q->timer_due = due;
    (void)timerfd_settime(q->timer_fd, 0, &value, NULL);
}

static void handle_deadlines(struct quic *q, ngtcp2_tstamp now)
{
    int rv = 0;

    if (now - q->heard >= PATH_IDLE_MS * MS) {
        rv = NGTCP2_ERR_IDLE_CLOSE;
    } else if (ngtcp2_conn_get_expiry(q->conn) <= now) {
        rv = ngtcp2_conn_handle_expiry(q->conn, now);
    }
    if (rv != 0) {
        fail(q, rv);
    }
}

static void flush_once(struct quic *q, ngtcp2_tstamp now)
{
    if (is_alive(q)) {
        handle_deadlines(q, now);
    }
    quic_streams_pump(q); /* which opens the streams that a restart must list */
    if (q->state.now == QUIC_OPEN) {
        quic_restart_begin_if_due(q);
        if (!q->config.is_server && quic_restart_is_ready(q) &&
            !restart(q, NULL, 0)) {
            fail(q, NGTCP2_ERR_NOMEM);
        }
    }
    if (is_alive(q)) {
        send_packets(q, now);
    }
    if (is_alive(q)) {
        watch_acks(q, now);
    } else if (q->state.now == QUIC_DRAINING &&
               (q->stream_count == 0 || now >= next_deadline(q))) {
        enter(q, QUIC_CLOSED);
    }
}

/* The pause after a send is often over when the system call returns. Another
 * round then costs less than the timer. */
void quic_flush(struct quic *q)
{
    ngtcp2_tstamp now = now_ns();
    unsigned rounds = 0;

    do {
        flush_once(q, now);
        now = now_ns();
    } while (++rounds < FLUSH_ROUNDS && next_deadline(q) <= now);
    quic_streams_watch(q);
    set_timer(q, now);
}

/* The C library keeps the queues' memory after a transfer unless it is told. */
static void trim_memory(struct quic *q)
{
    q->packets_since_trim = 0;
#ifdef __GLIBC__
    (void)malloc_trim(0);
#endif
}

static void on_timer(void *arg)
{
    struct quic *q = arg;

    if (now_ns() >= trim_deadline(q)) {
        trim_memory(q);
    }
    q->timer_due = 0;
    quic_flush(q);
}

int quic_new(struct loop *l, const struct quic_config *config,
             struct quic **out)
{
    struct quic *q = mem_calloc(1, sizeof *q);
    int rv;

    q->config = *config;
    quic_crypto_plan_restart(q);
    q->loop = l;
    q->on_socket_ready = quic_flush;
    q->next_other_id = !config->is_server;
    q->heard = now_ns();
    q->unacked = NEVER;
    q->timer_due = NEVER;
    q->burst = BURST_MIN;
    q->level = NGTCP2_ENCRYPTION_LEVEL_INITIAL;
    state_init(&q->state, rules, "quic", QUIC_HANDSHAKE);
    q->timer_fd = timerfd_create(CLOCK_MONOTONIC, TFD_NONBLOCK | TFD_CLOEXEC);
    if (q->timer_fd < 0) {
        rv = err_from_errno(errno);
    } else {
        rv = readable_new(l, q->timer_fd, on_timer, q, &q->timer);
    }
    if (rv == 0 && make_connection(q) != 0) {
        q->conn = NULL;
        rv = P2P_EINTERNAL;
    }
    if (rv < 0) {
        quic_free(q);
        return rv;
    }
    *out = q;
    return 0;
}

void quic_free(struct quic *q)
{
    if (q == NULL) {
        return;
    }
    if (q->conn != NULL && is_alive(q)) {
        send_close(q, 0);
    }
    ngtcp2_conn_del(q->conn);
    quic_streams_free(q);
    readable_free(q->timer);
    fd_close(q->timer_fd);
    if (trim_deadline(q) != NEVER) {
        trim_memory(q);
    }
    mem_wipe(q, sizeof *q);
    free(q);
}

int quic_open_stream(struct quic *q)
{
    int fd = q->state.now == QUIC_OPEN ? quic_stream_open(q) : P2P_ECLOSED;

    quic_flush(q);
    return fd;
}

void quic_get_facts(const struct quic *q, struct quic_facts *out)
{
    ngtcp2_tstamp now = now_ns();

    *out = (struct quic_facts){
        .state = (enum quic_state)q->state.now,
        .is_stalled = q->is_stalled,
        .is_forgotten =
            q->is_stalled && !q->has_outlived_silence &&
            q->unacked >= q->heard + q->config.keep_alive_ms / 2 * MS,
        .streams = q->stream_count,
        .restarts = q->restarts,
        .uses_bbr = q->controller.uses_bbr,
        .key_updates = q->key_generations > 0 ? q->key_generations - 1 : 0,
        .round_trip_us = (int64_t)(q->round_trip / NGTCP2_MICROSECONDS),
        .silence_ms = (int64_t)((now - q->heard) / MS),
        .unacked_ms = (int64_t)((now - MIN(q->unacked, now)) / MS)};
}
