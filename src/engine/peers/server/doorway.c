/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/peers/server/doorway.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/queue.h>
#include <sys/socket.h>
#include <unistd.h>

#include "crypto/cert.h"
#include "net/address.h"
#include "net/conn.h"
#include "net/crowd.h"
#include "net/listener.h"
#include "net/loop.h"
#include "net/timeout.h"
#include "util/err.h"
#include "util/hex.h"
#include "util/log.h"
#include "util/mem.h"

/* Somebody who has not yet said what it wants. */
struct guest {
    struct crowd_place place; /* first: a place pointer is a guest pointer */
    LIST_ENTRY(guest) link;
    struct doorway *doorway;
    struct conn *conn;
    char address[CONN_ADDRESS_MAX]; /* without port */
    uint8_t hello[PEERMSG_HANDSHAKE];
    size_t size;
    struct timer *timer; /* runs once TLS is up */
};

struct doorway {
    struct loop *loop;
    struct listener *listener;
    struct tlsctx *tls;
    doorway_admits_cb admits;
    void (*on_trunk)(void *arg, struct conn *parcel, const char sni_hex[41]);
    void (*on_guest)(void *arg, struct conn *parcel,
                     const uint8_t handshake[PEERMSG_HANDSHAKE]);
    conn_opening_cb on_opening;
    void *arg;
    LIST_HEAD(, guest) guests;
    struct crowd *crowd; /* the same ones */
};

/* Forget the guest; its connection is left to the caller. */
static void guest_free(struct guest *g, bool got_in)
{
    crowd_leave(g->doorway->crowd, &g->place, got_in);
    LIST_REMOVE(g, link);
    timer_free(g->timer);
    free(g);
}

static void turn_away(struct guest *g)
{
    conn_free(g->conn);
    guest_free(g, false);
}

static void on_late(void *arg)
{
    turn_away(arg);
}

static void on_open(void *arg)
{
    struct guest *g = arg;
    struct doorway *d = g->doorway;
    struct cert *leaf = conn_peer_cert(g->conn);
    char named[41];

    if (leaf == NULL || !conn_sni(g->conn, named) ||
        !d->admits(d->arg, named, leaf)) {
        log_trace("doorway", "%s: no member has this key", g->address);
        turn_away(g);
    } else if (conn_is_trunk(g->conn)) {
        struct conn *parcel = conn_detach(g->conn);

        guest_free(g, true);
        d->on_trunk(d->arg, parcel, named);
    } else {
        timer_start(g->timer, timeout_ms(TIMEOUT_CONNECT));
    }
    cert_free(leaf);
}

/* TLS chose the group by the SNI; the handshake must mean the same item, so
 * that one name decides about both. */
static bool names_agree(const struct guest *g)
{
    struct peermsg_handshake h;
    char named[41], asked[41];

    if (peermsg_read_handshake(g->hello, &h) < 0 || !conn_sni(g->conn, named)) {
        return false;
    }
    hex_encode(h.info_hash, sizeof h.info_hash, asked);
    return strcmp(named, asked) == 0;
}

static void on_readable(void *arg)
{
    struct guest *g = arg;
    struct doorway *d = g->doorway;
    uint8_t hello[PEERMSG_HANDSHAKE];
    struct conn *parcel;

    while (g->size < sizeof g->hello) {
        ssize_t n =
            conn_read(g->conn, g->hello + g->size, sizeof g->hello - g->size);

        if (n <= 0) {
            return;
        }
        g->size += (size_t)n;
    }
    if (!names_agree(g)) {
        log_trace("doorway", "%s: SNI and handshake differ", g->address);
        turn_away(g);
        return;
    }
    memcpy(hello, g->hello, sizeof hello);
    parcel = conn_detach(g->conn);
    guest_free(g, true);
    d->on_guest(d->arg, parcel, hello);
}

static void on_close(void *arg, int code, const char *why)
{
    struct guest *g = arg;

    log_trace("doorway", "%s: %s: %s", g->address, err_word(code),
              why != NULL ? why : "");
    turn_away(g);
}

static void on_opening(void *arg, int fd, const struct opening *o)
{
    struct guest *g = arg;

    g->doorway->on_opening(g->doorway->arg, fd, o);
    turn_away(g);
}

static const struct conn_ops conn_calls = {
    .on_open = on_open,
    .on_readable = on_readable,
    .on_close = on_close,
};

static void add_guest(struct doorway *d, int fd, const char *address,
                      enum way_kind way)
{
    int64_t now = loop_now_ms(d->loop);
    struct crowd_place *leaves;
    struct guest *g;
    struct conn_setup setup = {.loop = d->loop,
                               .fd = fd,
                               .tls = d->tls,
                               .is_server = true,
                               .ops = &conn_calls};

    if (!crowd_knock(d->crowd, address, now, &leaves)) {
        log_trace("doorway", "%s: too many wait", address);
        close(fd);
        return;
    }
    if (leaves != NULL) {
        turn_away((struct guest *)leaves);
    }
    g = mem_calloc(1, sizeof *g);
    g->doorway = d;
    (void)snprintf(g->address, sizeof g->address, "%s", address);
    LIST_INSERT_HEAD(&d->guests, g, link);
    crowd_enter(d->crowd, &g->place, address, now);
    g->timer = timer_new(d->loop, on_late, g);
    setup.arg = g;
    setup.on_opening = d->on_opening != NULL ? on_opening : NULL;
    g->conn = conn_new(&setup);
    conn_set_way(g->conn, &(struct way){.kind = way});
}

static void on_accept(void *arg, int fd, const char *address)
{
    add_guest(arg, fd, address, WAY_DIRECT);
}

void doorway_take(struct doorway *d, int fd, bool is_relayed)
{
    struct sockaddr_storage other;
    char host[ADDRESS_TEXT_MAX];

    (void)carried_get_peer(fd, &other);
    address_host((struct sockaddr *)&other, host);
    add_guest(d, fd, host, is_relayed ? WAY_RELAY : WAY_DIRECT);
}

int doorway_new(const struct doorway_setup *setup, struct doorway **out,
                struct err *e)
{
    struct doorway *d = mem_calloc(1, sizeof *d);
    int rv;

    d->loop = setup->loop;
    d->admits = setup->admits;
    d->on_guest = setup->on_guest;
    d->on_opening = setup->on_opening;
    d->arg = setup->arg;
    rv = listener_new(setup->loop, setup->host, setup->port, on_accept, d,
                      &d->listener, e);
    if (rv < 0) {
        free(d);
        return rv;
    }
    LIST_INIT(&d->guests);
    d->crowd = crowd_new(DOORWAY_GUESTS, NULL);
    d->tls = tlsctx_new_peer_server(setup->find, setup->arg);
    d->on_trunk = setup->on_trunk;
    if (d->on_trunk != NULL) {
        tlsctx_allow_trunks(d->tls);
    }
    *out = d;
    return 0;
}

uint16_t doorway_port(const struct doorway *d)
{
    return listener_port(d->listener);
}

void doorway_free(struct doorway *d)
{
    struct guest *g;

    if (d == NULL) {
        return;
    }
    while ((g = LIST_FIRST(&d->guests)) != NULL) {
        turn_away(g);
    }
    crowd_free(d->crowd);
    listener_free(d->listener);
    tlsctx_unref(d->tls);
    free(d);
}
