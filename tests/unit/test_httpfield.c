/* SPDX-License-Identifier: MIT */
#include "config.h"

#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>

#include <cmocka.h>

#include <stdlib.h>
#include <string.h>

#include "util/buf.h"
#include "util/clock.h"
#include "util/mem.h"
#include "wire/httpfield.h"
#include "wire/httpreq.h"

#define ETAG "\"v1\""
#define BEFORE "Sun, 06 Nov 1994 08:49:36 GMT"
#define THEN "Sun, 06 Nov 1994 08:49:37 GMT"

enum { MODIFIED = 784111777 /* THEN */ };

static const struct httpreq *parse(const char *method, const char *fields)
{
    static struct httpreq request;
    char *head =
        mem_printf("%s / HTTP/1.1\r\nHost: x\r\n%s\r\n\r\n", method, fields);

    assert_int_equal(httpreq_parse(head, strlen(head), &request), strlen(head));
    free(head);
    return &request;
}

static void assert_text(struct buf *b, const char *text)
{
    assert_int_equal(buf_append(b, "", 1), 0);
    assert_string_equal((char *)buf_head(b), text);
    buf_clear(b);
}

/* The examples of RFC 9110 14.1.2, and the order of 13.2.2. */
static void httpfield_select_by_table(void **state)
{
    static const struct {
        const char *fields;
        struct httpfield_range range;
    } rows[] = {
        {"A: b", {200, 0, 10000}},
        {"Range: bytes=0-499", {206, 0, 500}},
        {"range: BYTES=500-999", {206, 500, 500}},
        {"Range: bytes=-500", {206, 9500, 500}},
        {"Range: bytes=9500-", {206, 9500, 500}},
        {"Range: bytes=0-", {206, 0, 10000}},
        {"Range: bytes=9999-10000", {206, 9999, 1}},
        {"Range: bytes=-10001", {206, 0, 10000}},
        {"Range: bytes=1-99999999999999999999999", {206, 1, 9999}},
        {"Range: bytes=18446744073709551617-", {416, 0, 0}},
        {"Range: bytes=10000-", {416, 0, 0}},
        {"Range: bytes=-0", {416, 0, 0}},
        {"Range: bytes=0-0,-1", {200, 0, 10000}},
        {"Range: bytes=0-1\r\nRange: bytes=2-3", {200, 0, 10000}},
        {"Range: bytes=5-4", {200, 0, 10000}},
        {"Range: bytes=-", {200, 0, 10000}},
        {"Range: bytes=5", {200, 0, 10000}},
        {"Range: bytes=+5-", {200, 0, 10000}},
        {"Range: lines=0-1", {200, 0, 10000}},
        {"Range: bytes=1-\r\nIf-Range: " ETAG, {206, 1, 9999}},
        {"Range: bytes=1-\r\nIf-Range: W/" ETAG, {200, 0, 10000}},
        {"Range: bytes=10000-\r\nIf-Range: \"v0\"", {200, 0, 10000}},
        {"Range: bytes=1-\r\nIf-Match: \"v0\", " ETAG, {206, 1, 9999}},
        {"Range: bytes=1-\r\nIf-Match: \"v0\"", {412, 0, 0}},
        {"If-Match: W/" ETAG "\r\nIf-None-Match: *", {412, 0, 0}},
        {"If-Match: *\r\nIf-None-Match: *", {304, 0, 0}},
        {"Range: bytes=1-\r\nIf-None-Match: \"v0\", W/" ETAG, {304, 0, 0}},
        {"If-None-Match: " ETAG "\r\nIf-None-Match: \"v0\"", {304, 0, 0}},
        {"If-None-Match: \"v11\"", {200, 0, 10000}},
        {"If-Modified-Since: " THEN, {304, 0, 0}},
        {"If-Modified-Since: " BEFORE, {200, 0, 10000}},
        {"If-Modified-Since: Sunday, 06-Nov-94 08:49:37 GMT", {304, 0, 0}},
        {"If-Modified-Since: Monday, 01-Jan-01 00:00:00 GMT", {304, 0, 0}},
        {"If-Modified-Since: Sun Nov  6 08:49:37 1994", {304, 0, 0}},
        {"If-Modified-Since: Wed Nov 16 08:49:37 1994", {304, 0, 0}},
        {"If-Modified-Since: Sun, 06 Nix 1995 08:49:37 GMT", {200, 0, 10000}},
        {"If-Modified-Since: " THEN ", " THEN, {200, 0, 10000}},
        {"If-Modified-Since: " THEN "\r\nIf-None-Match: \"v0\"",
         {200, 0, 10000}},
        {"If-Unmodified-Since: " BEFORE, {412, 0, 0}},
        {"If-Unmodified-Since: Sun Nov  6 08:49:36 1994", {412, 0, 0}},
        {"If-Unmodified-Since: yesterday", {200, 0, 10000}},
        {"If-Unmodified-Since: " BEFORE "\r\nIf-Match: " ETAG, {200, 0, 10000}},
        {"Range: bytes=1-\r\nIf-Unmodified-Since: " THEN, {206, 1, 9999}},
        {"Range: bytes=1-\r\nIf-Range: " THEN, {200, 0, 10000}},
    };

    (void)state;
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        struct httpfield_range got = httpfield_select(
            parse("GET", rows[i].fields), ETAG, 10000, MODIFIED);

        if (got.status != rows[i].range.status ||
            got.first != rows[i].range.first ||
            got.length != rows[i].range.length) {
            fail_msg("%s: %d", rows[i].fields, got.status);
        }
    }
}

/* For HEAD, for an empty file, and when its end was not kept. */
static void httpfield_select_ignores_range(void **state)
{
    char *long_one = mem_printf("Range: bytes=0-%0300d", 7);

    (void)state;
    assert_int_equal(
        httpfield_select(parse("HEAD", "Range: bytes=1-"), ETAG, 9, 0).status,
        200);
    assert_int_equal(
        httpfield_select(parse("GET", "Range: bytes=-1"), ETAG, 0, 0).status,
        200);
    assert_int_equal(
        httpfield_select(parse("GET", long_one), ETAG, 9, 0).status, 200);
    free(long_one);
}

/* Its Last-Modified is the time of each answer, so no resume would pass. */
static void httpfield_select_file_from_the_future(void **state)
{
    const struct httpreq *r = parse("GET", "If-Unmodified-Since: " THEN);

    (void)state;
    assert_int_equal(httpfield_select(r, ETAG, 9, INT64_MAX).status, 200);
}

static void httpfield_language_by_weight(void **state)
{
    static const char *const tags[] = {"en", "de", "es", "zh_CN"};
    static const char *const rows[][2] = {
        {"", "en"},
        {"*", "en"},
        {"fr, del", "en"},
        {"de;q=0", "en"},
        {"DE-at,en;q=0.9", "de"},
        {"es,de", "es"},
        {"fr, en;q=0.45, zh-Hans-CN ; q=0.5", "zh_CN"},
        {",;,de;q=0.999,es;q=1.0", "es"},
    };

    (void)state;
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        char *field = mem_printf("Accept-Language: %s", rows[i][0]);

        assert_string_equal(
            tags[httpfield_language(parse("GET", field), tags, 4)], rows[i][1]);
        free(field);
    }
}

static void httpfield_add_file_golden(void **state)
{
    const struct httpfield_range part = {206, UINT64_C(1) << 32, 2};
    const struct httpfield_range none = {.status = 416};
    struct buf b;

    (void)state;
    clock_freeze(0, 784111777);
    buf_init(&b, 1000);
    assert_int_equal(httpfield_add_file(&b, &part, ETAG, 5000000000, 60), 0);
    assert_text(&b,
                "ETag: \"v1\"\r\nAccept-Ranges: bytes\r\n"
                "Last-Modified: Thu, 01 Jan 1970 00:01:00 GMT\r\n"
                "Content-Range: bytes 4294967296-4294967297/5000000000\r\n");
    assert_int_equal(httpfield_add_file(&b, &none, ETAG, 7, INT64_MAX), 0);
    assert_text(&b, "ETag: \"v1\"\r\nAccept-Ranges: bytes\r\n"
                    "Last-Modified: Sun, 06 Nov 1994 08:49:37 GMT\r\n"
                    "Content-Range: bytes */7\r\n");
    buf_close(&b);
    clock_thaw();
}

static void httpfield_add_disposition_keeps_names_text(void **state)
{
    const struct httpreq *r = parse("GET", "User-Agent: Wget/1.21");
    struct buf b;

    (void)state;
    buf_init(&b, 1000);
    assert_int_equal(
        httpfield_add_disposition(&b, r, true, "\xe2\x82\xac rates"), 0);
    assert_text(&b, "Content-Disposition: inline; filename=\"___ rates\"; "
                    "filename*=UTF-8''%E2%82%AC%20rates\r\n");
    assert_int_equal(httpfield_add_disposition(&b, r, false, "a\"\\\r\n%41;'"),
                     0);
    assert_text(&b, "Content-Disposition: attachment; filename=\"a_____41_'\"; "
                    "filename*=UTF-8''a%22%5C%0D%0A%2541%3B%27\r\n");
    r = parse("GET", "User-Agent: curl/7.88.1");
    assert_int_equal(httpfield_add_disposition(&b, r, false, "é%;\"\\\n"), 0);
    assert_text(&b, "Content-Disposition: attachment; filename=\"é%;___\"; "
                    "filename*=UTF-8''%C3%A9%25%3B%22%5C%0A\r\n");
    buf_close(&b);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(httpfield_select_by_table),
        cmocka_unit_test(httpfield_select_ignores_range),
        cmocka_unit_test(httpfield_select_file_from_the_future),
        cmocka_unit_test(httpfield_language_by_weight),
        cmocka_unit_test(httpfield_add_file_golden),
        cmocka_unit_test(httpfield_add_disposition_keeps_names_text),
    };

    return cmocka_run_group_tests_name("wire/httpfield", tests, NULL, NULL);
}
