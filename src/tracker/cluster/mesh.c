/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tracker/cluster/mesh.h"

#include <netinet/in.h>
#include <netinet/tcp.h>
#include <stdlib.h>
#include <string.h>
#include <sys/queue.h>
#include <sys/socket.h>

#include "crypto/pubkey.h"
#include "crypto/tlsctx.h"
#include "net/conn.h"
#include "net/dial.h"
#include "net/loop.h"
#include "tracker/store/keys.h"
#include "util/buf.h"
#include "util/contact.h"
#include "util/log.h"
#include "util/map.h"
#include "util/mem.h"

/* Of Linux 6.15; older kernels refuse them. */
#ifndef TCP_RTO_MAX_MS
#define TCP_RTO_MAX_MS 44
#endif
#ifndef TCP_RTO_MIN_US
#define TCP_RTO_MIN_US 45
#endif

enum {
    LENGTH = 8, /* bytes before a packet */
    READ_SIZE = 64 * 1024,
    QUEUE_MAX = 4 * PACKET_MAX,
    INLETS_MAX = 64, /* then the one that is silent longest ends */
    REDIAL_MS = 100,
    STRANGER_MS = 5000, /* the same after somebody else answered */
    DEAD_MS = 3000,     /* TCP alone would wait minutes after a cut is healed */
    DEAD_CAPPED_MS = 10000, /* the same where it repeats each second */
    REPEAT_MIN_MS = 50,     /* above the 40 ms of a delayed ACK */
    REPEAT_MAX_MS = 1000,   /* the least that the kernel takes */
};

struct mesh_lane {
    struct mesh_route *route;
    struct dial *dial;
    struct conn *conn;
    bool is_open;
    int64_t dialled_ms;
};

struct mesh_route {
    struct mesh *mesh;
    struct contact contact;
    bool is_stranger;
    struct mesh_lane lanes[PACKET_LANES];
};

struct mesh_inlet {
    TAILQ_ENTRY(mesh_inlet) link;
    struct mesh *mesh;
    struct conn *conn;
    struct buf in;
    bool has_complained;
};

struct mesh {
    struct loop *loop;
    struct tlsctx *tls;
    char key[PUBKEY_SIZE];
    mesh_packet_cb cb;
    void *arg;
    struct map *routes; /* by address */
    TAILQ_HEAD(, mesh_inlet) inlets;
    unsigned inlet_count;
};

/* ---- Out ---------------------------------------------------------------- */

static void close_lane(struct mesh_lane *n)
{
    if (n->dial != NULL) {
        dial_cancel(n->dial);
    }
    conn_free(n->conn);
    n->dial = NULL;
    n->conn = NULL;
    n->is_open = false;
}

static void on_lane_open(void *arg)
{
    struct mesh_lane *n = arg;
    struct cert *shown = conn_peer_cert(n->conn);
    char key[PUBKEY_SIZE];

    n->is_open = shown != NULL && pubkey_of_cert(shown, key) &&
                 strcmp(key, n->route->mesh->key) == 0;
    cert_free(shown);
    if (!n->is_open && !n->route->is_stranger) {
        log_warn("cluster",
                 "the tracker at %s has not the secret of this cluster",
                 conn_address(n->conn));
    }
    n->route->is_stranger = !n->is_open;
    if (!n->is_open) {
        close_lane(n);
    }
}

/* No member answers here; reading finds the end of the connection. */
static void on_lane_readable(void *arg)
{
    struct mesh_lane *n = arg;
    char byte;

    if (conn_read(n->conn, &byte, 1) > 0) {
        close_lane(n);
    }
}

static void on_lane_close(void *arg, int code, const char *why)
{
    struct mesh_lane *n = arg;

    (void)code;
    log_trace("cluster", "%s: %s", conn_address(n->conn),
              why == NULL ? "closed" : why);
    close_lane(n);
}

static const struct conn_ops lane_ops = {.on_open = on_lane_open,
                                         .on_readable = on_lane_readable,
                                         .on_close = on_lane_close};

static bool set_option(int fd, int option, int value)
{
    return setsockopt(fd, IPPROTO_TCP, option, &value, sizeof(value)) == 0;
}

/* Heartbeats and commands are few and small, so TCP repeats a lost one only
 * after a time-out: 200 ms or more, and twice as long each time. */
static void tune(const struct mesh_lane *n, int fd)
{
    bool is_capped = set_option(fd, TCP_RTO_MAX_MS, REPEAT_MAX_MS);

    (void)set_option(fd, TCP_USER_TIMEOUT,
                     is_capped ? DEAD_CAPPED_MS : DEAD_MS);
    if (n != &n->route->lanes[PACKET_BULK]) {
        (void)set_option(fd, TCP_THIN_LINEAR_TIMEOUTS, 1);
        (void)set_option(fd, TCP_RTO_MIN_US, REPEAT_MIN_MS * 1000);
    }
}

static void on_dialled(void *arg, int fd, const char *why)
{
    struct mesh_lane *n = arg;
    const struct mesh *m = n->route->mesh;

    n->dial = NULL;
    if (fd < 0) {
        log_trace("cluster", "%s", why);
        return;
    }
    tune(n, fd);
    n->conn = conn_new(&(struct conn_setup){
        .loop = m->loop, .fd = fd, .tls = m->tls, .ops = &lane_ops, .arg = n});
}

static void keep_lane(struct mesh_lane *n)
{
    const struct mesh_route *r = n->route;
    int64_t now = loop_now_ms(r->mesh->loop);
    int64_t wait = r->is_stranger ? STRANGER_MS : REDIAL_MS;

    if (n->conn == NULL &&
        now - n->dialled_ms >= (n->dial != NULL ? DEAD_MS : wait)) {
        close_lane(n);
        n->dialled_ms = now;
        n->dial = dial_start(r->mesh->loop, r->contact.host, r->contact.port,
                             NULL, on_dialled, n);
    }
}

static struct mesh_route *route_to(struct mesh *m, const char *address)
{
    struct mesh_route *r = map_get_text(m->routes, address);
    struct contact contact;

    if (r == NULL && contact_parse(address, &contact, NULL) == 0) {
        r = mem_calloc(1, sizeof(*r));
        r->mesh = m;
        r->contact = contact;
        for (int i = 0; i < PACKET_LANES; i++) {
            r->lanes[i].route = r;
        }
        map_put_text(m->routes, address, r);
    }
    return r;
}

void mesh_send(struct mesh *m, const char *address, const uint8_t *bytes,
               size_t size, enum packet_lane lane)
{
    struct mesh_route *r = route_to(m, address);
    uint8_t length[LENGTH];
    bool is_held_up;

    if (r == NULL) {
        return;
    }
    /* On a lossy path TCP can hold one connection up for seconds. Urgent
     * packets may come twice and in any order, so they then take all lanes. */
    is_held_up = lane == PACKET_URGENT &&
                 (!r->lanes[lane].is_open ||
                  conn_is_unheard(r->lanes[lane].conn, REPEAT_MIN_MS));
    packet_put_number(length, size);
    for (struct mesh_lane *n = r->lanes; n < r->lanes + PACKET_LANES; n++) {
        keep_lane(n);
        if ((n == &r->lanes[lane] || is_held_up) && n->is_open &&
            conn_queued(n->conn) < QUEUE_MAX) {
            conn_write(n->conn, length, sizeof(length));
            conn_write(n->conn, bytes, size);
        }
    }
}

/* ---- In ----------------------------------------------------------------- */

static void free_inlet(struct mesh *m, struct mesh_inlet *i)
{
    TAILQ_REMOVE(&m->inlets, i, link);
    m->inlet_count--;
    conn_free(i->conn);
    buf_close(&i->in);
    free(i);
}

static void take_packets(struct mesh_inlet *i)
{
    while (buf_length(&i->in) >= LENGTH &&
           packet_number(buf_head(&i->in)) <= buf_length(&i->in) - LENGTH) {
        size_t size = (size_t)packet_number(buf_head(&i->in));
        struct packet p;

        if (packet_decode(buf_head(&i->in) + LENGTH, size, &p)) {
            i->mesh->cb(i->mesh->arg, &p);
        } else if (!i->has_complained) {
            i->has_complained = true;
            log_warn("cluster",
                     "%s says something that this version does not know",
                     conn_address(i->conn));
        }
        buf_consume(&i->in, LENGTH + size);
    }
}

static void on_inlet_readable(void *arg)
{
    struct mesh_inlet *i = arg;
    uint8_t *at;

    TAILQ_REMOVE(&i->mesh->inlets, i, link);
    TAILQ_INSERT_TAIL(&i->mesh->inlets, i, link);
    while ((at = buf_reserve(&i->in, READ_SIZE)) != NULL) {
        ssize_t n = conn_read(i->conn, at, READ_SIZE);

        if (n <= 0) {
            return;
        }
        buf_commit(&i->in, (size_t)n);
        take_packets(i);
        if (n < READ_SIZE) {
            return;
        }
    }
    free_inlet(i->mesh, i); /* no packet is that long */
}

static void on_inlet_close(void *arg, int code, const char *why)
{
    struct mesh_inlet *i = arg;

    (void)code;
    (void)why;
    free_inlet(i->mesh, i);
}

static const struct conn_ops inlet_ops = {.on_readable = on_inlet_readable,
                                          .on_close = on_inlet_close};

bool mesh_adopt(struct mesh *m, struct conn *conn, const char *key)
{
    struct mesh_inlet *i;

    if (strcmp(key, m->key) != 0) {
        return false;
    }
    if (m->inlet_count == INLETS_MAX) {
        free_inlet(m, TAILQ_FIRST(&m->inlets));
    }
    i = mem_calloc(1, sizeof(*i));
    i->mesh = m;
    i->conn = conn;
    buf_init(&i->in, LENGTH + PACKET_MAX + READ_SIZE);
    TAILQ_INSERT_TAIL(&m->inlets, i, link);
    m->inlet_count++;
    conn_set_ops(conn, &inlet_ops, i);
    return true;
}

/* ---- Life --------------------------------------------------------------- */

struct mesh *mesh_new(struct loop *l, const struct keys *keys,
                      mesh_packet_cb cb, void *arg)
{
    struct mesh *m = mem_calloc(1, sizeof(*m));

    m->loop = l;
    m->tls = tlsctx_new_group(keys->key, keys->cert);
    pubkey_of(keys->key, m->key);
    m->cb = cb;
    m->arg = arg;
    m->routes = map_new();
    TAILQ_INIT(&m->inlets);
    return m;
}

static void free_route(void *value)
{
    struct mesh_route *r = value;

    for (int i = 0; i < PACKET_LANES; i++) {
        close_lane(&r->lanes[i]);
    }
    free(r);
}

void mesh_free(struct mesh *m)
{
    while (!TAILQ_EMPTY(&m->inlets)) {
        free_inlet(m, TAILQ_FIRST(&m->inlets));
    }
    map_free(m->routes, free_route);
    tlsctx_unref(m->tls);
    free(m);
}
