/* SPDX-License-Identifier: MIT */
/* httpreq: the head of an HTTP/1.1 request, and answers. No I/O.
 *
 * Strict: CRLF line ends, Host required in 1.1, limits on
 * everything (RFC 9112).
 */
#ifndef P2P_WIRE_HTTPREQ_H
#define P2P_WIRE_HTTPREQ_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct buf;

enum {
    HTTPREQ_HEAD_MAX = 8192, /* bytes of request line and fields */
    HTTPREQ_LINE_MAX = 4096, /* bytes of the request line */
    HTTPREQ_FIELDS_MAX = 32,
    HTTPREQ_VALUE_MAX = 256,     /* bytes that are kept of a field */
    HTTPREQ_METADATA_MAX = 2048, /* and of Upload-Metadata */
};

struct httpreq {
    char method[16];
    char path[HTTPREQ_LINE_MAX];  /* percent-decoded, without the query */
    char query[HTTPREQ_LINE_MAX]; /* raw, "" when there is none */
    bool keep_alive;
    /* For httpfield.h; "" when absent, cut when too long. */
    char range[HTTPREQ_VALUE_MAX];
    char if_range[HTTPREQ_VALUE_MAX];
    char if_match[HTTPREQ_VALUE_MAX];
    char if_none_match[HTTPREQ_VALUE_MAX];
    char if_modified_since[HTTPREQ_VALUE_MAX];
    char if_unmodified_since[HTTPREQ_VALUE_MAX];
    char accept[HTTPREQ_VALUE_MAX];
    char accept_language[HTTPREQ_VALUE_MAX];
    char user_agent[HTTPREQ_VALUE_MAX];
    char real_ip[HTTPREQ_VALUE_MAX]; /* X-Real-IP: anybody may claim one */
    /* The body, for httpbody.h. */
    uint64_t content_length; /* UINT64_MAX: at least that */
    bool is_chunked, expects_continue, has_content_range;
    /* For uploadreq.h. */
    char content_type[HTTPREQ_VALUE_MAX];
    char method_override[HTTPREQ_VALUE_MAX];
    char tus_resumable[HTTPREQ_VALUE_MAX];
    char upload_length[HTTPREQ_VALUE_MAX];
    char upload_offset[HTTPREQ_VALUE_MAX];
    char upload_metadata[HTTPREQ_METADATA_MAX];
};

/* Read one head from `data`. Returns the bytes used (> 0), 0 when more are
 * needed, or minus the HTTP status to answer before closing: -400, -411 (a
 * method with a body that tells no length), -413 (any body), -414, -431, -501
 * (long method, transfer coding), -505. `out` is filled only with > 0. */
int httpreq_parse(const char *data, size_t size, struct httpreq *out);

/* The same, but POST, PUT and PATCH may have a body, also a chunked one. */
int httpreq_parse_with_body(const char *data, size_t size, struct httpreq *out);

/* Decode the next value of `name` in a query, and move *query behind it.
 * Returns its length, without the NUL that is added; -1 when there is none, or
 * it is malformed or too long. */
int httpreq_parameter(const char **query, const char *name, char *out,
                      size_t size);

/* Append the head of an answer: Date, Content-Type and Content-Length (neither
 * with 204 or 304), `fields` (whole lines with CRLF, or ""), Connection. 0, or
 * P2P_ETOOBIG with `out` unchanged. */
int httpreq_head(struct buf *out, const struct httpreq *r, int status,
                 const char *type, uint64_t length, const char *fields);

/* An error answer that closes the connection. `allow` (NULL allowed) fills the
 * Allow field of a 405. */
int httpreq_answer_error(struct buf *out, int status, const char *allow);

#endif /* P2P_WIRE_HTTPREQ_H */
