/* SPDX-License-Identifier: MIT */
#include "config.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "engine/local/index/roles.h"

enum { COPIES_MAX = 4, ORIGINAL = 1, CLAIMS = 2, PREFERRED = 4 };

struct copy {
    uint8_t item, place, version;
    unsigned flags;
};

/* `expected` has a letter for each copy: '-' if it stays main, or else that of
 * the copy that it loses to. Each rotation of the input gives that result. */
static void check(const char *expected, const struct copy *copies)
{
    const size_t count = strlen(expected);

    for (size_t shift = 0; shift < count; shift++) {
        struct index_row rows[COPIES_MAX] = {0};
        struct role_candidate all[COPIES_MAX];
        char found[COPIES_MAX + 1] = "";

        for (size_t i = 0; i < count; i++) {
            rows[i].copy[0] = copies[i].item;
            rows[i].copy[INDEX_HASH - 1] = copies[i].place;
            rows[i].serial = rows[i].hash[0] = copies[i].version;
            all[(i + shift) % count] = (struct role_candidate){
                .row = &rows[i],
                .is_original = (copies[i].flags & ORIGINAL) != 0,
                .claims = (copies[i].flags & CLAIMS) != 0,
                .tiebreak = (copies[i].flags & PREFERRED) != 0};
        }
        roles_assign(all, count);
        for (size_t i = 0; i < count; i++) {
            found[all[i].row - rows] =
                "-abcd"[all[i].winner != NULL ? all[i].winner - rows + 1 : 0];
        }
        assert_string_equal(found, expected);
    }
}

static void roles_assign_prefers_the_newest_of_each_kind(void **state)
{
    (void)state;
    check("b-d-", (struct copy[]){{1, 1, 1, ORIGINAL},
                                  {1, 2, 2, ORIGINAL},
                                  {1, 3, 3, 0},
                                  {1, 4, 4, 0}});
    check("b-", (struct copy[]){{1, 1, 1, 0}, {1, 2, 1, PREFERRED}});
}

static void roles_assign_prefers_a_claim(void **state)
{
    (void)state;
    check("-a", (struct copy[]){{1, 1, 1, CLAIMS}, {1, 2, 2, 0}});
}

/* The claim fails, and so takes no role from the older download. */
static void roles_assign_leaves_a_version_to_its_original(void **state)
{
    (void)state;
    check("-a-", (struct copy[]){
                     {1, 1, 2, ORIGINAL}, {1, 2, 2, CLAIMS}, {1, 3, 1, 0}});
}

static void roles_assign_compares_items_only_by_version(void **state)
{
    (void)state;
    check("--", (struct copy[]){{1, 1, 1, 0}, {2, 2, 2, 0}});
    check("-a", (struct copy[]){{1, 1, 1, PREFERRED}, {2, 2, 1, 0}});
}

static void roles_assign_spares_an_update_in_place(void **state)
{
    (void)state;
    check("--", (struct copy[]){{1, 1, 1, 0}, {1, 1, 2, 0}});
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(roles_assign_prefers_the_newest_of_each_kind),
        cmocka_unit_test(roles_assign_prefers_a_claim),
        cmocka_unit_test(roles_assign_leaves_a_version_to_its_original),
        cmocka_unit_test(roles_assign_compares_items_only_by_version),
        cmocka_unit_test(roles_assign_spares_an_update_in_place),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
