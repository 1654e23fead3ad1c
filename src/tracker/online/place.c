/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tracker/online/place.h"

#include <arpa/inet.h>
#include <netinet/in.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "util/err.h"

enum { V4_AT = 12, V6_NETWORK = 8 /* bytes of a /64 */ };

static const uint8_t mapped[V4_AT] = {[10] = 0xff, [11] = 0xff};

static bool is_v4(const struct place_address *a)
{
    return memcmp(a->ip, mapped, sizeof(mapped)) == 0;
}

static int parse_ip(const char *text, struct place_address *out)
{
    if (inet_pton(AF_INET, text, out->ip + V4_AT) == 1) {
        memcpy(out->ip, mapped, sizeof(mapped));
        return 0;
    }
    return inet_pton(AF_INET6, text, out->ip) == 1 ? 0 : P2P_EINVAL;
}

int place_parse(const char *text, struct place_address *out)
{
    const char *colon = strrchr(text, ':');
    bool has_brackets = text[0] == '[';
    char host[PLACE_TEXT_MAX];
    size_t length;
    char *end;
    unsigned long port;

    memset(out, 0, sizeof(*out));
    if (colon == NULL || colon[1] < '1' || colon[1] > '9') {
        return P2P_EINVAL;
    }
    port = strtoul(colon + 1, &end, 10);
    length = (size_t)(colon - text);
    if (*end != '\0' || port > UINT16_MAX || length >= sizeof(host)) {
        return P2P_EINVAL;
    }
    memcpy(host, text, length);
    host[length] = '\0';
    if (has_brackets) {
        if (length < 3 || host[length - 1] != ']') {
            return P2P_EINVAL;
        }
        host[length - 1] = '\0';
    }
    /* Colons are for brackets only, and brackets for colons. */
    if ((strchr(host, ':') != NULL) != has_brackets ||
        parse_ip(host + has_brackets, out) < 0) {
        return P2P_EINVAL;
    }
    out->port = (uint16_t)port;
    return 0;
}

void place_init(struct place *p, const char *host, uint16_t port)
{
    memset(p, 0, sizeof(*p));
    if (parse_ip(host, &p->seen) < 0) {
        memset(&p->seen, 0, sizeof(p->seen));
    }
    p->seen.port = port;
    p->scope = ipscope_v6(p->seen.ip);
}

void place_reader_init(struct place_reader *r, const char *host)
{
    struct place p;

    place_init(&p, host, 0);
    r->seen = p.seen;
    r->scope = p.scope;
    r->tracker[0] = '\0';
}

static void format_host(const struct place_address *a, char out[PLACE_HOST_MAX])
{
    char host[INET6_ADDRSTRLEN];

    if (is_v4(a)) {
        inet_ntop(AF_INET, a->ip + V4_AT, out, PLACE_HOST_MAX);
    } else {
        inet_ntop(AF_INET6, a->ip, host, sizeof(host));
        snprintf(out, PLACE_HOST_MAX, "[%s]", host);
    }
}

void place_reader_set_tracker(struct place_reader *r, const char *address)
{
    struct place_address a;

    r->tracker[0] = '\0';
    if (place_parse(address, &a) == 0 && ipscope_v6(a.ip) == IPSCOPE_FAR) {
        format_host(&a, r->tracker);
    }
}

static bool is_same(const struct place_address *a,
                    const struct place_address *b)
{
    return a->port == b->port && memcmp(a->ip, b->ip, sizeof(a->ip)) == 0;
}

bool place_is_equal(const struct place *a, const struct place *b)
{
    if (!is_same(&a->seen, &b->seen) || a->outside != b->outside ||
        a->callable != b->callable || a->local_count != b->local_count) {
        return false;
    }
    for (size_t i = 0; i < a->local_count; i++) {
        if (!is_same(&a->local[i], &b->local[i])) {
            return false;
        }
    }
    return true;
}

/* In the tracker's own network, where it sees no public address. */
static bool is_inside(enum ipscope scope)
{
    return scope == IPSCOPE_SELF || scope == IPSCOPE_LINK ||
           scope == IPSCOPE_HOME;
}

/* The same address, or in IPv6, where each computer has its own, the same
 * network. */
static bool is_neighbour(const struct place_address *a,
                         const struct place_address *b)
{
    return memcmp(a->ip, b->ip, is_v4(a) ? sizeof(a->ip) : V6_NETWORK) == 0;
}

enum place_view place_view(const struct place *of,
                           const struct place_reader *reader)
{
    if (is_inside(of->scope) && is_inside(reader->scope)) {
        return of->scope == IPSCOPE_SELF && reader->scope == IPSCOPE_SELF
                   ? PLACE_SAME_HOST
                   : PLACE_NEAR;
    }
    return of->scope == IPSCOPE_FAR && is_neighbour(&of->seen, &reader->seen)
               ? PLACE_NEAR
               : PLACE_FAR;
}

/* ---- The list ----------------------------------------------------------- */

struct place_list {
    struct place_address of[PLACE_ADDRESSES_MAX];
    size_t count;
};

static void add(struct place_list *l, const struct place_address *a)
{
    for (size_t i = 0; i < l->count; i++) {
        if (is_same(&l->of[i], a)) {
            return;
        }
    }
    l->of[l->count++] = *a;
}

static uint16_t outside_port(const struct place *p)
{
    return p->outside != 0 ? p->outside : p->seen.port;
}

/* The session's own address is proven, and its only one for the internet. */
static void add_seen(struct place_list *l, const struct place *p,
                     enum place_view view)
{
    struct place_address a = p->seen;

    if (p->scope == IPSCOPE_FAR && is_v4(&a)) {
        a.port = outside_port(p);
    }
    if (p->scope == IPSCOPE_FAR ||
        (p->scope == IPSCOPE_HOME && view != PLACE_FAR) ||
        (p->scope == IPSCOPE_SELF && view == PLACE_SAME_HOST)) {
        add(l, &a);
    }
}

static void add_local(struct place_list *l, const struct place *p,
                      enum ipscope scope)
{
    for (size_t i = 0; i < p->local_count; i++) {
        const struct place_address *a = &p->local[i];

        if (ipscope_v6(a->ip) == scope &&
            (scope == IPSCOPE_HOME || is_neighbour(a, &p->seen))) {
            add(l, a);
        }
    }
}

static void format(const struct place_address *a, char out[PLACE_TEXT_MAX])
{
    char host[PLACE_HOST_MAX];

    format_host(a, host);
    snprintf(out, PLACE_TEXT_MAX, "%s:%u", host, (unsigned)a->port);
}

size_t place_addresses(const struct place *of, enum place_view view,
                       char out[PLACE_ADDRESSES_MAX][PLACE_TEXT_MAX])
{
    struct place_list l = {.count = 0};

    if (is_inside(of->scope)) { /* what the tracker could reach comes first */
        add_seen(&l, of, view);
    }
    if (view != PLACE_FAR) {
        add_local(&l, of, IPSCOPE_HOME);
    }
    if (!is_inside(of->scope)) {
        add_seen(&l, of, view);
        add_local(&l, of, IPSCOPE_FAR);
    }
    for (size_t i = 0; i < l.count; i++) {
        format(&l.of[i], out[i]);
    }
    return l.count;
}

bool place_at_tracker(const struct place *of, const struct place_reader *reader,
                      char out[PLACE_TEXT_MAX])
{
    uint16_t port =
        reader->tracker[0] == '[' ? of->seen.port : outside_port(of);

    if (!is_inside(of->scope) || reader->tracker[0] == '\0' ||
        port < PLACE_PORT_MIN) {
        return false;
    }
    snprintf(out, PLACE_TEXT_MAX, "%s:%u", reader->tracker, (unsigned)port);
    return true;
}
