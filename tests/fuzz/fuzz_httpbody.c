/* SPDX-License-Identifier: MIT */
/* A body is the same however it is cut into reads, any bytes survive being sent
 * in chunks, and the names of an upload stay inside their directory. */
#include "config.h"

#include <string.h>

#include "tests/fuzz/fuzz.h"
#include "util/buf.h"
#include "util/text.h"
#include "wire/httpbody.h"
#include "wire/httpreq.h"
#include "wire/uploadreq.h"

struct decoded {
    struct httpbody body;
    struct buf content;
    size_t used;
};

static struct decoded decode(const struct httpreq *r, const uint8_t *data,
                             size_t size, size_t step)
{
    struct decoded d = {.body = httpbody_of(r)};
    size_t n;

    buf_init(&d.content, size + 1);
    while ((n = httpbody_wanted(&d.body, size - d.used < step ? size - d.used
                                                              : step)) > 0) {
        if (httpbody_take(&d.body, data + d.used, n)) {
            REQUIRE(buf_append(&d.content, data + d.used, n) == 0);
        }
        d.used += n;
    }
    return d;
}

static bool holds(const struct buf *b, const uint8_t *data, size_t size)
{
    return buf_length(b) == size &&
           (size == 0 || memcmp(buf_head(b), data, size) == 0);
}

static void check_body(const struct httpreq *r, const uint8_t *data,
                       size_t size)
{
    struct decoded a = decode(r, data, size, 1),
                   b = decode(r, data, size, size);

    REQUIRE(a.used == b.used && a.body.state == b.body.state);
    REQUIRE(holds(&a.content, buf_head(&b.content), buf_length(&b.content)));
    REQUIRE(r->is_chunked ||
            a.used == (r->content_length < size ? r->content_length : size));
    buf_close(&a.content);
    buf_close(&b.content);
}

static void check_round_trip(const uint8_t *data, size_t size)
{
    static const struct httpreq chunked = {.is_chunked = true};
    struct decoded d;
    struct buf wire;

    buf_init(&wire, 16 * size + 64);
    for (size_t at = 0, n; at < size; at += n) {
        n = 1 + data[at] % (size - at);
        buf_printf(&wire, "%zx%s\r\n", n, n % 2 != 0 ? ";a=b" : "");
        buf_append(&wire, data + at, n);
        buf_append_text(&wire, "\r\n");
    }
    buf_append_text(&wire, "0\r\nA: b\r\n\r\nGET");
    d = decode(&chunked, buf_head(&wire), buf_length(&wire), 100);
    REQUIRE(d.body.state == HTTPBODY_DONE && holds(&d.content, data, size));
    REQUIRE(d.used + strlen("GET") == buf_length(&wire));
    buf_close(&d.content);
    buf_close(&wire);
}

static bool is_plain(const char *name)
{
    return *name != '.' && text_is_component(name, strlen(name));
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    static struct httpreq r, strict;
    int used = httpreq_parse_with_body((const char *)data, size, &r);
    struct uploadreq u;

    check_round_trip(data, size);
    if (used <= 0) {
        return 0;
    }
    REQUIRE(httpbody_of(&r).state == HTTPBODY_DONE ||
            httpreq_parse((const char *)data, size, &strict) < 0);
    check_body(&r, data + used, size - (size_t)used);
    if (uploadreq_parse(&r, r.path, &u).status == 0 &&
        (u.kind == UPLOADREQ_PUT || u.kind == UPLOADREQ_CREATE)) {
        REQUIRE(is_plain(u.name) && is_plain(u.guest));
    }
    return 0;
}
