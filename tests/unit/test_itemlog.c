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

#include "tracker/online/itemlog.h"

enum { ITEMS = 3000 };

/* For each item the number of its last change; 0: it is not there. */
struct list {
    unsigned row[ITEMS], counts[ITEMS];
};

static struct list truth, copy;
static unsigned changes, shown[3];

static void note(struct itemlog *l, unsigned n, enum itemlog_change change)
{
    char hash[65];

    snprintf(hash, sizeof(hash), "%064x", n);
    truth.counts[n] = change == ITEMLOG_GONE ? 0 : ++changes;
    if (change != ITEMLOG_COUNTS) {
        truth.row[n] = truth.counts[n];
    }
    itemlog_note(l, "g", hash, change);
}

static void take(void *arg, const char *hash, enum itemlog_change change)
{
    unsigned long n = strtoul(hash, NULL, 16);

    (void)arg;
    shown[change]++;
    assert_int_equal(change == ITEMLOG_GONE, truth.row[n] == 0);
    copy.counts[n] = truth.counts[n];
    if (change != ITEMLOG_COUNTS) {
        copy.row[n] = truth.row[n];
    }
}

static bool read_page(const struct itemlog *l, struct itemlog_cursor *c,
                      size_t limit)
{
    if (!itemlog_resume(l, "g", c)) {
        memset(&copy, 0, sizeof(copy));
    }
    memset(shown, 0, sizeof(shown));
    return itemlog_page(l, "g", c, limit, take, NULL);
}

static struct itemlog_cursor now(const struct itemlog *l)
{
    uint64_t revision = itemlog_revision(l, "g");

    return (struct itemlog_cursor){revision, revision, false};
}

static struct itemlog *filled(void)
{
    struct itemlog *l = itemlog_new(100);

    assert_true(itemlog_add_group(l, "g"));
    assert_false(itemlog_add_group(l, "g"));
    for (unsigned n = 0; n < ITEMS; n++) {
        note(l, n, ITEMLOG_ROW);
    }
    return l;
}

static void change_some(struct itemlog *l, unsigned *seed, int count,
                        int percent_gone)
{
    while (count-- > 0) {
        unsigned n = (unsigned)rand_r(seed) % ITEMS;

        if (rand_r(seed) % 100 < percent_gone) {
            note(l, n, ITEMLOG_GONE);
        } else {
            note(l, n,
                 truth.row[n] != 0 && rand_r(seed) % 2 ? ITEMLOG_COUNTS
                                                       : ITEMLOG_ROW);
        }
    }
}

/* Whatever changes between pages, the last one completes the list. */
static void itemlog_pages_end_at_the_revision(void **state)
{
    struct itemlog *l = filled();
    struct itemlog_cursor c = {0};
    unsigned seed = 1;

    (void)state;
    for (int round = 0; round < 200; round++) {
        int gone = (int[]){0, 30, 99}[rand_r(&seed) % 3];

        change_some(l, &seed, rand_r(&seed) % 6000, gone);
        while (read_page(l, &c, 100)) {
            assert_int_equal(shown[0] + shown[1] + shown[2], 100);
            change_some(l, &seed, rand_r(&seed) % 200 ? 20 : 6000, gone);
        }
        assert_memory_equal(&copy, &truth, sizeof(truth));
        c = now(l);
    }
    itemlog_free(l);
}

static void itemlog_counts_need_no_rows(void **state)
{
    struct itemlog *l = filled();
    struct itemlog_cursor c = now(l);

    (void)state;
    note(l, 0, ITEMLOG_ROW);
    for (unsigned n = 0; n < 5 * ITEMS; n++) {
        note(l, n % ITEMS, ITEMLOG_COUNTS);
    }
    assert_false(read_page(l, &c, ITEMS));
    assert_int_equal(shown[ITEMLOG_ROW], 1);
    assert_int_equal(shown[ITEMLOG_COUNTS], ITEMS - 1);
    itemlog_free(l);
}

static bool knows(const struct itemlog *l, uint64_t revision)
{
    struct itemlog_cursor c = {revision, revision, false};

    return itemlog_resume(l, "g", &c);
}

/* Revisions of an earlier run, of another tracker, and from too long ago. */
static void itemlog_needs_whole_list(void **state)
{
    struct itemlog *l = filled();
    uint64_t full = itemlog_revision(l, "g"), empty;

    (void)state;
    assert_true(knows(l, full));
    assert_false(knows(l, 0) || knows(l, 100) || knows(l, full + 1));
    for (unsigned n = 0; n < ITEMS; n++) {
        note(l, n, ITEMLOG_GONE);
    }
    empty = itemlog_revision(l, "g");
    assert_false(knows(l, full));
    assert_true(knows(l, empty - ITEMLOG_REMOVED));
    itemlog_drop_group(l, "g");
    assert_true(itemlog_add_group(l, "g"));
    assert_false(knows(l, empty));
    itemlog_free(l);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(itemlog_pages_end_at_the_revision),
        cmocka_unit_test(itemlog_counts_need_no_rows),
        cmocka_unit_test(itemlog_needs_whole_list),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
