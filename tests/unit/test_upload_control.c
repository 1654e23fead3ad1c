/* SPDX-License-Identifier: MIT */
#include "config.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "engine/peers/policy/upload_control.h"
#include "lib/linesim.h"

enum { RATE = 1000000, UPTIME_MS = 3600000 };

/* Two seconds of two paths that carry RATE together; then the first has one
 * delay and the second another. */
static struct upload_control after_delays(double first_ms, double second_ms,
                                          double rtt_ms, unsigned blocks,
                                          double return_ms)
{
    struct upload_control y = {0};

    for (int64_t now = 1000; now <= 3300; now += UPLOAD_CONTROL_SAMPLE_MS) {
        struct upload_control_path p = {rtt_ms, rtt_ms, RATE / 20,
                                        (uint64_t)blocks * UPLOAD_CONTROL_BLOCK,
                                        return_ms};

        p.rtt_ms = rtt_ms + (now > 3000 ? first_ms : 0);
        upload_control_observe(&y, &p, UPTIME_MS + now);
        p.rtt_ms = rtt_ms + (now > 3000 ? second_ms : 0);
        upload_control_observe(&y, &p, UPTIME_MS + now);
    }
    return y;
}

static void yield_holds_back_when_all_are_delayed(void **state)
{
    static const struct {
        double first_ms, second_ms, rtt_ms, return_ms;
        unsigned blocks, rate; /* under way on each path; allowed */
    } rows[] = {
        {0, 0, 20, 0, 6, 0},             /* no queue */
        {40, 40, 20, 0, 6, 0},           /* jitter */
        {900, 5, 20, 0, 6, 0},           /* one taker's downlink */
        {90, 900, 20, 0, 6, RATE / 4},   /* that, and our uplink */
        {90, 90, 20, 0, 6, RATE / 4},    /* our uplink */
        {900, 900, 20, 0, 1, 0},         /* too few bytes to be the cause */
        {90, 90, 800, 0, 6, 0},          /* somebody's queue was there first */
        {90, 90, 20, 80, 6, 0},          /* the takers' own uploads */
        {190, 190, 20, 80, 6, RATE / 4}, /* those, and our uplink */
    };

    (void)state;
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        struct upload_control y =
            after_delays(rows[i].first_ms, rows[i].second_ms, rows[i].rtt_ms,
                         rows[i].blocks, rows[i].return_ms);

        assert_int_equal((unsigned)y.rate, rows[i].rate);
    }
}

static unsigned known_after_settling(double delay_ms)
{
    struct upload_control y = {.phase = UPLOAD_CONTROL_SETTLING,
                               .until_ms = 1300,
                               .line = RATE / 2.0,
                               .known = RATE};
    const struct upload_control_path p = {20 + delay_ms, 20, RATE / 20,
                                          UPLOAD_CONTROL_BLOCK, 0};

    for (int64_t now = 1000; now <= 1500; now += UPLOAD_CONTROL_SAMPLE_MS) {
        upload_control_observe(&y, &p, now);
    }
    return (unsigned)y.known;
}

static void yield_keeps_the_known_rate_while_a_queue_grows(void **state)
{
    (void)state;
    assert_int_equal(known_after_settling(10), RATE / 2);
    assert_int_equal(known_after_settling(200), RATE);
}

static void yield_gives_turns_in_order(void **state)
{
    struct upload_control y = {.rate = 10 * UPLOAD_CONTROL_BLOCK};
    struct upload_control_turn eager = {0}, patient = {0};
    int64_t due = 0;

    (void)state;
    assert_int_equal(upload_control_allow(&y, &eager, 0, &due),
                     UPLOAD_CONTROL_BLOCK);
    upload_control_spend(&y, &eager, UPLOAD_CONTROL_BLOCK);
    assert_int_equal(upload_control_allow(&y, &patient, 50, &due), 0);
    assert_in_range(due, 100, 101);
    assert_int_equal(upload_control_allow(&y, &eager, 101, &due), 0);
    assert_int_equal(upload_control_allow(&y, &patient, 101, &due),
                     UPLOAD_CONTROL_BLOCK);
    upload_control_spend(&y, &patient, 0);
    assert_int_equal(upload_control_allow(&y, &eager, 101, &due),
                     UPLOAD_CONTROL_BLOCK);
    assert_int_equal(upload_control_allow(&y, &patient, 101, &due), 0);
}

static void yield_lets_a_block_follow_its_hashes(void **state)
{
    struct upload_control y = {.rate = 10 * UPLOAD_CONTROL_BLOCK};
    struct upload_control_turn first = {0}, second = {0};
    int64_t due = 0;

    (void)state;
    assert_int_equal(upload_control_allow(&y, &first, 0, &due),
                     UPLOAD_CONTROL_BLOCK);
    assert_int_equal(upload_control_allow(&y, &second, 0, &due), 0);
    upload_control_spend(&y, &first, 128);
    assert_int_equal(upload_control_allow(&y, &first, 0, &due),
                     UPLOAD_CONTROL_BLOCK);
    upload_control_spend(&y, &first, UPLOAD_CONTROL_BLOCK);
    assert_int_equal(upload_control_allow(&y, &first, 0, &due), 0);
    assert_int_equal(upload_control_allow(&y, &second, 99, &due), 0);

    /* Without a block, the rest of the turn goes to the next sender. */
    assert_int_equal(upload_control_allow(&y, &second, 101, &due),
                     UPLOAD_CONTROL_BLOCK);
    upload_control_spend(&y, &second, 128);
    assert_int_equal(upload_control_allow(&y, &first, 103, &due),
                     UPLOAD_CONTROL_BLOCK);
    assert_int_equal(upload_control_allow(&y, &second, 103, &due), 0);
}

static void expect(const struct linesim *s, double median_ms, double p95_ms,
                   double share)
{
    struct linesim_result r = linesim_run(s);

    if (r.median_ms > median_ms || r.p95_ms > p95_ms || r.share < share) {
        fail_msg("%g Mbit/s, %d takers, seed %u: %.0f ms, %.0f ms, share %.2f",
                 s->mbit, s->takers, s->seed, r.median_ms, r.p95_ms, r.share);
    }
}

static void yield_keeps_the_queue_short(void **state)
{
    static const double rates[] = {2, 3.3, 5, 12, 40};
    struct linesim s = {.from_s = 12, .to_s = 40};

    (void)state;
    for (s.seed = 0; s.seed < 30; s.seed++) {
        s.mbit = rates[s.seed % 5];
        s.takers = 1 + (int)(s.seed / 5 + s.seed) % 5;
        s.queue_ms = 300 + (int)s.seed * 883 % 2700;
        s.rtt_ms = 2 + (int)s.seed * 37 % 80;
        s.jitter_ms = s.seed % 3 == 0 ? 30 : 0;
        expect(&s, 60, 150, 0.9);
    }
}

static void yield_notices_a_queue_among_many_takers(void **state)
{
    struct linesim s = {.mbit = 2,
                        .queue_ms = 1000,
                        .jitter_ms = 4,
                        .takers = 5,
                        .from_s = 11,
                        .to_s = 26};

    (void)state;
    for (s.seed = 0; s.seed < 30; s.seed++) {
        s.rtt_ms = 10 + (int)s.seed;
        expect(&s, 49, 150, 0.95);
    }
}

static void linesim_fills_the_queue_without_yield(void **state)
{
    const struct linesim s = {.mbit = 5,
                              .queue_ms = 1000,
                              .rtt_ms = 20,
                              .takers = 1,
                              .from_s = 12,
                              .to_s = 40,
                              .is_off = true};

    (void)state;
    assert_true(linesim_run(&s).median_ms > 500);
}

static struct linesim at_home(struct linesim s)
{
    s.mbit = 5;
    s.queue_ms = 1000;
    s.rtt_ms = 20;
    s.takers += s.takers == 0;
    return s;
}

static void yield_keeps_a_quarter_beside_an_upload(void **state)
{
    const struct linesim s = at_home((struct linesim){
        .bulk_s = 20, .bulk_end_s = 60, .from_s = 25, .to_s = 60});

    (void)state;
    assert_in_range((int)(100 * linesim_run(&s).share), 25, 40);
}

static void yield_follows_what_else_happens(void **state)
{
    static const struct linesim rows[] = {
        /* Ten seconds after somebody else's upload. */
        {.bulk_s = 20, .bulk_end_s = 40, .from_s = 50, .to_s = 55},
        {.bulk_s = 0, .bulk_end_s = 40, .from_s = 50, .to_s = 55},
        /* A fast taker beside a slow one, and after it. */
        {.takers = 2, .slow_mbit = 0.5, .from_s = 12, .to_s = 40},
        {.takers = 2, .slow_mbit = 0.5, .join_s = 20, .from_s = 26, .to_s = 40},
        /* The line gets slower, or faster. */
        {.later_mbit = 3, .from_s = 30, .to_s = 50},
        {.later_mbit = 50, .from_s = 30, .to_s = 40},
        {.swell_ms = 50, .from_s = 12, .to_s = 40},
    };

    (void)state;
    for (unsigned i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        struct linesim s = at_home(rows[i]);

        s.seed = i;
        expect(&s, 60, 150, 0.9);
    }
}

/* Wi-Fi, a full downlink or the takers' own uploads delay all answers. */
static void yield_is_not_stopped_by_delays_elsewhere(void **state)
{
    struct linesim s = {.mbit = 30,
                        .queue_ms = 1000,
                        .rtt_ms = 20,
                        .swell_ms = 150,
                        .trickle_s = 12,
                        .from_s = 13,
                        .to_s = 28};

    (void)state;
    for (s.seed = 0; s.seed < 10; s.seed++) {
        s.takers = 1 + (int)s.seed % 5;
        expect(&s, 60, 400, 0.6);
    }
}

static void yield_works_on_a_long_way(void **state)
{
    const struct linesim s = {.mbit = 5,
                              .queue_ms = 2000,
                              .rtt_ms = 300,
                              .takers = 1,
                              .from_s = 20,
                              .to_s = 50};

    (void)state;
    expect(&s, 60, 600, 0.9);
}

static void yield_follows_a_line_that_is_much_slower(void **state)
{
    const struct linesim s = {.mbit = 30,
                              .later_mbit = 3,
                              .queue_ms = 1000,
                              .rtt_ms = 20,
                              .takers = 1,
                              .from_s = 55,
                              .to_s = 70};

    (void)state;
    expect(&s, 60, 150, 0.9);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(yield_holds_back_when_all_are_delayed),
        cmocka_unit_test(yield_keeps_the_known_rate_while_a_queue_grows),
        cmocka_unit_test(yield_gives_turns_in_order),
        cmocka_unit_test(yield_lets_a_block_follow_its_hashes),
        cmocka_unit_test(yield_keeps_the_queue_short),
        cmocka_unit_test(yield_notices_a_queue_among_many_takers),
        cmocka_unit_test(linesim_fills_the_queue_without_yield),
        cmocka_unit_test(yield_keeps_a_quarter_beside_an_upload),
        cmocka_unit_test(yield_follows_what_else_happens),
        cmocka_unit_test(yield_is_not_stopped_by_delays_elsewhere),
        cmocka_unit_test(yield_works_on_a_long_way),
        cmocka_unit_test(yield_follows_a_line_that_is_much_slower),
    };

    return cmocka_run_group_tests_name("engine/upload_control", tests, NULL,
                                       NULL);
}
