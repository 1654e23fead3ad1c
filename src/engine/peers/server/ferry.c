/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/peers/server/ferry.h"

#include <stdlib.h>
#include <string.h>

#include "crypto/cert.h"
#include "net/conn.h"
#include "net/loop.h"
#include "util/err.h"
#include "util/map.h"
#include "util/mem.h"

/* The pier is the end at the trunk, the landing the one at the item. They know
 * each other by a number. The landing goes first: CARGO_CLOSE ends the pier. */

enum {
    LOAD_BYTES = 65536,
    OPEN_BYTES = 1024, /* about what a channel takes */
    GAUGE_MS = 100,    /* an older one is renewed when it is looked at */
};

enum cargo_kind {
    /* to the landing */
    CARGO_OPEN,     /* arrival; comes back as CARGO_READ */
    CARGO_RECEIVED, /* bytes; comes back as CARGO_READ */
    CARGO_SENT,
    CARGO_GAUGED,
    CARGO_ENDED, /* value: the code; bytes: why */
    /* to the pier */
    CARGO_READ,   /* value: the memory that it took */
    CARGO_GAUGE,  /* is answered with CARGO_GAUGED */
    CARGO_WRITE,  /* bytes */
    CARGO_LEND,   /* lent, size, release, owner; comes back as CARGO_SENT */
    CARGO_UNSENT, /* value */
    CARGO_CLOSE,  /* value: it is cut */
};

/* What only the pier can see of the line. */
struct ferry_gauge {
    uint32_t rtt_us;
    size_t unacked;
    int64_t heard_ms;
    bool is_lossy;
};

struct ferry_arrival {
    uint8_t hash[32], greeting[TRUNK_GREETING];
    struct conn_far far;
};

struct cargo {
    struct cargo *next; /* in the same message */
    enum cargo_kind kind;
    uint64_t number;
    int64_t value;
    struct ferry_gauge gauge; /* in all that goes to the landing */
    struct ferry_arrival *arrival;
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
    size_t lent;       /* bytes */
    int64_t under_way; /* its part of the ferry's */
};

struct landing {
    struct ferry *ferry; /* NULL: gone */
    uint64_t number;
    struct conn *conn;
    const uint8_t *unread;
    size_t unread_size;
    size_t lent; /* bytes */
    struct ferry_gauge gauge;
    int64_t gauged_ms; /* when that came, or was asked for */
};

struct ferry {
    struct loop *loop;
    void (*send)(void *arg, void *message);
    ferry_arrived_cb cb;
    void *arg;
    struct map *piers, *landings; /* by number */
    uint64_t last_number;
    int64_t under_way; /* memory of what is to come back as CARGO_READ */
    struct cargo *first, **last; /* on board */
    struct timer *departure;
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
    struct cargo *next;

    for (struct cargo *c = message; c != NULL; c = next) {
        next = c->next;
        if (c->release != NULL) {
            c->release(c->owner);
        }
        if (c->arrival != NULL) {
            cert_free(c->arrival->far.cert);
            free(c->arrival);
        }
        free(c);
    }
}

/* What was written in one turn then leaves in one packet, too. */
static void depart(void *arg)
{
    struct ferry *f = arg;

    if (f->first != NULL) {
        f->send(f->arg, f->first);
    }
    f->first = NULL;
    f->last = &f->first;
}

static void ship(struct ferry *f, struct cargo *c)
{
    if (f == NULL) {
        ferry_drop(c);
        return;
    }
    if (f->first == NULL) {
        timer_start(f->departure, 0);
    }
    *f->last = c;
    f->last = &c->next;
}

/* ---- At the trunk ------------------------------------------------------ */

/* Bytes are given back before the kernel has them; from then on they count as
 * unacknowledged. */
static void ship_gauged(const struct pier *p, struct cargo *c)
{
    size_t out = conn_queued(p->channel) + conn_unacked(p->channel);

    c->gauge = (struct ferry_gauge){
        conn_rtt_us(p->channel), out > p->lent ? out - p->lent : 0,
        conn_shared_heard_ms(p->channel), conn_is_lossy(p->channel)};
    ship(p->ferry, c);
}

/* For what the other computer may send faster than it is read. */
static void ship_counted(struct pier *p, struct cargo *c, size_t memory)
{
    c->value = (int64_t)memory;
    p->under_way += c->value;
    p->ferry->under_way += c->value;
    if (p->ferry->under_way > FERRY_BYTES) {
        conn_pause(p->channel);
    }
    ship_gauged(p, c);
}

static void on_readable(void *arg)
{
    struct pier *p = arg;
    struct cargo *c = cargo_new(CARGO_RECEIVED, p->number, NULL, LOAD_BYTES);
    ssize_t n = 1;

    for (c->size = 0; c->size < LOAD_BYTES && n > 0;) {
        n = conn_read(p->channel, c->bytes + c->size, LOAD_BYTES - c->size);
        c->size += n > 0 ? (size_t)n : 0;
    }
    c = mem_resize(c, 1, sizeof *c + c->size);
    ship_counted(p, c, sizeof *c + c->size);
}

static void on_close(void *arg, int code, const char *why)
{
    const struct pier *p = arg;
    struct cargo *c = cargo_new(CARGO_ENDED, p->number, why, strlen(why) + 1);

    c->value = code;
    ship_gauged(p, c);
}

static const struct conn_ops pier_calls = {
    .on_readable = on_readable,
    .on_close = on_close,
};

void ferry_take(struct ferry *f, const uint8_t hash[32], struct conn *channel,
                const uint8_t greeting[TRUNK_GREETING])
{
    struct pier *p = mem_alloc(sizeof *p);
    struct cargo *c = cargo_new(CARGO_OPEN, ++f->last_number, NULL, 0);

    *p = (struct pier){.ferry = f, .number = c->number, .channel = channel};
    (void)map_put(f->piers, &p->number, sizeof p->number, p);
    conn_set_ops(channel, &pier_calls, p);
    c->arrival = mem_alloc(sizeof *c->arrival);
    memcpy(c->arrival->hash, hash, sizeof c->arrival->hash);
    memcpy(c->arrival->greeting, greeting, TRUNK_GREETING);
    conn_get_far(channel, &c->arrival->far);
    ship_counted(p, c, OPEN_BYTES);
}

static void pier_free(struct pier *p)
{
    (void)map_remove(p->ferry->piers, &p->number, sizeof p->number);
    conn_free(p->channel);
    free(p);
}

static void on_sent(void *arg)
{
    struct cargo *c = arg;
    struct pier *p = map_get(c->lender->piers, &c->number, sizeof c->number);

    c->kind = CARGO_SENT;
    if (p != NULL) {
        p->lent -= c->size;
        ship_gauged(p, c);
    } else {
        ship(c->lender, c);
    }
}

static void note_read(struct ferry *f, struct pier *p, int64_t memory)
{
    f->under_way -= memory;
    if (p == NULL) {
        return;
    }
    p->under_way -= memory;
    if (p->under_way == 0 || f->under_way <= FERRY_BYTES) {
        conn_resume(p->channel);
    }
}

/* Only CARGO_READ may come after the pier is gone. */
static void unload_at_pier(struct ferry *f, struct cargo *c)
{
    struct pier *p = map_get(f->piers, &c->number, sizeof c->number);

    if (c->kind == CARGO_READ) {
        note_read(f, p, c->value);
    } else if (c->kind == CARGO_GAUGE) {
        ship_gauged(p, cargo_new(CARGO_GAUGED, p->number, NULL, 0));
    } else if (c->kind == CARGO_LEND) {
        c->lender = f;
        p->lent += c->size;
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
        pier_free(p);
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

/* Nothing tells when the last bytes have arrived, so who asks gets a newer
 * answer the next time. */
static const struct ferry_gauge *read_gauge(struct landing *l)
{
    if (l->ferry != NULL &&
        loop_now_ms(l->ferry->loop) - l->gauged_ms >= GAUGE_MS) {
        l->gauged_ms = loop_now_ms(l->ferry->loop);
        tell(l, CARGO_GAUGE, 0);
    }
    return &l->gauge;
}

static int64_t landing_measure(void *arg, enum conn_measure what)
{
    struct landing *l = arg;

    switch (what) {
    case CONN_QUEUED:
        return (int64_t)l->lent; /* the trunk bounds the messages that wait */
    case CONN_UNACKED:
        return l->gauge.unacked > 0 ? (int64_t)read_gauge(l)->unacked : 0;
    case CONN_RTT_US:
        return l->gauge.rtt_us;
    case CONN_LOSSY:
        return l->gauge.is_lossy;
    case CONN_HEARD_MS:
        return read_gauge(l)->heard_ms;
    case CONN_STRANDED:
        break; /* see lobby_moved() */
    }
    return 0;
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
    l->conn = conn_new_via(f->loop, &landing_calls, l, &c->arrival->far);
    l->gauge = c->gauge;
    (void)map_put(f->landings, &l->number, sizeof l->number, l);
    f->cb(f->arg, c->arrival->hash, l->conn, c->arrival->greeting);
}

/* The user may close the landing. */
static void hand_over(struct landing *l, const struct cargo *c)
{
    l->gauge = c->gauge;
    l->gauged_ms = loop_now_ms(l->ferry->loop);
    if (c->kind == CARGO_RECEIVED) {
        l->unread = c->bytes;
        l->unread_size = c->size;
        conn_tell_readable(l->conn);
    } else if (c->kind == CARGO_SENT) {
        l->lent -= c->size;
    } else if (c->kind == CARGO_ENDED) {
        conn_tell_ended(l->conn, (int)c->value, (const char *)c->bytes);
    }
}

static void unload_at_landing(struct ferry *f, struct cargo *c)
{
    struct landing *l = map_get(f->landings, &c->number, sizeof c->number);

    if (c->kind == CARGO_OPEN) {
        land(f, c);
    } else if (l != NULL) {
        hand_over(l, c);
    }
    if (c->kind == CARGO_OPEN || c->kind == CARGO_RECEIVED) {
        c->kind = CARGO_READ;
        ship(f, c);
    } else {
        ferry_drop(c);
    }
}

/* ---- Life -------------------------------------------------------------- */

void ferry_receive(struct ferry *f, void *message)
{
    struct cargo *next;

    for (struct cargo *c = message; c != NULL; c = next) {
        next = c->next;
        c->next = NULL;
        if (c->kind >= CARGO_READ) {
            unload_at_pier(f, c);
        } else {
            unload_at_landing(f, c);
        }
    }
}

struct ferry *ferry_new(struct loop *loop,
                        void (*send)(void *arg, void *message),
                        ferry_arrived_cb cb, void *arg)
{
    struct ferry *f = mem_calloc(1, sizeof *f);

    f->loop = loop;
    f->send = send;
    f->cb = cb;
    f->arg = arg;
    f->piers = map_new();
    f->landings = map_new();
    f->last = &f->first;
    f->departure = timer_new(loop, depart, f);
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
    size_t cursor = 0;
    struct pier *p;

    if (f == NULL) {
        return;
    }
    while ((p = map_next(f->piers, &cursor, NULL, NULL)) != NULL) {
        pier_free(p);
    }
    map_free(f->piers, NULL);
    map_free(f->landings, abandon);
    depart(f); /* what is lent is released on the thread that lent it */
    timer_free(f->departure);
    free(f);
}
