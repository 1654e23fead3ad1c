/* SPDX-License-Identifier: MIT */
/* httpbody: the framing of a request's body, by length or in chunks (RFC 9112
 * 6, 7.1). No I/O. Extensions and trailers are passed over.
 *
 *   SIZE -> EXTENSION -> DATA -> DATA_END -> SIZE ... -> TRAILER -> DONE
 */
#ifndef P2P_WIRE_HTTPBODY_H
#define P2P_WIRE_HTTPBODY_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct httpreq;

enum { HTTPBODY_FRAMING_MAX = 4096 /* bytes in a row that are no content */ };

struct httpbody {
    enum httpbody_state {
        HTTPBODY_DONE,
        HTTPBODY_SIZE,
        HTTPBODY_EXTENSION,
        HTTPBODY_DATA,
        HTTPBODY_DATA_END,
        HTTPBODY_TRAILER,
        HTTPBODY_BROKEN,
    } state;
    uint64_t left;  /* of the body or chunk */
    size_t framing; /* bytes since the last content */
    size_t column;  /* of the line */
    bool is_chunked, is_after_cr;
};

struct httpbody httpbody_of(const struct httpreq *r);

/* How many of the next `most` bytes surely belong to the body. 0 once it is
 * done or broken. */
size_t httpbody_wanted(const struct httpbody *b, size_t most);

/* Take at least one and at most that many. True: they are content. */
bool httpbody_take(struct httpbody *b, const uint8_t *data, size_t size);

#endif /* P2P_WIRE_HTTPBODY_H */
