/* SPDX-License-Identifier: MIT */
/* A head that is taken was waited for at every earlier byte and does not
 * depend on what follows; a head that is refused stays refused. */
#include "config.h"

#include <string.h>

#include "tests/fuzz/fuzz.h"
#include "util/buf.h"
#include "util/err.h"
#include "wire/httpfield.h"
#include "wire/httpreq.h"

static struct httpreq request;
static struct httpreq other;

static bool is_status(int rv)
{
    return rv == -400 || rv == -411 || rv == -413 || rv == -414 || rv == -431 ||
           rv == -501 || rv == -505;
}

/* No control character survives in what the caller gets. */
static void check_text(const char *text, size_t size)
{
    const char *end = memchr(text, '\0', size);

    REQUIRE(end != NULL);
    for (; text < end; text++) {
        REQUIRE((unsigned char)*text >= ' ' && *text != 0x7f);
    }
}

/* A range lies inside the file. */
static void check_range(const struct httpreq *r, uint64_t size)
{
    struct httpfield_range range =
        httpfield_select(r, "\"a\"", size, 784111777);

    REQUIRE(range.first <= size && range.length <= size - range.first);
    REQUIRE(range.status == 200   ? range.length == size
            : range.status == 206 ? range.length > 0
                                  : range.length == 0);
}

/* Whatever bytes a name has, it stays inside its quotes and its line. */
static void check_name(const uint8_t *data, size_t size, bool is_curl)
{
    static const struct httpreq clients[2] = {[1] = {.user_agent = "curl/8"}};
    char name[256] = "";
    size_t quotes = 0;
    struct buf b;

    memcpy(name, data, size < sizeof name ? size : sizeof name - 1);
    buf_init(&b, 80 + 4 * strlen(name));
    REQUIRE(httpfield_add_disposition(&b, &clients[is_curl], false, name) == 0);
    for (size_t i = 0; i < buf_length(&b) - 2; i++) {
        uint8_t c = buf_head(&b)[i];

        REQUIRE(c >= ' ' && (c <= '~' || (is_curl && c > 0x7f)) && c != '\\');
        quotes += c == '"';
    }
    REQUIRE(quotes == 2);
    buf_close(&b);
}

static void check_fields(const struct httpreq *r)
{
    static const char *const tags[] = {"en", "de", "zh_CN"};

    check_range(r, 0);
    check_range(r, 1000);
    check_range(r, UINT64_MAX);
    REQUIRE(httpfield_language(r, tags, 3) < 3);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    const char *text = (const char *)data;
    size_t shorter = size < 64 ? 1 : size / 64;
    int rv = httpreq_parse(text, size, &request);

    if (size > 0) {
        check_name(data, size, false);
        check_name(data, size, true);
    }
    if (rv < 0) {
        REQUIRE(is_status(rv));
        for (size_t n = 0; n < size; n += shorter) {
            int early = httpreq_parse(text, n, &other);

            REQUIRE(early == 0 || is_status(early));
        }
        return 0;
    }
    if (rv == 0) {
        REQUIRE(size <= HTTPREQ_HEAD_MAX);
        return 0;
    }
    REQUIRE((size_t)rv <= size && rv <= HTTPREQ_HEAD_MAX);
    REQUIRE(memcmp(text + rv - 4, "\r\n\r\n", 4) == 0);
    for (size_t n = 0; n < (size_t)rv; n += shorter) {
        REQUIRE(httpreq_parse(text, n, &other) == 0);
    }
    REQUIRE(httpreq_parse(text, (size_t)rv - 1, &other) == 0);
    REQUIRE(httpreq_parse(text, (size_t)rv, &other) == rv);
    REQUIRE(strcmp(request.method, other.method) == 0);
    REQUIRE(strcmp(request.path, other.path) == 0);
    REQUIRE(strcmp(request.query, other.query) == 0);
    REQUIRE(request.path[0] == '/' && request.method[0] != '\0');
    check_text(request.method, sizeof(request.method));
    check_text(request.path, sizeof(request.path));
    check_text(request.query, sizeof(request.query));
    check_fields(&request);
    return 0;
}
