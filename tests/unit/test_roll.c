/* SPDX-License-Identifier: MIT */
#include "config.h"

#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>
#include <stdio.h>
#include <string.h>

#include "tracker/state/roll.h"

enum { MANY = 10000, PAGE = 100 };

static char ids[2 * MANY][9];

struct pages {
    unsigned seen[2 * MANY];
    size_t count;
};

static void see(void *arg, const void *record)
{
    struct pages *p = arg;

    p->seen[((const char *)record - ids[0]) / (ptrdiff_t)sizeof(ids[0])]++;
    p->count++;
}

/* Others come and go between the pages; who stays is shown once. */
static void roll_page_shows_each_once(void **state)
{
    static struct pages p;
    struct roll *r = roll_new();
    unsigned part = 0;
    unsigned next = MANY;

    (void)state;
    for (unsigned i = 0; i < 2 * MANY; i++) {
        snprintf(ids[i], sizeof(ids[i]), "%08x", i * 2654435769u);
    }
    for (unsigned i = 0; i < MANY; i++) {
        roll_put(r, ids[i], ids[i]);
    }
    while (part < ROLL_PARTS) {
        size_t before = p.count;

        part = roll_page(r, part, PAGE, see, &p);
        assert_true(p.count - before < 2 * PAGE);
        for (unsigned i = 0; i < 10 && next < 2 * MANY; i++, next++) {
            roll_put(r, ids[next], ids[next]);
            if (next % 2 == 0) {
                roll_remove(r, ids[next], ids[next]);
            }
        }
    }
    for (unsigned i = 0; i < 2 * MANY; i++) {
        assert_true(i < MANY ? p.seen[i] == 1 : p.seen[i] <= 1);
    }
    assert_int_equal(roll_page(r, ROLL_PARTS, PAGE, see, &p), ROLL_PARTS);
    roll_free(r);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(roll_page_shows_each_once),
    };

    return cmocka_run_group_tests_name("tracker/roll", tests, NULL, NULL);
}
