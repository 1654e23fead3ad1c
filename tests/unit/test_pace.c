/* SPDX-License-Identifier: MIT */
/* The rule for how much to ask of whom, on lines that exist only in here: one
 * giver, one or more takers, a millisecond at a time. */
#include "config.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <string.h>

#include "engine/peers/policy/pace.h"

enum {
    TAKERS = 20,
    TRAVEL = 4096,
    SECOND = 1000,
    TCP_START = 14480, /* bytes under way at first */
    TCP_GROWTH = 2,    /* more for each that arrived: BBR; others have 1 */
};

/* What left one end and arrives at the other later: bytes for each millisecond.
 * What arrives behind something lost waits for it. */
struct way {
    uint64_t due[TRAVEL];
    int64_t held_until;
};

struct taker {
    struct pace pace;
    struct way there, back;
    uint64_t waits; /* bytes asked for, at the giver */
    uint64_t half;  /* bytes of a block that is not all here */
    uint64_t came, most_under_way;
    bool was_late;
    /* What TCP may have under way, and has; it learns a round trip later. */
    uint64_t window, flying;
    struct way acks;
};

struct line {
    struct taker takers[TAKERS];
    unsigned count;
    double rate; /* bytes per second that leave the giver */
    uint32_t rtt_ms;
    double loss;        /* of a packet */
    bool begins_slowly; /* as TCP does */
    double credit;
    int64_t now;
    uint64_t random;
};

static double roll(struct line *l)
{
    l->random = l->random * UINT64_C(6364136223846793005) + 1442695040888963407;
    return (double)(l->random >> 33) / (double)(1u << 31);
}

static void way_send(struct line *l, struct way *w, uint64_t bytes)
{
    int64_t at = l->now + l->rtt_ms / 2 + 1;

    if (bytes == 0) {
        return;
    }
    /* A lost packet comes a round trip later, and holds up what follows. */
    for (uint64_t i = 0; i < bytes / 1448 + 1 && l->loss > 0; i++) {
        if (roll(l) < l->loss) {
            int64_t again = at + l->rtt_ms + 10;

            w->held_until = again > w->held_until ? again : w->held_until;
        }
    }
    at = at > w->held_until ? at : w->held_until;
    assert_true(at - l->now < TRAVEL);
    w->due[at % TRAVEL] += bytes;
}

static uint64_t way_arrived(const struct line *l, struct way *w)
{
    uint64_t bytes = w->due[l->now % TRAVEL];

    w->due[l->now % TRAVEL] = 0;
    return bytes;
}

/* TCP sends little at first, and more for all that arrived, as long as it has
 * enough to send. */
static void learn(struct line *l, struct taker *t)
{
    uint64_t arrived = way_arrived(l, &t->acks);

    if (2 * t->flying >= t->window) {
        t->window += TCP_GROWTH * arrived;
    }
    t->flying -= arrived;
}

static uint64_t allow(struct line *l, struct taker *t, uint64_t bytes)
{
    uint64_t room = t->window > t->flying ? t->window - t->flying : 0;

    if (!l->begins_slowly) {
        return bytes;
    }
    bytes = bytes < room ? bytes : room;
    t->flying += bytes;
    t->acks.due[(l->now + l->rtt_ms + 2) % TRAVEL] += bytes;
    return bytes;
}

/* Everybody who waits for something gets the same share. */
static void give(struct line *l)
{
    unsigned waiting = 0, first = (unsigned)(l->now % l->count);

    l->credit += l->rate / SECOND;
    for (unsigned i = 0; i < l->count; i++) {
        learn(l, &l->takers[i]);
        waiting += l->takers[i].waits > 0;
    }
    for (unsigned i = 0; i < l->count && waiting > 0; i++) {
        struct taker *t = &l->takers[(first + i) % l->count];
        uint64_t share = (uint64_t)l->credit / waiting;

        if (t->waits > 0) {
            share = allow(l, t, share < t->waits ? share : t->waits);
            t->waits -= share;
            way_send(l, &t->back, share);
            l->credit -= (double)share;
            waiting--;
        }
    }
    if (waiting == 0 && l->credit > l->rate / SECOND) {
        l->credit = l->rate / SECOND; /* a line does not save up */
    }
}

static void take(struct line *l, struct taker *t)
{
    uint64_t want = pace_want(&t->pace), under_way;

    t->half += way_arrived(l, &t->back);
    while (t->half >= PACE_BLOCK) {
        t->half -= PACE_BLOCK;
        t->came += PACE_BLOCK;
        pace_came(&t->pace, PACE_BLOCK, l->rtt_ms, l->now);
    }
    under_way = pace_under_way(&t->pace);
    if (under_way + PACE_BLOCK <= want) {
        uint64_t more = (want - under_way) / PACE_BLOCK * PACE_BLOCK;

        pace_ask(&t->pace, more, l->now);
        way_send(l, &t->there, more);
    }
    t->waits += way_arrived(l, &t->there);
    under_way = pace_under_way(&t->pace);
    t->most_under_way =
        under_way > t->most_under_way ? under_way : t->most_under_way;
    t->was_late |= pace_is_late(&t->pace, 0, l->now);
}

static void run(struct line *l, int64_t seconds)
{
    int64_t end = l->now + seconds * SECOND;

    for (; l->now < end; l->now++) {
        give(l);
        for (unsigned i = 0; i < l->count; i++) {
            take(l, &l->takers[i]);
        }
    }
}

static struct line *line_new(double rate, uint32_t rtt_ms, double loss,
                             unsigned count)
{
    static struct line l;

    memset(&l, 0, sizeof l);
    l.count = count;
    l.rate = rate;
    l.rtt_ms = rtt_ms;
    l.loss = loss;
    l.random = 1;
    for (unsigned i = 0; i < count; i++) {
        pace_init(&l.takers[i].pace);
        l.takers[i].window = TCP_START;
    }
    return &l;
}

/* Forget what came up to now. */
static void begin_count(struct line *l)
{
    for (unsigned i = 0; i < l->count; i++) {
        l->takers[i].came = 0;
        l->takers[i].most_under_way = 0;
    }
}

static uint64_t came(const struct line *l)
{
    uint64_t sum = 0;

    for (unsigned i = 0; i < l->count; i++) {
        sum += l->takers[i].came;
    }
    return sum;
}

/* What the line could bring in a time: no more than PACE_MOST in a round. */
static double possible(const struct line *l, double seconds)
{
    double most = l->count * (double)PACE_MOST * SECOND / (l->rtt_ms + 2.0);

    return seconds * (l->rate < most ? l->rate : most);
}

static const double rates[] = {10e3, 100e3, 1e6, 12.5e6, 125e6, 1e9};
static const uint32_t rtts[] = {0, 1, 20, 100, 300};
#define COUNT(a) (sizeof(a) / sizeof((a)[0]))

/* From a bad mobile line to a fast network: the line is never idle, and no more
 * waits at the giver than a moment of it. */
static void pace_fits_the_line(void **state)
{
    (void)state;
    for (size_t i = 0; i < COUNT(rates) * COUNT(rtts); i++) {
        struct line *l =
            line_new(rates[i / COUNT(rtts)], rtts[i % COUNT(rtts)], 0, 1);
        double wait;

        run(l, 20);
        begin_count(l);
        run(l, 20);
        wait = l->rate * (l->rtt_ms + PACE_AHEAD_MS) / SECOND;
        if ((double)came(l) < 0.95 * possible(l, 20) - PACE_BLOCK ||
            (double)l->takers[0].most_under_way > 1.2 * wait + PACE_LEAST ||
            l->takers[0].was_late) {
            fail_msg("%.0f B/s, %u ms: %.2f of what is possible, %.1f s asked",
                     l->rate, l->rtt_ms, (double)came(l) / possible(l, 20),
                     (double)l->takers[0].most_under_way / l->rate);
        }
    }
}

/* The first second brings nearly what the line can, but for the time it takes
 * to find that out. */
static void pace_starts_fast(void **state)
{
    (void)state;
    for (size_t i = 0; i < COUNT(rates); i++) {
        struct line *l = line_new(rates[i], 1, 0, 1);

        run(l, 1);
        assert_true((double)came(l) >= 0.9 * possible(l, 1) - PACE_BLOCK);
    }
}

/* On a long way TCP needs a while to find out what the line can. We must not be
 * what it waits for: it is as soon as if all was asked for at once. */
static void pace_keeps_up_with_tcp(void **state)
{
    static const uint32_t ways[] = {20, 100, 200, 300};

    (void)state;
    for (size_t i = 0; i < COUNT(ways) * COUNT(rates); i++) {
        double rate = rates[i / COUNT(ways)];
        uint32_t rtt_ms = ways[i % COUNT(ways)];
        uint64_t bytes[2];

        for (int k = 0; k < 2; k++) {
            struct line *l = line_new(rate, rtt_ms, 0, 1);

            l->begins_slowly = true;
            l->takers[0].waits = k == 1 ? UINT32_MAX : 0;
            run(l, 3);
            bytes[k] = came(l);
        }
        if (rate < 100e6 && (double)bytes[0] < 0.88 * (double)bytes[1]) {
            fail_msg("%.0f B/s, %u ms: %.2f of what TCP can", rate, rtt_ms,
                     (double)bytes[0] / (double)bytes[1]);
        }
    }
}

/* A lost packet is no reason to ask for less. */
static void pace_ignores_losses(void **state)
{
    struct line *l = line_new(12.5e6, 200, 0.0005, 1);

    (void)state;
    run(l, 5);
    begin_count(l);
    run(l, 20);
    assert_true((double)came(l) > 0.9 * possible(l, 20));
    assert_false(l->takers[0].was_late);
}

/* Many takers at one home's line: all of it is used, all get the same, and
 * nobody waits long for what it asked for. */
static void pace_shares_a_slow_line(void **state)
{
    struct line *l = line_new(625e3, 40, 0, TAKERS);

    (void)state;
    run(l, 10);
    begin_count(l);
    run(l, 30);
    assert_true((double)came(l) > 0.98 * possible(l, 30));
    for (unsigned i = 0; i < TAKERS; i++) {
        const struct taker *t = &l->takers[i];

        assert_true(t->came > came(l) / TAKERS * 8 / 10);
        assert_true(t->most_under_way <= PACE_START);
        assert_false(t->was_late);
    }
}

/* A peer that becomes slow is asked for less, one that becomes fast for more.
 */
static void pace_follows_changes(void **state)
{
    struct line *l = line_new(10e6, 40, 0, 1);

    (void)state;
    run(l, 5);
    assert_true(pace_want(&l->takers[0].pace) > 9000000);
    l->rate = 1e6;
    run(l, 20);
    assert_true(pace_want(&l->takers[0].pace) < 1500000);
    l->rate = 10e6;
    run(l, 5);
    assert_true(pace_want(&l->takers[0].pace) > 9000000);
}

/* Who stops is late soon, by its own measure; who is not asked never is. */
static void pace_tells_who_is_late(void **state)
{
    struct line *l = line_new(1e6, 40, 0, 1);
    struct pace idle;

    (void)state;
    run(l, 5);
    l->rate = 0;
    run(l, 2);
    assert_false(l->takers[0].was_late);
    run(l, 2);
    assert_true(l->takers[0].was_late);
    assert_true(pace_due_ms(&l->takers[0].pace, 0, l->now) > 3000);
    pace_init(&idle);
    assert_false(pace_is_late(&idle, 0, 1000000));
}

/* What a peer tells of itself counts when others came or left since it was
 * measured; it cannot promise everything. */
static void pace_heeds_what_peers_tell(void **state)
{
    struct line *l = line_new(100e3, 40, 0, 1);
    struct pace *p = &l->takers[0].pace;
    double measured, told;

    (void)state;
    run(l, 10);
    measured = pace_due_ms(p, PACE_BLOCK, l->now);
    pace_told(p, 5000000, 100000);
    assert_true(pace_due_ms(p, PACE_BLOCK, l->now) > 50000);
    pace_told(p, 0, 1000000);
    told = pace_due_ms(p, PACE_BLOCK, l->now);
    assert_true(told < measured / 2);
    pace_told(p, 0, UINT64_C(1) << 50);
    assert_true(pace_due_ms(p, PACE_BLOCK, l->now) >= measured / PACE_TRUST);
}

static void pace_goes_before_by_load(void **state)
{
    static const struct {
        struct pace other, p;
        bool goes_before;
    } rows[] = {
        {{.others_ms = 0}, {.others_ms = 1000}, true},
        {{.others_ms = 0}, {.others_ms = 100}, false},
        {{.others_ms = 800}, {.others_ms = 1000}, false},
        {{.others_ms = 800, .told_rate = 2},
         {.is_spreading = true, .told_rate = 1},
         true},
        {{.told_rate = 1}, {.is_spreading = true, .told_rate = 2}, false},
        {{.is_spreading = true}, {.others_ms = 1000}, false},
        /* An idle peer that is slower than the busy one gets only its share. */
        {{.asked = PACE_START, .last = 1e5, .is_taker = true},
         {.others_ms = 1000, .last = 1e6},
         false},
        {{.asked = PACE_START, .last = 2e6},
         {.others_ms = 1000, .last = 1e6},
         false},
        {{.asked = PACE_START, .last = 2e6, .is_taker = true},
         {.others_ms = 1000, .last = 1e6},
         true},
        {{.asked = PACE_START},
         {.others_ms = 1000, .told_rate = 1000000},
         false},
        /* A weak uplink is spared only while its owner downloads. */
        {{.told_rate = 900}, {.told_rate = 100, .is_taker = true}, true},
        {{.told_rate = 900}, {.told_rate = 100}, false},
    };

    (void)state;
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        assert_int_equal(pace_goes_before(&rows[i].other, &rows[i].p, 500),
                         rows[i].goes_before);
        assert_false(pace_goes_before(&rows[i].p, &rows[i].p, 500));
    }
}

static void pace_outruns_by_round_trip(void **state)
{
    static const struct {
        double idle_rate, asked_rate;
        uint32_t rtt_ms, silent_ms;
        bool outruns;
    } rows[] = {
        {2e6, 0, 0, 100, false},   {2e6, 0, 0, 300, true},
        {2e6, 0, 200, 300, false}, {2e6, 0, 200, 700, true},
        {2e6, 4e3, 0, 0, true},    {4e3, 4e3, 0, 4000, false},
    };

    (void)state;
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        struct pace idle = {.last = rows[i].idle_rate,
                            .rtt_ms = rows[i].rtt_ms};
        struct pace asked = {.asked = PACE_START, .last = rows[i].asked_rate};

        assert_int_equal(pace_outruns(&idle, &asked, rows[i].silent_ms),
                         rows[i].outruns);
    }
}

static void pace_outruns_by_what_is_told(void **state)
{
    static const struct {
        uint64_t queue, rate;
        uint32_t silent_ms;
        bool outruns;
    } rows[] = {
        {0, 0, 500, false},
        {0, 1000000, 500, true},
        {0, 1000000, 250, false},
        {1000000, 1000000, 500, false},
    };
    const struct pace asked = {.asked = PACE_BLOCK};

    (void)state;
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        struct pace idle = {0};

        pace_told(&idle, rows[i].queue, rows[i].rate);
        assert_int_equal(pace_outruns(&idle, &asked, rows[i].silent_ms),
                         rows[i].outruns);
    }
}

static void pace_share_shrinks_at_the_end(void **state)
{
    struct pace p = {.last = 1e6};

    (void)state;
    assert_int_equal(pace_share(&p, 1e9, 2e6), PACE_MOST);
    assert_in_range(pace_share(&p, 6e5, 2e6), 100000, 150000);
    assert_int_equal(pace_share(&p, 0, 2e6), 2 * PACE_BLOCK);
    assert_int_equal(pace_share(&p, 6e5, 1e6), PACE_MOST); /* it is alone */
}

static void pace_beside_other_items_keeps_no_reserve(void **state)
{
    static const struct {
        int64_t requested;
        double computer_rate, item_rate;
        uint32_t most;
    } rows[] = {
        {0, 0, 0, PACE_MOST},
        {PACE_START, 0, 0, PACE_BLOCK},
        {PACE_START, 1e5, 1e4, PACE_BLOCK},
        {PACE_START, 1e6, 0, PACE_MOST},
        {1000000, 1e6, 2e5, 200000},
    };

    (void)state;
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        struct pace p = {.asked = PACE_START, .last = rows[i].item_rate};

        assert_int_equal(pace_beside(&p, rows[i].requested + PACE_START,
                                     rows[i].computer_rate),
                         rows[i].most);
    }
}

static void pace_rate_ignores_a_burst(void **state)
{
    struct pace p;

    (void)state;
    pace_init(&p);
    pace_ask(&p, PACE_BLOCK, 8000);
    pace_ask(&p, PACE_BLOCK, 8001);
    pace_came(&p, PACE_BLOCK, 0, 16000);
    pace_came(&p, PACE_BLOCK, 0, 16001);
    assert_in_range(pace_rate(&p), 1000, 5000);
}

static void pace_jam_outlasts_its_gaps(void **state)
{
    static const struct {
        int64_t seen_s, until_s;
    } rows[] = {{10, 10}, {11, 12}, {14, 18}, {19, 28},
                {30, 50}, {49, 69}, {80, 80}};
    struct pace_jam j = {0};

    (void)state;
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        pace_note_jam(&j, rows[i].seen_s * SECOND);
        assert_int_equal(j.until_ms, rows[i].until_s * SECOND);
    }
}

static void pace_held_does_not_grow(void **state)
{
    struct pace p;

    (void)state;
    pace_init(&p);
    for (int64_t now = 0; now < 60000; now += 100) {
        pace_ask(&p, PACE_BLOCK, now);
        pace_came(&p, PACE_BLOCK, 10, now + 10);
        pace_held(&p);
    }
    assert_int_equal(pace_want(&p), PACE_UNTRIED);
}

static void pace_time_left_is_steady_in_bursts(void **state)
{
    uint32_t past[120];

    (void)state;
    for (int i = 0; i < 120; i++) {
        past[i] = i % 10 == 0 ? 910 : 10;
    }
    for (int i = 100; i < 120; i++) {
        assert_int_equal(pace_time_left(360000, past[i], past, i), 3600);
    }
    assert_int_equal(pace_time_left(2000, 1000, past, 120), 2);
    assert_int_equal(pace_time_left(2000, 0, past, 120), -1);
    for (int i = 100; i < 120; i++) {
        past[i] = 0;
    }
    assert_int_equal(pace_time_left(360000, 1000, past, 120), 360);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(pace_beside_other_items_keeps_no_reserve),
        cmocka_unit_test(pace_rate_ignores_a_burst),
        cmocka_unit_test(pace_jam_outlasts_its_gaps),
        cmocka_unit_test(pace_held_does_not_grow),
        cmocka_unit_test(pace_goes_before_by_load),
        cmocka_unit_test(pace_outruns_by_round_trip),
        cmocka_unit_test(pace_outruns_by_what_is_told),
        cmocka_unit_test(pace_share_shrinks_at_the_end),
        cmocka_unit_test(pace_fits_the_line),
        cmocka_unit_test(pace_starts_fast),
        cmocka_unit_test(pace_keeps_up_with_tcp),
        cmocka_unit_test(pace_ignores_losses),
        cmocka_unit_test(pace_shares_a_slow_line),
        cmocka_unit_test(pace_follows_changes),
        cmocka_unit_test(pace_tells_who_is_late),
        cmocka_unit_test(pace_heeds_what_peers_tell),
        cmocka_unit_test(pace_time_left_is_steady_in_bursts),
    };

    return cmocka_run_group_tests_name("engine/pace", tests, NULL, NULL);
}
