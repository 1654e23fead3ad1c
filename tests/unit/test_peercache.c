/* SPDX-License-Identifier: MIT */
#include "config.h"

#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>

#include <stdio.h>

#include "../lib/sample.h"
#include "engine/local/index/profiledb.h"
#include "engine/peers/swarm/peercache.h"
#include "util/clock.h"

static void meet(struct profiledb *db, const char *user, int n)
{
    char address[PEERCACHE_ADDRESS];

    clock_freeze(0, INT64_C(10000) * n);
    snprintf(address, sizeof address, "10.0.0.%d:1", n);
    peercache_note(db, "lab", user, address);
}

static void newest_meetings_are_kept(void **state)
{
    char *dir = sample_directory();
    struct profiledb *db;
    struct peercache c;

    (void)state;
    assert_int_equal(profiledb_open(dir, &db, NULL), 0);
    for (int n = 1; n <= PEERCACHE_EACH + 2; n++) {
        meet(db, "anna", n);
    }
    meet(db, "anna", PEERCACHE_EACH + 2);
    assert_int_equal(profiledb_changes(db), PEERCACHE_EACH + 2);
    peercache_load(db, "lab", &c);
    assert_int_equal(c.count, PEERCACHE_EACH);
    assert_string_equal(c.list[PEERCACHE_EACH - 1], "10.0.0.3:1");
    peercache_load(db, "la", &c);
    assert_int_equal(c.count, 0);
    peercache_forget(db, "lab", "anna");
    for (int n = 1; n <= 60; n++) {
        char user[16];

        snprintf(user, sizeof user, "u%d", n);
        meet(db, user, n);
    }
    peercache_load(db, "lab", &c);
    assert_int_equal(c.count, PEERCACHE_MAX);
    assert_string_equal(c.list[0], "10.0.0.60:1");
    assert_string_equal(c.list[PEERCACHE_MAX - 1], "10.0.0.11:1");
    clock_thaw();
    profiledb_close(db);
    sample_remove(dir);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(newest_meetings_are_kept),
    };

    return cmocka_run_group_tests_name("engine/peercache", tests, NULL, NULL);
}
