/* SPDX-License-Identifier: MIT */
#include "config.h"

#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "engine/peers/server/mailbox.h"
#include "net/loop.h"

static char letter, last;

static void receive(void *arg, void *message)
{
    if (message == &last) {
        loop_stop(arg);
    }
}

static void drop(void *message)
{
    assert_ptr_equal(message, &letter);
}

static void give_up(void *arg)
{
    loop_stop(arg);
}

/* The sender's loop does not run, so what did not fit stays with it. */
static void mailbox_send_last_when_full(void **state)
{
    struct loop *from = loop_new(), *to = loop_new();
    struct mailbox *m = mailbox_new(from, to, receive, to);
    struct timer *limit = timer_new(to, give_up, to);

    (void)state;
    for (int i = 0; i < 1000; i++) {
        mailbox_send(m, &letter);
    }
    mailbox_send_last(m, &last);
    timer_start(limit, 120000);
    loop_run(to, "test");
    assert_true(timer_is_running(limit));
    timer_free(limit);
    mailbox_free(m, drop);
    loop_free(from);
    loop_free(to);
}

struct echo {
    struct loop *loop;
    struct mailbox *mailbox;
    unsigned count;
};

static void send_again(void *arg, void *message)
{
    struct echo *e = arg;

    loop_stop(e->loop);
    assert_true(++e->count < 10000);
    mailbox_send(e->mailbox, message);
}

static void mailbox_lets_the_loop_turn(void **state)
{
    struct echo e = {.loop = loop_new()};

    (void)state;
    e.mailbox = mailbox_new(e.loop, e.loop, send_again, &e);
    mailbox_send(e.mailbox, &letter);
    loop_run(e.loop, "test");
    mailbox_free(e.mailbox, drop);
    loop_free(e.loop);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(mailbox_send_last_when_full),
        cmocka_unit_test(mailbox_lets_the_loop_turn),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
