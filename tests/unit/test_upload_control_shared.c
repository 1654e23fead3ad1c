/* SPDX-License-Identifier: MIT */
#include "config.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "engine/peers/peer/upload_control_shared.h"

enum {
    LEAST_US = 20000,
    QUEUED_US = 200000,
    UNACKED = 20 * UPLOAD_CONTROL_BLOCK
};

/* Whether a flow with long round trips gets paced, beside one that holds a turn
 * and last had a short round trip. */
static bool is_paced_beside(bool keeps_asking)
{
    struct upload_control_shared_flow busy = {.sent = UNACKED};
    struct upload_control_shared_flow other = {
        .turn.bytes = UPLOAD_CONTROL_BLOCK, .acked_ms = 1000, .held_ms = 1000};
    int64_t now, due;

    upload_control_shared_enable(false);
    upload_control_shared_enable(true);
    for (now = 1000; now < 3000; now += UPLOAD_CONTROL_SAMPLE_MS) {
        if (keeps_asking) {
            other.held_ms = now;
        }
        upload_control_shared_spend(&busy, 100000);
        upload_control_shared_observe(&busy, QUEUED_US, LEAST_US, UNACKED, now);
        upload_control_shared_observe(&other, LEAST_US, LEAST_US, 0, now);
    }
    return upload_control_shared_allow(&busy, now, &due) != SIZE_MAX;
}

static void observe_forgets_an_abandoned_turn(void **state)
{
    (void)state;
    assert_false(is_paced_beside(true));
    assert_true(is_paced_beside(false));
}

/* Its bytes would make a delay elsewhere look like our own queue. */
static void observe_ignores_a_stalled_receiver(void **state)
{
    struct upload_control_shared_flow stalled = {.sent = UNACKED,
                                                 .acked_ms = 1000};
    struct upload_control_shared_flow light = {0};
    int64_t now, due;

    (void)state;
    upload_control_shared_enable(false);
    upload_control_shared_enable(true);
    for (now = 5000; now < 7000; now += UPLOAD_CONTROL_SAMPLE_MS) {
        upload_control_shared_spend(&light, UPLOAD_CONTROL_BLOCK);
        upload_control_shared_observe(&light, QUEUED_US, LEAST_US,
                                      UPLOAD_CONTROL_BLOCK, now);
        upload_control_shared_observe(&stalled, LEAST_US, LEAST_US, UNACKED,
                                      now);
    }
    assert_true(upload_control_shared_allow(&light, now, &due) == SIZE_MAX);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(observe_ignores_a_stalled_receiver),
        cmocka_unit_test(observe_forgets_an_abandoned_turn),
    };

    return cmocka_run_group_tests_name("engine/upload_control_shared", tests,
                                       NULL, NULL);
}
