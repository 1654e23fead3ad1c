/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/front/web/webports.h"

#include <stdlib.h>

#include "crypto/random.h"
#include "crypto/tlsctx.h"
#include "engine/core/state/core.h"
#include "engine/front/web/webserver.h"
#include "net/portmap.h"
#include "util/err.h"
#include "util/ipscope.h"
#include "util/log.h"
#include "util/mem.h"

enum {
    /* Above the ports that browsers refuse, and below those that the kernel
     * gives to outgoing connections while p2ptui does not run. */
    PORT_FIRST = 20000,
    PORT_COUNT = 12000,
};

struct webmapping {
    struct portmap *portmap;  /* NULL: the slot is free */
    struct webserver *server; /* NULL for the public listener's mapping */
    struct webport port;      /* its outside one is 0 until a link names it */
};

struct webports {
    struct webserver_setup setup;
    struct webmapping mappings[WEBPORTS_MAX]; /* the public listener's first */
    void (*cb)(void *arg);
    void *arg;
};

uint16_t webports_random(void)
{
    return (uint16_t)(PORT_FIRST + random_below(PORT_COUNT));
}

static void start_mapping(const struct webports *p, struct webmapping *m)
{
    const struct core *c = p->setup.core;

    m->portmap = portmap_new(c->loop, p->setup.host, m->port.inside,
                             c->state_dir, p->cb, p->arg);
}

static void end_mapping(struct webmapping *m)
{
    portmap_free(m->portmap);
    webserver_free(m->server);
    *m = (struct webmapping){0};
}

/* Returns NULL if no slot is free, or the port cannot be listened on. */
static struct webmapping *open_extra(struct webports *p, uint16_t inside)
{
    struct webserver_setup setup = p->setup;
    struct webmapping *m = &p->mappings[1];
    struct err e = {0};

    while (m < p->mappings + WEBPORTS_MAX && m->portmap != NULL) {
        m++;
    }
    if (m == p->mappings + WEBPORTS_MAX) {
        return NULL;
    }
    setup.port = inside;
    if (webserver_new(&setup, &m->server, &e) < 0) {
        log_trace("router", "no extra listener for links: %s", e.text);
        return NULL;
    }
    m->port = (struct webport){.inside = inside, .is_extra = true};
    start_mapping(p, m);
    return m;
}

static bool has_same_listener(const struct webport *a, const struct webport *b)
{
    return a->inside == b->inside && a->is_extra == b->is_extra;
}

/* Returns WEBPORTS_MAX if that listener has no mapping. */
static size_t index_of(const struct webports *p, const struct webport *port)
{
    size_t i = 0;

    while (i < WEBPORTS_MAX && !has_same_listener(&p->mappings[i].port, port)) {
        i++;
    }
    return i;
}

static uint16_t first_named(const struct webmapping *m,
                            const struct webport *named, size_t count)
{
    for (size_t i = 0; i < count; i++) {
        if (named[i].outside != 0 && has_same_listener(&named[i], &m->port)) {
            return named[i].outside;
        }
    }
    return 0;
}

void webports_keep(struct webports *p, const struct webport *named,
                   size_t count, bool is_making_link)
{
    for (size_t i = 0; p != NULL && i < count; i++) {
        if (named[i].is_extra && named[i].outside != 0 &&
            index_of(p, &named[i]) == WEBPORTS_MAX) {
            (void)open_extra(p, named[i].inside);
        }
    }
    for (size_t i = 0; p != NULL && i < WEBPORTS_MAX; i++) {
        struct webmapping *m = &p->mappings[i];

        m->port.outside = first_named(m, named, count);
        if (m->port.is_extra && m->port.outside == 0 && !is_making_link) {
            end_mapping(m);
        }
        portmap_want(m->portmap, m->port.outside);
    }
}

static bool has_substitute(const struct webmapping *m)
{
    const uint16_t mapped = portmap_state(m->portmap)->port;

    return mapped != 0 && m->port.outside != 0 && mapped != m->port.outside;
}

/* A substitute is given back as soon as the named port is free again. Returns
 * NULL if every mapping has one. */
static const struct webmapping *find_lasting(const struct webports *p)
{
    for (size_t i = 0; i < WEBPORTS_MAX; i++) {
        const struct webmapping *m = &p->mappings[i];

        if (m->portmap != NULL && !has_substitute(m)) {
            return m;
        }
    }
    return NULL;
}

bool webports_prepare(struct webports *p)
{
    return p != NULL && find_lasting(p) == NULL &&
           open_extra(p, webports_random()) != NULL;
}

bool webports_is_asking(const struct webports *p)
{
    for (size_t i = 0; p != NULL && i < WEBPORTS_MAX; i++) {
        if (portmap_state(p->mappings[i].portmap)->result == PORTMAP_ASKING) {
            return true;
        }
    }
    return false;
}

static const struct webmapping *choose(const struct webports *p,
                                       const struct webport *port)
{
    const struct webmapping *m;

    if (port->inside != 0) {
        const size_t i = index_of(p, port);

        return &p->mappings[i < WEBPORTS_MAX ? i : 0];
    }
    m = find_lasting(p);
    if (m == NULL || portmap_state(m->portmap)->port == 0) {
        return &p->mappings[0];
    }
    return m;
}

const struct portmap_state *webports_find(const struct webports *p,
                                          struct webport *port)
{
    const struct webmapping *m;

    if (p == NULL) {
        *port = (struct webport){0};
        return portmap_state(NULL);
    }
    m = choose(p, port);
    *port = m->port;
    port->outside = portmap_state(m->portmap)->port;
    return portmap_state(m->portmap);
}

void webports_recheck(const struct webports *p)
{
    for (size_t i = 0; p != NULL && i < WEBPORTS_MAX; i++) {
        if (p->mappings[i].server != NULL) {
            webserver_recheck(p->mappings[i].server);
        }
    }
}

void webports_set_tls(struct webports *p, struct tlsctx *tls)
{
    if (p == NULL) {
        return;
    }
    tlsctx_unref(p->setup.tls);
    p->setup.tls = tlsctx_ref(tls);
    for (size_t i = 0; i < WEBPORTS_MAX; i++) {
        if (p->mappings[i].server != NULL) {
            webserver_set_tls(p->mappings[i].server, tls);
        }
    }
}

struct webports *webports_new(const struct webserver_setup *setup,
                              void (*cb)(void *arg), void *arg)
{
    struct webports *p;

    if (ipscope_text(setup->host) == IPSCOPE_SELF) {
        return NULL;
    }
    p = mem_calloc(1, sizeof *p);
    p->setup = *setup;
    p->setup.tls = tlsctx_ref(setup->tls);
    p->cb = cb;
    p->arg = arg;
    p->mappings[0].port.inside = setup->port;
    start_mapping(p, &p->mappings[0]);
    return p;
}

void webports_free(struct webports *p)
{
    if (p == NULL) {
        return;
    }
    for (size_t i = 0; i < WEBPORTS_MAX; i++) {
        end_mapping(&p->mappings[i]);
    }
    tlsctx_unref(p->setup.tls);
    free(p);
}
