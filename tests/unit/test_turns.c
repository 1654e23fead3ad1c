/* SPDX-License-Identifier: MIT */
/* Who is served, and what becomes of a swarm by it: members on equal lines that
 * exist only in here, a tenth of a second at a time. */
#include "config.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <string.h>

#include "engine/peers/policy/turns.h"

enum {
    MEMBERS = 200,
    PIECES = 64,
    PIECE = 65536,
    FRIENDS = 20, /* whom each one calls */
    STEP_MS = 100,
    NO_PIECE = PIECES,
};

/* What a giver does for a taker. */
struct link {
    bool is_connected, is_served;
    bool has_asked; /* in the last step */
    int64_t since_ms;
    unsigned piece; /* on its way, or NO_PIECE */
    double left;    /* bytes of it */
};

struct member {
    unsigned count; /* pieces it has */
    bool has[PIECES], loads[PIECES];
    unsigned holders[PIECES]; /* among those it knows */
};

struct lab {
    struct member members[MEMBERS]; /* the first one has everything */
    struct link links[MEMBERS][MEMBERS];
    bool left_first[PIECES]; /* was given by the first one */
    unsigned count, complete;
    double rate; /* bytes per second up, of each */
    uint32_t places;
    int64_t now_ms;
    uint64_t random;
};

static unsigned roll(struct lab *l, unsigned sides)
{
    l->random = l->random * UINT64_C(6364136223846793005) + 1442695040888963407;
    return (unsigned)((l->random >> 33) % sides);
}

static void gets(struct lab *l, unsigned taker, unsigned piece)
{
    struct member *m = &l->members[taker];

    m->has[piece] = true;
    m->loads[piece] = false;
    m->count++;
    l->complete += m->count == PIECES;
    for (unsigned i = 0; i < l->count; i++) {
        l->members[i].holders[piece] += l->links[taker][i].is_connected;
    }
}

static struct lab *lab_new(unsigned count, double rate, uint32_t places)
{
    static struct lab l;

    memset(&l, 0, sizeof l);
    l.count = count;
    l.rate = rate;
    l.places = places;
    l.random = 1;
    for (unsigned i = 0; i < count; i++) {
        for (unsigned k = 0; k < count; k++) {
            l.links[i][k].piece = NO_PIECE;
        }
        for (unsigned k = 0; k < FRIENDS; k++) {
            unsigned other = roll(&l, count);

            l.links[i][other].is_connected = other != i;
            l.links[other][i].is_connected = other != i;
        }
    }
    for (unsigned piece = 0; piece < PIECES; piece++) {
        gets(&l, 0, piece);
    }
    return &l;
}

static bool wants(const struct member *taker, const struct member *giver)
{
    for (unsigned i = 0; i < PIECES && giver->count > 0; i++) {
        if (giver->has[i] && !taker->has[i]) {
            return true;
        }
    }
    return false;
}

static void take_turns(struct lab *l, unsigned giver)
{
    struct link *links = l->links[giver];
    struct turns_taker takers[MEMBERS];
    size_t k;

    for (unsigned i = 0; i < l->count; i++) {
        takers[i] = (struct turns_taker){
            .wants = links[i].is_connected &&
                     wants(&l->members[i], &l->members[giver]),
            .is_served = links[i].is_served,
            .is_between = links[i].piece == NO_PIECE,
            .is_idle = !links[i].has_asked,
            .has_choice = turns_has_choice(l->members[i].count,
                                           l->members[giver].count, PIECES),
            .has_nothing = l->members[i].count == 0,
            .since_ms = links[i].since_ms};
    }
    k = turns_next(takers, l->count, l->places, l->now_ms);
    while (k != TURNS_NOBODY) {
        takers[k].is_served = links[k].is_served = !links[k].is_served;
        takers[k].since_ms = links[k].since_ms = l->now_ms;
        k = turns_next(takers, l->count, l->places, l->now_ms);
    }
}

/* The rarest piece; the first holder gives each once before any twice. */
static unsigned choose(struct lab *l, unsigned giver,
                       const struct member *taker)
{
    bool is_first = giver == 0 && memchr(l->left_first, 0, PIECES) != NULL;
    unsigned best = NO_PIECE, start = roll(l, PIECES);

    for (unsigned k = 0; k < PIECES; k++) {
        unsigned i = (start + k) % PIECES;

        if (l->members[giver].has[i] && !taker->has[i] && !taker->loads[i] &&
            !(is_first && l->left_first[i]) &&
            (best == NO_PIECE || taker->holders[i] < taker->holders[best])) {
            best = i;
        }
    }
    return best;
}

static void give(struct lab *l, unsigned giver)
{
    struct link *links = l->links[giver];
    unsigned busy = 0;
    double share;

    for (unsigned i = 0; i < l->count; i++) {
        struct link *k = &links[i];

        if (k->is_served && k->piece == NO_PIECE) {
            k->piece = choose(l, giver, &l->members[i]);
            k->left = PIECE;
            if (k->piece != NO_PIECE) {
                l->members[i].loads[k->piece] = true;
                l->left_first[k->piece] |= giver == 0;
            }
        }
        k->has_asked = k->piece != NO_PIECE;
        busy += k->has_asked;
    }
    share = l->rate * STEP_MS / 1000.0 / (busy > 0 ? busy : 1);
    for (unsigned i = 0; i < l->count; i++) {
        if (links[i].piece != NO_PIECE) {
            links[i].left -= share;
            if (links[i].left <= 0) {
                gets(l, i, links[i].piece);
                links[i].piece = NO_PIECE;
            }
        }
    }
}

/* Until all have it; as a multiple of what the lines allow. */
static double run(struct lab *l)
{
    double ideal_ms = PIECES * (double)PIECE * 1000 / l->rate;

    while (l->complete < l->count && (double)l->now_ms < 10 * ideal_ms) {
        for (unsigned i = 0; i < l->count; i++) {
            if (l->members[i].count > 0) {
                take_turns(l, i);
                give(l, i);
            }
        }
        l->now_ms += STEP_MS;
    }
    return (double)l->now_ms / ideal_ms;
}

/* On lines of 250 kbit/s to 1 Mbit/s it takes little longer than they allow. */
static void turns_spread_an_item(void **state)
{
    static const double rates[] = {31250, 62500, 125000};
    static const unsigned counts[] = {20, 60, MEMBERS};

    (void)state;
    for (size_t i = 0; i < sizeof rates / sizeof rates[0]; i++) {
        for (size_t k = 0; k < sizeof counts / sizeof counts[0]; k++) {
            double took =
                run(lab_new(counts[k], rates[i], turns_places(rates[i])));

            if (took > 1.5) {
                fail_msg("%u members, %.0f B/s: %.2f x ideal", counts[k],
                         rates[i], took);
            }
        }
    }
}

/* All served at once: nobody has a whole piece to pass on for a long time. */
static void turns_are_needed(void **state)
{
    double took = run(lab_new(60, 62500, TURNS_MOST));

    (void)state;
    if (took < 2) {
        fail_msg("%.2f x ideal", took);
    }
}

static void turns_fit_the_line(void **state)
{
    (void)state;
    assert_int_equal(turns_places(0), TURNS_LEAST);
    assert_int_equal(turns_places(62500), 3);
    assert_int_equal(turns_places(625000), 19);
    assert_int_equal(turns_places(1e9), TURNS_MOST);
}

enum { SERVED, HUNGRY, LATER, DONE, COUNT };

/* One is served, two wait, one wants nothing. */
static void fill(struct turns_taker *t)
{
    t[SERVED] = (struct turns_taker){.wants = true, .is_served = true};
    t[HUNGRY] =
        (struct turns_taker){.wants = true, .has_nothing = true, .since_ms = 9};
    t[LATER] = (struct turns_taker){.wants = true, .since_ms = 5};
    t[DONE] = (struct turns_taker){.since_ms = 1};
}

/* Who has nothing yet comes first, then who waits longest. */
static void turns_have_an_order(void **state)
{
    struct turns_taker t[COUNT];

    (void)state;
    fill(t);
    assert_int_equal(turns_next(t, COUNT, 3, 10), HUNGRY);
    t[HUNGRY].is_served = true;
    assert_int_equal(turns_next(t, COUNT, 3, 10), LATER);
    t[LATER].is_served = true;
    assert_int_equal(turns_next(t, COUNT, 3, 10), TURNS_NOBODY);
}

/* A turn ends behind a whole piece, sooner for one who asks for nothing, and at
 * once for one who wants nothing. */
static void turns_end(void **state)
{
    struct turns_taker t[COUNT];

    (void)state;
    fill(t);
    assert_int_equal(turns_next(t, COUNT, 1, 10 * TURNS_MS), TURNS_NOBODY);
    t[SERVED].is_between = true;
    assert_int_equal(turns_next(t, COUNT, 1, TURNS_MS - 1), TURNS_NOBODY);
    assert_int_equal(turns_next(t, COUNT, 1, TURNS_MS), SERVED);
    t[SERVED].is_idle = true;
    assert_int_equal(turns_next(t, COUNT, 1, TURNS_IDLE_MS), SERVED);
    t[SERVED].wants = false;
    assert_int_equal(turns_next(t, COUNT, 1, 0), SERVED);
}

/* What cannot be taken back has to leave before the next one is served. */
static void turns_wait_for_what_leaves(void **state)
{
    struct turns_taker t[COUNT];

    (void)state;
    fill(t);
    t[SERVED].is_served = false;
    t[SERVED].is_leaving = true;
    assert_int_equal(turns_next(t, COUNT, 1, 10), TURNS_NOBODY);
    t[SERVED].is_leaving = false;
    assert_int_equal(turns_next(t, COUNT, 1, 10), HUNGRY);
}

/* Takers who hardly take leave their places to others, up to a limit. */
static void turns_pass_by_laggards(void **state)
{
    enum { ALL = TURNS_LEAST + TURNS_LAGGARDS };
    struct turns_taker t[ALL + 1];

    (void)state;
    for (size_t i = 0; i <= ALL; i++) {
        t[i] = (struct turns_taker){.wants = true};
    }
    for (size_t i = 0; i < ALL; i++) {
        assert_int_equal(turns_next(t, ALL + 1, TURNS_LEAST, 10), i);
        t[i].is_served = i > 0;
        t[i].is_leaving = i == 0;
        t[i].lags = true;
    }
    assert_int_equal(turns_next(t, ALL + 1, TURNS_LEAST, 10), TURNS_NOBODY);
}

enum { CROWD = 64 };

static void settle(struct turns_taker *t, size_t count, int64_t now_ms)
{
    size_t k;

    while ((k = turns_next(t, count, TURNS_LEAST, now_ms)) != TURNS_NOBODY) {
        t[k].is_served = !t[k].is_served;
        t[k].since_ms = now_ms;
    }
}

/* The swarm looks once a second, and none of them asks for anything. */
static void gather_crowd(struct turns_taker *t, int64_t until_ms)
{
    for (size_t i = 0; i < CROWD; i++) {
        t[i] = (struct turns_taker){.wants = true,
                                    .is_between = true,
                                    .is_idle = true,
                                    .has_choice = true,
                                    .has_nothing = true};
    }
    for (int64_t ms = 0; ms <= until_ms; ms += 1000) {
        settle(t, CROWD, ms);
    }
}

/* Behind takers who limit themselves a newcomer is served at once, and stays
 * so. */
static void turns_pass_by_resting_takers(void **state)
{
    struct turns_taker t[CROWD + 1];

    (void)state;
    gather_crowd(t, 4000);
    t[CROWD] = t[0];
    t[CROWD].is_served = false;
    t[CROWD].since_ms = 4001;
    settle(t, CROWD + 1, 4001);
    assert_true(t[CROWD].is_served);
    t[CROWD].is_idle = t[CROWD].has_nothing = false;
    assert_int_equal(turns_next(t, CROWD + 1, TURNS_LEAST, 60000),
                     TURNS_NOBODY);
}

/* When they all ask again, they take turns again. */
static void turns_resume_after_a_rest(void **state)
{
    struct turns_taker t[CROWD];
    unsigned served = 0;

    (void)state;
    gather_crowd(t, 4000);
    for (size_t i = 0; i < CROWD; i++) {
        assert_true(t[i].is_served);
        t[i].is_idle = false;
    }
    settle(t, CROWD, 60000);
    for (size_t i = 0; i < CROWD; i++) {
        served += t[i].is_served;
    }
    assert_int_equal(served, TURNS_LEAST);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(turns_spread_an_item),
        cmocka_unit_test(turns_are_needed),
        cmocka_unit_test(turns_fit_the_line),
        cmocka_unit_test(turns_have_an_order),
        cmocka_unit_test(turns_end),
        cmocka_unit_test(turns_pass_by_laggards),
        cmocka_unit_test(turns_pass_by_resting_takers),
        cmocka_unit_test(turns_resume_after_a_rest),
        cmocka_unit_test(turns_wait_for_what_leaves),
    };

    return cmocka_run_group_tests_name("engine/turns", tests, NULL, NULL);
}
