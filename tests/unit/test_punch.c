/* SPDX-License-Identifier: MIT */
#include "config.h"

#include <poll.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include <cmocka.h>

#include "net/listener.h"
#include "net/loop.h"
#include "net/opening.h"
#include "net/punch.h"
#include "util/err.h"

#define TICKET "0123456789abcdef0123456789abcdef"

struct fixture {
    struct loop *loop;
    const char *lie; /* what the tracker says; NULL: the truth */
    int knocks[2], results[2];
    int knocked, done, wanted;
};

static void on_knock(void *arg, int fd, const char *address)
{
    struct fixture *f = arg;

    (void)address;
    f->knocks[f->knocked++] = fd;
    if (f->lie != NULL) {
        assert_true(write(fd, f->lie, strlen(f->lie)) > 0);
    } else if (f->knocked == 2) {
        punch_introduce(f->knocks[0], fd);
    }
}

static void on_done(void *arg, int fd)
{
    struct fixture *f = arg;

    f->results[f->done++] = fd;
    if (f->done == f->wanted) {
        loop_stop(f->loop);
    }
}

static void run(struct fixture *f)
{
    struct opening knock = {.ticket = TICKET};
    struct listener *tracker;
    char address[32];

    f->loop = loop_new();
    assert_int_equal(
        listener_new(f->loop, "127.0.0.1", 0, on_knock, f, &tracker, NULL), 0);
    snprintf(address, sizeof address, "127.0.0.1:%d", listener_port(tracker));
    for (int i = 0; i < f->wanted; i++) {
        punch_start(f->loop, address, "127.0.0.1", &knock, on_done, f);
    }
    loop_run(f->loop, "test");
    assert_int_equal(f->knocked, f->wanted);
    while (f->knocked > 0) {
        close(f->knocks[--f->knocked]);
    }
    listener_free(tracker);
    loop_free(f->loop);
}

static void punch_joins_two(void **state)
{
    struct opening sent = {OPENING_RELAY, TICKET, TICKET}, got;
    struct fixture f = {.wanted = 2};
    struct pollfd p = {.events = POLLIN};

    (void)state;
    run(&f);
    p.fd = f.results[1];
    assert_int_equal(opening_receive(p.fd, &got), P2P_EAGAIN);
    assert_true(opening_send(f.results[0], &sent));
    assert_int_equal(poll(&p, 1, 60000), 1);
    assert_int_equal(opening_receive(p.fd, &got), 0);
    assert_string_equal(got.proof, TICKET);
    close(f.results[0]);
    close(f.results[1]);
}

/* After a call it would end with another code. */
static void punch_calls_nobody_for_a_lie(void **state)
{
    static const char *const lies[] = {
        "go 127.0.0.1 22 0\n", "go - 65558 0\n",
        "go 0.0.0.0 2000 0\n", "go localhost 2000 0\n",
        "go - 2000 -1\n",      "go - 2000 9999\n",
        "go - 2000 0",         "go ",
        "\x15\x03\x03",
    };

    (void)state;
    for (size_t i = 0; i < sizeof lies / sizeof lies[0]; i++) {
        struct fixture f = {.wanted = 1, .lie = lies[i]};

        run(&f);
        assert_int_equal(f.results[0], P2P_EAGAIN);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(punch_joins_two),
        cmocka_unit_test(punch_calls_nobody_for_a_lie),
    };

    return cmocka_run_group_tests_name("net/punch", tests, NULL, NULL);
}
