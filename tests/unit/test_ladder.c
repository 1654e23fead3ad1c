/* SPDX-License-Identifier: MIT */
#include "config.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <stdlib.h>

#include "engine/peers/policy/ladder.h"

static const struct ladder_hints usual = {.has_help = true};

static void expect_at(struct ladder *l, enum rung r, int64_t ms)
{
    assert_int_equal(ladder_due_ms(l), ms);
    assert_int_equal(ladder_next(l, ms - 1), RUNG_NONE);
    assert_int_equal(ladder_next(l, ms), r);
}

static void ladder_gives_head_starts(void **state)
{
    struct ladder l = {0};

    (void)state;
    ladder_want(&l, &usual, 0);
    expect_at(&l, RUNG_DIAL, 0);
    ladder_want(&l, &usual, 5); /* another item changes nothing */
    expect_at(&l, RUNG_MEET, LADDER_DIAL_MS);
    assert_int_equal(ladder_due_ms(&l), LADDER_DIAL_MS + LADDER_MEET_MS);
    ladder_answered(&l, 900);
    expect_at(&l, RUNG_RELAY, 900 + LADDER_TLS_MS);
    ladder_up(&l, RUNG_MEET, 5000);
    assert_false(ladder_runs(&l, RUNG_RELAY));
    assert_true(ladder_runs(&l, RUNG_DIAL));
}

static void ladder_leaves_relay_later(void **state)
{
    const struct ladder_hints hard = {
        .has_help = true, .is_closed = true, .is_hard = true};
    struct ladder l = {0};

    (void)state;
    ladder_want(&l, &hard, 0);
    expect_at(&l, RUNG_DIAL, 0);
    expect_at(&l, RUNG_MEET, 0);
    expect_at(&l, RUNG_RELAY, 0);
    ladder_up(&l, RUNG_RELAY, 0);
    for (int64_t now = 0, wait = LADDER_AGAIN_MS; now < 10000000;) {
        ladder_failed(&l, RUNG_DIAL, false, now);
        ladder_failed(&l, RUNG_MEET, false, now);
        now += wait;
        expect_at(&l, RUNG_DIAL, now);
        expect_at(&l, RUNG_MEET, now);
        assert_int_equal(ladder_next(&l, now), RUNG_NONE);
        wait = 2 * wait < LADDER_AGAIN_MAX_MS ? 2 * wait : LADDER_AGAIN_MAX_MS;
    }
}

static void ladder_tries_udp_before_relay(void **state)
{
    const struct ladder_hints closed = {
        .has_help = true, .is_closed = true, .has_udp = true};
    struct ladder l = {0};

    (void)state;
    ladder_want(&l, &closed, 0);
    expect_at(&l, RUNG_DIAL, 0);
    expect_at(&l, RUNG_MEET, 0);
    ladder_failed(&l, RUNG_MEET, false, 5);
    expect_at(&l, RUNG_UDP, 5);
    expect_at(&l, RUNG_RELAY, 5 + LADDER_MEET_MS);
    ladder_up(&l, RUNG_RELAY, 2000);
    ladder_failed(&l, RUNG_DIAL, false, 3000);
    ladder_failed(&l, RUNG_UDP, false, 3000);

    expect_at(&l, RUNG_DIAL, 3000 + LADDER_AGAIN_MS);
    expect_at(&l, RUNG_MEET, 3000 + LADDER_AGAIN_MS);
    expect_at(&l, RUNG_UDP, 3000 + LADDER_AGAIN_MS + LADDER_MEET_MS);
    ladder_up(&l, RUNG_UDP, 40000);
    assert_true(ladder_runs(&l, RUNG_MEET));
}

/* All rungs fail at once; how many there were. */
static unsigned climb_in_vain(struct ladder *l, int64_t now)
{
    unsigned count = 0;
    enum rung r;

    ladder_want(l, &usual, now);
    while ((r = ladder_next(l, now)) != RUNG_NONE) {
        ladder_failed(l, r, false, now);
        count++;
    }
    return count;
}

static void ladder_spares_tracker(void **state)
{
    struct ladder l = {0};

    (void)state;
    assert_int_equal(climb_in_vain(&l, 0), 3);
    assert_int_equal(climb_in_vain(&l, LADDER_REST_MS - 1), 1);
    assert_int_equal(climb_in_vain(&l, LADDER_REST_MS), 3);
    assert_int_equal(climb_in_vain(&l, 2 * LADDER_REST_MS), 1);
    ladder_renew(&l);
    assert_int_equal(climb_in_vain(&l, 2 * LADDER_REST_MS), 3);
}

struct life {
    struct ladder l;
    struct ladder_hints hints;
    unsigned seed;
    int64_t now, ends[RUNGS];
    bool works[RUNGS];
};

static bool one_in(struct life *f, int n)
{
    return rand_r(&f->seed) % n == 0;
}

static void shake(struct life *f)
{
    for (enum rung r = RUNG_RELAY; r < RUNGS; r++) {
        f->works[r] = one_in(f, 2);
    }
    f->hints = (struct ladder_hints){true, one_in(f, 2), one_in(f, 2),
                                     one_in(f, 2), one_in(f, 2)};
    if (one_in(f, 2)) {
        ladder_lost(&f->l);
    } else if (one_in(f, 2)) {
        ladder_renew(&f->l);
    } else if (one_in(f, 2)) {
        ladder_stop(&f->l);
    } else {
        ladder_answered(&f->l, f->now);
    }
}

/* On to the next thing that happens. */
static void step(struct life *f)
{
    enum rung before = f->l.best, ends = RUNG_NONE, r;
    int64_t at;

    if (before == RUNG_NONE) {
        f->now += ladder_is_climbing(&f->l) ? 0 : rand_r(&f->seed) % 60000;
        ladder_want(&f->l, &f->hints, f->now);
    }
    while ((r = ladder_next(&f->l, f->now)) != RUNG_NONE) {
        assert_true(r > before);
        f->ends[r] = f->now + rand_r(&f->seed) % 3000;
    }
    at = ladder_due_ms(&f->l);
    for (r = RUNG_RELAY; r < RUNGS; r++) {
        if (ladder_runs(&f->l, r) && f->ends[r] <= at) {
            at = f->ends[r];
            ends = r;
        }
    }
    assert_true(at != INT64_MAX || before >= RUNG_UDP); /* never stuck */
    f->now = at != INT64_MAX ? at : f->now;
    if (ends != RUNG_NONE && f->works[ends]) {
        ladder_up(&f->l, ends, f->now);
    } else if (ends != RUNG_NONE) {
        ladder_failed(&f->l, ends, one_in(f, 2), f->now);
    }
    assert_true(f->l.best >= before); /* never worse */
}

/* Whatever happened before: once the network holds still, a way is found if
 * there is one, and the relay is left if it can be. */
static void ladder_lives_at_random(void **state)
{
    (void)state;
    for (unsigned seed = 0; seed < 50000; seed++) {
        struct life f = {.seed = seed, .hints = usual};

        for (int i = 0; i < 100; i++) {
            if (i < 50 && one_in(&f, 6)) {
                shake(&f);
            }
            step(&f);
        }
        assert_true(!f.works[RUNG_RELAY] || f.l.best >= RUNG_RELAY);
        assert_true(!(f.works[RUNG_MEET] || f.works[RUNG_DIAL]) ||
                    f.l.best >= RUNG_UDP);
        assert_true(!(f.works[RUNG_UDP] && f.l.hints.has_udp) ||
                    f.l.best >= RUNG_UDP);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(ladder_gives_head_starts),
        cmocka_unit_test(ladder_leaves_relay_later),
        cmocka_unit_test(ladder_tries_udp_before_relay),
        cmocka_unit_test(ladder_spares_tracker),
        cmocka_unit_test(ladder_lives_at_random),
    };

    return cmocka_run_group_tests_name("engine/ladder", tests, NULL, NULL);
}
