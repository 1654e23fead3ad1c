/* SPDX-License-Identifier: MIT */
/* httpd: an HTTP/1.1 server on one event loop, with or without TLS.
 *
 * on_request gives the handler an exchange: one request and its response. The
 * handler calls httpd_begin(), at once or later. It then calls httpd_write()
 * while httpd_has_room(), continues after each on_room, and finishes with
 * httpd_end(). If the connection breaks, times out or is evicted for a new one,
 * on_gone is called instead.
 *
 * The exchange belongs to the handler until httpd_end() or on_gone, and is
 * invalid from then on. No httpd function invokes a callback, except
 * httpd_free(), and httpd_write_take() its release function.
 */
#ifndef P2P_HTTP_HTTPD_H
#define P2P_HTTP_HTTPD_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <sys/types.h>

#include "net/gate.h"

struct err;
struct httpd;
struct httpd_exchange; /* one request and its response */
struct httpreq;
struct loop;
struct tlsctx;

enum {
    HTTPD_CONNECTIONS = 1024,
    /* Time to receive a request's head; a defence against Slowloris. */
    HTTPD_REQUEST_MS = 10000,
    HTTPD_KEEP_ALIVE_MS = 60000, /* between two requests */
    HTTPD_BODY_MS = 60000,       /* between two bytes of a request's body */
    /* A response may stall this long, because a media player may be paused. */
    HTTPD_STALL_MS = 3600000,
    /* Most bytes that large, ended responses may keep queued for slow clients.
     * Beyond that the stalest connections are reset. */
    HTTPD_UNREAD_MAX = 32 * 1024 * 1024,
};

struct httpd_setup {
    struct loop *loop;
    const char *host;   /* as for listener_new() */
    uint16_t port;      /* 0: a free one */
    struct tlsctx *tls; /* NULL: plain HTTP; the server takes a reference */
    /* Most connections at once. 0: HTTPD_CONNECTIONS, or a quarter of the
     * process's descriptor limit if that is less. */
    unsigned connections;
    int64_t stall_ms;     /* timeout of a stalled response; 0: HTTPD_STALL_MS */
    bool is_behind_proxy; /* take the client's address from X-Real-IP */
    /* Accept request bodies and any method; if false, only GET and HEAD. */
    bool takes_bodies;
    /* `r` lives as long as `x`. Clear r->keep_alive before httpd_begin() to
     * close the connection after the response. */
    void (*on_request)(void *arg, struct httpd_exchange *x, struct httpreq *r);
    void *arg;
};

/* Start listening. Returns 0, or an error of listener_new() with a message in
 * `e`. */
int httpd_new(const struct httpd_setup *setup, struct httpd **out,
              struct err *e);
uint16_t httpd_port(const struct httpd *h);
const char *httpd_host(const struct httpd *h);
/* Use `tls` for new connections. The server takes its own reference. */
void httpd_set_tls(struct httpd *h, struct tlsctx *tls);

/* Close all connections; open exchanges get on_gone. Must not be called from a
 * callback. NULL is allowed. */
void httpd_free(struct httpd *h);

struct httpd_watch {
    /* Queued bytes were sent, and httpd_has_room() is true. May be NULL. */
    void (*on_room)(void *arg);
    /* The connection is lost, and the exchange is invalid. */
    void (*on_gone)(void *arg);
};

/* Set the exchange's callbacks. Required if the handler keeps `x` after
 * on_request returns. `w` is borrowed. */
void httpd_watch(struct httpd_exchange *x, const struct httpd_watch *w,
                 void *arg);

/* Read up to `size` bytes of the request's body. Returns their number, 0 at the
 * end of the body, or P2P_EPROTO for malformed chunked encoding. After
 * P2P_EAGAIN, `on_more` is called with the `arg` of httpd_watch(). Responding
 * before the body is read to its end closes the connection after the
 * response. */
ssize_t httpd_read(struct httpd_exchange *x, uint8_t *data, size_t size,
                   void (*on_more)(void *arg));

/* Returns the client's IP address, without port; valid as long as `x`. */
const char *httpd_address(const struct httpd_exchange *x);

/* For pacing (net/gate.h): "ip:port" of the TCP peer, which may be a proxy, and
 * the connection's round-trip time and unacknowledged bytes. */
const char *httpd_next_hop(const struct httpd_exchange *x);
struct gate_facts httpd_measure(struct httpd_exchange *x);

/* Send the response's head; the arguments are as for httpreq_head(). Returns
 * true if `length` bytes of body must follow. Returns false if only httpd_end()
 * is left to do, as for HEAD, status 304 or an empty body. */
bool httpd_begin(struct httpd_exchange *x, int status, const char *type,
                 uint64_t length, const char *fields);

/* Whether the handler should write more now. Writes are never refused, so only
 * this check and the size of each write bound the memory that a slow client
 * takes. */
bool httpd_has_room(const struct httpd_exchange *x);

/* Send a part of the body, like conn_write() and conn_write_take(). `release`
 * may run after the exchange has ended. */
void httpd_write(struct httpd_exchange *x, const void *data, size_t size);
void httpd_write_take(struct httpd_exchange *x, const void *data, size_t size,
                      void (*release)(void *arg), void *arg);

/* End the exchange. If the head or a part of the body has not been written, the
 * connection is reset at once and queued data is dropped. That is the way to
 * abort a response. */
void httpd_end(struct httpd_exchange *x);

/* Send a whole response: httpd_begin(), httpd_write() and httpd_end() in
 * one. */
void httpd_answer(struct httpd_exchange *x, int status, const char *type,
                  const char *fields, const void *body, size_t size);

#endif /* P2P_HTTP_HTTPD_H */
