/* SPDX-License-Identifier: MIT */
#include "config.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <cmocka.h>

#include "tui/terminal/key.h"
#include "tui/widget/list.h"

/* The chosen row exists, or there is none. */
static void list_clamp_keeps_to_the_rows(void **state)
{
    struct list l = {.row = 9};

    (void)state;
    list_clamp(&l, 5);
    assert_int_equal(l.row, 4);
    list_clamp(&l, 0);
    assert_int_equal(l.row, -1);
    list_clamp(&l, 3);
    assert_int_equal(l.row, 0);
}

/* The chosen row is always among those drawn, without blank rows below. */
static void list_scroll_shows_the_row(void **state)
{
    struct list l = {.row = 50, .top = 0};

    (void)state;
    list_scroll(&l, 100, 10);
    assert_int_equal(l.top, 41);
    l.row = 45;
    list_scroll(&l, 100, 10);
    assert_int_equal(l.top, 41);
    l.row = 40;
    list_scroll(&l, 100, 10);
    assert_int_equal(l.top, 40);
    list_scroll(&l, 42, 10);
    assert_int_equal(l.top, 32);
    list_scroll(&l, 3, 10);
    assert_int_equal(l.top, 0);
    assert_int_equal(l.row, 2);
}

/* Keys stop at both ends; a page keeps one row in sight. */
static void list_key_moves(void **state)
{
    struct list l = {.row = 0, .page = 10};

    (void)state;
    assert_true(list_key(&l, KEY_ARROW_UP, 20));
    assert_int_equal(l.row, 0);
    assert_true(list_key(&l, 'j', 20));
    assert_int_equal(l.row, 1);
    assert_true(list_key(&l, KEY_PAGE_DOWN, 20));
    assert_int_equal(l.row, 10);
    assert_true(list_key(&l, KEY_PAGE_DOWN, 20));
    assert_int_equal(l.row, 19);
    assert_true(list_key(&l, KEY_PAGE_UP, 20));
    assert_int_equal(l.row, 10);
    assert_true(list_key(&l, 'g', 20));
    assert_int_equal(l.row, 0);
    assert_true(list_key(&l, KEY_GO_END, 20));
    assert_int_equal(l.row, 19);
    assert_false(list_key(&l, 'x', 20));
    assert_true(list_key(&l, 'G', 0));
    assert_int_equal(l.row, -1);
}

static void list_matches_any_case(void **state)
{
    (void)state;
    assert_true(list_matches("Debian-12.ISO", "12.iso"));
    assert_true(list_matches("\xc3\x9c"
                             "ber",
                             "\xc3\xbc"));
    assert_true(list_matches("café crème", "cafe creme"));
    assert_true(list_matches("cafe creme", "café"));
    assert_int_equal(list_match_column("Été à Nîmes", "nimes"), 6);
    assert_false(list_matches("debian", "ubuntu"));
    assert_false(list_matches(NULL, "a"));
}

static void list_matches_words_in_any_order(void **state)
{
    (void)state;
    assert_true(list_matches("tax_return_2024.pdf", "tax return"));
    assert_true(list_matches("tax_return_2024.pdf", " 2024  TAX "));
    assert_false(list_matches("tax_advice.pdf", "tax return"));
    assert_true(list_matches("Søren in Łódź", "lodz soren"));
    assert_true(list_matches("Gr%FC%DFe aus Wien", "wien grusse"));
    assert_false(list_matches("Søren in Łódź", "lodz anna"));
    assert_int_equal(list_match_column("Cæsar, Łódź", "lodz"), 7);
}

static void list_compare_names_as_people_do(void **state)
{
    static const char *const names[] = {
        "",  "a", "a02", "a2", "a2b", "A10", "a99999999999999999999999",
        "B", "b", "ä",   "Ö",  "\xff"};

    (void)state;
    for (size_t i = 0; i < sizeof(names) / sizeof(names[0]); i++) {
        for (size_t k = 0; k < i; k++) {
            assert_true(list_compare_names(names[k], names[i]) < 0);
            assert_true(list_compare_names(names[i], names[k]) > 0);
        }
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(list_clamp_keeps_to_the_rows),
        cmocka_unit_test(list_scroll_shows_the_row),
        cmocka_unit_test(list_key_moves),
        cmocka_unit_test(list_matches_any_case),
        cmocka_unit_test(list_matches_words_in_any_order),
        cmocka_unit_test(list_compare_names_as_people_do),
    };
    return cmocka_run_group_tests_name("tui/list", tests, NULL, NULL);
}
