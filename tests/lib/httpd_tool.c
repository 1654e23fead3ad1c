/* SPDX-License-Identifier: MIT */
/* httpd_tool CONNECTIONS STALL_MS [self | CHAIN KEY]: a server on the loopback
 * for tests/system/links/http_server.py. It prints its port and its key's pin.
 *
 * /N is N bytes that count modulo 251, /N?cut ends halfway, /N?never sends no
 * answer. /open is the number of these that have not ended, /address the
 * caller's. Without TLS it is behind a proxy.
 */
#include "config.h"

#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "crypto/cert.h"
#include "crypto/tlsctx.h"
#include "http/httpd.h"
#include "net/loop.h"
#include "util/clock.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/mem.h"
#include "wire/httpreq.h"

enum { PIECE = 251 * 256 };

struct download {
    struct httpd_exchange *exchange;
    uint64_t left;
    bool is_at_once;
};

static uint8_t piece[PIECE];
static unsigned open_count;

static void on_gone(void *arg)
{
    open_count--;
    free(arg);
}

static void on_room(void *arg)
{
    struct download *d = arg;

    while (d->left > 0 && (d->is_at_once || httpd_has_room(d->exchange))) {
        size_t size = d->left < PIECE ? (size_t)d->left : PIECE;

        httpd_write_take(d->exchange, piece, size, NULL, NULL);
        d->left -= size;
    }
    if (d->left == 0) {
        httpd_end(d->exchange);
        on_gone(d);
    }
}

static void on_request(void *arg, struct httpd_exchange *x, struct httpreq *r)
{
    static const struct httpd_watch watch = {on_room, on_gone};
    uint64_t size = strtoull(r->path + 1, NULL, 10);
    struct download *d;
    char text[16];

    (void)arg;
    if (strcmp(r->path, "/open") == 0) {
        (void)snprintf(text, sizeof text, "%u", open_count);
        httpd_answer(x, 200, "text/plain", "", text, strlen(text));
        return;
    }
    if (strcmp(r->path, "/address") == 0) {
        httpd_answer(x, 200, "text/plain", "", httpd_address(x),
                     strlen(httpd_address(x)));
        return;
    }
    d = mem_calloc(1, sizeof *d);
    d->exchange = x;
    d->is_at_once = strcmp(r->query, "once") == 0;
    open_count++;
    httpd_watch(x, &watch, d);
    if (strcmp(r->query, "never") == 0) {
        return;
    }
    if (httpd_begin(x, 200, "application/octet-stream", size, "")) {
        d->left = strcmp(r->query, "cut") == 0 ? size / 2 : size;
    }
    on_room(d);
}

static char *sign_own(struct tlsctx **out)
{
    struct key *k = key_new();
    struct cert *c = cert_make_web(k, clock_wall());
    char *pin = cert_key_pin(c);

    *out = tlsctx_new_web(k, c);
    cert_free(c);
    key_free(k);
    return pin;
}

static void on_signal(void *arg, int number)
{
    (void)number;
    loop_stop(arg);
}

int main(int argc, char **argv)
{
    struct httpd_setup setup = {.host = "127.0.0.1", .on_request = on_request};
    struct httpd *h = NULL;
    struct err e = {0};
    char *pin;

    if (argc < 3) {
        return 2;
    }
    if (argc == 5 && tlsctx_load_web(argv[3], argv[4], &setup.tls, &e) < 0) {
        printf("%s\n", e.text);
        return 1;
    }
    for (size_t i = 0; i < PIECE; i++) {
        piece[i] = (uint8_t)(i % 251);
    }
    fd_raise_limit();
    (void)signal(SIGPIPE, SIG_IGN);
    setup.loop = loop_new();
    setup.connections = (unsigned)strtoul(argv[1], NULL, 10);
    setup.stall_ms = strtol(argv[2], NULL, 10);
    pin = argc == 4 ? sign_own(&setup.tls) : mem_strdup("-");
    setup.is_behind_proxy = setup.tls == NULL;
    if (httpd_new(&setup, &h, &e) == 0 &&
        loop_on_signal(setup.loop, SIGTERM, on_signal, setup.loop) == 0) {
        printf("%u %s\n", (unsigned)httpd_port(h), pin);
        (void)fflush(stdout);
        loop_run(setup.loop, NULL);
    }
    httpd_free(h);
    tlsctx_unref(setup.tls);
    loop_free(setup.loop);
    free(pin);
    return open_count > 0;
}
