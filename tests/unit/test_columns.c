/* SPDX-License-Identifier: MIT */
#include "config.h"

#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>

#include "tui/ui/columns.h"

enum { NAME, SIZE, PING, COUNT };

static const struct column table[COUNT + 1] = {
    [NAME] = {"user", {{2, COLUMNS_REST}, {2, COLUMNS_REST}}},
    [SIZE] = {"total_down", {{1, 8, true}, {0, 0}}, .goes = 2},
    [PING] = {"rtt_ms", {{1, 5, true}, {3, 6, true}}, .goes = 1},
};

static struct columns place(int look, int least, int room)
{
    struct columns k = {
        .kind = ROWS_PEERS, .all = table, .look = look, .least = least};

    columns_place(&k, room);
    return k;
}

/* One column takes what the others leave, gaps included. */
static void columns_share_the_room(void **state)
{
    struct columns k = place(0, 0, 40);

    (void)state;
    assert_int_equal(k.x[NAME], 2);
    assert_int_equal(k.width[NAME], 40 - 2 - 9 - 6);
    assert_int_equal(k.x[SIZE], 26);
    assert_int_equal(k.x[PING] + k.width[PING], 40);
}

/* What is less important goes first, and only as much as must. */
static void columns_go_by_importance(void **state)
{
    (void)state;
    assert_int_equal(place(0, 10, 27).width[PING], 5);
    assert_int_equal(place(0, 10, 26).width[PING], 0);
    assert_int_equal(place(0, 10, 26).width[SIZE], 8);
    assert_int_equal(place(0, 10, 20).width[SIZE], 0);
    assert_int_equal(place(0, 10, 8).width[NAME], 6);
}

/* The other look has other widths, and lacks a column. */
static void columns_have_two_looks(void **state)
{
    struct columns k = place(1, 0, 40);

    (void)state;
    assert_int_equal(k.width[SIZE], 0);
    assert_int_equal(k.width[PING], 6);
    assert_int_equal(k.width[NAME], 40 - 2 - 9);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(columns_share_the_room),
        cmocka_unit_test(columns_go_by_importance),
        cmocka_unit_test(columns_have_two_looks),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
