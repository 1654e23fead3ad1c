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

#include "engine/group/catalog/catalog.h"
#include "engine/local/profile/profile.h"
#include "engine/local/store/serials.h"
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

static void rule_1_no_serial_for_who_has_left(void **state)
{
    struct listing own = club_listing(the_club.bob, "song", 10);
    struct listing forged = club_listing(the_club.bob, "song", 999);
    struct catalog *k;

    (void)state;
    assert_int_equal(find(own, "song"), 0);
    club_remove_bob();
    listing_sign(&forged, the_club.anna->key);
    k = club_catalog(forged);
    assert_string_equal(catalog_get(k, forged.hash)->publisher, "anna");
    catalog_note(k, &forged, true);
    assert_int_equal(serials_newest(catalog_seen(k), &own), 10);
    catalog_note(k, &own, true);
    assert_true(serials_is_withdrawn(catalog_seen(k), &own));
}

static void put(struct catalog *k, struct listing l)
{
    json_t *row = club_row(l);

    (void)catalog_put(k, row);
    json_decref(row);
}

/* One member can share every spelling of a name. No lookup may walk them all:
 * this would take minutes. */
static void catalog_named_among_many_spellings(void **state)
{
    enum { LETTERS = 17 };
    struct serials *seen = serials_open(profile_db(lab.core.profile), "other");
    struct catalog *k = catalog_new(the_club.history->roster, seen);
    struct catalog_row row = {.file.listing =
                                  club_listing(the_club.bob, "a", 1)};
    struct listing *l = &row.file.listing;
    const struct catalog_file *f;
    size_t cursor = 0;

    (void)state;
    l->name[LETTERS] = '\0';
    for (int n = 0; n < 1 << LETTERS; n++) {
        for (int i = 0; i < LETTERS; i++) {
            l->name[i] = n >> i & 1 ? 'A' : 'a';
        }
        snprintf(l->hash, sizeof l->hash, "%064d", n);
        assert_true(catalog_restore(k, &row));
    }
    while ((f = catalog_next(k, &cursor)) != NULL) {
        assert_ptr_equal(catalog_named(k, f->name), f);
        assert_null(catalog_next_named(f));
    }
    catalog_free(k);
    serials_free(seen);
}

static const struct catalog_file *put_version(struct catalog *k, int serial,
                                              int files)
{
    struct listing l = club_listing(the_club.bob, "photos", (uint64_t)serial);
    const struct catalog_file *f;
    json_t *row;

    snprintf(l.hash, sizeof l.hash, "%064d", serial - 1);
    catalog_drop(k, l.hash);
    snprintf(l.hash, sizeof l.hash, "%064d", serial);
    row = club_row(l);
    json_object_set_new(row, "files", json_integer(files));
    f = catalog_put(k, row);
    json_decref(row);
    return f;
}

static void catalog_put_adds_up_versions_not_noted(void **state)
{
    struct serials *seen = serials_open(profile_db(lab.core.profile), "other");
    struct catalog *k = catalog_new(the_club.history->roster, seen);
    const struct catalog_file *f;

    (void)state;
    catalog_set_new(k, put_version(k, 1, 10), true);
    assert_int_equal(put_version(k, 2, 28)->added, 18);
    assert_int_equal(put_version(k, 3, 27)->added, 18);
    f = put_version(k, 4, 29);
    assert_int_equal(f->added, 20);
    catalog_set_new(k, f, false);
    assert_int_equal(put_version(k, 5, 30)->added, 1);
    catalog_free(k);
    serials_free(seen);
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
    catalog_begin_offers(k);
    catalog_put_offer(k, &(struct catalog_offer){.listing = l});
    catalog_end_offers(k);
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

static void catalog_put_offer_newer_hides_listed(void **state)
{
    struct listing old = club_listing(the_club.bob, "song", 10);
    struct listing new = club_listing(the_club.bob, "song", 11),
                   false_one = new;
    struct catalog *k = club_catalog(old);

    (void)state;
    assert_true(takes_offer(k, new));
    assert_string_equal(catalog_find(k, "song", NULL)->hash, new.hash);
    assert_int_equal(catalog_totals(k)->hidden, 0);
    listing_sign(&false_one, the_club.anna->key);
    assert_true(takes_offer(k, false_one));
    assert_non_null(catalog_get(k, old.hash)->publisher);
    catalog_begin_offers(k);
    catalog_end_offers(k);
    assert_string_equal(catalog_find(k, "song", NULL)->hash, old.hash);
    assert_true(catalog_is_older(k, &old));
}

static void catalog_put_offer_newer_hides_offered(void **state)
{
    struct serials *seen = serials_open(profile_db(lab.core.profile), "third");
    struct catalog *k = catalog_new(the_club.history->roster, seen);

    (void)state;
    catalog_add_reader(k, CATALOG_FOR_SCREEN);
    for (unsigned first = 0; first < 2; first++) {
        const char *name = first == 0 ? "song" : "poem";
        const struct catalog_offer both[] = {
            {.listing = club_listing(the_club.bob, name, 10)},
            {.listing = club_listing(the_club.bob, name, 11)}};

        catalog_begin_offers(k);
        catalog_put_offer(k, &both[first]);
        catalog_put_offer(k, &both[1 - first]);
        catalog_end_offers(k);
        assert_null(catalog_get(k, both[0].listing.hash));
        while (catalog_next_changed(k, CATALOG_FOR_SCREEN) != NULL) {
        }
        assert_true(takes_offer(k, both[1].listing));
        assert_null(catalog_next_changed(k, CATALOG_FOR_SCREEN));
        assert_false(takes_offer(k, both[0].listing));
    }
    catalog_free(k);
    serials_free(seen);
}

enum { SOME = 60 };

static void change_at_random(struct catalog *k, const struct listing *l,
                             unsigned *seed)
{
    const struct catalog_file *f = catalog_get(k, l->hash);
    unsigned step = (unsigned)rand_r(seed) % 8;

    if (step < 3) {
        put(k, *l);
    } else if (step == 3) {
        catalog_drop(k, l->hash);
    } else if (step == 4) {
        catalog_checked(k, l, l->size % 5 != 0);
    } else if (step == 5 && f != NULL) {
        catalog_set_new(k, f, !f->is_new);
    } else if (step == 6) {
        (void)takes_offer(k, *l);
    }
}

/* `shown` is what a reader of the changes believes to count. */
static void assert_in_step(struct catalog *k, const struct listing *all,
                           bool shown[SOME])
{
    struct catalog_totals sum = {.files = 0};
    const struct catalog_file *f;

    while ((f = catalog_next_changed(k, CATALOG_FOR_SCREEN)) != NULL) {
        shown[f->size - 1] = f->publisher != NULL;
    }
    for (size_t i = 0; i < SOME; i++) {
        const struct catalog_file *o = catalog_named(k, all[i].name);

        f = catalog_get(k, all[i].hash);
        while (o != NULL && o != f) {
            o = catalog_next_named(o);
        }
        assert_ptr_equal(o, f);
        assert_int_equal(shown[i], f != NULL && f->publisher != NULL);
        if (f != NULL) {
            sum.files++;
            sum.bytes += f->size;
            sum.news += f->is_new;
            sum.nearby += f->is_nearby;
            sum.hidden += f->check >= CATALOG_SIGNED && f->publisher == NULL &&
                          !f->is_replaced;
        }
    }
    assert_int_equal(catalog_totals(k)->files, sum.files);
    assert_int_equal(catalog_totals(k)->bytes, sum.bytes);
    assert_int_equal(catalog_totals(k)->news, sum.news);
    assert_int_equal(catalog_totals(k)->nearby, sum.nearby);
    assert_int_equal(catalog_totals(k)->hidden, sum.hidden);
}

static void catalog_totals_and_changes_at_random(void **state)
{
    struct serials *seen = serials_open(profile_db(lab.core.profile), "other");
    struct catalog *k = catalog_new(the_club.history->roster, seen);
    static struct listing all[SOME];
    bool shown[SOME] = {false};
    unsigned seed = 1;

    (void)state;
    for (size_t i = 0; i < SOME; i++) {
        const char name[] = {(char)((i % 2 ? 'a' : 'A') + i % 11), '\0'};

        all[i] =
            club_listing(i % 3 ? the_club.bob : the_club.anna, name, i + 1);
    }
    catalog_add_reader(k, CATALOG_FOR_SCREEN);
    for (unsigned i = 0; i < 5000; i++) {
        change_at_random(k, &all[rand_r(&seed) % SOME], &seed);
        if (i == 4000) {
            club_remove_bob();
            catalog_set_roster(k, the_club.history->roster);
        }
        if (i % 7 == 0) {
            assert_in_step(k, all, shown);
        }
    }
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
        TEST(rule_1_no_serial_for_who_has_left),
        TEST(catalog_note_not_for_others),
        TEST(catalog_put_offer_not_what_is_gone),
        TEST(catalog_put_adds_up_versions_not_noted),
        TEST(catalog_put_from_hostile_tracker),
        TEST(catalog_named_among_many_spellings),
        TEST(catalog_put_offer_newer_hides_listed),
        TEST(catalog_put_offer_newer_hides_offered),
        TEST(catalog_totals_and_changes_at_random),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
