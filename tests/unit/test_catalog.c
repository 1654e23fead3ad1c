/* SPDX-License-Identifier: MIT */
#include "config.h"

#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "engine/store/serials.h"
#include "engine/tracker/catalog.h"
#include "engine/tracker/profile.h"
#include "lib/itemlab.h"
#include "util/err.h"
#include "util/mem.h"

static int find(struct listing l, const char *words)
{
    struct err e = {0};

    (void)catalog_choose(club_catalog(l), words, &e);
    return e.code;
}

static void catalog_choose_only_what_counts(void **state)
{
    struct listing l = club_listing(the_club.bob, "song", 10), changed = l;

    (void)state;
    assert_int_equal(find(l, "song"), 0);
    assert_int_equal(find(l, "bob/song"), 0);
    assert_int_equal(find(l, "bo/song"), P2P_ENOENT);
    assert_int_equal(find(l, "/song"), P2P_ENOENT);
    changed.size++;
    assert_int_equal(find(changed, "song"), P2P_EVERIFY);
    club_remove_bob();
    assert_int_equal(find(l, "song"), P2P_EVERIFY);
}

static void catalog_choose_older_by_hash(void **state)
{
    struct listing old = club_listing(the_club.bob, "song", 10);
    char *words = mem_printf("%.8s/song", old.hash);

    (void)state;
    assert_int_equal(find(club_listing(the_club.bob, "song", 11), "song"), 0);
    assert_int_equal(find(old, "song"), P2P_EVERIFY);
    assert_int_equal(find(old, "bob/song"), P2P_EVERIFY);
    assert_int_equal(find(old, words), 0);
    assert_int_equal(find(club_listing(the_club.anna, "song", 9), "song"), 0);
    free(words);
}

/* bob signs a file as anna's, with a high serial. */
static void catalog_note_not_for_others(void **state)
{
    struct listing l = club_listing(the_club.anna, "song", 999);

    (void)state;
    listing_sign(&l, the_club.bob->key);
    assert_string_equal(catalog_get(club_catalog(l), l.hash)->publisher, "bob");
    assert_int_equal(find(club_listing(the_club.anna, "song", 9), "song"), 0);
}

static void put(struct catalog *k, struct listing l)
{
    json_t *row = club_row(l);

    (void)catalog_put(k, row);
    json_decref(row);
}

static void catalog_put_from_hostile_tracker(void **state)
{
    struct serials *seen = serials_open(profile_db(lab.core.profile), "other");
    struct catalog *k = catalog_new(the_club.history->roster, seen);
    struct listing l = club_listing(the_club.bob, "song", 10), other = l;

    (void)state;
    assert_null(catalog_put(k, json_null()));
    other.name[0] = 'l';
    put(k, l);
    catalog_want(k, NULL);
    put(k, other); /* while a worker checks the first */
    catalog_checked(k, &l, true);
    assert_null(catalog_get(k, l.hash)->publisher);
    assert_null(catalog_named(k, "song"));
    for (int i = 0; i < CATALOG_FILES_MAX; i++) {
        snprintf(l.hash, sizeof l.hash, "%064d", i);
        put(k, l);
    }
    assert_null(catalog_get(k, l.hash));
    assert_true(catalog_totals(k)->is_cut);
    catalog_free(k);
    serials_free(seen);
}

static bool takes_offer(struct catalog *k, struct listing l)
{
    catalog_clear_offers(k);
    catalog_put_offer(k, &(struct catalog_offer){.listing = l});
    return catalog_get(k, l.hash) != NULL;
}

static void catalog_put_offer_not_what_is_gone(void **state)
{
    struct serials *seen = serials_open(profile_db(lab.core.profile), "other");
    struct catalog *k = catalog_new(the_club.history->roster, seen);
    struct listing l = club_listing(the_club.bob, "song", 10);
    json_t *empty = json_object();

    (void)state;
    assert_true(takes_offer(k, l));
    catalog_take(k, empty); /* the tracker does not have it yet */
    assert_null(catalog_get(k, l.hash));
    assert_true(takes_offer(k, l));
    put(k, l);
    catalog_checked(k, &l, true);
    catalog_drop(k, l.hash);
    assert_false(takes_offer(k, l));
    assert_false(takes_offer(k, club_listing(the_club.bob, "song", 9)));
    assert_true(takes_offer(k, club_listing(the_club.bob, "song", 11)));
    assert_true(takes_offer(k, club_listing(the_club.anna, "song", 8)));
    put(k, l); /* it was only lost */
    assert_false(catalog_is_gone(k, &l));
    json_decref(empty);
    catalog_free(k);
    serials_free(seen);
}

int main(void)
{
#define TEST(name) \
    cmocka_unit_test_setup_teardown(name, itemlab_set_up, itemlab_tear_down)
    const struct CMUnitTest tests[] = {
        TEST(catalog_choose_only_what_counts),
        TEST(catalog_choose_older_by_hash),
        TEST(catalog_note_not_for_others),
        TEST(catalog_put_offer_not_what_is_gone),
        TEST(catalog_put_from_hostile_tracker),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
