/* SPDX-License-Identifier: MIT */
/* Probes, and punching through modelled routers in simulated time. The routers
 * behave as Linux's connection tracking does. */
#include "config.h"

#include <netinet/in.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include <cmocka.h>

#include "nat/holepunch.h"
#include "net/address.h"
#include "net/ration.h"

enum {
    START_MS = 1000000,
    ONE_WAY_MS = 20,
    CORE_HOPS = 7,
    INNER_PORT = 40000, /* of the first socket */
    ENTRIES_MAX = 4096,
    FLYING_MAX = 64,
    NO_SOCKET = -1,
};

enum mapping { KEEPS, SHIFTS, RANDOM, SEQUENTIAL };

struct router {
    const char *name;
    enum mapping mapping;
    int hops;       /* a packet with no more TTL than this does not open it */
    bool is_leaky;  /* it remembers packets that nobody asked for */
    int timeout_ms; /* of an unused entry */
};

static const struct router routers[] = {
    {"plain", KEEPS, 1, false, 30000},  {"reset", KEEPS, 1, false, 30000},
    {"leaky", KEEPS, 1, true, 30000},   {"double", KEEPS, 2, false, 30000},
    {"shift", SHIFTS, 2, false, 30000}, {"random", RANDOM, 2, false, 30000},
};
static const struct router *const plain = &routers[0];
static const struct router *const strict = &routers[5];

struct entry {
    int socket;
    uint16_t port, other_port;
    int64_t until_ms;
};

struct home {
    const struct router *router;
    uint8_t ip[4];
    struct holepunch_limits *limits;
    struct holepunch *punch;
    int64_t due_ms;
    enum path_end end;
    uint16_t next_port;
    size_t count;
    struct entry entries[ENTRIES_MAX];
};

struct packet {
    struct home *to;
    uint16_t from_port, to_port;
    int64_t due_ms;
    uint8_t bytes[PROBE_SIZE];
};

static struct home caller, callee;
static struct packet flying[FLYING_MAX];
static size_t flying_count;
static int64_t now_ms;
static unsigned loss_percent;
static uint32_t seed;

/* A search misses now and then, so its first port must be repeatable. */
// NOLINTNEXTLINE(*-reserved-identifier,cert-dcl*): the linker wants the name
uint32_t __wrap_random_below(uint32_t limit);
uint32_t __wrap_random_below(uint32_t limit)
{
    seed = seed * 1664525 + 1013904223;
    return (uint32_t)((uint64_t)seed * limit >> 32);
}

static uint16_t any_port(void)
{
    return (uint16_t)(1024 + __wrap_random_below(65536 - 1024));
}

static struct sockaddr_in address_of(const struct home *h, uint16_t port)
{
    struct sockaddr_in a = {.sin_family = AF_INET, .sin_port = htons(port)};

    memcpy(&a.sin_addr, h->ip, sizeof h->ip);
    return a;
}

static struct home *other_of(const struct home *h)
{
    return h == &caller ? &callee : &caller;
}

/* By its port, or by its socket if `port` is 0. */
static struct entry *find_entry(struct home *h, int socket, uint16_t port,
                                uint16_t other_port)
{
    for (struct entry *e = h->entries; e < h->entries + h->count; e++) {
        if (e->other_port == other_port && e->until_ms > now_ms &&
            (port != 0 ? e->port == port : e->socket == socket)) {
            return e;
        }
    }
    return NULL;
}

static struct entry *add_entry(struct home *h, int socket, uint16_t port,
                               uint16_t other_port)
{
    assert_true(h->count < ENTRIES_MAX);
    h->entries[h->count] = (struct entry){socket, port, other_port, 0};
    return &h->entries[h->count++];
}

/* The port that the DHT would see, or 0 if it differs for each destination. */
static uint16_t steady_port(const struct home *h, int socket)
{
    if (h->router->mapping >= RANDOM) {
        return 0;
    }
    return (uint16_t)(socket +
                      (h->router->mapping == KEEPS ? INNER_PORT : 10000));
}

static void send_out(void *arg, unsigned socket, const struct sockaddr *to,
                     int ttl, const uint8_t probe[PROBE_SIZE])
{
    struct home *h = arg;
    uint16_t to_port = address_port(to), port = steady_port(h, (int)socket);
    struct entry *e = find_entry(h, (int)socket, 0, to_port);

    if (ttl != 0 && ttl <= h->router->hops) {
        return;
    }
    if (e == NULL) {
        if (h->router->mapping == SEQUENTIAL) {
            port = h->next_port++;
        }
        while (port == 0 || find_entry(h, 0, port, to_port) != NULL) {
            port = any_port();
        }
        e = add_entry(h, (int)socket, port, to_port);
    }
    e->until_ms = now_ms + h->router->timeout_ms;
    if ((ttl == 0 || ttl > h->router->hops + CORE_HOPS) &&
        __wrap_random_below(100) >= loss_percent) {
        struct packet *p = &flying[flying_count++];

        assert_true(flying_count <= FLYING_MAX);
        *p = (struct packet){
            other_of(h), e->port, to_port, now_ms + ONE_WAY_MS, {0}};
        memcpy(p->bytes, probe, PROBE_SIZE);
    }
}

/* True when the callee may connect. */
static bool arrive(const struct packet *p)
{
    struct home *h = p->to;
    struct sockaddr_in from = address_of(other_of(h), p->from_port);
    struct entry *e = find_entry(h, 0, p->to_port, p->from_port);

    if (e == NULL && h->router->is_leaky) {
        e = add_entry(h, NO_SOCKET, p->to_port, p->from_port);
    }
    if (e == NULL) {
        return false;
    }
    e->until_ms = now_ms + h->router->timeout_ms;
    if (e->socket == NO_SOCKET || h->punch == NULL || h->due_ms < 0) {
        return false;
    }
    h->due_ms = now_ms;
    return holepunch_receive(h->punch, (unsigned)e->socket,
                             (struct sockaddr *)&from, p->bytes, PROBE_SIZE,
                             now_ms);
}

static struct path_plan plan_of(enum path_role role)
{
    return (struct path_plan){.role = role, .secret = {1}, .nonce = {2}};
}

static void begin(struct home *h)
{
    struct path_plan plan = plan_of(h == &caller ? PATH_CALLER : PATH_CALLEE);

    plan.has_random_ports = steady_port(h, HOLEPUNCH_IP4) == 0;
    plan.other.port4 = steady_port(other_of(h), HOLEPUNCH_IP4);
    memcpy(plan.other.ip4, other_of(h)->ip, sizeof h->ip);
    h->punch = holepunch_new(h->limits, &plan, false, send_out, h, now_ms);
}

static void build(struct home *h, const struct router *r, uint8_t host,
                  int64_t start_ms)
{
    h->router = r;
    memcpy(h->ip, (uint8_t[]){203, 0, 113, host}, sizeof h->ip);
    h->limits = holepunch_limits_new();
    h->punch = NULL;
    h->due_ms = start_ms;
    h->next_port = (uint16_t)(1024 + __wrap_random_below(60000));
    h->count = 0;
}

/* Run the next event. False when there is none. */
static bool step(bool *has_met)
{
    struct home *h = &caller;

    if (h->due_ms < 0 || (callee.due_ms >= 0 && callee.due_ms < h->due_ms)) {
        h = &callee;
    }
    if (h->due_ms < 0) {
        return false;
    }
    if (flying_count > 0 && flying[0].due_ms <= h->due_ms) {
        struct packet p = flying[0];

        memmove(flying, flying + 1, --flying_count * sizeof *flying);
        now_ms = p.due_ms;
        *has_met = arrive(&p);
        return true;
    }
    now_ms = h->due_ms;
    if (h->punch == NULL) {
        begin(h);
    }
    h->due_ms = holepunch_run(h->punch, now_ms, &h->end);
    return true;
}

/* The callee reads the call after `delay_ms`. Returns how much later they meet,
 * or -1. */
static int64_t meet(const struct router *of_caller,
                    const struct router *of_callee, int64_t delay_ms)
{
    bool has_met = false;

    flying_count = 0;
    build(&caller, of_caller, 1, START_MS);
    build(&callee, of_callee, 2, START_MS + delay_ms);
    while (!has_met && step(&has_met)) {
    }
    holepunch_free(caller.punch);
    holepunch_free(callee.punch);
    holepunch_limits_free(caller.limits);
    holepunch_limits_free(callee.limits);
    return has_met ? now_ms - START_MS - delay_ms : -1;
}

static void expect_meeting(const struct router *a, const struct router *b,
                           int64_t delay_ms, int64_t within_ms)
{
    int64_t took_ms = meet(a, b, delay_ms);

    if (took_ms < 0 || took_ms > within_ms) {
        fail_msg("%s calls %s, read after %d ms: %d ms", a->name, b->name,
                 (int)delay_ms, (int)took_ms);
    }
}

static int set_up(void **state)
{
    (void)state;
    seed = 1;
    loss_percent = 0;
    now_ms = START_MS;
    return 0;
}

static void run_all_pairs_of_routers(void **state)
{
    (void)state;
    for (const struct router *a = routers; a <= strict; a++) {
        for (const struct router *b = routers; b <= strict; b++) {
            if (a != strict && b != strict) {
                expect_meeting(a, b, 200, 2 * ONE_WAY_MS);
                expect_meeting(a, b, 11000, 2 * ONE_WAY_MS);
            } else if (a != b) {
                expect_meeting(a, b, 1500, 35000);
            }
        }
    }
    assert_int_equal(meet(strict, strict, 0), -1);
    assert_int_equal(now_ms, START_MS);
    assert_int_equal(caller.end, PATH_BOTH_STRICT);
    assert_int_equal(callee.end, PATH_BOTH_STRICT);
}

static void run_other_routers(void **state)
{
    static const struct router counting = {"counting", SEQUENTIAL, 2, false,
                                           30000};
    static const struct router brief = {"brief", SHIFTS, 2, false, 3000};
    static const struct router deep = {"deep", SHIFTS, 6, false, 30000};
    static const struct router deeper = {"deeper", SHIFTS, 9, false, 30000};

    (void)state;
    for (int i = 0; i < 10; i++) {
        expect_meeting(&counting, plain, 1000, 13000);
        expect_meeting(plain, &counting, 1000, 15000);
    }
    expect_meeting(&brief, &brief, 9000, 2 * ONE_WAY_MS);
    expect_meeting(&deep, &routers[2], 500, 5000);
    expect_meeting(&routers[2], &deep, 500, 2 * ONE_WAY_MS);
    expect_meeting(&deeper, plain, 500, 13000);
    expect_meeting(plain, plain, 25000, 2 * ONE_WAY_MS);
}

static void run_with_loss(void **state)
{
    (void)state;
    loss_percent = 25;
    for (int i = 0; i < 20; i++) {
        expect_meeting(&routers[2], &routers[2], 1000, 3000);
    }
    expect_meeting(plain, strict, 1000, 35000);
    expect_meeting(strict, plain, 1000, 35000);
}

/* What reaches an address that never answers. */
static struct {
    unsigned probes, searched, over_ip6;
    int64_t last_search_ms, longest_pause_ms;
} stranger;

static void count(void *arg, unsigned socket, const struct sockaddr *to,
                  int ttl, const uint8_t probe[PROBE_SIZE])
{
    int64_t pause_ms = now_ms - stranger.last_search_ms;

    (void)arg, (void)probe;
    assert_int_equal(address_scope(to), IPSCOPE_FAR);
    assert_true(address_port(to) >= 1024);
    stranger.over_ip6 += socket == HOLEPUNCH_IP6;
    if (socket < HOLEPUNCH_FIRST_SPARE && address_port(to) == INNER_PORT) {
        stranger.probes++;
        return;
    }
    if (socket >= HOLEPUNCH_FIRST_SPARE) {
        stranger.searched++;
        assert_in_range(ttl, 3, 7);
    } else if (stranger.searched++ > 0) {
        assert_true(pause_ms >= 1000 / SEARCH_PROBES_PER_SECOND);
        stranger.longest_pause_ms = MAX(stranger.longest_pause_ms, pause_ms);
    }
    stranger.last_search_ms = now_ms;
}

/* Keep five attempts with that plan running for so long; the last one's end. */
static enum path_end pester(const struct path_plan *plan, int64_t for_ms)
{
    struct holepunch_limits *limits = holepunch_limits_new();
    struct holepunch *attempts[5] = {0};
    enum path_end end = PATH_CLOSED;
    int64_t until_ms = now_ms + for_ms;

    memset(&stranger, 0, sizeof stranger);
    while (now_ms < until_ms) {
        int64_t next_ms = now_ms + 1000;

        for (size_t i = 0; i < 5; i++) {
            int64_t due_ms;

            if (attempts[i] == NULL) {
                attempts[i] =
                    holepunch_new(limits, plan, true, count, NULL, now_ms);
            }
            due_ms = holepunch_run(attempts[i], now_ms, &end);
            if (due_ms < 0) {
                holepunch_free(attempts[i]);
                attempts[i] = NULL;
            } else {
                next_ms = MIN(next_ms, due_ms);
            }
        }
        now_ms = next_ms;
    }
    for (size_t i = 0; i < 5; i++) {
        holepunch_free(attempts[i]);
    }
    holepunch_limits_free(limits);
    return end;
}

static void run_sends_nothing_to_private_addresses(void **state)
{
    static const struct path_addresses refused[] = {
        {.port4 = INNER_PORT},
        {.ip4 = {127, 0, 0, 1}, .port4 = INNER_PORT},
        {.ip4 = {192, 168, 1, 1}, .port4 = INNER_PORT},
        {.ip4 = {10, 0, 0, 1}},
        {.ip4 = {100, 64, 0, 1}, .port4 = INNER_PORT},
        {.ip4 = {169, 254, 0, 1}, .port4 = INNER_PORT},
        {.ip4 = {224, 0, 0, 1}, .port4 = INNER_PORT},
        {.ip4 = {203, 0, 113, 9}, .port4 = 1023},
        {.ip6 = {[15] = 1}, .port6 = INNER_PORT},
        {.ip6 = {0xfd, [15] = 1}, .port6 = INNER_PORT},
        {.ip6 = {[10] = 0xff, 0xff, 203, 0, 113, 9}, .port6 = INNER_PORT},
        {.ip6 = {0x20, 1, 0xd, 0xb8, [15] = 1}, .port6 = 53},
    };

    (void)state;
    for (size_t i = 0; i < 2 * sizeof refused / sizeof *refused; i++) {
        struct path_plan plan = plan_of(i % 2 ? PATH_CALLER : PATH_CALLEE);

        plan.other = refused[i / 2];
        assert_int_equal(pester(&plan, 1), PATH_NO_ADDRESS);
        assert_int_equal(stranger.probes + stranger.searched, 0);
    }
}

static void run_gives_a_stranger_only_a_ration(void **state)
{
    struct path_plan plan = plan_of(PATH_CALLEE);

    (void)state;
    plan.other =
        (struct path_addresses){.ip4 = {203, 0, 113, 9}, .port4 = INNER_PORT};
    assert_int_equal(pester(&plan, 100000), PATH_RATIONED);
    assert_in_range(stranger.probes, RATION_CALLS, RATION_CALLS + 100);
    assert_int_equal(stranger.searched, 0);
}

static void run_limits_searches(void **state)
{
    (void)state;
    for (int i = 0; i < 4; i++) {
        struct path_plan plan = plan_of(i % 2 ? PATH_CALLER : PATH_CALLEE);

        plan.has_random_ports = i >= 2;
        plan.other = (struct path_addresses){
            .ip4 = {203, 0, 113, 9},
            .port4 = plan.has_random_ports ? INNER_PORT : 0};
        assert_int_equal(pester(&plan, 600000), PATH_RATIONED);
        assert_in_range(stranger.searched, SEARCH_PROBES,
                        SEARCHES_PER_HOUR * SEARCH_PROBES);
        assert_true(plan.has_random_ports ||
                    stranger.longest_pause_ms >= SEARCH_APART_MS);
        assert_true(now_ms - stranger.last_search_ms > 200000);
    }
}

static void run_opens_random_ports_for_all_attempts_at_once(void **state)
{
    struct path_plan plan = plan_of(PATH_CALLEE);

    (void)state;
    plan.has_random_ports = true;
    plan.other =
        (struct path_addresses){.ip4 = {203, 0, 113, 9}, .port4 = INNER_PORT};
    (void)pester(&plan, 1000);
    assert_int_equal(stranger.searched, 5 * SEARCH_PROBES_PER_SECOND);
}

static void run_counts_random_ports_for_each_host(void **state)
{
    struct holepunch_limits *limits = holepunch_limits_new();
    struct path_plan plan = plan_of(PATH_CALLEE);
    enum path_end end;

    (void)state;
    memset(&stranger, 0, sizeof stranger);
    plan.has_random_ports = true;
    for (uint8_t host = 1; host <= 8; host++) {
        plan.other = (struct path_addresses){.ip4 = {203, 0, 113, host},
                                             .port4 = INNER_PORT};
        for (int i = 0; i < 2 * SEARCHES_PER_HOUR; i++) {
            struct holepunch *h =
                holepunch_new(limits, &plan, false, count, NULL, now_ms);

            (void)holepunch_run(h, now_ms, &end);
            holepunch_free(h);
        }
        assert_int_equal(stranger.searched, MIN(host * SEARCHES_PER_HOUR,
                                                SEARCHES_PER_HOUR_LOW_TTL));
    }
    holepunch_limits_free(limits);
}

static void run_tries_ip6_between_strict_routers(void **state)
{
    struct path_plan plan = plan_of(PATH_CALLER);

    (void)state;
    plan.has_random_ports = true;
    plan.other = (struct path_addresses){.ip4 = {203, 0, 113, 9},
                                         .ip6 = {0x20, 1, 0xd, 0xb8, [15] = 1},
                                         .port6 = INNER_PORT};
    assert_int_equal(pester(&plan, 16000), PATH_BOTH_STRICT);
    assert_true(stranger.over_ip6 > 0);
    assert_int_equal(stranger.over_ip6, stranger.probes);
    assert_int_equal(stranger.searched, 0);
}

/* How many of ten searches, one a second, begin if the other is at `host`. */
static unsigned count_searches(const char *host)
{
    struct holepunch_limits *limits = holepunch_limits_new();
    struct path_plan plan = plan_of(PATH_CALLEE);
    struct sockaddr_storage found;
    enum path_end end;

    memset(&stranger, 0, sizeof stranger);
    plan.other = (struct path_addresses){.ip4 = {203, 0, 113, 9}};
    assert_true(address_from_host(host, 5000, &found));
    for (int i = 0; i < 10; i++, now_ms += 1000) {
        struct holepunch *h =
            holepunch_new(limits, &plan, false, count, NULL, now_ms);

        assert_true(holepunch_run(h, now_ms, &end) > 0);
        holepunch_succeed(h, (struct sockaddr *)&found);
        holepunch_free(h);
    }
    holepunch_limits_free(limits);
    return stranger.searched;
}

static void succeed_forgives_only_the_searched_host(void **state)
{
    (void)state;
    assert_int_equal(count_searches("203.0.113.9"), 10);
    assert_int_equal(count_searches("203.0.113.10"), 1);
}

static struct probe_keys keys_of(struct path_plan plan)
{
    struct probe_keys k;

    probe_keys_init(&k, &plan);
    return k;
}

static void probe_read_needs_secret_nonce_and_role(void **state)
{
    struct path_plan wrong[] = {plan_of(PATH_CALLEE), plan_of(PATH_CALLEE),
                                plan_of(PATH_CALLER)};
    struct probe_keys reader = keys_of(plan_of(PATH_CALLER));
    struct probe_keys writer = keys_of(plan_of(PATH_CALLEE));
    struct sockaddr_in to = {.sin_family = AF_INET};
    uint8_t bytes[PROBE_SIZE + 1] = {0};
    struct probe_fields p;

    (void)state;
    probe_write(&writer, (struct sockaddr *)&to, NULL, bytes);
    assert_true(probe_read(&reader, bytes, PROBE_SIZE, &p));
    assert_memory_equal(p.key, writer.public_key, sizeof p.key);
    assert_false(probe_read(&reader, bytes, PROBE_SIZE - 1, &p));
    assert_false(probe_read(&reader, bytes, PROBE_SIZE + 1, &p));
    for (size_t i = 0; i < PROBE_SIZE; i++) {
        bytes[i] ^= 1;
        assert_false(probe_read(&reader, bytes, PROBE_SIZE, &p));
        bytes[i] ^= 1;
    }
    wrong[0].secret[31] = 1;
    wrong[1].nonce[7] = 1;
    for (size_t i = 0; i < 3; i++) {
        writer = keys_of(wrong[i]);
        probe_write(&writer, (struct sockaddr *)&to, NULL, bytes);
        assert_false(probe_read(&reader, bytes, PROBE_SIZE, &p));
    }
}

static void probe_agree_for_one_connection(void **state)
{
    static const uint8_t low_order[X25519_SIZE] = {0};
    struct probe_keys a = keys_of(plan_of(PATH_CALLER));
    struct probe_keys b = keys_of(plan_of(PATH_CALLEE));
    struct probe_keys later = keys_of(plan_of(PATH_CALLEE));
    struct traffic_secrets of_a, of_b;

    (void)state;
    assert_true(probe_agree(&a, b.public_key, &of_a));
    assert_true(probe_agree(&b, a.public_key, &of_b));
    assert_memory_equal(of_a.sending, of_b.receiving, sizeof of_a.sending);
    assert_memory_equal(of_b.sending, of_a.receiving, sizeof of_a.sending);
    assert_memory_not_equal(of_a.sending, of_a.receiving, PROBE_SECRET_SIZE);
    assert_true(probe_agree(&later, a.public_key, &of_b));
    assert_memory_not_equal(of_a.sending, of_b.receiving, PROBE_SECRET_SIZE);
    assert_false(probe_agree(&a, low_order, &of_a));
}

/* The values were computed from p2p-protocol(7) by another library. */
static void probe_agree_as_documented(void **state)
{
    struct probe_keys k = keys_of(plan_of(PATH_CALLER));
    uint8_t other_private[X25519_SIZE], other[X25519_SIZE];
    struct traffic_secrets s;

    (void)state;
    memset(k.private_key, 3, X25519_SIZE);
    memset(other_private, 4, X25519_SIZE);
    x25519_public(k.private_key, k.public_key);
    x25519_public(other_private, other);
    assert_true(probe_agree(&k, other, &s));
    assert_memory_equal(k.own_id, "\x08\x0d\xe6\x5e\x4b\x0c\xbb\x15", 8);
    assert_memory_equal(s.sending[0], "\x99\xca\xe7\x79\x5d\x45\x35\xed", 8);
    assert_memory_equal(s.receiving[2], "\xed\x84\x9c\xa0\x4f\x58\xa6\xfa", 8);
}

static void keep_probe(void *arg, unsigned socket, const struct sockaddr *to,
                       int ttl, const uint8_t probe[PROBE_SIZE])
{
    (void)socket, (void)to, (void)ttl;
    memcpy(arg, probe, PROBE_SIZE);
}

static bool take(struct holepunch *h, const char *from, const uint8_t *probe)
{
    struct sockaddr_storage a;

    assert_true(address_from_text(from, &a));
    return holepunch_receive(h, HOLEPUNCH_IP4, (struct sockaddr *)&a, probe,
                             PROBE_SIZE, now_ms);
}

static void receive_replayed_probes(void **state)
{
    struct holepunch_limits *limits = holepunch_limits_new();
    struct path_plan plan = plan_of(PATH_CALLEE);
    struct probe_keys other = keys_of(plan_of(PATH_CALLER));
    struct sockaddr_in to = {.sin_family = AF_INET};
    uint8_t sent[PROBE_SIZE], echo[PROBE_SIZE];
    struct holepunch *first, *second;
    struct probe_fields p;
    enum path_end end;

    (void)state;
    plan.other =
        (struct path_addresses){.ip4 = {203, 0, 113, 9}, .port4 = 5000};
    first = holepunch_new(limits, &plan, false, keep_probe, sent, now_ms);
    second = holepunch_new(limits, &plan, false, keep_probe, sent, now_ms);
    assert_true(holepunch_run(first, now_ms, &end) > 0);
    assert_true(probe_read(&other, sent, PROBE_SIZE, &p));
    probe_write(&other, (struct sockaddr *)&to, p.cookie, echo);
    sent[0] = 0;
    assert_false(take(first, "192.168.1.9:5000", echo));
    assert_false(take(first, "203.0.113.9:53", echo));
    assert_int_equal(sent[0], 0);
    assert_false(take(first, "203.0.113.10:5000", echo));
    assert_false(take(first, "203.0.113.9:5001", echo));
    assert_false(take(second, "203.0.113.9:5000", echo));
    assert_true(take(first, "203.0.113.9:5000", echo));
    holepunch_free(first);
    holepunch_free(second);
    holepunch_limits_free(limits);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup(run_all_pairs_of_routers, set_up),
        cmocka_unit_test_setup(run_other_routers, set_up),
        cmocka_unit_test_setup(run_with_loss, set_up),
        cmocka_unit_test_setup(run_sends_nothing_to_private_addresses, set_up),
        cmocka_unit_test_setup(run_gives_a_stranger_only_a_ration, set_up),
        cmocka_unit_test_setup(run_limits_searches, set_up),
        cmocka_unit_test_setup(run_counts_random_ports_for_each_host, set_up),
        cmocka_unit_test_setup(run_opens_random_ports_for_all_attempts_at_once,
                               set_up),
        cmocka_unit_test_setup(run_tries_ip6_between_strict_routers, set_up),
        cmocka_unit_test_setup(succeed_forgives_only_the_searched_host, set_up),
        cmocka_unit_test(probe_read_needs_secret_nonce_and_role),
        cmocka_unit_test(probe_agree_for_one_connection),
        cmocka_unit_test(probe_agree_as_documented),
        cmocka_unit_test_setup(receive_replayed_probes, set_up),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
