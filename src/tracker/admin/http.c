/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tracker/admin/http.h"

#include <stdlib.h>
#include <string.h>

#include "http/httpd.h"
#include "tracker/admin/metrics.h"
#include "util/buf.h"
#include "util/mem.h"
#include "wire/httpreq.h"

enum { HTTP_CONNECTIONS = 64 }; /* monitoring needs one or two */

struct http {
    struct httpd *server;
    const struct http_ops *ops;
    void *arg;
};

static int write_health(const char *problem, struct buf *out)
{
    buf_printf(out, "%s\n", problem != NULL ? problem : "ok");
    return problem != NULL ? 503 : 200;
}

static void on_request(void *arg, struct httpd_exchange *x, struct httpreq *r)
{
    const struct http *h = arg;
    const char *type = "text/plain; charset=utf-8";
    int status = 200;
    struct buf body;

    buf_init(&body, METRICS_MAX);
    if (strcmp(r->path, "/metrics") == 0) {
        h->ops->write_metrics(h->arg, &body);
        type = "text/plain; version=0.0.4; charset=utf-8";
    } else if (strcmp(r->path, "/healthz") == 0) {
        status = write_health(h->ops->problem(h->arg), &body);
    } else if (strcmp(r->path, "/readyz") == 0) {
        status = write_health(h->ops->why_not_ready(h->arg), &body);
    } else if (strcmp(r->path, "/status") == 0) {
        h->ops->write_status(h->arg, &body);
        type = "application/json";
    } else if (strcmp(r->path, "/announce") == 0) {
        h->ops->announce(h->arg, r->query, httpd_address(x), &body);
        type = "text/plain";
        /* A pass key takes a while to check, so each costs a connection. */
        r->keep_alive = false;
    } else if (strcmp(r->path, "/scrape") == 0) {
        h->ops->scrape(h->arg, r->query, &body);
        type = "text/plain";
        r->keep_alive = false;
    } else {
        buf_append_text(&body, "not found\n");
        status = 404;
    }
    httpd_answer(x, status, type,
                 "Cache-Control: no-store\r\n"
                 "X-Content-Type-Options: nosniff\r\n",
                 buf_head(&body), buf_length(&body));
    buf_close(&body);
}

int http_new(struct loop *l, const char *host, uint16_t port,
             const struct http_ops *ops, void *arg, struct http **out,
             struct err *e)
{
    struct http *h = mem_calloc(1, sizeof(*h));
    struct httpd_setup setup = {.loop = l,
                                .host = host,
                                .port = port,
                                .connections = HTTP_CONNECTIONS,
                                .stall_ms = HTTPD_KEEP_ALIVE_MS,
                                .on_request = on_request,
                                .arg = h};
    int rv = httpd_new(&setup, &h->server, e);

    if (rv < 0) {
        free(h);
        return rv;
    }
    h->ops = ops;
    h->arg = arg;
    *out = h;
    return 0;
}

uint16_t http_port(const struct http *h)
{
    return httpd_port(h->server);
}

const char *http_host(const struct http *h)
{
    return httpd_host(h->server);
}

void http_free(struct http *h)
{
    if (h != NULL) {
        httpd_free(h->server);
        free(h);
    }
}
