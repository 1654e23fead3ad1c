/* SPDX-License-Identifier: MIT */
#include "config.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "net/loss/detector.h"

enum { START_MS = 100000, STEP_MS = 20, RUN_MS = 30000 };

struct link {
    uint32_t rtt_ms, queue_ms; /* the queue grows until each loss */
    int64_t loss_every_ms;
    bool is_window_full;
};

/* When it first reports random loss; -1: never. */
static int64_t detect(struct loss_detector *d, struct link l, int64_t start_ms)
{
    for (int64_t ms = 0; ms < RUN_MS; ms += STEP_MS) {
        const int64_t phase = ms % l.loss_every_ms;

        loss_detector_add(
            d,
            (struct loss_sample){
                .rtt_us = 1000 * (l.rtt_ms + (uint32_t)(l.queue_ms * phase /
                                                        l.loss_every_ms)),
                .has_loss = ms > 0 && phase == 0,
                .is_window_full = l.is_window_full},
            start_ms + ms);
        if (loss_detector_is_random(d, start_ms + ms)) {
            return ms;
        }
    }
    return -1;
}

static void only_random_loss_counts(void **unused)
{
    static const struct {
        struct link link;
        int64_t found_ms;
    } cases[] = {
        {{40, 0, 500, true}, 2000},
        {{40, 20, 500, true}, -1},  /* a short queue overflows */
        {{40, 0, 500, false}, -1},  /* the sender has little to send */
        {{40, 0, 12000, true}, -1}, /* too rare to matter */
        {{1, 0, 500, true}, -1},    /* in a LAN a queue does not show */
    };

    (void)unused;
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        assert_int_equal(
            detect(&(struct loss_detector){0}, cases[i].link, START_MS),
            cases[i].found_ms);
    }
}

static void a_longer_route_is_learnt(void **unused)
{
    struct loss_detector d = {0};

    (void)unused;
    assert_int_equal(detect(&d, (struct link){20, 0, RUN_MS, true}, START_MS),
                     -1);
    assert_true(
        detect(&d, (struct link){140, 0, 500, true}, START_MS + RUN_MS) > 0);
    assert_false(loss_detector_is_random(&d, START_MS + 3 * RUN_MS));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(only_random_loss_counts),
        cmocka_unit_test(a_longer_route_is_learnt),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
