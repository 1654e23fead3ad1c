/* SPDX-License-Identifier: MIT */
#include "config.h"

#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>
#include <malloc.h>
#include <stdio.h>
#include <string.h>

#include "tracker/online/swarmdb.h"
#include "util/err.h"

static const uint8_t hash_a[SWARMDB_HASH] = {1};
static const uint8_t hash_b[SWARMDB_HASH] = {2};

struct seen {
    unsigned count;
    uint64_t sum; /* of the sessions */
};

static void see(void *arg, const struct swarmdb_peer *p)
{
    struct seen *s = arg;

    s->count++;
    s->sum += p->session;
}

struct told {
    unsigned notices;
    size_t joined;
    size_t left;
    size_t receivers;
};

static void tell(void *arg, const struct swarmdb_notice *n)
{
    struct told *t = arg;

    t->notices++;
    t->receivers += n->session_count;
    t->joined += n->joined_count;
    t->left += n->left_count;
}

static int set_up(void **state)
{
    *state = swarmdb_new();
    return 0;
}

static int tear_down(void **state)
{
    swarmdb_free(*state);
    return 0;
}

/* Every id is another user's, but for those from MALLORY on. */
enum { MALLORY = 1000000 };

static void put_session(struct swarmdb *db, uint64_t session, uint64_t id)
{
    char user[24];
    struct swarmdb_who who = {.user = "user", .user_id = user, .id = id};

    snprintf(user, sizeof(user), "%llu",
             (unsigned long long)(id < MALLORY ? id : MALLORY));
    place_init(&who.place, "127.0.0.1", 1);
    swarmdb_put_session(db, session, &who);
}

static int announce(struct swarmdb *db, uint64_t session, const uint8_t *hash,
                    uint32_t have, const char *bitmap)
{
    struct swarmdb_progress p = {10, have, (const uint8_t *)bitmap,
                                 bitmap == NULL ? 0 : strlen(bitmap)};

    put_session(db, session, session);
    return swarmdb_announce(db, session, hash, &p, NULL);
}

static void assert_counts(struct swarmdb *db, const uint8_t *hash,
                          uint32_t seeders, uint32_t leechers)
{
    uint32_t s;
    uint32_t l;

    swarmdb_counts(db, hash, &s, &l);
    assert_int_equal(s, seeders);
    assert_int_equal(l, leechers);
}

static void see_honest(void *arg, const struct swarmdb_peer *p)
{
    struct seen *s = arg;

    s->count++;
    s->sum += p->session < MALLORY;
}

/* One account with many sessions does not crowd others out of the answers. */
static void swarmdb_peers_of_one_user_are_few(void **state)
{
    struct swarmdb *db = *state;
    struct seen s = {0, 0};

    for (uint64_t i = 0; i < 64; i++) {
        assert_int_equal(announce(db, MALLORY + i, hash_a, 10, NULL), 0);
    }
    for (uint64_t i = 1; i <= 5; i++) {
        assert_int_equal(announce(db, i, hash_a, 10, NULL), 0);
    }
    swarmdb_peers(db, hash_a, 0, 20, see_honest, &s);
    assert_int_equal(s.sum, 5);
    assert_int_equal(s.count, 5 + SWARMDB_OF_USER);
    memset(&s, 0, sizeof(s));
    swarmdb_locate(db, hash_a, 3, 5, see_honest, &s);
    assert_int_equal(s.sum, 4);
    assert_int_equal(s.count, 4 + SWARMDB_OF_USER);
}

static void tell_honest(void *arg, const struct swarmdb_notice *n)
{
    struct seen *s = arg;

    for (size_t i = 0; i < n->joined_count; i++) {
        see_honest(s, &n->joined[i]);
    }
}

/* Nor out of the notices, whatever ids it takes. */
static void swarmdb_flush_keeps_room_for_others(void **state)
{
    struct swarmdb *db = *state;
    struct seen s = {0, 0};

    assert_int_equal(announce(db, 1, hash_a, 0, NULL), 0);
    swarmdb_flush(db, 0, tell_honest, &s);
    assert_int_equal(announce(db, 2, hash_a, 10, NULL), 0);
    for (uint64_t i = 0; i < 10 * SWARMDB_PUSH_CHANGES; i++) {
        assert_int_equal(announce(db, MALLORY + i % 64, hash_a, 10, NULL), 0);
        swarmdb_leave(db, MALLORY + i % 64, hash_a);
    }
    memset(&s, 0, sizeof(s));
    swarmdb_flush(db, SWARMDB_PUSH_EVERY_MS, tell_honest, &s);
    assert_int_equal(s.sum, 1);
}

/* More sessions do not let one user have more and more entries. */
static void swarmdb_entries_of_one_user_are_bounded(void **state)
{
    struct swarmdb *db = *state;
    uint8_t hash[SWARMDB_HASH] = {0};
    uint32_t n;

    for (n = 0; n < 2 * SWARMDB_USER_MAX; n++) {
        memcpy(hash, &n, sizeof(n));
        if (announce(db, MALLORY + n / (SWARMDB_SESSION_MAX / 2), hash, 0,
                     NULL) < 0) {
            break;
        }
    }
    assert_int_equal(n, SWARMDB_USER_MAX);
    assert_int_equal(announce(db, 1, hash, 0, NULL), 0);
    swarmdb_drop_session(db, MALLORY);
    assert_int_equal(announce(db, MALLORY + 1, hash, 0, NULL), 0);
}

/* Many accounts with many items share the memory that there is, and do not push
 * out who has few. */
static void swarmdb_memory_is_shared(void **state)
{
    enum { ROOM = 10000, GREEDY = 20, FEW = 5 };
    struct swarmdb *db = *state;
    uint8_t hash[SWARMDB_HASH] = {0};

    swarmdb_set_memory(db, ROOM * (SWARMDB_ENTRY + SWARMDB_SWARM));
    for (uint32_t n = 0; n < 2 * GREEDY * ROOM; n++) {
        memcpy(hash, &n, sizeof(n));
        (void)announce(db, 1 + n % GREEDY, hash, 0, NULL);
        if (n % ROOM < FEW) { /* others come all the time */
            uint32_t other = GREEDY + 1 + n / ROOM;

            hash[30] = 1;
            assert_int_equal(announce(db, other, hash, 0, NULL), 0);
            hash[30] = 0;
        }
    }
    assert_in_range(swarmdb_peer_count(db), ROOM - 1, ROOM);
    for (uint32_t n = 0; n < 2 * GREEDY * ROOM; n++) {
        memcpy(hash, &n, sizeof(n));
        hash[30] = 1;
        if (n % ROOM < FEW) {
            assert_true(swarmdb_has(db, GREEDY + 1 + n / ROOM, hash));
        }
    }
    /* Each of the greedy has its share. */
    for (uint32_t i = 1; i <= GREEDY; i++) {
        size_t before = swarmdb_peer_count(db);

        swarmdb_drop_session(db, i);
        assert_true(before - swarmdb_peer_count(db) > ROOM / GREEDY / 4);
    }
    assert_int_equal(swarmdb_peer_count(db), 2 * GREEDY * FEW);
}

/* All bitmaps together have a limit; beyond it members are there as before, but
 * not found by piece. */
static void swarmdb_bitmaps_have_a_limit(void **state)
{
    static uint8_t bitmap[256 * 1024] = {0x80};
    struct swarmdb_progress p = {sizeof(bitmap) * 8, 0, bitmap, sizeof(bitmap)};
    const uint64_t enough = SWARMDB_BITMAPS_ALL / sizeof(bitmap);
    struct swarmdb *db = *state;
    uint32_t seeders;
    uint32_t leechers;

    for (uint64_t i = 1; i <= enough + 1; i++) {
        struct seen s = {0, 0};

        put_session(db, i, i);
        assert_int_equal(swarmdb_announce(db, i, hash_a, &p, NULL), 0);
        if (i == 1 || i == enough + 1) {
            swarmdb_locate(db, hash_a, 0, 0, see, &s);
            assert_int_equal(s.count, i == 1 ? 1 : SWARMDB_WANT);
        }
    }
    swarmdb_counts(db, hash_a, &seeders, &leechers);
    assert_int_equal(leechers, enough + 1);
    for (uint64_t i = 1; i <= enough; i++) {
        swarmdb_drop_session(db, i);
    }
    {
        struct seen s = {0, 0};

        swarmdb_locate(db, hash_a, 0, 0, see, &s);
        assert_int_equal(s.count, 0);
        assert_int_equal(swarmdb_announce(db, enough + 1, hash_a, &p, NULL), 0);
        swarmdb_locate(db, hash_a, 0, 0, see, &s);
        assert_int_equal(s.count, 1);
    }
}

/* Counts follow joins, progress and departures. */
static void swarmdb_counts_follow(void **state)
{
    struct swarmdb *db = *state;

    assert_counts(db, hash_a, 0, 0);
    assert_int_equal(announce(db, 1, hash_a, 10, NULL), 0);
    assert_int_equal(announce(db, 2, hash_a, 3, NULL), 0);
    assert_int_equal(announce(db, 2, hash_b, 0, NULL), 0);
    assert_counts(db, hash_a, 1, 1);
    assert_int_equal(announce(db, 2, hash_a, 10, NULL), 0);
    assert_counts(db, hash_a, 2, 0);
    assert_int_equal(announce(db, 2, hash_a, 9, NULL), 0);
    assert_counts(db, hash_a, 1, 1);
    swarmdb_leave(db, 1, hash_a);
    swarmdb_leave(db, 1, hash_a); /* twice is fine */
    assert_counts(db, hash_a, 0, 1);
    assert_int_equal(swarmdb_peer_count(db), 2);
    swarmdb_drop_session(db, 2);
    assert_counts(db, hash_a, 0, 0);
    assert_int_equal(swarmdb_swarm_count(db), 0);
    assert_int_equal(swarmdb_peer_count(db), 0);
}

static void swarmdb_leave_user_with_all_sessions(void **state)
{
    struct swarmdb *db = *state;

    for (uint64_t session = MALLORY; session < MALLORY + 3; session++) {
        assert_int_equal(announce(db, session, hash_a, 10, NULL), 0);
        assert_int_equal(announce(db, session, hash_b, 10, NULL), 0);
    }
    assert_int_equal(announce(db, 1, hash_a, 3, NULL), 0);
    put_session(db, MALLORY + 3, MALLORY + 3);
    assert_false(swarmdb_leave_user(db, "nobody", hash_a));
    assert_true(swarmdb_leave_user(db, "1000000", hash_a));
    assert_counts(db, hash_a, 0, 1);
    assert_counts(db, hash_b, 3, 0);
    assert_false(swarmdb_leave_user(db, "1000000", hash_b));
    assert_int_equal(swarmdb_peer_count(db), 1);
}

/* A holder of a piece is found by its bitmap; "not told" finds nobody but
 * seeds. */
static void swarmdb_locate_by_bitmap(void **state)
{
    struct swarmdb *db = *state;
    struct seen s = {0, 0};

    assert_int_equal(announce(db, 1, hash_a, 10, NULL), 0);
    assert_int_equal(announce(db, 2, hash_a, 0, "\x80\x40"), 0); /* 0 and 9 */
    assert_int_equal(announce(db, 3, hash_a, 5, NULL), 0);
    swarmdb_locate(db, hash_a, 9, 0, see, &s);
    assert_int_equal(s.count, 2);
    assert_int_equal(s.sum, 3);
    memset(&s, 0, sizeof(s));
    swarmdb_locate(db, hash_a, 1, 0, see, &s);
    assert_int_equal(s.sum, 1);
    memset(&s, 0, sizeof(s));
    swarmdb_locate(db, hash_a, 1, 1, see, &s);
    assert_int_equal(s.count, 0);
}

/* Bitmaps of a wrong length or with spare bits, and too many pieces, are
 * refused; the count comes from the bits. */
static void swarmdb_announce_refuses_wrong_bitmaps(void **state)
{
    struct swarmdb *db = *state;

    assert_int_equal(announce(db, 1, hash_a, 0, "\x80"), P2P_EINVAL);
    assert_int_equal(announce(db, 1, hash_a, 0, "\x80\x80\x80"), P2P_EINVAL);
    assert_int_equal(announce(db, 1, hash_a, 0, "\x80\x20"), P2P_EINVAL);
    assert_int_equal(announce(db, 1, hash_a, 11, NULL), P2P_ERANGE);
    assert_int_equal(swarmdb_swarm_count(db), 0);
    assert_int_equal(announce(db, 1, hash_a, 1, "\xff\xc0"), 0);
    assert_counts(db, hash_a, 1, 0); /* all ten bits: a seed */
}

/* Random choice shows no peer twice, leaves out the asker, respects the
 * number, and reaches everybody in the end. */
static void swarmdb_peers_random(void **state)
{
    struct swarmdb *db = *state;
    unsigned reached[21] = {0};
    uint64_t n;
    int turn;

    for (n = 1; n <= 20; n++) {
        assert_int_equal(announce(db, n, hash_a, 0, NULL), 0);
    }
    for (turn = 0; turn < 500; turn++) {
        struct seen s = {0, 0};

        swarmdb_peers(db, hash_a, 5, 1, see, &s);
        assert_int_equal(s.count, 1);
        assert_int_not_equal(s.sum, 5);
        reached[s.sum]++;
    }
    for (n = 1; n <= 20; n++) {
        assert_true(n == 5 || reached[n] > 3);
    }
    for (turn = 0; turn < 50; turn++) {
        struct seen s = {0, 0};

        swarmdb_peers(db, hash_a, 5, 1000, see, &s);
        assert_int_equal(s.count, 19);
        assert_int_equal(s.sum, 210 - 5);
    }
    assert_counts(db, hash_a, 0, 20); /* the shuffle broke nothing */
    for (n = 1; n <= 20; n++) {
        swarmdb_drop_session(db, n);
    }
    assert_int_equal(swarmdb_peer_count(db), 0);
}

enum { MANY = 5000 };

static void mark(void *arg, const struct swarmdb_peer *p)
{
    bool *reached = arg;

    assert_in_range(p->session, 1, MANY);
    reached[p->session - 1] = true;
}

/* A swarm has no limit, an answer has; everybody gets into some. */
static void swarmdb_peers_of_thousands(void **state)
{
    struct swarmdb *db = *state;
    struct seen s = {0, 0};
    bool reached[MANY] = {false};
    unsigned count = 0;

    for (uint64_t n = 1; n <= MANY; n++) {
        assert_int_equal(announce(db, n, hash_a, n % 2 == 0 ? 10 : 0, NULL), 0);
    }
    assert_counts(db, hash_a, MANY / 2, MANY / 2);
    swarmdb_peers(db, hash_a, 1, MANY, see, &s);
    assert_int_equal(s.count, SWARMDB_WANT_MAX);
    for (unsigned turn = 0; turn < 1000; turn++) {
        swarmdb_peers(db, hash_a, 1, SWARMDB_WANT_MAX, mark, reached);
    }
    for (unsigned n = 0; n < MANY; n++) {
        count += reached[n];
    }
    assert_int_equal(count, MANY - 1); /* all but who asks */
    for (uint64_t n = 1; n <= MANY; n++) {
        swarmdb_drop_session(db, n);
    }
    assert_int_equal(swarmdb_peer_count(db), 0);
}

#if defined __GLIBC__ && __GLIBC_MINOR__ >= 33
#define HAS_MALLINFO2 1

static size_t allocated(void)
{
    struct mallinfo2 now = mallinfo2();

    return now.uordblks + now.hblkhd;
}

/* 100 members with 1,000 items each: their addresses stand only once. */
static void swarmdb_peer_takes_little(void **state)
{
    size_t before = allocated(), each;
    struct told t = {0, 0, 0, 0};

    for (unsigned i = 0; i < 1000; i++) {
        uint8_t hash[SWARMDB_HASH] = {(uint8_t)i, (uint8_t)(i >> 8)};

        for (uint64_t n = 1; n <= 100; n++) {
            assert_int_equal(announce(*state, n, hash, 10, NULL), 0);
        }
        (void)swarmdb_flush(*state, 1000 * (int64_t)i, tell, &t);
    }
    each = (allocated() - before) / 100000;
    print_message("%zu bytes for a peer\n", each);
    assert_in_range(each, 0, 100);
}
#endif

/* The first change is told at once, those of the next second together. */
static void swarmdb_flush_coalesces(void **state)
{
    struct swarmdb *db = *state;
    struct told t = {0, 0, 0, 0};
    uint64_t n;

    assert_int_equal(announce(db, 1, hash_a, 0, NULL), 0);
    assert_int_equal(swarmdb_flush(db, 900, tell, &t), -1);
    assert_int_equal(t.notices, 0); /* there is nobody else */
    assert_int_equal(announce(db, 2, hash_a, 0, NULL), 0);
    assert_int_equal(swarmdb_flush(db, 1000, tell, &t), -1);
    assert_int_equal(t.notices, 1);
    assert_int_equal(t.receivers, 2);
    for (n = 3; n <= 11; n++) {
        assert_int_equal(announce(db, n, hash_a, 0, NULL), 0);
        assert_int_equal(swarmdb_flush(db, 1500, tell, &t), 500);
    }
    swarmdb_drop_session(db, 11);
    assert_int_equal(t.notices, 1);
    memset(&t, 0, sizeof(t));
    assert_int_equal(swarmdb_flush(db, 2000, tell, &t), -1);
    assert_int_equal(t.notices, 1);
    assert_int_equal(t.joined, 8); /* 11 came and went: it went */
    assert_int_equal(t.left, 1);
    assert_int_equal(t.receivers, 10);
    /* A new report of the same peer is no change. */
    assert_int_equal(announce(db, 2, hash_a, 5, NULL), 0);
    assert_int_equal(swarmdb_flush(db, 9000, tell, &t), -1);
    assert_int_equal(t.notices, 1);
}

/* Who went and came back before anybody was told is there; and a computer has
 * not left while its new session is in the swarm. */
static void swarmdb_flush_tells_last_of_each(void **state)
{
    struct swarmdb *db = *state;
    struct swarmdb_progress p = {10, 10, NULL, 0};
    struct told t = {0, 0, 0, 0};

    assert_int_equal(announce(db, 1, hash_a, 0, NULL), 0);
    assert_int_equal(announce(db, 2, hash_a, 10, NULL), 0);
    swarmdb_flush(db, 1000, tell, &t);
    memset(&t, 0, sizeof(t));
    swarmdb_leave(db, 2, hash_a);
    assert_int_equal(announce(db, 2, hash_a, 10, NULL), 0);
    swarmdb_flush(db, 3000, tell, &t);
    assert_int_equal(t.joined, 1);
    assert_int_equal(t.left, 0);

    memset(&t, 0, sizeof(t));
    put_session(db, 3, 2); /* 2 anew */
    assert_int_equal(swarmdb_announce(db, 3, hash_a, &p, NULL), 0);
    swarmdb_flush(db, 5000, tell, &t);
    assert_int_equal(t.joined, 1);
    swarmdb_drop_session(db, 2);
    swarmdb_flush(db, 7000, tell, &t);
    assert_int_equal(t.left, 0);
    swarmdb_drop_session(db, 3);
    swarmdb_flush(db, 9000, tell, &t);
    assert_int_equal(t.left, 1);
}

/* Who has all of it now is told once; lists count seeds. */
static void swarmdb_flush_tells_new_seeds(void **state)
{
    struct swarmdb *db = *state;
    struct told t = {0, 0, 0, 0};

    assert_int_equal(announce(db, 1, hash_a, 0, NULL), 0);
    assert_int_equal(announce(db, 2, hash_a, 3, NULL), 0);
    swarmdb_flush(db, 1000, tell, &t);
    memset(&t, 0, sizeof(t));
    assert_int_equal(announce(db, 2, hash_a, 10, NULL), 0);
    swarmdb_flush(db, 3000, tell, &t);
    assert_int_equal(t.joined, 1);
    assert_int_equal(t.receivers, 1);
    assert_int_equal(announce(db, 2, hash_a, 10, NULL), 0);
    swarmdb_flush(db, 5000, tell, &t);
    assert_int_equal(t.joined, 1);
}

/* Seeds hear nothing of each other, nor of who loads; who loads hears of each
 * seed that comes or goes, and finds those who were there before. */
static void swarmdb_flush_spares_seeds(void **state)
{
    struct swarmdb *db = *state;
    struct told t = {0, 0, 0, 0};
    struct seen s = {0, 0};

    for (uint64_t n = 1; n <= 20; n++) {
        assert_int_equal(announce(db, n, hash_a, 10, NULL), 0);
    }
    swarmdb_drop_session(db, 20);
    assert_int_equal(swarmdb_flush(db, 1000, tell, &t), -1);
    assert_int_equal(t.notices, 0);

    assert_int_equal(announce(db, 30, hash_a, 0, NULL), 0);
    swarmdb_peers(db, hash_a, 30, SWARMDB_WANT, see, &s);
    assert_int_equal(s.count, 19);
    assert_int_equal(swarmdb_flush(db, 1000, tell, &t), -1);
    assert_int_equal(t.notices, 0);

    assert_int_equal(announce(db, 20, hash_a, 10, NULL), 0);
    swarmdb_drop_session(db, 1);
    assert_int_equal(swarmdb_flush(db, 1000, tell, &t), -1);
    assert_int_equal(t.joined, 1);
    assert_int_equal(t.left, 1);
    assert_int_equal(t.receivers, 1);
}

/* In a storm a notice stays small in both directions, and so does what one call
 * gives out; the next calls go on. */
static void swarmdb_flush_bounds_a_storm(void **state)
{
    struct swarmdb *db = *state;
    struct told t = {0, 0, 0, 0};
    unsigned turns = 1;
    uint64_t n;

    for (n = 1; n <= 5000; n++) {
        assert_int_equal(announce(db, n, hash_a, 0, NULL), 0);
    }
    swarmdb_flush(db, 1000, tell, &t);
    assert_int_equal(t.notices, 1);
    assert_int_equal(t.joined, SWARMDB_PUSH_CHANGES);
    assert_int_equal(t.receivers, SWARMDB_PUSH_PEERS / SWARMDB_PUSH_CHANGES);

    memset(&t, 0, sizeof(t));
    for (n = 0; n < 100; n++) {
        uint8_t hash[SWARMDB_HASH] = {9, (uint8_t)n};

        for (uint64_t k = 1; k <= 100; k++) {
            assert_int_equal(announce(db, k, hash, 0, NULL), 0);
        }
    }
    while (swarmdb_flush(db, 1001, tell, &t) == 1) {
        turns++;
    }
    assert_int_equal(t.notices, 100);
    assert_in_range(turns, 100 * SWARMDB_PUSH_PEERS / SWARMDB_PUSH_TURN - 2,
                    100 * SWARMDB_PUSH_PEERS / SWARMDB_PUSH_TURN + 2);
}

/* An unpublished item takes its swarm with it and nobody is told. */
static void swarmdb_drop_swarm_is_silent(void **state)
{
    struct swarmdb *db = *state;
    struct told t = {0, 0, 0, 0};

    assert_int_equal(announce(db, 1, hash_a, 0, NULL), 0);
    assert_int_equal(announce(db, 2, hash_a, 10, NULL), 0);
    assert_int_equal(announce(db, 2, hash_b, 10, NULL), 0);
    swarmdb_drop_swarm(db, hash_a);
    swarmdb_drop_swarm(db, hash_a);
    assert_false(swarmdb_has(db, 1, hash_a));
    assert_true(swarmdb_has(db, 2, hash_b));
    assert_int_equal(swarmdb_flush(db, 1, tell, &t), -1);
    assert_int_equal(t.notices, 0);
    assert_int_equal(swarmdb_peer_count(db), 1);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

static void count_each(void *arg, const struct swarmdb_peer *p)
{
    ((unsigned *)arg)[p->session]++;
}

static void swarmdb_peers_near_and_callable(void **state)
{
    struct swarmdb_progress all = {10, 10, NULL, 0};
    unsigned named[901] = {0};

    for (unsigned i = 1; i <= 900; i++) {
        char user[24];
        struct swarmdb_who who = {.user = "user", .user_id = user, .id = i};

        snprintf(user, sizeof(user), "%u", i);
        place_init(&who.place, i <= 5 ? "11.0.0.1" : "12.0.0.1", 1);
        if (i <= 5 || i > 10) {
            who.place.callable = CALLABLE_CLOSED;
        }
        swarmdb_put_session(*state, i, &who);
        swarmdb_announce(*state, i, hash_a, &all, NULL);
    }
    for (int i = 0; i < 20; i++) {
        swarmdb_peers(*state, hash_a, 1, 50, count_each, named);
    }
    for (int i = 2; i <= 10; i++) {
        assert_int_equal(named[i], 20);
    }
}

static void swarmdb_peers_name_the_only_seed(void **state)
{
    unsigned named[201] = {0};

    for (uint64_t i = 1; i <= 200; i++) {
        assert_int_equal(announce(*state, i, hash_a, i == 7 ? 10 : 0, NULL), 0);
    }
    for (int i = 0; i < 20; i++) {
        swarmdb_peers(*state, hash_a, 1, 50, count_each, named);
    }
    assert_int_equal(named[7], 20);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(swarmdb_counts_follow),
        TEST(swarmdb_leave_user_with_all_sessions),
        TEST(swarmdb_locate_by_bitmap),
        TEST(swarmdb_announce_refuses_wrong_bitmaps),
        TEST(swarmdb_peers_random),
        TEST(swarmdb_peers_near_and_callable),
        TEST(swarmdb_peers_name_the_only_seed),
        TEST(swarmdb_peers_of_thousands),
#ifdef HAS_MALLINFO2
        TEST(swarmdb_peer_takes_little),
#endif
        TEST(swarmdb_peers_of_one_user_are_few),
        TEST(swarmdb_memory_is_shared),
        TEST(swarmdb_bitmaps_have_a_limit),
        TEST(swarmdb_entries_of_one_user_are_bounded),
        TEST(swarmdb_flush_coalesces),
        TEST(swarmdb_flush_tells_last_of_each),
        TEST(swarmdb_flush_tells_new_seeds),
        TEST(swarmdb_flush_spares_seeds),
        TEST(swarmdb_flush_bounds_a_storm),
        TEST(swarmdb_flush_keeps_room_for_others),
        TEST(swarmdb_drop_swarm_is_silent),
    };
    return cmocka_run_group_tests_name("tracker/swarmdb", tests, NULL, NULL);
}
