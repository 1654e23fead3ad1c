/* SPDX-License-Identifier: MIT */
/* httpfield: interprets the header fields of an HTTP request, and writes those
 * of a response that carries a file (RFC 9110). No I/O. */
#ifndef P2P_WIRE_HTTPFIELD_H
#define P2P_WIRE_HTTPFIELD_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct buf;
struct httpreq;

struct httpfield_range {
    int status;      /* 200, 206, 304, 412 or 416 */
    uint64_t first;  /* offset of the first byte to send */
    uint64_t length; /* 0 unless 200 or 206 */
};

/* Evaluate the conditional (If-*) and Range fields for a file of `size` bytes,
 * and choose the response. `etag` is a strong one, with its quotes. A request
 * for several ranges gets the whole file. */
struct httpfield_range httpfield_select(const struct httpreq *r,
                                        const char *etag, uint64_t size,
                                        int64_t modified);

/* The index in `tags` of the language that Accept-Language prefers, or 0 if
 * none matches. Only the part before "-" or "_" is compared, so "zh_CN" matches
 * "zh-TW". */
size_t httpfield_language(const struct httpreq *r, const char *const *tags,
                          size_t count);

/* Whether the request comes from a browser that opens a page. Other clients do
 * not list XHTML in Accept. */
bool httpfield_is_browser(const struct httpreq *r);

/* The next two functions append complete header lines. They return 0 or
 * P2P_ETOOBIG. */

/* ETag, Accept-Ranges, Last-Modified (never in the future), and Content-Range
 * where the status needs it. */
int httpfield_add_file(struct buf *out, const struct httpfield_range *range,
                       const char *etag, uint64_t size, int64_t modified);

/* Content-Disposition (RFC 6266, 8187); at most 80 + 4 * strlen(name) bytes. */
int httpfield_add_disposition(struct buf *out, const struct httpreq *r,
                              bool is_inline, const char *name);

/* Percent-encode `name` as one segment of a URL's path; free() the result. */
char *httpfield_encode(const char *name);

#endif /* P2P_WIRE_HTTPFIELD_H */
