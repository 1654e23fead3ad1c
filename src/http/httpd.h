/* SPDX-License-Identifier: MIT */
/* httpd: an HTTP/1.1 server on one loop, with or without TLS.
 *
 * Happy path: on_request -> now or later httpd_begin() -> httpd_write() while
 * httpd_has_room(), again after each on_room -> httpd_end().
 * Failure: the connection breaks or has to make room: on_gone.
 * An exchange is the handler's until httpd_end() or on_gone, and invalid from
 * then on. No httpd function calls back, but for httpd_free() and the release
 * function of httpd_write_take().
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
struct httpd_exchange; /* one request and its answer */
struct httpreq;
struct loop;
struct tlsctx;

enum {
    HTTPD_CONNECTIONS = 1024,
    HTTPD_REQUEST_MS = 10000,    /* for a whole request: no slow loris */
    HTTPD_KEEP_ALIVE_MS = 60000, /* between two requests */
    HTTPD_BODY_MS = 60000,       /* between two bytes of a request's body */
    HTTPD_STALL_MS = 3600000,    /* a player may pause so long */
    HTTPD_UNREAD_MAX = 32 * 1024 * 1024, /* of long answers that have ended */
};

struct httpd_setup {
    struct loop *loop;
    const char *host;     /* as for listener_new() */
    uint16_t port;        /* 0: a free one */
    struct tlsctx *tls;   /* NULL: clear text; referenced */
    unsigned connections; /* at once; 0: HTTPD_CONNECTIONS, or a quarter of the
                             process's descriptors if that is less */
    int64_t stall_ms;     /* an answer may stand still; 0: HTTPD_STALL_MS */
    bool is_behind_proxy; /* believe X-Real-IP */
    bool takes_bodies;    /* and all methods; else only GET and HEAD */
    /* `r` lives as long as `x`. Clear r->keep_alive to close afterwards. */
    void (*on_request)(void *arg, struct httpd_exchange *x, struct httpreq *r);
    void *arg;
};

/* Codes as of listener_new(). */
int httpd_new(const struct httpd_setup *setup, struct httpd **out,
              struct err *e);
uint16_t httpd_port(const struct httpd *h);
const char *httpd_host(const struct httpd *h);
void httpd_set_tls(struct httpd *h, struct tlsctx *tls); /* for new callers */

/* Open exchanges get on_gone. Not inside a callback; NULL is allowed. */
void httpd_free(struct httpd *h);

struct httpd_watch {
    void (*on_room)(void *arg); /* bytes left and there is room; may be NULL */
    void (*on_gone)(void *arg);
};

/* Needed by whoever keeps `x` beyond on_request. */
void httpd_watch(struct httpd_exchange *x, const struct httpd_watch *w,
                 void *arg);

/* The next bytes of the request's body: how many, or 0 at its end. P2P_EPROTO
 * for bad chunks. P2P_EAGAIN: `on_more` follows, with the watch's `arg`. An
 * answer before the end closes the connection. */
ssize_t httpd_read(struct httpd_exchange *x, uint8_t *data, size_t size,
                   void (*on_more)(void *arg));

/* The caller's address, without port; valid as long as `x`. */
const char *httpd_address(const struct httpd_exchange *x);

/* For a gate: "ip:port" of the caller or its proxy, and the way there. */
const char *httpd_next_hop(const struct httpd_exchange *x);
struct gate_facts httpd_measure(struct httpd_exchange *x);

/* Send the head; arguments as for httpreq_head(). True when `length` bytes are
 * to follow; false (HEAD, 304, empty) when only httpd_end() is left to do. */
bool httpd_begin(struct httpd_exchange *x, int status, const char *type,
                 uint64_t length, const char *fields);

/* Whether to write more now. Writing is never refused: the memory of a slow
 * reader is bounded by this and by the size of the handler's pieces. */
bool httpd_has_room(const struct httpd_exchange *x);

/* A part of the body, as conn_write() and conn_write_take(). `release` may run
 * after the exchange has ended. */
void httpd_write(struct httpd_exchange *x, const void *data, size_t size);
void httpd_write_take(struct httpd_exchange *x, const void *data, size_t size,
                      void (*release)(void *arg), void *arg);

/* Done. If the head or a part of the body is missing, the connection is reset
 * at once and what has not left is dropped: that is how an answer is cut. */
void httpd_end(struct httpd_exchange *x);

/* Begin, write and end in one. */
void httpd_answer(struct httpd_exchange *x, int status, const char *type,
                  const char *fields, const void *body, size_t size);

#endif /* P2P_HTTP_HTTPD_H */
