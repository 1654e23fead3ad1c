/* SPDX-License-Identifier: MIT */
/* What a real terminal shows: colours and attributes of each role, the kinds
 * of terminals, character sets, and the cursor on the focus.
 */
#include "config.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <cmocka.h>

#include "tests/tui/pty.h"
#include "util/clock.h"

static struct pty pty;

static void start(const char *term, const char *locale, const char *environment,
                  const char *setting)
{
    struct pty_run run = {.term = term,
                          .locale = locale,
                          .environment = environment,
                          .arguments = {pty_demo(), "--set", setting}};

    pty_open(&pty, &run);
    pty_wait_text(&pty, "old-roadmap.odp", true);
    pty_type(&pty, "jj"); /* the file that is loaded from many */
    pty_wait_text(&pty, "bob 28%", true);
    pty_wait_idle(&pty);
}

static int tear_down(void **state)
{
    (void)state;
    if (pty.vterm != NULL) {
        pty_close(&pty);
        memset(&pty, 0, sizeof(pty));
    }
    return 0;
}

static VTermScreenCell cell_of(const char *text)
{
    int x, y;

    if (!pty_find(&pty, text, &x, &y)) {
        fail_msg("%s is not on the screen", text);
    }
    return pty_cell(&pty, x, y);
}

/* The number of its colour, or -1 for the terminal's own. */
static int color_of(const char *text)
{
    VTermScreenCell cell = cell_of(text);

    return VTERM_COLOR_IS_DEFAULT_FG(&cell.fg) ? -1
           : VTERM_COLOR_IS_INDEXED(&cell.fg)  ? cell.fg.indexed.idx
                                               : -2;
}

static int background_of(const char *text)
{
    VTermScreenCell cell = cell_of(text);

    return VTERM_COLOR_IS_DEFAULT_BG(&cell.bg) ? -1
           : VTERM_COLOR_IS_INDEXED(&cell.bg)  ? cell.bg.indexed.idx
                                               : -2;
}

static void assert_no_color(void)
{
    int x, y;

    for (y = 0; y < pty.height; y++) {
        for (x = 0; x < pty.width; x++) {
            VTermScreenCell cell = pty_cell(&pty, x, y);

            assert_true(VTERM_COLOR_IS_DEFAULT_FG(&cell.fg));
            assert_true(VTERM_COLOR_IS_DEFAULT_BG(&cell.bg));
        }
    }
}

/* ---- Colours ---------------------------------------------------------- */

static void colors_256(void **state)
{
    (void)state;
    start("xterm-256color", NULL, NULL, "look.color=auto");
    assert_int_equal(color_of("─ Groups"), 241);
    assert_int_equal(color_of("owner"), 243);
    assert_int_equal(color_of("■ bob"), 99);
    assert_int_equal(color_of("↑"), 166);
    assert_int_equal(color_of("━ Files"), 32);
    assert_int_equal(color_of("film-club"), -1); /* text */
    assert_int_equal(background_of("film-club"), -1);
    assert_true(cell_of("? Help").attrs.bold);
}

static void colors_8(void **state)
{
    (void)state;
    start("xterm-256color", NULL, NULL, "look.color=8");
    assert_int_equal(color_of("■ bob"), 5);
    assert_int_equal(color_of("↑"), 5);
    assert_int_equal(color_of("owner"), -1);
    assert_true(cell_of("?2").attrs.bold);
}

/* NO_COLOR means none at all; the attributes of the first column stay. */
static void colors_none(void **state)
{
    (void)state;
    start("xterm-256color", NULL, "NO_COLOR=1", "look.color=auto");
    assert_no_color();
    assert_true(cell_of("1 Home").attrs.reverse);
    assert_true(cell_of("━ Files").attrs.bold);
    tear_down(NULL);
    start("xterm-256color", NULL, NULL, "look.color=never");
    assert_no_color();
}

/* An empty NO_COLOR says nothing, and who asks for colours gets them. */
static void colors_despite_no_color(void **state)
{
    (void)state;
    start("xterm-256color", NULL, "NO_COLOR=", "look.color=auto");
    assert_int_equal(color_of("owner"), 243);
    tear_down(NULL);
    start("xterm-256color", NULL, "NO_COLOR=1", "look.color=always");
    assert_int_equal(color_of("owner"), 243);
}

static void themes_set_the_background(void **state)
{
    static const struct {
        const char *setting;
        int background, text;
    } themes[] = {{"look.theme=dark", 233, 252},
                  {"look.theme=light", 231, 235},
                  {"look.theme=contrast", 16, 231}};
    size_t i;
    int x, y;

    (void)state;
    for (i = 0; i < sizeof(themes) / sizeof(themes[0]); i++) {
        start("xterm-256color", NULL, NULL, themes[i].setting);
        assert_int_equal(color_of("film-club"), themes[i].text);
        for (y = 0; y < pty.height; y++) {
            for (x = 0; x < pty.width; x++) {
                VTermScreenCell cell = pty_cell(&pty, x, y);

                assert_true(VTERM_COLOR_IS_INDEXED(&cell.bg));
                if (y > pty_cursor(&pty).row) { /* below all grounds */
                    assert_int_equal(cell.bg.indexed.idx, themes[i].background);
                }
            }
        }
        tear_down(NULL);
    }
}

/* 252 on 233, and a black that is not the palette's. */
static void direct_colors(void **state)
{
    static const struct {
        const char *term, *setting, *text, *background;
    } all[] = {
        {"xterm-direct", "look.theme=dark", "[38:2::208:208:208m",
         "[48:2::18:18:18m"},
        {"xterm-direct16", "look.theme=light", "[38:2::0:95:215m",
         "[48:2::255:255:255m"},
        {"vte-direct", "look.theme=contrast", "[38;2;0;255;255m",
         "[48;2;1;1;1m"},
        {"xterm-direct256", "look.theme=dark", "[38;5;252m", "[48;5;233m"},
        {"vte-direct", "look.color=8", "[36m", "[35m"},
    };

    (void)state;
    for (size_t i = 0; i < sizeof(all) / sizeof(all[0]); i++) {
        struct pty_run run = {
            .term = all[i].term,
            .arguments = {pty_demo(), "--set", all[i].setting}};

        if (!pty_knows(all[i].term)) {
            print_message(
                "skipped: a terminfo entry of ncurses-term is missing\n");
            skip();
        }
        pty_open(&pty, &run);
        pty_wait_output(&pty, all[i].text);
        pty_wait_output(&pty, all[i].background);
        tear_down(NULL);
    }
}

static void wait_background(const char *text, int color)
{
    const int64_t end = clock_now_ms() + PTY_PATIENCE_MS;

    pty_wait_text(&pty, text, true);
    while (background_of(text) != color) {
        assert_true(clock_now_ms() < end && pty_take(&pty, PTY_PATIENCE_MS));
        pty_wait_text(&pty, text, true);
    }
}

/* A theme is changed while it runs, and everything is drawn anew in it. */
static void theme_changes_at_once(void **state)
{
    (void)state;
    start("xterm-256color", NULL, NULL, "look.theme=terminal");
    assert_int_equal(background_of("film-club"), -1);
    pty_type(&pty, ":theme dark\r");
    wait_background("film-club", 233);
    assert_int_equal(color_of("film-club"), 252);
    pty_type(&pty, ":theme terminal\r");
    wait_background("film-club", -1);
}

static void vivid_palette(void **state)
{
    (void)state;
    start("xterm-256color", NULL, NULL, "look.palette=vivid");
    assert_int_equal(color_of("✓"), 28);
}

/* ---- Cursor ----------------------------------------------------------- */

/* A screen reader follows the cursor: it is on the row in use, also while it
 * is hidden, and in the field when one types. */
static void cursor_is_on_the_focus(void **state)
{
    int x, y;

    (void)state;
    start("xterm-256color", NULL, NULL, "look.color=auto");
    assert_true(pty_find(&pty, "▌  debian", &x, &y));
    assert_int_equal(pty_cursor(&pty).row, y);
    assert_int_equal(pty_cursor(&pty).col, x);
    assert_int_equal(pty_cell(&pty, x + 3, y).bg.indexed.idx, 237);
    assert_int_equal(pty_cell(&pty, pty.width - 2, y).bg.indexed.idx, 237);
    assert_false(pty.cursor);
    pty_type(&pty, "\033[B");
    pty_wait_row(&pty, y + 1);
    pty_type(&pty, ":");
    pty_type(&pty, "abc");
    pty_wait_text(&pty, ":abc", true);
    assert_int_equal(pty_cursor(&pty).row, 22);
    assert_int_equal(pty_cursor(&pty).col, 4);
    assert_true(pty.cursor);
}

/* ---- Kinds of terminals ----------------------------------------------- */

static void looks_the_same_everywhere(void **state)
{
    static const char *const terms[] = {"xterm-256color",  "tmux-256color",
                                        "screen-256color", "vt220",
                                        "vt100",           "xterm"};
    char *first = NULL;
    size_t i;

    (void)state;
    for (i = 0; i < sizeof(terms) / sizeof(terms[0]); i++) {
        char *text;

        if (!pty_knows(terms[i])) {
            print_message("terminfo has no %s\n", terms[i]);
            continue;
        }
        start(terms[i], NULL, NULL,
              terms[i][0] == 'v' ? "look.color=8" : "look.color=never");
        text = pty_text(&pty);
        if (first == NULL) {
            first = text;
        } else {
            assert_string_equal(text, first);
            free(text);
        }
        if (strncmp(terms[i], "vt", 2) == 0) {
            assert_no_color();
        }
        tear_down(NULL);
    }
    free(first);
}

/* The Linux console has other signs, and eight colours. */
static void linux_console(void **state)
{
    (void)state;
    if (!pty_knows("linux")) {
        print_message("skipped: terminfo lacks the Linux console\n");
        skip();
    }
    start("linux", NULL, NULL, "look.color=auto");
    assert_int_equal(color_of("B bob"), 5);
    assert_false(pty_sent(&pty, "\033]"));
}

/* In the C locale nothing but ASCII is sent. */
static void ascii_in_locale_c(void **state)
{
    size_t i;
    int x, y;

    (void)state;
    start("xterm-256color", "C", NULL, "look.color=auto");
    assert_true(pty_find(&pty, "- Groups -", &x, &y));
    for (i = 0; i < pty.length; i++) {
        assert_true((unsigned char)pty.output[i] < 0x80);
    }
}

/* As after ssh from a computer that has a terminal and a locale of its own. */
static void unknown_xterm_and_locale(void **state)
{
    (void)state;
    start("xterm-unheard-of", "en_XX.UTF-8", NULL, "look.color=auto");
    assert_true(pty_sent(&pty, "\xe2\x94\x80"));
}

/* Refused with one sentence that names --plain, and status 2. */
static void refused_terminals(void **state)
{
    static const char *const terms[] = {"dumb", "no-such-terminal", ""};
    size_t i;

    (void)state;
    for (i = 0; i < sizeof(terms) / sizeof(terms[0]); i++) {
        struct pty_run run = {.term = terms[i], .arguments = {pty_demo()}};
        int status;

        pty_open(&pty, &run);
        status = pty_wait_end(&pty);
        assert_true(WIFEXITED(status));
        assert_int_equal(WEXITSTATUS(status), 2);
        assert_true(pty_sent(&pty, "--plain"));
        assert_true(pty.length > 0 && pty.output[pty.length - 1] == '\n');
        assert_null(strchr(strchr(pty.output, '\n') + 1, '\n'));
        assert_null(strchr(pty.output, '\033'));
        tear_down(NULL);
    }
}

#define TEST(name) cmocka_unit_test_teardown(name, tear_down)

/* The terminal is asked, and its answer counts whenever it comes. */
static void colors_follow_the_background(void **state)
{
    (void)state;
    start("xterm-256color", NULL, NULL, "look.color=auto");
    assert_true(pty_sent(&pty, "\033]11;?"));
    pty_type(&pty, "\033]11;rgb:0000/0000/0000\033\\:");
    pty_wait_text(&pty, "Enter Run", true);
    assert_int_equal(color_of("━ Files"), 74);
    assert_int_equal(background_of("1 Home"), 24);
    pty_type(&pty, "\033]11;rgb:ffff/ffff/dddd\azzz");
    pty_wait_text(&pty, ":zzz", true);
    assert_int_equal(color_of("━ Files"), 26);
    assert_int_equal(background_of("━ Files"), -1);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(colors_256),
        TEST(colors_8),
        TEST(colors_none),
        TEST(colors_despite_no_color),
        TEST(themes_set_the_background),
        TEST(direct_colors),
        TEST(theme_changes_at_once),
        TEST(vivid_palette),
        TEST(cursor_is_on_the_focus),
        TEST(looks_the_same_everywhere),
        TEST(linux_console),
        TEST(ascii_in_locale_c),
        TEST(unknown_xterm_and_locale),
        TEST(refused_terminals),
        TEST(colors_follow_the_background),
    };

    if (!pty_is_possible()) {
        return 77;
    }
    return cmocka_run_group_tests(tests, NULL, NULL);
}
