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

static const struct origin_server busy = {.is_free = false};

/* Others that are being connected are waited for, but not for long. */
static void origin_decide_waits_for_others(void **state)
{
    struct origin_others o = {.are_connecting = true};

    (void)state;
    assert_int_equal(origin_decide(&o, &busy), ORIGIN_NOTHING);
    o.waited_ms = ORIGIN_WAIT_MS - 1;
    assert_int_equal(origin_decide(&o, &busy), ORIGIN_NOTHING);
    o.waited_ms = ORIGIN_WAIT_MS;
    assert_int_equal(origin_decide(&o, &busy), ORIGIN_ALL);
    o.able = 1;
    assert_int_equal(origin_decide(&o, &busy), ORIGIN_GAPS);
}

/* Nobody else can be asked: the origin gives everything, at once. */
static void origin_decide_waits_only_for_the_first_item(void **state)
{
    const struct origin_others o = {.are_connecting = true};
    struct origin_server server = {.is_free = true};

    (void)state;
    assert_int_equal(origin_decide(&o, &server), ORIGIN_NOTHING);
    server.was_needed = true;
    assert_int_equal(origin_decide(&o, &server), ORIGIN_ALL);
    server.is_free = false;
    assert_int_equal(origin_decide(&o, &server), ORIGIN_NOTHING);
}

static void origin_decide_alone(void **state)
{
    struct origin_others o = {0};

    (void)state;
    assert_int_equal(origin_decide(&o, &busy), ORIGIN_ALL);
}

/* Others go first as long as they are fast enough. */
static void origin_decide_by_rate(void **state)
{
    struct origin_others o = {.able = 2, .rate = 0};

    (void)state;
    o.able_ms = ORIGIN_JUDGE_MS - 1; /* too early to say */
    assert_int_equal(origin_decide(&o, &busy), ORIGIN_GAPS);
    o.able_ms = ORIGIN_JUDGE_MS;
    assert_int_equal(origin_decide(&o, &busy), ORIGIN_ALL);
    o.rate = ORIGIN_ENOUGH - 1;
    assert_int_equal(origin_decide(&o, &busy), ORIGIN_ALL);
    o.rate = ORIGIN_ENOUGH;
    assert_int_equal(origin_decide(&o, &busy), ORIGIN_GAPS);
}

static void origin_decide_uses_idle_server(void **state)
{
    static const struct {
        int able_ms, peak_mb, server_mb;
        bool is_free, were_slow, is_our_limit;
        enum origin_use use;
    } rows[] = {
        {999, 1, 12, true, false, false, ORIGIN_GAPS}, /* members first */
        {1000, 1, 12, true, false, false, ORIGIN_ALL},
        {1000, 1, 0, true, false, false, ORIGIN_ALL},
        {0, 1, 12, true, true, false, ORIGIN_ALL}, /* the next photo */
        {9000, 1, 12, false, true, false, ORIGIN_GAPS},
        {9000, 1, 12, true, true, true, ORIGIN_GAPS},
        {9000, 100, 110, true, true, false, ORIGIN_GAPS}, /* both in a LAN */
        {9000, 30, 110, true, false, false, ORIGIN_ALL},
    };

    (void)state;
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        struct origin_others o = {.able = 1,
                                  .able_ms = rows[i].able_ms,
                                  .rate = rows[i].peak_mb * 1e6,
                                  .peak = rows[i].peak_mb * 1e6,
                                  .were_slow = rows[i].were_slow,
                                  .is_our_limit = rows[i].is_our_limit};
        struct origin_server server = {.rate = rows[i].server_mb * 1e6,
                                       .is_free = rows[i].is_free};

        assert_int_equal(origin_decide(&o, &server), rows[i].use);
    }
}

static void origin_member_peak_outlasts_a_stall(void **state)
{
    struct origin_member m = {0};

    (void)state;
    origin_member_gave(&m, 10 * MIB, 100);
    origin_member_gave(&m, KIB, 5000);
    assert_true(m.peak > ORIGIN_FAST);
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
        cmocka_unit_test(origin_decide_by_rate),
        cmocka_unit_test(origin_decide_uses_idle_server),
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
