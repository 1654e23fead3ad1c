/* SPDX-License-Identifier: MIT */
#include "config.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <stdio.h>
#include <string.h>

#include "engine/peers/policy/book.h"

static int set_up(void **state)
{
    *state = book_new();
    return 0;
}

static int tear_down(void **state)
{
    book_free(*state);
    return 0;
}

static const char *number(const char *net, unsigned i)
{
    static char text[BOOK_ADDRESS];

    (void)snprintf(text, sizeof text, "%s.%u.%u:7000", net, i / 250,
                   i % 250 + 1);
    return text;
}

/* Tell of as many as there may be, by one who makes them up. */
static unsigned flood(struct book *b, unsigned count)
{
    unsigned taken = 0;

    for (unsigned i = 0; i < count; i++) {
        taken += book_introduce(b, number("10.1", i), 3) != NULL;
    }
    return taken;
}

/* Only one computer's address with a port can be dialled. */
static void book_refuses_what_is_no_address(void **state)
{
    static const char *const bad[] = {
        "0.0.0.0:1", "224.0.0.1:1", "[::]:1",      "[ff02::1]:1",
        "1.2.3.4:0", "1.2.3.4",     "host.test:1", "255.255.255.255:1"};

    for (size_t i = 0; i < sizeof bad / sizeof bad[0]; i++) {
        assert_null(book_add_address(*state, bad[i]));
        assert_null(book_introduce(*state, bad[i], 0));
    }
}

/* Any number of addresses that members name leaves all places of those
 * that the tracker names. */
static void book_flood_takes_no_place_of_others(void **state)
{
    struct book *b = *state;

    assert_int_equal(flood(b, 3000), BOOK_INTRODUCED);
    for (unsigned i = 0; i < BOOK_ENTRIES - BOOK_INTRODUCED; i++) {
        assert_non_null(book_add_address(b, number("10.2", i)));
    }
    assert_null(book_add_address(b, "10.3.0.1:1"));
    assert_int_equal(book_count(b), BOOK_ENTRIES);
}

/* When there are too many, one that does not answer makes room. */
static void book_introduce_replaces_worst(void **state)
{
    struct book *b = *state;
    struct book_entry *e;

    (void)flood(b, BOOK_INTRODUCED);
    assert_null(book_introduce(b, "10.9.0.1:1", 4));
    e = book_find(b, number("10.1", 77));
    book_ended(b, e, false, 0);
    assert_non_null(book_introduce(b, "10.9.0.1:1", 4));
    assert_null(book_find(b, number("10.1", 77)));
}

/* What the tracker names is no introduction any more, and is not made one. */
static void book_add_address_raises_introduced(void **state)
{
    struct book *b = *state;

    (void)flood(b, BOOK_INTRODUCED);
    assert_false(book_add_address(b, number("10.1", 5))->is_introduced);
    assert_false(book_introduce(b, number("10.1", 5), 1)->is_introduced);
    assert_non_null(book_introduce(b, "10.9.0.1:1", 4)); /* it made room */
    assert_null(book_introduce(b, "10.9.0.2:1", 4));
}

/* Else a newcomer may fill its connections with members who have nothing. */
static void book_next_takes_seeds_first(void **state)
{
    struct book *b = *state;
    struct book_entry *seed = book_add_address(b, "10.2.0.1:1");
    int64_t wait;

    (void)book_add_address(b, "10.2.0.2:1");
    seed->has_all = true;
    seed->next_ms = 900;
    assert_ptr_equal(book_next(b, 1000, &wait), seed);
    assert_ptr_not_equal(book_next(b, 800, &wait), seed);
    seed->failures = 1;
    assert_ptr_not_equal(book_next(b, 1000, &wait), seed);
}

/* Else members who download together would never call each other. */
static void book_next_prefers_few_seeds(void **state)
{
    struct book *b = *state;
    struct book_entry *other = book_add_address(b, "10.2.1.1:1"), *seed = NULL;
    char address[32];
    int64_t wait;

    for (int i = 1; i <= BOOK_SEEDS_FIRST + 1; i++) {
        if (seed != NULL) {
            assert_ptr_equal(book_next(b, 1000, &wait), seed);
            seed->state = i % 2 == 0 ? BOOK_DIALING : BOOK_CONNECTED;
        }
        snprintf(address, sizeof address, "10.2.0.%d:1", i);
        seed = book_add_address(b, address);
        seed->has_all = true;
        seed->next_ms = 900;
    }
    assert_ptr_equal(book_next(b, 1000, &wait), other);
}

/* Strangers are dialled after all others, and few at once. */
static void book_next_takes_strangers_last(void **state)
{
    struct book *b = *state;
    struct book_entry *e;
    int64_t wait;

    (void)flood(b, 100);
    book_add_address(b, "10.2.0.1:1")->next_ms = 900;
    e = book_next(b, 1000, &wait);
    assert_string_equal(e->addresses[0], "10.2.0.1:1");
    e->state = BOOK_CONNECTED;
    for (int i = 0; i < BOOK_INTRODUCED_AT_ONCE; i++) {
        e = book_next(b, 1000, &wait);
        assert_non_null(e);
        e->state = i % 2 == 0 ? BOOK_DIALING : BOOK_CONNECTED;
    }
    assert_null(book_next(b, 1000, &wait));
    assert_int_equal(wait, -1);
    e->is_proven = true; /* it answered as a member: no stranger now */
    assert_non_null(book_next(b, 1000, &wait));
}

/* Who never answers is forgotten; who was there once is tried for longer, and
 * who was named by the tracker for ever. */
static void book_forgets_strangers(void **state)
{
    struct book *b = *state;
    const char *const names[] = {"10.1.0.1:1", "10.1.0.2:1", "10.1.0.3:1"};

    (void)book_introduce(b, names[0], 0);
    book_introduce(b, names[1], 0)->is_proven = true;
    (void)book_add_address(b, names[2]);
    for (int k = 0; k < BOOK_INTRODUCED_TRIES; k++) {
        for (int i = 0; i < 3; i++) {
            assert_non_null(book_find(b, names[i]));
            book_ended(b, book_find(b, names[i]), false, 0);
        }
    }
    assert_null(book_find(b, names[0]));
    assert_non_null(book_find(b, names[1]));
    assert_non_null(book_find(b, names[2]));
}

/* Back-off doubles up to its maximum. */
static void book_waits_longer_each_time(void **state)
{
    struct book *b = *state;
    struct book_entry *e = book_add_address(b, "10.2.0.1:1");
    int64_t wait;

    book_ended(b, e, false, 1000);
    assert_null(book_next(b, 1000, &wait));
    assert_int_equal(wait, BOOK_RETRY_MS);
    book_ended(b, e, false, 1000);
    assert_null(book_next(b, 1000, &wait));
    assert_int_equal(wait, 2 * BOOK_RETRY_MS);
    for (int i = 0; i < 30; i++) {
        book_ended(b, e, false, 1000);
    }
    assert_null(book_next(b, 1000, &wait));
    assert_int_equal(wait, BOOK_RETRY_MAX_MS);
    book_hurry(b);
    assert_ptr_equal(book_next(b, 1000, &wait), e);
}

/* ---- Computers that a tracker names ------------------------------------ */

static struct book_entry *name(struct book *b, const char *id,
                               const char *first, const char *second)
{
    const char *const addresses[] = {first, second};
    struct endpoint p = {.has_all = true};

    assert_true(endpoint_key("u1", id, p.key));
    (void)snprintf(p.id, sizeof p.id, "%s", id);
    for (size_t i = 0; i < 2 && addresses[i] != NULL; i++) {
        (void)snprintf(p.addresses[i], sizeof p.addresses[i], "%s",
                       addresses[i]);
        p.count++;
    }
    return book_add(b, &p);
}

/* Two behind one router have one public address and are two; one computer with
 * two addresses is one. */
static void book_add_tells_computers_apart(void **state)
{
    struct book *b = *state;
    struct book_entry *a = name(b, "a", "192.168.1.2:7000", "192.0.2.1:7000");
    struct book_entry *c = name(b, "c", "192.168.1.3:7000", "192.0.2.1:7000");

    assert_ptr_not_equal(a, c);
    assert_int_equal(a->count, 2);
    assert_ptr_equal(name(b, "a", "192.168.1.2:7000", "192.0.2.1:7000"), a);
    assert_int_equal(book_count(b), 2);
    book_drop(b, c);
    assert_ptr_equal(book_find_key(b, "u1/a"), a);
    assert_null(book_find_key(b, "u1/c"));
}

/* What was known by an address alone is not called twice. */
static void book_add_takes_nameless(void **state)
{
    struct book *b = *state;
    struct book_entry *e = book_introduce(b, "192.0.2.1:7000", 3);

    assert_ptr_equal(name(b, "a", "192.0.2.9:7000", "192.0.2.1:7000"), e);
    assert_false(e->is_introduced);
    assert_int_equal(e->count, 2);
    assert_int_equal(book_count(b), 1);
}

/* An address that leads to somebody else makes room for the next one at once;
 * when none is right, the computer has its back-off. */
static void book_missed_tries_next_address(void **state)
{
    struct book *b = *state;
    struct book_entry *e = name(b, "a", "192.168.1.2:7000", "192.0.2.1:7000");
    int64_t wait;

    e->state = BOOK_DIALING;
    book_missed(b, e, "192.168.1.2:7000", 1000);
    assert_ptr_equal(book_next(b, 1000, &wait), e);
    assert_string_equal(e->addresses[0], "192.0.2.1:7000");
    /* Told the same again, the tracker does not bring the wrong one back. */
    (void)name(b, "a", "192.168.1.2:7000", "192.0.2.1:7000");
    assert_string_equal(e->addresses[0], "192.0.2.1:7000");
    e->state = BOOK_DIALING;
    book_missed(b, e, "192.0.2.1:7000", 1000);
    assert_null(book_next(b, 1000, &wait));
    assert_int_equal(wait, BOOK_MISSED_MS);
}

/* The public address of `a` led to `c`, its neighbour. */
static void book_know_finds_neighbour(void **state)
{
    struct book *b = *state;
    struct book_entry *a = name(b, "a", "192.0.2.1:7000", NULL);
    struct book_entry *c = name(b, "c", "192.0.2.1:7000", NULL);

    a->state = BOOK_DIALING;
    assert_ptr_equal(book_know(b, a, "u1/c", "192.0.2.1:7000", 0), c);
    assert_int_equal(a->state, BOOK_IDLE);
    assert_int_equal(a->failures, 1);
}

/* An address alone proves to be one of a computer that has a name: one entry.
 * One that nobody named gets the name it tells. */
static void book_know_joins_entries(void **state)
{
    struct book *b = *state;
    struct book_entry *a = name(b, "a", "192.168.1.2:7000", NULL);
    struct book_entry *e = book_add_address(b, "192.0.2.1:7000");

    assert_ptr_equal(book_know(b, e, "u1/a", "192.0.2.1:7000", 0), a);
    assert_int_equal(book_count(b), 1);
    assert_ptr_equal(book_find(b, "192.0.2.1:7000"), a);
    e = book_add_address(b, "192.0.2.2:7000");
    assert_ptr_equal(book_know(b, e, "u2/z", "192.0.2.2:7000", 0), e);
    assert_ptr_equal(book_know(b, NULL, "u2/z", "", 0), e);
    assert_ptr_equal(book_know(b, e, "u2/y", "192.0.2.2:7000", 0), e);
    assert_null(book_find_key(b, "u2/z")); /* it was started again */
}

/* Who told no address can still be met; one who refuses is soon tried again. */
static void book_next_without_address(void **state)
{
    struct book *b = *state;
    struct book_entry *e = name(b, "b", NULL, NULL);
    int64_t wait;

    assert_ptr_equal(book_next(b, 0, &wait), e);
    book_refused(b, e, 0);
    assert_null(book_next(b, 0, &wait));
    assert_int_equal(wait, BOOK_MISSED_MS);
}

static void book_add_without_key(void **state)
{
    const struct endpoint a = {.addresses = {"10.0.0.1:7000"}, .count = 1};
    const struct endpoint b = {.addresses = {"10.0.0.2:7000"}, .count = 1};
    struct book_entry *e = book_add(*state, &a);

    assert_ptr_not_equal(book_add(*state, &b), e);
    assert_ptr_equal(book_add(*state, &a), e);
    book_drop(*state, e);
    assert_null(book_find_key(*state, ""));
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(book_refuses_what_is_no_address),
        TEST(book_add_without_key),
        TEST(book_flood_takes_no_place_of_others),
        TEST(book_introduce_replaces_worst),
        TEST(book_add_address_raises_introduced),
        TEST(book_next_takes_strangers_last),
        TEST(book_forgets_strangers),
        TEST(book_waits_longer_each_time),
        TEST(book_add_tells_computers_apart),
        TEST(book_add_takes_nameless),
        TEST(book_missed_tries_next_address),
        TEST(book_know_finds_neighbour),
        TEST(book_know_joins_entries),
        TEST(book_next_without_address),
        TEST(book_next_takes_seeds_first),
        TEST(book_next_prefers_few_seeds),
    };

    return cmocka_run_group_tests_name("engine/book", tests, NULL, NULL);
}
