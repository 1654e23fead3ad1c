/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "http/httpd.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>
#include <sys/queue.h>
#include <sys/resource.h>
#include <sys/socket.h>

#include "crypto/tlsctx.h"
#include "net/address.h"
#include "net/conn.h"
#include "net/listener.h"
#include "net/loop.h"
#include "net/readable.h"
#include "util/buf.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/map.h"
#include "util/mem.h"
#include "wire/httpbody.h"
#include "wire/httpreq.h"

/*   READING --head--> ANSWERING --httpd_end--> SENDING --all left--> READING
 *                         |                       |
 *                         +-------> CLOSING <-----+ without keep-alive
 *
 * No head is read until an answer has left, so who does not read cannot make
 * answers pile up. One timer bounds every phase.
 */
enum phase { READING, ANSWERING, SENDING, CLOSING };

enum {
    ADDRESS_SHARE = 16, /* an address with more connections makes room first */
    MANY_ANSWERS = 32,  /* beyond these, each holds less in memory */
    LEAN_UNSENT = 65536,
    HEAD_MAX = 65536, /* bytes of an answer's head */
    TLS_HANDSHAKE = 22,
};

/* An IPv4 address or an IPv6 /64. */
struct origin {
    char key[ADDRESS_TEXT_MAX];
    unsigned count;
};

/* A connection, which has one exchange at a time. */
struct httpd_exchange {
    TAILQ_ENTRY(httpd_exchange) link;
    struct httpd *server;
    struct origin *origin;
    char *address;
    int fd;                      /* until there is a conn */
    struct readable *first_byte; /* which tells TLS from clear text */
    struct conn *conn;
    struct timer *timer;
    enum phase phase;
    struct buf in;
    struct httpreq *request;    /* while ANSWERING */
    struct httpbody body;       /* of that */
    void (*on_more)(void *arg); /* while the handler waits for it */
    const struct httpd_watch *watch;
    void *arg;
    uint64_t owed; /* bytes of the body */
    struct gate_facts facts;
    bool has_head;
    bool keep_alive;
    bool lacks_tls;
};

struct httpd {
    struct httpd_setup setup;
    struct listener *listener;
    /* Longest without progress first. */
    TAILQ_HEAD(httpd_exchanges, httpd_exchange) all;
    struct map *origins;
    unsigned count;
    unsigned answering;
};

/* ---- One connection ----------------------------------------------------- */

static void note_progress(struct httpd_exchange *x, int64_t patience_ms)
{
    TAILQ_REMOVE(&x->server->all, x, link);
    TAILQ_INSERT_TAIL(&x->server->all, x, link);
    timer_start(x->timer, patience_ms);
}

/* Who asks for more while an answer is stuck is no paused player. */
static int64_t stall_ms(const struct httpd_exchange *x)
{
    if (x->on_more != NULL) {
        return HTTPD_BODY_MS;
    }
    return x->phase == SENDING && buf_length(&x->in) > 0
               ? HTTPD_REQUEST_MS
               : x->server->setup.stall_ms;
}

static void leave_handler(struct httpd_exchange *x, enum phase next)
{
    x->server->answering--;
    x->phase = next;
    x->watch = NULL;
    x->on_more = NULL;
    free(x->request);
    x->request = NULL;
}

static void drop(struct httpd_exchange *x)
{
    struct httpd *h = x->server;

    if (x->phase == ANSWERING) {
        x->watch->on_gone(x->arg);
        leave_handler(x, CLOSING);
        conn_cut(x->conn);
    }
    TAILQ_REMOVE(&h->all, x, link);
    h->count--;
    if (--x->origin->count == 0) {
        free(map_remove_text(h->origins, x->origin->key));
    }
    readable_free(x->first_byte);
    fd_close(x->fd);
    conn_free(x->conn);
    timer_free(x->timer);
    buf_close(&x->in);
    free(x->address);
    free(x);
}

static void refuse(struct httpd_exchange *x, int status, const char *allow)
{
    struct buf out;

    buf_init(&out, HEAD_MAX);
    (void)httpreq_answer_error(&out, status, allow);
    conn_write(x->conn, buf_head(&out), buf_length(&out));
    buf_close(&out);
    x->phase = CLOSING;
    conn_finish(x->conn);
}

static void dispatch(struct httpd_exchange *x, const struct httpreq *r)
{
    static const char hint[] = "Please begin the address with https://\n";
    struct httpd *h = x->server;

    x->phase = ANSWERING;
    x->has_head = false;
    x->request = mem_alloc(sizeof *r);
    *x->request = *r;
    x->body = httpbody_of(r);
    h->answering++;
    conn_pause(x->conn);
    note_progress(x, stall_ms(x));
    if (x->lacks_tls) {
        x->request->keep_alive = false;
        httpd_answer(x, 400, "text/plain", "", hint, sizeof hint - 1);
    } else {
        h->setup.on_request(h->setup.arg, x, x->request);
    }
    assert(x->phase != ANSWERING || x->watch != NULL);
}

static void take_request(struct httpd_exchange *x)
{
    struct httpreq r;
    bool takes_bodies = x->server->setup.takes_bodies;
    const char *head = (const char *)buf_head(&x->in);
    int used = takes_bodies
                   ? httpreq_parse_with_body(head, buf_length(&x->in), &r)
                   : httpreq_parse(head, buf_length(&x->in), &r);

    if (used < 0) {
        refuse(x, -used, NULL);
    } else if (used == 0) {
        if (buf_length(&x->in) >= HTTPREQ_HEAD_MAX) {
            refuse(x, 431, NULL);
        }
    } else if (!takes_bodies && strcmp(r.method, "GET") != 0 &&
               strcmp(r.method, "HEAD") != 0) {
        refuse(x, 405, "GET, HEAD");
    } else {
        buf_consume(&x->in, (size_t)used);
        dispatch(x, &r);
    }
}

static void on_readable(void *arg)
{
    struct httpd_exchange *x = arg;
    void (*on_more)(void *arg) = x->on_more;

    if (on_more != NULL) {
        x->on_more = NULL;
        conn_pause(x->conn);
        note_progress(x, stall_ms(x));
        on_more(x->arg);
    }
    while (x->phase == READING) {
        size_t room = HTTPREQ_HEAD_MAX - buf_length(&x->in);
        ssize_t n = conn_read(x->conn, buf_reserve(&x->in, room), room);

        if (n <= 0) {
            return;
        }
        if (buf_length(&x->in) == 0) {
            timer_start(x->timer, HTTPD_REQUEST_MS);
        }
        buf_commit(&x->in, (size_t)n);
        take_request(x);
    }
}

/* The kernel has the whole answer. conn_finish() has no patience with a paused
 * player, so it comes only now. */
static void after_answer(struct httpd_exchange *x)
{
    note_progress(x, HTTPD_KEEP_ALIVE_MS);
    if (!x->keep_alive) {
        x->phase = CLOSING;
        conn_finish(x->conn);
        return;
    }
    x->phase = READING;
    conn_resume(x->conn);
    if (buf_length(&x->in) > 0) {
        take_request(x);
    }
}

static void on_drained(void *arg)
{
    struct httpd_exchange *x = arg;

    if (x->phase == SENDING && conn_queued(x->conn) == 0) {
        after_answer(x);
    } else if (x->phase == SENDING || x->phase == ANSWERING) {
        note_progress(x, stall_ms(x));
        if (x->watch != NULL && x->watch->on_room != NULL &&
            httpd_has_room(x)) {
            x->watch->on_room(x->arg);
        }
    }
}

static void on_timer(void *arg)
{
    struct httpd_exchange *x = arg;

    if (x->phase == SENDING && conn_queued(x->conn) == 0) {
        after_answer(x);
    } else {
        drop(x);
    }
}

static void on_open(void *arg)
{
    (void)arg;
}

static void on_close(void *arg, int code, const char *why)
{
    (void)code;
    (void)why;
    drop(arg);
}

/* A player that seeks hangs up; what is fetched for it would be in vain. What
 * has arrived of a body is still worth reading. */
static void on_ended(void *arg)
{
    struct httpd_exchange *x = arg;

    if (x->phase == ANSWERING && x->body.state == HTTPBODY_DONE) {
        drop(x);
    }
}

static void open_conn(struct httpd_exchange *x, struct tlsctx *tls)
{
    static const struct conn_ops ops = {on_open, on_readable, on_drained,
                                        on_close, on_ended};
    struct conn_setup setup = {.loop = x->server->setup.loop,
                               .fd = x->fd,
                               .tls = tls,
                               .is_server = true,
                               .ops = &ops,
                               .arg = x};

    x->conn = conn_new(&setup);
    x->fd = -1;
}

static void on_first_byte(void *arg)
{
    struct httpd_exchange *x = arg;
    uint8_t byte = TLS_HANDSHAKE;

    (void)recv(x->fd, &byte, 1, MSG_PEEK);
    readable_free(x->first_byte);
    x->first_byte = NULL;
    x->lacks_tls = byte != TLS_HANDSHAKE;
    open_conn(x, x->lacks_tls ? NULL : x->server->setup.tls);
}

/* ---- For the handler ---------------------------------------------------- */

void httpd_watch(struct httpd_exchange *x, const struct httpd_watch *w,
                 void *arg)
{
    x->watch = w;
    x->arg = arg;
}

/* First what came along with the head. */
static ssize_t read_raw(struct httpd_exchange *x, uint8_t *data, size_t size)
{
    if (buf_length(&x->in) == 0) {
        return conn_read(x->conn, data, size);
    }
    size = size < buf_length(&x->in) ? size : buf_length(&x->in);
    memcpy(data, buf_head(&x->in), size);
    buf_consume(&x->in, size);
    return (ssize_t)size;
}

ssize_t httpd_read(struct httpd_exchange *x, uint8_t *data, size_t size,
                   void (*on_more)(void *arg))
{
    static const char go_on[] = "HTTP/1.1 100 Continue\r\n\r\n";
    size_t got = 0, wanted;
    ssize_t n;

    if (x->request->expects_continue) {
        x->request->expects_continue = false;
        conn_write(x->conn, go_on, sizeof go_on - 1);
    }
    while ((wanted = httpbody_wanted(&x->body, size - got)) > 0 &&
           (n = read_raw(x, data + got, wanted)) > 0) {
        got += httpbody_take(&x->body, data + got, (size_t)n) ? (size_t)n : 0;
    }
    if (x->body.state == HTTPBODY_BROKEN) {
        return P2P_EPROTO;
    }
    if (got == 0 && wanted > 0) {
        x->on_more = on_more;
        conn_resume(x->conn);
    }
    note_progress(x, stall_ms(x));
    return x->on_more != NULL ? P2P_EAGAIN : (ssize_t)got;
}

const char *httpd_address(const struct httpd_exchange *x)
{
    struct sockaddr_storage parsed;

    return x->server->setup.is_behind_proxy &&
                   address_from_host(x->request->real_ip, 0, &parsed)
               ? x->request->real_ip
               : x->address;
}

static bool is_busy(const struct httpd *h)
{
    return h->answering > MANY_ANSWERS;
}

bool httpd_begin(struct httpd_exchange *x, int status, const char *type,
                 uint64_t length, const char *fields)
{
    bool has_body = status != 304 && strcmp(x->request->method, "HEAD") != 0;
    struct buf out;

    assert(!x->has_head);
    if (x->body.state != HTTPBODY_DONE) {
        x->request->keep_alive = false;
        conn_pause(x->conn);
    }
    buf_init(&out, HEAD_MAX);
    x->has_head =
        httpreq_head(&out, x->request, status, type, length, fields) == 0;
    x->keep_alive = x->request->keep_alive;
    x->owed = x->has_head && has_body ? length : 0;
    /* The kernel takes megabytes, which only pays for a few long answers. */
    conn_set_unsent(x->conn, is_busy(x->server) || x->owed < CONN_LOW_WATER
                                 ? LEAN_UNSENT
                                 : 0);
    conn_write(x->conn, buf_head(&out), buf_length(&out));
    buf_close(&out);
    return x->owed > 0;
}

bool httpd_has_room(const struct httpd_exchange *x)
{
    return conn_takes_writes(x->conn) &&
           conn_queued(x->conn) < (is_busy(x->server) ? 1 : CONN_LOW_WATER);
}

const char *httpd_next_hop(const struct httpd_exchange *x)
{
    return conn_address(x->conn);
}

struct gate_facts httpd_measure(struct httpd_exchange *x)
{
    return gate_note(&x->facts, conn_rtt_us(x->conn),
                     conn_queued(x->conn) + conn_unacked(x->conn));
}

void httpd_write(struct httpd_exchange *x, const void *data, size_t size)
{
    assert(x->has_head && size <= x->owed);
    x->owed -= size;
    conn_write(x->conn, data, size);
}

void httpd_write_take(struct httpd_exchange *x, const void *data, size_t size,
                      void (*release)(void *arg), void *arg)
{
    assert(x->has_head && size <= x->owed);
    x->owed -= size;
    conn_write_take(x->conn, data, size, release, arg);
}

/* An answer that was written at once, as a page is, waits in memory. */
static void cut_unread(const struct httpd_exchange *newest)
{
    struct httpd_exchange *x;
    size_t sum = 0;

    TAILQ_FOREACH_REVERSE(x, &newest->server->all, httpd_exchanges, link)
    {
        if (x != newest && x->phase == SENDING &&
            conn_queued(x->conn) > LEAN_UNSENT &&
            (sum += conn_queued(x->conn)) > HTTPD_UNREAD_MAX) {
            x->phase = CLOSING;
            conn_cut(x->conn);
            timer_start(x->timer, 0);
        }
    }
}

void httpd_end(struct httpd_exchange *x)
{
    bool is_whole = x->has_head && x->owed == 0;

    assert(x->phase == ANSWERING);
    leave_handler(x, is_whole ? SENDING : CLOSING);
    if (!is_whole) {
        conn_cut(x->conn);
    } else if (conn_queued(x->conn) > LEAN_UNSENT) {
        cut_unread(x);
    }
    /* With an empty queue no on_drained will come. */
    timer_start(x->timer,
                conn_queued(x->conn) == 0 || !is_whole ? 0 : stall_ms(x));
}

void httpd_answer(struct httpd_exchange *x, int status, const char *type,
                  const char *fields, const void *body, size_t size)
{
    if (httpd_begin(x, status, type, size, fields)) {
        httpd_write(x, body, size);
    }
    httpd_end(x);
}

/* ---- The server --------------------------------------------------------- */

/* The origin that has most connections, if that is more than its share. */
static const struct origin *greediest(const struct httpd *h)
{
    const struct origin *found = NULL;
    const struct httpd_exchange *x;

    TAILQ_FOREACH(x, &h->all, link)
    {
        if (x->origin->count > (found != NULL ? found->count : ADDRESS_SHARE)) {
            found = x->origin;
        }
    }
    return found;
}

/* Who goes when all places are taken: the one longest without progress. A
 * quarter of the places is left to those who wait for no answer, or the six
 * connections that a browser opens at once would push each other out. */
static struct httpd_exchange *least_needed(const struct httpd *h)
{
    const struct origin *origin = greediest(h);
    struct httpd_exchange *first[2] = {NULL, NULL};
    unsigned count[2] = {0, 0};
    struct httpd_exchange *x;

    TAILQ_FOREACH(x, &h->all, link)
    {
        bool is_served = x->phase == ANSWERING || x->phase == SENDING;

        if ((origin == NULL || x->origin == origin) &&
            count[is_served]++ == 0) {
            first[is_served] = x;
        }
    }
    return first[count[true] > 3 * count[false]];
}

static struct origin *join_origin(struct httpd *h, const char *address)
{
    char key[ADDRESS_TEXT_MAX];
    struct origin *o;

    address_block(address, 32, 64, key);
    o = map_get_text(h->origins, key);
    if (o == NULL) {
        o = mem_calloc(1, sizeof *o);
        memcpy(o->key, key, sizeof key);
        (void)map_put_text(h->origins, key, o);
    }
    o->count++;
    return o;
}

static void on_accept(void *arg, int fd, const char *address)
{
    struct httpd *h = arg;
    struct httpd_exchange *x = mem_calloc(1, sizeof *x);

    if (h->count >= h->setup.connections) {
        drop(least_needed(h));
    }
    x->server = h;
    x->origin = join_origin(h, address);
    x->address = mem_strdup(address);
    x->fd = fd;
    buf_init(&x->in, HTTPREQ_HEAD_MAX);
    x->timer = timer_new(h->setup.loop, on_timer, x);
    timer_start(x->timer, HTTPD_REQUEST_MS);
    TAILQ_INSERT_TAIL(&h->all, x, link);
    h->count++;
    if (h->setup.tls == NULL) {
        open_conn(x, NULL);
    } else if (readable_new(h->setup.loop, fd, on_first_byte, x,
                            &x->first_byte) < 0) {
        drop(x);
    }
}

static unsigned default_connections(void)
{
    struct rlimit files;

    return getrlimit(RLIMIT_NOFILE, &files) == 0 &&
                   files.rlim_cur / 4 < HTTPD_CONNECTIONS
               ? (unsigned)(files.rlim_cur / 4)
               : HTTPD_CONNECTIONS;
}

int httpd_new(const struct httpd_setup *setup, struct httpd **out,
              struct err *e)
{
    struct httpd *h = mem_calloc(1, sizeof *h);
    int rv = listener_new(setup->loop, setup->host, setup->port, on_accept, h,
                          &h->listener, e);

    if (rv < 0) {
        free(h);
        return rv;
    }
    h->setup = *setup;
    h->setup.host = NULL; /* the caller's */
    if (setup->tls != NULL) {
        (void)tlsctx_ref(setup->tls);
    }
    if (setup->connections == 0) {
        h->setup.connections = default_connections();
    }
    if (setup->stall_ms == 0) {
        h->setup.stall_ms = HTTPD_STALL_MS;
    }
    h->origins = map_new();
    TAILQ_INIT(&h->all);
    *out = h;
    return 0;
}

uint16_t httpd_port(const struct httpd *h)
{
    return listener_port(h->listener);
}

const char *httpd_host(const struct httpd *h)
{
    return listener_host(h->listener);
}

void httpd_set_tls(struct httpd *h, struct tlsctx *tls)
{
    struct tlsctx *old = h->setup.tls;

    h->setup.tls = tlsctx_ref(tls);
    tlsctx_unref(old);
}

void httpd_free(struct httpd *h)
{
    struct httpd_exchange *x;

    if (h == NULL) {
        return;
    }
    listener_free(h->listener);
    while ((x = TAILQ_FIRST(&h->all)) != NULL) {
        drop(x);
    }
    map_free(h->origins, NULL);
    tlsctx_unref(h->setup.tls);
    free(h);
}
