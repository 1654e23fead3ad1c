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
#include "engine/group/list/groupfiles.h"
#include "engine/local/index/profiledb.h"
#include "engine/local/profile/profile.h"
#include "engine/sync/transfer/filelist.h"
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

/* A tracker tells a slow reader only once that it has missed something. */
static void filelist_push_gap_while_checking(void **state)
{
    struct listing a = club_listing(the_club.bob, "a", 1);

    (void)state;
    watch(NULL, 0);
    filelist_refresh(lab.core.files);
    corelab_answer(
        &lab, "item.list", 0,
        json_pack("{s:i,s:[o]}", "revision", 2, "items", club_row(a)));
    push("item.counts", 7, json_pack("{s:s,s:{}}", "group", "club", "counts"));
    assert_int_equal(shown(), 1);
    assert_int_equal(lab.call_count, 1);
    itemlab_list(NULL, 0);
    assert_int_equal(shown(), 0);
    assert_int_equal(lab.call_count, 0);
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
    json_t *album = club_row(club_listing(the_club.bob, "album", 1));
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
    json_object_set_new(album, "files", json_integer(40));
    push("item.published", 0, album);
    assert_told("bob shared 340 files with club");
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

/* ---- Pages, and the stored list ----------------------------------------- */

static int answered;

static void on_answer(void *arg, int code, const char *text,
                      const struct catalog *k)
{
    (void)arg, (void)text, (void)k;
    answered = code;
}

static void ask(void)
{
    answered = 1;
    filelist_ask_known(lab.core.files, "club", NULL, on_answer, NULL);
}

static void restart(void)
{
    filelist_free(lab.core.files);
    lab.core.files = filelist_new(&lab.core);
}

static json_t *asked(const char *key)
{
    return json_object_get(corelab_call(&lab, "item.list")->params, key);
}

/* Files by their one-letter names. `removed` NULL begins a whole list, and
 * `revision` 0 promises more. */
static void page(const struct listing *all, const char *items,
                 const char *removed, int revision)
{
    json_t *p = revision > 0 ? json_pack("{s:i}", "revision", revision)
                             : json_pack("{s:s}", "next", "more");
    json_t *rows = json_array(), *gone = json_array();

    for (; *items != '\0'; items++) {
        json_t *row = club_row(all[*items - 'a']);

        json_object_set_new(row, "seeders", json_integer(3));
        json_array_append_new(rows, row);
    }
    for (size_t i = 0; removed != NULL && removed[i] != '\0'; i++) {
        json_array_append_new(gone, json_string(all[removed[i] - 'a'].hash));
    }
    json_object_set_new(p, "items", rows);
    if (removed != NULL) {
        json_object_set(p, "removed", gone);
    }
    json_decref(gone);
    corelab_answer(&lab, "item.list", 0, p);
}

static const struct listing *four_files(void)
{
    static struct listing all[4];

    for (size_t i = 0; i < 4; i++) {
        all[i] = club_listing(the_club.bob, (char[]){(char)('a' + i), 0}, 1);
    }
    return all;
}

static void assert_shown(const char *names, uint32_t seeders)
{
    struct rows rows;

    itemlab_settle();
    assert_int_equal(answered, 0);
    filelist_fill(lab.core.files, "club", false, &rows);
    rows_sort(&rows, "name");
    assert_int_equal(rows.count, strlen(names));
    for (size_t i = 0; i < rows.count; i++) {
        assert_int_equal(rows.files[i].name[0], names[i]);
        assert_int_equal(rows.files[i].seeders, seeders);
    }
    rows_close(&rows);
}

static void ask_in_vain(void)
{
    ask();
    corelab_answer(&lab, "item.list", P2P_ENOTRACKER, NULL);
}

static const struct listing *store_two(void)
{
    const struct listing *all = four_files();

    ask();
    page(all, "ab", NULL, 5);
    assert_shown("ab", 3);
    restart();
    return all;
}

static void filelist_ask_pages_with_changes_and_failover(void **state)
{
    const struct listing *all = store_two();

    (void)state;
    ask();
    page(all, "c", NULL, 0); /* the tracker has restarted */
    assert_string_equal(json_string_value(asked("cursor")), "more");
    page(all, "a", "", 0);
    page(all, "d", NULL, 0); /* another member took over */
    page(all, "b", "", 0);
    assert_int_equal(answered, 1);
    page(all, "c", "d", 9);
    assert_shown("bc", 3);
    restart();
    ask();
    assert_int_equal(json_integer_value(asked("since")), 9);
    page(all, "", "", 9);
    assert_shown("bc", 3);
}

static void filelist_ask_after_broken_pages(void **state)
{
    const struct listing *all = store_two();

    (void)state;
    ask();
    page(all, "c", "a", 0);
    corelab_answer(&lab, "item.list", P2P_ENOTRACKER, NULL);
    assert_shown("bc", 0);
    restart();
    ask();
    assert_int_equal(json_integer_value(asked("since")), 5);
    page(all, "d", NULL, 0);
    corelab_answer(&lab, "item.list", P2P_ENOTRACKER, NULL);
    assert_shown("bcd", 0);
    restart();
    ask();
    assert_null(asked("since"));
    page(all, "d", NULL, 7);
    assert_shown("d", 3);
}

static void filelist_ask_pages_without_end(void **state)
{
    (void)state;
    ask();
    for (unsigned i = 0; answered == 1; i++) {
        assert_true(i < 100000);
        page(NULL, "", "", 0);
    }
    assert_int_equal(answered, P2P_EPROTO);
}

static void filelist_ask_half_a_first_list_is_none(void **state)
{
    (void)state;
    ask();
    page(four_files(), "a", NULL, 0);
    corelab_answer(&lab, "item.list", P2P_ENOTRACKER, NULL);
    assert_int_equal(answered, P2P_ENOTRACKER);
    restart();
    ask_in_vain();
    assert_int_equal(answered, P2P_ENOTRACKER);
}

static void filelist_ask_known_checks_nothing_twice(void **state)
{
    (void)state;
    store_two();
    assert_null(filelist_loaded(lab.core.files, "club"));
    ask_in_vain();
    assert_int_equal(answered, 0); /* without a worker */
    assert_shown("ab", 0);
    assert_true(filelist_is_old(lab.core.files, "club"));
    filelist_ask(lab.core.files, "club", NULL, on_answer, NULL);
    corelab_answer(&lab, "item.list", P2P_ENOTRACKER, NULL);
    assert_int_equal(answered, P2P_ENOTRACKER);
    restart();
    club_remove_bob();
    ask_in_vain();
    assert_shown("", 0);
}

static void filelist_ask_known_not_what_we_withdrew(void **state)
{
    const struct listing *all = store_two();

    (void)state;
    filelist_note(lab.core.files, "club", &all[0], true);
    restart();
    ask_in_vain();
    assert_shown("b", 0);
}

static void spoil_row(void *arg, const struct profiledb_row *row)
{
    struct profiledb *db = profile_db(lab.core.profile);
    int *step = arg;

    if (--*step == 0) {
        profiledb_delete(db, PROFILEDB_CATALOGS, row->key, row->key_size);
    } else if (*step == 3) {
        profiledb_put(db, PROFILEDB_CATALOGS, row->key, row->key_size,
                      row->value, row->size - 1);
    }
}

/* Each of two files and their head is deleted, then cut. */
static void filelist_ask_known_damaged_row(void **state)
{
    (void)state;
    store_two();
    for (int i = 1; i <= 6; i++) {
        int step = i;

        profiledb_each(profile_db(lab.core.profile), PROFILEDB_CATALOGS, "", 0,
                       spoil_row, &step);
        ask_in_vain();
        assert_int_equal(answered, P2P_ENOTRACKER);
        assert_told("The stored list of files of club is damaged");
        ask();
        assert_null(asked("since"));
        page(four_files(), "ab", NULL, 5);
        assert_shown("ab", 3);
        restart();
    }
}

static void filelist_ask_too_many_files(void **state)
{
    json_t *rows = json_array();
    struct event *e;
    char hash[65];

    (void)state;
    for (int i = 0; i <= CATALOG_FILES_MAX; i++) {
        snprintf(hash, sizeof hash, "%064d", i);
        json_array_append_new(rows, json_pack("{s:s}", "hash", hash));
    }
    filelist_ask(lab.core.files, "club", "a", on_answer, NULL);
    corelab_answer(&lab, "item.list", 0,
                   json_pack("{s:i,s:o}", "revision", 1, "items", rows));
    e = itemlab_event(EVENT_NOTICE, true);
    assert_string_equal(e->warning, "list_cut");
    assert_non_null(strstr(e->text, "1,000,000"));
    event_free(e);
    hash[57] = '0'; /* one that was taken goes */
    push("item.unpublished", 1,
         json_pack("{s:s,s:s}", "group", "club", "hash", hash));
    ask();
    assert_null(asked("since"));
    corelab_answer(&lab, "item.list", P2P_EACCES, NULL);
}

static bool note_call(void *is_called, const struct group *g)
{
    (void)g;
    *(bool *)is_called = true;
    return true;
}

static void filelist_ask_behind_a_silent_round_calls_members(void **state)
{
    static const struct groupfiles_neighbours ops = {.seek_early = note_call};
    bool is_called = false;

    (void)state;
    filelist_ask(lab.core.files, "club", FILELIST_HELD, NULL, NULL);
    filelist_ask(lab.core.files, "club", "a", NULL, NULL);
    /* Only while the round waits: its start would use the other ops. */
    filelist_set_neighbours(lab.core.files, &ops, &is_called);
    itemlab_await_flag(&is_called);
    filelist_set_neighbours(lab.core.files, NULL, NULL);
    assert_int_equal(lab.call_count, 1);
    itemlab_list(NULL, 0);
    itemlab_list(NULL, 0);
}

int main(void)
{
#define TEST(name) \
    cmocka_unit_test_setup_teardown(name, itemlab_set_up, itemlab_tear_down)
    const struct CMUnitTest tests[] = {
        TEST(filelist_push_keeps_it_equal),
        TEST(filelist_push_gap_while_checking),
        TEST(filelist_push_sharer_has_it_until_counted),
        TEST(filelist_push_burst_is_one_notice),
        TEST(filelist_push_counts_for_no_screen_end),
        TEST(filelist_push_counts_while_stopping),
        TEST(filelist_fill_counts_the_others),
        TEST(filelist_ask_signer_knew_more),
        TEST(filelist_ask_pages_with_changes_and_failover),
        TEST(filelist_ask_after_broken_pages),
        TEST(filelist_ask_pages_without_end),
        TEST(filelist_ask_half_a_first_list_is_none),
        TEST(filelist_ask_known_checks_nothing_twice),
        TEST(filelist_ask_known_not_what_we_withdrew),
        TEST(filelist_ask_known_damaged_row),
        TEST(filelist_ask_too_many_files),
        TEST(filelist_ask_behind_a_silent_round_calls_members),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
