/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/server/ferry.h"

#include <stdlib.h>
#include <string.h>

#include "crypto/cert.h"
#include "engine/tracker/membership.h"
#include "net/conn.h"
#include "util/err.h"
#include "util/map.h"
#include "util/mem.h"

/* The pier is the end at the trunk, the landing the one at the item. They know
 * each other by a number. The landing goes first: CARGO_CLOSE ends the pier. */

enum { LOAD_BYTES = 65536 };

enum cargo_kind {
    /* to the landing */
    CARGO_OPEN,     /* far, membership; bytes: the greeting */
    CARGO_RECEIVED, /* bytes; comes back as CARGO_READ */
    CARGO_SENT,
    CARGO_ENDED, /* value: the code; bytes: why */
    /* to the pier */
    CARGO_READ,
    CARGO_WRITE,  /* bytes */
    CARGO_LEND,   /* lent, size, release, owner; comes back as CARGO_SENT */
    CARGO_UNSENT, /* value */
    CARGO_CLOSE,  /* value: it is cut */
};

struct cargo {
    enum cargo_kind kind;
    uint64_t number;
    int64_t value;
    uint32_t rtt_us;
    struct conn_far *far;
    struct membership *membership;
    struct ferry *lender; /* while its trunk has the bytes */
    const void *lent;
    void (*release)(void *owner);
    void *owner;
    size_t size;
    uint8_t bytes[];
};

struct pier {
    struct ferry *ferry;
    uint64_t number;
    struct conn *channel;
};

struct landing {
    struct ferry *ferry; /* NULL: gone */
    uint64_t number;
    struct conn *conn;
    const uint8_t *unread;
    size_t unread_size;
    size_t lent; /* bytes */
    uint32_t rtt_us;
};

struct ferry {
    struct loop *loop;
    void (*send)(void *arg, void *message);
    lobby_channel_cb cb;
    void *arg;
    struct map *piers, *landings; /* by number */
    uint64_t last_number;
    size_t under_way; /* memory of CARGO_RECEIVED */
};

static struct cargo *cargo_new(enum cargo_kind kind, uint64_t number,
                               const void *bytes, size_t size)
{
    struct cargo *c = mem_alloc(sizeof *c + size);

    *c = (struct cargo){.kind = kind, .number = number, .size = size};
    if (bytes != NULL) {
        memcpy(c->bytes, bytes, size);
    }
    return c;
}

void ferry_drop(void *message)
{
    struct cargo *c = message;

    if (c == NULL) {
        return;
    }
    if (c->release != NULL) {
        c->release(c->owner);
    }
    if (c->far != NULL) {
        cert_free(c->far->cert);
        free(c->far);
    }
    membership_unref(c->membership);
    free(c);
}

static void ship(const struct ferry *f, struct cargo *c)
{
    if (f != NULL) {
        f->send(f->arg, c);
    } else {
        ferry_drop(c);
    }
}

/* ---- At the trunk ------------------------------------------------------ */

static void on_readable(void *arg)
{
    const struct pier *p = arg;
    struct ferry *f = p->ferry;
    struct cargo *c = cargo_new(CARGO_RECEIVED, p->number, NULL, LOAD_BYTES);
    ssize_t n = 1;

    for (c->size = 0; c->size < LOAD_BYTES && n > 0;) {
        n = conn_read(p->channel, c->bytes + c->size, LOAD_BYTES - c->size);
        c->size += n > 0 ? (size_t)n : 0;
    }
    c = mem_resize(c, 1, sizeof *c + c->size);
    c->rtt_us = conn_rtt_us(p->channel);
    f->under_way += sizeof *c + c->size;
    if (f->under_way > FERRY_BYTES) {
        conn_pause(p->channel);
    }
    ship(f, c);
}

static void on_close(void *arg, int code, const char *why)
{
    const struct pier *p = arg;
    struct cargo *c = cargo_new(CARGO_ENDED, p->number, why, strlen(why) + 1);

    c->value = code;
    ship(p->ferry, c);
}

static const struct conn_ops pier_calls = {
    .on_readable = on_readable,
    .on_close = on_close,
};

void ferry_take(struct ferry *f, struct membership *m, struct conn *channel,
                const uint8_t greeting[TRUNK_GREETING])
{
    struct pier *p;
    struct cargo *c;

    if (map_count(f->piers) >= FERRY_CHANNELS) {
        conn_free(channel);
        return;
    }
    f->last_number++;
    p = mem_alloc(sizeof *p);
    *p = (struct pier){f, f->last_number, channel};
    (void)map_put(f->piers, &p->number, sizeof p->number, p);
    conn_set_ops(channel, &pier_calls, p);
    c = cargo_new(CARGO_OPEN, p->number, greeting, TRUNK_GREETING);
    c->membership = membership_ref(m);
    c->far = mem_alloc(sizeof *c->far);
    conn_get_far(channel, c->far);
    ship(f, c);
}

static void pier_free(void *arg)
{
    struct pier *p = arg;

    conn_free(p->channel);
    free(p);
}

static void on_sent(void *arg)
{
    struct cargo *c = arg;

    c->kind = CARGO_SENT;
    ship(c->lender, c);
}

/* Only CARGO_READ may come after the pier is gone. */
static void unload_at_pier(struct ferry *f, struct cargo *c)
{
    struct pier *p = map_get(f->piers, &c->number, sizeof c->number);

    if (c->kind == CARGO_READ) {
        f->under_way -= sizeof *c + c->size;
        if (p != NULL) {
            conn_resume(p->channel);
        }
    } else if (c->kind == CARGO_LEND) {
        c->lender = f;
        conn_write_take(p->channel, c->lent, c->size, on_sent, c);
        return;
    } else if (c->kind == CARGO_WRITE) {
        conn_write(p->channel, c->bytes, c->size);
    } else if (c->kind == CARGO_UNSENT) {
        conn_set_unsent(p->channel, (unsigned)c->value);
    } else {
        if (c->value != 0) {
            conn_cut(p->channel);
        }
        pier_free(map_remove(f->piers, &c->number, sizeof c->number));
    }
    ferry_drop(c);
}

/* ---- At the item ------------------------------------------------------- */

static ssize_t landing_read(void *arg, void *data, size_t size)
{
    struct landing *l = arg;

    size = size < l->unread_size ? size : l->unread_size;
    if (size == 0) {
        return P2P_EAGAIN;
    }
    memcpy(data, l->unread, size);
    l->unread += size;
    l->unread_size -= size;
    return (ssize_t)size;
}

static void landing_write(void *arg, const void *data, size_t size)
{
    const struct landing *l = arg;

    ship(l->ferry, cargo_new(CARGO_WRITE, l->number, data, size));
}

static void landing_lend(void *arg, const void *data, size_t size,
                         void (*release)(void *owner), void *owner)
{
    struct landing *l = arg;
    struct cargo *c = cargo_new(CARGO_LEND, l->number, NULL, 0);

    c->lent = data;
    c->size = size;
    c->release = release;
    c->owner = owner;
    l->lent += size;
    ship(l->ferry, c);
}

static void tell(const struct landing *l, enum cargo_kind kind, int64_t value)
{
    struct cargo *c = cargo_new(kind, l->number, NULL, 0);

    c->value = value;
    ship(l->ferry, c);
}

static void landing_set_unsent(void *arg, unsigned bytes)
{
    tell(arg, CARGO_UNSENT, bytes);
}

/* The trunk bounds the messages that wait; the kernel is out of sight here. */
static int64_t landing_measure(void *arg, enum conn_measure what)
{
    const struct landing *l = arg;

    if (what == CONN_QUEUED) {
        return (int64_t)l->lent;
    }
    return what == CONN_RTT_US ? l->rtt_us : 0;
}

static void landing_close(void *arg, bool is_cut)
{
    struct landing *l = arg;

    tell(l, CARGO_CLOSE, is_cut);
    if (l->ferry != NULL) {
        (void)map_remove(l->ferry->landings, &l->number, sizeof l->number);
    }
    free(l);
}

/* Its user reads all that comes, and never pauses. */
static const struct conn_via landing_calls = {
    .read = landing_read,
    .write = landing_write,
    .lend = landing_lend,
    .set_unsent = landing_set_unsent,
    .measure = landing_measure,
    .close = landing_close,
};

static void land(struct ferry *f, const struct cargo *c)
{
    struct landing *l = mem_calloc(1, sizeof *l);

    l->ferry = f;
    l->number = c->number;
    l->conn = conn_new_via(f->loop, &landing_calls, l, c->far);
    (void)map_put(f->landings, &l->number, sizeof l->number, l);
    f->cb(f->arg, c->membership, l->conn, c->bytes);
}

static void unload_at_landing(struct ferry *f, struct cargo *c)
{
    struct landing *l = map_get(f->landings, &c->number, sizeof c->number);

    if (c->kind == CARGO_RECEIVED) {
        if (l != NULL) {
            l->unread = c->bytes;
            l->unread_size = c->size;
            l->rtt_us = c->rtt_us;
            conn_tell_readable(l->conn);
        }
        c->kind = CARGO_READ;
        ship(f, c);
        return;
    }
    if (c->kind == CARGO_OPEN) {
        land(f, c);
    } else if (l != NULL && c->kind == CARGO_SENT) {
        l->lent -= c->size;
    } else if (l != NULL) {
        conn_tell_ended(l->conn, (int)c->value, (const char *)c->bytes);
    }
    ferry_drop(c);
}

/* ---- Life -------------------------------------------------------------- */

void ferry_receive(struct ferry *f, void *message)
{
    struct cargo *c = message;

    if (c->kind >= CARGO_READ) {
        unload_at_pier(f, c);
    } else {
        unload_at_landing(f, c);
    }
}

struct ferry *ferry_new(struct loop *loop,
                        void (*send)(void *arg, void *message),
                        lobby_channel_cb cb, void *arg)
{
    struct ferry *f = mem_calloc(1, sizeof *f);

    f->loop = loop;
    f->send = send;
    f->cb = cb;
    f->arg = arg;
    f->piers = map_new();
    f->landings = map_new();
    return f;
}

static void abandon(void *arg)
{
    struct landing *l = arg;

    l->ferry = NULL;
    conn_tell_ended(l->conn, P2P_ECLOSED, "the server has stopped");
}

void ferry_free(struct ferry *f)
{
    if (f != NULL) {
        map_free(f->piers, pier_free);
        map_free(f->landings, abandon);
        free(f);
    }
}
