/* SPDX-License-Identifier: MIT */
#include "config.h"

#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>

#include <stdbool.h>

#include "tui/terminal/theme.h"

/* ---- Contrast, as WCAG computes it ------------------------------------ */

/* Light of a channel of 0 to 255; without libm. */
static double linear(int value)
{
    double c = value / 255.0, x, root;
    int i;

    if (c <= 0.03928) {
        return c / 12.92;
    }
    x = (c + 0.055) / 1.055;
    root = x; /* the fifth root of x^12, by Newton: x^2.4 */
    for (i = 0; i < 60; i++) {
        double p = root * root * root * root;

        root -= (root * p - x * x * x * x * x * x * x * x * x * x * x * x) /
                (5 * p);
    }
    return root;
}

/* Red, green and blue of a number of the 256-colour palette from 16 on, each
 * with its weight. */
static double weigh(int number, double red, double green, double blue)
{
    static const int steps[] = {0, 95, 135, 175, 215, 255};
    int n = number - 16;

    if (number >= 232) {
        return (red + green + blue) * linear(8 + 10 * (number - 232));
    }
    return red * linear(steps[n / 36]) + green * linear(steps[n / 6 % 6]) +
           blue * linear(steps[n % 6]);
}

static double luminance(int number)
{
    return weigh(number, 0.2126, 0.7152, 0.0722);
}

static double contrast(int a, int b)
{
    double x = luminance(a) + 0.05, y = luminance(b) + 0.05;

    return x > y ? x / y : y / x;
}

static void assert_readable(const struct theme_style *style, double least)
{
    short background = theme_look(style, ROLE_TEXT, ROLE_TEXT).back;
    enum theme_role role;

    for (role = ROLE_TEXT; role < ROLE_RULE; role++) {
        struct theme_look look = theme_look(style, role, ROLE_TEXT);
        double found = contrast(look.color, background);

        if (found < least) {
            fail_msg("theme %d, role %d: %d on %d has %.2f", (int)style->name,
                     (int)role, look.color, background, found);
        }
    }
}

static void theme_look_contrast_of_themes(void **state)
{
    static const struct {
        enum theme_name name;
        double least;
    } themes[] = {{THEME_DARK, 4.5}, {THEME_LIGHT, 4.5}, {THEME_CONTRAST, 9}};
    size_t i;

    (void)state;
    for (i = 0; i < sizeof(themes) / sizeof(themes[0]); i++) {
        struct theme_style style = {themes[i].name, THEME_256, .vivid = false};

        assert_readable(&style, themes[i].least);
        style.vivid = true;
        assert_readable(&style, themes[i].least);
    }
}

/* Black and white backgrounds alike, when the terminal does not tell which it
 * is. */
static void theme_look_contrast_on_any_background(void **state)
{
    struct theme_style style = {THEME_TERMINAL, THEME_256, .vivid = false};
    enum theme_role role;
    int round;

    (void)state;
    for (round = 0; round < 2; round++, style.vivid = true) {
        assert_int_equal(theme_look(&style, ROLE_TEXT, ROLE_TEXT).back, -1);
        for (role = ROLE_TEXT; role < ROLE_RULE; role++) {
            short color = theme_look(&style, role, ROLE_TEXT).color;

            if (color >= 0) {
                assert_true(contrast(color, 16) >= 3.6);
                assert_true(contrast(color, 231) >= 3.6);
            }
        }
    }
}

/* Roles of the table of the specification (terminal theme). */
static void theme_look_roles(void **state)
{
    struct theme_style style = {THEME_TERMINAL, THEME_256, .vivid = false};

    (void)state;
    assert_int_equal(theme_look(&style, ROLE_HAVE, ROLE_TEXT).color, 32);
    assert_int_equal(theme_look(&style, ROLE_OUT, ROLE_TEXT).color, 166);
    assert_int_equal(theme_look(&style, ROLE_ERROR, ROLE_TEXT).color, 161);
    assert_int_equal(theme_look(&style, ROLE_FRAME, ROLE_TEXT).color, 243);
    style.colors = THEME_8;
    assert_int_equal(theme_look(&style, ROLE_HAVE, ROLE_TEXT).color, 6);
    assert_int_equal(theme_look(&style, ROLE_ERROR, ROLE_TEXT).color, 1);
    style.colors = THEME_MONO;
    assert_int_equal(theme_look(&style, ROLE_ERROR, ROLE_TEXT).color, -1);
    assert_int_equal(theme_look(&style, ROLE_ERROR, ROLE_TEXT).attributes,
                     THEME_REVERSE);
}

/* Without colours no theme and no palette brings one. */
static void theme_look_mono_is_one(void **state)
{
    struct theme_style style = {THEME_TERMINAL, THEME_MONO, .vivid = true};
    enum theme_role role;

    (void)state;
    for (style.name = THEME_TERMINAL; style.name < THEME_NAMES; style.name++) {
        assert_int_equal(theme_look(&style, ROLE_TEXT, ROLE_TEXT).back, -1);
        for (role = ROLE_TEXT; role < ROLE_COUNT; role++) {
            assert_int_equal(theme_look(&style, role, ROLE_TEXT).color, -1);
        }
    }
}

/* Eight colours never ask for a ninth, and none is that of its background. */
static void theme_look_few_colors(void **state)
{
    struct theme_style style = {THEME_TERMINAL, THEME_8, .vivid = true};
    enum theme_role role;

    (void)state;
    for (style.name = THEME_TERMINAL; style.name < THEME_NAMES; style.name++) {
        for (role = ROLE_TEXT; role < ROLE_ROW; role++) {
            struct theme_look look = theme_look(&style, role, ROLE_TEXT);

            assert_true(look.color < 8);
            assert_true(look.color < 0 ||
                        look.color !=
                            theme_look(&style, ROLE_TEXT, ROLE_TEXT).back);
        }
    }
}

static const enum theme_role signals[] = {ROLE_HAVE, ROLE_OUT, ROLE_WARNING,
                                          ROLE_ERROR, ROLE_FRAME};
enum { SIGNALS = sizeof(signals) / sizeof(signals[0]) };

static double cube_root(double x)
{
    double root = 1;

    for (int i = 0; i < 60; i++) {
        root = (2 * root + x / (root * root)) / 3;
    }
    return root;
}

/* CIELAB of a colour for usual, protan and deutan eyes (Machado, 2009).
 */
static void see(int number, int eye, double lab[3])
{
    static const double eyes[][9] = {
        {1, 0, 0, 0, 1, 0, 0, 0, 1},
        {0.152, 1.053, -0.205, 0.115, 0.786, 0.099, -0.004, -0.048, 1.052},
        {0.367, 0.861, -0.228, 0.280, 0.673, 0.047, -0.012, 0.043, 0.969}};
    const double *m = eyes[eye];
    double r = weigh(number, m[0], m[1], m[2]);
    double g = weigh(number, m[3], m[4], m[5]);
    double b = weigh(number, m[6], m[7], m[8]);
    double y = cube_root(0.2126 * r + 0.7152 * g + 0.0722 * b);

    lab[0] = 116 * y;
    lab[1] = 500 * (cube_root(0.4339 * r + 0.3762 * g + 0.1899 * b) - y);
    lab[2] = 200 * (y - cube_root(0.0177 * r + 0.1095 * g + 0.8728 * b));
}

static void assert_apart(int one, int other)
{
    for (int eye = 0; eye < 3; eye++) {
        double a[3], b[3], square = 0;

        see(one, eye, a);
        see(other, eye, b);
        for (int i = 0; i < 3; i++) {
            square += (a[i] - b[i]) * (a[i] - b[i]);
        }
        if (square < 20 * 20) {
            fail_msg("%d and %d are too near for eye %d", one, other, eye);
        }
    }
}

/* They differ for all eyes, and can be read on the row in use. */
static void theme_look_signals(void **state)
{
    struct theme_style style = {THEME_TERMINAL, .colors = THEME_256};

    (void)state;
    for (style.found = THEME_DARK; style.found <= THEME_LIGHT; style.found++) {
        assert_int_equal(theme_look(&style, ROLE_TEXT, ROLE_TEXT).color, -1);
        for (int i = 0; i < SIGNALS; i++) {
            struct theme_look look = theme_look(&style, signals[i], ROLE_ROW);

            assert_true(contrast(look.color, look.back) >= 3.35);
            for (int k = 0; k < i; k++) {
                assert_apart(theme_look(&style, signals[i], ROLE_TEXT).color,
                             theme_look(&style, signals[k], ROLE_TEXT).color);
            }
        }
    }
}

static void theme_look_peers_differ(void **state)
{
    struct theme_style style = {THEME_TERMINAL, .colors = THEME_8};

    (void)state;
    for (; style.colors < THEME_COLORS; style.colors++) {
        for (style.name = 0; style.name < THEME_NAMES; style.name++) {
            for (int a = 0; a < THEME_MAIN_HUES; a++) {
                for (int b = 0; b < a; b++) {
                    int x =
                        theme_look(&style, theme_tone(a, TONE_FULL), ROLE_TEXT)
                            .color;
                    int y =
                        theme_look(&style, theme_tone(b, TONE_FULL), ROLE_TEXT)
                            .color;

                    assert_int_not_equal(x, y);
                    if (style.colors == THEME_256) {
                        assert_apart(x, y);
                    }
                }
            }
        }
    }
}

static void theme_look_eight_people_differ(void **state)
{
    struct theme_style style = {THEME_TERMINAL, .colors = THEME_8};

    (void)state;
    for (; style.colors < THEME_COLORS; style.colors++) {
        for (int i = 0; i < 8 * 8; i++) {
            struct theme_look a =
                theme_look(&style, theme_tone(i / 8, TONE_FULL), ROLE_TEXT);
            struct theme_look b =
                theme_look(&style, theme_tone(i % 8, TONE_FULL), ROLE_TEXT);

            assert_int_equal(a.color == b.color && a.attributes == b.attributes,
                             i / 8 == i % 8);
        }
    }
}

static void assert_on_bar(const struct theme_style *style, enum theme_role role)
{
    struct theme_look plain = theme_look(style, role, ROLE_TEXT);
    struct theme_look look = theme_look(style, role, ROLE_ROW);

    if (style->colors == THEME_MONO) {
        assert_true((look.attributes ^ plain.attributes) & THEME_REVERSE);
        return;
    }
    assert_int_equal(look.back, theme_look(style, ROLE_TEXT, ROLE_ROW).back);
    assert_true(look.back >= 0);
    assert_int_not_equal(look.back, plain.back);
    assert_int_not_equal(look.back, look.color);
    if (style->found == THEME_TERMINAL) { /* its own text may be any colour */
        assert_true(look.color >= 0);
    }
}

static void theme_look_selection_is_a_bar(void **state)
{
    struct theme_style style = {0};

    (void)state;
    for (; style.colors < THEME_COLORS; style.colors++) {
        for (style.name = 0; style.name < THEME_NAMES; style.name++) {
            for (style.found = 0; style.found <= THEME_LIGHT; style.found++) {
                for (enum theme_role role = 0; role < ROLE_ROW; role++) {
                    assert_on_bar(&style, role);
                }
            }
        }
    }
}

static void theme_of_answer_any_text(void **state)
{
    (void)state;
    assert_int_equal(theme_of_answer("11;rgb:1c1c/1c1c/1c1c"), THEME_DARK);
    assert_int_equal(theme_of_answer("11;rgb:fd/f6/E3"), THEME_LIGHT);
    assert_int_equal(theme_of_answer("11;rgb:0/0/f"), THEME_DARK);
    assert_int_equal(theme_of_answer("11;rgb:ffff/ffff"), THEME_TERMINAL);
    assert_int_equal(theme_of_answer("11;rgb:fffffffff/0/0"), THEME_TERMINAL);
    assert_int_equal(theme_of_answer(""), THEME_TERMINAL);
}

static void theme_colors_for_settings(void **state)
{
    (void)state;
    assert_int_equal(theme_colors_for(NULL, NULL, 256), THEME_256);
    assert_int_equal(theme_colors_for("auto", NULL, 8), THEME_8);
    assert_int_equal(theme_colors_for("auto", NULL, 0), THEME_MONO);
    assert_int_equal(theme_colors_for("auto", NULL, -1), THEME_MONO);
    assert_int_equal(theme_colors_for("auto", "1", 256), THEME_MONO);
    assert_int_equal(theme_colors_for("auto", "", 256), THEME_256);
    assert_int_equal(theme_colors_for("always", "1", 256), THEME_256);
    assert_int_equal(theme_colors_for("never", NULL, 256), THEME_MONO);
    assert_int_equal(theme_colors_for("8", NULL, 256), THEME_8);
    assert_int_equal(theme_colors_for("16", NULL, 256), THEME_8);
    assert_int_equal(theme_colors_for("256", "1", 256), THEME_256);
    assert_int_equal(theme_colors_for("256", NULL, 8), THEME_8);
    assert_int_equal(theme_colors_for("always", NULL, 0), THEME_MONO);
    assert_int_equal(theme_colors_for("auto", NULL, 0x1000000), THEME_256);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(theme_look_contrast_of_themes),
        cmocka_unit_test(theme_look_contrast_on_any_background),
        cmocka_unit_test(theme_look_roles),
        cmocka_unit_test(theme_look_mono_is_one),
        cmocka_unit_test(theme_look_few_colors),
        cmocka_unit_test(theme_look_signals),
        cmocka_unit_test(theme_look_peers_differ),
        cmocka_unit_test(theme_look_eight_people_differ),
        cmocka_unit_test(theme_look_selection_is_a_bar),
        cmocka_unit_test(theme_of_answer_any_text),
        cmocka_unit_test(theme_colors_for_settings),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
