/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/lan/discovery.h"

#include <stdlib.h>
#include <string.h>

#include "crypto/random.h"
#include "engine/sync/lan/keyring.h"
#include "net/listener.h"
#include "net/loop.h"
#include "net/multicast.h"
#include "trust/beacon.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/log.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/ratelimit.h"

enum {
    BUCKETS = 127, /* addresses share them, so that a flood takes no memory */
    SHARE = 5,
};

struct allowance {
    struct ratelimit all, each[BUCKETS];
};

struct discovery {
    struct loop *loop;
    const char *host;
    const struct keyring *ring;
    struct multicast *multicast;
    struct listener *listener; /* or NULL */
    struct timer *closing;     /* ends it */
    uint8_t nonce[BEACON_NONCE];
    int64_t fresh_ms; /* until then */
    struct allowance answers, checks, guests;
    const struct discovery_ops *ops;
    void *arg;
};

static void allowance_init(struct allowance *a, double rate, int64_t now)
{
    ratelimit_init(&a->all, rate, rate * DISCOVERY_BURST_S, now);
    for (size_t i = 0; i < BUCKETS; i++) {
        ratelimit_init(&a->each[i], rate / SHARE,
                       rate / SHARE * DISCOVERY_BURST_S, now);
    }
}

static bool allows(const struct discovery *d, struct allowance *a,
                   const char *from, size_t cost)
{
    int64_t now = loop_now_ms(d->loop);
    unsigned bucket = 0;

    for (; *from != '\0'; from++) {
        bucket = (bucket * 10 + (uint8_t)*from) % BUCKETS;
    }
    return ratelimit_take(&a->each[bucket], 1, now) &&
           ratelimit_take(&a->all, (double)cost, now);
}

static void on_accept(void *arg, int fd, const char *from)
{
    struct discovery *d = arg;

    if (allows(d, &d->guests, from, 1)) {
        d->ops->on_guest(d->arg, fd, from);
    } else {
        fd_close(fd);
    }
}

static void on_closing(void *arg)
{
    struct discovery *d = arg;

    listener_free(d->listener);
    d->listener = NULL;
}

/* A port that everybody has tells of nobody. */
static bool listen_a_while(struct discovery *d)
{
    struct err e = {0};

    if (d->listener == NULL &&
        listener_new(d->loop, d->host, MULTICAST_PORT, on_accept, d,
                     &d->listener, &e) < 0 &&
        listener_new(d->loop, d->host, 0, on_accept, d, &d->listener, &e) < 0) {
        log_trace("lan", "%s", e.text);
        return false;
    }
    timer_start(d->closing, DISCOVERY_LISTEN_MS);
    return true;
}

static void answer(struct discovery *d, size_t link, struct beacon call)
{
    struct beacon_sender me = {d->ring->own,
                               multicast_host(d->multicast, link)};
    size_t cursor = 0, count = 0, left = map_count(d->ring->people);
    const struct pair *pairs[BEACON_PEOPLE];
    const struct keyring_person *p;
    uint8_t data[BEACON_ANSWER];

    call.port = listener_port(d->listener);
    while ((p = map_next(d->ring->people, &cursor, NULL, NULL)) != NULL) {
        pairs[count++] = &p->pair;
        if (--left == 0 || count == BEACON_PEOPLE) {
            beacon_write_answer(&call, me, pairs, count, data);
            multicast_send(d->multicast, link, data, sizeof data);
            count = 0;
        }
    }
}

static void recognise(struct discovery *d, const uint8_t *data,
                      const char *from, uint16_t port)
{
    const struct keyring_person *p;
    size_t cursor = 0;

    while ((p = map_next(d->ring->people, &cursor, NULL, NULL)) != NULL) {
        if (beacon_is_from(data, (struct beacon_sender){p->key, from},
                           &p->pair)) {
            d->ops->on_found(d->arg, p->key, from, port);
            return;
        }
    }
}

static void on_datagram(void *arg, size_t link, const char *from,
                        const uint8_t *data, size_t size)
{
    struct discovery *d = arg;
    size_t cost = 1 + map_count(d->ring->people) / BEACON_PEOPLE;
    struct beacon b;

    if (!beacon_read(data, size, &b)) {
        return;
    }
    if (memcmp(b.nonce, d->nonce, sizeof b.nonce) != 0 ||
        loop_now_ms(d->loop) >= d->fresh_ms) {
        if (b.port == 0 && allows(d, &d->answers, from, cost) &&
            listen_a_while(d)) {
            answer(d, link, b);
        }
    } else if (b.port != 0 && allows(d, &d->checks, from, cost)) {
        recognise(d, data, from, b.port);
    }
}

void discovery_call(struct discovery *d)
{
    int64_t now = loop_now_ms(d->loop);
    uint8_t data[BEACON_CALL];

    /* Answers to the call before may still be on their way. */
    if (d->fresh_ms - now < DISCOVERY_FRESH_MS / 2) {
        random_fill(d->nonce, sizeof d->nonce);
        d->fresh_ms = now + DISCOVERY_FRESH_MS;
    }
    beacon_write_call(d->nonce, data);
    for (size_t i = 0; i < multicast_links(d->multicast); i++) {
        multicast_send(d->multicast, i, data, sizeof data);
    }
}

struct discovery *discovery_new(struct loop *l, const char *host,
                                const struct keyring *ring,
                                const struct discovery_ops *ops, void *arg)
{
    struct discovery *d = mem_calloc(1, sizeof *d);

    d->loop = l;
    d->host = host;
    d->ring = ring;
    d->ops = ops;
    d->arg = arg;
    d->closing = timer_new(l, on_closing, d);
    allowance_init(&d->answers, DISCOVERY_ANSWERS, loop_now_ms(l));
    allowance_init(&d->checks, DISCOVERY_CHECKS, loop_now_ms(l));
    allowance_init(&d->guests, DISCOVERY_GUESTS, loop_now_ms(l));
    d->multicast = multicast_new(l, host, on_datagram, d);
    if (multicast_links(d->multicast) == 0) {
        discovery_free(d);
        return NULL;
    }
    return d;
}

void discovery_free(struct discovery *d)
{
    if (d != NULL) {
        multicast_free(d->multicast);
        listener_free(d->listener);
        timer_free(d->closing);
        free(d);
    }
}
