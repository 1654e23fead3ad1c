/* SPDX-License-Identifier: MIT */
#include "config.h"

#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>
#include <stdlib.h>

#include "tui/plain/prose.h"

static void expect_wrapped(const char *text, int columns, const char *expected)
{
    char *wrapped = prose_wrap(text, columns, false);

    assert_string_equal(wrapped, expected);
    free(wrapped);
}

static void prose_wrap_at_words(void **state)
{
    (void)state;
    expect_wrapped("one two three\n\nfour", 7, "one two\nthree\n\nfour");
    expect_wrapped("a question: ", 11, "a question: ");
    expect_wrapped("it has 150 MiB", 11, "it has\n150 MiB");
    expect_wrapped("  ls  see it all", 12, "  ls  see it\n      all");
    expect_wrapped("  versions  see it all", 14, "  versions\n    see it all");
    expect_wrapped("one  two three ", 0, "one  two three ");
}

static void prose_wrap_keeps_what_is_copied(void **state)
{
    (void)state;
    expect_wrapped("    p2ptui join a b\n", 8, "    p2ptui join a b\n");
    expect_wrapped("    p2ptui get 'a;  b'", 8, "    p2ptui get 'a;  b'");
    expect_wrapped("try 'host start' now", 12, "try\n'host start'\nnow");
    expect_wrapped("run: p2ptui get a b; or", 12, "run:\np2ptui get a b;\nor");
    expect_wrapped("so p2ptui runs on", 12, "so p2ptui\nruns on");
    expect_wrapped("in /my old/a b.jpg it is", 9, "in\n/my old/a b.jpg\nit is");
    expect_wrapped("in " PROSE_BOLD "a b" PROSE_END ".", 5, "in\na b.");
    expect_wrapped("an ' alone is no quote", 10, "an ' alone\nis no\nquote");
}

static void prose_format_arguments_are_no_marks(void **state)
{
    char *safe =
        prose_format("{Saved} *%s* `%.*s`\n", "*a*\n\001\033", 1, "bc");
    char *styled = prose_wrap(safe, 80, true);

    (void)state;
    assert_string_equal(styled, "\033[1;32mSaved\033[0m \033[1m*a* \uFFFD\uFFFD"
                                "\033[0m \033[36mb\033[0m\n");
    free(styled);
    free(safe);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(prose_wrap_at_words),
        cmocka_unit_test(prose_wrap_keeps_what_is_copied),
        cmocka_unit_test(prose_format_arguments_are_no_marks),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
