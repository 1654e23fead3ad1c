/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/peers/server/waiting_conn.h"

#include <stdlib.h>
#include <string.h>

#include "crypto/cert.h"
#include "net/conn.h"
#include "util/buf.h"
#include "util/mem.h"

enum { READ_SIZE = 1024 };

struct waiting_conn {
    struct waiting_conn *next;
    struct loop *loop;
    struct conn *inner; /* NULL: it has ended */
    struct conn *outer; /* gives `bytes` first; NULL while waiting */
    struct buf bytes;
    uint8_t handshake[PEERMSG_HANDSHAKE];
    bool is_channel;
    bool is_kept; /* by waiting_conn_release(), also if `outer` is closed */
};

static void discard(struct waiting_conn *e)
{
    conn_free(e->inner);
    buf_close(&e->bytes);
    free(e);
}

static void on_readable(void *arg)
{
    struct waiting_conn *e = arg;
    ssize_t n;

    if (e->outer != NULL) {
        conn_tell_readable(e->outer);
        return;
    }
    while ((n = conn_read(e->inner, buf_reserve(&e->bytes, READ_SIZE),
                          READ_SIZE)) > 0) {
        buf_commit(&e->bytes, (size_t)n);
    }
    if (buf_length(&e->bytes) > WAITING_CONN_BYTES) {
        conn_pause(e->inner);
    }
}

static void on_drained(void *arg)
{
    const struct waiting_conn *e = arg;

    if (e->outer != NULL) {
        conn_tell_drained(e->outer);
    }
}

static void on_close(void *arg, int code, const char *why)
{
    struct waiting_conn *e = arg;

    if (e->outer != NULL) {
        conn_tell_ended(e->outer, code, why);
    } else {
        conn_free(e->inner);
        e->inner = NULL;
    }
}

static ssize_t outer_read(void *arg, void *data, size_t size)
{
    struct waiting_conn *e = arg;
    size_t kept = buf_length(&e->bytes);

    if (kept == 0) {
        return conn_read(e->inner, data, size);
    }
    size = size < kept ? size : kept;
    memcpy(data, buf_head(&e->bytes), size);
    buf_consume(&e->bytes, size);
    return (ssize_t)size;
}

static void outer_write(void *arg, const void *data, size_t size)
{
    conn_write(((struct waiting_conn *)arg)->inner, data, size);
}

static void outer_lend(void *arg, const void *data, size_t size,
                       void (*release)(void *owner), void *owner)
{
    conn_write_take(((struct waiting_conn *)arg)->inner, data, size, release,
                    owner);
}

static void outer_pause(void *arg, bool is_paused)
{
    (is_paused ? conn_pause : conn_resume)(((struct waiting_conn *)arg)->inner);
}

static void outer_set_unsent(void *arg, unsigned bytes)
{
    conn_set_unsent(((struct waiting_conn *)arg)->inner, bytes);
}

static int64_t outer_measure(void *arg, enum conn_measure what)
{
    const struct conn *c = ((struct waiting_conn *)arg)->inner;

    switch (what) {
    case CONN_QUEUED:
        return (int64_t)conn_queued(c);
    case CONN_UNACKED:
        return (int64_t)conn_unacked(c);
    case CONN_RTT_US:
        return conn_rtt_us(c);
    case CONN_STRANDED:
        return conn_is_stranded(c);
    case CONN_LOSSY:
        return conn_is_lossy(c);
    case CONN_HEARD_MS:
        break;
    }
    return conn_shared_heard_ms(c);
}

static void outer_close(void *arg, bool is_cut)
{
    struct waiting_conn *e = arg;

    e->outer = NULL;
    if (is_cut) {
        conn_cut(e->inner);
    }
    if (!e->is_kept) {
        discard(e);
    }
}

struct waiting_conn *
waiting_conn_hold(struct waiting_conn *next, struct loop *loop,
                  struct conn *conn, bool is_channel,
                  const uint8_t handshake[PEERMSG_HANDSHAKE])
{
    static const struct conn_ops ops = {.on_readable = on_readable,
                                        .on_drained = on_drained,
                                        .on_close = on_close};
    struct waiting_conn *e = mem_alloc(sizeof *e);

    *e = (struct waiting_conn){
        .next = next, .loop = loop, .inner = conn, .is_channel = is_channel};
    buf_init(&e->bytes, SIZE_MAX / 2); /* a paused trunk brings no frame */
    memcpy(e->handshake, handshake, sizeof e->handshake);
    if (is_channel) {
        conn_set_ops(conn, &ops, e);
    }
    return e;
}

static void replay(struct waiting_conn *e, waiting_conn_take_cb take, void *arg)
{
    static const struct conn_via via = {.read = outer_read,
                                        .write = outer_write,
                                        .lend = outer_lend,
                                        .pause = outer_pause,
                                        .set_unsent = outer_set_unsent,
                                        .measure = outer_measure,
                                        .close = outer_close};
    struct conn_far far;

    conn_get_far(e->inner, &far);
    e->outer = conn_new_via(e->loop, &via, e, &far);
    cert_free(far.cert);
    conn_resume(e->inner);
    e->is_kept = true;
    take(arg, e->outer, true, e->handshake);
    if (e->outer != NULL) {
        conn_tell_readable(e->outer);
    }
    e->is_kept = false;
}

void waiting_conn_release(struct waiting_conn *list, waiting_conn_take_cb take,
                          void *arg)
{
    while (list != NULL) {
        struct waiting_conn *e = list;

        list = e->next;
        if (take != NULL && e->inner != NULL && buf_length(&e->bytes) > 0) {
            replay(e, take, arg);
        } else if (take != NULL && e->inner != NULL) {
            take(arg, e->inner, e->is_channel, e->handshake);
            e->inner = NULL;
        }
        if (e->outer == NULL) {
            discard(e);
        }
    }
}
