/* SPDX-License-Identifier: MIT */
#include "config.h"

#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>

#include "attach/backlog.h"
#include "msgq/event.h"

static void add(struct backlog *b, enum event_kind kind, int64_t mark)
{
    struct event *e = event_new(kind);

    e->time = mark;
    backlog_add(b, e, e);
}

static void assert_next(struct backlog *b, enum event_kind kind, int64_t mark)
{
    struct event *e = backlog_first(b);

    assert_non_null(e);
    assert_int_equal(e->kind, kind);
    assert_int_equal(e->time, mark);
    backlog_shift(b);
    event_free(e);
}

static void backlog_add_keeps_the_newest(void **state)
{
    struct backlog *b = backlog_new(event_drop);

    (void)state;
    add(b, EVENT_REPLY, 1);
    add(b, EVENT_SESSION, 2);
    for (int i = 1; i <= 3 * BACKLOG_NOTICES; i++) {
        add(b, EVENT_NOTICE, i);
        add(b, EVENT_RATES, i);
    }
    assert_next(b, EVENT_REPLY, 1);
    assert_next(b, EVENT_SESSION, 2);
    for (int i = 1; i <= BACKLOG_NOTICES; i++) {
        assert_next(b, EVENT_NOTICE, 2 * BACKLOG_NOTICES + i);
    }
    assert_next(b, EVENT_RATES, 3 * BACKLOG_NOTICES);
    assert_null(backlog_first(b));
    backlog_free(b);
}

static void backlog_is_full_of_answers(void **state)
{
    struct backlog *b = backlog_new(event_drop);

    (void)state;
    for (int i = 0; i <= BACKLOG_REPLIES; i++) {
        assert_int_equal(backlog_is_full(b), i == BACKLOG_REPLIES);
        add(b, EVENT_REPLY, i);
    }
    assert_next(b, EVENT_REPLY, 0);
    assert_next(b, EVENT_REPLY, 1);
    assert_false(backlog_is_full(b));
    backlog_free(b);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(backlog_add_keeps_the_newest),
        cmocka_unit_test(backlog_is_full_of_answers),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
