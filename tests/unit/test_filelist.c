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

#include "engine/tracker/catalog.h"
#include "engine/transfer/filelist.h"
#include "lib/itemlab.h"
#include "util/err.h"
#include "util/mem.h"

static void watch(const struct listing *files, size_t count)
{
    lab.core.is_watched = true;
    core_meet_front(&lab.core, 1)->group = mem_strdup("club");
    filelist_refresh(lab.core.files);
    itemlab_list(files, count);
}

static void push(const char *method, int since, json_t *params)
{
    json_object_set_new(params, "since", json_integer(since));
    json_object_set_new(params, "revision", json_integer(since + 1));
    filelist_push(lab.core.files, method, params);
    json_decref(params);
}

static size_t shown(void)
{
    struct rows rows;
    size_t count;

    itemlab_settle();
    filelist_fill(lab.core.files, "club", false, &rows);
    count = rows.count;
    rows_close(&rows);
    return count;
}

static void assert_told(const char *start)
{
    struct event *e = itemlab_event(EVENT_NOTICE, true);

    assert_ptr_equal(strstr(e->text, start), e->text);
    event_free(e);
    assert_null(itemlab_event(EVENT_NOTICE, false));
}

static void filelist_push_keeps_it_equal(void **state)
{
    struct listing a = club_listing(the_club.bob, "a", 1);
    struct listing b = club_listing(the_club.bob, "b", 1);

    (void)state;
    watch(&a, 1);
    push("item.published", 1, club_row(b));
    assert_int_equal(shown(), 2);
    push("item.counts", 2,
         json_pack("{s:s,s:{s:[i,i]}}", "group", "club", "counts", b.hash, 3,
                   4));
    assert_int_equal(
        catalog_get(filelist_catalog(lab.core.files, "club"), b.hash)->leechers,
        4);
    push("item.unpublished", 3,
         json_pack("{s:s,s:s}", "group", "other", "hash", b.hash));
    push("item.unpublished", 3, club_row(a));
    assert_int_equal(shown(), 1);
    assert_int_equal(lab.call_count, 0);
    push("item.published", 9, club_row(a)); /* some are missing */
    assert_int_equal(
        core_json_integer(corelab_call(&lab, "item.list")->params, "since"), 4);
    corelab_answer(&lab, "item.list", 0,
                   json_pack("{s:[s]}", "removed", b.hash));
    assert_int_equal(shown(), 1);
    filelist_refresh(lab.core.files);
    itemlab_list(NULL, 0);
    assert_int_equal(shown(), 0);
}

static uint32_t seeders_shown(void)
{
    struct rows rows;
    uint32_t seeders;

    assert_int_equal(shown(), 1);
    filelist_fill(lab.core.files, "club", false, &rows);
    seeders = rows.files[0].seeders;
    rows_close(&rows);
    return seeders;
}

static void filelist_push_sharer_has_it_until_counted(void **state)
{
    struct listing a = club_listing(the_club.bob, "a", 1);
    json_t *row = club_row(a);

    (void)state;
    watch(NULL, 0);
    json_object_set_new(row, "seeders", json_integer(0));
    push("item.published", 1, row);
    assert_int_equal(seeders_shown(), 1);
    push("item.counts", 2,
         json_pack("{s:s,s:{s:[i,i]}}", "group", "club", "counts", a.hash, 0,
                   0));
    assert_int_equal(seeders_shown(), 0);
}

static void filelist_push_counts_for_no_screen_end(void **state)
{
    (void)state;
    push("item.counts", 1, json_pack("{s:s,s:{}}", "group", "club", "counts"));
    assert_true(json_is_false(
        json_object_get(corelab_call(&lab, "item.list")->params, "watch")));
    itemlab_list(NULL, 0);
}

static void filelist_push_burst_is_one_notice(void **state)
{
    struct listing forged = club_listing(the_club.bob, "forged", 1);
    char name[16];

    (void)state;
    forged.serial++;
    push("item.published", 0, club_row(forged));
    push("item.published", 0, club_row(club_listing(the_club.anna, "own", 1)));
    for (int i = 0; i < 300; i++) {
        snprintf(name, sizeof name, "%d", i);
        push("item.published", 0,
             club_row(club_listing(the_club.bob, name, 1)));
    }
    assert_told("bob shared 300 files with club");
}

static void filelist_fill_counts_the_others(void **state)
{
    const struct listing files[] = {club_listing(the_club.bob, "a", 1),
                                    club_listing(the_club.anna, "b", 1)};

    (void)state;
    watch(files, 2);
    club_remove_bob();
    assert_int_equal(shown(), 1);
    assert_int_equal(shown(), 1);
    assert_told("1 file of club is not shown");
}

static void filelist_push_counts_while_stopping(void **state)
{
    (void)state;
    lab.core.is_stopping = true;
    push("item.counts", 1, json_pack("{s:s,s:{}}", "group", "club", "counts"));
    assert_int_equal(the_club.syncs, 0);
}

static void on_list(void *arg, int code, const char *text,
                    const struct catalog *k)
{
    (void)text;
    assert_int_equal(code, 0);
    *(int *)arg = catalog_find(k, "a", NULL) != NULL;
}

static void filelist_ask_signer_knew_more(void **state)
{
    struct listing l = club_listing(the_club.anna, "a", 1);
    int is_found = -1;

    (void)state;
    l.entries++;
    listing_sign(&l, the_club.anna->key);
    filelist_ask(lab.core.files, "club", "a", on_list, &is_found);
    assert_int_equal(the_club.syncs, 1);
    itemlab_list(&l, 1);
    assert_int_equal(the_club.syncs, 2);
    assert_int_equal(is_found, 0);
    watch(&l, 1); /* no sync: that would ask for the list again */
    assert_int_equal(the_club.syncs, 2);
    assert_int_equal(the_club.doubts, 1);
    club_remove_bob();
    assert_int_equal(shown(), 1);
}

int main(void)
{
#define TEST(name) \
    cmocka_unit_test_setup_teardown(name, itemlab_set_up, itemlab_tear_down)
    const struct CMUnitTest tests[] = {
        TEST(filelist_push_keeps_it_equal),
        TEST(filelist_push_sharer_has_it_until_counted),
        TEST(filelist_push_burst_is_one_notice),
        TEST(filelist_push_counts_for_no_screen_end),
        TEST(filelist_push_counts_while_stopping),
        TEST(filelist_fill_counts_the_others),
        TEST(filelist_ask_signer_knew_more),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
