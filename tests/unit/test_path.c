/* SPDX-License-Identifier: MIT */
/* Two endpoints on the loopback. */
#include "config.h"

#include <netinet/in.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <string.h>
#include <unistd.h>

#include <cmocka.h>

#include "nat/path.h"
#include "net/address.h"
#include "tests/lib/streamlab.h"
#include "util/clock.h"
#include "util/err.h"

struct computer {
    struct udp_endpoint *endpoint;
    uint16_t ports[2]; /* by enum endpoint_socket */
    unsigned datagrams;
    bool is_last_krpc;
    enum endpoint_socket last_socket;
    uint16_t last_port;
};

struct party {
    struct path *path;
    bool is_open, has_ended, has_traffic;
    enum path_end end;
    int stream;
};

static struct computer alice, bob;

static void on_datagram(void *arg, enum endpoint_socket socket,
                        const struct sockaddr *from, const uint8_t *data,
                        size_t size)
{
    struct computer *c = arg;

    c->datagrams++; /* late packets of an ended path come here too */
    c->is_last_krpc = size == 2 && memcmp(data, "de", 2) == 0;
    c->last_socket = socket;
    c->last_port = address_port(from);
}

static void on_open(void *arg, struct path *p)
{
    struct party *party = arg;

    assert_ptr_equal(p, party->path);
    party->is_open = true;
}

static void on_stream(void *arg, struct path *p, int fd)
{
    struct party *party = arg;

    assert_ptr_equal(p, party->path);
    party->stream = fd;
}

static void on_end(void *arg, struct path *p, enum path_end why)
{
    struct party *party = arg;

    party->has_ended = true;
    party->end = why;
    party->path = NULL;
    path_free(p);
}

static void on_traffic(void *arg, struct path *p)
{
    struct party *party = arg;

    assert_ptr_equal(p, party->path);
    party->has_traffic = true;
}

static struct sockaddr_in loopback(uint16_t port)
{
    return (struct sockaddr_in){.sin_family = AF_INET,
                                .sin_port = htons(port),
                                .sin_addr.s_addr = htonl(INADDR_LOOPBACK)};
}

/* As from a node of the DHT: by sending to a socket that sees the source. */
static void learn_ports(struct computer *c)
{
    struct sockaddr_in a = loopback(0);
    int fd = socket(AF_INET, SOCK_DGRAM, 0);

    assert_int_equal(bind(fd, (struct sockaddr *)&a, sizeof a), 0);
    for (int i = ENDPOINT_QUERIES; i <= ENDPOINT_PUTS; i++) {
        socklen_t size = sizeof a;
        char data[2];

        a = loopback(address_own_port(fd));
        endpoint_send(c->endpoint, (enum endpoint_socket)i,
                      (struct sockaddr *)&a, "de", 2);
        assert_int_equal(
            recvfrom(fd, data, sizeof data, 0, (struct sockaddr *)&a, &size),
            2);
        c->ports[i] = ntohs(a.sin_port);
    }
    close(fd);
}

static struct path_plan plan_to(const struct computer *other, uint8_t nonce)
{
    return (struct path_plan){
        .role = other == &alice ? PATH_CALLER : PATH_CALLEE,
        .secret = {1},
        .nonce = {nonce},
        .other = {.ip4 = {127, 0, 0, 1},
                  .port4 = other->ports[ENDPOINT_QUERIES]}};
}

static void start(struct party *party, const struct path_plan *plan)
{
    static const struct path_handlers handlers = {on_open, on_stream, NULL,
                                                  on_end, on_traffic};
    const struct computer *c = plan->role == PATH_CALLER ? &bob : &alice;

    *party = (struct party){.stream = -1};
    party->path = path_new(c->endpoint, plan, &handlers, party);
}

static void meet_by(struct party pair[2], struct path_plan of_caller,
                    struct path_plan of_callee)
{
    start(&pair[0], &of_caller);
    start(&pair[1], &of_callee);
    RUN_UNTIL(pair[0].is_open && pair[1].is_open);
}

static void meet(struct party pair[2], uint8_t nonce)
{
    meet_by(pair, plan_to(&alice, nonce), plan_to(&bob, nonce));
}

static void talk(const struct party *from, struct party *to, size_t size)
{
    int fd = path_open_stream(from->path);

    assert_true(fd >= 0);
    to->stream = -1;
    RUN_UNTIL(to->stream >= 0);
    streamlab_transfer(fd, to->stream, size);
    streamlab_transfer(to->stream, fd, size);
    close(fd);
    RUN_UNTIL(streamlab_has_ended(to->stream));
    close(to->stream);
}

static void part(struct party pair[2])
{
    path_free(pair[0].path);
    RUN_UNTIL(pair[1].has_ended);
    assert_int_equal(pair[1].end, PATH_CLOSED);
}

static int set_up(void **state)
{
    struct computer *both[] = {&alice, &bob};

    (void)state;
    streamlab_begin();
    for (size_t i = 0; i < 2; i++) {
        struct computer *c = both[i];

        *c = (struct computer){0};
        assert_int_equal(
            endpoint_new(streamlab_loop, on_datagram, c, &c->endpoint), 0);
        endpoint_allow_private(c->endpoint);
        learn_ports(c);
    }
    return 0;
}

static int tear_down(void **state)
{
    (void)state;
    endpoint_free(alice.endpoint);
    endpoint_free(bob.endpoint);
    clock_thaw();
    streamlab_end();
    return 0;
}

static void open_stream_from_both_sides(void **state)
{
    struct sockaddr_storage address;
    struct path_facts facts;
    struct party pair[2];

    (void)state;
    meet(pair, 1);
    talk(&pair[0], &pair[1], 4 << 20);
    talk(&pair[1], &pair[0], 1);
    path_get_address(pair[1].path, &address);
    assert_int_equal(address_port((struct sockaddr *)&address), bob.ports[0]);
    path_get_facts(pair[0].path, &facts);
    assert_true(facts.is_open && facts.is_answered && !facts.needs_search);
    assert_true(facts.round_trip_us > 0);
    assert_int_equal(alice.datagrams + bob.datagrams, 0);
    part(pair);
}

static void traffic_is_reported_after_a_pause(void **state)
{
    struct party pair[2];
    struct path_facts facts;

    (void)state;
    meet(pair, 1);
    do {
        streamlab_turn();
        path_get_facts(pair[0].path, &facts);
    } while (facts.silence_ms < 200);
    pair[0].has_traffic = false;
    talk(&pair[0], &pair[1], 1);
    RUN_UNTIL(pair[0].has_traffic);
    part(pair);
}

static void send_beside_a_path(void **state)
{
    struct party pair[2];

    (void)state;
    meet(pair, 1);
    for (unsigned i = ENDPOINT_QUERIES; i <= ENDPOINT_PUTS; i++) {
        struct sockaddr_in to = loopback(alice.ports[i]);

        endpoint_send(bob.endpoint, ENDPOINT_QUERIES, (struct sockaddr *)&to,
                      "de", 2);
        RUN_UNTIL(alice.datagrams == i + 1);
        assert_true(alice.is_last_krpc);
        assert_int_equal(alice.last_socket, i);
        assert_int_equal(alice.last_port, bob.ports[ENDPOINT_QUERIES]);
    }
    part(pair);
}

static void new_over_ip6(void **state)
{
    struct path_plan of_caller = plan_to(&alice, 1),
                     of_callee = plan_to(&bob, 1);
    struct sockaddr_storage address;
    struct party pair[2];

    (void)state;
    endpoint_own_ip6(alice.endpoint, &of_caller.other);
    endpoint_own_ip6(bob.endpoint, &of_callee.other);
    if (of_caller.other.port6 == 0) {
        print_message("skipped: this computer has no IPv6\n");
        skip();
    }
    of_caller.has_random_ports = of_callee.has_random_ports = true;
    of_caller.other.port4 = of_callee.other.port4 = 0;
    meet_by(pair, of_caller, of_callee);
    path_get_address(pair[0].path, &address);
    assert_int_equal(address.ss_family, AF_INET6);
    talk(&pair[0], &pair[1], 1 << 20);
    part(pair);
}

static void new_without_the_secret(void **state)
{
    struct path_plan of_caller = plan_to(&alice, 1),
                     of_callee = plan_to(&bob, 1);
    struct party pair[2];
    struct path_facts facts;

    (void)state;
    of_callee.secret[0]++;
    start(&pair[0], &of_caller);
    start(&pair[1], &of_callee);
    assert_int_equal(path_open_stream(pair[0].path), P2P_ECLOSED);
    streamlab_turn();
    path_get_facts(pair[0].path, &facts);
    assert_false(facts.is_answered);
    clock_freeze(clock_now_us() + (int64_t)PATH_PUNCH_MS * 1000, 0);
    RUN_UNTIL(pair[0].has_ended && pair[1].has_ended);
    assert_false(pair[0].is_open || pair[1].is_open);
    assert_int_equal(pair[0].end, PATH_NO_ANSWER);
    assert_int_equal(alice.datagrams + bob.datagrams, 0);
}

static void new_replaces_the_old_path(void **state)
{
    struct path_plan of_caller = plan_to(&alice, 3),
                     of_callee = plan_to(&bob, 3);
    struct party old[2], fresh[2], unrelated[2];

    (void)state;
    of_caller.secret[0] = of_callee.secret[0] = 9;
    meet_by(unrelated, of_caller, of_callee);
    meet(old, 1);
    meet(fresh, 2);
    RUN_UNTIL(old[0].has_ended && old[1].has_ended);
    assert_true(old[0].end == PATH_REPLACED || old[1].end == PATH_REPLACED);
    talk(&fresh[0], &fresh[1], 10);
    talk(&unrelated[0], &unrelated[1], 10);
    part(fresh);
    part(unrelated);
}

static void renew_keeps_paths(void **state)
{
    uint16_t before = alice.ports[ENDPOINT_QUERIES];
    struct party old[2], fresh[2];

    (void)state;
    meet(old, 1);
    assert_int_equal(endpoint_renew(alice.endpoint), 0);
    learn_ports(&alice);
    assert_int_not_equal(alice.ports[ENDPOINT_QUERIES], before);
    talk(&old[0], &old[1], 100000);
    part(old);
    meet(fresh, 2);
    talk(&fresh[0], &fresh[1], 10);
    part(fresh);
}

static void new_at_the_limit(void **state)
{
    static struct party parties[PATHS_MAX + 1];
    struct path_plan plan = {.role = PATH_CALLER};

    (void)state;
    for (size_t i = 0; i <= PATHS_MAX; i++) {
        start(&parties[i], &plan);
    }
    for (size_t i = 0; i <= PATHS_MAX; i++) {
        RUN_UNTIL(parties[i].has_ended);
        assert_int_equal(parties[i].end,
                         i < PATHS_MAX ? PATH_NO_ADDRESS : PATH_FULL);
    }
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(open_stream_from_both_sides),
        TEST(traffic_is_reported_after_a_pause),
        TEST(send_beside_a_path),
        TEST(new_over_ip6),
        TEST(new_without_the_secret),
        TEST(new_replaces_the_old_path),
        TEST(renew_keeps_paths),
        TEST(new_at_the_limit),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
