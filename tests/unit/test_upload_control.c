/* SPDX-License-Identifier: MIT */
#include "config.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "engine/peers/policy/upload_control.h"
#include "lib/linksim.h"

enum { RATE = 1000000, UPTIME_MS = 3600000 };

/* Two seconds of two paths that carry RATE together; then the first has one
 * delay and the second another. */
static struct upload_control after_delays(double first_ms, double second_ms,
                                          double rtt_ms, unsigned blocks,
                                          double return_ms)
{
    struct upload_control y = {0};

    for (int64_t now = 1000; now <= 3300; now += UPLOAD_CONTROL_SAMPLE_MS) {
        struct upload_control_path p = {
            rtt_ms,    rtt_ms,
            RATE / 20, (uint64_t)blocks * UPLOAD_CONTROL_BLOCK,
            return_ms, false};

        p.rtt_ms = rtt_ms + (now > 3000 ? first_ms : 0);
        upload_control_observe(&y, &p, UPTIME_MS + now);
        p.rtt_ms = rtt_ms + (now > 3000 ? second_ms : 0);
        upload_control_observe(&y, &p, UPTIME_MS + now);
    }
    return y;
}

static void pacer_throttles_when_all_are_delayed(void **state)
{
    static const struct {
        double first_ms, second_ms, rtt_ms, return_ms;
        unsigned blocks, rate; /* in flight on each path; measured */
    } rows[] = {
        {0, 0, 20, 0, 6, 0},         /* no queue */
        {40, 40, 20, 0, 6, 0},       /* jitter */
        {900, 5, 20, 0, 6, 0},       /* one peer's downlink */
        {90, 900, 20, 0, 6, RATE},   /* that, and our uplink */
        {90, 90, 20, 0, 6, RATE},    /* our uplink */
        {900, 900, 20, 0, 1, 0},     /* too few bytes to be the cause */
        {90, 90, 800, 0, 6, 0},      /* somebody's queue was there first */
        {90, 90, 20, 80, 6, 0},      /* the peers' own uploads */
        {190, 190, 20, 80, 6, RATE}, /* those, and our uplink */
    };

    (void)state;
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        struct upload_control y =
            after_delays(rows[i].first_ms, rows[i].second_ms, rows[i].rtt_ms,
                         rows[i].blocks, rows[i].return_ms);

        assert_int_equal((unsigned)y.bandwidth, rows[i].rate);
        assert_int_equal(y.rate > 0, rows[i].rate > 0);
    }
}

static void pacer_ends_a_drain_at_a_pause(void **state)
{
    struct upload_control c = after_delays(900, 900, 20, 30, 0);
    const struct upload_control_path p = {20, 20,   0, UPLOAD_CONTROL_BLOCK,
                                          0,  false};

    (void)state;
    assert_true(c.rate < 0.6 * RATE);
    upload_control_observe(&c, &p, UPTIME_MS + 60000);
    assert_int_equal((unsigned)c.rate, RATE);
}

static void pacer_gives_turns_in_order(void **state)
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

static void pacer_counts_compressed_bytes(void **state)
{
    struct upload_control y = {.rate = 10 * UPLOAD_CONTROL_BLOCK};
    struct upload_control_turn turn = {0};
    int64_t due = 0;

    (void)state;
    assert_int_equal(upload_control_allow(&y, &turn, 0, &due),
                     UPLOAD_CONTROL_BLOCK);
    upload_control_spend(&y, &turn, UPLOAD_CONTROL_BLOCK);
    upload_control_refund(&y, UPLOAD_CONTROL_BLOCK * 3 / 4);
    assert_int_equal(y.sent, UPLOAD_CONTROL_BLOCK / 4);
    assert_int_equal(upload_control_allow(&y, &turn, 0, &due), 0);
    assert_in_range(due, 25, 26);
}

static void pacer_lets_a_block_follow_its_hashes(void **state)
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

/* ---- On a simulated link ----------------------------------------------- */

static void expect(const struct linksim *s, double median_ms, double p95_ms,
                   double share)
{
    struct linksim_result r = linksim_run(s);

    if (r.median_ms > median_ms || r.p95_ms > p95_ms || r.share < share) {
        fail_msg("%g Mbit/s, %d peers, seed %u: %.0f ms, %.0f ms, share %.2f",
                 s->states[0].mbit, s->peers, s->seed, r.median_ms, r.p95_ms,
                 r.share);
    }
}

static struct linksim_result without_pacer(struct linksim s)
{
    s.is_off = true;
    return linksim_run(&s);
}

/* Fills in what `s` leaves open. */
static struct linksim at_home(struct linksim s)
{
    if (s.states[0].rtt_ms == 0) {
        s.states[0] = (struct linksim_state){0, 5, 20};
    }
    if (s.to_s == 0) {
        s.from_s = 7;
        s.to_s = 35;
    }
    s.queue_ms = s.queue_ms > 0 ? s.queue_ms : 1000;
    s.peers += s.peers == 0;
    return s;
}

static void plain_tcp_fills_the_queue(void **state)
{
    (void)state;
    assert_true(without_pacer(at_home((struct linksim){0})).median_ms > 500);
}

static void pacer_keeps_the_queue_short(void **state)
{
    static const double rates[] = {2, 3.3, 5, 12, 40};
    struct linksim s = {.from_s = 7, .to_s = 35};

    (void)state;
    for (s.seed = 0; s.seed < 30; s.seed++) {
        s.states[0].mbit = rates[s.seed % 5];
        s.states[0].rtt_ms = 2 + (int)s.seed * 37 % 80;
        s.peers = 1 + (int)(s.seed / 5 + s.seed) % 5;
        s.farther_ms = s.seed % 4 == 1 ? 15 : 0;
        s.queue_ms = 300 + (int)s.seed * 883 % 2700;
        s.jitter_ms = s.seed % 3 == 0 ? 30 : 0;
        expect(&s, 60, 150, 0.9);
    }
}

static void pacer_notices_a_queue_among_many_peers(void **state)
{
    struct linksim s = {
        .queue_ms = 1000, .jitter_ms = 4, .peers = 5, .from_s = 6, .to_s = 21};

    (void)state;
    for (s.seed = 0; s.seed < 30; s.seed++) {
        s.states[0] = (struct linksim_state){0, 2, 10 + (int)s.seed};
        expect(&s, 60, 150, 0.95);
    }
}

/* One run depends on which of the two loses packets first. */
static void pacer_keeps_a_quarter_beside_an_upload(void **state)
{
    enum { RUNS = 10 };
    double sum = 0;

    (void)state;
    for (int i = 0; i < RUNS; i++) {
        const struct linksim s = at_home((struct linksim){
            .bulk_s = 6 + i, .bulk_end_s = 55, .from_s = 20, .to_s = 55});

        sum += linksim_run(&s).share;
    }
    assert_in_range((int)(100 * sum / RUNS), 25, 40);
}

static void pacer_follows_what_else_happens(void **state)
{
    static const struct linksim rows[] = {
        /* Ten seconds after another program's upload. */
        {.bulk_s = 15, .bulk_end_s = 35, .from_s = 45, .to_s = 50},
        {.bulk_s = -5, .bulk_end_s = 35, .from_s = 45, .to_s = 50},
        /* A fast peer beside a slow one, and after it. */
        {.peers = 2, .slow_mbit = 0.5},
        {.peers = 2, .slow_mbit = 0.5, .join_s = 15, .from_s = 21, .to_s = 35},
        /* The link gets slower, or faster. */
        {.states = {{15000, 5, 20}, {0, 3, 20}}, .from_s = 18, .to_s = 45},
        {.states = {{15000, 30, 20}, {0, 3, 20}}, .from_s = 23, .to_s = 45},
        {.states = {{15000, 5, 20}, {0, 50, 20}}, .from_s = 18, .to_s = 35},
        {.swell_ms = 50},
        {.states = {{0, 5, 300}}, .queue_ms = 2000},
    };

    (void)state;
    for (unsigned i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        struct linksim s = at_home(rows[i]);

        s.seed = i;
        expect(&s, 60, 150, 0.9);
    }
}

static void pacer_speeds_up_when_a_fast_peer_joins(void **state)
{
    (void)state;
    for (int i = 0; i < 40; i++) {
        const struct linksim s = at_home((struct linksim){.peers = 2,
                                                          .slow_mbit = 0.5,
                                                          .jitter_ms = i % 20,
                                                          .join_s = 4 + i % 7,
                                                          .from_s = 8 + i % 7,
                                                          .to_s = 20 + i % 7,
                                                          .seed = (unsigned)i});

        expect(&s, 60, 250, 0.85);
    }
}

/* Wi-Fi, a full downlink or the peers' own uploads delay all ACKs. */
static void pacer_is_not_stopped_by_delays_elsewhere(void **state)
{
    struct linksim s = {.states = {{0, 30, 20}},
                        .queue_ms = 1000,
                        .swell_ms = 150,
                        .trickle_s = 7,
                        .from_s = 8,
                        .to_s = 23};

    (void)state;
    for (s.seed = 0; s.seed < 10; s.seed++) {
        s.peers = 1 + (int)s.seed % 5;
        expect(&s, 60, 400, 0.7);
    }
}

static void pacer_follows_links_that_vary(void **state)
{
    static const struct linksim rows[] = {
        /* Wi-Fi with stalls, LTE, a satellite. */
        {.states =
             {{1700, 20, 20}, {100, 0.1, 20}, {2300, 20, 20}, {200, 0.1, 20}}},
        {.states = {{1300, 20, 50},
                    {700, 6, 50},
                    {1100, 30, 50},
                    {900, 12, 50},
                    {500, 3, 50},
                    {1500, 24, 50}}},
        {.states = {{5000, 20, 30}, {5000, 14, 90}, {5000, 22, 50}}},
        /* The round trip rises, or the rate. */
        {.states = {{6000, 20, 20}, {0, 20, 140}}},
        {.states = {{8000, 2, 20}, {0, 30, 20}}},
    };

    (void)state;
    for (unsigned i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        struct linksim s = rows[i];

        s.queue_ms = (int)(4000 / s.states[0].mbit); /* 500 kB */
        s.peers = 1;
        s.from_s = 3;
        s.to_s = 23;
        s.seed = i;
        expect(&s, 100, 600, 0.85 * without_pacer(s).share);
    }
}

static void pacer_follows_random_links(void **state)
{
    enum { LINKS = 50 };
    int fast = 0, usable = 0, responsive = 0;

    (void)state;
    for (unsigned seed = 5000; seed < 5000 + LINKS; seed++) {
        const struct linksim s = linksim_random(seed);
        struct linksim_result r = linksim_run(&s);
        double ratio = r.share / without_pacer(s).share;

        fast += ratio >= 0.9;
        usable += ratio >= 0.7;
        responsive += r.median_ms < 100;
    }
    assert_in_range(fast, LINKS * 3 / 4, LINKS);
    assert_in_range(usable, LINKS - 1, LINKS);
    assert_in_range(responsive, LINKS - 2, LINKS);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(pacer_throttles_when_all_are_delayed),
        cmocka_unit_test(pacer_ends_a_drain_at_a_pause),
        cmocka_unit_test(pacer_gives_turns_in_order),
        cmocka_unit_test(pacer_counts_compressed_bytes),
        cmocka_unit_test(pacer_lets_a_block_follow_its_hashes),
        cmocka_unit_test(plain_tcp_fills_the_queue),
        cmocka_unit_test(pacer_keeps_the_queue_short),
        cmocka_unit_test(pacer_notices_a_queue_among_many_peers),
        cmocka_unit_test(pacer_keeps_a_quarter_beside_an_upload),
        cmocka_unit_test(pacer_follows_what_else_happens),
        cmocka_unit_test(pacer_speeds_up_when_a_fast_peer_joins),
        cmocka_unit_test(pacer_is_not_stopped_by_delays_elsewhere),
        cmocka_unit_test(pacer_follows_links_that_vary),
        cmocka_unit_test(pacer_follows_random_links),
    };

    return cmocka_run_group_tests_name("engine/upload_control", tests, NULL,
                                       NULL);
}
