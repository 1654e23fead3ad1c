/* SPDX-License-Identifier: MIT */
/* A QUIC stream and its socket pair. We read the socket only as fast as QUIC
 * sends, and give the other side credit only for what the socket has taken.
 *
 *   the user's end                 QUIC
 *   shutdown(SHUT_WR)              FIN
 *   close()                        FIN and STOP_SENDING
 *   reads the end of the file      FIN or RESET_STREAM has come
 *   writing fails with EPIPE       STOP_SENDING has come
 */
#include "config.h"

#include "nat/quic_internal.h"

#include <endian.h>
#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/uio.h>
#include <unistd.h>

#include "nat/chunkq.h"
#include "net/readable.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/mem.h"

enum {
    UNACKED_MAX = 2 * QUIC_STREAM_WINDOW_MAX, /* whatever the other allows */
    DELIVER_PARTS = 8,
    /* Read little ahead, so that urgent messages do not wait behind data. */
    READ_BURSTS = 3,
    NO_ID = -1,
    IDS_APART = 4, /* of the streams that one side opens */
};

struct quic_stream {
    struct quic *quic;
    int64_t id;
    bool is_own;
    bool is_attached; /* to the present connection; see quic_restart.c */
    bool is_closed;   /* ngtcp2 has forgotten it */
    int fd;
    int write_fd; /* a copy, since the loop watches a descriptor only once */
    int user_fd;  /* the other end, until it is handed over */
    struct readable *readable, *writable;

    struct chunkq out; /* until it is acknowledged */
    size_t out_sent;
    ngtcp2_tstamp out_since; /* the first of those bytes waits since then */
    bool is_announced;       /* the other side was told of the stream */
    bool may_read;           /* the socket is not known to be empty */
    bool has_read_end;       /* of the socket */
    bool is_out_done;        /* nothing more will be sent */
    bool is_blocked;         /* by flow control, in this flush */
    uint64_t out_acked;      /* bytes before `out` */
    struct stream_progress progress; /* as last reported */

    struct chunkq in;
    uint64_t in_total;  /* bytes that have come */
    uint64_t in_repeat; /* of those, how many come again after a restart */
    bool is_socket_full;
    bool has_in_end; /* by FIN or by RESET_STREAM */
    bool has_fin;
    bool is_in_done; /* nothing more will be delivered */
};

static void on_readable(void *arg)
{
    struct quic_stream *s = arg;

    s->may_read = true;
    s->quic->on_socket_ready(s->quic);
}

static void on_writable(void *arg)
{
    struct quic_stream *s = arg;

    s->is_socket_full = false;
    s->quic->on_socket_ready(s->quic);
}

static void stream_free(struct quic_stream *s)
{
    uint8_t unread[4096];

    /* Closing with unread data would show as an error at the user's end. */
    if (shutdown(s->fd, SHUT_RD) == 0) {
        while (read(s->fd, unread, sizeof unread) > 0) {
        }
    }
    readable_free(s->readable);
    readable_free(s->writable);
    fd_close(s->fd);
    fd_close(s->write_fd);
    fd_close(s->user_fd);
    chunkq_drop(&s->out, s->out.size);
    chunkq_drop(&s->in, s->in.size);
    free(s);
}

/* NULL when there are no more descriptors. */
static struct quic_stream *stream_new(struct quic *q)
{
    struct quic_stream *s;
    struct stat st;
    int ends[2];

    if (socketpair(AF_UNIX, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0,
                   ends) != 0) {
        return NULL;
    }
    s = mem_calloc(1, sizeof *s);
    s->quic = q;
    s->fd = ends[0];
    s->user_fd = ends[1];
    s->write_fd = fcntl(s->fd, F_DUPFD_CLOEXEC, 0);
    if (s->write_fd < 0 || fstat(s->user_fd, &st) != 0 ||
        readable_new(q->loop, s->fd, on_readable, s, &s->readable) < 0 ||
        readable_new_writable(q->loop, s->write_fd, on_writable, s,
                              &s->writable) < 0) {
        stream_free(s);
        return NULL;
    }
    s->progress.inode = st.st_ino;
    readable_set(s->writable, false);
    return s;
}

static int hand_over(struct quic_stream *s)
{
    int fd = s->user_fd;

    s->user_fd = -1;
    return fd;
}

/* Receiving ended before a FIN came, so the other side gets STOP_SENDING. */
static bool has_stopped_early(const struct quic_stream *s)
{
    return s->is_in_done && !s->has_fin;
}

/* A new connection has to learn again which directions have ended. */
static void attach(struct quic_stream *s)
{
    if (has_stopped_early(s)) {
        (void)ngtcp2_conn_shutdown_stream_read(s->quic->conn, 0, s->id, 0);
    }
    if (s->is_closed || (s->is_out_done && !s->has_read_end)) {
        (void)ngtcp2_conn_shutdown_stream_write(s->quic->conn, 0, s->id, 0);
    } else {
        s->is_out_done = false;
    }
    s->is_attached = true;
    s->is_closed = false;
}

static bool may_open(const struct quic *q)
{
    return !q->restart.has_begun &&
           ngtcp2_conn_get_handshake_completed(q->conn);
}

int quic_stream_open(struct quic *q)
{
    struct quic_stream *s;

    if (q->own_stream_count == PATH_STREAMS_MAX) {
        return P2P_EFULL;
    }
    s = stream_new(q);
    if (s == NULL) {
        return P2P_EMFILE;
    }
    if (may_open(q) && ngtcp2_conn_get_streams_bidi_left(q->conn) == 0) {
        stream_free(s);
        return P2P_EFULL;
    }
    s->id = NO_ID; /* until quic_streams_pump() opens it */
    s->is_own = true;
    q->own_stream_count++;
    q->streams[q->stream_count++] = s;
    return hand_over(s);
}

int quic_accept_stream(struct quic *q)
{
    for (unsigned i = 0; i < q->stream_count; i++) {
        if (q->streams[i]->user_fd >= 0) {
            return hand_over(q->streams[i]);
        }
    }
    return P2P_EAGAIN;
}

/* ngtcp2 acknowledges a stream only up to its first gap. But of the bytes after
 * a gap, at most those in flight have not arrived. The gap counts as 1. */
bool quic_next_progress(struct quic *q, struct stream_progress *out)
{
    ngtcp2_conn_info info;

    ngtcp2_conn_get_conn_info(q->conn, &info);
    for (unsigned i = 0; i < q->stream_count; i++) {
        struct quic_stream *s = q->streams[i];
        uint64_t missing = MIN(s->out_sent, info.bytes_in_flight + 1);
        uint64_t arrived = s->out_acked + s->out_sent - missing;

        if (arrived > s->progress.acked) {
            s->progress.acked = arrived;
            *out = s->progress;
            return true;
        }
    }
    return false;
}

static struct quic_stream *find(const struct quic *q, int64_t id)
{
    for (unsigned i = 0; i < q->stream_count; i++) {
        if (q->streams[i]->id == id) {
            return q->streams[i];
        }
    }
    return NULL;
}

/* A stream also opens those with lower ids (RFC 9000, 3.2). */
static bool add_other_streams(struct quic *q, int64_t last_id)
{
    for (; q->next_other_id <= last_id; q->next_other_id += IDS_APART) {
        struct quic_stream *s =
            q->stream_count - q->own_stream_count < QUIC_OTHER_STREAMS_MAX
                ? stream_new(q)
                : NULL;

        if (s == NULL) {
            return false;
        }
        s->id = q->next_other_id;
        q->streams[q->stream_count++] = s;
        q->config.on_change(q->config.arg);
    }
    return true;
}

static int on_open(ngtcp2_conn *conn, int64_t id, void *arg)
{
    struct quic *q = arg;
    struct quic_stream *s;

    if (!ngtcp2_is_bidi_stream(id)) {
        return 0;
    }
    if (!add_other_streams(q, id)) {
        return NGTCP2_ERR_CALLBACK_FAILURE;
    }
    s = find(q, id);
    if (s == NULL) { /* it had ended here before a restart */
        ngtcp2_conn_extend_max_streams_bidi(conn, 1);
        return ngtcp2_conn_shutdown_stream(conn, 0, id, 0);
    }
    s->is_announced = true;
    attach(s);
    return ngtcp2_conn_set_stream_user_data(conn, id, s);
}

/* A part of the other side's list for a restart. False if it is too long. */
static bool take_list(struct quic *q, const uint8_t *data, size_t size,
                      bool is_end)
{
    struct quic_stream_list *l = &q->restart.other;

    if (size > sizeof l->bytes - l->size) {
        return false;
    }
    if (size > 0) {
        memcpy(l->bytes + l->size, data, size);
    }
    l->size += size;
    q->restart.has_other = is_end;
    return true;
}

static int on_data(ngtcp2_conn *conn, uint32_t flags, int64_t id,
                   uint64_t offset, const uint8_t *data, size_t size, void *arg,
                   void *stream)
{
    struct quic_stream *s = stream;
    const bool is_end = (flags & NGTCP2_STREAM_DATA_FLAG_FIN) != 0;
    size_t repeated, dropped;

    (void)offset;
    if (!ngtcp2_is_bidi_stream(id)) {
        return take_list(arg, data, size, is_end) ? 0
                                                  : NGTCP2_ERR_CALLBACK_FAILURE;
    }
    if (s == NULL) { /* ngtcp2 may open a stream without on_open */
        return NGTCP2_ERR_CALLBACK_FAILURE;
    }
    if (s->in.size > QUIC_CONNECTION_WINDOW) { /* restarts give fresh credit */
        return NGTCP2_ERR_CALLBACK_FAILURE;
    }
    repeated = (size_t)MIN(s->in_repeat, size);
    s->in_repeat -= repeated;
    s->in_total += size - repeated;
    dropped = s->is_in_done ? size : repeated;
    if (dropped > 0) {
        ngtcp2_conn_extend_max_offset(conn, dropped);
        (void)ngtcp2_conn_extend_max_stream_offset(conn, id, dropped);
        data += dropped;
    }
    chunkq_append(&s->in, data, size - dropped);
    s->has_in_end |= is_end;
    s->has_fin |= is_end;
    return 0;
}

static int on_acked(ngtcp2_conn *conn, int64_t id, uint64_t offset,
                    uint64_t size, void *arg, void *stream)
{
    struct quic_stream *s = stream;

    (void)conn, (void)id, (void)offset, (void)arg;
    if (s == NULL || s->quic->restart.has_begun) {
        return 0; /* its offset is in our list */
    }
    chunkq_drop(&s->out, (size_t)size);
    s->out_sent -= (size_t)size;
    if (size > 0) {
        s->out_since = s->quic->heard;
        s->out_acked += size;
    }
    return 0;
}

static int on_reset(ngtcp2_conn *conn, int64_t id, uint64_t final_size,
                    uint64_t code, void *arg, void *stream)
{
    struct quic_stream *s = stream;

    (void)conn, (void)id, (void)final_size, (void)code, (void)arg;
    if (s != NULL) {
        s->has_in_end = true;
    }
    return 0;
}

static void stop_sending(struct quic_stream *s)
{
    s->is_out_done = true;
    (void)shutdown(s->fd, SHUT_RD);
}

static void mark_closed(struct quic_stream *s)
{
    s->is_closed = true;
    s->has_in_end = true;
    stop_sending(s);
}

static int on_close(ngtcp2_conn *conn, uint32_t flags, int64_t id,
                    uint64_t code, void *arg, void *stream)
{
    struct quic_restart *r = &((struct quic *)arg)->restart;

    (void)conn, (void)flags, (void)code;
    if (r->has_begun) { /* a listed stream closes on the new connection */
        r->is_acked |= id == r->id;
    } else if (stream != NULL) {
        mark_closed(stream);
    }
    return 0;
}

void quic_stream_set_callbacks(ngtcp2_callbacks *c)
{
    c->stream_open = on_open;
    c->recv_stream_data = on_data;
    c->acked_stream_data_offset = on_acked;
    c->stream_reset = on_reset;
    c->stream_close = on_close;
}

static bool is_open(const struct quic *q)
{
    return q->state.now == QUIC_OPEN;
}

static void consume(struct quic_stream *s, size_t size)
{
    chunkq_drop(&s->in, size);
    if (is_open(s->quic)) {
        ngtcp2_conn_extend_max_offset(s->quic->conn, size);
    }
    if (is_open(s->quic) && s->is_attached) {
        (void)ngtcp2_conn_extend_max_stream_offset(s->quic->conn, s->id, size);
    }
}

/* The user has closed its end. */
static void stop_receiving(struct quic_stream *s)
{
    s->is_in_done = true;
    s->is_socket_full = false;
    consume(s, s->in.size);
    if (!s->is_closed && s->is_attached) {
        (void)ngtcp2_conn_shutdown_stream_read(s->quic->conn, 0, s->id, 0);
    }
}

static void deliver(struct quic_stream *s)
{
    while (s->in.size > 0 && !s->is_socket_full) {
        struct iovec parts[DELIVER_PARTS];
        struct msghdr m = {.msg_iov = parts};
        ssize_t size;

        m.msg_iovlen = chunkq_peek(&s->in, 0, parts, DELIVER_PARTS);
        size = sendmsg(s->fd, &m, MSG_NOSIGNAL);
        if (size >= 0) {
            consume(s, (size_t)size);
        } else if (errno == EAGAIN) {
            s->is_socket_full = true;
        } else {
            stop_receiving(s);
        }
    }
    if (s->in.size == 0 && s->has_in_end && !s->is_in_done) {
        s->is_in_done = true;
        (void)shutdown(s->fd, SHUT_WR);
    }
}

/* Have a packet's worth of unsent data, if the socket has it. */
static void refill(struct quic_stream *s)
{
    while (s->may_read && !s->has_read_end && !s->is_out_done &&
           s->out.size - s->out_sent < QUIC_PACKET_MAX &&
           s->out.size < UNACKED_MAX) {
        size_t room;
        uint8_t *place = chunkq_reserve(&s->out, &room);
        ssize_t size;

        room = MIN(room, READ_BURSTS * s->quic->burst);
        size = read(s->fd, place, room);
        s->has_read_end = size == 0 || (size < 0 && errno != EAGAIN);
        s->may_read = size == (ssize_t)room;
        chunkq_commit(&s->out, size > 0 ? (size_t)size : 0);
        /* An empty write tells close() from shutdown(). */
        if (s->has_read_end && !s->is_in_done &&
            send(s->fd, "", 0, MSG_NOSIGNAL) < 0 && errno == EPIPE) {
            stop_receiving(s);
        }
    }
}

static void retire(struct quic *q, struct quic_stream *s)
{
    if (s->is_own) {
        q->own_stream_count--;
    } else if (is_open(q) && s->is_attached) {
        ngtcp2_conn_extend_max_streams_bidi(q->conn, 1);
    }
    stream_free(s);
}

/* The other side owns it, and has sent no frame of it on this connection. */
static bool awaits_opening(const struct quic_stream *s)
{
    return !s->is_attached && s->id != NO_ID && is_open(s->quic);
}

/* ngtcp2 before 1.25 never closes a stream whose last data has crossed our
 * STOP_SENDING. So we end such a stream after a minute without progress. A
 * stall does not count, since our data may still be waiting for its
 * retransmission. */
static void abandon_if_stuck(struct quic_stream *s)
{
    const struct quic *q = s->quic;

    if (has_stopped_early(s) && s->is_out_done && s->is_attached &&
        !s->is_closed && !q->restart.has_begun && !q->is_stalled &&
        q->heard > MAX(s->out_since, q->stall_change) +
                       PATH_IDLE_MS * NGTCP2_MILLISECONDS) {
        (void)ngtcp2_conn_set_stream_user_data(q->conn, s->id, NULL);
        (void)ngtcp2_conn_shutdown_stream_write(q->conn, 0, s->id, 0);
        mark_closed(s);
    }
}

void quic_streams_pump(struct quic *q)
{
    unsigned kept = 0;

    for (unsigned i = 0; i < q->stream_count; i++) {
        struct quic_stream *s = q->streams[i];

        if (s->is_own && s->id == NO_ID && !s->is_closed && may_open(q) &&
            ngtcp2_conn_open_bidi_stream(q->conn, &s->id, s) == 0) {
            attach(s);
        }
        s->is_blocked = false;
        deliver(s);
        abandon_if_stuck(s);
        if (s->is_closed && s->is_in_done && s->user_fd < 0 &&
            !awaits_opening(s)) {
            retire(q, s);
        } else {
            q->streams[kept++] = s;
        }
    }
    q->stream_count = kept;
}

static bool wants_to_send(const struct quic_stream *s)
{
    return s->is_attached && !s->is_out_done && !s->is_blocked &&
           (s->out_sent < s->out.size || s->has_read_end || !s->is_announced);
}

static ngtcp2_ssize write_stream(struct quic_stream *s, uint8_t *out,
                                 size_t room, ngtcp2_tstamp now)
{
    struct iovec parts[2];
    ngtcp2_vec data[2];
    size_t count = chunkq_peek(&s->out, s->out_sent, parts, 2);
    size_t rest = s->out.size - s->out_sent;
    ngtcp2_ssize size, taken = -1;

    for (size_t i = 0; i < count; i++) {
        rest -= parts[i].iov_len;
        data[i] = (ngtcp2_vec){parts[i].iov_base, parts[i].iov_len};
    }
    size = ngtcp2_conn_writev_stream(
        s->quic->conn, NULL, NULL, out, room, &taken,
        s->has_read_end && rest == 0 ? NGTCP2_WRITE_STREAM_FLAG_FIN : 0, s->id,
        data, count, now);
    if (s->out_sent == 0) {
        s->out_since = now;
    }
    if (taken >= 0) {
        s->out_sent += (size_t)taken;
        s->is_announced = true;
        s->is_out_done = s->has_read_end && s->out_sent == s->out.size;
    }
    return size;
}

ngtcp2_ssize quic_streams_write(struct quic *q, uint8_t *out, size_t room,
                                ngtcp2_tstamp now)
{
    for (unsigned i = 0; i < q->stream_count; i++) {
        unsigned index = (q->turn + i) % q->stream_count;
        struct quic_stream *s = q->streams[index];
        ngtcp2_ssize size;

        refill(s);
        if (!wants_to_send(s)) {
            continue;
        }
        size = write_stream(s, out, room, now);
        if (size == NGTCP2_ERR_STREAM_DATA_BLOCKED) {
            s->is_blocked = true;
        } else if (size == NGTCP2_ERR_STREAM_SHUT_WR) {
            stop_sending(s);
        } else {
            q->turn = size > 0 ? index + 1 : index;
            return size;
        }
    }
    return ngtcp2_conn_write_pkt(q->conn, NULL, NULL, out, room, now);
}

ngtcp2_duration quic_streams_wait(const struct quic *q, ngtcp2_tstamp now)
{
    ngtcp2_tstamp since = now;

    /* During a restart, acknowledgements are ignored. */
    for (unsigned i = 0; !q->restart.has_begun && i < q->stream_count; i++) {
        const struct quic_stream *s = q->streams[i];

        if (s->out_sent > 0 && !s->is_closed) {
            since = MIN(since, s->out_since);
        }
    }
    return now - since;
}

void quic_streams_watch(struct quic *q)
{
    for (unsigned i = 0; i < q->stream_count; i++) {
        const struct quic_stream *s = q->streams[i];

        readable_set(s->readable,
                     !s->may_read && !s->has_read_end && !s->is_out_done);
        readable_set(s->writable, s->is_socket_full);
    }
}

void quic_streams_list(const struct quic *q, struct quic_stream_list *out)
{
    for (unsigned i = 0; i < q->stream_count; i++) {
        const struct quic_stream *s = q->streams[i];
        const uint64_t entry[] = {htobe64((uint64_t)s->id),
                                  htobe64(s->out_acked)};

        if (!s->is_closed && s->id != NO_ID) {
            memcpy(out->bytes + out->size, entry, QUIC_LIST_ENTRY);
            out->size += QUIC_LIST_ENTRY;
        }
    }
}

/* Each side opens its listed streams again, in the order of its list. Those of
 * which nothing has come here are the last ones, and arrive as new streams. */
void quic_streams_carry_over(struct quic *q,
                             const struct quic_stream_list *other)
{
    int64_t ids[QUIC_STREAMS_MAX], next = !q->config.is_server;

    for (unsigned i = 0; i < q->stream_count; i++) {
        ids[i] = NO_ID;
        q->streams[i]->in_repeat = 0;
    }
    for (size_t at = 0; at + QUIC_LIST_ENTRY <= other->size;
         at += QUIC_LIST_ENTRY) {
        uint64_t entry[2];
        unsigned i = 0;

        memcpy(entry, other->bytes + at, QUIC_LIST_ENTRY);
        const int64_t id = (int64_t)be64toh(entry[0]);
        const uint64_t acked = be64toh(entry[1]);
        const bool is_reopened =
            (id & 1) != q->config.is_server && id < q->next_other_id;

        while (i < q->stream_count && q->streams[i]->id != id) {
            i++;
        }
        if (i < q->stream_count) {
            q->streams[i]->in_repeat =
                q->streams[i]->in_total - MIN(acked, q->streams[i]->in_total);
            ids[i] = is_reopened && !q->streams[i]->is_own ? next : NO_ID;
        }
        next += is_reopened ? IDS_APART : 0;
    }
    q->next_other_id = next;
    for (unsigned i = 0; i < q->stream_count; i++) {
        struct quic_stream *s = q->streams[i];

        s->id = ids[i];
        s->is_attached = s->is_announced = false;
        s->out_sent = 0;
        if (!s->is_own && s->id == NO_ID) {
            mark_closed(s);
        }
    }
}

void quic_streams_close(struct quic *q)
{
    for (unsigned i = 0; i < q->stream_count; i++) {
        mark_closed(q->streams[i]);
    }
}

void quic_streams_free(struct quic *q)
{
    while (q->stream_count > 0) {
        stream_free(q->streams[--q->stream_count]);
    }
}
