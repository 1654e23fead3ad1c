/* SPDX-License-Identifier: MIT */
#include "config.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "engine/core/core.h"
#include "engine/tracker/endpoint.h"
#include "engine/transfer/announce.h"
#include "engine/transfer/reversal.h"
#include "net/loop.h"
#include "util/map.h"

static void stop(void *loop)
{
    loop_stop(loop);
}

/* Whoever was asked once is asked at once for the next item. Without a tracker
 * nothing is sent, and nothing is left waiting. */
static void reversal_remembers_silent_ones(void **state)
{
    struct core c = {.loop = loop_new(), .groups = map_new()};
    struct reversal *r = reversal_new(&c);
    const uint8_t hash[32] = {1};
    struct timer *end;

    (void)state;
    assert_false(reversal_is_silent(r, "0123456789abcdef"));
    reversal_ask(r, "lab", hash, "0123456789abcdef");
    reversal_ask(r, "lab", hash, "0123456789abcdef");
    assert_true(reversal_is_silent(r, "0123456789abcdef"));
    assert_false(reversal_is_silent(r, "0123456789abcdee"));
    end = timer_new(c.loop, stop, c.loop);
    timer_start(end, 5);
    loop_run(c.loop, "test");
    reversal_ask(r, "lab", hash,
                 "0123456789abcdef"); /* still waits when it ends */
    reversal_free(r);
    timer_free(end);
    map_free(c.groups, NULL);
    loop_free(c.loop);
}

/* `user` asks to be called. */
static bool asks(struct reversal *r, const char *user)
{
    json_t *params = json_pack(
        "{s:s,s:{s:s,s:s,s:[s]}}", "hash",
        "0000000000000000000000000000000000000000000000000000000000000001",
        "peer", "user_id", user, "id", "0123456789abcdef", "addresses",
        "192.0.2.1:7000");
    struct endpoint p;
    uint8_t hash[32];
    bool result = reversal_read(r, params, hash, &p);

    json_decref(params);
    return result;
}

/* One that wants to be called all the time leaves room for the others. */
static void reversal_keeps_calls_for_everybody(void **state)
{
    static const struct announce_ops none;
    struct core c = {.loop = loop_new()};
    unsigned count = 0;

    (void)state;
    c.announce = announce_new(&c, &none, NULL);
    c.reversal = reversal_new(&c);
    for (int i = 0; i < 10 * REVERSAL_CALLS_BURST; i++) {
        count += asks(c.reversal, "mallory");
    }
    assert_in_range(count, REVERSAL_SHARE_BURST, REVERSAL_CALLS_BURST - 1);
    assert_true(asks(c.reversal, "carol"));
    assert_true(asks(c.reversal, "dave"));
    assert_false(asks(c.reversal, "mallory"));
    reversal_free(c.reversal);
    announce_free(c.announce);
    loop_free(c.loop);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(reversal_remembers_silent_ones),
        cmocka_unit_test(reversal_keeps_calls_for_everybody),
    };

    return cmocka_run_group_tests_name("engine/reversal", tests, NULL, NULL);
}
