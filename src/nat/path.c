/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "nat/path.h"

#include <assert.h>
#include <netinet/in.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>
#include <sys/socket.h>

#include "crypto/agree.h"
#include "nat/holepunch.h"
#include "nat/quic.h"
#include "nat/udp.h"
#include "net/address.h"
#include "net/loop.h"
#include "net/ownaddress.h"
#include "util/clock.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/log.h"
#include "util/mem.h"
#include "util/state.h"

/* The callee is QUIC's client, because it is the first to get an echo.
 *
 *   PUNCHING --> CONNECTING --> OPEN --> ENDING --> ENDED
 *       |            |                     ^
 *       +------------+---------------------+
 *
 * ENDING waits for the timer, from which alone the owner's handlers run. */
enum { PUNCHING, CONNECTING, OPEN, ENDING, ENDED };

static const struct state_rule rules[] = {
    [PUNCHING] = {"punching", STATE_BIT(CONNECTING) | STATE_BIT(ENDING)},
    [CONNECTING] = {"connecting", STATE_BIT(OPEN) | STATE_BIT(ENDING)},
    [OPEN] = {"open", STATE_BIT(ENDING)},
    [ENDING] = {"ending", STATE_BIT(ENDED)},
    [ENDED] = {"ended", 0},
};

enum {
    /* The callee waits longer, so that only one side sends keep-alives. */
    CALLEE_KEEP_ALIVE_MS = PATH_KEEP_ALIVE_MS + 1000,
    KEEP_ALIVE_MIN_MS = PATH_KEEP_ALIVE_MS / 4,
    TRAFFIC_REPORT_MS = 10,
};

struct udp_endpoint {
    endpoint_receiver *receive;
    void *arg;
    struct udp *queries, *puts;
    struct udp *ip6; /* NULL on a system without IPv6 */
    struct holepunch_limits *limits;
    bool allows_private;
    struct path *paths;
    unsigned path_count;
    struct udp_reader reader;
};

struct path {
    struct udp_endpoint *endpoint;
    struct path *next;
    const struct path_handlers *handlers;
    void *arg;
    struct state state;
    struct timer *timer;
    enum path_role role;
    uint8_t secret[PATH_SECRET_SIZE];
    uint8_t id[PROBE_ID_SIZE];
    bool needs_search, is_answered;
    enum path_end end;

    /* While punching. A spare socket is opened when it first sends. */
    struct holepunch *punch;
    struct udp *sockets[HOLEPUNCH_SOCKETS];

    /* Afterwards. */
    struct quic *quic;
    struct udp *socket;
    struct sockaddr_storage address;
    unsigned keep_alive_ms;
    bool has_received; /* in this batch of packets */
    bool has_traffic;  /* of which the owner was not told */
    bool is_stalled;   /* as the owner knows it */
};

static void stop_punching(struct path *p)
{
    holepunch_free(p->punch);
    p->punch = NULL;
    for (size_t i = 0; i < HOLEPUNCH_SOCKETS; i++) {
        udp_release(p->sockets[i]);
        p->sockets[i] = NULL;
    }
}

static void disconnect(struct path *p)
{
    quic_free(p->quic);
    p->quic = NULL;
    udp_release(p->socket);
    p->socket = NULL;
}

static void end(struct path *p, enum path_end why)
{
    stop_punching(p);
    disconnect(p);
    p->end = why;
    state_move(&p->state, ENDING);
    timer_start(p->timer, 0);
}

static void send_probe(void *arg, unsigned socket, const struct sockaddr *to,
                       int ttl, const uint8_t probe[PROBE_SIZE])
{
    struct path *p = arg;

    if (p->sockets[socket] != NULL ||
        udp_open(&p->endpoint->reader, AF_INET, &p->sockets[socket]) == 0) {
        udp_send(p->sockets[socket], to, ttl, probe, PROBE_SIZE);
    }
}

static void send_packets(void *arg, const uint8_t *data, size_t size,
                         size_t segment)
{
    struct path *p = arg;

    udp_send_batch(p->socket, (struct sockaddr *)&p->address, data, size,
                   segment);
}

static void on_quic_change(void *arg)
{
    struct path *p = arg;

    timer_start(p->timer, 0);
}

/* Is `old` an open path of the same two sides, by secret and role? */
static bool is_predecessor(const struct path *old, const struct path *p)
{
    return old != p && old->state.now == OPEN && old->role == p->role &&
           agree_is_equal(old->secret, p->secret, sizeof p->secret);
}

/* Some routers forget an idle port within seconds. A caller who has lost a path
 * that way sends keep-alives twice as often on the next. */
static unsigned choose_keep_alive_ms(const struct path *p)
{
    struct quic_facts facts;

    if (p->role == PATH_CALLEE) {
        return CALLEE_KEEP_ALIVE_MS;
    }
    for (const struct path *old = p->endpoint->paths; old != NULL;
         old = old->next) {
        if (is_predecessor(old, p)) {
            quic_get_facts(old->quic, &facts);
            if (facts.is_forgotten) {
                return MAX(old->keep_alive_ms / 2, KEEP_ALIVE_MIN_MS);
            }
        }
    }
    return PATH_KEEP_ALIVE_MS;
}

/* False if it cannot be made; the path then ends, or goes on punching. */
static bool make_quic(struct path *p, struct udp *u, const struct sockaddr *to,
                      const uint8_t *cookie)
{
    const struct probe_keys *keys = holepunch_keys(p->punch);
    struct quic_config config = {.is_server = p->role == PATH_CALLER,
                                 .key_packets = QUIC_KEY_PACKETS,
                                 .keep_alive_ms = choose_keep_alive_ms(p),
                                 .send = send_packets,
                                 .on_change = on_quic_change,
                                 .arg = p};
    int rv;

    if (!probe_agree(keys, holepunch_heard(p->punch)->key, &config.secrets)) {
        return false;
    }
    memcpy(config.own_id, keys->own_id, PROBE_ID_SIZE);
    memcpy(config.other_id, keys->other_id, PROBE_ID_SIZE);
    memcpy(config.cookie, cookie, PROBE_COOKIE_SIZE);
    p->keep_alive_ms = config.keep_alive_ms;
    rv = quic_new(p->endpoint->reader.loop, &config, &p->quic);
    mem_wipe(&config, sizeof config);
    if (rv < 0) {
        end(p, PATH_FULL);
        return false;
    }
    p->socket = udp_hold(u);
    memcpy(&p->address, to,
           to->sa_family == AF_INET ? sizeof(struct sockaddr_in)
                                    : sizeof(struct sockaddr_in6));
    return true;
}

static void begin_connecting(struct path *p)
{
    holepunch_succeed(p->punch, (struct sockaddr *)&p->address);
    stop_punching(p);
    state_move(&p->state, CONNECTING);
    p->is_answered = true;
    p->has_received = true;
}

/* The callee's first QUIC packet is the echo that the caller waits for. */
static void accept_quic(struct path *p, struct udp *u,
                        const struct sockaddr *from, const uint8_t *data,
                        size_t size)
{
    const uint8_t *cookie = quic_packet_cookie(data, size);
    struct quic_facts facts;

    if (cookie == NULL || holepunch_heard(p->punch) == NULL ||
        !probe_is_echo(holepunch_keys(p->punch), from, cookie) ||
        !make_quic(p, u, from, cookie)) {
        return;
    }
    quic_receive(p->quic, data, size);
    quic_get_facts(p->quic, &facts);
    if (facts.state == QUIC_HANDSHAKE) {
        begin_connecting(p);
    } else {
        disconnect(p); /* whoever saw the cookie may have forged the packet */
    }
}

static void receive_punching(struct path *p, struct udp *u,
                             const struct sockaddr *from, const uint8_t *data,
                             size_t size)
{
    unsigned socket = 0;

    while (socket < HOLEPUNCH_SOCKETS && p->sockets[socket] != u) {
        socket++;
    }
    if (socket == HOLEPUNCH_SOCKETS) {
        return;
    }
    if (data[0] != PROBE_FIRST_BYTE) {
        if (p->role == PATH_CALLER) {
            accept_quic(p, u, from, data, size);
        }
    } else if (!holepunch_receive(p->punch, socket, from, data, size,
                                  clock_now_ms())) {
        timer_start(p->timer, 0); /* its next probe may be due sooner */
    } else if (make_quic(p, u, from, holepunch_heard(p->punch)->cookie)) {
        begin_connecting(p);
    }
}

/* Cheaper than address_is_equal(), for each packet. */
static bool is_from_other(const struct path *p, const struct sockaddr *from)
{
    size_t size = from->sa_family == AF_INET
                      ? offsetof(struct sockaddr_in, sin_zero)
                      : offsetof(struct sockaddr_in6, sin6_scope_id);

    return memcmp(&p->address, from, size) == 0;
}

static struct path *find_path(const struct udp_endpoint *e, const uint8_t *id)
{
    struct path *p = id != NULL ? e->paths : NULL;

    while (p != NULL &&
           (p->state.now >= ENDING || memcmp(p->id, id, PROBE_ID_SIZE) != 0)) {
        p = p->next;
    }
    return p;
}

static void on_packet(void *arg, struct udp *u, const struct sockaddr *from,
                      const uint8_t *data, size_t size)
{
    struct udp_endpoint *e = arg;
    struct path *p = find_path(e, quic_packet_id(data, size));

    if (p == NULL) {
        if (data[0] != PROBE_FIRST_BYTE && (u == e->queries || u == e->puts)) {
            e->receive(e->arg, u == e->puts ? ENDPOINT_PUTS : ENDPOINT_QUERIES,
                       from, data, size);
        }
    } else if (p->state.now == PUNCHING) {
        receive_punching(p, u, from, data, size);
    } else if (data[0] != PROBE_FIRST_BYTE && is_from_other(p, from)) {
        quic_receive(p->quic, data, size);
        p->has_received = true;
    }
}

static void on_batch_end(void *arg)
{
    struct udp_endpoint *e = arg;

    for (struct path *p = e->paths; p != NULL; p = p->next) {
        if (p->has_received && p->quic != NULL) {
            quic_flush(p->quic);
            p->has_traffic = true;
            if (!timer_is_running(p->timer)) {
                timer_start(p->timer, TRAFFIC_REPORT_MS);
            }
        }
        p->has_received = false;
    }
}

/* Whoever meets us anew has given the old path up. */
static void end_older_paths(const struct path *p)
{
    for (struct path *old = p->endpoint->paths; old != NULL; old = old->next) {
        if (is_predecessor(old, p) &&
            is_from_other(old, (const struct sockaddr *)&p->address)) {
            end(old, PATH_REPLACED);
        }
    }
}

static void continue_punching(struct path *p)
{
    int64_t now_ms = clock_now_ms();
    enum path_end why = PATH_NO_ANSWER;
    int64_t next_ms = holepunch_run(p->punch, now_ms, &why);

    if (next_ms < 0) {
        end(p, why);
    } else {
        timer_start(p->timer, next_ms - now_ms);
    }
}

static void continue_connecting(struct path *p)
{
    char address[ADDRESS_TEXT_MAX];
    struct quic_facts facts;

    quic_get_facts(p->quic, &facts);
    if (facts.state > QUIC_DRAINING) {
        end(p, PATH_NO_ANSWER);
    } else if (facts.state != QUIC_HANDSHAKE) {
        address_format((struct sockaddr *)&p->address, address);
        log_trace("meet", "a path to %s is open", address);
        state_move(&p->state, OPEN);
        end_older_paths(p);
        timer_start(p->timer, 0);
        p->handlers->on_open(p->arg, p);
    }
}

static void report_open(struct path *p)
{
    int fd = quic_accept_stream(p->quic);
    struct quic_facts facts;

    if (fd >= 0) {
        quic_flush(p->quic); /* the stream may have ended already */
        timer_start(p->timer, 0);
        p->handlers->on_stream(p->arg, p, fd);
        return;
    }
    quic_get_facts(p->quic, &facts);
    if (facts.state > QUIC_DRAINING) {
        end(p, facts.state == QUIC_SILENT ? PATH_SILENT : PATH_CLOSED);
    } else if (facts.is_stalled != p->is_stalled) {
        p->is_stalled = facts.is_stalled;
        if (p->is_stalled && p->handlers->on_stall != NULL) {
            p->handlers->on_stall(p->arg, p);
        }
    } else if (p->has_traffic && p->handlers->on_traffic != NULL) {
        p->has_traffic = false;
        p->handlers->on_traffic(p->arg, p);
    }
}

/* It runs at most one handler, and last, since that may free the path. */
static void on_timer(void *arg)
{
    struct path *p = arg;

    switch (p->state.now) {
    case PUNCHING:
        continue_punching(p);
        break;
    case CONNECTING:
        continue_connecting(p);
        break;
    case OPEN:
        report_open(p);
        break;
    default:
        state_move(&p->state, ENDED);
        p->handlers->on_end(p->arg, p, p->end);
    }
}

struct path *path_new(struct udp_endpoint *e, const struct path_plan *plan,
                      const struct path_handlers *handlers, void *arg)
{
    struct path *p = mem_calloc(1, sizeof *p);
    struct path_addresses own;

    p->endpoint = e;
    p->next = e->paths;
    e->paths = p;
    p->handlers = handlers;
    p->arg = arg;
    p->role = plan->role;
    memcpy(p->secret, plan->secret, sizeof p->secret);
    p->timer = timer_new(e->reader.loop, on_timer, p);
    state_init(&p->state, rules, "path", PUNCHING);
    if (++e->path_count > PATHS_MAX) {
        end(p, PATH_FULL);
        return p;
    }
    endpoint_own_ip6(e, &own);
    p->sockets[HOLEPUNCH_IP4] = udp_hold(e->queries);
    p->sockets[HOLEPUNCH_IP6] = udp_hold(e->ip6);
    p->punch = holepunch_new(e->limits, plan, own.port6 != 0, send_probe, p,
                             clock_now_ms());
    memcpy(p->id, holepunch_keys(p->punch)->own_id, sizeof p->id);
    p->needs_search = holepunch_needs_search(p->punch);
    continue_punching(p); /* a caller's router is open before its call leaves */
    return p;
}

void path_free(struct path *p)
{
    struct path **link;

    if (p == NULL) {
        return;
    }
    for (link = &p->endpoint->paths; *link != p; link = &(*link)->next) {
    }
    *link = p->next;
    p->endpoint->path_count--;
    stop_punching(p);
    disconnect(p);
    timer_free(p->timer);
    mem_wipe(p, sizeof *p);
    free(p);
}

int path_open_stream(struct path *p)
{
    return p->state.now == OPEN ? quic_open_stream(p->quic) : P2P_ECLOSED;
}

void path_get_facts(const struct path *p, struct path_facts *out)
{
    struct quic_facts facts;

    *out = (struct path_facts){
        .is_answered = p->is_answered ||
                       (p->punch != NULL && holepunch_heard(p->punch) != NULL),
        .needs_search = p->needs_search};
    if (p->state.now != OPEN) {
        return;
    }
    quic_get_facts(p->quic, &facts);
    out->is_open = facts.state == QUIC_OPEN;
    out->is_stalled = facts.is_stalled;
    out->streams = facts.streams;
    out->round_trip_us = facts.round_trip_us;
    out->silence_ms = facts.silence_ms;
    out->unacked_ms = facts.unacked_ms;
}

bool path_next_progress(struct path *p, struct stream_progress *out)
{
    return p->state.now == OPEN && quic_next_progress(p->quic, out);
}

void path_get_address(const struct path *p, struct sockaddr_storage *out)
{
    *out = p->address;
}

int endpoint_new(struct loop *l, endpoint_receiver *receive, void *arg,
                 struct udp_endpoint **out)
{
    struct udp_endpoint *e = mem_calloc(1, sizeof *e);
    int rv;

    e->receive = receive;
    e->arg = arg;
    e->limits = holepunch_limits_new();
    e->reader.loop = l;
    e->reader.on_packet = on_packet;
    e->reader.on_batch_end = on_batch_end;
    e->reader.arg = e;
    rv = endpoint_renew(e);
    if (rv < 0) {
        endpoint_free(e);
        return rv;
    }
    (void)udp_open(&e->reader, AF_INET6, &e->ip6);
    *out = e;
    return 0;
}

void endpoint_free(struct udp_endpoint *e)
{
    if (e == NULL) {
        return;
    }
    assert(e->paths == NULL);
    udp_release(e->queries);
    udp_release(e->puts);
    udp_release(e->ip6);
    holepunch_limits_free(e->limits);
    free(e);
}

int endpoint_send(struct udp_endpoint *e, enum endpoint_socket socket,
                  const struct sockaddr *to, const void *data, size_t size)
{
    return udp_send(socket == ENDPOINT_PUTS ? e->puts : e->queries, to, 0, data,
                    size);
}

int endpoint_renew(struct udp_endpoint *e)
{
    struct udp *queries = NULL, *puts = NULL;
    int rv = udp_open(&e->reader, AF_INET, &queries);

    if (rv == 0) {
        rv = udp_open(&e->reader, AF_INET, &puts);
    }
    if (rv < 0) {
        udp_release(queries);
        return rv;
    }
    udp_release(e->queries);
    udp_release(e->puts);
    e->queries = queries;
    e->puts = puts;
    return 0;
}

static bool may_publish(const struct sockaddr *source)
{
    char host[ADDRESS_TEXT_MAX];

    address_host(source, host);
    return address_scope(source) == IPSCOPE_FAR && !ownaddress_is_hidden(host);
}

/* Connecting a UDP socket only makes the kernel choose the source address. */
void endpoint_own_ip6(const struct udp_endpoint *e, struct path_addresses *own)
{
    struct sockaddr_storage far;
    struct sockaddr_in6 source = {0};
    socklen_t size = sizeof source;
    int fd = socket(AF_INET6, SOCK_DGRAM | SOCK_CLOEXEC, 0);

    memset(own->ip6, 0, sizeof own->ip6);
    own->port6 = 0;
    (void)address_from_host(e->allows_private ? "::1" : "2001:db8::1",
                            HOLEPUNCH_PORT_MIN, &far);
    if (e->ip6 != NULL && fd >= 0 &&
        connect(fd, (struct sockaddr *)&far, size) == 0 &&
        getsockname(fd, (struct sockaddr *)&source, &size) == 0 &&
        (e->allows_private || may_publish((struct sockaddr *)&source))) {
        memcpy(own->ip6, &source.sin6_addr, sizeof own->ip6);
        own->port6 = udp_port(e->ip6);
    }
    fd_close(fd);
}

void endpoint_allow_private(struct udp_endpoint *e)
{
    e->allows_private = true;
    holepunch_limits_allow_private(e->limits);
}
