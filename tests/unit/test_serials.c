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

#include "engine/group/catalog/visit.h"
#include "engine/local/index/profiledb.h"
#include "engine/local/profile/profile.h"
#include "engine/local/store/serials.h"
#include "lib/itemlab.h"

#define DB profile_db(lab.core.profile)

static struct serials *restart(struct serials *s)
{
    serials_free(s);
    assert_int_equal(profiledb_flush(DB, NULL), 0);
    return serials_open(DB, "me/club");
}

static void serials_note_only_newer(void **state)
{
    struct listing old = {.by = "a", .name = "my song", .serial = 5};
    struct listing now = old, others = {.by = "b", .name = "my song"};
    struct serials *s = restart(NULL);

    (void)state;
    now.serial = 6;
    serials_note(s, &now, true);
    serials_note(s, &now, false);
    serials_note(s, &old, false);
    s = restart(s);
    assert_int_equal(serials_newest(s, &old), 6);
    assert_int_equal(serials_newest(s, &others), 0);
    assert_true(serials_is_withdrawn(s, &now));
    assert_false(serials_is_withdrawn(s, &old));
    serials_free(s);
}

static void serials_set_gone_is_one_row(void **state)
{
    struct listing l = {.by = "a", .serial = INT64_MAX};
    struct serials *s = restart(NULL), *other = serials_open(DB, "me/clu");
    uint64_t changes;

    (void)state;
    for (int i = 0; i < 1000; i++) {
        snprintf(l.name, sizeof l.name, "file %d", i);
        serials_note(s, &l, false);
    }
    s = restart(s);
    changes = profiledb_changes(DB);
    serials_note(s, &l, false);
    serials_set_gone(s, &l, true);
    assert_int_equal(profiledb_changes(DB), changes + 1);
    s = restart(s);
    assert_true(serials_is_gone(s, &l));
    assert_false(serials_has_withdrawn(s));
    assert_int_equal(serials_newest(other, &l), 0);
    serials_free(other);
    serials_free(s);
}

static const char *hash_of(uint64_t number)
{
    static char hash[65];

    snprintf(hash, sizeof hash, "%016llx%048d",
             (unsigned long long)(number * UINT64_C(0x9e3779b97f4a7c15)), 0);
    return hash;
}

static void visit_set_mark_is_one_row(void **state)
{
    struct visit *v = visit_open(DB, "me/club");
    uint64_t changes;

    (void)state;
    for (uint64_t i = 0; i < 5000; i++) {
        visit_set_mark(v, hash_of(i), i % 2 == 0 ? VISIT_SEEN : VISIT_NOTED);
    }
    visit_set_time(v, 1234);
    visit_save(v, NULL);
    changes = profiledb_changes(DB);
    visit_set_mark(v, hash_of(7), VISIT_SEEN);
    visit_save(v, NULL);
    assert_int_equal(profiledb_changes(DB), changes + 1);
    visit_free(v);
    v = visit_open(DB, "me/club");
    for (uint64_t i = 0; i < 6000; i++) {
        assert_int_equal(visit_mark(v, hash_of(i)), i >= 5000 ? VISIT_UNKNOWN
                                                    : i % 2 == 0 || i == 7
                                                        ? VISIT_SEEN
                                                        : VISIT_NOTED);
    }
    assert_int_equal(visit_time(v), 1234);
    visit_free(v);
}

int main(void)
{
#define TEST(name) \
    cmocka_unit_test_setup_teardown(name, itemlab_set_up, itemlab_tear_down)
    const struct CMUnitTest tests[] = {
        TEST(serials_note_only_newer),
        TEST(serials_set_gone_is_one_row),
        TEST(visit_set_mark_is_one_row),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
