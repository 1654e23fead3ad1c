/* SPDX-License-Identifier: MIT */
/* The cells of a picture on each kind of terminal. */
#include "config.h"

#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>

#include "tui/terminal/cell.h"
#include "tui/terminal/pixel.h"

static const struct pixel black = {0, 0, 0}, white = {255, 255, 255};

static struct pixel_look look_of(enum theme_colors colors, enum glyph_tier tier,
                                 struct pixel upper, struct pixel lower)
{
    return pixel_look(
        &(struct theme_style){.colors = colors},
        &(struct cell){.character = glyph_character(tier, GLYPH_UPPER_HALF),
                       .upper = upper,
                       .lower = lower});
}

/* term.c numbers the pairs by this order. */
static void pixel_look_keeps_to_ordered_pairs(void **state)
{
    (void)state;
    for (int i = 0; i < 16 * 16 * 16; i++) {
        struct pixel a = {(uint8_t)(17 * (i >> 8)),
                          (uint8_t)(17 * (i >> 4 & 15)),
                          (uint8_t)(17 * (i & 15))};
        struct pixel b =
            i % 2 == 0 ? a : (struct pixel){a.blue, a.red, a.green};
        struct theme_look many = look_of(THEME_256, GLYPH_FULL, a, b).colors;
        struct theme_look few = look_of(THEME_8, GLYPH_BASIC, a, b).colors;

        assert_in_range(many.back, PIXEL_FIRST, 255);
        assert_in_range(many.color, PIXEL_FIRST, many.back);
        assert_in_range(few.back, 0, 7);
        assert_in_range(few.color, 0, few.back);
    }
}

static void pixel_look_turns_the_block_for_the_order(void **state)
{
    (void)state;
    assert_int_equal(look_of(THEME_256, GLYPH_FULL, black, white).character,
                     0x2580);
    assert_int_equal(look_of(THEME_256, GLYPH_FULL, white, black).character,
                     0x2584);
}

static void pixel_look_mixes_a_colour_that_is_missing(void **state)
{
    const struct pixel orange = {205, 102, 0};
    struct pixel_look look = look_of(THEME_8, GLYPH_BASIC, orange, orange);

    (void)state;
    assert_int_equal(look.character, 0x2592);
    assert_int_equal(look.colors.color, 1);
    assert_int_equal(look.colors.back, 3);
}

static void pixel_look_on_the_console_has_two_shades(void **state)
{
    const struct pixel grey = {51, 51, 51};
    struct pixel_look dark = look_of(THEME_8, GLYPH_BASIC, grey, grey);

    (void)state;
    assert_int_equal(dark.character, 0x2591);
    assert_int_equal(dark.colors.attributes, THEME_REVERSE);
    assert_int_equal(look_of(THEME_8, GLYPH_BASIC, black, white).character,
                     0x2592);
    assert_int_equal(look_of(THEME_8, GLYPH_BASIC, black, black).character,
                     ' ');
}

static void pixel_look_without_blocks_or_colours(void **state)
{
    struct pixel_look blank = look_of(THEME_256, GLYPH_ASCII, white, white);
    const struct theme_style light = {.found = THEME_LIGHT};

    (void)state;
    assert_int_equal(blank.character, ' ');
    assert_int_equal(blank.colors.back, 231);
    assert_int_equal(look_of(THEME_8, GLYPH_ASCII, white, white).character,
                     '@');
    assert_int_equal(look_of(THEME_MONO, GLYPH_FULL, black, black).character,
                     ' ');
    assert_int_equal(pixel_look(&light, &(struct cell){0}).character, '@');
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(pixel_look_keeps_to_ordered_pairs),
        cmocka_unit_test(pixel_look_turns_the_block_for_the_order),
        cmocka_unit_test(pixel_look_mixes_a_colour_that_is_missing),
        cmocka_unit_test(pixel_look_on_the_console_has_two_shades),
        cmocka_unit_test(pixel_look_without_blocks_or_colours),
    };

    return cmocka_run_group_tests_name("tui/pixel", tests, NULL, NULL);
}
