/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "nat/holepunch.h"

#include <netinet/in.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>
#include <sys/socket.h>

#include "crypto/random.h"
#include "net/address.h"
#include "net/ration.h"
#include "util/mem.h"
#include "util/log.h"

enum {
    HOUR_MS = 3600 * 1000,
    OPEN_EVERY_MS = 2000,
    /* By then the callee has read the call, if it is there. */
    FULL_TTL_AFTER_MS = 12000,
    RETRY_MIN_MS = 100,
    RETRY_MAX_MS = 1000,
    IP6_HEAD_START_MS = 200,
    IP6_ONLY_MS = 15000, /* the attempt of two strict routers */
    /* A caller's search is wasted until the callee has read the call. So it
     * begins late, and its last third is spread over the rest of the time. */
    CALLER_SEARCH_AFTER_MS = 3000,
    CALLER_FAST_PROBES = 1000,
    CALLER_SLOW_EVERY_MS = 70,
    SEARCH_AFTER_IP6_MS = 2000,
    SEARCH_TURN_EVERY_MS = 200, /* how often a waiting search looks */
    PORTS = 65536 - HOLEPUNCH_PORT_MIN,
    /* PORTS over the golden ratio, and coprime to it. Steps of this size repeat
     * no port, and soon hit the block of a router that counts its ports up. */
    PORT_STEP = 39871,
};

#define NEVER INT64_MAX

/* A search that has found nobody so far. */
struct counted_search {
    in_addr_t host;
    int64_t until_ms;
};

struct holepunch_limits {
    struct ration *ration;
    bool allows_private;
    const struct holepunch *searching; /* one at a time */
    struct counted_search counted[SEARCHES_PER_HOUR_LOW_TTL];
    int64_t next_search_ms;
};

/* An address that is probed again and again. */
struct probe_target {
    struct sockaddr_storage address;
    unsigned socket;
    int64_t since_ms;
    int64_t due_ms;  /* NEVER: there is no such address */
    unsigned probes; /* taken from the ration */
};

enum { TARGET_IP6, TARGET_IP4, TARGET_HEARD, TARGETS };

struct port_search {
    struct sockaddr_in address; /* its port is 0 if we are the searching side */
    int64_t due_ms;             /* NEVER: none is needed, or it is over */
    int64_t last_ms;            /* of its last probe */
    unsigned probes;
    unsigned port_index;
};

struct holepunch {
    struct holepunch_limits *limits;
    holepunch_sender *send;
    void *arg;
    struct probe_keys keys;
    bool has_random_ports, needs_search, is_answered;
    unsigned sent; /* probes */
    int64_t end_ms;
    enum path_end failure; /* what to report at end_ms */
    struct probe_fields heard;
    struct probe_target targets[TARGETS];
    struct port_search search;
};

struct holepunch_limits *holepunch_limits_new(void)
{
    struct holepunch_limits *l = mem_calloc(1, sizeof *l);

    l->ration = ration_new();
    return l;
}

void holepunch_limits_allow_private(struct holepunch_limits *l)
{
    l->allows_private = true;
}

void holepunch_limits_free(struct holepunch_limits *l)
{
    if (l != NULL) {
        ration_free(l->ration);
        free(l);
    }
}

static bool is_allowed_host(const struct holepunch *h, const struct sockaddr *a)
{
    enum ipscope scope = address_scope(a);

    return scope == IPSCOPE_FAR ||
           (h->limits->allows_private && scope != IPSCOPE_NONE);
}

static bool is_allowed(const struct holepunch *h, const struct sockaddr *a)
{
    return is_allowed_host(h, a) && address_port(a) >= HOLEPUNCH_PORT_MIN;
}

static void set_target(struct probe_target *t, unsigned socket,
                       const struct sockaddr *a, int64_t due_ms)
{
    memcpy(&t->address, a,
           a->sa_family == AF_INET ? sizeof(struct sockaddr_in)
                                   : sizeof(struct sockaddr_in6));
    t->socket = socket;
    t->since_ms = due_ms;
    t->due_ms = due_ms;
}

static bool plan_ip6(struct holepunch *h, const struct path_addresses *other,
                     int64_t now_ms)
{
    struct sockaddr_in6 a = {.sin6_family = AF_INET6,
                             .sin6_port = htons(other->port6)};

    memcpy(&a.sin6_addr, other->ip6, sizeof other->ip6);
    if (IN6_IS_ADDR_V4MAPPED(&a.sin6_addr) ||
        !is_allowed(h, (struct sockaddr *)&a)) {
        return false;
    }
    set_target(&h->targets[TARGET_IP6], HOLEPUNCH_IP6, (struct sockaddr *)&a,
               now_ms);
    h->end_ms = now_ms + PATH_PUNCH_MS;
    h->failure = PATH_NO_ANSWER;
    return true;
}

static void plan_ip4(struct holepunch *h, const struct path_addresses *other,
                     bool uses_ip6, int64_t now_ms)
{
    struct sockaddr_in a = {.sin_family = AF_INET,
                            .sin_port = htons(other->port4)};
    bool is_caller = h->keys.role == PATH_CALLER;
    bool is_other_random = other->port4 == 0;

    memcpy(&a.sin_addr, other->ip4, sizeof other->ip4);
    if (!is_allowed_host(h, (struct sockaddr *)&a) ||
        (!is_other_random && other->port4 < HOLEPUNCH_PORT_MIN)) {
        return;
    }
    if (is_other_random && h->has_random_ports) {
        h->end_ms = now_ms + (uses_ip6 ? IP6_ONLY_MS : 0);
        h->failure = PATH_BOTH_STRICT;
        return;
    }
    h->needs_search = is_other_random || h->has_random_ports;
    h->end_ms = now_ms + (h->needs_search ? PATH_SEARCH_MS : PATH_PUNCH_MS);
    h->failure = PATH_NO_ANSWER;
    if (!is_other_random) {
        set_target(&h->targets[TARGET_IP4], HOLEPUNCH_IP4,
                   (struct sockaddr *)&a,
                   now_ms + (uses_ip6 && !is_caller ? IP6_HEAD_START_MS : 0));
    }
    if (h->needs_search) {
        h->search.address = a;
        h->search.port_index = random_below(PORTS);
        h->search.due_ms = now_ms + (uses_ip6 ? SEARCH_AFTER_IP6_MS : 0);
        if (is_caller && is_other_random) {
            h->search.due_ms += CALLER_SEARCH_AFTER_MS;
        }
    }
}

struct holepunch *holepunch_new(struct holepunch_limits *l,
                                const struct path_plan *plan, bool has_ip6,
                                holepunch_sender *sender, void *arg,
                                int64_t now_ms)
{
    struct holepunch *h = mem_calloc(1, sizeof *h);
    const uint8_t *ip = plan->other.ip4;
    bool uses_ip6;

    h->limits = l;
    h->send = sender;
    h->arg = arg;
    h->has_random_ports = plan->has_random_ports;
    h->end_ms = now_ms;
    h->failure = PATH_NO_ADDRESS;
    h->search.due_ms = NEVER;
    for (size_t i = 0; i < TARGETS; i++) {
        h->targets[i].due_ms = NEVER;
    }
    probe_keys_init(&h->keys, plan);
    uses_ip6 = has_ip6 && plan_ip6(h, &plan->other, now_ms);
    plan_ip4(h, &plan->other, uses_ip6, now_ms);
    log_trace(
        "meet",
        "hole punching to %u.%u.%u.%u:%u%s; symmetric NAT here: %s, there: %s",
        ip[0], ip[1], ip[2], ip[3], plan->other.port4,
        uses_ip6 ? " and over IPv6" : "", h->has_random_ports ? "yes" : "no",
        plan->other.port4 == 0 ? "yes" : "no");
    return h;
}

static void end_search(struct holepunch *h)
{
    h->search.due_ms = NEVER;
    if (h->limits->searching == h) {
        h->limits->searching = NULL;
        h->limits->next_search_ms = h->search.last_ms + SEARCH_APART_MS;
    }
}

void holepunch_free(struct holepunch *h)
{
    if (h != NULL) {
        log_trace("meet",
                  "hole punching ends: %u probes sent, %s from the peer",
                  h->sent, h->is_answered ? "some" : "none");
        end_search(h);
        mem_wipe(h, sizeof *h);
        free(h);
    }
}

static void send_probe(struct holepunch *h, unsigned socket,
                       const struct sockaddr *to, int ttl, const uint8_t *echo)
{
    uint8_t probe[PROBE_SIZE];

    h->sent++;
    probe_write(&h->keys, to, echo, probe);
    h->send(h->arg, socket, to, ttl, probe);
}

static void note_rationed(struct holepunch *h)
{
    if (h->failure == PATH_NO_ANSWER) {
        h->failure = PATH_RATIONED;
    }
}

/* The number of routers in front of us is unknown, so each round reaches a
 * little further. */
static int low_ttl(unsigned round)
{
    return 3 + 2 * (int)MIN(round, 2);
}

static void probe_target(struct holepunch *h, struct probe_target *t,
                         int64_t now_ms)
{
    const struct sockaddr *to = (const struct sockaddr *)&t->address;
    int64_t age_ms = now_ms - t->since_ms;
    char text[ADDRESS_TEXT_MAX];
    int ttl = 0;

    t->due_ms = now_ms + MAX(RETRY_MIN_MS, MIN(age_ms / 2, RETRY_MAX_MS));
    /* Only a port that the callee was told can be spoilt, and only by NAT. */
    if (h->keys.role == PATH_CALLER && t == &h->targets[TARGET_IP4] &&
        !h->has_random_ports && age_ms < FULL_TTL_AFTER_MS) {
        ttl = low_ttl((unsigned)(age_ms / OPEN_EVERY_MS));
        t->due_ms = now_ms + OPEN_EVERY_MS;
    }
    address_format(to, text);
    if (!ration_take(h->limits->ration, text, NULL, now_ms)) {
        note_rationed(h);
        return;
    }
    t->probes++;
    send_probe(h, t->socket, to, ttl,
               t == &h->targets[TARGET_HEARD] ? h->heard.cookie : NULL);
}

/* The side with random ports takes no turns: it sends to one port, with a low
 * TTL. Else two who call each other would both wait for the other's turn, and a
 * call to a computer that is off would hold up all others. */
static bool begin_search(struct holepunch *h, int64_t now_ms)
{
    struct holepunch_limits *l = h->limits;
    const in_addr_t host = h->search.address.sin_addr.s_addr;
    struct counted_search *slot = NULL;
    unsigned count = 0;

    if (!h->has_random_ports &&
        (l->searching != NULL || now_ms < l->next_search_ms)) {
        return false;
    }
    for (size_t i = 0; i < SEARCHES_PER_HOUR_LOW_TTL; i++) {
        if (l->counted[i].until_ms <= now_ms) {
            slot = &l->counted[i];
        } else if (!h->has_random_ports || l->counted[i].host == host) {
            count++;
        }
    }
    if (slot == NULL || count >= SEARCHES_PER_HOUR) {
        return false;
    }
    *slot = (struct counted_search){host, now_ms + HOUR_MS};
    if (!h->has_random_ports) {
        l->searching = h;
    }
    return true;
}

static void continue_search(struct holepunch *h, int64_t now_ms)
{
    struct port_search *s = &h->search;
    struct sockaddr_in to = s->address;

    if (s->probes == 0 && !begin_search(h, now_ms)) {
        note_rationed(h);
        s->due_ms = now_ms + SEARCH_TURN_EVERY_MS;
        return;
    }
    if (h->has_random_ports) {
        send_probe(h, HOLEPUNCH_FIRST_SPARE + s->probes % HOLEPUNCH_SPARES,
                   (struct sockaddr *)&to,
                   low_ttl(s->probes / HOLEPUNCH_SPARES), NULL);
    } else {
        s->port_index = (s->port_index + PORT_STEP) % PORTS;
        to.sin_port = htons((uint16_t)(HOLEPUNCH_PORT_MIN + s->port_index));
        send_probe(h, HOLEPUNCH_IP4, (struct sockaddr *)&to, 0, NULL);
    }
    s->probes++;
    s->last_ms = now_ms;
    if (s->probes == SEARCH_PROBES) {
        end_search(h);
    } else if (h->keys.role == PATH_CALLER && s->probes > CALLER_FAST_PROBES) {
        s->due_ms = now_ms + CALLER_SLOW_EVERY_MS;
    } else {
        s->due_ms = now_ms + 1000 / SEARCH_PROBES_PER_SECOND;
    }
}

int64_t holepunch_run(struct holepunch *h, int64_t now_ms, enum path_end *why)
{
    int64_t next_ms = h->end_ms;

    if (now_ms >= h->end_ms) {
        end_search(h);
        *why = h->failure;
        return -1;
    }
    for (size_t i = 0; i < TARGETS; i++) {
        if (h->targets[i].due_ms <= now_ms) {
            probe_target(h, &h->targets[i], now_ms);
        }
        next_ms = MIN(next_ms, h->targets[i].due_ms);
    }
    if (h->search.due_ms <= now_ms) {
        continue_search(h, now_ms);
    }
    return MIN(next_ms, h->search.due_ms);
}

bool holepunch_receive(struct holepunch *h, unsigned socket,
                       const struct sockaddr *from, const uint8_t *data,
                       size_t size, int64_t now_ms)
{
    struct probe_target *t = &h->targets[TARGET_HEARD];

    if (!is_allowed(h, from) || !probe_read(&h->keys, data, size, &h->heard)) {
        return false;
    }
    h->is_answered = true;
    if (h->keys.role == PATH_CALLEE &&
        probe_is_echo(&h->keys, from, h->heard.echo)) {
        return true;
    }
    if (!address_is_equal(from, (struct sockaddr *)&t->address)) {
        t->probes = 0;
    }
    /* A search hits a port only once, so the answer is repeated. */
    set_target(t, socket, from, now_ms);
    probe_target(h, t, now_ms);
    return false;
}

static bool is_same_host(const struct sockaddr *a, const struct sockaddr *b)
{
    char one[ADDRESS_TEXT_MAX], two[ADDRESS_TEXT_MAX];

    address_host(a, one);
    address_host(b, two);
    return strcmp(one, two) == 0;
}

void holepunch_succeed(struct holepunch *h, const struct sockaddr *address)
{
    struct holepunch_limits *l = h->limits;
    struct port_search *s = &h->search;
    char text[ADDRESS_TEXT_MAX];

    address_format(address, text);
    for (size_t i = 0; i < TARGETS; i++) {
        struct probe_target *t = &h->targets[i];

        if (is_same_host(address, (struct sockaddr *)&t->address)) {
            for (; t->probes > 0; t->probes--) {
                ration_give_back(l->ration, text);
            }
        }
    }
    if (s->probes > 0 &&
        is_same_host(address, (struct sockaddr *)&s->address)) {
        for (size_t i = 0; i < SEARCHES_PER_HOUR_LOW_TTL; i++) {
            if (l->counted[i].host == s->address.sin_addr.s_addr) {
                l->counted[i].until_ms = 0;
            }
        }
        if (l->searching == h) {
            l->searching = NULL;
        }
    }
}

const struct probe_keys *holepunch_keys(const struct holepunch *h)
{
    return &h->keys;
}

const struct probe_fields *holepunch_heard(const struct holepunch *h)
{
    return h->is_answered ? &h->heard : NULL;
}

bool holepunch_needs_search(const struct holepunch *h)
{
    return h->needs_search;
}
