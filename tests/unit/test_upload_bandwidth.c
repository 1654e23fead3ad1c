/* SPDX-License-Identifier: MIT */
#include "config.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <stdlib.h>
#include <sys/param.h>

#include "engine/peers/policy/upload_bandwidth.h"

enum { BLOCK = 16384, BUFFERS = 16 * BLOCK };

/* An uplink whose takers always want more. Rates are kB a second. */
struct model {
    struct upload_bandwidth c;
    struct bandwidth_counts n;
    uint64_t counted; /* bytes begun at the last count */
    int64_t now;
    double delay_us;
    bool is_queue_at_peer; /* `up` is then what that peer acknowledges */
};

/* Returns the mean rate of the uploads. */
static uint64_t run(struct model *m, uint64_t up, uint64_t down, int ms)
{
    struct bandwidth_download d = {.rate = (double)down * 1000};
    uint64_t before = m->n.acked;

    for (int i = 0; i < ms; i++) {
        uint64_t acked = MIN(up, m->n.in_flight);

        m->n.in_flight -= acked;
        m->n.acked += acked;
        m->n.queue = m->n.in_flight + up * 1000;
        if (m->now++ % 100 == 0) {
            m->n.prompt += MAX(m->n.acked, m->counted) - m->counted;
            m->counted = m->n.acked + m->n.in_flight;
            d.least_delay =
                m->delay_us + (up > 0 && !m->is_queue_at_peer
                                   ? (double)m->n.in_flight * 1000 / (double)up
                                   : 0);
            bandwidth_expect(&m->c, &d, m->now);
            bandwidth_sample(&m->c, &m->n, m->now);
        }
        while (m->n.in_flight < BUFFERS &&
               bandwidth_allow(&m->c, &m->n, true, 1, m->now) > 0) {
            bandwidth_spend(&m->c, BLOCK, m->now);
            m->n.in_flight += BLOCK;
        }
    }
    return (m->n.acked - before) / (uint64_t)ms;
}

static void capacity_leaves_room_for_a_download(void **state)
{
    static const struct {
        uint64_t up, down, least, most;
    } rows[] = {
        {125, 0, 124, 125},   /* a seeder */
        {625, 625, 620, 625}, /* among equals */
        {1250, 3750, 1000, 1230}, {125, 1250, 40, 105}, {62, 5000, 8, 20},
    };

    (void)state;
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        struct model m = {0};

        (void)run(&m, rows[i].up, rows[i].down, 3000);
        assert_in_range(run(&m, rows[i].up, rows[i].down, 10000), rows[i].least,
                        rows[i].most);
        (void)run(&m, rows[i].up, 0, 1500);
        assert_int_equal(run(&m, rows[i].up, 0, 1000), rows[i].up);
    }
}

static void capacity_follows_the_line(void **state)
{
    struct model m = {0};

    (void)state;
    (void)run(&m, 100000, 0, 2000);
    assert_in_range(m.c.best, 95e6, 105e6);
    (void)run(&m, 125, 0, 2000);
    assert_in_range(m.c.best, 120e3, 500e3);
    (void)run(&m, 125, 5000, 5000);
    (void)run(&m, 10000, 5000, 15000);
    assert_int_equal(run(&m, 10000, 5000, 1000), 10000);
}

static void capacity_starts_slowly_while_downloading(void **state)
{
    struct model taker = {0}, seeder = {0};

    (void)state;
    (void)run(&taker, 62, 1000, 100);
    (void)run(&seeder, 62, 0, 100);
    assert_in_range(taker.n.in_flight, BLOCK, 4 * BLOCK);
    assert_true(seeder.n.in_flight >= BUFFERS);
}

static void capacity_ignores_a_queue_at_the_peers(void **state)
{
    const struct bandwidth_counts stuck = {.queue = BUFFERS,
                                           .in_flight = BUFFERS};
    static const struct {
        struct bandwidth_download d;
        bool is_paced;
    } rows[] = {{{1e6, 5e3, 300e3}, false}, {{1e6, 200e3, 300e3}, true}};

    (void)state;
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        struct upload_bandwidth c = {.sampled = stuck};

        bandwidth_expect(&c, &rows[i].d, 200);
        bandwidth_sample(&c, &stuck, 200);
        assert_int_equal(bandwidth_pacing(&c) > 0, rows[i].is_paced);
        assert_int_equal(bandwidth_batches_haves(&c, 65536, 8),
                         rows[i].is_paced);
        assert_false(bandwidth_batches_haves(&c, 1 << 24, 8));
    }
}

static void capacity_sinks_while_packets_queue(void **state)
{
    struct model clear = {0}, queued = {.delay_us = 100000};

    (void)state;
    (void)run(&clear, 1250, 3750, 5000);
    (void)run(&queued, 1250, 3750, 5000);
    assert_in_range(run(&clear, 1250, 3750, 5000), 1000, 1230);
    assert_in_range(run(&queued, 1250, 3750, 5000), 550, 800);
}

static void capacity_survives_one_stuck_connection(void **state)
{
    struct model m = {0};

    (void)state;
    (void)run(&m, 625, 0, 3000);
    m.n.queue = m.n.in_flight = 2 * (uint64_t)BLOCK;
    for (int64_t i = 1; i <= 3; i++) {
        bandwidth_sample(&m.c, &m.n, m.now + 200 * i);
    }
    assert_in_range(m.c.best, 550e3, 700e3);
}

/* The only peer that we upload to acknowledges a fifth of what our uplink could
 * carry. The round trip to the seeder shows that the queue is not ours. */
static void capacity_is_not_lowered_by_one_slow_peer(void **state)
{
    struct model m = {0};

    (void)state;
    (void)run(&m, 3500, 0, 2000);
    m.is_queue_at_peer = true;
    assert_int_equal(run(&m, 700, 4750, 4000), 700);
    assert_true(bandwidth_pacing(&m.c) <= 0 || bandwidth_pacing(&m.c) > 3000e3);
    assert_in_range(m.c.best, 3100e3, 3600e3);
    assert_int_equal(run(&m, 3500, 4750, 500), 3500);
}

/* For a moment all round trips are long, each for a reason at its peer. */
static void capacity_recovers_from_a_false_alarm(void **state)
{
    struct model m = {.delay_us = 2e6};

    (void)state;
    (void)run(&m, 0, 1000, 1000);
    assert_true(bandwidth_pacing(&m.c) > 0);
    m.delay_us = 0;
    (void)run(&m, 5000, 1000, 15000);
    assert_int_equal(run(&m, 5000, 1000, 1000), 5000);
}

static void capacity_survives_one_stalled_sample(void **state)
{
    struct model m = {0};

    (void)state;
    (void)run(&m, 5000, 0, 3001);
    bandwidth_sample(&m.c, &m.n, m.now + 200);
    assert_in_range(m.c.best, 4500e3, 5500e3);
}

static void capacity_makes_up_for_late_timers(void **state)
{
    struct upload_bandwidth c = {.full = 1100e3, .down = 2000e3};
    const struct bandwidth_counts n = {0};
    uint64_t sent = 0;

    (void)state;
    for (int64_t now = 0; now <= 1000; now += 50) {
        for (; bandwidth_allow(&c, &n, true, 1, now) > 0; sent += BLOCK) {
            bandwidth_spend(&c, BLOCK, now);
        }
    }
    assert_in_range(sent, 950e3, 1050e3);
}

static void capacity_is_news_by_change_and_age(void **state)
{
    static const struct bandwidth_report told = {1000000, 0, 1000000};
    static const struct {
        struct bandwidth_report now;
        int64_t age_ms;
        bool is_news;
    } rows[] = {
        {{900000, 0, 1100000}, 60000, false},
        {{500000, 0, 1000000}, 500, false},
        {{500000, 0, 1000000}, 1000, true},
        {{1000000, 500000, 1000000}, 1000, true},
        {{0, 0, 1000000}, 100, true}, /* it has become idle */
        {{1000000, 0, 3000000}, 100, true},
        {{1000000, 0, 3000000}, 50, false},
    };

    (void)state;
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        assert_int_equal(bandwidth_is_news(&rows[i].now, &told, rows[i].age_ms),
                         rows[i].is_news);
    }
}

/* Five seconds at `rate` kB/s; a negative one keeps requests waiting. */
static void send_at(struct model *m, int rate)
{
    for (int i = 0; i < 25; i++) {
        m->n.acked += (uint64_t)abs(rate) * 200;
        m->n.queue = rate < 0 ? BUFFERS : 0;
        m->now += 200;
        bandwidth_sample(&m->c, &m->n, m->now);
    }
}

static void capacity_use_of_line_or_limit(void **state)
{
    static const struct {
        int before, now, limit, use;
    } rows[] = {
        {0, -400, 400, 100}, {0, 200, 400, 50}, {0, -600, 0, 100},
        {-600, 300, 0, 50},  {-600, 0, 0, 0},   {-600, 300, 9000, 50},
        {-600, -300, 0, 95}, {0, 0, 0, 0},
    };
    struct model never_full = {0};

    (void)state;
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        struct model m = {0};

        send_at(&m, rows[i].before);
        send_at(&m, rows[i].now);
        assert_in_range(
            abs(bandwidth_use(&m.c, (uint64_t)rows[i].limit * 1000) -
                rows[i].use),
            0, 7);
    }
    send_at(&never_full, 300);
    assert_int_equal(bandwidth_use(&never_full.c, 0), -1);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(capacity_leaves_room_for_a_download),
        cmocka_unit_test(capacity_follows_the_line),
        cmocka_unit_test(capacity_starts_slowly_while_downloading),
        cmocka_unit_test(capacity_ignores_a_queue_at_the_peers),
        cmocka_unit_test(capacity_sinks_while_packets_queue),
        cmocka_unit_test(capacity_survives_one_stuck_connection),
        cmocka_unit_test(capacity_is_not_lowered_by_one_slow_peer),
        cmocka_unit_test(capacity_recovers_from_a_false_alarm),
        cmocka_unit_test(capacity_survives_one_stalled_sample),
        cmocka_unit_test(capacity_makes_up_for_late_timers),
        cmocka_unit_test(capacity_is_news_by_change_and_age),
        cmocka_unit_test(capacity_use_of_line_or_limit),
    };

    return cmocka_run_group_tests_name("engine/upload_bandwidth", tests, NULL,
                                       NULL);
}
