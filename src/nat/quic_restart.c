/* SPDX-License-Identifier: MIT */
/* ngtcp2 cannot change the congestion controller of a connection. So both sides
 * replace the connection, and carry their streams over to the new one.
 *
 *   1. Either side begins: it sends no more stream data, and lists its streams
 *      on a unidirectional one. The other side answers with its own list.
 *   2. The client starts the new connection when it has the server's list, and
 *      its own is acknowledged. The server follows at its first authentic
 *      packet.
 *   3. Each stream is sent again from the offset in the list.
 */
#include "config.h"

#include "nat/quic_internal.h"

#include <string.h>
#include <sys/param.h>

#include "util/log.h"

enum { DISTRUST_MS = 2000, STARVED_MS = 400 };

/* BBR sizes its window by the shortest round trip of ten seconds. When the
 * latency rises, the window withers, and a new connection fills the link
 * sooner than the old one would recover. */
static bool is_starved(struct quic_controller *c, const ngtcp2_conn_info *info,
                       int64_t now_ms)
{
    c->window = MAX(c->window, info->cwnd);
    if (2 * info->latest_rtt / 3 < info->min_rtt ||
        3 * info->cwnd > 2 * c->window ||
        2 * info->bytes_in_flight < info->cwnd) {
        c->fed_ms = now_ms;
    }
    return now_ms - c->fed_ms > STARVED_MS;
}

void quic_restart_observe(struct quic *q, const ngtcp2_conn_info *info)
{
    const int64_t now_ms = (int64_t)(q->heard / NGTCP2_MILLISECONDS);
    struct quic_controller *c = &q->controller;

    c->is_starved = c->uses_bbr && is_starved(c, info, now_ms);
    if (!c->uses_bbr) {
        loss_detector_add(
            &c->detector,
            (struct loss_sample){
                .rtt_us = (uint32_t)(info->smoothed_rtt / NGTCP2_MICROSECONDS),
                .has_loss = info->cwnd < c->window,
                .is_window_full =
                    info->bytes_in_flight + QUIC_PACKET_MAX >= info->cwnd},
            now_ms);
        c->window = info->cwnd;
    }
    /* Packets that overtake others would starve BBR with a false minimum. One
     * that overtakes in one direction saves at most half of its round trip. */
    if (3 * info->latest_rtt < 2 * info->smoothed_rtt) {
        c->distrust_ms = now_ms + DISTRUST_MS;
    }
    if (now_ms >= c->distrust_ms &&
        loss_detector_is_random(&c->detector, now_ms)) {
        c->detector = (struct loss_detector){0};
        c->bbr_until_ms = now_ms + LOSS_BBR_MS;
    }
    c->wants_bbr = now_ms < c->bbr_until_ms;
}

void quic_restart_begin_if_due(struct quic *q)
{
    struct quic_restart *r = &q->restart;

    if (!r->has_begun &&
        (r->has_other || q->controller.is_starved ||
         q->controller.wants_bbr != q->controller.uses_bbr) &&
        ngtcp2_conn_get_handshake_completed(q->conn) &&
        (r->has_other ||
         ngtcp2_conn_get_max_data_left(q->conn) >= QUIC_LIST_BYTES) &&
        ngtcp2_conn_open_uni_stream(q->conn, &r->id, NULL) == 0) {
        log_trace("meet", "a path restarts, and we send with %s",
                  q->controller.wants_bbr ? "BBR" : "CUBIC");
        r->has_begun = true;
        ngtcp2_conn_extend_max_offset(q->conn, QUIC_LIST_BYTES); /* to answer */
        quic_streams_list(q, &r->own);
    }
}

ngtcp2_ssize quic_restart_write(struct quic *q, uint8_t *out, size_t room,
                                ngtcp2_tstamp now)
{
    struct quic_restart *r = &q->restart;
    ngtcp2_ssize size, taken = -1;

    if (r->is_sent) {
        return ngtcp2_conn_write_pkt(q->conn, NULL, NULL, out, room, now);
    }
    size = ngtcp2_conn_write_stream(
        q->conn, NULL, NULL, out, room, &taken, NGTCP2_WRITE_STREAM_FLAG_FIN,
        r->id, r->own.bytes + r->sent, r->own.size - r->sent, now);
    if (taken >= 0) {
        r->sent += (size_t)taken;
        r->is_sent = r->sent == r->own.size;
    }
    return size == NGTCP2_ERR_STREAM_DATA_BLOCKED
               ? ngtcp2_conn_write_pkt(q->conn, NULL, NULL, out, room, now)
               : size;
}

bool quic_restart_is_ready(const struct quic *q)
{
    const struct quic_restart *r = &q->restart;

    return r->has_begun && r->has_other && (q->config.is_server || r->is_acked);
}

void quic_restart_finish(struct quic *q, ngtcp2_conn *old)
{
    ngtcp2_conn_del(old);
    quic_streams_carry_over(q, &q->restart.other);
    memset(&q->restart, 0, sizeof q->restart);
    quic_crypto_plan_restart(q);
    q->controller.uses_bbr = q->controller.wants_bbr;
    q->controller.window = q->hystart_ssthresh = q->key_use = 0;
    q->is_confirmed = q->controller.is_starved = false;
    q->id_serial = 0;
    q->restarts++;
}
