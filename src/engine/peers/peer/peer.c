/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/peers/peer/peer.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "crypto/cert.h"
#include "engine/local/store/content.h"
#include "engine/peers/peer/hashes.h"
#include "engine/peers/peer/peer_internal.h"
#include "net/conn.h"
#include "net/loop.h"
#include "net/timeout.h"
#include "util/bitfield.h"
#include "util/buf.h"
#include "util/err.h"
#include "util/mem.h"
#include "util/ratelimit.h"
#include "util/state.h"
#include "wire/manifest.h"

#define TO(s) STATE_BIT(PEER_##s)
static const struct state_rule peer_rules[] = {
    [PEER_OPENING] = {"opening", TO(GREETING) | TO(CLOSED)},
    [PEER_GREETING] = {"greeting", TO(ACTIVE) | TO(CLOSED)},
    [PEER_ACTIVE] = {"active", TO(CLOSED)},
    [PEER_CLOSED] = {"closed", 0},
};
#undef TO

/* ---- Life -------------------------------------------------------------- */

static void fail(struct peer *p, int code, const char *why)
{
    if (p->state.now == PEER_CLOSED) {
        return;
    }
    peer_close(p);
    p->ops->on_closed(p->arg, p, code, why);
}

static void destroy(struct peer *p)
{
    peermsg_reader_free(p->reader);
    upload_free(p->upload);
    bitfield_free(p->have);
    buf_close(&p->out);
    hashes_unref(p->hashes);
    content_unref(p->content);
    asked_close(&p->asked);
    free(p);
}

static void enter(struct peer *p)
{
    p->entered++;
}

static void leave(struct peer *p)
{
    p->entered--;
    if (p->entered == 0 && p->doomed) {
        destroy(p);
    }
}

static void end(struct peer *p, void (*close_conn)(struct conn *c))
{
    if (p->state.now == PEER_CLOSED) {
        return;
    }
    state_move(&p->state, PEER_CLOSED);
    if (p->upload != NULL) {
        upload_stop(p->upload); /* first: what is unsent is released now */
    }
    close_conn(p->conn);
    conn_free(p->conn);
    p->conn = NULL;
}

void peer_close(struct peer *p)
{
    end(p, conn_close);
}

void peer_cut(struct peer *p)
{
    end(p, conn_cut);
}

void peer_free(struct peer *p)
{
    peer_close(p);
    if (p->entered > 0) {
        p->doomed = true;
        return;
    }
    destroy(p);
}

/* ---- Upload's calls ---------------------------------------------------- */

static void on_unreadable(void *arg, uint32_t piece, int code, const char *why)
{
    struct peer *p = arg;

    p->ops->on_unreadable(p->arg, p, piece, code, why);
}

static void on_offer(void *arg, uint32_t piece, bool has)
{
    (has ? peer_send_have : peer_send_donthave)(arg, piece);
}

static void on_sent(void *arg, size_t bytes)
{
    struct peer *p = arg;

    p->said_ms = loop_now_ms(p->loop);
    p->ops->on_sent(p->arg, p, bytes);
}

static const struct upload_ops upload_calls = {
    .on_unreadable = on_unreadable,
    .on_offer = on_offer,
    .on_sent = on_sent,
};

/* ---- Handshake --------------------------------------------------------- */

static void send_handshake(struct peer *p)
{
    struct peermsg_handshake ours = {.extended = true, .fast = true};
    uint8_t bytes[PEERMSG_HANDSHAKE];

    memcpy(ours.info_hash, p->m->hash, sizeof ours.info_hash);
    memcpy(ours.peer_id, p->own_id, sizeof ours.peer_id);
    peermsg_write_handshake(&ours, bytes);
    conn_write(p->conn, bytes, sizeof bytes);
}

static void send_extensions(struct peer *p)
{
    struct peermsg_extensions ours = {
        .port = p->listen_port,
        .reqq = UPLOAD_QUEUE,
        .upload_only = bitfield_is_full(content_verified(p->content)),
        .p2p_origin = content_is_origin(p->content),
    };

    for (int i = 0; i < PEERMSG_EXTENSIONS; i++) {
        ours.ids[i] = (uint8_t)i;
    }
    (void)snprintf(ours.client, sizeof ours.client, "%s", PACKAGE_STRING);
    if (p->extended) {
        peermsg_put_extension_handshake(&p->out, &ours);
        peer_flush(p);
    }
}

/* Their 68 bytes are here. */
static void greet(struct peer *p)
{
    struct peermsg_handshake theirs;
    struct upload_setup setup = {.loop = p->loop,
                                 .conn = p->conn,
                                 .port = p->port,
                                 .content = p->content,
                                 .hashes = p->hashes,
                                 .pool = p->pool,
                                 .now_ms = loop_now_ms(p->loop),
                                 .ops = &upload_calls,
                                 .arg = p};
    struct err e = {0};
    int rv = peermsg_read_handshake(p->hello, &theirs);

    if (rv < 0 ||
        memcmp(theirs.info_hash, p->m->hash, sizeof theirs.info_hash) != 0) {
        fail(p, P2P_EPROTO, "the handshake names another item");
        return;
    }
    memcpy(p->id, theirs.peer_id, sizeof p->id);
    p->fast = theirs.fast;
    p->extended = theirs.extended;
    rv = p->ops->on_handshake(p->arg, p, &e);
    if (rv < 0) {
        fail(p, rv, e.text);
        return;
    }
    if (p->state.now != PEER_GREETING) {
        return;
    }
    if (p->incoming) {
        send_handshake(p);
    }
    setup.fast = p->fast;
    p->upload = upload_new(&setup);
    p->reader = peermsg_reader_new(bitfield_wire_size(p->have), peer_place, p);
    state_move(&p->state, PEER_ACTIVE);
    send_extensions(p);
    p->ops->on_active(p->arg, p);
}

/* TLS is up: who is it? */
static bool let_in(struct peer *p)
{
    struct cert *leaf = conn_peer_cert(p->conn);
    struct err e = {0};
    int rv = P2P_EACCES;

    (void)snprintf(p->address, sizeof p->address, "%s", conn_address(p->conn));
    if (leaf != NULL) {
        rv = p->ops->on_open(p->arg, p, leaf, &e);
    } else {
        (void)err_set(&e, rv, "no certificate");
    }
    cert_free(leaf);
    if (rv < 0) {
        fail(p, rv, e.text);
        return false;
    }
    return p->state.now == PEER_OPENING;
}

static void read_hello(struct peer *p)
{
    while (p->hello_size < sizeof p->hello) {
        ssize_t n = conn_read(p->conn, p->hello + p->hello_size,
                              sizeof p->hello - p->hello_size);

        if (n <= 0) {
            return;
        }
        p->hello_size += (size_t)n;
    }
    greet(p);
}

/* ---- Connection's calls ------------------------------------------------ */

/* It asks, or lets us tell it, more than it reads. */
static void end_if_deaf(struct peer *p)
{
    if (p->state.now == PEER_ACTIVE && conn_queued(p->conn) > PEER_QUEUED) {
        fail(p, P2P_EFULL, "does not read what is due to it");
    }
}

static void read_messages(struct peer *p)
{
    int rv = peer_take_messages(p); /* what came with the last one */

    while (rv == 0 && p->state.now == PEER_ACTIVE) {
        size_t room;
        uint8_t *at;
        ssize_t n;

        at = peermsg_reader_want(p->reader, &room);
        n = conn_read(p->conn, at, room);
        if (n <= 0) {
            break;
        }
        peermsg_reader_got(p->reader, (size_t)n);
        rv = peer_take_messages(p);
    }
    /* Half a TLS record counts too: a whole one may take many seconds. */
    p->heard_ms = loop_now_ms(p->loop);
    if (rv < 0) {
        fail(p, rv, "broke the protocol");
    } else {
        end_if_deaf(p);
    }
    if (p->state.now == PEER_ACTIVE) {
        upload_pump(p->upload);
        p->ops->on_turn(p->arg, p);
    }
}

static void on_readable(void *arg)
{
    struct peer *p = arg;

    enter(p);
    if (p->state.now == PEER_GREETING) {
        read_hello(p);
    }
    if (p->state.now == PEER_ACTIVE) {
        read_messages(p);
    }
    leave(p);
}

static void on_drained(void *arg)
{
    struct peer *p = arg;

    enter(p);
    if (p->state.now == PEER_ACTIVE) {
        upload_pump(p->upload);
    }
    leave(p);
}

static void on_close(void *arg, int code, const char *why)
{
    struct peer *p = arg;

    enter(p);
    fail(p, code, why);
    leave(p);
}

static const struct conn_ops conn_calls = {
    .on_readable = on_readable,
    .on_drained = on_drained,
    .on_close = on_close,
};

/* ---- Making ------------------------------------------------------------ */

static struct peer *peer_new(const struct peer_setup *setup)
{
    struct peer *p = mem_calloc(1, sizeof *p);

    p->ops = setup->ops;
    p->arg = setup->arg;
    p->loop = setup->loop;
    p->port = setup->port;
    p->content = content_ref(setup->content);
    p->m = content_manifest(p->content);
    p->hashes = hashes_ref(setup->hashes);
    p->pool = setup->pool;
    p->listen_port = setup->listen_port;
    memcpy(p->own_id, setup->own_id, sizeof p->own_id);
    p->have = bitfield_new(p->m->piece_count);
    p->chokes_us = true;
    p->ext.reqq = 250; /* BEP 10 */
    p->since_ms = loop_now_ms(p->loop);
    p->heard_ms = p->since_ms;
    p->said_ms = p->since_ms;
    buf_init(&p->out, PEERMSG_BITFIELD_MAX + 64 * 1024);
    ratelimit_init(&p->lost_limit, PEER_LOST,
                   (double)p->m->piece_count + PEER_LOST, p->since_ms);
    ratelimit_init(&p->load_limit, PEERMSG_LOADS_PER_SECOND,
                   PEERMSG_LOADS_BURST, p->since_ms);
    ratelimit_init(&p->told_limit, PEERMSG_PEERS_PER_MINUTE / 60.0,
                   PEERMSG_PEERS_BURST, p->since_ms);
    state_init(&p->state, peer_rules, "peer", PEER_OPENING);
    return p;
}

struct peer *peer_new_outgoing(const struct peer_setup *setup, struct conn *c)
{
    struct peer *p = peer_new(setup);

    p->conn = c;
    conn_set_ops(c, &conn_calls, p);
    return p;
}

struct peer *peer_new_incoming(const struct peer_setup *setup,
                               struct conn *parcel,
                               const uint8_t handshake[PEERMSG_HANDSHAKE])
{
    struct peer *p = peer_new(setup);

    p->incoming = true;
    memcpy(p->hello, handshake, sizeof p->hello);
    p->hello_size = sizeof p->hello;
    p->conn = parcel;
    conn_attach(parcel, p->loop, &conn_calls, p);
    return p;
}

void peer_admit(struct peer *p)
{
    enter(p);
    if (let_in(p)) {
        state_move(&p->state, PEER_GREETING);
        if (p->incoming) {
            greet(p);
        } else {
            send_handshake(p);
        }
    }
    leave(p);
}

/* ---- Questions --------------------------------------------------------- */

bool peer_is_active(const struct peer *p)
{
    return p->state.now == PEER_ACTIVE;
}

bool peer_is_incoming(const struct peer *p)
{
    return p->incoming;
}

const uint8_t *peer_id(const struct peer *p)
{
    return p->id;
}

const char *peer_address(const struct peer *p)
{
    return p->address;
}

const struct peermsg_extensions *peer_extensions(const struct peer *p)
{
    return &p->ext;
}

const struct bitfield *peer_have(const struct peer *p)
{
    return p->have;
}

bool peer_chokes_us(const struct peer *p)
{
    return p->chokes_us;
}

bool peer_wants_us(const struct peer *p)
{
    return p->wants_us;
}

bool peer_we_want(const struct peer *p)
{
    return p->we_want;
}

uint32_t peer_rtt_us(const struct peer *p)
{
    return p->conn != NULL ? conn_rtt_us(p->conn) : 0;
}

struct upload *peer_upload(const struct peer *p)
{
    return p->upload;
}

size_t peer_queued(const struct peer *p)
{
    return p->conn != NULL ? conn_queued(p->conn) : 0;
}

size_t peer_unacked(const struct peer *p)
{
    return p->conn != NULL ? conn_unacked(p->conn) : 0;
}

int64_t peer_heard_ms(const struct peer *p)
{
    int64_t shared = p->conn != NULL ? conn_shared_heard_ms(p->conn) : 0;

    return shared > p->heard_ms ? shared : p->heard_ms;
}

bool peer_is_stranded(const struct peer *p)
{
    return p->conn != NULL && conn_is_stranded(p->conn);
}

bool peer_tick(struct peer *p, int64_t now_ms)
{
    bool is_open;

    enter(p);
    if (p->state.now != PEER_ACTIVE) {
        if (p->state.now == PEER_GREETING &&
            now_ms - p->since_ms > timeout_ms(TIMEOUT_CONNECT)) {
            fail(p, P2P_ETIMEDOUT, "no handshake came");
        }
    } else if (now_ms - peer_heard_ms(p) > timeout_ms(TIMEOUT_IDLE)) {
        fail(p, P2P_ETIMEDOUT, "silent for too long");
    } else {
        if (now_ms - p->said_ms >= PEER_KEEPALIVE_MS) {
            peermsg_put_keepalive(&p->out);
        }
        if (buf_length(&p->out) > 0) {
            peer_flush(p);
        }
        upload_tick(p->upload, now_ms);
        end_if_deaf(p);
    }
    is_open = p->state.now != PEER_CLOSED;
    leave(p);
    return is_open;
}
