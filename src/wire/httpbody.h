/* SPDX-License-Identifier: MIT */
/* httpbody: an incremental parser for the framing of an HTTP request's body, by
 * Content-Length or chunked (RFC 9112 6, 7.1). Chunk extensions and trailers
 * are skipped. No I/O.
 *
 *   SIZE -> EXTENSION -> DATA -> DATA_END -> SIZE ... -> TRAILER -> DONE
 */
#ifndef P2P_WIRE_HTTPBODY_H
#define P2P_WIRE_HTTPBODY_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct httpreq;

enum { HTTPBODY_FRAMING_MAX = 4096 /* most consecutive framing bytes */ };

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
    uint64_t left;  /* content bytes left in the body or chunk */
    size_t framing; /* bytes since the last content */
    size_t column;  /* position in the current framing line */
    bool is_chunked, is_after_cr;
};

/* The initial parser state for the body of `r`. */
struct httpbody httpbody_of(const struct httpreq *r);

/* How many bytes, up to `most`, can be read next without passing the end of the
 * body. Returns 0 once the body is complete or malformed. */
size_t httpbody_wanted(const struct httpbody *b, size_t most);

/* Consume `size` bytes: at least one, and no more than httpbody_wanted()
 * allows. Returns true if they are content, false if they are framing. */
bool httpbody_take(struct httpbody *b, const uint8_t *data, size_t size);

#endif /* P2P_WIRE_HTTPBODY_H */
