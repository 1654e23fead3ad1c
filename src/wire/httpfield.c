/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "wire/httpfield.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "util/buf.h"
#include "util/clock.h"
#include "util/mem.h"
#include "wire/httpdate.h"
#include "wire/httpreq.h"

/* Is `etag` in the list? RFC 9110 8.8.3.2: a weak comparison ignores "W/". */
static bool lists_etag(const char *list, const char *etag, bool is_weak)
{
    for (const char *at = strstr(list, etag); at != NULL;
         at = strstr(at + 1, etag)) {
        if (is_weak || at == list || at[-1] != '/') {
            return true;
        }
    }
    return strcmp(list, "*") == 0;
}

/* Digits; too many give UINT64_MAX (14.1.1). False leaves `out` as it is. */
static bool read_number(const char **at, uint64_t *out)
{
    size_t digits = strspn(*at, "0123456789");

    if (digits > 0) {
        *out = strtoull(*at, NULL, 10);
        *at += digits;
    }
    return digits > 0;
}

/* 14.2: what is not understood may be ignored. */
static struct httpfield_range read_range(const char *text, uint64_t size)
{
    const struct httpfield_range whole = {200, 0, size};
    uint64_t first = 0, last = UINT64_MAX;
    bool has_first, has_last;

    if (strncasecmp(text, "bytes=", 6) != 0 ||
        strlen(text) == HTTPREQ_VALUE_MAX - 1 || size == 0) {
        return whole;
    }
    text += 6;
    has_first = read_number(&text, &first);
    if (*text++ != '-') {
        return whole;
    }
    has_last = read_number(&text, &last);
    if (*text != '\0' || !(has_first || has_last) || last < first) {
        return whole;
    }
    if (!has_first) {
        first = last < size ? size - last : 0;
        last = UINT64_MAX;
    }
    if (first >= size) {
        return (struct httpfield_range){.status = 416};
    }
    last = last < size ? last : size - 1;
    return (struct httpfield_range){206, first, last - first + 1};
}

/* In the order of 13.2.2. A date in If-Range never matches: two versions of a
 * file may have the same, and their parts must not be joined. */
struct httpfield_range httpfield_select(const struct httpreq *r,
                                        const char *etag, uint64_t size,
                                        int64_t modified)
{
    /* Else Last-Modified does not name it. */
    bool has_date = modified >= 0 && modified <= clock_wall();
    int64_t date;

    if (r->if_match[0] != '\0'
            ? !lists_etag(r->if_match, etag, false)
            : has_date && httpdate_parse(r->if_unmodified_since, &date) &&
                  modified > date) {
        return (struct httpfield_range){.status = 412};
    }
    if (r->if_none_match[0] != '\0'
            ? lists_etag(r->if_none_match, etag, true)
            : has_date && httpdate_parse(r->if_modified_since, &date) &&
                  modified <= date) {
        return (struct httpfield_range){.status = 304};
    }
    if (strcmp(r->method, "GET") != 0 ||
        (r->if_range[0] != '\0' && strcmp(r->if_range, etag) != 0)) {
        return (struct httpfield_range){200, 0, size};
    }
    return read_range(r->range, size);
}

/* In thousandths, of a list's element (12.4.2). strtod() follows the locale. */
static int read_weight(const char *at)
{
    int weight = 0;

    at += strcspn(at, "=,");
    if (at[0] != '=' || at[1] == '1') {
        return 1000;
    }
    if (strncmp(at, "=0.", 3) == 0) {
        at += 3;
        for (int unit = 100; *at >= '0' && *at <= '9'; unit /= 10) {
            weight += unit * (*at++ - '0');
        }
    }
    return weight;
}

size_t httpfield_language(const struct httpreq *r, const char *const *tags,
                          size_t count)
{
    size_t best = 0;
    int most = 0;

    for (const char *at = r->accept_language; *at != '\0';
         at += strcspn(at, ",")) {
        size_t length;

        at += strspn(at, ", \t");
        length = strcspn(at, "-;, \t");
        for (size_t i = 0; i < count; i++) {
            if (strcspn(tags[i], "-_") == length &&
                strncasecmp(at, tags[i], length) == 0 &&
                read_weight(at) > most) {
                most = read_weight(at);
                best = i;
            }
        }
    }
    return best;
}

bool httpfield_is_browser(const struct httpreq *r)
{
    const char *at = strstr(r->accept, "application/xhtml+xml");

    return at != NULL && read_weight(at) > 0;
}

int httpfield_add_file(struct buf *out, const struct httpfield_range *range,
                       const char *etag, uint64_t size, int64_t modified)
{
    int64_t now = clock_wall();
    char date[HTTPDATE_MAX];
    char line[96] = "";

    httpdate_format(modified < 0 ? 0 : modified < now ? modified : now, date);
    if (range->status == 206) {
        (void)snprintf(line, sizeof line,
                       "Content-Range: bytes %" PRIu64 "-%" PRIu64 "/%" PRIu64
                       "\r\n",
                       range->first, range->first + range->length - 1, size);
    } else if (range->status == 416) {
        (void)snprintf(line, sizeof line,
                       "Content-Range: bytes */%" PRIu64 "\r\n", size);
    }
    return buf_printf(
        out, "ETag: %s\r\nAccept-Ranges: bytes\r\nLast-Modified: %s\r\n%s",
        etag, date, line);
}

char *httpfield_encode(const char *name)
{
    char *encoded = mem_calloc(3 * strlen(name) + 1, 1), *to = encoded;

    for (const uint8_t *at = (const uint8_t *)name; *at != '\0'; at++) {
        if (((*at | 0x20) >= 'a' && (*at | 0x20) <= 'z') ||
            strchr("0123456789-._~", *at) != NULL) {
            *to++ = (char)*at;
        } else {
            to += snprintf(to, 4, "%%%02X", *at);
        }
    }
    return encoded;
}

/* RFC 6266 appendix D: first a stand-in in ASCII, without what some clients
 * decode or split at, then the true name. curl reads only the first, and takes
 * its bytes as they are. */
int httpfield_add_disposition(struct buf *out, const struct httpreq *r,
                              bool is_inline, const char *name)
{
    bool is_curl = strncmp(r->user_agent, "curl/", 5) == 0;
    char *plain = mem_strdup(name);
    char *encoded = httpfield_encode(name);
    int rv;

    for (size_t i = 0; name[i] != '\0'; i++) {
        unsigned char c = (unsigned char)name[i];

        if (c < ' ' || strchr("\"\\/\x7f", c) != NULL ||
            (!is_curl && (c > '~' || c == '%' || c == ';'))) {
            plain[i] = '_';
        }
    }
    rv = buf_printf(out,
                    "Content-Disposition: %s; filename=\"%s\"; "
                    "filename*=UTF-8''%s\r\n",
                    is_inline ? "inline" : "attachment", plain, encoded);
    free(plain);
    free(encoded);
    return rv;
}
