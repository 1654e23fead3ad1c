/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/lan/talk.h"

#include <netinet/in.h>
#include <netinet/tcp.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/queue.h>
#include <sys/socket.h>

#include "crypto/cert.h"
#include "crypto/random.h"
#include "crypto/tlsctx.h"
#include "engine/sync/lan/keyring.h"
#include "net/address.h"
#include "net/conn.h"
#include "net/dial.h"
#include "net/loop.h"
#include "net/opening.h"
#include "net/timeout.h"
#include "util/buf.h"
#include "util/clock.h"
#include "util/err.h"
#include "util/hex.h"
#include "util/intl.h"
#include "util/log.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/ratelimit.h"
#include "util/text.h"
#include "wire/jsonrpc.h"

#define PURPOSE "p2p talk 1"
#define OPENING_PURPOSE "p2p talk opening 1"

enum { CLAIM_SIZE = 3 * PUBKEY_SIZE };

struct talk_call {
    STAILQ_ENTRY(talk_call) link;
    char *line;
    talk_answer_cb cb;
    void *arg;
};

enum { DEFER_MS = 50 };

struct talk {
    struct loop *loop;
    const struct keyring *ring;
    struct dial *dial;
    struct conn *conn;
    char called[PUBKEY_SIZE]; /* whom; "" when he called us */
    char own_tls[PUBKEY_SIZE], other_tls[PUBKEY_SIZE];
    char own_host[ADDRESS_TEXT_MAX];
    bool is_open, is_shared;
    bool is_deferred; /* the first line of `in` is to be taken again */
    json_t *asked;    /* the id of the request that is not answered */
    int64_t silence_ms;
    struct buf in;
    size_t searched;
    STAILQ_HEAD(, talk_call) calls; /* only the first is under way */
    struct ratelimit time;          /* milliseconds */
    struct timer *turn;             /* goes on reading */
    struct timer *silence, *patience;
    const struct talk_ops *ops;
    void *arg;
};

static void end(void *arg)
{
    struct talk *t = arg;

    t->ops->on_close(t->arg);
}

/* ---- Who is there ------------------------------------------------------- */

/* "I am this member, with this key of TLS, and see that one at your end." */
static size_t claim(const char *member, const char *mine, const char *yours,
                    char out[CLAIM_SIZE])
{
    return (size_t)snprintf(out, CLAIM_SIZE, "%s %s %s", member, mine, yours);
}

static void prove(struct talk *t, const struct keyring_person *to)
{
    uint8_t proof[PAIR_PROOF];
    char text[CLAIM_SIZE];

    pair_prove(&to->pair, PURPOSE, text,
               claim(t->ring->own, t->own_tls, t->other_tls, text), proof);
    conn_write(t->conn, proof, sizeof proof);
}

static const struct keyring_person *find_prover(const struct talk *t)
{
    const struct keyring_person *p;
    char text[CLAIM_SIZE];
    size_t cursor = 0;

    while ((p = map_next(t->ring->people, &cursor, NULL, NULL)) != NULL) {
        if ((t->called[0] == '\0' || strcmp(t->called, p->key) == 0) &&
            pair_check(&p->pair, PURPOSE, text,
                       claim(p->key, t->other_tls, t->own_tls, text),
                       buf_head(&t->in))) {
            break;
        }
    }
    return p;
}

/* As take_line(). */
static int take_proof(struct talk *t)
{
    const struct keyring_person *p;

    if (buf_length(&t->in) < PAIR_PROOF) {
        return 0;
    }
    p = find_prover(t);
    if (p == NULL) {
        return P2P_EACCES;
    }
    buf_consume(&t->in, PAIR_PROOF);
    if (t->called[0] == '\0') {
        prove(t, p);
    }
    t->is_open = true;
    t->ops->on_open(t->arg, p->key);
    return 1;
}

static void on_open(void *arg)
{
    struct talk *t = arg;
    const struct keyring_person *p = map_get_text(t->ring->people, t->called);
    struct cert *leaf = conn_peer_cert(t->conn);

    if (leaf == NULL || !pubkey_of_cert(leaf, t->other_tls)) {
        end(t);
    } else if (p != NULL) {
        prove(t, p);
    }
    cert_free(leaf);
}

static void send_opening(const struct talk *t, int fd)
{
    const struct keyring_person *p = map_get_text(t->ring->people, t->called);
    struct opening o = {.kind = OPENING_TALK};
    uint8_t proof[PAIR_PROOF];

    if (p != NULL) {
        random_hex(OPENING_RANDOM, o.ticket);
        pair_prove(&p->pair, OPENING_PURPOSE, o.ticket, sizeof o.ticket - 1,
                   proof);
        hex_encode(proof, sizeof proof, o.proof);
        (void)opening_send(fd, &o); /* else TLS fails */
    }
}

bool talk_is_proven(const struct keyring *ring, const struct opening *o)
{
    const struct keyring_person *p;
    uint8_t proof[PAIR_PROOF];
    size_t cursor = 0;

    if (hex_decode(o->proof, proof, sizeof proof) < 0) {
        return false;
    }
    do {
        p = map_next(ring->people, &cursor, NULL, NULL);
    } while (p != NULL && !pair_check(&p->pair, OPENING_PURPOSE, o->ticket,
                                      sizeof o->ticket - 1, proof));
    return p != NULL;
}

bool talk_is_connected(const struct talk *t)
{
    return t->conn != NULL;
}

bool talk_is_from(const struct talk *t, const char *host)
{
    return strcmp(t->own_host, host) == 0;
}

/* ---- Writing ------------------------------------------------------------ */

static void send_line(struct talk *t, char *line)
{
    conn_write(t->conn, line, strlen(line));
    free(line);
}

static void send_call(struct talk *t)
{
    struct talk_call *c = STAILQ_FIRST(&t->calls);

    if (c != NULL && c->line != NULL) {
        send_line(t, c->line);
        c->line = NULL;
        timer_start(t->patience, timeout_ms(TIMEOUT_REQUEST));
    }
}

void talk_notify(struct talk *t, const char *method, json_t *params)
{
    size_t length;

    send_line(t, jsonrpc_write_notification(method, params, &length));
}

void talk_call(struct talk *t, const char *method, json_t *params,
               talk_answer_cb cb, void *arg)
{
    struct talk_call *c = mem_calloc(1, sizeof *c);
    size_t length;

    c->line = jsonrpc_write_request(1, method, params, &length);
    c->cb = cb;
    c->arg = arg;
    STAILQ_INSERT_TAIL(&t->calls, c, link);
    send_call(t);
}

void talk_forget(struct talk *t, const void *arg)
{
    struct talk_call *c;

    STAILQ_FOREACH(c, &t->calls, link)
    {
        c->cb = c->arg == arg ? NULL : c->cb;
    }
}

void talk_reply(struct talk *t, int code, json_t *result)
{
    json_t *id = t->asked;
    size_t length;

    t->asked = NULL;
    send_line(t, code == 0
                     ? jsonrpc_write_result(id, result, &length)
                     : jsonrpc_write_error(id, code, err_text(code), &length));
}

bool talk_has_room(const struct talk *t)
{
    return conn_queued(t->conn) < CONN_LOW_WATER;
}

/* ---- Reading ------------------------------------------------------------ */

static void end_call(struct talk *t, int code, json_t *result)
{
    struct talk_call *c = STAILQ_FIRST(&t->calls);

    STAILQ_REMOVE_HEAD(&t->calls, link);
    timer_stop(t->patience);
    if (c->cb != NULL) {
        c->cb(c->arg, code, code != 0 ? _(err_text(code)) : NULL, result);
    }
    free(c->line);
    free(c);
}

static void answer(struct talk *t, const struct jsonrpc_message *m)
{
    t->asked = json_incref(m->id);
    t->is_deferred = !t->ops->on_request(t->arg, m->method, m->params);
    if (t->is_deferred) {
        json_decref(t->asked);
        t->asked = NULL;
    }
}

static int code_of(const struct jsonrpc_message *m)
{
    if (m->kind == JSONRPC_RESULT) {
        return 0;
    }
    return text_equal(m->error_word, err_word(P2P_ENOTSUP)) ? P2P_ENOTSUP
                                                            : P2P_ENOENT;
}

static bool take_message(struct talk *t, const struct jsonrpc_message *m)
{
    if (m->kind == JSONRPC_NOTIFICATION) {
        return t->ops->on_notice(t->arg, m->method, m->params);
    }
    if (m->kind == JSONRPC_REQUEST) {
        if (t->asked != NULL) {
            return false;
        }
        answer(t, m);
        return true;
    }
    if (STAILQ_EMPTY(&t->calls)) {
        return false;
    }
    end_call(t, code_of(m), m->result);
    send_call(t);
    return true;
}

/* 1: one is taken; 0: more bytes are needed; else a code. */
static int take_line(struct talk *t)
{
    size_t max =
        STAILQ_EMPTY(&t->calls) ? JSONRPC_LINE_MAX : JSONRPC_PUBLISH_MAX;
    struct jsonrpc_message m;
    struct err e = {0};
    size_t length, used;
    char *line;
    int rv = jsonrpc_take_long_line(&t->in, max, &t->searched, &line, &length,
                                    &used);

    if (rv <= 0) {
        return rv;
    }
    if (jsonrpc_parse(line, length, &m, &e) < 0 || !take_message(t, &m) ||
        conn_queued(t->conn) > TALK_QUEUE_MAX) {
        rv = P2P_EPROTO;
    }
    jsonrpc_close(&m);
    buf_consume(&t->in, t->is_deferred ? 0 : used);
    return rv;
}

static bool read_more(struct talk *t)
{
    uint8_t data[CONN_RECORD];
    ssize_t n = conn_read(t->conn, data, sizeof data);

    return n > 0 && buf_append(&t->in, data, (size_t)n) == 0;
}

void talk_allow_silence(struct talk *t, int64_t ms)
{
    t->silence_ms = ms;
    timer_stop(t->silence);
    if (ms > 0) {
        timer_start(t->silence, ms);
    }
}

/* One message in a turn of the loop. */
static void on_readable(void *arg)
{
    struct talk *t = arg;
    int64_t began = clock_now_ms(), now;
    int rv;

    do {
        rv = t->is_open ? take_line(t) : take_proof(t);
    } while (rv == 0 && read_more(t));
    if (rv < 0) {
        log_trace("lan", "%s: %s", conn_address(t->conn), err_word(rv));
        end(t);
    } else if (rv > 0) {
        now = clock_now_ms();
        ratelimit_spend(&t->time, (double)(now - began), now);
        conn_pause(t->conn);
        timer_start(t->turn, ratelimit_wait_ms(&t->time, 1, now) +
                                 (t->is_deferred ? DEFER_MS : 1));
        talk_allow_silence(t, t->silence_ms);
    }
}

static void on_turn(void *arg)
{
    struct talk *t = arg;

    conn_resume(t->conn);
    on_readable(t);
}

/* ---- Life --------------------------------------------------------------- */

static void on_drained(void *arg)
{
    struct talk *t = arg;

    t->ops->on_room(t->arg);
}

static void on_close(void *arg, int code, const char *why)
{
    log_trace("lan", "%s: %s", err_word(code), why != NULL ? why : "");
    end(arg);
}

static struct tlsctx *make_tls(char pubkey[PUBKEY_SIZE])
{
    uint8_t seed[PAIR_SECRET];
    struct tlsctx *tls;
    struct cert *own;
    struct key *k;

    random_fill(seed, sizeof seed);
    k = pubkey_derive(seed, sizeof seed, PURPOSE);
    mem_wipe(seed, sizeof seed);
    pubkey_of(k, pubkey);
    own = cert_make_member(k, clock_wall());
    tls = tlsctx_new_group(k, own);
    cert_free(own);
    key_free(k);
    return tls;
}

void talk_accept(struct talk *t, int fd)
{
    static const struct conn_ops ops = {.on_open = on_open,
                                        .on_readable = on_readable,
                                        .on_drained = on_drained,
                                        .on_close = on_close};
    struct conn_setup setup = {.loop = t->loop,
                               .fd = fd,
                               .tls = make_tls(t->own_tls),
                               .is_server = t->called[0] == '\0',
                               .is_mostly_idle = true,
                               .ops = &ops,
                               .arg = t};
    struct sockaddr_storage own = {0};
    socklen_t size = sizeof own;
    unsigned unacked = TALK_UNACKED_MS;

    (void)getsockname(fd, (struct sockaddr *)&own, &size);
    address_host((struct sockaddr *)&own, t->own_host);
    (void)setsockopt(fd, IPPROTO_TCP, TCP_USER_TIMEOUT, &unacked,
                     sizeof unacked);
    t->conn = conn_new(&setup);
    tlsctx_unref(setup.tls);
    timer_start(t->silence, timeout_ms(TIMEOUT_CONNECT));
}

static void on_dialled(void *arg, int fd, const char *why)
{
    struct talk *t = arg;

    t->dial = NULL;
    if (fd < 0) {
        on_close(t, fd, why);
        return;
    }
    if (t->is_shared) {
        send_opening(t, fd);
    }
    talk_accept(t, fd);
}

void talk_dial(struct talk *t, const char *key, const char *host, uint16_t port,
               const char *from, bool is_shared)
{
    t->is_shared = is_shared;
    snprintf(t->called, sizeof t->called, "%s", key);
    t->dial = dial_start(t->loop, host, port, from, on_dialled, t);
}

void talk_begin(struct talk *t, const char *key, int fd)
{
    snprintf(t->called, sizeof t->called, "%s", key);
    talk_accept(t, fd);
}

struct talk *talk_new(struct loop *l, const struct keyring *ring,
                      const struct talk_ops *ops, void *arg)
{
    struct talk *t = mem_calloc(1, sizeof *t);

    t->loop = l;
    t->ring = ring;
    t->silence_ms = TALK_SILENCE_MS;
    t->ops = ops;
    t->arg = arg;
    buf_init(&t->in, JSONRPC_PUBLISH_MAX + 2 * CONN_RECORD);
    STAILQ_INIT(&t->calls);
    ratelimit_init(&t->time, TALK_MS_PER_SECOND, TALK_MS_BURST, clock_now_ms());
    t->turn = timer_new(l, on_turn, t);
    t->silence = timer_new(l, end, t);
    t->patience = timer_new(l, end, t);
    return t;
}

void talk_free(struct talk *t)
{
    while (!STAILQ_EMPTY(&t->calls)) {
        end_call(t, P2P_ECLOSED, NULL);
    }
    dial_cancel(t->dial);
    conn_free(t->conn);
    timer_free(t->turn);
    timer_free(t->silence);
    timer_free(t->patience);
    json_decref(t->asked);
    buf_close(&t->in);
    free(t);
}
