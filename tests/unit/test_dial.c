/* SPDX-License-Identifier: MIT */
#include "config.h"

#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>

#include <cmocka.h>

#include <arpa/inet.h>
#include <errno.h>
#include <fcntl.h>
#include <netdb.h>
#include <netinet/in.h>
#include <stdbool.h>
#include <stdio.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#include "net/conn.h"
#include "net/dial.h"
#include "net/dial_internal.h"
#include "net/listener.h"
#include "net/loop.h"
#include "util/clock.h"
#include "util/err.h"

struct fixture {
    struct loop *loop;
    struct listener *listener;
    struct timer *guard; /* ends a run that hangs */
    struct dial *dial;
    int calls;
    int fd; /* or the code */
    char why[ERR_TEXT_MAX];
    int accepted;
    char from[64]; /* what the listener saw */
    bool in_start; /* dial_start() has not returned yet */
};

static void stop_loop(void *arg)
{
    struct fixture *f = arg;

    loop_stop(f->loop);
}

static int set_up(void **state)
{
    static struct fixture f;

    memset(&f, 0, sizeof(f));
    f.loop = loop_new();
    f.guard = timer_new(f.loop, stop_loop, &f);
    *state = &f;
    return 0;
}

static int tear_down(void **state)
{
    struct fixture *f = *state;

    listener_free(f->listener);
    timer_free(f->guard);
    loop_free(f->loop);
    return 0;
}

static void on_accept(void *arg, int fd, const char *address)
{
    struct fixture *f = arg;

    f->accepted++;
    snprintf(f->from, sizeof(f->from), "%s", address);
    close(fd);
    if (f->calls > 0) {
        loop_stop(f->loop);
    }
}

static void on_done(void *arg, int fd, const char *why)
{
    struct fixture *f = arg;

    assert_false(f->in_start);
    f->calls++;
    f->fd = fd;
    snprintf(f->why, sizeof(f->why), "%s", why);
    dial_cancel(f->dial); /* too late to matter, but allowed */
    f->dial = NULL;
    if (fd >= 0) {
        assert_true((fcntl(fd, F_GETFL) & O_NONBLOCK) != 0);
        close(fd);
    }
    if (fd < 0 || f->accepted > 0) {
        loop_stop(f->loop);
    }
}

static uint16_t listen_on(struct fixture *f, const char *host)
{
    struct err e;

    assert_int_equal(
        listener_new(f->loop, host, 0, on_accept, f, &f->listener, &e), 0);
    return listener_port(f->listener);
}

/* A port on which nobody listens: one that was just given up. */
static uint16_t closed_port(void)
{
    struct sockaddr_in a = {.sin_family = AF_INET};
    socklen_t size = sizeof(a);
    int fd = socket(AF_INET, SOCK_STREAM, 0);

    a.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
    assert_int_equal(bind(fd, (struct sockaddr *)&a, sizeof(a)), 0);
    assert_int_equal(getsockname(fd, (struct sockaddr *)&a, &size), 0);
    close(fd);
    return ntohs(a.sin_port);
}

static void dial(struct fixture *f, const char *host, uint16_t port,
                 const char *from)
{
    f->in_start = true;
    f->dial = dial_start(f->loop, host, port, from, on_done, f);
    f->in_start = false;
    timer_start(f->guard, 120000);
    loop_run(f->loop, "test");
}

/* An IPv4 address connects without a look-up. */
static void dial_start_v4(void **state)
{
    struct fixture *f = *state;

    dial(f, "127.0.0.1", listen_on(f, "127.0.0.1"), NULL);
    assert_int_equal(f->calls, 1);
    assert_true(f->fd >= 0);
    assert_string_equal(f->why, "");
    assert_int_equal(f->accepted, 1);
}

/* The same for IPv6. */
static void dial_start_v6(void **state)
{
    struct fixture *f = *state;

    dial(f, "::1", listen_on(f, "::1"), NULL);
    assert_true(f->fd >= 0);
}

/* A name for this computer. Bare containers have no /etc/hosts; there an
 * address written like no address serves, which the resolver knows too. */
static const char *own_name(void)
{
    struct addrinfo *found = NULL;
    const char *name = "127.1";

    if (getaddrinfo("localhost", NULL, NULL, &found) == 0) {
        name = "localhost";
        freeaddrinfo(found);
    }
    return name;
}

/* A name is looked up; where it has an address nobody listens on, the others
 * are tried. */
static void dial_start_name(void **state)
{
    struct fixture *f = *state;

    dial(f, own_name(), listen_on(f, "127.0.0.1"), NULL);
    assert_true(f->fd >= 0);
    assert_string_equal(f->from, "127.0.0.1");
}

/* The local address is the one asked for. */
static void dial_start_from(void **state)
{
    struct fixture *f = *state;

    dial(f, "127.0.0.1", listen_on(f, "127.0.0.1"), "127.0.7.7");
    assert_true(f->fd >= 0);
    assert_string_equal(f->from, "127.0.7.7");
}

/* A local address that is none is reported, from the loop. */
static void dial_start_from_bad(void **state)
{
    struct fixture *f = *state;

    dial(f, "127.0.0.1", 1, "localhost");
    assert_int_equal(f->fd, P2P_EINVAL);
    assert_non_null(strstr(f->why, "localhost"));
}

/* A local address that leads nowhere from here is left out: one of the other
 * family, and one that this computer does not have. */
static void dial_start_from_useless(void **state)
{
    struct fixture *f = *state;
    uint16_t port = listen_on(f, "127.0.0.1");

    dial(f, "127.0.0.1", port, "::1");
    assert_true(f->fd >= 0);
    dial(f, "127.0.0.1", port, "192.0.2.1");
    assert_true(f->fd >= 0);
    assert_string_equal(f->from, "127.0.0.1");
}

/* The sentence for a refusal is the one the header promises. */
static void dial_start_refused(void **state)
{
    struct fixture *f = *state;
    uint16_t port = closed_port();
    char expected[128];

    dial(f, "127.0.0.1", port, NULL);
    assert_int_equal(f->fd, P2P_ECONNECT);
    snprintf(expected, sizeof(expected),
             "connect to 127.0.0.1:%u: connection refused", (unsigned)port);
    assert_string_equal(f->why, expected);
}

/* With a name, the sentence shows name and address. */
static void dial_start_name_refused(void **state)
{
    struct fixture *f = *state;

    dial(f, own_name(), closed_port(), NULL);
    assert_int_equal(f->fd, P2P_ECONNECT);
    assert_memory_equal(f->why, "connect to ", 11);
    assert_memory_equal(f->why + 11, own_name(), strlen(own_name()));
    assert_non_null(strstr(f->why, "(127.0.0.1:"));
}

/* Host names that no resolver accepts: an error, not a crash. */
static void dial_start_bad_name(void **state)
{
    struct fixture *f = *state;

    dial(f, "", 1, NULL);
    assert_int_equal(f->calls, 1);
    assert_true(f->fd < 0);
    dial(f, "not a name", 1, NULL);
    assert_int_equal(f->calls, 2);
    assert_true(f->fd < 0);
    assert_non_null(strstr(f->why, "not a name"));
}

static void cancel(void *arg)
{
    struct fixture *f = arg;

    dial_cancel(f->dial);
    f->dial = NULL;
    loop_stop(f->loop);
}

/* Given up before it began: no callback. */
static void dial_cancel_at_once(void **state)
{
    struct fixture *f = *state;

    dial_cancel(dial_start(f->loop, "127.0.0.1", 1, NULL, on_done, f));
    timer_start(f->guard, 20);
    loop_run(f->loop, "test");
    assert_int_equal(f->calls, 0);
}

/* Given up while the name is looked up: no callback, nothing leaks. */
static void dial_cancel_during_look_up(void **state)
{
    struct fixture *f = *state;
    struct timer *t = timer_new(f->loop, cancel, f);

    timer_start(t, 0);
    dial(f, "localhost", 1, NULL);
    assert_int_equal(f->calls, 0);
    timer_free(t);
}

/* A listener whose queue is full answers nothing: Linux drops the SYN. */
struct silent {
    int fds[3];
    uint16_t port;
};

static void silent_open(struct silent *s)
{
    struct sockaddr_in a = {.sin_family = AF_INET};
    socklen_t size = sizeof(a);
    int i;

    a.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
    s->fds[0] = socket(AF_INET, SOCK_STREAM, 0);
    assert_int_equal(bind(s->fds[0], (struct sockaddr *)&a, sizeof(a)), 0);
    assert_int_equal(listen(s->fds[0], 0), 0);
    assert_int_equal(getsockname(s->fds[0], (struct sockaddr *)&a, &size), 0);
    for (i = 1; i < 3; i++) {
        s->fds[i] = socket(AF_INET, SOCK_STREAM | SOCK_NONBLOCK, 0);
        connect(s->fds[i], (struct sockaddr *)&a, sizeof(a));
    }
    s->port = ntohs(a.sin_port);
}

static void silent_close(struct silent *s)
{
    int i;

    for (i = 0; i < 3; i++) {
        close(s->fds[i]);
    }
}

/* Given up while it waits for an answer: no callback. */
static void dial_cancel_while_connecting(void **state)
{
    struct fixture *f = *state;
    struct timer *t = timer_new(f->loop, cancel, f);
    struct silent s;

    silent_open(&s);
    timer_start(t, 50);
    dial(f, "127.0.0.1", s.port, NULL);
    assert_int_equal(f->calls, 0);
    timer_free(t);
    silent_close(&s);
}

/* No answer at all: an end within the limit, with its own code. */
static void dial_start_times_out(void **state)
{
    struct fixture *f = *state;
    struct silent s;

    silent_open(&s);
    f->dial = dial_start(f->loop, "127.0.0.1", s.port, NULL, on_done, f);
    dial_set_limit(f->dial, 50);
    timer_start(f->guard, 5000);
    loop_run(f->loop, "test");
    assert_int_equal(f->calls, 1);
    assert_int_equal(f->fd, P2P_ETIMEDOUT);
    assert_non_null(strstr(f->why, "timed out"));
    silent_close(&s);
}

static void run_any(struct fixture *f, uint16_t first, uint16_t second)
{
    char a[32], b[32];
    const char *const addresses[] = {a, b};

    snprintf(a, sizeof(a), "127.0.0.1:%u", (unsigned)first);
    snprintf(b, sizeof(b), "127.0.0.1:%u", (unsigned)second);
    f->dial = dial_start_any(f->loop, addresses, 2, NULL, on_done, f);
    timer_start(f->guard, 120000);
    loop_run(f->loop, "test");
}

/* Of a computer's addresses one is refused, one is silent: the next is tried
 * beside it, and the first that answers is taken. */
static void dial_start_any_takes_what_answers(void **state)
{
    struct fixture *f = *state;
    uint16_t port = listen_on(f, "127.0.0.1");
    struct silent s;

    silent_open(&s);
    run_any(f, closed_port(), port);
    assert_true(f->fd >= 0);
    run_any(f, s.port, port);
    assert_true(f->fd >= 0);
    assert_int_equal(f->calls, 2);
    assert_int_equal(f->accepted, 2);
    silent_close(&s);
}

/* None answers, or there is none: one call, with the last reason. */
static void dial_start_any_in_vain(void **state)
{
    struct fixture *f = *state;

    run_any(f, closed_port(), closed_port());
    assert_int_equal(f->fd, P2P_ECONNECT);
    f->dial = dial_start_any(f->loop, NULL, 0, NULL, on_done, f);
    loop_run(f->loop, "test");
    assert_int_equal(f->fd, P2P_ECONNECT);
    assert_int_equal(f->calls, 2);
}

/* Many dials to ports of the ephemeral range never connect to themselves. */
static void dial_start_never_meets_itself(void **state)
{
    struct fixture *f = *state;
    int i;

    for (i = 0; i < 200; i++) {
        dial(f, "127.0.0.1", closed_port(), NULL);
        assert_int_equal(f->fd, P2P_ECONNECT);
    }
}

/* A hook that counts; it refuses a name in capitals. */
static unsigned hook_starts, hook_cancels;

static void *hook_start(void *arg, const char *name, dial_done_cb cb,
                        void *cb_arg, struct err *e)
{
    (void)cb;
    hook_starts++;
    if (name[0] == 'A') {
        err_set(e, P2P_ECONNECT, "not this one");
        return NULL;
    }
    stop_loop(arg);
    return cb_arg;
}

static void hook_cancel(void *call)
{
    assert_non_null(call);
    hook_cancels++;
}

static void dial_start_gives_dht_names_to_the_hook(void **state)
{
    struct fixture *f = *state;
    const struct dial_hook hook = {hook_start, hook_cancel, f};

    assert_false(dial_is_dht_name("dht.invalid.example"));
    dial(f, "a.dht.invalid", 1, NULL);
    assert_non_null(strstr(f->why, "no route to host"));

    dial_set_hook(f->loop, &hook);
    dial(f, "A.DHT.Invalid.", 1, NULL);
    assert_string_equal(f->why, "not this one");

    f->dial = dial_start(f->loop, "a.dht.invalid", 1, NULL, on_done, f);
    loop_run(f->loop, NULL);
    assert_false(dial_is_resolving(f->dial));
    dial_cancel(f->dial);
    assert_int_equal(hook_starts, 2);
    assert_int_equal(hook_cancels, 1);
}

static void a_carried_socket_has_the_facts_of_its_path(void **state)
{
    static const struct conn_ops ops = {0};
    struct fixture *f = *state;
    struct conn *c;
    int pair[2], fd;

    assert_int_equal(socketpair(AF_UNIX, SOCK_STREAM, 0, pair), 0);
    fd = pair[0];
    carried_add(fd, "203.0.113.1:4000");
    c = conn_new(&(struct conn_setup){.loop = f->loop, .fd = fd, .ops = &ops});
    assert_string_equal(conn_address(c), "203.0.113.1:4000");
    assert_int_equal(conn_own_port(c), 0);

    clock_freeze(10000000, 0);
    carried_report("203.0.113.1:4000", 30000, 1000);
    carried_report("203.0.113.1:4001", 1, 0);
    assert_int_equal(conn_rtt_us(c), 30000);
    assert_false(conn_is_unheard(c, 2000));
    clock_freeze(11000000, 0);
    assert_true(conn_is_unheard(c, 2000));
    carried_report("203.0.113.1:4000", 30000, 0);
    assert_false(conn_is_unheard(c, 0));
    clock_thaw();

    conn_free(c);
    assert_int_equal(dup2(pair[1], fd), fd);
    assert_false(carried_has(fd));
    close(fd);
    close(pair[1]);
}

static void a_carried_socket_holds_little_unsent(void **state)
{
    static const struct conn_ops ops = {0};
    static const uint8_t data[1 << 18];
    struct fixture *f = *state;
    struct conn *c;
    int pair[2];

    assert_int_equal(socketpair(AF_UNIX, SOCK_STREAM, 0, pair), 0);
    carried_add(pair[0], "203.0.113.1:4000");
    c = conn_new(
        &(struct conn_setup){.loop = f->loop, .fd = pair[0], .ops = &ops});
    conn_set_unsent(c, 16384);
    assert_in_range(send(pair[0], data, sizeof data, MSG_DONTWAIT), 1, 65536);
    conn_set_unsent(c, 0);
    assert_true(send(pair[0], data, sizeof data, MSG_DONTWAIT) > 65536);
    conn_free(c);
    close(pair[1]);
}

int main(void)
{
#define TEST(f) cmocka_unit_test_setup_teardown(f, set_up, tear_down)
    const struct CMUnitTest tests[] = {
        TEST(dial_start_v4),
        TEST(dial_start_v6),
        TEST(dial_start_name),
        TEST(dial_start_from),
        TEST(dial_start_from_bad),
        TEST(dial_start_from_useless),
        TEST(dial_start_refused),
        TEST(dial_start_name_refused),
        TEST(dial_start_bad_name),
        TEST(dial_cancel_at_once),
        TEST(dial_cancel_during_look_up),
        TEST(dial_cancel_while_connecting),
        TEST(dial_start_times_out),
        TEST(dial_start_any_takes_what_answers),
        TEST(dial_start_any_in_vain),
        TEST(dial_start_never_meets_itself),
        TEST(dial_start_gives_dht_names_to_the_hook),
        TEST(a_carried_socket_has_the_facts_of_its_path),
        TEST(a_carried_socket_holds_little_unsent),
    };
    return cmocka_run_group_tests_name("net/dial", tests, NULL, NULL);
}
