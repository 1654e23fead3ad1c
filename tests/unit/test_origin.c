/* SPDX-License-Identifier: MIT */
#include "config.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <string.h>

#include "engine/local/store/content.h"
#include "engine/peers/policy/origin.h"
#include "lib/swarmlab.h"
#include "msgq/rows.h"
#include "util/bitfield.h"
#include "util/clock.h"
#include "wire/manifest.h"

enum { KIB = 1024, MIB = 1024 * KIB, PIECE = 64 * KIB, LIMIT_MS = 20000 };

/* ---- The decision ------------------------------------------------------ */

enum { BLOCK = 16 * KIB, MBIT = 125000, NOW = 100000 };

static const struct origin_server busy = {.is_busy = true};

static enum origin_use decide(const struct origin_others *others,
                              const struct origin_server *server)
{
    return origin_decide(others, server, NOW);
}

/* One seeder, who has given so much for some seconds. */
static struct origin_others one_seeder(double mbit)
{
    struct origin_others o = {.takers = 1, .able_ms = ORIGIN_JUDGE_MS};

    origin_lines_add(&o.all, mbit * MBIT, mbit * MBIT, 1);
    o.seeders = o.all;
    return o;
}

static struct origin_server measured(double mbit, double told_mbit)
{
    return (struct origin_server){.use = ORIGIN_GAPS,
                                  .told = told_mbit * MBIT,
                                  .item_size = 100 * MIB,
                                  .meter = {.bytes = mbit * MBIT,
                                            .ms = 1000,
                                            .waited_ms = 1000,
                                            .last_ms = NOW,
                                            .asked = 5 * MIB}};
}

/* Others that are being connected are waited for, but not for long. */
static void origin_decide_waits_for_others(void **state)
{
    struct origin_others o = {.are_connecting = true};

    (void)state;
    assert_int_equal(decide(&o, &busy), ORIGIN_NOTHING);
    o.waited_ms = ORIGIN_WAIT_MS - 1;
    assert_int_equal(decide(&o, &busy), ORIGIN_NOTHING);
    o.waited_ms = ORIGIN_WAIT_MS;
    assert_int_equal(decide(&o, &busy), ORIGIN_ALL);
    o.all.count = 1;
    assert_int_equal(decide(&o, &busy), ORIGIN_GAPS);
}

static void origin_decide_waits_only_for_the_first_item(void **state)
{
    const struct origin_others o = {.are_connecting = true};
    struct origin_server server = {0};

    (void)state;
    assert_int_equal(decide(&o, &server), ORIGIN_NOTHING);
    server.was_needed = true;
    assert_int_equal(decide(&o, &server), ORIGIN_ALL);
    server.is_busy = true;
    assert_int_equal(decide(&o, &server), ORIGIN_NOTHING);
}

/* Nobody else can be asked: the origin gives everything, at once. */
static void origin_decide_alone(void **state)
{
    struct origin_others o = {0};

    (void)state;
    assert_int_equal(decide(&o, &busy), ORIGIN_ALL);
}

static void origin_decide_spares_a_relay(void **state)
{
    struct origin_others o = one_seeder(1);
    struct origin_server relay = measured(100, 100);

    (void)state;
    relay.is_relayed = true;
    o.able_ms = ORIGIN_JUDGE_MS - 1; /* too early to say */
    assert_int_equal(decide(&o, &relay), ORIGIN_GAPS);
    o.able_ms = ORIGIN_JUDGE_MS;
    o.rate = ORIGIN_RELAY_RATE - 1;
    assert_int_equal(decide(&o, &relay), ORIGIN_ALL);
    o.rate = ORIGIN_RELAY_RATE;
    assert_int_equal(decide(&o, &relay), ORIGIN_GAPS);
}

/* Only the ratio counts, at any speed, and whatever the origin tells. */
static void origin_decide_joins_below_two_thirds(void **state)
{
    (void)state;
    for (int mbit = 1; mbit <= 10000; mbit *= 10) {
        for (int told = 0; told <= 100 * mbit; told += 50 * mbit) {
            struct origin_server server = measured(mbit, told);
            struct origin_others enough = one_seeder(0.67 * mbit);
            struct origin_others slow = one_seeder(0.66 * mbit);

            assert_int_equal(decide(&enough, &server), ORIGIN_GAPS);
            assert_int_equal(decide(&slow, &server), ORIGIN_ALL);
            server.use = ORIGIN_ALL;
            assert_int_equal(decide(&enough, &server), ORIGIN_GAPS);
        }
    }
}

static void origin_decide_gives_others_their_time(void **state)
{
    static const struct {
        int able_ms, measured_ms;
        bool is_busy, has_joined, was_needed, is_our_limit, is_nearly_done;
        enum origin_use use;
    } rows[] = {
        {999, 999, .use = ORIGIN_GAPS},
        {1000, 0, .use = ORIGIN_ALL},
        {0, 1000, .use = ORIGIN_ALL}, /* the next photo */
        {0, 0, .was_needed = true, .use = ORIGIN_ALL},
        {2999, 9000, .is_busy = true, .use = ORIGIN_GAPS},
        {3000, 0, .is_busy = true, .use = ORIGIN_ALL},
        {1000, 0, .is_busy = true, .has_joined = true, .use = ORIGIN_ALL},
        {9000, 9000, .is_our_limit = true, .use = ORIGIN_GAPS},
        {9000, 9000, .is_nearly_done = true, .use = ORIGIN_GAPS},
        {9000, 0, .has_joined = true, .is_nearly_done = true,
         .use = ORIGIN_ALL},
    };

    (void)state;
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        struct origin_others o = one_seeder(8);
        struct origin_server server = measured(100, 100);

        o.able_ms = rows[i].able_ms;
        o.measured_ms = rows[i].measured_ms;
        o.is_our_limit = rows[i].is_our_limit;
        o.is_nearly_done = rows[i].is_nearly_done;
        server.is_busy = rows[i].is_busy;
        server.was_needed = rows[i].was_needed;
        server.use = rows[i].has_joined ? ORIGIN_ALL : ORIGIN_GAPS;
        assert_int_equal(decide(&o, &server), rows[i].use);
    }
}

/* The origin has 100 Mbit/s. All other rates are of one computer. */
static void origin_decide_adds_up_lines(void **state)
{
    static const struct {
        uint32_t fellows; /* other takers */
        double fellow_gives, fellow_told, seeder_gives, seeder_told;
        bool is_busy;
        enum origin_use use;
    } rows[] = {
        {19, 1, 20, 0, 0, false, ORIGIN_GAPS},    /* a crowd serves itself */
        {4, 0.25, 1, 0, 0, false, ORIGIN_ALL},    /* a weak one does not */
        {4, 20, 100, 2, 8, false, ORIGIN_NEW},    /* it starves for pieces */
        {4, 25, 100, 2, 100, false, ORIGIN_GAPS}, /* they come by the others */
        {1, 4, 100, 4, 8, false, ORIGIN_ALL},     /* little to pass on */
        {0, 0, 0, 10, 100, false, ORIGIN_ALL},    /* the seeder serves others */
        {0, 0, 0, 10, 100, true, ORIGIN_GAPS},    /* so does the origin */
    };

    (void)state;
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        struct origin_others o = {.takers = rows[i].fellows + 1,
                                  .able_ms = ORIGIN_JUDGE_MS};
        struct origin_server server = measured(100.0 / o.takers, 100);

        if (rows[i].seeder_told > 0) {
            origin_lines_add(&o.seeders, rows[i].seeder_gives * MBIT,
                             rows[i].seeder_told * MBIT, o.takers);
        }
        o.all = o.seeders;
        for (uint32_t k = 0; k < rows[i].fellows; k++) {
            origin_lines_add(&o.all, rows[i].fellow_gives * MBIT,
                             rows[i].fellow_told * MBIT, o.takers);
        }
        server.is_busy = rows[i].is_busy;
        assert_int_equal(decide(&o, &server), rows[i].use);
    }
}

static void origin_decide_probes_unknown_or_old_rate(void **state)
{
    const struct origin_others o = one_seeder(20);
    struct origin_server server = measured(20, 20);

    (void)state;
    assert_int_equal(origin_decide(&o, &server, NOW + ORIGIN_KEEP_MS - 1),
                     ORIGIN_GAPS);
    assert_int_equal(origin_decide(&o, &server, NOW + ORIGIN_KEEP_MS),
                     ORIGIN_PROBE);
    server.meter.asked = MIB;
    server.meter.waited_ms = ORIGIN_PROBE_MS - 1;
    assert_int_equal(decide(&o, &server), ORIGIN_PROBE);
    assert_int_equal(origin_probe_left(&server.meter, 100 * MIB, NOW), 4 * MIB);
    server.meter.asked = 5 * MIB;
    server.use = ORIGIN_PROBE;
    server.is_asked = true;
    assert_int_equal(decide(&o, &server), ORIGIN_PROBE);
    assert_int_equal(origin_probe_left(&server.meter, 100 * MIB, NOW), 0);
    server.is_asked = false;
    assert_int_equal(decide(&o, &server), ORIGIN_GAPS);
}

static void origin_decide_trusts_report_if_line_was_not_seen(void **state)
{
    const struct origin_others o = one_seeder(20);
    struct origin_server far = measured(10, 100), shared = far;

    (void)state;
    assert_int_equal(decide(&o, &far), ORIGIN_GAPS);
    far.rtt_ms = 200;
    assert_int_equal(decide(&o, &far), ORIGIN_ALL);
    shared.meter.was_busy = true;
    assert_int_equal(decide(&o, &shared), ORIGIN_ALL);
}

/* ---- The meter --------------------------------------------------------- */

/* Blocks at 1 MiB/s; returns the time of the last. */
static int64_t give(struct origin_member *m, int blocks, int64_t from_ms)
{
    for (int i = 1; i <= blocks; i++) {
        origin_member_gave(m, BLOCK, from_ms + i * 1000 / 64);
    }
    m->meter.asked += (uint64_t)blocks * BLOCK;
    return from_ms + blocks * 1000 / 64;
}

static void origin_meter_forgets_first_burst(void **state)
{
    struct origin_member m = {0};
    int64_t now;

    (void)state;
    origin_member_resume(&m, false, NOW);
    origin_member_gave(&m, 128 * KIB, NOW);
    now = give(&m, 13, NOW);
    assert_in_range(origin_meter_rate(&m.meter, true, now), 0.9 * MIB,
                    1.1 * MIB);
}

static void origin_meter_counts_only_waiting(void **state)
{
    struct origin_member seeder = {0}, taker;
    int64_t now;

    (void)state;
    origin_member_resume(&seeder, false, NOW);
    now = give(&seeder, 64, NOW) + 1000;
    assert_true(origin_meter_rate(&seeder.meter, false, now) > 0.9 * MIB);
    assert_true(origin_meter_rate(&seeder.meter, true, now) < 0.2 * MIB);
    assert_int_equal(origin_meter_waited(&seeder.meter, true, now), 2000);
    taker = seeder;
    origin_member_resume(&seeder, false, now);
    origin_member_resume(&taker, true, now);
    assert_true(origin_meter_rate(&seeder.meter, true, now) > 0.9 * MIB);
    assert_true(origin_meter_rate(&taker.meter, true, now) < 0.2 * MIB);
    origin_member_refused(&seeder, now + 500);
    assert_int_equal(origin_meter_waited(&seeder.meter, false, now + 900),
                     1500);
    origin_member_resume(&seeder, false, now + 500 + ORIGIN_KEEP_MS);
    assert_int_equal(seeder.meter.waited_ms, 0);
}

static void origin_member_peak_outlasts_a_stall(void **state)
{
    struct origin_member m = {0};

    (void)state;
    origin_member_gave(&m, 10 * MIB, 100);
    origin_member_gave(&m, KIB, 5000);
    assert_true(m.peak > 16 * MIB);
    for (int64_t now = 5100; now < 7000; now += 100) {
        origin_member_gave(&m, 100 * KIB, now);
    }
    assert_in_range(m.peak, 1000 * KIB, 2 * MIB);
}

static void origin_leave_gaps_takes_all_others_out(void **state)
{
    struct bitfield *offer = bitfield_new(100);
    struct bitfield *a = bitfield_new(100);
    struct bitfield *b = bitfield_new(100);
    const struct bitfield *others[] = {a, b};

    (void)state;
    bitfield_set_all(offer);
    bitfield_clear(offer, 99); /* the origin lost it */
    for (uint32_t i = 0; i < 50; i++) {
        (void)bitfield_set(a, i);
        (void)bitfield_set(b, i + 25);
    }
    origin_leave_gaps(offer, others, 2);
    assert_int_equal(bitfield_count(offer), 24);
    assert_int_equal(bitfield_next_set(offer, 0), 75);
    assert_int_equal(bitfield_next_clear(offer, 75), 99);
    origin_leave_gaps(offer, others, 0);
    assert_int_equal(bitfield_count(offer), 24);
    bitfield_free(offer);
    bitfield_free(a);
    bitfield_free(b);
}

static void origin_is_minor_below_a_third(void **state)
{
    (void)state;
    assert_false(origin_is_minor(0, 0));
    assert_false(origin_is_minor(MIB, 3 * MIB));
    assert_true(origin_is_minor(MIB, 4 * MIB));
}

/* ---- Swarms ------------------------------------------------------------ */

/* Or a busy machine makes the members seem slow, and the origin joins them. */
static int freeze(void **state)
{
    (void)state;
    clock_freeze(clock_now_us(), clock_wall());
    return 0;
}

static int thaw(void **state)
{
    (void)state;
    clock_thaw();
    return 0;
}

#define FROZEN(test) cmocka_unit_test_setup_teardown(test, freeze, thaw)

static struct lab *make_lab(uint64_t size)
{
    const struct lab_file files[] = {{"data.bin", size}, {NULL, 0}};
    struct lab *l = lab_new();

    lab_item(l, files, false, PIECE);
    return l;
}

static struct lab_node *make_origin(struct lab *l)
{
    struct lab_node *n = lab_node(l, "olga", NULL, true);

    content_set_origin(n->content, true);
    lab_start(n, false);
    return n;
}

static uint64_t given(const struct lab_node *n)
{
    return lab_stats(n).total_up;
}

static void origin_gives_all_when_alone(void **state)
{
    struct lab *l = make_lab(4 * MIB);
    struct lab_node *origin = make_origin(l);
    struct lab_node *loader = lab_loader(l, "lena", NULL);

    (void)state;
    lab_connect(loader, origin);
    assert_true(lab_run(l, lab_is_complete, loader, LIMIT_MS));
    assert_true(lab_is_same(loader));
    assert_int_equal(given(origin), 4 * MIB);
    lab_free(l);
}

/* Whoever has the file goes before the origin, whichever of them is
 * connected first. */
static void origin_gives_nothing_beside_full_peer(void **state)
{
    (void)state;
    for (int turn = 0; turn < 2; turn++) {
        struct lab *l = make_lab(16 * MIB);
        struct lab_node *origin = make_origin(l);
        struct lab_node *peer = lab_seeder(l, "sara", NULL);
        struct lab_node *loader = lab_loader(l, "lena", NULL);

        lab_connect(loader, turn == 0 ? origin : peer);
        lab_connect(loader, turn == 0 ? peer : origin);
        assert_true(lab_run(l, lab_is_complete, loader, LIMIT_MS));
        assert_true(lab_is_same(loader));
        assert_int_equal(given(origin), 0);
        assert_int_equal(given(peer), 16 * MIB);
        lab_free(l);
    }
}

/* The origin fills the gaps, and nothing else. */
static void origin_gives_what_others_lack(void **state)
{
    struct lab *l = make_lab(16 * MIB);
    struct lab_node *origin = make_origin(l);
    struct lab_node *peer = lab_node(l, "sara", NULL, true);
    struct lab_node *loader;

    (void)state;
    for (uint32_t i = 0; i < l->manifest->piece_count; i += 2) {
        bitfield_clear(content_verified(peer->content), i);
    }
    lab_start(peer, false);
    loader = lab_loader(l, "lena", NULL);
    lab_connect(loader, origin);
    lab_connect(loader, peer);
    assert_true(lab_run(l, lab_is_complete, loader, LIMIT_MS));
    assert_true(lab_is_same(loader));
    assert_int_equal(given(origin), 8 * MIB);
    assert_int_equal(given(peer), 8 * MIB);
    lab_free(l);
}

static bool has_quarter(void *node)
{
    struct lab_node *n = node;

    return n->pieces >= n->lab->manifest->piece_count / 4;
}

/* The only other peer dies: the origin goes on at once, long before anything
 * could be judged slow. */
static void origin_takes_over_from_the_dead(void **state)
{
    struct lab *l = make_lab(64 * MIB);
    struct lab_node *origin = make_origin(l);
    struct lab_node *peer = lab_seeder(l, "sara", NULL);
    struct lab_node *loader = lab_loader(l, "lena", NULL);

    (void)state;
    lab_connect(loader, origin);
    lab_connect(loader, peer);
    assert_true(lab_run_to_piece(l, has_quarter, loader, LIMIT_MS));
    assert_false(lab_is_complete(loader));
    assert_int_equal(given(origin), 0);
    lab_stop(peer);
    assert_true(lab_run(l, lab_is_complete, loader, LIMIT_MS));
    assert_true(lab_is_same(loader));
    assert_true(given(origin) > 0);
    lab_free(l);
}

/* An address that leads nowhere holds the origin up for a moment only. */
static void origin_does_not_wait_for_the_unreachable(void **state)
{
    struct lab *l = make_lab(MIB);
    struct lab_node *origin = make_origin(l);
    struct lab_node *gone = lab_seeder(l, "sara", NULL);
    struct lab_node *loader = lab_loader(l, "lena", NULL);

    (void)state;
    lab_stop(gone); /* nobody listens there any more */
    lab_connect(loader, gone);
    lab_connect(loader, origin);
    assert_true(lab_run(l, lab_is_complete, loader, LIMIT_MS));
    assert_int_equal(given(origin), MIB);
    lab_free(l);
}

static bool has_peer(void *node)
{
    return lab_stats(node).seeders > 0;
}

/* The list of peers says who is the origin. */
static void origin_is_shown(void **state)
{
    struct lab *l = make_lab(64 * MIB);
    struct lab_node *origin = make_origin(l);
    struct lab_node *loader = lab_loader(l, "lena", NULL);
    struct rows rows;

    (void)state;
    lab_connect(loader, origin);
    assert_true(lab_run(l, has_peer, loader, LIMIT_MS));
    rows_init(&rows, ROWS_PEERS);
    swarm_get_peers(loader->swarm, &rows);
    assert_int_equal(rows.count, 1);
    assert_string_equal(rows.peers[0].user, "olga");
    assert_true(rows.peers[0].is_origin);
    rows_close(&rows);
    lab_free(l);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(origin_decide_waits_for_others),
        cmocka_unit_test(origin_decide_waits_only_for_the_first_item),
        cmocka_unit_test(origin_decide_alone),
        cmocka_unit_test(origin_decide_spares_a_relay),
        cmocka_unit_test(origin_decide_joins_below_two_thirds),
        cmocka_unit_test(origin_decide_gives_others_their_time),
        cmocka_unit_test(origin_decide_adds_up_lines),
        cmocka_unit_test(origin_decide_probes_unknown_or_old_rate),
        cmocka_unit_test(origin_decide_trusts_report_if_line_was_not_seen),
        cmocka_unit_test(origin_meter_forgets_first_burst),
        cmocka_unit_test(origin_meter_counts_only_waiting),
        cmocka_unit_test(origin_member_peak_outlasts_a_stall),
        cmocka_unit_test(origin_leave_gaps_takes_all_others_out),
        cmocka_unit_test(origin_is_minor_below_a_third),
        FROZEN(origin_gives_all_when_alone),
        FROZEN(origin_gives_nothing_beside_full_peer),
        FROZEN(origin_gives_what_others_lack),
        FROZEN(origin_takes_over_from_the_dead),
        cmocka_unit_test(origin_does_not_wait_for_the_unreachable),
        cmocka_unit_test(origin_is_shown),
    };

    return cmocka_run_group_tests_name("engine/origin", tests, NULL, NULL);
}
