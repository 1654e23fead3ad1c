/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "wire/httpbody.h"

#include <assert.h>

#include "util/hex.h"
#include "wire/httpreq.h"

struct httpbody httpbody_of(const struct httpreq *r)
{
    return (struct httpbody){.state = r->is_chunked           ? HTTPBODY_SIZE
                                      : r->content_length > 0 ? HTTPBODY_DATA
                                                              : HTTPBODY_DONE,
                             .left = r->content_length,
                             .is_chunked = r->is_chunked};
}

size_t httpbody_wanted(const struct httpbody *b, size_t most)
{
    uint64_t wanted =
        b->state == HTTPBODY_DATA
            ? b->left
            : b->state != HTTPBODY_DONE && b->state != HTTPBODY_BROKEN;

    return wanted < most ? (size_t)wanted : most;
}

static enum httpbody_state after_line(const struct httpbody *b)
{
    if (b->state == HTTPBODY_TRAILER) {
        return b->column == 0 ? HTTPBODY_DONE : HTTPBODY_TRAILER;
    }
    if (b->state == HTTPBODY_DATA_END) {
        return b->column == 0 ? HTTPBODY_SIZE : HTTPBODY_BROKEN;
    }
    return b->column == 0 ? HTTPBODY_BROKEN
           : b->left > 0  ? HTTPBODY_DATA
                          : HTTPBODY_TRAILER;
}

static void take_digit(struct httpbody *b, uint8_t c)
{
    int digit = hex_byte((const char[]){'0', (char)c, '\0'});

    if (digit >= 0 && b->left <= UINT64_MAX / 16) {
        b->left = b->left * 16 + (unsigned)digit;
    } else {
        b->state =
            c == ';' && b->column > 0 ? HTTPBODY_EXTENSION : HTTPBODY_BROKEN;
    }
}

static void take_framing(struct httpbody *b, uint8_t c)
{
    if (++b->framing > HTTPBODY_FRAMING_MAX || b->is_after_cr != (c == '\n')) {
        b->state = HTTPBODY_BROKEN;
    } else if (c == '\n') {
        b->state = after_line(b);
        b->column = 0;
    } else if (c != '\r') {
        if (b->state == HTTPBODY_SIZE) {
            take_digit(b, c);
        }
        b->column++;
    }
    b->is_after_cr = c == '\r';
}

bool httpbody_take(struct httpbody *b, const uint8_t *data, size_t size)
{
    assert(size > 0 && size == httpbody_wanted(b, size));
    if (b->state != HTTPBODY_DATA) {
        take_framing(b, *data);
        return false;
    }
    b->left -= size;
    b->framing = 0;
    if (b->left == 0) {
        b->state = b->is_chunked ? HTTPBODY_DATA_END : HTTPBODY_DONE;
    }
    return true;
}
