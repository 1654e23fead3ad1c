/* SPDX-License-Identifier: MIT */
/* httpfield: what the fields of a request ask for, and the fields of a file's
 * answer (RFC 9110). No I/O.
 */
#ifndef P2P_WIRE_HTTPFIELD_H
#define P2P_WIRE_HTTPFIELD_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct buf;
struct httpreq;

struct httpfield_range {
    int status;      /* 200, 206, 304, 412 or 416 */
    uint64_t first;  /* the bytes to send; */
    uint64_t length; /* 0 unless 200 or 206 */
};

/* Judge the If- fields and Range for a file of `size` bytes.
 * `etag` is strong and has its quotes. Several ranges get the whole file. */
struct httpfield_range httpfield_select(const struct httpreq *r,
                                        const char *etag, uint64_t size,
                                        int64_t modified);

/* The index of the language that Accept-Language likes best, or 0. Only what
 * comes before "-" or "_" is compared: "zh_CN" serves "zh-TW". */
size_t httpfield_language(const struct httpreq *r, const char *const *tags,
                          size_t count);

/* Is it a browser that opens a page? Others do not accept XHTML by name. */
bool httpfield_is_browser(const struct httpreq *r);

/* These append whole lines, or fail with P2P_ETOOBIG. */

/* ETag, Accept-Ranges, Last-Modified (never in the future), and Content-Range
 * where the status needs it. */
int httpfield_add_file(struct buf *out, const struct httpfield_range *range,
                       const char *etag, uint64_t size, int64_t modified);

/* Content-Disposition (RFC 6266, 8187); at most 80 + 4 * strlen(name) bytes. */
int httpfield_add_disposition(struct buf *out, const struct httpreq *r,
                              bool is_inline, const char *name);

/* Percent-encoded, for a segment of a URL's path; free(). */
char *httpfield_encode(const char *name);

#endif /* P2P_WIRE_HTTPFIELD_H */
