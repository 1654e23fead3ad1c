/* SPDX-License-Identifier: MIT */
#include "config.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "util/err.h"
#include "util/textfile.h"

#define BYTES(literal) (const uint8_t *)(literal), sizeof(literal) - 1

/* It gives `expected`, and is written back byte for byte. */
static void check(const uint8_t *data, size_t size, const char *expected)
{
    struct textfile_form form;
    char *text, *saved;

    assert_int_equal(textfile_decode("f", data, size, &text, &form, NULL), 0);
    assert_string_equal(text, expected);
    saved = textfile_format(text, &form);
    assert_string_equal(saved, (const char *)data);
    free(saved);
    free(text);
}

static void every_form_gives_the_same_text(void **state)
{
    (void)state;
    check(BYTES("x\nü\n"), "x\nü\n");
    check(BYTES("x\r\nü\r\n"), "x\nü\n");
    check(BYTES("x\rü\r"), "x\nü\n");
    check(BYTES("\xef\xbb\xbfx\r\nü"), "x\nü");
    check(BYTES("x"), "x");
    check(BYTES(""), "");
}

static void check_refused(const uint8_t *data, size_t size, const char *why)
{
    struct err e;
    char *text;

    assert_int_equal(textfile_decode("f", data, size, &text, NULL, &e),
                     P2P_EINVAL);
    assert_non_null(strstr(e.text, why));
}

static void what_is_no_text_is_named(void **state)
{
    (void)state;
    check_refused(BYTES("one\nt\0o\n"), "f:2: not UTF-8");
    check_refused(BYTES("one\r\n\rGr\xfc\xdf"), "f:3: not UTF-8");
    check_refused(BYTES("\xff\xfex\0"), "f:1: not UTF-8");
    check_refused(BYTES("x\0\n\0"), "iconv -f");
    check_refused(BYTES("x\n\0"), "f:2:");
    check_refused(BYTES("\xef\xbb"), "f:1:");
}

static void concatenated_files_lose_their_marks(void **state)
{
    char text[] = "\xef\xbb\xbfx\r\n\xef\xbb\xbfy\r\r";

    (void)state;
    text[textfile_normalize(text, strlen(text), NULL)] = '\0';
    assert_string_equal(text, "x\ny\n\n");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(every_form_gives_the_same_text),
        cmocka_unit_test(what_is_no_text_is_named),
        cmocka_unit_test(concatenated_files_lose_their_marks),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
