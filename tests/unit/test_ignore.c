/* SPDX-License-Identifier: MIT */
#include "config.h"

#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>

#include <stdlib.h>
#include <string.h>

#include "msgq/leftout.h"
#include "util/mem.h"
#include "wire/ignore.h"
#include "wire/ignore_lines.h"

/* The rules and examples of gitignore(5). */
static void ignore_match_as_git(void **state)
{
    enum { NO, OUT, IN, THROUGH };
    static const struct {
        const char *text, *path;
        bool is_directory;
        int verdict;
    } cases[] = {
        {"*.o", "a/b.o", false, OUT},
        {"*.o", "a.o/b", false, NO},
        {"*.o\n!keep.o", "a/keep.o", false, IN},
        {"!keep.o\n*.o", "keep.o", false, OUT},
        {"#a\n\n", "#a", false, NO},
        {"\\#a", "#a", false, OUT},
        {"\\!a", "!a", false, OUT},
        {"a  \r\n", "a", false, OUT},
        {"a\\  ", "a ", false, OUT},
        {"a\\", "a", false, NO},
        {"frotz/", "a/frotz", true, OUT},
        {"frotz/", "frotz", false, NO},
        {"doc/frotz/", "a/doc/frotz", true, NO},
        {"/a", "a", false, OUT},
        {"/a", "b/a", false, NO},
        {"foo/*", "foo/bar", true, OUT},
        {"foo/*", "foo/bar/x", false, NO},
        {"**/foo/bar", "foo/bar", false, OUT},
        {"**/foo/bar", "foo/x/foo/bar", false, OUT},
        {"abc/**", "abc", true, NO},
        {"abc/**", "abc/x/y", false, OUT},
        {"a/**/b", "a/b", false, OUT},
        {"a/**/b", "a/x/y/b", false, OUT},
        {"a/x**/b", "a/x/y/b", false, NO},
        {"[a-c]?.txt", "b1.txt", false, OUT},
        {"[!a-c]*", "b1", false, NO},
        {"*", ".hidden", false, OUT},
        {"/\n!\n", "a", true, NO},
        {"*\n!*/", "a/b", true, THROUGH},
        {"*\n!a/**", "a/b", true, THROUGH},
        {"*\n!*.jpg", "a.jpg", false, IN},
        {"*\n!*/\nb/", "a/b", true, OUT},
        {"*\n!b/\n!*/", "a/b", true, IN},
        {"*\n!*/\n!b/", "a/b", true, IN},
        {"*.o\n!*/", "a/b", true, IN},
    };

    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct ignore *g = ignore_parse(cases[i].text);

        if ((int)ignore_match(g, cases[i].path, cases[i].is_directory) !=
            cases[i].verdict) {
            fail_msg("%s: %s", cases[i].text, cases[i].path);
        }
        ignore_free(g);
    }
}

static void ignore_match_other_spellings(void **state)
{
    static const struct {
        const char *text, *path;
        bool is_excluded;
    } cases[] = {
        {"sub\\diary.txt", "sub/diary.txt", true},
        {"sub\\*.raw", "sub/a.raw", true},
        {"private\\\r\n", "a/private", true},
        {".\\private", "private", true},
        {"\\a\\b", "a/b", true},
        {"**\\cache", "a/b/cache", true},
        {"B\xfcro", "B\xc3\xbcro", true},
        {"B\xfcro", "B\xfcro", true},
        {"Büro", "B\xfcro", true},
        {"Büro", "B\xe4ro", false},
        {"a\\.b", "a.b", true},
        {"*.key\n!a\\b.key", "a/b.key", true},
        {"\\*", "a", false},
        {"*\\**", "a/b", false},
        {"*\\?*", "a/b", false},
        {"a\\ ", "a", false},
        {"a\\\\b", "a/b", false},
        {"./private/", "private", true},
        {"./private", "a/private", false},
        {"./a/*\n!./a/b", "a/b", false},
        {"*\n!./a", "a", true},
        {"B\xc3\xbcro", "a/Bu\xcc\x88ro", true},
        {"Bu\xcc\x88ro/*", "B\xc3\xbcro/a", true},
        {"B\xfcro", "Bu\xcc\x88ro", true},
        {"B\xc3\xbcro/*\n!B\xc3\xbcro/a", "Bu\xcc\x88ro/a", false},
        {"*\n!B\xc3\xbcro", "Bu\xcc\x88ro", true},
        {"Bu*", "Bu\xcc\x88ro", true},
    };

    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct ignore *g = ignore_parse(cases[i].text);

        if ((ignore_match(g, cases[i].path, true) == IGNORE_EXCLUDED) !=
            cases[i].is_excluded) {
            fail_msg("%s: %s", cases[i].text, cases[i].path);
        }
        ignore_free(g);
    }
}

static void ignore_find_name_that_is_not_utf8(void **state)
{
    static const struct {
        const char *text, *path;
        bool is_uncertain;
    } cases[] = {
        {"сад", "a/\xf1\xe0\xe4", true},
        {"!*\n日本", "\x93\xfa\x96\x7b", true},
        {"сад\n!*.jpg", "\xf1.jpg", false},
        {"сад/", "\xf1\xe0\xe4", false},
        {"сад", "дом", false},
        {"сад", "\xf1/a", false},
        {"# сад\n!дом\n*.raw", "\xf1\xe0\xe4", false},
    };

    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct ignore *g = ignore_parse(cases[i].text);
        const struct ignore_hit hit = ignore_find(g, cases[i].path, false);

        assert_int_equal(hit.is_uncertain, cases[i].is_uncertain);
        assert_int_equal(hit.verdict == IGNORE_EXCLUDED, hit.is_uncertain);
        ignore_free(g);
    }
}

static void ignore_is_litter_by_name(void **state)
{
    static const char *const litter[] = {
        ".DS_Store",     "._a.jpg",          "Icon\r",          "thumbs.db",
        "Desktop.ini",   "lost+found",       ".Trash-1000",     "~$letter.docx",
        ".~lock.a.odt#", ".a.txt.swp",       ".#a.c",           "#a.c#",
        "@eaDir",        "#recycle",         ".@__thumb",       "@Recycle",
        "$RECYCLE.BIN",  "$Recycle.Bin",     ".Trashes",        ".trash",
        ".dtrash",       ".trashed-1-a.jpg", ".pending-1-a.jpg"};
    static const char *const others[] = {"Icon",          ".git",   "a.swp",
                                         ".a.swf",        "#1.txt", "~a",
                                         "Thumbs.db.txt", "recycle"};

    (void)state;
    for (size_t i = 0; i < sizeof litter / sizeof litter[0]; i++) {
        assert_true(ignore_is_litter(litter[i]));
    }
    for (size_t i = 0; i < sizeof others / sizeof others[0]; i++) {
        assert_false(ignore_is_litter(others[i]));
    }
}

static void ignore_is_litter_path_of_sync_programs(void **state)
{
    (void)state;
    assert_true(ignore_is_litter_path("a/.stfolder"));
    assert_true(ignore_is_litter_path("a/.sync/Archive"));
    assert_true(ignore_lies_in_litter(".sync/Archive/2025/a.jpg"));
    assert_false(ignore_lies_in_litter("Archive/a.jpg"));
    assert_false(ignore_lies_in_litter("my.sync/Archive/a.jpg"));
    assert_false(ignore_is_litter(".stversions")); /* it needs consent */
}

/* Much litter is counted, and does not push a failure out of the list. */
static void leftout_add_past_the_limit(void **state)
{
    struct leftout l = {0};
    struct leftout_entry entry;
    const char *at;
    char *text;

    (void)state;
    for (int i = 0; i < 3 * LEFTOUT_NAMED_MAX; i++) {
        leftout_add(&l, "Thumbs.db", LEFTOUT_LITTER);
    }
    leftout_add(&l, "a\tb\n\xfc\xc3\xa9", LEFTOUT_PERMISSION);
    assert_int_equal(l.total, 3 * LEFTOUT_NAMED_MAX + 1);
    assert_int_equal(l.count, LEFTOUT_NAMED_MAX + 1);
    at = text = leftout_text(&l);
    assert_true(leftout_next(&at, &entry));
    assert_int_equal(entry.cause, LEFTOUT_PERMISSION);
    assert_string_equal(entry.path, "a%09b%0A%FC\xc3\xa9");
    free(entry.path);
    free(text);
    leftout_close(&l);
}

static uint64_t lines_sum(const char *text)
{
    struct ignore *g = ignore_parse(text);
    const uint64_t sum = ignore_find(g, "a/cache", true).lines_sum;

    ignore_free(g);
    return sum;
}

static void ignore_find_sums_matching_lines(void **state)
{
    (void)state;
    assert_true(lines_sum("cache") == lines_sum("*.o\ncache/"));
    assert_true(lines_sum("cache") == lines_sum("**/cache/"));
    assert_true(lines_sum("cache") != lines_sum("a/*\ncache"));
    assert_true(lines_sum("a/cache") != lines_sum("**/a/cache"));
}

static void ignore_find_folds_only_exclusions(void **state)
{
    struct ignore *g =
        ignore_parse("*.mov\n!keep.mov\n/Trip/[a-c]*/\n\xc3\xa4");

    (void)state;
    assert_int_equal(ignore_match(g, "A.MOV", false), IGNORE_NO_MATCH);
    assert_int_equal(ignore_find(g, "A.MOV", false).verdict, IGNORE_EXCLUDED);
    assert_int_equal(ignore_find(g, "keep.mov", false).verdict,
                     IGNORE_INCLUDED);
    assert_int_equal(ignore_find(g, "KEEP.mov", false).verdict,
                     IGNORE_EXCLUDED);
    assert_string_equal(ignore_find(g, "tRIP/Bills", true).line,
                        "/Trip/[a-c]*/");
    assert_int_equal(ignore_find(g, "\xc3\x84", false).verdict,
                     IGNORE_EXCLUDED);
    ignore_free(g);
}

static void ignore_line_for_names_its_path(void **state)
{
    static const char *const paths[] = {"a/.env", "#a [1]*?", "!a\\b ",
                                        "\xc3\xa4"};

    (void)state;
    for (size_t i = 0; i < sizeof paths / sizeof paths[0]; i++) {
        char *line = ignore_line_for(paths[i]),
             *negated = mem_printf("!%s", line);
        struct ignore *out = ignore_parse(line), *in = ignore_parse(negated);

        assert_int_equal(ignore_match(out, paths[i], false), IGNORE_EXCLUDED);
        assert_true(ignore_names(in, paths[i], false));
        assert_false(ignore_names(out, paths[i], false));
        ignore_free(in);
        ignore_free(out);
        free(negated);
        free(line);
    }
}

static bool excludes(const char *text, const char *path)
{
    struct ignore *g = ignore_parse(text);
    const bool result = ignore_match(g, path, false) == IGNORE_EXCLUDED;

    ignore_free(g);
    return result;
}

enum { LINE_CHOICES = 5, TEXTS = LINE_CHOICES * LINE_CHOICES * LINE_CHOICES };

static char *numbered_text(int number)
{
    static const char *const lines[LINE_CHOICES] = {"", "a*", "*b", "!a*",
                                                    "!ab"};

    return mem_printf("%s\n%s\n%s", lines[number % LINE_CHOICES],
                      lines[number / LINE_CHOICES % LINE_CHOICES],
                      lines[number / LINE_CHOICES / LINE_CHOICES]);
}

static void ignore_lines_uncovered_loses_no_exclusion(void **state)
{
    static const char *const paths[] = {"a", "b", "ab", "axb"};

    (void)state;
    for (int pair = 0; pair < TEXTS * TEXTS; pair++) {
        char *text = numbered_text(pair / TEXTS);
        char *other = numbered_text(pair % TEXTS);
        char *rest = ignore_lines_uncovered(text, other);

        for (size_t i = 0; i < sizeof paths / sizeof paths[0]; i++) {
            assert_true(excludes(other, paths[i]) ||
                        excludes(rest, paths[i]) == excludes(text, paths[i]));
            assert_true(excludes(text, paths[i]) || !excludes(rest, paths[i]));
        }
        assert_true(strcmp(text, other) != 0 || *rest == '\0');
        free(rest);
        free(other);
        free(text);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(ignore_match_as_git),
        cmocka_unit_test(ignore_lines_uncovered_loses_no_exclusion),
        cmocka_unit_test(ignore_match_other_spellings),
        cmocka_unit_test(ignore_find_folds_only_exclusions),
        cmocka_unit_test(ignore_find_sums_matching_lines),
        cmocka_unit_test(ignore_line_for_names_its_path),
        cmocka_unit_test(ignore_find_name_that_is_not_utf8),
        cmocka_unit_test(ignore_is_litter_by_name),
        cmocka_unit_test(ignore_is_litter_path_of_sync_programs),
        cmocka_unit_test(leftout_add_past_the_limit),
    };

    return cmocka_run_group_tests_name("util/ignore", tests, NULL, NULL);
}
