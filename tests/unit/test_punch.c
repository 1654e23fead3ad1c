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

#include "net/knock.h"
#include "net/listener.h"
#include "net/loop.h"
#include "net/opening.h"
#include "net/punch.h"
#include "net/ration.h"
#include "net/readable.h"
#include "util/err.h"

#define TICKET "0123456789abcdef0123456789abcdef"

struct fixture {
    struct loop *loop;
    struct readable *waits[2];
    struct opening said[2];
    int knocks[2], results[2];
    int knocked, heard, done;
};

static void on_line(void *arg)
{
    struct fixture *f = arg;

    for (int i = 0; i < f->knocked; i++) {
        if (f->said[i].place[0] == '\0' &&
            opening_receive(f->knocks[i], &f->said[i]) == 0 &&
            ++f->heard == 2) {
            knock_say_go(f->knocks[0], f->knocks[1], &f->said[1]);
            knock_say_go(f->knocks[1], f->knocks[0], &f->said[0]);
        }
    }
}

static void on_knock(void *arg, int fd, const char *address)
{
    struct fixture *f = arg;

    (void)address;
    assert_int_equal(
        readable_new(f->loop, fd, on_line, f, &f->waits[f->knocked]), 0);
    f->knocks[f->knocked++] = fd;
}

static void on_done(void *arg, int fd)
{
    struct fixture *f = arg;

    f->results[f->done++] = fd;
    if (f->done == 2) {
        loop_stop(f->loop);
    }
}

static void run(struct fixture *f)
{
    struct ration *ration = ration_new();
    struct punch *both[2];
    struct listener *tracker;
    char address[32];

    f->loop = loop_new();
    assert_int_equal(
        listener_new(f->loop, "127.0.0.1", 0, on_knock, f, &tracker, NULL), 0);
    snprintf(address, sizeof address, "127.0.0.1:%d", listener_port(tracker));
    for (int i = 0; i < 2; i++) {
        both[i] = punch_new(&(struct punch_setup){
            .loop = f->loop,
            .ration = ration,
            .tracker = address,
            .ipv4 = "",
            .from = "127.0.0.1",
            .member = "",
            .knock = {.kind = i ? OPENING_ASK : OPENING_GIVE, .ticket = TICKET},
            .key = TICKET,
            .cb = on_done,
            .arg = f});
    }
    loop_run(f->loop, "test");
    for (int i = 0; i < 2; i++) {
        punch_free(both[i]);
        readable_free(f->waits[i]);
        close(f->knocks[i]);
    }
    ration_free(ration);
    listener_free(tracker);
    loop_free(f->loop);
}

static void punch_joins_two(void **state)
{
    struct opening sent = {OPENING_RELAY, TICKET, TICKET, ""}, got;
    struct fixture f = {0};
    struct pollfd p = {.events = POLLIN};

    (void)state;
    run(&f);
    p.fd = f.results[1];
    assert_int_equal(opening_receive(p.fd, &got), P2P_EAGAIN);
    assert_true(opening_send(f.results[0], &sent));
    assert_int_equal(poll(&p, 1, 120000), 1);
    assert_int_equal(opening_receive(p.fd, &got), 0);
    assert_string_equal(got.proof, TICKET);
    close(f.results[0]);
    close(f.results[1]);
}

/* Whom who asks calls after this line of a tracker on the internet. */
static const char *targets(const char *start, const struct opening *o,
                           const char *end)
{
    static char line[KNOCK_GO_MAX];
    char to[KNOCK_TARGETS][ADDRESS_TEXT_MAX];
    struct sockaddr_storage tracker;
    struct knock_go go;

    assert_true(address_from_text("11.0.0.1:1", &tracker));
    snprintf(line, sizeof line, "%s %s %s%s", start, o->proof, o->place, end);
    if (!knock_read_go(TICKET, OPENING_ASK, (struct sockaddr *)&tracker, line,
                       &go)) {
        return "";
    }
    for (int i = 0; i < KNOCK_TARGETS; i++) {
        address_format((struct sockaddr *)&go.to[i], to[i]);
    }
    snprintf(line, sizeof line, "%s %s %s", to[0], to[1], to[2]);
    return line;
}

static void knock_read_go_refuses_lies(void **state)
{
    static const char *const lies[] = {
        "go 11.0.0.2 22 0",
        "go - 67536 0",
        "go 0.0.0.0 2000 0",
        "go localhost 2000 0",
        "go 10.0.0.1 2000 0",
        "go ::ffff:127.0.0.1 2000 0",
        "go - 2000 -1",
        "go - 2000 9999",
        "go",
        "\x15\x03\x03",
    };
    struct knock_place place = {3000, 0, "-", "-"};
    struct opening o = {.kind = OPENING_GIVE}, own = {.kind = OPENING_ASK};

    (void)state;
    knock_write(TICKET, &place, &o);
    assert_string_equal(targets("go - 2000 0", &o, "\n"), "? 11.0.0.1:2000 ?");
    assert_string_equal(targets("go - 2000 0", &o, ""), "");
    for (size_t i = 0; i < sizeof lies / sizeof lies[0]; i++) {
        assert_string_equal(targets(lies[i], &o, "\n"), "");
    }
    knock_write(TICKET, &place, &own);
    assert_string_equal(targets("go - 2000 0", &own, "\n"), "");
    o.place[0]++;
    assert_string_equal(targets("go - 2000 0", &o, "\n"), "");
}

static void knock_read_go_prefers_the_member(void **state)
{
    struct opening o = {.kind = OPENING_GIVE};

    (void)state;
    knock_write(TICKET,
                &(struct knock_place){3000, 4000, "11.0.0.3", "2001:db8::3"},
                &o);
    assert_string_equal(targets("go 11.0.0.2 2000 0", &o, "\n"),
                        "11.0.0.3:4000 11.0.0.3:3000 [2001:db8::3]:3000");
    knock_write(TICKET, &(struct knock_place){3000, 4000, "10.0.0.3", "::1"},
                &o);
    assert_string_equal(targets("go 11.0.0.2 2000 0", &o, "\n"), "");
    knock_write(TICKET, &(struct knock_place){22, 25, "11.0.0.3", "-"}, &o);
    assert_string_equal(targets("go 11.0.0.2 2000 0", &o, "\n"), "");
}

static void ration_take_counts_a_network(void **state)
{
    struct ration *r = ration_new();

    (void)state;
    for (int i = 0; i < RATION_CALLS; i++) {
        assert_true(ration_take(r, "[2001:db8::1]:1", NULL, 0));
    }
    assert_false(ration_take(r, "[2001:db8::2]:2", NULL, 0));
    ration_give_back(r, "[2001:db8::1]:1");
    assert_true(ration_take(r, "[2001:db8::2]:2", NULL, 0));
    assert_false(ration_take(r, "[2001:db8::2]:2", NULL, RATION_EVERY_MS - 1));
    assert_true(ration_take(r, "[2001:db8::2]:2", NULL, RATION_EVERY_MS));
    ration_free(r);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(punch_joins_two),
        cmocka_unit_test(knock_read_go_refuses_lies),
        cmocka_unit_test(knock_read_go_prefers_the_member),
        cmocka_unit_test(ration_take_counts_a_network),
    };

    return cmocka_run_group_tests_name("net/punch", tests, NULL, NULL);
}
