/* SPDX-License-Identifier: MIT */
#include "config.h"

#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>
#include <stdio.h>
#include <string.h>

#include "tracker/online/itemlog.h"

static void add(void *arg, const char *name)
{
    strcat(arg, name);
}

static const char *since(const struct itemlog *l, const char *group,
                         uint64_t revision)
{
    static char names[256];

    names[0] = '\0';
    return itemlog_since(l, group, revision, add, names) ? names : "all";
}

/* Each name once, newest first, and only of its group. */
static void itemlog_since_tells_changes(void **state)
{
    struct itemlog *l = itemlog_new(100);
    uint64_t middle;
    uint64_t last;

    (void)state;
    assert_int_equal(itemlog_revision(l, "g"), 100);
    assert_string_equal(since(l, "g", 100), "");
    itemlog_note(l, "g", "a");
    middle = itemlog_note(l, "g", "b");
    itemlog_note(l, "other", "x");
    assert_string_equal(since(l, "g", middle), "");
    itemlog_note(l, "g", "c");
    last = itemlog_note(l, "g", "a");
    assert_int_equal(itemlog_revision(l, "g"), last);
    assert_string_equal(since(l, "g", 100), "acb");
    assert_string_equal(since(l, "g", middle), "ac");
    assert_string_equal(since(l, "other", 100), "x");
    itemlog_free(l);
}

/* Revisions of an earlier run, of another tracker, and from too long ago. */
static void itemlog_since_needs_whole_list(void **state)
{
    struct itemlog *l = itemlog_new(100);
    uint64_t first = itemlog_note(l, "g", "first");
    char name[16];

    (void)state;
    assert_string_equal(since(l, "g", 0), "all");
    assert_string_equal(since(l, "g", 99), "all");
    assert_string_equal(since(l, "g", first + 1), "all");
    assert_string_equal(since(l, "none", 101), "all");
    for (int i = 0; i < ITEMLOG_MAX; i++) {
        snprintf(name, sizeof(name), "%d", i);
        itemlog_note(l, "g", name);
    }
    assert_string_equal(since(l, "g", first - 1), "all");
    assert_string_equal(since(l, "g", itemlog_revision(l, "g") - 1), name);
    itemlog_drop_group(l, "g");
    assert_int_equal(itemlog_revision(l, "g"), 100);
    itemlog_free(l);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(itemlog_since_tells_changes),
        cmocka_unit_test(itemlog_since_needs_whole_list),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
